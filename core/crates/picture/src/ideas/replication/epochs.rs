//! The controller's leader epoch, and the stamp that it leaves on each record (KIP-101).

use super::{Context, draw, parcels, recent};
use crate::event::{ControllerEvent, EventKind, LogEvent, ProcessEvent, ReplicaEvent};
use crate::frame::picture::{EpochTick, Host, Instrument};
use crate::frame::{Frame, TapeId};
use crate::ids::{Endpoint, LeaderEpoch};
use crate::rules::truncation_rule::TruncationRule;
use crate::world::{MetadataRecord, Process, StoredBatch};

/// Shows the counter in the controller, its value in each leader, and a stamp on each record.
pub(super) fn epochs(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    frame.picture.has_epoch_stamps = true;
    if let Some(controller) = context.world.active_controller().filter(|it| draw::is_drawn(frame, it.id)) {
        let (host, ticks) = (Host::from(controller.id), ticks(context));
        draw::clear_notes(frame, controller.id);
        let listed: Vec<_> = ticks.iter().map(|tick| format!("{} ({})", tick.epoch, leader_name(tick))).collect();
        draw::speak(frame, &host, &format!("leader epochs so far, {}", listed.join(", ")));
        frame.picture.add(host, Instrument::EpochCounter(ticks));
    }
    for broker in context.partition().brokers().filter(|broker| !matches!(broker.node.process, Process::Down { .. })) {
        let is_drawn = frame.tapes.iter().any(|tape| tape.id == TapeId::Broker(broker.id));
        if is_drawn && context.partition().leading(broker.id).is_some() {
            frame.picture.add(broker.id, Instrument::EpochStamp(broker.known.partition.leader_epoch));
        }
    }
    if let Some((_, news)) = latest_news(context) {
        draw::caption(frame, news);
    }
}

/// Only the stamps, and only in a world whose replicas go by them.
pub(super) fn stamps_if_used(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    frame.picture.has_epoch_stamps = context.world.topic.truncation_rule != TruncationRule::ToHighWatermark;
    if !frame.picture.has_epoch_stamps {
        frame.tapes.iter_mut().for_each(|tape| tape.epochs.clear());
    }
}

fn ticks(context: &Context<'_>) -> Vec<EpochTick> {
    let shown = context.partition().id;
    let first = context.partition().active_controller().and_then(|it| it.known.partition.replicas.first().copied());
    let mut ticks = vec![EpochTick { epoch: LeaderEpoch(0), leader: first, has_records: false }];
    for event in context.events().iter().filter(|event| event.partition.is_none_or(|id| id == shown)) {
        if let EventKind::Log(LogEvent::BatchAppended { batch, .. }) = &event.kind {
            ticks.iter_mut().for_each(|tick| tick.has_records |= tick.epoch == batch.leader_epoch());
        }
        ticks.extend(tick_of(&event.kind).filter(|new| ticks.last().is_some_and(|last| last.epoch < new.epoch)));
    }
    ticks
}

/// The partition's epoch after this event, if it changes the partition.
fn tick_of(event: &EventKind) -> Option<EpochTick> {
    let EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) = event else { return None };
    let MetadataRecord::PartitionChange { partition, .. } = &**record else { return None };
    Some(EpochTick { epoch: partition.leader_epoch, leader: partition.leader, has_records: false })
}

/// Whether the controller picks a leader in this event.
#[must_use]
pub fn is_election(event: &EventKind) -> bool {
    let EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) = event else { return false };
    matches!(**record, MetadataRecord::PartitionChange { elected: Some(_), .. })
}

fn leader_name(tick: &EpochTick) -> String {
    tick.leader.map_or("no leader".to_owned(), |id| format!("broker {id}"))
}

/// The step's latest event that changed a log, a leader or a broker's health, with its moment and a caption.
pub(super) fn latest_news(context: &Context<'_>) -> Option<(usize, String)> {
    let keys = |batch: &StoredBatch| {
        parcels(batch).map(|(_, record)| draw::record_name(&record)).collect::<Vec<_>>().join(" and ")
    };
    recent(context).find_map(|(moment, event)| {
        let news = match event {
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(id), .. }) => {
                format!("Broker {id} is down.")
            }
            EventKind::Process(ProcessEvent::Started { at: Endpoint::Broker(id) }) => format!("Broker {id} is back."),
            _ if is_election(event) => {
                let tick = tick_of(event)?;
                format!("The controller counts up to {}, and picks {}.", tick.epoch, leader_name(&tick))
            }
            EventKind::Replica(ReplicaEvent::BecameLeader { broker, .. }) => format!("Broker {broker} takes over."),
            EventKind::Log(LogEvent::BatchAppended { broker, batch }) => {
                format!("Broker {broker} writes {} and stamps it {}.", keys(batch), batch.leader_epoch())
            }
            EventKind::Log(LogEvent::BatchCopied { broker, batch }) => {
                format!("Broker {broker} copies {}, stamp and all.", keys(batch))
            }
            EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. }) if to < from => {
                format!("Broker {broker} cuts its log at offset {to}.")
            }
            _ => return None,
        };
        Some((moment, news))
    })
}
