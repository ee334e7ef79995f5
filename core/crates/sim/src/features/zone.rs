//! Where consumers read from, and the bytes that cross zones (KIP-392).

use crate::ids::{BrokerId, Offset, PartitionId, Tick};
use crate::state::Wants;

/// Bytes of the batches of users' topics, between two ends whose zones are known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ZoneBytes {
    pub produce: u64,
    pub replication: u64,
    pub consume: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DelayedFetch {
    pub broker: BrokerId,
    pub since: Tick,
    pub until: Tick,
    /// What it is reading from the remote store. If nothing, it waits for records.
    pub remote_reads: Vec<(PartitionId, Offset)>,
    pub(crate) partitions: Vec<(PartitionId, Wants)>,
}
