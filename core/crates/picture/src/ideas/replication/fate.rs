//! What became of records, in sentences, for runs that no author has seen. Only the default partition is covered.

use super::{broker_list, draw, holds, parcels};
use crate::command::Acks;
use crate::event::{
    BrokerEvent, ControllerEvent, Event, EventKind, LogEvent, NetworkEvent, ProcessEvent, ProducerEvent,
};
use crate::frame::picture::Parcel;
use crate::ids::{BrokerId, Offset, RecordId};
use crate::rules::election::Elected;
use crate::rules::truncation::TruncationPoint;
use crate::summary::Summarizer;
use crate::timeline::Run;
use crate::words::sentence_case;
use crate::world::{MetadataRecord, PartitionView};
use std::sync::Arc;

pub(super) fn holders(view: PartitionView<'_>, record: RecordId) -> Vec<BrokerId> {
    view.brokers().filter(|broker| holds(&broker.log, record)).map(|broker| broker.id).collect()
}

/// The acknowledged records that the leader lacks, with their offsets.
pub(super) fn missing(events: &[Arc<Event>], view: PartitionView<'_>) -> Vec<(RecordId, Offset)> {
    let has_any = view.leader().is_some() && !view.state.ledger.acknowledged.is_empty();
    if has_any { Summarizer::with_history(events).missing(view).collect() } else { Vec::new() }
}

/// A record that was appended to some log.
pub(super) fn appended(run: &Run, id: RecordId) -> Option<Parcel> {
    run.events().iter().find_map(|event| match &event.kind {
        EventKind::Log(LogEvent::BatchAppended { batch, .. }) if batch.names.contains(&id) => {
            parcels(batch).map(|(_, parcel)| parcel).find(|parcel| parcel.record == Some(id))
        }
        _ => None,
    })
}

/// The moment at which the leader sent the acknowledgement that reached the producer.
fn acknowledged_at(run: &Run, id: RecordId) -> Option<usize> {
    let kinds = || run.events().iter().map(|event| &event.kind);
    let heard = kinds().position(|kind| match kind {
        EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => records.contains(&id),
        _ => false,
    })?;
    let reply = kinds().take(heard).rev().find_map(|kind| match kind {
        EventKind::Network(NetworkEvent::MessageDelivered { message }) => Some(message.id),
        _ => None,
    })?;
    kinds().take(heard).rposition(
        |kind| matches!(kind, EventKind::Network(NetworkEvent::MessageSent { message, .. }) if message.id == reply),
    )
}

fn acknowledged_with(copies: usize) -> String {
    format!("was acknowledged with {copies} {}", if copies == 1 { "copy" } else { "copies" })
}

/// For each record that was sent after `from`: what its producer was told, and where it is at the run's end.
#[must_use]
pub fn fates(run: &Run, from: usize) -> Vec<String> {
    let sent = run.events().iter().skip(from).filter_map(|event| {
        let EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) = &event.kind else { return None };
        let name =
            draw::record_name(&Parcel { key: record.key.clone(), value: record.value.clone(), ..Parcel::default() });
        Some(format!("{name} {}. {}", reply(run, record.name), whereabouts(run, record.name)))
    });
    sent.collect()
}

fn reply(run: &Run, id: RecordId) -> String {
    if let Some(moment) = acknowledged_at(run, id) {
        return acknowledged_with(holders(run.world_at(moment).default_partition(), id).len());
    }
    let reply = run.events().iter().find_map(|event| match &event.kind {
        EventKind::Producer(_, ProducerEvent::SendFailed { records, error, .. }) if records.contains(&id) => {
            Some(format!("failed ({})", error.name()))
        }
        EventKind::Producer(_, ProducerEvent::SentWithoutAnswer { records, .. }) if records.contains(&id) => {
            Some("was sent without asking for a reply".into())
        }
        _ => None,
    });
    reply.unwrap_or_else(|| "hasn't been acknowledged".into())
}

fn whereabouts(run: &Run, id: RecordId) -> &'static str {
    let view = run.end().default_partition();
    match view.leader() {
        None => "No leader is running.",
        Some((leader, _)) if leader.replica.committed_records().any(|(_, other)| other == id) => "It is committed.",
        Some((leader, _)) if holds(&leader.log, id) => "It is in the leader's log, but isn't committed.",
        Some(_) if missing(run.events(), view).iter().any(|(lost, _)| *lost == id) => "It is lost.",
        Some(_) => "The leader doesn't have it.",
    }
}

/// How an acknowledged record was lost by `moment`: its copies, what became of each, and any unclean election.
/// Of several records, one with `acks=all` comes first.
#[must_use]
pub fn loss_account(run: &Run, moment: usize) -> Option<String> {
    let world = run.world_at(moment);
    let view = world.default_partition();
    let waits_for_all =
        |id: RecordId| world.producers.get(&id.producer).is_some_and(|it| it.settings.acks == Acks::All);
    let (id, _) = missing(run.events().get(..moment)?, view).into_iter().min_by_key(|(id, _)| !waits_for_all(*id))?;
    let acknowledged = acknowledged_at(run, id)?;
    let then = run.world_at(acknowledged);
    let copies = holders(then.default_partition(), id);
    let is_everywhere =
        then.default_partition().leader()?.0.known.partition.replicas.iter().all(|it| copies.contains(it));
    let remark = if is_everywhere { ", one on each replica, so a higher minimum wouldn't have added any" } else { "" };
    let name = draw::record_name(&appended(run, id)?);
    let mut sentences = vec![format!("{name} {}{remark}.", acknowledged_with(copies.len()))];

    let since = run.events().iter().enumerate().take(moment).skip(acknowledged);
    let since = since.filter(|(_, event)| event.partition.is_none_or(|partition| partition == view.id));
    let kept = holders(view, id);
    let mut removals: Vec<(&str, Vec<BrokerId>)> = Vec::new();
    for broker in view.brokers().map(|broker| broker.id).filter(|broker| !kept.contains(broker)) {
        let had_it = |at| holders(run.world_at(at).default_partition(), id).contains(&broker);
        let cause = since.clone().rev().find_map(|(at, event)| removal(&event.kind, broker).filter(|_| had_it(at)));
        let Some(cause) = cause else { continue };
        match removals.iter_mut().find(|(known, _)| *known == cause) {
            Some((_, brokers)) => brokers.push(broker),
            None => removals.push((cause, vec![broker])),
        }
    }
    sentences
        .extend(removals.iter().map(|(cause, brokers)| sentence_case(format!("{} {cause}.", broker_list(brokers)))));
    if !kept.is_empty() {
        sentences.push(format!("It is still on {}, but broker {} leads.", broker_list(&kept), view.leader()?.0.id));
    }
    sentences.extend(since.rev().find_map(|(_, event)| unclean_election(&event.kind)));
    Some(sentences.join(" "))
}

/// How the event takes records from the broker, if it can.
fn removal(event: &EventKind, from: BrokerId) -> Option<&'static str> {
    Some(match *event {
        EventKind::Process(ProcessEvent::Crashed { at, lost_power: true, .. }) if at == from.into() => {
            "lost power before it was on disk"
        }
        EventKind::Log(LogEvent::LogTruncated { broker, point: TruncationPoint::HighWatermark(_), .. })
            if broker == from =>
        {
            "dropped it by truncating at an outdated high watermark"
        }
        EventKind::Log(LogEvent::LogTruncated { broker, .. }) if broker == from => "dropped it to match a new leader",
        EventKind::Broker(BrokerEvent::DiskWiped { broker }) if broker == from => "lost it in a disk wipe",
        EventKind::Log(LogEvent::ReplicaDeleted { broker }) if broker == from => "deleted it after a reassignment",
        _ => return None,
    })
}

fn unclean_election(event: &EventKind) -> Option<String> {
    let EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) = event else { return None };
    match **record {
        MetadataRecord::PartitionChange { elected: Some(Elected::LastKnownLeader(id)), .. } => Some(format!(
            "No replica was known to be complete, so the controller fell back on the last leader, broker {id}. \
             It does that even with unclean elections off."
        )),
        MetadataRecord::PartitionChange { elected: Some(Elected::AnyLive(id)), .. } => {
            Some(format!("Broker {id} took over in an unclean election."))
        }
        _ => None,
    }
}
