//! Routine work, recorded in bulk so that large clusters and long waits need few events.

use super::Subject;
use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind, PartitionId, Tick};
use crate::state::Wants;

#[derive(Debug, PartialEq, Eq)]
pub enum RoutineEvent {
    /// One `FollowerSeen` for each of these partitions, in all of which the follower is at the log end.
    FollowerSeen { leader: BrokerId, follower: BrokerId, partitions: Vec<PartitionId> },
    /// One `RequestParked` for each partition of a fetch.
    FetchParked { broker: BrokerId, request: MessageId, until: Tick, partitions: Vec<(PartitionId, Wants)> },
    /// A loop of a quiet cluster skips a number of its periods.
    Postponed(Postponement),
}

/// A kind of request, with its sender and receiver.
pub(crate) type Route = (MessageKind, Endpoint, Endpoint);

#[derive(Debug, PartialEq, Eq)]
pub struct Postponement {
    pub period_ms: i64,
    pub periods: u32,
    pub(crate) what: Postponed,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Postponed {
    /// The requests and appends of one period.
    Requests {
        routes: Vec<Route>,
        appends: Vec<Appended>,
    },
    IsrCheck(BrokerId),
    Checkpoint(BrokerId),
}

/// The size of a batch of offset commits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Appended {
    pub partition: PartitionId,
    pub records: u64,
    pub bytes: u64,
}

impl Postponement {
    pub(crate) fn ms(&self) -> i64 {
        self.period_ms * i64::from(self.periods)
    }

    /// How many auto-commits it skips.
    #[must_use]
    pub fn commits(&self) -> u64 {
        let Postponed::Requests { routes, .. } = &self.what else { return 0 };
        routes.iter().filter(|(kind, ..)| *kind == MessageKind::OffsetCommit).map(|_| u64::from(self.periods)).sum()
    }
}

impl RoutineEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            RoutineEvent::FetchParked { request, .. } => vec![Subject::Message(*request)],
            RoutineEvent::FollowerSeen { .. } | RoutineEvent::Postponed(_) => Vec::new(),
        }
    }
}
