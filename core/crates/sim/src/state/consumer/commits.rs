//! A consumer's unfinished offset commits (Kafka: `ConsumerCoordinator`, `CommitRequestManager`).

use crate::ids::{LeaderEpoch, MessageId, Offset, PartitionId, Tick};
use crate::state::Asked;
use std::sync::Arc;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct CommitManager {
    /// Oldest first.
    pub pending: Vec<PendingCommit>,
    /// After a retriable failure, the next auto-commit is at this time instead of a whole interval later.
    pub auto_commit_retry_at: Option<Tick>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum CommitKind {
    /// The periodic auto-commit. If it fails, the next one takes its place.
    Auto,
    /// `commitSync()`.
    Sync,
    /// The auto-commit before a member gives up partitions.
    BeforeRebalance,
    /// The auto-commit in `close()`.
    OnClose,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum CommitState {
    Unsent {
        not_before: Tick,
    },
    InFlight(Asked),
    /// Only within a step, until the consumer decides whether to retry.
    Failed,
}

/// A partition and its `OffsetAndMetadata`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct CommitOffset {
    pub partition: PartitionId,
    pub offset: Offset,
    pub leader_epoch: Option<LeaderEpoch>,
}

/// An offset commit that has neither succeeded nor been given up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingCommit {
    pub(crate) kind: CommitKind,
    /// In ascending order of partition.
    pub(crate) offsets: Arc<[CommitOffset]>,
    pub(crate) state: CommitState,
    pub(crate) failed_attempts: u32,
    /// When the consumer stops retrying. `None` for a commit that is never retried.
    pub(crate) deadline: Option<Tick>,
}

fn find(offsets: &[CommitOffset], partition: PartitionId) -> Option<&CommitOffset> {
    offsets.get(offsets.binary_search_by_key(&partition, |offset| offset.partition).ok()?)
}

impl PendingCommit {
    pub(crate) fn partitions(&self) -> impl Iterator<Item = PartitionId> {
        self.offsets.iter().map(|offset| offset.partition)
    }

    pub(crate) fn covers(&self, partition: PartitionId) -> bool {
        find(&self.offsets, partition).is_some()
    }

    pub(crate) fn in_flight(&self) -> Option<Asked> {
        if let CommitState::InFlight(request) = self.state { Some(request) } else { None }
    }

    fn awaits(&self, request: MessageId) -> bool {
        self.in_flight().is_some_and(|in_flight| in_flight.request == request)
    }

    fn remove_partitions(&mut self, is_removed: impl Fn(PartitionId) -> bool) {
        self.offsets = self.offsets.iter().copied().filter(|offset| !is_removed(offset.partition)).collect();
    }
}

impl CommitManager {
    pub(crate) fn find(&self, request: MessageId) -> Option<&PendingCommit> {
        self.pending.iter().find(|commit| commit.awaits(request))
    }

    pub(crate) fn failed(&self) -> Option<&PendingCommit> {
        self.pending.iter().find(|commit| commit.state == CommitState::Failed)
    }

    /// A rebalance waits for commits that may be retried, so that none is sent for a partition that has moved.
    pub(crate) fn blocks_rebalance(&self) -> bool {
        self.pending.iter().any(|commit| commit.kind != CommitKind::Auto)
    }

    /// The entry for this offset in a recent request.
    pub(crate) fn sent(&self, partition: PartitionId, offset: Offset) -> Option<&CommitOffset> {
        let requests = self.pending.iter().map(|commit| &commit.offsets);
        requests.filter_map(|offsets| find(offsets, partition)).find(|sent| sent.offset == offset)
    }

    /// The new commit supersedes unsent offsets for the same partitions.
    pub(crate) fn enqueue(&mut self, commit: PendingCommit) {
        for older in self.pending.iter_mut().filter(|older| older.in_flight().is_none()) {
            older.remove_partitions(|partition| commit.covers(partition));
        }
        self.pending.push(commit);
        self.pending.retain(|commit| !commit.offsets.is_empty());
    }

    /// Marks the unsent commit that covers this partition as in flight. Returns whether there was one.
    pub(crate) fn on_sent(&mut self, request: Asked, partition: PartitionId) -> bool {
        let mut unsent = self.pending.iter_mut().filter(|commit| commit.in_flight().is_none());
        let Some(commit) = unsent.find(|commit| commit.covers(partition)) else { return false };
        commit.state = CommitState::InFlight(request);
        true
    }

    /// `confirmed` is in ascending order.
    pub(crate) fn on_success(&mut self, request: MessageId, confirmed: &[PartitionId]) {
        for commit in self.pending.iter_mut().filter(|commit| commit.awaits(request)) {
            commit.remove_partitions(|partition| confirmed.binary_search(&partition).is_ok());
        }
        self.pending.retain(|commit| !commit.offsets.is_empty());
    }

    pub(crate) fn on_failure(&mut self, request: MessageId) {
        for commit in self.pending.iter_mut().filter(|commit| commit.awaits(request)) {
            commit.state = CommitState::Failed;
        }
    }

    /// Schedules the failed commit again, without the partitions that a newer commit covers.
    pub(crate) fn retry_failed(&mut self, not_before: Tick) {
        let Some(index) = self.pending.iter().position(|commit| commit.state == CommitState::Failed) else { return };
        let mut commit = self.pending.remove(index);
        commit.remove_partitions(|partition| self.pending[index..].iter().any(|newer| newer.covers(partition)));
        if commit.kind == CommitKind::Auto {
            self.auto_commit_retry_at = Some(not_before);
        } else if !commit.offsets.is_empty() {
            commit.state = CommitState::Unsent { not_before };
            commit.failed_attempts += 1;
            self.pending.insert(index, commit);
        }
    }

    pub(crate) fn drop_failed(&mut self) {
        self.pending.retain(|commit| commit.state != CommitState::Failed);
    }
}
