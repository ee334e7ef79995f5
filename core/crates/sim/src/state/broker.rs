//! A broker, and what it keeps as leader or follower.

use super::ErrorCode;
use super::asking::{Asked, Asking};
use super::compaction::Compaction;
use super::log::ReplicaLog;
use super::metadata::Image;
use super::transaction::{CoordinatedTransaction, HeldBatch};
use crate::groups::Coordinated;
use crate::host::BrokerHost;
use crate::ids::{
    BrokerId, ControllerId, GroupIndex, LeaderEpoch, MessageId, MessageKind, Offset, PartitionId, Rack, Tick,
    TransactionalId,
};
use crate::rules::epoch_cache::EpochCache;
use crate::rules::isr::Isr;
use crate::rules::last_stable_offset::Unstable;
use crate::rules::producer_state::ProducerState;
use crate::rules::replica::Follower;
use litemap::LiteMap;
use std::sync::Arc;

/// A process: whether it works, stands still, or is gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Process {
    Up,
    /// It does nothing, and its connections stay open: what comes in waits.
    Frozen,
    /// Its memory is gone. `clean`: it has stopped of its own accord, with everything on disk.
    Down {
        clean: bool,
    },
}

/// A broker. Its replicas are in their partitions' states.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Broker {
    pub id: BrokerId,
    pub process: Process,
    /// `broker.rack`.
    pub rack: Option<Rack>,
    /// How far its clock is ahead of the world's.
    pub clock_ahead_ms: i64,
    /// The metadata as far as it has replayed it.
    pub image: Image,
    pub duties: Duties,
    /// Answers to parts of produce requests of which other parts wait.
    pub answered: Vec<AnsweredPart>,
    /// The groups that it coordinates, in memory.
    pub groups: LiteMap<GroupIndex, Arc<Coordinated>>,
    /// The same of transactional ids.
    pub transactions: LiteMap<TransactionalId, Arc<CoordinatedTransaction>>,
    pub(crate) disk_space: DiskSpace,
    pub(crate) host: BrokerHost,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum DiskSpace {
    Available,
    Full,
    /// Full, and a write has failed.
    Failed,
}

/// What is to be said of one part of a produce request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct AnsweredPart {
    pub request: MessageId,
    pub partition: PartitionId,
    pub answer: Result<Offset, ErrorCode>,
}

/// What a broker has of a partition: an empty log, where it has no replica.
///
/// Invariant: `log.log_start <= high_watermark <= log.log_end()`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replica {
    pub log: ReplicaLog,
    pub high_watermark: Offset,
    /// Where each leader epoch of the log begins (`leader-epoch-checkpoint`).
    pub epochs: EpochCache,
    pub role: Role,
    pub disk: Disk,
    pub compaction: Compaction,
    /// Where it is with asking the controller for another ISR, while it leads.
    pub alter_partition: Asking,
    /// What it remembers of idempotent producers.
    pub producers: ProducerState,
    /// The first offset of the earliest transaction that committed reads wait for, and why. As in Kafka's `UnifiedLog`,
    /// it is looked up after an append and when the high watermark is set.
    pub first_unstable: Option<(Offset, Unstable)>,
}

impl Replica {
    /// Where it keeps what it has asked with a request of this kind.
    #[must_use]
    pub fn asking(&self, kind: MessageKind) -> Option<&Asking> {
        match (kind, &self.role) {
            (MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch, Role::Follower(following)) => {
                Some(&following.fetch)
            }
            (MessageKind::AlterPartition, _) => Some(&self.alter_partition),
            _ => None,
        }
    }

    /// Its requests that wait for an answer.
    pub fn asked(&self) -> impl Iterator<Item = Asked> {
        let asking = [MessageKind::Fetch, MessageKind::AlterPartition].map(|kind| self.asking(kind));
        let held = match &self.role {
            Role::Leader(leading) => leading.held.as_slice(),
            Role::Follower(_) | Role::None => &[],
        };
        asking.into_iter().flatten().filter_map(Asking::asked).chain(held.iter().filter_map(|held| held.asked))
    }

    /// Whether one of them is this.
    #[must_use]
    pub fn awaits(&self, request: MessageId) -> bool {
        self.asked().any(|asked| asked.request == request)
    }
}

/// What is on a broker's disk, and how fast it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Hash)]
pub struct Disk {
    /// Records below this survive a loss of power; those above lie in the page cache.
    pub flushed: Offset,
    /// The high watermark in `replication-offset-checkpoint`.
    pub checkpointed: Offset,
    /// How long each write takes.
    pub slow_ms: u32,
}

/// What a broker owes the controller, and its regular work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Duties {
    /// Which of its starts this is, 1 for the first.
    pub start: u32,
    /// Whether the process before this one stopped cleanly.
    pub clean_start: bool,
    /// The epoch with which this start is registered; none before it is.
    pub epoch: Option<i64>,
    /// It has replayed what was committed when it started, so it may take up its role.
    pub caught_up: bool,
    /// It wants to stop and waits for leave.
    pub stopping: bool,
    /// It has been told to wait with that.
    pub has_to_wait: bool,
    /// Whom it takes for the active controller.
    pub controller: ControllerId,
    pub registration: Asking,
    pub heartbeat: Asking,
    pub metadata: Asking,
    pub next_isr_check: Tick,
    pub next_checkpoint: Tick,
    /// When its process started.
    pub up_since: Tick,
    /// When its log cleaner has last finished a log; none since the process started.
    pub cleaned_at: Option<Tick>,
    /// The controller has given this process a block of producer ids.
    pub(crate) has_producer_id_block: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Role {
    Leader(Leading),
    Follower(Following),
    /// It has no part in the partition now: it is down, has not been told, or there is no leader.
    #[default]
    None,
}

/// What only a leader keeps.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leading {
    pub epoch: LeaderEpoch,
    pub partition_epoch: i32,
    /// Where the log ended when this leader epoch began.
    pub epoch_start: Offset,
    pub isr: Isr,
    /// Of the followers in the ISR that is in flight: the broker epoch of the start that fetched, when it was proposed.
    /// Who has not fetched yet is not among them, and is not judged by it (KIP-903).
    pub proposed_epochs: Vec<(BrokerId, i64)>,
    pub followers: LiteMap<BrokerId, Follower>,
    /// Requests that wait for an answer, oldest first.
    pub waiting: Vec<Waiting>,
    /// Of those that wait for a transaction's coordinator, the batches.
    pub held: Vec<Arc<HeldBatch>>,
}

/// A request in purgatory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Waiting {
    pub request: MessageId,
    pub wants: Wants,
    /// Answered then, whatever there is.
    pub until: Tick,
}

/// What a waiting request waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Wants {
    /// A fetch at the end: for something at `offset`, in the leader epoch that it names.
    Records { offset: Offset, most_records: u32, leader_epoch: Option<LeaderEpoch>, last_fetched: Option<LeaderEpoch> },
    /// A produce with acks=all: for the mark to reach `mark`.
    HighWatermark { base: Offset, mark: Offset },
    /// A produce in a transaction: for the coordinator to have the partition in it.
    Coordinator,
}

/// What only a follower keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Following {
    pub leader: BrokerId,
    pub epoch: LeaderEpoch,
    pub fetch: Asking,
    /// The offset of its last fetch.
    pub last_asked: Option<Offset>,
    /// Before it fetches it asks the leader where this epoch ended (KIP-101, KIP-279).
    pub asks_end_of: Option<LeaderEpoch>,
}
