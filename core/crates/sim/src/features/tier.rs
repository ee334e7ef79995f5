//! The remote store and what is in it (KIP-405).
//!
//! A replica's `log` lists every batch from the log start offset, wherever it is stored. Its `segments` are only the
//! local ones.

use crate::ids::{BrokerId, LeaderEpoch, Offset, Tick};
use crate::state::ReplicaLog;
use rpds::VectorSync;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RemoteStore {
    pub is_up: bool,
    /// For each copy or read.
    pub latency_ms: u32,
}

impl Default for RemoteStore {
    fn default() -> Self {
        RemoteStore { is_up: true, latency_ms: 100 }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RemoteSegment {
    pub base: Offset,
    /// Exclusive.
    pub end: Offset,
    pub size_bytes: u64,
    pub largest_timestamp_ms: Option<i64>,
    /// The epoch of its last batch, which says whose history it belongs to.
    pub last_epoch: LeaderEpoch,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SegmentCopy {
    pub broker: BrokerId,
    pub segment: RemoteSegment,
    pub started: Tick,
    pub until: Tick,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RemoteLog {
    /// In the order of their copying. Those of different leaders can overlap.
    pub segments: VectorSync<RemoteSegment>,
    pub copying: Option<SegmentCopy>,
    /// The last copy failed because the store was down.
    pub is_stalled: bool,
}

impl ReplicaLog {
    /// In a tiered topic, the first offset on this broker's disk.
    #[must_use]
    pub fn local_start(&self) -> Offset {
        self.segments.iter().next().map_or(self.log_start, |first| first.base.max(self.log_start))
    }
}
