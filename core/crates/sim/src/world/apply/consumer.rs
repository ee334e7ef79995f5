//! Applies a consumer's events.

use crate::application::Handler;
use crate::command::ConsumerSettings;
use crate::event::ConsumerEvent;
use crate::groups::member::{Member, MemberTurn};
use crate::ids::{ConsumerIndex, Offset, PartitionId, Tick};
use crate::state::{
    Asking, CommitKind, Consumer, FetchState, Fetcher, Folded, GroupMembership, LeaderKnown, NoOffset, PauseReason,
    Place, Process, ResetCause,
};
use crate::world::World;
use std::sync::Arc;

impl World {
    /// The only way to change a [`Place`], because it also updates the consumer's indexes.
    pub(in crate::world) fn at_place(
        &mut self,
        partition: PartitionId,
        id: ConsumerIndex,
        change: impl FnOnce(&mut Place),
    ) {
        // A consumer can wait for a topic that doesn't exist, which mustn't create it.
        if !self.partitions.contains_key(&partition) {
            return;
        }
        let Some(place) = self.partition_mut(partition).places.get_mut(&id) else { return };
        let (old_key, old_lease, was_buffered) = (place.index_key(), place.lease(), place.is_buffered());
        change(place);
        let (key, lease, is_buffered) = (place.index_key(), place.lease(), place.is_buffered());
        if key != old_key {
            self.at_consumer(id, |consumer| consumer.subscription.reindex(partition, old_key, key));
        }
        if lease != old_lease {
            self.at_consumer(id, |consumer| consumer.subscription.replace_lease(partition, old_lease, lease));
        }
        if is_buffered != was_buffered {
            self.at_consumer(id, |consumer| consumer.fetcher.set_buffered(partition, is_buffered));
        }
    }

    pub(in crate::world) fn at_membership(&mut self, id: ConsumerIndex, change: impl FnOnce(&mut GroupMembership)) {
        if let Some(membership) = self.consumers.get_mut(&id).and_then(|consumer| consumer.membership.as_mut()) {
            change(Arc::make_mut(membership));
        }
    }

    /// Events that assign partitions or set positions.
    fn apply_to_subscription(&mut self, partition: PartitionId, id: ConsumerIndex, event: &ConsumerEvent) {
        match *event {
            ConsumerEvent::ConsumerAdded { settings, position, .. } => {
                self.create_consumer(partition, id, settings);
                self.subscribe_for_handler(id);
                if settings.member.is_none() {
                    self.assign(partition, id, position, FetchState::Fetching);
                }
            }
            ConsumerEvent::PartitionAssigned { position, unstable, .. } => {
                let state = if unstable { FetchState::Initializing } else { FetchState::Fetching };
                self.assign(partition, id, position, state);
            }
            ConsumerEvent::PartitionRevoked { .. } => {
                self.drop_store(partition, id);
                self.at_handler(id, |handler| handler.revoke(partition));
                self.at_place(partition, id, |at| *at = Place::new(at.leader));
            }
            ConsumerEvent::ConsumerRestarted { to, .. } => {
                self.reset_application(id);
                self.assign(partition, id, to, FetchState::Fetching);
            }
            ConsumerEvent::ProgramDeployed { program, to, .. } => {
                self.reset_application(id);
                self.at_consumer(id, |consumer| consumer.settings.program = Some(program));
                self.at_place(partition, id, |place| place.seek(to));
            }
            ConsumerEvent::PositionSought { to, .. } => {
                self.at_consumer(id, |consumer| consumer.stopped = None);
                self.at_place(partition, id, |place| place.seek(to));
                self.drop_passed_backoff(partition, id, to);
            }
            ConsumerEvent::PositionReset { to, .. } | ConsumerEvent::TruncationDetected { to, .. } => {
                self.at_place(partition, id, |place| place.seek(to));
                self.drop_passed_backoff(partition, id, to);
            }
            ConsumerEvent::PositionValidated => {
                self.at_place(partition, id, |place| place.transition(FetchState::Fetching));
            }
            ConsumerEvent::ConsumerStopped { why, .. } => {
                self.at_consumer(id, |consumer| consumer.stopped = Some(why));
                if why == NoOffset::NeverCommitted {
                    let state = FetchState::AwaitReset(ResetCause::NoCommittedOffset);
                    self.at_place(partition, id, |place| place.transition(state));
                }
            }
            _ => {}
        }
    }

    /// Events that take records from a fetch response to the application.
    fn apply_to_poll(&mut self, partition: PartitionId, id: ConsumerIndex, event: &ConsumerEvent) {
        let now = self.tick;
        match event {
            ConsumerEvent::RecordsFetched { batches, .. } => {
                self.at_place(partition, id, |place| place.buffer.clone_from(batches));
            }
            ConsumerEvent::RecordsRead { records, position, epoch, busy_until, .. } => {
                if let Some(ledger) = self.record_ledger(partition) {
                    for (offset, record) in records {
                        if !ledger.read.contains_key(offset) {
                            ledger.read.insert_mut(*offset, *record);
                        }
                    }
                }
                let count = u32::try_from(records.len()).unwrap_or(u32::MAX);
                let is_handled = self.enqueue_tasks(partition, id, records);
                self.at_consumer(id, |consumer| {
                    consumer.read += u64::from(count);
                    consumer.busy_until = if is_handled { now } else { *busy_until };
                    let capacity = &mut consumer.fetcher.poll_capacity;
                    *capacity = if is_handled || *busy_until > now { 0 } else { capacity.saturating_sub(count) };
                });
                self.at_place(partition, id, |place| {
                    place.advance(*position);
                    place.position_epoch = Some(*epoch);
                });
                self.at_membership(id, |membership| membership.member.polled = now);
            }
            ConsumerEvent::RecordsSkipped { to, .. } => self.at_place(partition, id, |place| place.advance(*to)),
            ConsumerEvent::RowChanged { offset, key, to, .. } => self.at_consumer(id, |consumer| {
                match to {
                    Some(value) => consumer.table.insert(key.clone(), *value),
                    None => consumer.table.remove(key),
                };
                consumer.folded = Some(Folded { offset: *offset, key: key.clone(), changed: true });
            }),
            ConsumerEvent::RowLeft { offset, key, .. } => self.at_consumer(id, |consumer| {
                consumer.folded = Some(Folded { offset: *offset, key: key.clone(), changed: false });
            }),
            _ => {}
        }
    }

    pub(super) fn apply_consumer_event(&mut self, partition: PartitionId, id: ConsumerIndex, event: &ConsumerEvent) {
        match event {
            ConsumerEvent::MemberTurned { turn, member } => self.apply_member_turn(id, *turn, member),
            ConsumerEvent::ConsumerAdded { .. }
            | ConsumerEvent::PartitionAssigned { .. }
            | ConsumerEvent::PartitionRevoked { .. }
            | ConsumerEvent::ConsumerRestarted { .. }
            | ConsumerEvent::ProgramDeployed { .. }
            | ConsumerEvent::PositionSought { .. }
            | ConsumerEvent::PositionReset { .. }
            | ConsumerEvent::TruncationDetected { .. }
            | ConsumerEvent::PositionValidated
            | ConsumerEvent::ConsumerStopped { .. } => self.apply_to_subscription(partition, id, event),
            ConsumerEvent::RecordsFetched { .. }
            | ConsumerEvent::RecordsRead { .. }
            | ConsumerEvent::RecordsSkipped { .. }
            | ConsumerEvent::RowChanged { .. }
            | ConsumerEvent::RowLeft { .. } => self.apply_to_poll(partition, id, event),
            ConsumerEvent::Paused(reason) => self.pause(partition, id, *reason),
            ConsumerEvent::Resumed(_) => self.at_place(partition, id, |place| place.paused = None),
            ConsumerEvent::AutoCommitted => self.begin_auto_commit(id),
            ConsumerEvent::CommitConfirmed { offset } => {
                self.at_place(partition, id, |at| at.confirmed = Some(*offset));
            }
            ConsumerEvent::CommitRefused { .. } => self.at_consumer(id, |at| at.commits.drop_failed()),
            ConsumerEvent::Created(settings) => self.create_consumer(partition, id, **settings),
            ConsumerEvent::AwaitsReset(cause) => {
                let position = self.place(id, partition).map_or(Offset::ZERO, |place| place.position);
                self.assign(partition, id, position, FetchState::AwaitReset(*cause));
            }
            ConsumerEvent::CoordinatorUnavailable => self.at_consumer(id, |at| at.coordinator_unknown = true),
            ConsumerEvent::CommitQueued(commit) => self.at_consumer(id, |at| at.commits.enqueue((**commit).clone())),
            ConsumerEvent::AwaitsTopic(_) => {}
            ConsumerEvent::Handler(event) => self.apply_to_handler(partition, id, event),
            ConsumerEvent::CommitWillBeRetried { retry_at, .. } => {
                self.at_consumer(id, |consumer| consumer.commits.retry_failed(*retry_at));
            }
            ConsumerEvent::CommitAbandoned(index) => self.at_consumer(id, |at| _ = at.commits.pending.remove(*index)),
            ConsumerEvent::Closing => self.at_consumer(id, |consumer| consumer.is_closing = true),
            ConsumerEvent::Closed => self.end_consumer(id, Process::Down { clean: true }),
            ConsumerEvent::Supervised { delay_ms } => {
                let now = self.tick;
                self.at_consumer(id, |consumer| consumer.supervise(Some(*delay_ms), now));
            }
            ConsumerEvent::WorkTimeSet { ms } => self.at_consumer(id, |consumer| consumer.settings.work_ms = *ms),
        }
    }

    fn pause(&mut self, partition: PartitionId, id: ConsumerIndex, reason: PauseReason) {
        self.at_place(partition, id, |place| place.paused = Some(reason));
        self.at_pool(id, |pool| pool.has_paused |= reason == PauseReason::WorkersBusy);
    }

    pub(super) fn apply_member_turn(&mut self, id: ConsumerIndex, turn: MemberTurn, member: &Member) {
        if member.prepares() && self.membership(id).is_some_and(|before| !before.member.prepares()) {
            self.enqueue_commit(id, CommitKind::BeforeRebalance);
        }
        if turn == MemberTurn::Settled {
            self.reset_auto_commit_timer(id);
        }
        self.at_membership(id, |membership| membership.member.clone_from(member));
    }

    pub(super) fn begin_auto_commit(&mut self, id: ConsumerIndex) {
        self.reset_auto_commit_timer(id);
        self.enqueue_commit(id, CommitKind::Auto);
    }

    pub(super) fn enqueue_commit(&mut self, id: ConsumerIndex, kind: CommitKind) {
        let commit = self.new_commit(id, kind, self.all_consumed(id));
        self.at_consumer(id, |consumer| consumer.commits.enqueue(commit));
    }

    fn reset_auto_commit_timer(&mut self, id: ConsumerIndex) {
        let now = self.tick;
        self.at_consumer(id, |at| (at.auto_committed, at.commits.auto_commit_retry_at) = (now, None));
    }

    /// Replaces a consumer whose process has ended, and does nothing if it is running.
    pub(in crate::world) fn create_consumer(
        &mut self,
        partition: PartitionId,
        id: ConsumerIndex,
        settings: ConsumerSettings,
    ) {
        if self.is_consumer_id_free(id) {
            let mut consumer = Consumer::new(id, settings, partition.topic, &self.names, self.timings(), self.tick);
            if let Some(ended) = self.consumers.get(&id) {
                (consumer.read, consumer.handler) = (ended.read, ended.handler.clone());
                consumer.supervise(ended.restart_delay_ms(), self.tick);
                if let Some((new, old)) = consumer.membership.as_mut().zip(ended.member()) {
                    Arc::make_mut(new).member.succeed(old, self.tick);
                }
                self.client_metadata.remove(&id.into());
            }
            self.consumers.insert(id, consumer);
            self.for_each_partition(|world, partition| {
                world.partition_mut(partition).places.insert(id, Place::new(LeaderKnown::UNKNOWN));
            });
            self.bootstrap_consumer(partition, id);
        }
    }

    /// A new process gets its first metadata without a request.
    fn bootstrap_consumer(&mut self, partition: PartitionId, id: ConsumerIndex) {
        let topics = self.topic_sizes();
        self.at_membership(id, |membership| membership.member.update_topics(topics));
        self.reset_leader(partition, id.into());
    }

    /// A committed offset comes with its leader epoch, and is validated if there has been an election since.
    fn assign(&mut self, partition: PartitionId, id: ConsumerIndex, position: Offset, state: FetchState) {
        let position_epoch = self.partition(partition).committed_epoch(id, position);
        let checks_epochs = self.topic.truncation_rule.fetch_names_epochs();
        self.reset_leader(partition, id.into());
        self.at_place(partition, id, |place| {
            place.seek(position);
            place.position_epoch = position_epoch;
            place.preferred = None;
            place.transition(state);
            if checks_epochs && position_epoch != Some(place.leader.epoch) {
                place.request_validation();
            }
        });
        if state != FetchState::Initializing {
            self.at_handler(id, |handler| handler.assigned(partition));
        }
    }

    /// Forgets the requests in flight, the commits that were to be retried, the pauses and the handler's records.
    fn reset_requests(&mut self, id: ConsumerIndex) {
        self.close_sessions(&|_, fetcher| fetcher.client == id.into());
        self.at_handler(id, Handler::reset);
        let paused = self.places(id).filter(|(_, place)| place.paused.is_some());
        for partition in paused.map(|(partition, _)| partition).collect::<Vec<_>>() {
            self.at_place(partition, id, |place| place.paused = None);
        }
        self.at_consumer(id, |consumer| {
            consumer.fetcher = Fetcher { buffer: std::mem::take(&mut consumer.fetcher.buffer), ..Fetcher::default() };
            consumer.commits.pending.clear();
            (consumer.coordinator_unknown, consumer.is_closing) = (false, false);
        });
    }

    fn reset_application(&mut self, id: ConsumerIndex) {
        self.reset_requests(id);
        self.reset_auto_commit_timer(id);
        self.at_consumer(id, |consumer| {
            consumer.table.clear();
            (consumer.folded, consumer.stopped, consumer.busy_until) = (None, None, Tick::ZERO);
        });
    }

    /// A member loses its assignment. A consumer without a group will read the same partitions when it starts again.
    pub(super) fn end_consumer(&mut self, id: ConsumerIndex, process: Process) {
        self.set_process(id.into(), process);
        self.reset_requests(id);
        self.drop_stores(id);
        self.at_membership(id, |membership| membership.asked = None);
        if self.share_consumer(id).is_none() {
            self.at_client(PartitionId::FIRST, id.into(), |metadata| metadata.asks = Asking::Idle);
        }
        if self.membership(id).is_some() {
            for partition in self.assignment(id) {
                self.at_place(partition, id, |place| *place = Place::new(place.leader));
            }
        }
    }

    pub(super) fn start_consumer(&mut self, id: ConsumerIndex) {
        let Some(topic) = self.consumers.get(&id).map(|consumer| consumer.subscription.topic) else { return };
        let now = self.tick;
        self.set_process(id.into(), Process::Up);
        self.reset_application(id);
        self.at_membership(id, |membership| membership.member.start(now));
        if self.share_consumer(id).is_none() {
            self.bootstrap_consumer(PartitionId { topic, index: 0 }, id);
        }
    }
}
