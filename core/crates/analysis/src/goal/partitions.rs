//! What a judge asks of a topic with several partitions.

use super::Sight;
use crate::command::{Acks, Command};
use crate::event::{EventKind, ProducerEvent};
use crate::ids::{ConsumerIndex, Offset, PartitionId, ProducerIndex};
use crate::rules::librdkafka_partition::librdkafka_partition;
use crate::world::{PartitionView, Replica, World};
use std::iter::Sum;

/// The partitions that goals count. Internal topics hold the coordinators' bookkeeping, so they are left out.
pub(super) fn all(world: &World) -> impl Iterator<Item = PartitionView<'_>> {
    world.partition_views().filter(|partition| !partition.id.topic.is_internal() && !partition.is_deleted())
}

/// Sums a value over all partitions. The total is unknown if any partition's value is.
pub(super) fn sum<T: Sum>(world: &World, value: impl Fn(PartitionView<'_>) -> Option<T>) -> Option<T> {
    all(world).map(value).sum()
}

pub(super) fn acknowledged(world: &World) -> usize {
    // Deleting a topic doesn't take its acknowledgements back.
    let ever = world.partition_views().filter(|partition| !partition.id.topic.is_internal());
    ever.map(|partition| partition.state.ledger.acknowledged.size()).sum()
}

/// The sum of the offsets that the consumer's group has committed, or `None` if there are none.
pub(super) fn committed(world: &World, consumer: ConsumerIndex) -> Option<i64> {
    all(world).filter_map(|partition| Some(partition.committed(consumer)?.0)).reduce(i64::saturating_add)
}

/// The partition that got a producer's last record, by number; none before the first.
pub(super) fn of_last_record(sight: &Sight, of: ProducerIndex) -> Option<u16> {
    sight.happened().iter().rev().find_map(|event| match &event.kind {
        EventKind::Producer(producer, ProducerEvent::RecordAccumulated { .. }) if *producer == of => {
            Some(event.partition.map_or(0, |partition| partition.index))
        }
        _ => None,
    })
}

/// The records whose command named their partition.
pub(super) fn directed(sight: &Sight) -> usize {
    sight.count(|kind| match kind {
        EventKind::Commanded(Command::On { command, .. }) => matches!(**command, Command::Send { .. }),
        _ => false,
    })
}

/// The partition that librdkafka would have chosen by default for the key of a producer's last record.
pub(super) fn by_librdkafka(sight: &Sight, of: ProducerIndex) -> Option<u32> {
    let (key, topic) = sight.happened().iter().rev().find_map(|event| match &event.kind {
        EventKind::Producer(producer, ProducerEvent::RecordAccumulated { record, .. }) if *producer == of => {
            Some((record.key.as_ref(), event.partition.unwrap_or(PartitionId::FIRST).topic))
        }
        _ => None,
    })?;
    let count = sight.world.partitions_of_users().iter().filter(|partition| partition.topic == topic).count();
    librdkafka_partition(key?.as_bytes(), u32::try_from(count).ok()?)
}

/// How many records all partitions hold.
pub(super) fn stored(world: &World) -> i64 {
    all(world).filter_map(PartitionView::leader).map(|(leader, _)| super::quantity::records(leader.replica)).sum()
}

/// How many batches the partitions hold, as their leaders have them.
pub(super) fn batches(world: &World) -> usize {
    all(world).filter_map(PartitionView::leader).map(|(leader, _)| leader.log.batches().count()).sum()
}

/// Where a partition's log ends, as its leader has it.
pub(super) fn end(world: &World, partition: PartitionId) -> Option<Offset> {
    world.partition(partition).leader().map(|(leader, _)| leader.log.log_end())
}

/// The offset of the newest record; none while there is none.
pub(super) fn newest(world: &World, partition: PartitionId) -> Option<Offset> {
    let end = end(world, partition)?;
    (end > Offset::ZERO).then(|| end.plus(-1))
}

/// How many records a consumer could read and has not, in all partitions that are its own.
pub(super) fn lag(world: &World, consumer: ConsumerIndex) -> i64 {
    let of_partition = |partition: PartitionView<'_>| {
        let position = partition.place(consumer).filter(|place| place.assigned)?.position;
        let (leader, _) = partition.leader()?;
        Some((leader.high_watermark.0 - position.0).max(0))
    };
    all(world).filter_map(of_partition).sum()
}

/// In how many partitions there are records with this key.
pub(super) fn homes(world: &World, key: &str) -> usize {
    let holds = |leader: &Replica| {
        let mut records = leader.log.batches().flat_map(|batch| &batch.batch.records);
        records.any(|record| record.key.as_deref() == Some(key.as_bytes()))
    };
    all(world).filter_map(PartitionView::leader).filter(|(leader, _)| holds(leader)).count()
}

/// Where a consumer is: in the first partition that it reads.
pub(super) fn position(world: &World, consumer: ConsumerIndex) -> Option<Offset> {
    all(world)
        .filter_map(|partition| partition.place(consumer))
        .find(|place| place.assigned)
        .map(|place| place.position)
}

/// The records that aren't where they were acknowledged. Unknown while any partition lacks a leader that all agree on.
pub(super) fn lost(sight: &Sight, only: Option<Acks>) -> Option<usize> {
    sum(&sight.world, |partition| {
        partition.settled_leader()?;
        let account = sight.summarizer();
        Some(account.missing(partition).filter(|(id, _)| only.is_none_or(|acks| account.acks_of(*id) == acks)).count())
    })
}
