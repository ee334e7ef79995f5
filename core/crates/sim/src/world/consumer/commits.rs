//! How a consumer commits offsets and retries (Kafka: `ConsumerCoordinator`, `CommitRequestManager`).

use crate::command::GroupProtocol;
use crate::event::{ConsumerEvent, EventKind, Refusal};
use crate::groups::classic::GroupError;
use crate::groups::member::Step;
use crate::ids::{BrokerId, ConsumerIndex, LeaderEpoch, MessageKind, Offset, PartitionId, Tick};
use crate::rules::produce_retry::retry_backoff_ms;
use crate::state::{CommitKind, CommitOffset, CommitState, Consumer, PendingCommit};
use crate::world::{Acting, Body, ErrorCode, Message, Part, World};

/// `default.api.timeout.ms`, which limits `commitSync()`.
const API_TIMEOUT_MS: u32 = 60_000;
/// The default timeout of `close()`.
const CLOSE_TIMEOUT_MS: u32 = 30_000;

/// The errors that tell a member that its group has moved on.
fn membership_error(error: ErrorCode) -> Option<GroupError> {
    match error {
        ErrorCode::IllegalGeneration => Some(GroupError::IllegalGeneration),
        ErrorCode::UnknownMemberId => Some(GroupError::UnknownMemberId),
        ErrorCode::RebalanceInProgress => Some(GroupError::RebalanceInProgress),
        ErrorCode::FencedInstanceId => Some(GroupError::FencedInstanceId),
        _ => None,
    }
}

impl Consumer {
    /// A classic member fails a commit itself unless it is stable (Kafka: `AbstractCoordinator.generationIfStable`).
    pub(in crate::world) fn local_commit_error(&self) -> Option<ErrorCode> {
        match self.member().filter(|member| member.settings.protocol == GroupProtocol::Classic)?.step {
            Step::Member => None,
            Step::Joining | Step::Syncing => Some(ErrorCode::RebalanceInProgress),
            Step::Outside | Step::Ended => Some(ErrorCode::UnknownMemberId),
        }
    }

    /// When the auto-commit timer expires. `None` while a rebalance or another commit is in the way.
    pub(in crate::world) fn next_auto_commit_at(&self) -> Option<Tick> {
        let regular = self.auto_committed.plus_ms(self.settings.auto_commit_ms?.max(1).into());
        let is_ready = self.commits.pending.is_empty() && self.local_commit_error().is_none();
        is_ready.then(|| self.commits.auto_commit_retry_at.unwrap_or(regular))
    }

    /// Partitions with a valid position. A new leader only invalidates one once a poll has begun to validate it.
    fn consumed_partitions(&self) -> impl Iterator<Item = PartitionId> {
        self.subscription.positioned.iter().copied().filter(|partition| {
            self.fetcher.in_flight_for(*partition).is_none_or(|at| at.request.kind == MessageKind::Fetch)
        })
    }
}

impl World {
    /// What a commit saves (Kafka: `SubscriptionState.allConsumed`).
    pub(in crate::world) fn all_consumed(&self, id: ConsumerIndex) -> Vec<CommitOffset> {
        self.offsets_at_positions(id, self.consumers.get(&id).into_iter().flat_map(Consumer::consumed_partitions))
    }

    /// What an application passes to `sendOffsetsToTransaction()`: every position that it has.
    pub(in crate::world) fn positions(&self, id: ConsumerIndex) -> Vec<(PartitionId, Offset)> {
        let partitions = self.consumers.get(&id).into_iter().flat_map(|at| &at.subscription.positioned).copied();
        self.offsets_at_positions(id, partitions).iter().map(|at| (at.partition, at.offset)).collect()
    }

    fn offsets_at_positions(&self, id: ConsumerIndex, of: impl Iterator<Item = PartitionId>) -> Vec<CommitOffset> {
        let at_position = |partition| {
            let place = self.place(id, partition)?;
            Some(CommitOffset { partition, offset: place.position, leader_epoch: place.position_epoch })
        };
        of.filter_map(at_position).collect()
    }

    /// The leader epoch that a consumer, or a transaction on its behalf, commits together with this offset.
    pub(in crate::world) fn commit_epoch(
        &self,
        id: ConsumerIndex,
        partition: PartitionId,
        offset: Offset,
    ) -> Option<LeaderEpoch> {
        match self.consumers.get(&id)?.commits.sent(partition, offset) {
            Some(sent) => sent.leader_epoch,
            None => self.place(id, partition).filter(|place| place.position >= offset)?.position_epoch,
        }
    }

    pub(in crate::world) fn new_commit(
        &self,
        id: ConsumerIndex,
        kind: CommitKind,
        offsets: Vec<CommitOffset>,
    ) -> PendingCommit {
        let timeout_ms = match kind {
            CommitKind::Auto => None,
            CommitKind::Sync => Some(API_TIMEOUT_MS),
            CommitKind::OnClose => Some(CLOSE_TIMEOUT_MS),
            CommitKind::BeforeRebalance => self.membership(id).map(|at| at.member.settings.max_poll_interval_ms),
        };
        PendingCommit {
            kind,
            offsets: offsets.into(),
            state: CommitState::Unsent { not_before: self.tick },
            failed_attempts: 0,
            deadline: timeout_ms.map(|ms| self.tick.plus_ms(ms.into())),
        }
    }

    /// The broker that takes a commit. Without `__consumer_offsets`, that is the leader of its first partition.
    fn commit_target(&self, id: ConsumerIndex, first: PartitionId) -> Option<BrokerId> {
        if self.has_offsets_topic() { self.find_coordinator(id) } else { self.coordinator(first) }
    }

    /// The first partition of an auto-commit, if there is something to commit and a broker to take it.
    pub(in crate::world) fn first_to_auto_commit(&self, consumer: &Consumer) -> Option<PartitionId> {
        consumer.consumed_partitions().next().filter(|first| self.commit_target(consumer.id, *first).is_some())
    }

    /// When a commit is next sent, or else when it times out.
    pub(in crate::world) fn commit_due(&self, id: ConsumerIndex, commit: &PendingCommit) -> Option<Tick> {
        let send_at = match commit.state {
            CommitState::Unsent { not_before } => {
                self.commit_target(id, commit.partitions().next()?).map(|_| not_before)
            }
            CommitState::InFlight(_) | CommitState::Failed => None,
        };
        send_at.into_iter().chain(commit.deadline).min()
    }
}

impl Acting<'_> {
    /// `commitSync()`.
    pub(in crate::world) fn commit_now(&mut self, id: ConsumerIndex) -> Result<(), Refusal> {
        self.world.running(id.into())?;
        if let Some(handlers) = self.world.feature_handlers() {
            (handlers.commit_acknowledgements)(self, id);
        }
        let consumer = self.world.consumer(id)?;
        let Some(first) = consumer.consumed_partitions().next() else { return Ok(()) };
        match consumer.local_commit_error() {
            Some(error) => self.on(first, |acting| acting.fail_commit(id, error)),
            None => self.commit_positions(id, CommitKind::Sync),
        }
        Ok(())
    }

    /// `commitSync(offsets)`, for one partition or else for all that are assigned.
    pub(in crate::world) fn commit_explicit_offset(
        &mut self,
        id: ConsumerIndex,
        offset: Offset,
        partition: Option<PartitionId>,
    ) -> Result<(), Refusal> {
        self.world.running(id.into())?;
        let partitions = partition.map_or_else(|| self.world.assignment(id), |partition| vec![partition]);
        if partitions.is_empty() {
            return Err(Refusal::NoAssignment(id));
        }
        let offsets = partitions.into_iter().map(|partition| CommitOffset { partition, offset, leader_epoch: None });
        self.queue_commit(id, CommitKind::Sync, offsets.collect());
        Ok(())
    }

    pub(super) fn commit_positions(&mut self, id: ConsumerIndex, kind: CommitKind) {
        let offsets = self.world.all_consumed(id);
        let Some(first) = offsets.first() else { return };
        let mut pending = self.world.consumers.get(&id).into_iter().flat_map(|consumer| &consumer.commits.pending);
        let is_next = pending.all(|commit| commit.in_flight().is_some());
        match self.world.commit_target(id, first.partition).filter(|_| is_next) {
            Some(broker) => self.send_commit(id, broker, &offsets),
            None => self.queue_commit(id, kind, offsets),
        }
    }

    pub(in crate::world) fn queue_commit(&mut self, id: ConsumerIndex, kind: CommitKind, offsets: Vec<CommitOffset>) {
        let has_target = offsets.first().and_then(|first| self.world.commit_target(id, first.partition)).is_some();
        let commit = Box::new(self.world.new_commit(id, kind, offsets));
        self.emit_then(EventKind::Consumer(id, ConsumerEvent::CommitQueued(commit)));
        if has_target { self.run_commits(id) } else { self.report_missing_coordinator(id) }
    }

    /// Commits what earlier polls have returned, if the timer has expired (Kafka: `maybeAutoCommitOffsetsAsync`).
    pub(super) fn maybe_auto_commit(&mut self, id: ConsumerIndex) {
        if let Some(consumer) = self.world.consumers.get(&id)
            && consumer.next_auto_commit_at().is_some_and(|at| at <= self.world.tick)
        {
            self.for_partitions(self.world.first_to_auto_commit(consumer), |acting| {
                acting.emit_then(EventKind::Consumer(id, ConsumerEvent::AutoCommitted));
                acting.run_commits(id);
            });
        }
    }

    /// Sends the pending commits that are due, and fails those that have timed out.
    pub(in crate::world) fn run_commits(&mut self, id: ConsumerIndex) {
        let now = self.world.tick;
        let has_passed = |at: Option<Tick>| at.is_some_and(|at| at <= now);
        while let Some(consumer) = self.world.consumers.get(&id)
            && let Some(index) =
                consumer.commits.pending.iter().position(|at| has_passed(self.world.commit_due(id, at)))
        {
            let commit = consumer.commits.pending[index].clone();
            let first = commit.partitions().next().unwrap_or(self.partition);
            let target = self.world.commit_target(id, first).filter(|_| !has_passed(commit.deadline));
            match (target, consumer.local_commit_error()) {
                (Some(broker), None) => self.send_commit(id, broker, &commit.offsets),
                (_, error) => self.on(first, |acting| {
                    acting.emit(EventKind::Consumer(id, ConsumerEvent::CommitAbandoned(index)));
                    acting.fail_commit(id, error.unwrap_or(ErrorCode::RequestTimedOut));
                }),
            }
        }
        self.maybe_finish_close(id);
    }

    fn send_commit(&mut self, id: ConsumerIndex, broker: BrokerId, offsets: &[CommitOffset]) {
        let who = self.world.who_commits(id);
        let part = |&CommitOffset { partition, offset, .. }| {
            (Part { partition, body: Body::OffsetCommit { offset, who: who.clone() } }, false)
        };
        self.send_parts(id.into(), broker.into(), offsets.iter().map(part).collect());
    }

    pub(super) fn on_commit_response(&mut self, id: ConsumerIndex, message: &Message) {
        for (partition, body) in message.parts() {
            let Body::OffsetCommitResponse { answer, .. } = *body else { continue };
            self.on(partition, |acting| match answer {
                Ok(offset) => _ = acting.emit(EventKind::Consumer(id, ConsumerEvent::CommitConfirmed { offset })),
                Err(error) => acting.on_commit_error(id, error),
            });
        }
        // The response leaves out partitions whose topic has been deleted.
        self.on_commit_error(id, ErrorCode::UnknownTopicId);
        self.maybe_finish_close(id);
    }

    /// Retries or gives up the commit that has just failed, if there is one.
    pub(super) fn on_commit_error(&mut self, id: ConsumerIndex, error: ErrorCode) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let Some(commit) = consumer.commits.failed() else { return };
        let reconciling = consumer.member().filter(|member| {
            commit.kind == CommitKind::BeforeRebalance && member.settings.protocol == GroupProtocol::Consumer
        });
        let is_retriable = match error {
            ErrorCode::StaleMemberEpoch => reconciling.is_some_and(|member| member.epoch > 0),
            ErrorCode::UnknownTopicId => reconciling.is_none(),
            ErrorCode::OffsetMetadataTooLarge => false,
            _ => membership_error(error).is_none(),
        };
        if is_retriable {
            let retry_at = self.world.tick.plus_ms(retry_backoff_ms(commit.failed_attempts));
            let commits_by_name = consumer.settings.member.is_none_or(|it| it.protocol == GroupProtocol::Classic);
            let error = match error {
                ErrorCode::UnknownTopicId if commits_by_name => ErrorCode::UnknownTopicOrPartition,
                error => error,
            };
            self.emit(EventKind::Consumer(id, ConsumerEvent::CommitWillBeRetried { error, retry_at }));
        } else {
            self.fail_commit(id, error);
        }
    }

    fn fail_commit(&mut self, id: ConsumerIndex, error: ErrorCode) {
        self.emit_then(EventKind::Consumer(id, ConsumerEvent::CommitRefused { error }));
        if let Some(error) = membership_error(error) {
            let now = self.world.tick;
            self.step_member(id, |member| member.commit_refused(error, now));
        }
    }
}
