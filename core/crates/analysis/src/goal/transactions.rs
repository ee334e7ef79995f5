//! What a reader of committed records gets to see.

use super::Sight;
use crate::bytes::Record;
use crate::event::{ConsumerEvent, EventKind};
use crate::ids::{ConsumerIndex, Offset, PartitionId};
use crate::world::{PartitionView, World};

fn visible(world: &World, partition: PartitionId) -> impl Iterator<Item = &Record> {
    let log = world.leader_of(partition).map(|(_, log)| log);
    log.into_iter().flat_map(|log| log.committed_records().map(|(record, _)| record))
}

pub(super) fn how_many_visible(world: &World, partition: PartitionId) -> usize {
    visible(world, partition).count()
}

pub(super) fn count_of_key(world: &World, partition: PartitionId, key: &str) -> usize {
    visible(world, partition).filter(|record| record.key.as_deref() == Some(key.as_bytes())).count()
}

/// How many visible records say the same as an earlier one.
pub(super) fn duplicates(world: &World) -> usize {
    let in_partition = |partition| {
        let said: Vec<_> = visible(world, partition).map(|record| (&record.key, &record.value)).collect();
        said.iter().enumerate().filter(|(place, one)| said.iter().take(*place).any(|other| other == *one)).count()
    };
    world.partitions_of_users().into_iter().map(in_partition).sum()
}

/// How many records that polls have returned to a consumer are in transactions that were aborted.
pub(super) fn read_aborted(sight: &Sight, of: ConsumerIndex) -> usize {
    let read = sight.happened().iter().filter_map(|event| match &event.kind {
        EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) if *consumer == of => {
            Some((event.partition.unwrap_or(PartitionId::FIRST), records))
        }
        _ => None,
    });
    let is_aborted = |partition: PartitionId, offset: Offset| {
        let log = sight.world.leader_of(partition).map(|(_, log)| log);
        log.is_some_and(|log| {
            let aborted = log.aborted(offset, offset.plus(1));
            let batch = log.log.batches_from(offset).next().filter(|batch| batch.base_offset() <= offset);
            batch.is_some_and(|batch| !batch.is_for_reader(&aborted))
        })
    };
    let offsets = read.flat_map(|(partition, records)| records.iter().map(move |(offset, _)| (partition, *offset)));
    offsets.filter(|(partition, offset)| is_aborted(*partition, *offset)).count()
}

/// How many offsets are committed, and closed to readers of committed records: a transaction before them is open.
pub(super) fn undecided(partition: PartitionView<'_>) -> Option<i64> {
    partition.leader().map(|(leader, _)| leader.high_watermark.0 - leader.last_stable_offset().0)
}
