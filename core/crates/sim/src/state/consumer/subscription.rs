//! A consumer's assigned partitions, and its position in each (Kafka: `SubscriptionState`).

use crate::ids::{BrokerId, LeaderEpoch, Offset, PartitionId, RecordId, Tick, TopicName};
use crate::state::{LeaderKnown, StoredBatch};
use litemap::LiteMap;
use rpds::RedBlackTreeSetSync;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

type Partitions = RedBlackTreeSetSync<PartitionId>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum FetchState {
    Unassigned,
    /// An open transaction may still change the committed offset (`UNSTABLE_OFFSET_COMMIT`).
    Initializing,
    /// The leader has to supply the offset that `auto.offset.reset` asks for.
    AwaitReset(ResetCause),
    /// The leader has changed, and has to confirm that its log still reaches the position (KIP-320).
    AwaitValidation,
    Fetching,
}

/// Why a consumer falls back on `auto.offset.reset`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ResetCause {
    /// A consumer without a group reads the partition for the first time.
    FirstRead,
    NoCommittedOffset,
    OutOfRange,
}

/// Why a consumer has paused a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PauseReason {
    /// The `pause` command.
    Command,
    /// Its handler will retry a record then.
    Backoff { until: Tick },
    /// Its workers have a poll's worth of records queued.
    WorkersBusy,
}

/// An index of a consumer's [`Place`]s, so that a poll never scans the cluster's partitions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SubscriptionState {
    pub topic: TopicName,
    pub assigned: Partitions,
    pub initializing: Partitions,
    /// Partitions with a position to commit.
    pub positioned: Partitions,
    /// Partitions that are past initializing and have a known leader, by their fetch target. No set is empty.
    /// Those that a fetch session omits are left out.
    by_leader: LiteMap<BrokerId, Partitions>,
    leases: Leases,
}

/// A preferred read replica, or `None` if the leader has changed since, and when it expires.
pub(crate) type Lease = (Option<BrokerId>, Tick);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Leases(LiteMap<Option<BrokerId>, RedBlackTreeSetSync<(Tick, PartitionId)>>);

/// A world's hash has them already, from the places.
impl Hash for Leases {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// What the index knows about a partition: its state, and the leader that its requests go to.
pub(crate) type IndexKey = (FetchState, Option<BrokerId>);

impl SubscriptionState {
    pub(super) fn new(topic: TopicName) -> Self {
        let none = Partitions::new_sync;
        let (by_leader, leases) = Default::default();
        SubscriptionState { topic, assigned: none(), initializing: none(), positioned: none(), by_leader, leases }
    }

    pub(crate) fn reindex(&mut self, partition: PartitionId, (_, old_leader): IndexKey, (state, leader): IndexKey) {
        let set = |partitions: &mut Partitions, is_member| match (partitions.contains(&partition), is_member) {
            (false, true) => partitions.insert_mut(partition),
            (true, false) => _ = partitions.remove_mut(&partition),
            _ => {}
        };
        set(&mut self.assigned, state != FetchState::Unassigned);
        set(&mut self.initializing, state == FetchState::Initializing);
        set(&mut self.positioned, matches!(state, FetchState::Fetching | FetchState::AwaitValidation));
        for broker in old_leader.into_iter().chain(leader) {
            set(self.by_leader.entry(broker).or_insert_with(Partitions::new_sync), leader == Some(broker));
        }
        self.by_leader.retain(|_, partitions| !partitions.is_empty());
    }

    pub(crate) fn replace_lease(&mut self, partition: PartitionId, old: Option<Lease>, new: Option<Lease>) {
        let leases = &mut self.leases.0;
        if let Some((broker, until)) = old {
            leases.entry(broker).or_default().remove_mut(&(until, partition));
        }
        if let Some((broker, until)) = new {
            leases.entry(broker).or_default().insert_mut((until, partition));
        }
        leases.retain(|_, partitions| !partitions.is_empty());
    }

    /// The first to expire at each replica.
    pub(crate) fn oldest_leases(&self) -> impl Iterator<Item = Lease> {
        self.leases.0.iter().filter_map(|(broker, partitions)| Some((*broker, partitions.first()?.0)))
    }

    /// For a fetch session, whose anchors keep the set from becoming empty.
    pub(crate) fn set_listed(&mut self, partition: PartitionId, leader: BrokerId, is_listed: bool) {
        match (self.by_leader.get_mut(&leader), is_listed) {
            (Some(partitions), true) => partitions.insert_mut(partition),
            (Some(partitions), false) => _ = partitions.remove_mut(&partition),
            (None, _) => {}
        }
    }

    /// Each known leader, after the first partition that it leads.
    pub(crate) fn leaders(&self) -> impl Iterator<Item = (PartitionId, BrokerId)> {
        self.by_leader.iter().filter_map(|(leader, partitions)| Some((*partitions.first()?, *leader)))
    }

    pub(crate) fn led_by(&self, leader: BrokerId) -> impl Iterator<Item = PartitionId> {
        self.by_leader.get(&leader).into_iter().flatten().copied()
    }
}

/// A consumer's state in one partition (Kafka: `TopicPartitionState`), with the records that it has buffered from it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Place {
    pub assigned: bool,
    /// The next offset that `poll()` returns.
    pub position: Offset,
    /// Batches that were fetched but not yet returned.
    pub buffer: Vec<Arc<StoredBatch>>,
    /// The offset of the last fetch.
    pub last_asked: Option<Offset>,
    pub leader: LeaderKnown,
    /// The leader epoch of the record before the position, if known.
    pub position_epoch: Option<LeaderEpoch>,
    /// The position has to be validated with a new leader before the next fetch (KIP-320).
    pub validates: bool,
    /// The last offset whose commit was confirmed.
    pub confirmed: Option<Offset>,
    /// The consumer is waiting for an open transaction that may change its starting offset.
    pub unstable: bool,
    pub paused: Option<PauseReason>,
    /// `assigned`, `validates` and `unstable` are derived from this.
    state: FetchState,
    /// Where the buffered response ends, including markers and aborted records.
    pub(crate) buffer_end: Offset,
    pub(crate) preferred: Option<ReadReplica>,
    /// While a handler's store is fetched from this partition, which needn't be assigned.
    pub(crate) restore: Option<Restore>,
}

/// What is left to fetch of a changelog.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Restore {
    /// The input partition whose store it is.
    pub store: PartitionId,
    pub next: Offset,
    pub end: Offset,
}

impl Place {
    /// The state in a partition that isn't assigned.
    #[must_use]
    pub fn new(leader: LeaderKnown) -> Self {
        Place {
            assigned: false,
            position: Offset::ZERO,
            buffer: Vec::new(),
            last_asked: None,
            leader,
            position_epoch: None,
            validates: false,
            confirmed: None,
            unstable: false,
            paused: None,
            state: FetchState::Unassigned,
            buffer_end: Offset::ZERO,
            preferred: None,
            restore: None,
        }
    }

    /// Whether any buffered records are yet to be returned.
    #[must_use]
    pub fn has_records(&self) -> bool {
        self.buffer.last().is_some_and(|batch| batch.last_offset() >= self.position)
    }

    /// Whether `position` means nothing yet, because the leader has to supply one.
    #[must_use]
    pub fn awaits_reset(&self) -> bool {
        matches!(self.state, FetchState::AwaitReset(_))
    }

    /// The follower that the current leader has sent it to.
    #[must_use]
    pub fn read_replica(&self) -> Option<ReadReplica> {
        self.preferred.filter(|it| it.leader_epoch == self.leader.epoch)
    }

    /// Where its next request goes. Only the leader can supply or validate a position.
    #[must_use]
    pub fn fetch_target(&self) -> Option<BrokerId> {
        self.read_replica().filter(|_| self.state == FetchState::Fetching).map(|it| it.broker).or(self.leader.leader)
    }

    pub(crate) fn lease(&self) -> Option<Lease> {
        let replica = self.preferred.filter(|_| self.assigned)?;
        Some((self.read_replica().map(|it| it.broker), replica.until))
    }

    pub(crate) fn state(&self) -> FetchState {
        self.state
    }

    pub(crate) fn transition(&mut self, state: FetchState) {
        self.state = state;
        self.assigned = state != FetchState::Unassigned;
        self.unstable = state == FetchState::Initializing;
        self.validates = state == FetchState::AwaitValidation;
    }

    /// Moves the position and discards the buffer.
    pub(crate) fn seek(&mut self, position: Offset) {
        (self.position, self.position_epoch) = (position, None);
        (self.buffer, self.buffer_end) = (Vec::new(), Offset::ZERO);
        if self.assigned {
            self.transition(FetchState::Fetching);
        }
    }

    /// Moves the position forward through the buffer.
    pub(crate) fn advance(&mut self, position: Offset) {
        self.position = position;
        self.buffer.drain(..self.buffer.partition_point(|batch| batch.next_offset() <= position));
    }

    /// Only a position with an epoch can be validated.
    pub(crate) fn request_validation(&mut self) {
        if self.state == FetchState::Fetching && self.position_epoch.is_some() {
            self.transition(FetchState::AwaitValidation);
        }
    }

    /// Whether this broker's fetch response is still wanted: no seek, rebalance or new leader has overtaken it.
    pub(crate) fn accepts_fetch_from(&self, broker: BrokerId) -> bool {
        let is_current = self.last_asked == Some(self.position) && self.fetch_target() == Some(broker);
        self.state == FetchState::Fetching && is_current && self.restore.is_none()
    }

    /// The same for a response with a changelog's records.
    pub(crate) fn restore_from(&self, broker: BrokerId) -> Option<Restore> {
        self.restore.filter(|restore| self.last_asked == Some(restore.next) && self.fetch_target() == Some(broker))
    }

    /// Whatever it has buffered is fetched again afterwards. Only the leader knows where a changelog ends.
    pub(crate) fn begin_restore(&mut self, restore: Restore) {
        (self.buffer, self.buffer_end) = (Vec::new(), Offset::ZERO);
        (self.restore, self.preferred, self.last_asked) = (Some(restore), None, None);
    }

    pub(crate) fn has_position(&self) -> bool {
        matches!(self.state, FetchState::Fetching | FetchState::AwaitValidation)
    }

    /// Where its next fetch starts.
    pub(crate) fn fetch_offset(&self) -> Offset {
        self.restore.map_or(self.position, |restore| restore.next)
    }

    pub(crate) fn is_buffered(&self) -> bool {
        self.buffer_end > self.position
    }

    /// Up to `max_records` buffered records, starting at the position.
    pub(crate) fn buffered_records(&self, max_records: u32) -> Vec<(Offset, RecordId)> {
        let records = self.buffer.iter().flat_map(|batch| batch.offsets_and_names());
        let unread = records.filter(|(offset, _)| *offset >= self.position);
        unread.take(usize::try_from(max_records).unwrap_or(usize::MAX)).collect()
    }

    pub(crate) fn index_key(&self) -> IndexKey {
        let is_read = self.assigned && !self.unstable && self.paused.is_none() || self.restore.is_some();
        (self.state, self.fetch_target().filter(|_| is_read && !self.leader.stale))
    }
}

/// A consumer's preferred read replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ReadReplica {
    pub broker: BrokerId,
    /// When the consumer asks the leader again.
    pub until: Tick,
    pub(crate) leader_epoch: LeaderEpoch,
}
