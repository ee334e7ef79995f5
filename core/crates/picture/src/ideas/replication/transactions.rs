//! Transactions in a log, and what their readers get.

use super::counters::leader_logs;
use super::{Context, draw, is_selected, parcels};
use crate::event::{ConsumerEvent, EventKind};
use crate::frame::picture::{Instrument, Parcel, ParcelState, Tone};
use crate::frame::{Frame, TapeId, Window, lane};
use crate::ids::{Offset, ProducerId, TopicName};
use crate::queries::{is_abort_marker, is_down};

/// A bracket from each transaction's first record to its marker. The arguments may limit this to some topics.
pub(super) fn transactions(context: &Context<'_>, topics: &[&str], frame: &mut Frame) {
    for (log, _, replica) in leader_logs(context.partition(), frame) {
        if matches!(log, TapeId::Partition(id) if !topics.is_empty() && !topics.contains(&id.topic.as_str())) {
            continue;
        }
        let mut open: Vec<(ProducerId, Offset, Offset)> = Vec::new();
        for batch in replica.log.batches().filter(|batch| batch.batch.attributes.is_transactional()) {
            let (producer, end) = (batch.batch.producer_id, batch.next_offset());
            let start = open.iter().position(|(id, ..)| *id == producer).map(|index| open.remove(index).1);
            if !batch.batch.attributes.is_control() {
                open.push((producer, start.unwrap_or(batch.base_offset()), end));
            } else if let Some(start) = start {
                let (label, tone) =
                    if is_abort_marker(batch) { ("aborted", Tone::Danger) } else { ("committed", Tone::Transaction) };
                draw::span(frame, &log, start..end, label, tone);
                draw::caption(frame, format!("The transaction that starts at offset {start} is {label}."));
            }
        }
        for (_, start, end) in open {
            draw::span(frame, &log, start..end, "open transaction", Tone::Warning);
            draw::caption(frame, format!("The transaction that starts at offset {start} is still open."));
        }
    }
}

/// The coordinators' logs, which a frame with several partitions leaves out. It has to come before `without`.
pub(super) fn transaction_log(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let partitions = context.world.partitions().into_iter().filter(|id| id.topic == TopicName::TRANSACTIONS);
    for log in partitions.filter_map(|id| lane(context.world.partition(id), Window::ALL)) {
        if !log.cells.is_empty() && frame.tapes.iter().all(|tape| tape.id != log.id) {
            frame.tapes.push(log);
        }
    }
}

/// Each consumer's isolation level, and the transactional records that it has read.
pub(super) fn isolation(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let (world, topic) = (context.world, context.partition().id.topic);
    let partitions = world.partitions().into_iter().filter(|partition| partition.topic == topic);
    let replicas: Vec<_> = partitions.filter_map(|partition| Some(world.leader_of(partition)?.1)).collect();
    for consumer in context.world.consumers.values().filter(|consumer| is_selected(args, consumer.id)) {
        let mut read = Vec::new();
        for event in context.events() {
            if let EventKind::Consumer(id, ConsumerEvent::RecordsRead { records, .. }) = &event.kind
                && *id == consumer.id
            {
                read.extend(records.iter().map(|(_, record)| Some(*record)));
            }
        }
        if is_down(world, consumer.id) {
            read.clear();
        }
        let mut records = Vec::new();
        for replica in &replicas {
            let aborted = replica.aborted(replica.log.log_start, replica.log.log_end());
            for batch in replica.log.batches().filter(|batch| batch.batch.attributes.is_transactional()) {
                let state = if batch.is_for_reader(&aborted) { ParcelState::Normal } else { ParcelState::Refused };
                let received = parcels(batch).filter(|(_, parcel)| read.contains(&parcel.record));
                records.extend(received.map(|(_, parcel)| Parcel { state, ..parcel }));
            }
        }
        records.sort_by_key(|parcel| parcel.record);
        let level = if consumer.settings.reads_committed { "read_committed" } else { "read_uncommitted" };
        let is_held_back = consumer.settings.reads_committed
            && replicas.iter().any(|log| log.last_stable_offset() < log.high_watermark);
        let (label, tone) = match records.is_empty() && is_held_back && !context.asking {
            true => ("has to wait", Tone::Warning),
            false => ("got from transactions", Tone::Normal),
        };
        let names: Vec<_> = records.iter().map(draw::record_name).collect();
        let names = if names.is_empty() { "nothing".into() } else { names.join(", ") };
        draw::clear_notes(frame, consumer.id);
        draw::note(frame, consumer.id, level.into(), Tone::Normal);
        draw::speak(frame, &consumer.id.into(), &format!("from transactions, it has read {names}"));
        frame.picture.add(consumer.id, Instrument::Tray { label: label.into(), records, slots: 2, tone });
    }
}
