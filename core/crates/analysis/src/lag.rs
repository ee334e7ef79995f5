//! What consumers and their groups still have to do.

use std::collections::BTreeMap;

use kafka_lab_sim::features::ShareProgress;

use crate::ids::{ConsumerIndex, GroupId, GroupIndex, Offset, PartitionId, TopicName};
use crate::queries::{is_down, readable_replica, records_to_read};
use crate::summary::Summarizer;
use crate::world::{Consumer, PartitionView, Process, World};

/// A consumer, with the first record in each partition that it has polled but not finished.
#[derive(Debug)]
pub struct Reader {
    pub id: ConsumerIndex,
    pub unprocessed: BTreeMap<PartitionId, Offset>,
}

impl Reader {
    /// The first offset that it hasn't finished. Its position is already past everything that it has polled.
    pub fn progress(&self, view: PartitionView<'_>) -> Option<Offset> {
        let place = view.place(self.id).filter(|place| place.assigned && !place.unstable && !place.awaits_reset())?;
        Some(self.unprocessed.get(&view.id).map_or(place.position, |first| place.position.min(*first)))
    }
}

pub fn subscribes(consumers: &[&Consumer], topic: TopicName) -> bool {
    let mut members = consumers.iter().filter_map(|consumer| Some(&consumer.membership.as_ref()?.member));
    members.any(|member| member.settings.every_topic || member.topic == topic)
}

pub fn open_consumers(world: &World) -> impl Iterator<Item = &Consumer> {
    world.consumers.values().filter(|consumer| consumer.process() != Process::Down { clean: true })
}

/// In each partition, the first record that a consumer has polled but is still working on.
pub fn first_unprocessed(summarizer: &Summarizer, consumer: ConsumerIndex) -> BTreeMap<PartitionId, Offset> {
    let mut first = BTreeMap::new();
    for (partition, offset) in summarizer.unprocessed(consumer) {
        first.entry(partition).or_insert(offset);
    }
    first
}

/// The readable records that a running consumer has yet to finish, in all of its partitions.
pub fn backlog(world: &World, summarizer: &Summarizer, id: ConsumerIndex) -> usize {
    if is_down(world, id) {
        return 0;
    }
    let reader = Reader { id, unprocessed: first_unprocessed(summarizer, id) };
    let views = world.assigned_partitions(id).map(|partition| world.partition(partition));
    views.filter_map(|view| Some(records_to_read(view, reader.progress(view)?))).sum()
}

/// How far a group has got in a partition.
pub fn group_position(view: PartitionView<'_>, id: GroupIndex, members: &[Reader]) -> Option<Offset> {
    let progress = members.iter().filter_map(|member| member.progress(view)).max();
    progress.or(view.state.committed.get(&GroupId::Named(id)).copied())
}

/// The readable offsets from this position on.
pub fn records_after(view: PartitionView<'_>, position: Offset) -> i64 {
    readable_replica(view).map_or(0, |(_, replica)| (replica.high_watermark.0 - position.0).max(0))
}

/// The "to do" on a group's card. `None` without a card, or without a position in each partition that has records.
pub(crate) fn group_lag(world: &World, summarizer: &Summarizer, id: GroupIndex) -> Option<i64> {
    let members: Vec<_> = open_consumers(world).filter(|it| world.group_of(it.id) == GroupId::Named(id)).collect();
    let readers: Vec<_> =
        members.iter().map(|it| Reader { id: it.id, unprocessed: first_unprocessed(summarizer, it.id) }).collect();
    let mut lag = None;
    for partition in world.partitions_of_users() {
        if !subscribes(&members, partition.topic) {
            continue;
        }
        let view = world.partition(partition);
        let records = match group_position(view, id, &readers) {
            Some(position) => records_after(view, position),
            None if view.state.replicas.values().all(|it| it.high_watermark == Offset::ZERO) => 0,
            None => return None,
        };
        *lag.get_or_insert(0) += records;
    }
    lag
}

/// How far a share group is in one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShareLag {
    pub partition: PartitionId,
    pub start_offset: i64,
    pub locked: i64,
    /// The offsets below the high watermark that it hasn't finished.
    pub lag: i64,
}

impl ShareLag {
    pub fn new(world: &World, partition: PartitionId, ShareProgress { window, .. }: &ShareProgress) -> Self {
        let end = readable_replica(world.partition(partition)).map_or(0, |(_, replica)| replica.high_watermark.0);
        let finished = window.records().filter(|(_, it)| it.is_finished()).count() as i64;
        let locked = window.records().filter(|(_, it)| it.lock().is_some()).count() as i64;
        let start_offset = window.start_offset().0;
        ShareLag { partition, start_offset, locked, lag: (end - start_offset - finished).max(0) }
    }

    #[must_use]
    pub fn of_group(world: &World, group: &str) -> Vec<ShareLag> {
        let row = |id| Some(ShareLag::new(world, id, world.share_progress(group, id)?));
        world.partitions_of_users().into_iter().filter_map(row).collect()
    }
}
