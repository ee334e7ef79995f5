//! Routine work, recorded in bulk so that large clusters and long waits need few events.

use super::Subject;
use crate::ids::{BrokerId, MessageId, PartitionId, Tick};
use crate::state::Wants;

#[derive(Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum RoutineEvent {
    /// One `FollowerSeen` for each of these partitions, in all of which the follower is at the log end.
    FollowerSeen { leader: BrokerId, follower: BrokerId, partitions: Vec<PartitionId> },
    /// One `RequestParked` for each partition of a fetch.
    FetchParked { broker: BrokerId, request: MessageId, until: Tick, partitions: Vec<(PartitionId, Wants)> },
}

impl RoutineEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            RoutineEvent::FetchParked { request, .. } => vec![Subject::Message(*request)],
            RoutineEvent::FollowerSeen { .. } => Vec::new(),
        }
    }
}
