//! The partitions of a topic over time.

use crate::groups::Lane;
use crate::ids::{ConsumerIndex, PartitionId, Tick};

/// By number of partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lanes(pub Vec<Lane>);

impl Lanes {
    pub(super) fn new(partitions: u16) -> Self {
        Lanes(vec![Lane::default(); partitions.into()])
    }

    pub(super) fn add(&mut self, partitions: u16) {
        self.0.resize(usize::from(partitions).max(self.0.len()), Lane::default());
    }

    pub(super) fn give(&mut self, member: ConsumerIndex, partition: PartitionId, now: Tick) {
        if let Some(lane) = self.0.get_mut(usize::from(partition.index)) {
            lane.begin(member, now);
        }
    }

    pub(super) fn take(&mut self, member: ConsumerIndex, partition: PartitionId, now: Tick) {
        if let Some(lane) = self.0.get_mut(usize::from(partition.index)) {
            lane.end(member, now);
        }
    }

    /// This member reads nothing any more.
    pub(super) fn end(&mut self, member: ConsumerIndex, now: Tick) {
        self.0.iter_mut().for_each(|lane| lane.end(member, now));
    }

    #[must_use]
    pub fn all_are_read(&self) -> bool {
        self.0.iter().all(|lane| lane.readers().next().is_some())
    }

    /// For how long partitions stood still in this time, added up.
    #[must_use]
    pub fn stopped_ms(&self, from: Tick, until: Tick) -> i64 {
        self.0.iter().map(|lane| lane.stopped_ms(from, until)).sum()
    }
}
