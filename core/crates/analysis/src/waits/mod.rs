//! What a client is waiting for, followed to its end.
//!
//! A [`Wait`] is what the client lacks, such as a leader or a follower's copy. [`Wait::blockers`] goes on to the
//! processes, links, listeners and fault rules behind it. Both are read from one world. [`read_wait`] looks back
//! along its consumers' timelines. Captions, the summary, explanations and a served cluster all ask here.

mod blockers;
mod clients;
mod consumers;
pub(crate) mod obstacle;
mod partitions;
mod quorum;
mod risks;
pub mod settling;
#[cfg(test)]
mod tests;

pub use blockers::Blocker;
pub use blockers::fault_between;
pub(crate) use blockers::{between, not_running};
pub use clients::waiting_for;
pub use clients::{at_coordinator, in_partition, why_absent};
pub use consumers::{Occupation, ReadWait, Share, Shares, read_wait};
pub(crate) use consumers::{RESUME_MS, is_rebalancing, retried_record};
pub use obstacle::{Obstacle, is_lost};
pub(crate) use partitions::eligible;
pub use partitions::{of_partition, running_leader};
pub use quorum::Elections;
pub(crate) use quorum::missing_voters;
pub use quorum::{elections, has_bare_majority, no_majority, reaches_controller};
pub use risks::spare_copies;
pub use risks::{Risk, risks};

use crate::ids::{BrokerId, Endpoint, Offset, PartitionId, ProducerIndex};
use crate::world::{PartitionView, Process};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The client itself, or something between it and the broker that it asks.
    Blocked(Blocker),
    /// This client's links to all brokers are cut.
    CutOff(Endpoint),
    /// These are all of the replicas.
    NoReplicaRunning(Vec<(BrokerId, Process)>),
    /// Those that are running may lack committed records.
    NoEligibleReplica {
        running: Vec<BrokerId>,
        awaited: Vec<BrokerId>,
        /// One of them has the longest log, which the controller can't see.
        looks_complete: bool,
    },
    /// It is running and may lead, but it hasn't been made the leader, or hasn't heard.
    NotAppointed(BrokerId),
    LeaderNotReplaced {
        leader: BrokerId,
        process: Process,
        elections: Elections,
    },
    /// The client takes it for the leader, and so does the broker itself.
    DeposedLeader(BrokerId),
    BelowMinInSync {
        in_sync: usize,
        min_in_sync: usize,
    },
    /// An in-sync follower that can't fetch, or is slow to.
    Follower {
        follower: BrokerId,
        blocker: Blocker,
        elections: Elections,
    },
    NoMajority {
        running: usize,
        voters: usize,
    },
    OpenTransaction(Option<ProducerIndex>),
    /// Its position is gone, and it has no reset policy.
    NoPosition,
    /// Its handler has failed on this record, and tries again.
    Retrying {
        offset: Offset,
        failed_attempts: u32,
    },
    /// Its program has paused the partition.
    Paused,
    /// It waits in the internal partition whose leader coordinates its group or its transactions.
    Coordinator(PartitionId, Box<Wait>),
}

impl Wait {
    /// Whether the client still makes progress, only more slowly.
    #[must_use]
    pub fn is_delay(&self) -> bool {
        match self {
            Wait::Blocked(blocker) | Wait::Follower { blocker, .. } => blocker.delay_ms().is_some(),
            Wait::Coordinator(_, wait) => wait.is_delay(),
            wait => matches!(wait, Wait::Retrying { .. }),
        }
    }

    /// Whether it only holds up records that aren't committed yet.
    pub fn is_for_replication(&self) -> bool {
        matches!(self, Wait::BelowMinInSync { .. } | Wait::Follower { .. })
    }

    /// The faults behind a wait in this partition. A client's own state, such as its retries, has none.
    #[must_use]
    pub fn blockers(&self, view: PartitionView<'_>) -> Vec<Blocker> {
        let world = view.world;
        let stopped = |ids: &[BrokerId]| ids.iter().filter_map(|id| not_running(world, *id)).collect();
        match self {
            Wait::Blocked(blocker) | Wait::Follower { blocker, .. } => vec![blocker.clone()],
            Wait::CutOff(client) => {
                let brokers = partitions::appointed_leader(view).into_iter().chain(world.brokers.keys().copied());
                brokers.take(1).flat_map(|broker| between(world, *client, broker)).collect()
            }
            Wait::NoReplicaRunning(_) => stopped(&partitions::candidates(view)),
            Wait::NoEligibleReplica { awaited, .. } => stopped(awaited),
            Wait::LeaderNotReplaced { leader, .. } => stopped(&[*leader]),
            Wait::DeposedLeader(id) | Wait::NotAppointed(id) => {
                world.active_controller().into_iter().flat_map(|active| between(world, *id, active.id)).collect()
            }
            Wait::BelowMinInSync { .. } => partitions::out_of_sync_blockers(view),
            Wait::NoMajority { .. } => missing_voters(world, None),
            Wait::Coordinator(partition, wait) => wait.blockers(world.partition(*partition)),
            Wait::OpenTransaction(_) | Wait::NoPosition | Wait::Retrying { .. } | Wait::Paused => Vec::new(),
        }
    }
}
