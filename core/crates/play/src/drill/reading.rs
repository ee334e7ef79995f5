//! What the judge notes about a cluster at one time.

use std::fmt::Display;

use crate::cluster::{committed_lag, metadata, readable_replica};
use crate::ids::{GroupId, GroupIndex, PartitionId, ProducerIndex, Tick};
use crate::live::LiveCluster;
use crate::state::{Known, Traffic};
use crate::summary::{ReadCounts, Summarizer, Summary, WriteCounts};
use crate::world::{Consumer, Process, Producer, ReplicaLog, World};

#[derive(Clone, Debug)]
pub(super) struct Reading {
    pub at: Tick,
    pub world: World,
    pub summary: Summary,
    summarizer: Summarizer,
}

impl Reading {
    pub(super) fn of(live: &LiveCluster) -> Self {
        let (world, summarizer) = (live.world().clone(), live.summarizer().clone());
        Reading { at: live.now(), summary: summarizer.summary(&world), world, summarizer }
    }

    pub(super) fn name(&self, of: impl Display) -> String {
        format!("`{}`", self.world.names().resolve(of))
    }

    pub(super) fn senders(&self) -> impl Iterator<Item = (&Producer, &Traffic)> {
        self.world.producers.values().filter_map(|producer| Some((producer, producer.traffic()?)))
    }

    pub(super) fn groups(&self) -> impl Iterator<Item = GroupIndex> {
        let ids = self.summary.account.groups.iter().map(|(id, _)| *id);
        ids.filter_map(|id| if let GroupId::Named(group) = id { Some(group) } else { None })
    }

    pub(super) fn members(&self, group: GroupIndex) -> impl Iterator<Item = &Consumer> {
        self.world.consumers.values().filter(move |it| it.group() == GroupId::Named(group))
    }

    pub(super) fn running(&self, group: GroupIndex) -> impl Iterator<Item = &Consumer> {
        self.members(group).filter(|it| it.process() == Process::Up)
    }

    pub(super) fn writes(&self, producer: ProducerIndex) -> WriteCounts {
        self.summary.account.producers.iter().find(|it| it.0 == producer).map(|it| it.1).unwrap_or_default()
    }

    pub(super) fn reads(&self, group: GroupIndex) -> ReadCounts {
        self.summary.account.groups.iter().find(|it| it.0 == GroupId::Named(group)).map(|it| it.1).unwrap_or_default()
    }

    /// The records that a group has yet to process, and those that it has yet to commit.
    pub(super) fn backlogs(&self, group: GroupIndex) -> [usize; 2] {
        let (reads, lag) = (self.reads(group), committed_lag(&self.world, group));
        [reads.waiting + reads.in_progress, lag.and_then(|lag| lag.try_into().ok()).unwrap_or(reads.total())]
    }

    /// The records that the group's application will never process, including those that a console took from it.
    pub(super) fn skipped(&self, group: GroupIndex) -> usize {
        self.reads(group).skipped + self.summarizer.taken_externally(GroupId::Named(group))
    }

    pub(super) fn log(&self, partition: PartitionId) -> Option<&ReplicaLog> {
        Some(&readable_replica(self.world.partition(partition))?.1.log)
    }

    pub(super) fn metadata(&self, partition: PartitionId) -> Option<&Known> {
        Some(self.world.partition(partition)).filter(|view| !view.is_deleted()).and_then(metadata)
    }

    /// Like Kafka's tools, this leaves out internal topics that have never been used.
    pub(super) fn partitions(&self) -> impl Iterator<Item = (PartitionId, &Known)> {
        let is_used = |id: &PartitionId| !id.topic.is_internal() || self.log(*id).is_some_and(|it| it.log_end().0 > 0);
        self.world.partitions().into_iter().filter(is_used).filter_map(|id| Some((id, self.metadata(id)?)))
    }
}

/// How many records this traffic has in that time.
pub(super) fn records_in(traffic: &Traffic, ms: i64) -> usize {
    usize::try_from(i64::from(traffic.rate.thousandths) * ms / 1_000_000).unwrap_or(0)
}
