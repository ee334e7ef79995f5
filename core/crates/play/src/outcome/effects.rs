//! What has changed without being harm or an outage: leaders, owners, and the records that came and went.

use std::collections::BTreeSet;
use std::sync::Arc;

use kafka_lab_sim::application::{HandlerEvent, Outcome};

use super::owners::{changed_groups, discovered, has_been_replaced, has_same_readers, reassigned};
use super::{transactions, unanswered};
use crate::cluster::{metadata, records_from};
use crate::command::{Command, Polls};
use crate::event::{
    BrokerEvent, ConsumerEvent, ControllerEvent, Event, EventKind, LogEvent, ProcessEvent, ProducerEvent, ReplicaEvent,
};
use crate::groups::GroupPhase;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, GroupIndex, Offset, PartitionId, ProducerIndex, RecordId,
};
use crate::queries::{has_traffic, left_to_read, readable_replica, writes_changelog};
use crate::rules::retention::Verdict;
use crate::waits::running_leader;
use crate::world::{PartitionView, Process, Role, World};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Acknowledged records whose last copy has gone while nobody leads. The summary waits for the next leader.
    Erased {
        records: usize,
    },
    /// The controller has taken it out of office, but it hasn't heard, and has no successor.
    Fenced(BrokerId),
    /// The group's state has changed, but no running member has gained a partition.
    Group {
        group: GroupIndex,
        phase: GroupPhase,
        has_moved: bool,
    },
    /// They have left the log, whether or not anyone still needed them.
    Removed {
        records: usize,
        by: Remover,
    },
    Truncated {
        broker: BrokerId,
        records: usize,
    },
    MetadataDropped {
        controller: ControllerId,
        records: usize,
    },
    Aborted {
        partition: PartitionId,
        /// It has written the same records again, and committed them.
        redone_by: Option<ProducerIndex>,
    },
    Committed {
        partition: PartitionId,
    },
    /// The transaction had been open before, starting at this offset.
    CommittedOpen {
        producer: ProducerIndex,
        partition: PartitionId,
        first: Offset,
    },
    /// A leader that had been replaced has appended them.
    Strayed {
        broker: BrokerId,
        records: usize,
    },
    /// A group has rebalanced to take in partitions that were added to its topic.
    Discovered {
        group: GroupIndex,
        partitions: Vec<PartitionId>,
    },
    Elected {
        partitions: Vec<PartitionId>,
        leader: BrokerId,
        old: Option<BrokerId>,
        after_ms: i64,
    },
    Activated(ControllerId),
    /// A leader or an active controller had been replaced without knowing it, and now knows.
    SteppedDown {
        old: Endpoint,
        successor: Endpoint,
    },
    /// It reads these now, and didn't before.
    Reassigned {
        consumer: ConsumerIndex,
        partitions: Vec<PartitionId>,
        after_ms: i64,
    },
    Isr {
        broker: BrokerId,
        has_joined: bool,
    },
    /// An event whose own sentence says it best.
    Event(Arc<Event>),
    Stored {
        producer: ProducerIndex,
        records: usize,
        last: (PartitionId, Offset),
        copies: usize,
        /// Where the one that was sent by hand is, if it is among them.
        own: Option<(PartitionId, Offset)>,
    },
    /// The record that was sent by hand, with `acks=0`.
    StoredWithoutReply {
        producer: ProducerIndex,
        partition: PartitionId,
        offset: Offset,
    },
    /// They are in a log, but their producer ended before it had an answer.
    Orphaned {
        producer: ProducerIndex,
        records: usize,
    },
    /// `buffered` of them had been fetched before.
    Read {
        consumer: ConsumerIndex,
        records: usize,
        buffered: usize,
        last: Offset,
    },
    /// A consumer has more left to read than it had.
    Behind {
        consumer: ConsumerIndex,
        records: usize,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remover {
    Age { retention_ms: i64 },
    Retention,
    Cleaner,
    Deletion,
}

pub(super) fn partition_of(event: &Event) -> PartitionId {
    event.partition.unwrap_or(PartitionId::FIRST)
}

pub(super) fn between(before: &World, after: &World, events: &[Arc<Event>]) -> Vec<Effect> {
    let is_busy = has_traffic(after);
    // Among steady traffic, only the record that was sent by hand is news.
    let is_wait = |event: &Arc<Event>| matches!(event.kind, EventKind::Commanded(Command::Wait { .. }));
    let mut sent = events.iter().take_while(|event| !is_wait(event)).filter_map(|it| {
        if let EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) = &it.kind {
            Some(record.name)
        } else {
            None
        }
    });
    let own = sent.next();
    let only_own = own.filter(|_| sent.next().is_none());
    let is_own = |event: &Event| match &event.kind {
        EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => {
            own.is_some_and(|id| records.contains(&id))
        }
        _ => false,
    };
    let mut last = unanswered::orphaned(before, after, events);
    let stored_without_reply = unanswered::stored_without_reply(only_own, after, events);
    let is_told = |event: &Event| match event.kind {
        EventKind::Producer(_, ProducerEvent::SentWithoutAnswer { .. }) if stored_without_reply.is_some() => false,
        _ => is_effect(event, is_busy) || is_own(event) || transactions::marker_of(event).is_some(),
    };
    let events = Vec::from_iter(events.iter().filter(|event| is_told(event)));
    last.extend(stored_without_reply);
    let mut all = discovered(before, after);
    // Otherwise a member's failure or arrival has moved partitions too.
    let is_only_discovery = !all.is_empty() && has_same_readers(before, after);
    for id in after.partitions_of_users() {
        let own = Vec::from_iter(events.iter().filter(|event| partition_of(event) == id).map(|event| &***event));
        let (before, after) = (before.partition(id), after.partition(id));
        all.extend(removed(before, after, &own).into_iter().chain(elected(before, after, &own)));
        all.extend(erased(before, after).into_iter().chain(fenced(after).filter(|_| fenced(before).is_none())));
        all.extend(deposed_leaders(before, after).into_iter().chain(in_sync(before, after)));
        all.extend(reassigned(before, after, &own).filter(|_| !is_only_discovery));
        last.extend(transactions::ended(before, after, &own).into_iter().chain(strayed(before, after, &own)));
    }
    if !all.iter().any(|it| matches!(it, Effect::Reassigned { .. } | Effect::Discovered { .. })) {
        all.extend(changed_groups(before, after));
    }
    all.extend(controllers(before, after));
    let is_restore = |it: &Event| match &it.kind {
        EventKind::Consumer(_, ConsumerEvent::Handler(it)) => matches!(**it, HandlerEvent::RestoreFinished { .. }),
        _ => false,
    };
    // The summary follows a handler's input, so it doesn't count an output that fails.
    let is_failed_output = |it: &Event| match it.kind {
        EventKind::Producer(producer, ProducerEvent::SendFailed { .. }) => after.handler_with(producer).is_some(),
        _ => false,
    };
    let told: [&dyn Fn(&Event) -> bool; 4] = [&is_failed_output, &is_exception, &is_restore, &speaks_for_itself];
    let told = told.map(|is_it| events.iter().rfind(|event| is_it(event)));
    all.extend(told.into_iter().flatten().map(|event| Effect::Event(Arc::clone(event))));
    all.extend(events.iter().filter_map(|event| of_event(event, only_own, before, after)).chain(last));
    for consumer in after.consumers.values().filter(|it| !is_busy || it.settings.polls == Polls::InALoop) {
        let records = left_to_read(after, consumer.id);
        // A position is gone with its process, and a frozen or replaced member's is no longer its group's.
        let has_position = consumer.process() == Process::Up && !has_been_replaced(after, consumer.id);
        if has_position && records > left_to_read(before, consumer.id) + usize::from(is_busy) {
            all.push(Effect::Behind { consumer: consumer.id, records });
        }
    }
    all.into_iter().fold(Vec::new(), |mut merged: Vec<Effect>, effect| {
        if !merged.iter_mut().any(|known| known.absorb(&effect)) {
            merged.push(effect);
        }
        merged
    })
}

impl Effect {
    /// Adds another to this one, if they are about the same.
    fn absorb(&mut self, other: &Effect) -> bool {
        use Effect::*;
        match (self, other) {
            (Erased { records }, Erased { records: more }) => *records += more,
            (Removed { records, by }, Removed { records: more, by: other }) if by == other => *records += more,
            (Truncated { broker, records }, Truncated { broker: other, records: more }) if broker == other => {
                *records += more
            }
            (Elected { leader, old, partitions, .. }, Elected { leader: new, old: was, partitions: more, .. })
                if leader == new && old == was =>
            {
                partitions.extend(more)
            }
            (
                Reassigned { consumer, partitions, after_ms },
                Reassigned { consumer: other, partitions: more, after_ms: ms },
            ) if consumer == other => {
                partitions.extend(more);
                *after_ms = *ms.max(after_ms);
            }
            (Stored { producer, records, own, .. }, Stored { producer: other, records: more, own: later, .. })
                if producer == other =>
            {
                (*records, *own) = (*records + more, own.or(*later))
            }
            (
                Read { consumer, records, buffered, .. },
                Read { consumer: other, records: more, buffered: earlier, .. },
            ) if consumer == other => (*records, *buffered) = (*records + more, *buffered + earlier),
            (own, other) => return own == other,
        }
        true
    }
}

fn removed(before: PartitionView<'_>, after: PartitionView<'_>, events: &[&Event]) -> Option<Effect> {
    let ((id, now), (_, then)) = (readable_replica(after)?, readable_replica(before)?);
    let removers = events.iter().filter_map(|event| match event.kind {
        EventKind::Log(LogEvent::SegmentsDeleted { broker, why: Verdict::TooOld, .. }) if broker == id => {
            Some(Remover::Age { retention_ms: after.broker(id)?.known.log?.retention_ms })
        }
        EventKind::Log(LogEvent::SegmentsDeleted { broker, .. }) if broker == id => Some(Remover::Retention),
        EventKind::Log(LogEvent::LogCleaned { broker, .. }) if broker == id => Some(Remover::Cleaner),
        EventKind::Log(LogEvent::LogStartMoved { broker, .. }) if broker == id => Some(Remover::Deletion),
        _ => None,
    });
    let by = removers.min_by_key(|by| *by == Remover::Deletion)?;
    let count = |log| records_from(log, Offset::ZERO).take_while(|(_, it)| it.offset < then.log.log_end()).count();
    let records = count(&then.log).saturating_sub(count(&now.log));
    (records > 0).then_some(Effect::Removed { records, by })
}

fn erased(before: PartitionView<'_>, after: PartitionView<'_>) -> Option<Effect> {
    let has = |view: PartitionView<'_>, id, at| {
        view.state.replicas.values().any(|it| {
            at < it.log.log_start || it.log.batches_from(at).next().is_some_and(|it| it.name_at(at) == Some(id))
        })
    };
    let ledger = running_leader(after).is_none().then_some(&after.state.ledger)?;
    let was_readable =
        |id, at| readable_replica(before).is_some_and(|(_, it)| it.log.log_start <= at) && has(before, id, at);
    let records = ledger
        .acknowledged
        .iter()
        .filter(|(id, at)| !has(after, **id, **at) && was_readable(**id, **at) && !ledger.cleaned.contains_key(id))
        .count();
    (records > 0).then_some(Effect::Erased { records })
}

fn fenced(view: PartitionView<'_>) -> Option<Effect> {
    running_leader(view).filter(|_| metadata(view).is_some_and(|it| it.partition.leader.is_none())).map(Effect::Fenced)
}

fn elected(before: PartitionView<'_>, after: PartitionView<'_>, events: &[&Event]) -> Option<Effect> {
    let (leader, old) = (running_leader(after)?, running_leader(before));
    let event = events.iter().rfind(
        |it| matches!(it.kind, EventKind::Replica(ReplicaEvent::BecameLeader { broker, .. }) if broker == leader),
    )?;
    let after_ms = event.tick.0 - before.world.tick.0;
    (old != Some(leader) && metadata(after)?.partition.replicas.len() > 1).then(|| Effect::Elected {
        partitions: vec![after.id],
        leader,
        old,
        after_ms,
    })
}

fn controllers(before: &World, after: &World) -> Vec<Effect> {
    let Some(active) = after.active_controller().map(|controller| controller.id) else { return Vec::new() };
    if before.active_controller().is_none_or(|controller| controller.id != active) {
        return vec![Effect::Activated(active)];
    }
    let was_unaware = |id: &ControllerId| {
        before.controllers.get(id).is_some_and(|it| it.is_active() && !matches!(it.process, Process::Down { .. }))
    };
    let standbys = after.controllers.values().filter(|it| it.process == Process::Up && !it.is_active());
    let deposed = standbys.map(|controller| controller.id).filter(was_unaware);
    deposed.map(|old| Effect::SteppedDown { old: old.into(), successor: active.into() }).collect()
}

fn deposed_leaders(before: PartitionView<'_>, after: PartitionView<'_>) -> Vec<Effect> {
    let Some(leader) = running_leader(after).filter(|id| running_leader(before) == Some(*id)) else {
        return Vec::new();
    };
    let followers = after.brokers().filter(|it| matches!(&it.role, Role::Follower(own) if own.leader == leader));
    let deposed = followers.filter(|it| it.node.process == Process::Up && before.leading(it.id).is_some());
    deposed.map(|old| Effect::SteppedDown { old: old.id.into(), successor: leader.into() }).collect()
}

fn in_sync(before: PartitionView<'_>, after: PartitionView<'_>) -> Vec<Effect> {
    let Some((was, is)) = metadata(before)
        .zip(metadata(after))
        .filter(|(was, is)| was.partition.leader.is_some() && is.partition.leader.is_some())
    else {
        return Vec::new();
    };
    let (was, is) = (&was.partition.isr, &is.partition.isr);
    let changed = was.iter().chain(is).filter(|id| was.contains(id) != is.contains(id));
    changed.map(|&broker| Effect::Isr { broker, has_joined: is.contains(&broker) }).collect()
}

fn strayed(before: PartitionView<'_>, after: PartitionView<'_>, events: &[&Event]) -> Option<Effect> {
    let leader = running_leader(after).filter(|id| running_leader(before) == Some(*id))?;
    let (mut deposed, mut records) = (None, BTreeSet::new());
    for event in events {
        if let EventKind::Log(LogEvent::BatchAppended { broker, batch }) = &event.kind
            && *broker != leader
            && before.leading(*broker).is_some()
        {
            deposed = Some(*broker);
            records.extend(batch.names.iter().copied());
        }
    }
    Some(Effect::Strayed { broker: deposed?, records: records.len() })
}

fn of_event(event: &Event, own: Option<RecordId>, before: &World, after: &World) -> Option<Effect> {
    let partition = partition_of(event);
    Some(match event.kind {
        EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. }) => {
            Effect::Truncated { broker, records: (from.0 - to.0) as usize }
        }
        EventKind::Controller(ControllerEvent::MetadataTruncated { controller, from, to }) => {
            Effect::MetadataDropped { controller, records: (from.0 - to.0) as usize }
        }
        EventKind::Producer(producer, ProducerEvent::Acknowledged { ref records, base })
            if !writes_changelog(after, producer) =>
        {
            let epoch_in = |log| {
                let (batch, _) = records_from(log, base).next()?;
                (batch.name_at(base) == records.first().copied()).then(|| batch.leader_epoch())
            };
            // A deposed leader may hold an earlier attempt at the same offset, which it will drop.
            let replicas = after.partition(partition).state.replicas.values();
            let epochs = Vec::from_iter(replicas.filter_map(|replica| epoch_in(&replica.log)));
            let copies = epochs.iter().filter(|epoch| Some(*epoch) == epochs.iter().max()).count();
            let index = records.iter().position(|id| Some(*id) == own);
            let own = index.map(|index| (partition, Offset(base.0 + index as i64)));
            Effect::Stored { producer, records: records.len(), last: (partition, base), copies, own }
        }
        EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { ref records, .. }) => {
            let buffer = before.partition(partition).place(consumer).map_or(&[][..], |place| &place.buffer);
            let buffered = records.iter().filter(|(_, name)| buffer.iter().any(|it| it.names.contains(name))).count();
            Effect::Read { consumer, records: records.len(), buffered, last: records.last()?.0 }
        }
        _ => return None,
    })
}

/// Whether a handler has thrown, which ends its program.
pub(super) fn is_exception(event: &Event) -> bool {
    matches!(&event.kind, EventKind::Consumer(_, ConsumerEvent::Handler(it)) if matches!(**it, HandlerEvent::Threw(_)))
}

fn speaks_for_itself(event: &Event) -> bool {
    match &event.kind {
        EventKind::Refused(_)
        | EventKind::Consumer(_, ConsumerEvent::CommitRefused { .. })
        | EventKind::Log(LogEvent::DuplicateFound { .. })
        | EventKind::Consumer(_, ConsumerEvent::PositionReset { .. })
        | EventKind::Producer(_, ProducerEvent::SentWithoutAnswer { .. }) => true,
        EventKind::Consumer(_, ConsumerEvent::Handler(event)) => matches!(
            **event,
            HandlerEvent::Processed { outcome: Outcome::Counted { .. } | Outcome::Late { .. }, .. }
                | HandlerEvent::RestoreFinished { .. }
                | HandlerEvent::Threw(_)
        ),
        kind => kind.is_of_features() && !kind.is_bookkeeping(),
    }
}

/// Whether an event changes what a learner sees. Steady traffic's own events don't count.
pub(crate) fn is_effect(event: &Event, has_traffic: bool) -> bool {
    match &event.kind {
        _ if partition_of(event).topic.is_internal() => false,
        EventKind::Log(LogEvent::LogTruncated { from, to, .. })
        | EventKind::Controller(ControllerEvent::MetadataTruncated { from, to, .. }) => from > to,
        EventKind::Refused(_)
        | EventKind::Producer(_, ProducerEvent::SendFailed { .. })
        | EventKind::Log(
            LogEvent::LogCleaned { .. } | LogEvent::SegmentsDeleted { .. } | LogEvent::LogStartMoved { .. },
        )
        | EventKind::Replica(ReplicaEvent::BecameLeader { .. })
        | EventKind::Controller(ControllerEvent::ControllerActivated { .. })
        | EventKind::Replica(ReplicaEvent::IsrCommitted { .. })
        | EventKind::Consumer(_, ConsumerEvent::CommitRefused { .. } | ConsumerEvent::ConsumerStopped { .. })
        | EventKind::Log(LogEvent::DuplicateFound { .. })
        | EventKind::Consumer(
            _,
            ConsumerEvent::PositionReset { .. }
            | ConsumerEvent::PartitionAssigned { .. }
            | ConsumerEvent::PartitionRevoked { .. },
        )
        | EventKind::Controller(ControllerEvent::MetadataAppended { .. } | ControllerEvent::MetadataCopied { .. })
        | EventKind::Broker(BrokerEvent::MetadataReplayed { .. })
        | EventKind::Process(ProcessEvent::Stopped { .. }) => true,
        _ if has_traffic => false,
        EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => !records.is_empty(),
        EventKind::Producer(_, ProducerEvent::Acknowledged { .. })
        | EventKind::Log(LogEvent::BatchAppended { .. } | LogEvent::BatchCopied { .. })
        | EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { .. } | ReplicaEvent::HighWatermarkLearned { .. })
        | EventKind::Consumer(_, ConsumerEvent::CommitConfirmed { .. }) => true,
        _ => speaks_for_itself(event),
    }
}
