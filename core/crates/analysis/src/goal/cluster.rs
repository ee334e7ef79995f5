//! What a judge asks of a cluster: who is in sync, what an acknowledgement was worth, how long a mark stood still.

use super::{Fate, Sight};
use crate::command::Acks;
use crate::event::{
    ClusterEvent, ControllerEvent, EventKind, LogEvent, NetworkEvent, ProcessEvent, ProducerEvent, ReplicaEvent,
};
use crate::ids::{
    BrokerId, BrokerSet, Endpoint, LeaderEpoch, MessageId, MessageKind, Offset, PartitionId, ProducerIndex, RecordId,
    Tick,
};
use crate::rules::acknowledge::{Admission, may_append};
use crate::rules::fences::Fences;
use crate::rules::offset_for_leader_epoch::{LeaderAnswer, offset_for_leader_epoch};
use crate::rules::quorum_election::majority;
use crate::world::{BrokerView, PartitionView, Premise, Process, StoredBatch, World};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The committed ISR as the leader has it; without a leader, as the controllers have it.
pub(super) fn in_sync(view: PartitionView<'_>) -> Option<BrokerSet> {
    if let Some((_, leading)) = view.leader() {
        return Some(leading.isr.committed);
    }
    let newest = view.controllers().max_by_key(|controller| controller.log_end())?;
    Some(newest.known.partition.isr.iter().copied().collect())
}

/// A set of brokers as an answer: the bit of each.
pub(super) fn as_number(brokers: BrokerSet) -> i64 {
    brokers.iter().map(bit).sum()
}

/// The brokers that an answer names.
pub(super) fn of_number(number: i64) -> BrokerSet {
    (0..=BrokerSet::MAX.0).map(BrokerId).filter(|id| number & bit(*id) != 0).collect()
}

/// Of the highest brokers a number has no bit.
fn bit(id: BrokerId) -> i64 {
    1_i64.checked_shl(u32::from(id.0)).unwrap_or(0)
}

/// The fewest replicas that held a record under acks=all when its producer was told that it is stored.
pub(super) fn fewest_copies(sight: &Sight) -> Option<usize> {
    let told = sight.happened().iter().enumerate().filter_map(|(moment, event)| match &event.kind {
        EventKind::Producer(producer, ProducerEvent::Acknowledged { base, .. }) => {
            let settings = sight.world.producers.get(producer)?.settings;
            (settings.acks == Acks::All).then_some((moment, event.partition.unwrap_or(PartitionId::FIRST), *base))
        }
        _ => None,
    });
    let run = sight.run()?;
    told.map(|(moment, partition, base)| {
        let world = run.world_at(moment);
        let partition = world.partition(partition);
        let batch_at = |broker: BrokerView<'_>| broker.log.batches_from(base).next().cloned();
        let written = partition.leader().and_then(|(leader, _)| batch_at(leader));
        partition.brokers().filter(|broker| written.is_some() && batch_at(*broker) == written).count()
    })
    .min()
}

/// The records above the leader's mark that every replica holds.
pub(super) fn held_unread(partition: PartitionView<'_>) -> Option<usize> {
    let (leader, _) = partition.leader()?;
    let everywhere = |batch: &&Arc<StoredBatch>| {
        let there = |broker: BrokerView<'_>| broker.log.batches_from(batch.base_offset()).next() == Some(batch);
        partition.brokers().filter(|broker| leader.known.partition.replicas.contains(&broker.id)).all(there)
    };
    let unread = leader.log.batches_from(leader.high_watermark);
    Some(unread.filter(everywhere).map(|batch| batch.names.len()).sum())
}

/// The longest time that a leader's mark stood still with records above it.
pub(super) fn mark_stood_ms(sight: &Sight) -> i64 {
    let mut partitions: BTreeMap<PartitionId, (Option<Tick>, Offset)> = BTreeMap::new();
    let mut longest = 0;
    for event in sight.happened() {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        if partition.topic.is_internal() {
            continue;
        }
        let (stands_since, log_end) = partitions.entry(partition).or_default();
        match &event.kind {
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => {
                *log_end = batch.next_offset();
                stands_since.get_or_insert(event.tick);
            }
            EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { to, .. }) => {
                longest = longest.max(stands_since.map_or(0, |since| event.tick.0 - since.0));
                *stands_since = (*to < *log_end).then_some(event.tick);
            }
            _ => {}
        }
    }
    partitions.into_values().filter_map(|(since, _)| Some(sight.world.tick.0 - since?.0)).fold(longest, i64::max)
}

/// The broker processes that ended, by themselves or not.
pub(super) fn crashes(sight: &Sight) -> usize {
    sight.count(|kind| {
        matches!(
            kind,
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(_), .. } | ProcessEvent::Stopped { .. })
        )
    })
}

/// The broker processes that ended without stopping first.
pub(super) fn killed(sight: &Sight) -> usize {
    sight.count(|kind| matches!(kind, EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(_), .. })))
}

/// Do enough controllers run to elect one of them?
pub(super) fn has_quorum(world: &World) -> bool {
    let up = world.controllers.values().filter(|controller| controller.process == Process::Up).count();
    !world.controllers.is_empty() && up >= majority(world.controllers.len())
}

/// The brokers that do not work now.
pub(super) fn down(world: &World) -> usize {
    world.brokers.values().filter(|broker| broker.process != Process::Up).count()
}

/// Would a write under acks=all be taken now?
pub(super) fn takes_writes(partition: PartitionView<'_>) -> bool {
    let Some((leader, leading)) = partition.settled_leader() else { return false };
    let min_in_sync = partition.partition_at(leader, leading).min_in_sync;
    may_append(Acks::All, leading.isr.committed.len(), min_in_sync) == Admission::Append
}

/// The settings of the topic that are not as the cluster was started with, the number of its replicas among them. None
/// without a controller: then nobody can change them.
pub(super) fn knobs_turned(sight: &Sight) -> Option<usize> {
    let (partition, run) = (sight.partition().id, sight.run()?);
    let (started, replication_factor) =
        sight.happened().iter().zip(1..).find_map(|(event, moment)| match &event.kind {
            EventKind::Cluster(ClusterEvent::ClusterStarted(settings)) if settings.partitions > 0 => {
                Some((settings.topic, settings.replication_factor.into()))
            }
            // In version 4, the first record about a partition is part of its creation.
            EventKind::Controller(ControllerEvent::MetadataAppended { .. })
                if sight.world.infers_topics() && event.partition == Some(partition) =>
            {
                let world = run.world_at(run.next_boundary(moment));
                let known = world.partition(partition).active_controller()?.known;
                Some((known.topic, known.partition.replicas.len()))
            }
            _ => None,
        })?;
    let now = sight.partition().active_controller()?.known;
    let turned = [
        now.topic.min_in_sync != started.min_in_sync,
        now.topic.unclean_elections != started.unclean_elections,
        now.partition.replicas.len() != replication_factor,
    ];
    Some(turned.into_iter().filter(|turned| *turned).count())
}

pub(super) fn senders(world: &World) -> usize {
    world.producers.values().filter(|it| !it.ended && !it.is_closed() && it.traffic().is_some()).count()
}

/// What has come of the last record that was given to a producer; none before the first.
pub(super) fn fate(sight: &Sight, producer: ProducerIndex) -> Option<Fate> {
    let count = sight.world.producers.get(&producer)?.given;
    let last = (count > 0).then_some(RecordId { producer, count })?;
    let told = sight.happened().iter().rev().find_map(|event| match &event.kind {
        EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => {
            records.contains(&last).then_some(Fate::Acknowledged)
        }
        EventKind::Producer(
            _,
            ProducerEvent::SendFailed { records, .. } | ProducerEvent::ProducerEnded { unsent: records, .. },
        ) => records.contains(&last).then_some(Fate::Failed),
        _ => None,
    });
    Some(told.unwrap_or(Fate::Waits))
}

/// How many requests with records a producer has sent.
pub(super) fn requests(sight: &Sight, producer: ProducerIndex) -> usize {
    let is_one = |id: &MessageId| id.kind == MessageKind::Produce && id.from == Endpoint::Producer(producer);
    sight.count(
        |kind| matches!(kind, EventKind::Network(NetworkEvent::MessageSent { message, .. }) if is_one(&message.id)),
    )
}

/// The rules that were not Kafka's at some time of the run.
pub(super) fn wrong_rules(view: PartitionView<'_>) -> usize {
    let rules = [Premise::KafkasCommitRule, Premise::KafkasTruncation, Premise::KeptRecords];
    let others = rules.into_iter().filter(|rule| view.state.ledger.given_up.contains(*rule)).count();
    others + usize::from(view.world.topic.fences != Fences::default())
}

/// Where the broker's log says that the epoch ended, by the truncation rule of this run; none if it does not know.
pub(super) fn epoch_end(view: PartitionView<'_>, broker: BrokerId, epoch: LeaderEpoch) -> Option<Offset> {
    let broker = view.broker(broker)?;
    let rule = view.world.topic.truncation_rule;
    match offset_for_leader_epoch(rule, broker.epochs.entries(), epoch, broker.log.log_end()) {
        LeaderAnswer::Ends { end, .. } | LeaderAnswer::EndsAt(end) => Some(end),
        LeaderAnswer::Undefined => None,
    }
}

/// Below which offset two logs hold the same batches: where they part, or where the shorter one ends.
pub(super) fn agree_to(left: BrokerView<'_>, right: BrokerView<'_>) -> Offset {
    let from = left.log.log_start.max(right.log.log_start);
    let mut pairs = left.log.batches_from(from).zip(right.log.batches_from(from));
    match pairs.find(|(ours, theirs)| ours != theirs) {
        Some((ours, theirs)) => ours.base_offset().min(theirs.base_offset()).max(from),
        None => left.log.log_end().min(right.log.log_end()),
    }
}
