//! A group's lag from its committed offsets, as `kafka-consumer-groups --describe` reports it.

use super::readable_replica;
use crate::ids::{ConsumerIndex, GroupId, GroupIndex, PartitionId};
use crate::lag::open_consumers;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionLag {
    pub partition: PartitionId,
    pub committed: Option<i64>,
    /// The high watermark, which is what Kafka's tool calls the log end.
    pub end: i64,
    /// Only a simulated consumer is known.
    pub owner: Option<ConsumerIndex>,
}

impl PartitionLag {
    /// Each partition that the group has committed or is reading.
    #[must_use]
    pub fn of_group(world: &World, group: GroupIndex) -> Vec<PartitionLag> {
        PartitionLag::in_partitions(world, group, world.partitions_of_users().into_iter())
    }

    pub(super) fn in_partitions(
        world: &World,
        group: GroupIndex,
        partitions: impl Iterator<Item = PartitionId>,
    ) -> Vec<PartitionLag> {
        let group = GroupId::Named(group);
        let members: Vec<_> = open_consumers(world).filter(|it| it.group() == group).map(|it| it.id).collect();
        let rows = partitions.filter_map(|partition| {
            let view = world.partition(partition);
            let committed = view.state.committed.get(&group).map(|offset| offset.0);
            let owner = members.iter().copied().find(|id| view.place(*id).is_some_and(|place| place.assigned));
            let is_used = committed.is_some() || owner.is_some();
            let (_, replica) = is_used.then(|| readable_replica(view))??;
            Some(PartitionLag { partition, committed, end: replica.high_watermark.0, owner })
        });
        rows.collect()
    }

    /// Negative if the log was truncated below the committed offset.
    #[must_use]
    pub fn lag(self) -> Option<i64> {
        Some(self.end - self.committed?)
    }
}

/// `None` if the group has committed nothing.
#[must_use]
pub fn committed_lag(world: &World, group: GroupIndex) -> Option<i64> {
    total_lag(&PartitionLag::of_group(world, group))
}

pub(super) fn total_lag(rows: &[PartitionLag]) -> Option<i64> {
    rows.iter().filter_map(|row| Some(row.lag()?.max(0))).reduce(|a, b| a + b)
}

/// Includes groups that have no members left.
#[must_use]
pub fn groups_with_offsets(world: &World) -> Vec<GroupIndex> {
    let mut groups = Vec::new();
    for group in world.partition_views().filter(|view| !view.is_deleted()).flat_map(|view| view.state.committed.keys())
    {
        if let GroupId::Named(id) = *group
            && !groups.contains(&id)
        {
            groups.push(id);
        }
    }
    groups
}
