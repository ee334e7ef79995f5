//! Inside a producer: what it knows about the cluster, and its batches from `send()` to the reply.

use super::{Context, announce, clear_pending, draw, logs, marked, next_sent, partition_of, sent, tray};
use crate::event::{EventKind, ProducerEvent};
use crate::frame::Frame;
use crate::frame::picture::{Host, Parcel, ParcelState, Tone};
use crate::ids::{PartitionId, ProducerIndex, RecordId};
use crate::pairs::insertion_sort_by_key;
use crate::words::{count, duration, partition_name};

/// Where each producer believes the partitions are.
pub(super) fn bootstrap(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for id in context.world.producers.keys().copied() {
        for partition in context.world.partitions_of_users() {
            let leader = context.world.partition(partition).leader_known(id.into()).and_then(|known| known.leader);
            let leader = leader.map(|leader| format!("broker {leader}"));
            draw::counter(frame, id, &format!("has {}", partition_name(partition)), leader, Tone::Accent);
        }
    }
}

/// The record that the program will send next. It is outside the producer until then.
pub(super) fn next_record(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let Some((_, record)) = next_sent(context) else { return };
    for (label, text) in [("key", &record.key), ("value", &record.value)] {
        draw::counter(frame, Host::Top, label, text.as_deref().or(Some("null")), Tone::Accent);
    }
    tray(frame, Host::Top, String::new(), vec![marked(record, ParcelState::Normal, "record")], 1);
}

/// Each producer's latest records for each partition, its linger timer, and the batches in the logs.
pub(super) fn batches(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for (&id, producer) in context.world.producers.iter() {
        clear_pending(frame, id);
        let (mut lost, mut unsorted) = (0, Vec::new());
        for partition in context.world.partitions_of_users() {
            let mut records = latest_records(context, id, partition);
            records.retain(|record| !producer.ended || record.state == ParcelState::Missing);
            lost += records.iter().filter(|record| record.state == ParcelState::Missing).count();
            match context.asking {
                true => unsorted.extend(records),
                false => tray(frame, id, format!("for {}", partition_name(partition)), records, 3),
            }
        }
        // A tray for each partition would give away how many batches there are.
        if context.asking {
            insertion_sort_by_key(&mut unsorted, |parcel| parcel.record);
            tray(frame, id, "given to send()".into(), unsorted, 3);
        }
        let in_flight = || context.world.producer_views(id).flat_map(|producer| producer.in_flight());
        let unsent = || context.world.producer_views(id).flat_map(|producer| producer.unsent());
        if let Some(oldest_ms) = context.world.producer_views(id).filter_map(|it| Some(it.unsent_since()?.0)).min() {
            let linger_ms = i64::from(producer.settings.linger_ms);
            let left_ms = (oldest_ms + linger_ms - context.world.tick.0).max(0);
            draw::gauge(frame, id, "batch waits for", duration(left_ms), (left_ms, linger_ms), Tone::Normal);
            if !context.asking {
                let headline = format!("{} not sent yet", count(unsent().count(), "record"));
                announce(frame, id, headline, "only in the program's memory", Tone::Warning);
            }
        } else if lost > 0 {
            let headline = format!("{} never sent", count(lost, "record"));
            announce(frame, id, headline, "the program ended first", Tone::Danger);
        } else if in_flight().next().is_some() {
            let records = count(in_flight().map(|(_, batch)| batch.names.len()).sum::<usize>(), "record");
            draw::clear_notes(frame, id);
            draw::note(frame, id, format!("{records} in {}", count(in_flight().count(), "batch")), Tone::Accent);
        }
    }
    for log in logs(context.world, frame) {
        for batch in log.tape.batches.iter().rev().take(6).rev() {
            let label = if batch.base == batch.last { "batch" } else { "one batch" };
            draw::span(frame, &log.tape.id, batch.base..batch.last.plus(1), label, Tone::Accent);
        }
    }
}

/// A record stays until its outcome is known and a newer one has arrived.
fn latest_records(context: &Context<'_>, id: ProducerIndex, partition: PartitionId) -> Vec<Parcel> {
    let mut held: Vec<Parcel> = Vec::new();
    for event in context.events() {
        let mut settle = |records: &[RecordId], state, note: &dyn Fn(i64) -> String| {
            for (index, record) in (0..).zip(records) {
                if let Some(parcel) = held.iter_mut().find(|parcel| parcel.record == Some(*record)) {
                    (parcel.state, parcel.note) = (state, note(index));
                }
            }
        };
        match &event.kind {
            EventKind::Producer(_, ProducerEvent::Acknowledged { records, base, .. }) => {
                settle(records, ParcelState::Highlighted(Tone::Good), &|index| format!("at {}", base.plus(index)));
            }
            EventKind::Producer(_, ProducerEvent::SentWithoutAnswer { records, .. }) => {
                settle(records, ParcelState::Waiting, &|_| "sent".into())
            }
            EventKind::Producer(_, ProducerEvent::SendFailed { records, .. }) => {
                settle(records, ParcelState::Refused, &|_| "failed".into())
            }
            EventKind::Producer(producer, ProducerEvent::ProducerEnded { unsent }) if *producer == id => {
                settle(unsent, ParcelState::Missing, &|_| "lost".into());
                held.retain(|parcel| parcel.state != ParcelState::Normal);
            }
            EventKind::Producer(producer, ProducerEvent::RecordAccumulated { .. })
                if *producer == id && partition_of(event) == partition =>
            {
                held.retain(|parcel| parcel.state == ParcelState::Normal);
                held.extend(sent(event).map(|(_, record)| record));
            }
            _ => {}
        }
    }
    let Some(producer) = context.world.partition(partition).producer(id) else { return held };
    let open: Vec<_> = producer.unsent().map(|(record, _)| Some(*record)).collect();
    for parcel in held.iter_mut().filter(|parcel| parcel.state == ParcelState::Normal) {
        if !open.contains(&parcel.record) {
            (parcel.state, parcel.note) = (ParcelState::Waiting, "sent".into());
        }
    }
    held
}
