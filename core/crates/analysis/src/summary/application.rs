//! A simulated consumer's part of the account: the records that it hasn't finished, and what has interrupted it.

use std::collections::VecDeque;
use std::sync::Arc;

use kafka_lab_sim::application::HandlerSettings;
use rpds::ListSync;

use super::finding::{Reason, Stamp};
use super::log::EntryId;
use super::missed_polls::MissedPoll;
use super::{Cause, GroupCause, WorkCause, partition_of};
use crate::command::{ConsumerSettings, GroupProtocol};
use crate::event::{ConsumerEvent, Event, EventKind, NetworkEvent, ProcessEvent};
use crate::groups::member::{ExitReason, FatalGroupError, MemberTurn};
use crate::ids::{ConsumerIndex, GroupId, MessageKind, Offset, PartitionId, Tick, TopicName};
use crate::rules::fold::Fold;
use crate::world::ErrorCode;

/// A record that was polled but isn't processed yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Task {
    /// `None` if a handler will say when.
    pub done_at: Option<Tick>,
    pub partition: PartitionId,
    pub entry: EntryId,
    pub is_replay: bool,
    pub polled: Tick,
    /// A worker has taken it.
    pub is_started: bool,
}

#[derive(Clone, Copy, Debug)]
struct Interruption {
    /// `None` if it had to stop reading every partition.
    partition: Option<PartitionId>,
    reason: Reason,
    last_commit: Option<Stamp>,
    commit_failure: Option<Reason>,
    /// The time of the poll that it was still processing.
    unfinished_poll: Option<Tick>,
}

#[derive(Clone, Debug)]
pub(super) struct Application {
    pub id: ConsumerIndex,
    pub settings: ConsumerSettings,
    /// False once its process has crashed or closed.
    pub is_alive: bool,
    /// When its process started, with an empty table.
    pub started: Stamp,
    /// When it was created, or last given another group.
    pub group_set: Stamp,
    /// When it last closed, or stopped for lack of a position.
    pub stopped: Stamp,
    pub assigned: Stamp,
    /// When its metadata last showed that its topics had changed.
    pub found_partitions: Option<Stamp>,
    pub tasks: VecDeque<Task>,
    /// With the event that configured it.
    pub handler: Option<(Arc<HandlerSettings>, Stamp)>,
    pub topic: TopicName,
    /// When it last finished a record.
    pub last_done: Option<Tick>,
    frozen_at: Option<Tick>,
    /// When one of its processes last went silent without leaving its group.
    silent_since: Option<Stamp>,
    last_poll: Stamp,
    /// When it last tried to commit, unless that has succeeded.
    last_commit: Option<Stamp>,
    /// Why its commits have been failing, and since when.
    pub commit_failure: Option<Reason>,
    pub fatal_error: Option<Reason>,
    /// When its program first left a record out of its table by mistake.
    pub dropped_row: Option<Stamp>,
    /// Newest first.
    interruptions: ListSync<Interruption>,
}

impl Application {
    pub(super) fn new(id: ConsumerIndex, settings: ConsumerSettings, now: Stamp, previous: Option<&Self>) -> Self {
        let group_of = |settings: ConsumerSettings| settings.member.map(|member| member.group);
        Application {
            id,
            settings,
            is_alive: true,
            started: now,
            group_set: previous.filter(|it| group_of(it.settings) == group_of(settings)).map_or(now, |it| it.group_set),
            stopped: now,
            assigned: now,
            tasks: VecDeque::new(),
            handler: previous.and_then(|previous| previous.handler.clone()),
            topic: previous.map_or(TopicName::FIRST, |previous| previous.topic),
            last_done: None,
            found_partitions: None,
            frozen_at: None,
            silent_since: previous
                .and_then(|it| it.silent_since)
                .filter(|_| !settings.member.is_some_and(|it| it.is_static)),
            last_poll: now,
            last_commit: None,
            commit_failure: None,
            fatal_error: None,
            dropped_row: None,
            interruptions: previous.map(|it| it.interruptions.clone()).unwrap_or_default(),
        }
    }

    pub(super) fn group(&self) -> GroupId {
        self.settings.member.map_or(GroupId::Alone(self.id), |member| GroupId::Named(member.group))
    }

    pub(super) fn enqueue(
        &mut self,
        partition: PartitionId,
        entry: EntryId,
        is_replay: bool,
        work_ms: u32,
        now: Stamp,
    ) {
        let done_at = self.tasks.back().and_then(|task| task.done_at).unwrap_or(now.tick).plus_ms(work_ms.into());
        let done_at = self.handler.is_none().then_some(done_at);
        self.tasks.push_back(Task { done_at, partition, entry, is_replay, polled: now.tick, is_started: false });
        self.last_poll = now;
    }

    pub(super) fn has_workers(&self) -> bool {
        self.handler.as_ref().is_some_and(|(settings, _)| settings.pool.is_some())
    }

    pub(super) fn task_index(&self, partition: PartitionId, offset: Offset) -> Option<usize> {
        self.tasks.iter().position(|task| (task.partition, task.entry.0) == (partition, offset))
    }

    pub(super) fn finish_task(&mut self, index: usize, at: Stamp) -> Option<Task> {
        let task = self.tasks.remove(index)?;
        self.last_done = Some(task.done_at.unwrap_or(at.tick));
        Some(task)
    }

    pub(super) fn is_working(&self) -> bool {
        !self.tasks.is_empty() && self.frozen_at.is_none()
    }

    /// `None` unless it is working.
    pub(super) fn next_done_at(&self) -> Option<Tick> {
        self.tasks.front().filter(|_| self.frozen_at.is_none())?.done_at
    }

    /// Takes one of its own events, and returns the warning that it deserves.
    pub(super) fn push(&mut self, event: &Event) -> Option<Reason> {
        let (consumer, auto_commit_ms) = (self.id, self.settings.auto_commit_ms);
        match &event.kind {
            EventKind::Process(ProcessEvent::Started { .. }) => {
                *self = Application::new(consumer, self.settings, event.into(), Some(self))
            }
            EventKind::Process(ProcessEvent::Crashed { .. }) if self.frozen_at.is_none() => {
                self.silent_since = Some(event.into())
            }
            EventKind::Consumer(_, ConsumerEvent::Closed) if self.settings.member?.is_static => {
                self.silent_since = Some(event.into())
            }
            EventKind::Process(ProcessEvent::Froze { .. }) => {
                (self.frozen_at, self.silent_since) = (Some(event.tick), Some(event.into()))
            }
            EventKind::Process(ProcessEvent::Thawed { .. }) => {
                self.silent_since = None;
                let paused_ms = event.tick.0 - self.frozen_at.take()?.0;
                self.tasks.iter_mut().flat_map(|task| &mut task.done_at).for_each(|at| at.0 += paused_ms);
            }
            EventKind::Consumer(_, ConsumerEvent::WorkTimeSet { ms }) => self.settings.work_ms = *ms,
            EventKind::Consumer(_, ConsumerEvent::ConsumerStopped { .. }) => self.stopped = event.into(),
            EventKind::Consumer(_, ConsumerEvent::RowLeft { why: Fold::DropRefund, .. }) => {
                _ = self.dropped_row.get_or_insert(event.into())
            }
            EventKind::Consumer(_, ConsumerEvent::MemberTurned { turn: MemberTurn::FindsPartitions, .. }) => {
                self.found_partitions = Some(event.into())
            }
            EventKind::Consumer(_, ConsumerEvent::MemberTurned { turn: MemberTurn::Ended, member, .. }) => {
                self.fatal_error = member.fatal_error().and_then(|error| Some(self.rejected(error)?.at(event)));
                // Closing revokes its partitions next, which isn't a rebalance.
                let closed = Cause::StoppedBeforeCommit { consumer, auto_commit_ms }.at(event);
                self.interrupt(None, self.fatal_error.unwrap_or(closed));
                return self.fatal_error;
            }
            EventKind::Consumer(_, ConsumerEvent::MemberTurned { turn: MemberTurn::FellOut, member, .. })
                if member.exit_reason() == ExitReason::PollTimeout =>
            {
                let interval_ms = member.settings.max_poll_interval_ms;
                let missed = MissedPoll { consumer, interval_ms, left_at: event.tick };
                let reason = WorkCause::MissedPoll(missed).at(event.into());
                self.interrupt(None, reason);
                return Some(reason);
            }
            EventKind::Consumer(_, ConsumerEvent::PartitionRevoked { lost, .. }) => {
                let cause = if *lost { self.expelled() } else { Cause::RevokedBeforeCommit { auto_commit_ms } };
                self.interrupt(Some(partition_of(event)), cause.at(event));
            }
            _ => self.track_commits(event),
        }
        None
    }

    fn track_commits(&mut self, event: &Event) {
        let consumer = self.id;
        let failure = match event.kind {
            EventKind::Network(NetworkEvent::MessageSent { ref message, .. })
                if message.id.kind != MessageKind::OffsetCommit =>
            {
                return;
            }
            EventKind::Network(NetworkEvent::MessageSent { .. })
            | EventKind::Consumer(_, ConsumerEvent::CommitQueued(_)) => {
                return self.last_commit = Some(event.into());
            }
            EventKind::Consumer(_, ConsumerEvent::CommitConfirmed { .. }) => {
                return (self.commit_failure, self.last_commit) = (None, None);
            }
            EventKind::Consumer(
                _,
                ConsumerEvent::CommitWillBeRetried { error: ErrorCode::UnknownTopicOrPartition, .. },
            ) => Cause::CommitForDeletedTopic { consumer },
            EventKind::Consumer(_, ConsumerEvent::CommitRefused { error: ErrorCode::UnknownMemberId, .. })
                if self.settings.assigned =>
            {
                Cause::CommitOutsideGroup { consumer }
            }
            EventKind::Consumer(
                _,
                ConsumerEvent::CommitRefused { error, .. } | ConsumerEvent::CommitWillBeRetried { error, .. },
            ) => {
                self.last_commit = Some(event.into());
                Cause::CommitFailed { consumer, error: Some(error) }
            }
            _ => return,
        };
        self.commit_failure = self.commit_failure.filter(|it| it.cause == failure).or(Some(failure.at(event)));
    }

    /// Its process ends or is replaced. Returns the work that it leaves unfinished.
    pub(super) fn stop(&mut self, at: Stamp) -> VecDeque<Task> {
        let cause = Cause::StoppedBeforeCommit { consumer: self.id, auto_commit_ms: self.settings.auto_commit_ms };
        let is_thrown = |it: &Reason| {
            use Cause::{NoChangelog, OutputFailed, StoreFull, WorkCrashed};
            matches!(it.cause, WorkCrashed { .. } | OutputFailed { .. } | StoreFull { .. } | NoChangelog { .. })
        };
        self.interrupt(None, self.fatal_error.filter(is_thrown).map_or(cause, |it| it.cause).at(at));
        (self.started, self.stopped, self.dropped_row) = (at, at, None);
        std::mem::take(&mut self.tasks)
    }

    fn interrupt(&mut self, partition: Option<PartitionId>, reason: Reason) {
        let unfinished_poll = (!self.tasks.is_empty()).then_some(self.last_poll.tick);
        self.interruptions.push_front_mut(Interruption {
            partition,
            reason,
            last_commit: self.last_commit,
            commit_failure: self.commit_failure,
            unfinished_poll,
        });
    }

    fn interruption_after(&self, at: Stamp, partition: PartitionId) -> Option<&Interruption> {
        let later = self.interruptions.iter().take_while(|it| it.reason.at >= at);
        later.filter(|it| it.partition.is_none_or(|only| only == partition)).last()
    }

    /// When its group stops waiting for a process that has gone silent.
    pub(super) fn awaited_until(&self) -> Option<(Tick, Reason)> {
        let (since, member) = (self.silent_since?, self.settings.subscription()?);
        let cause = Cause::OwnerGone { consumer: self.id, session_ms: self.session_ms() };
        Some((since.tick.plus_ms(member.session_ms.into()), cause.at(since)))
    }

    pub(super) fn session_ms(&self) -> Option<u32> {
        self.settings.subscription().filter(|it| it.protocol == GroupProtocol::Classic).map(|it| it.session_ms)
    }

    fn expelled(&self) -> Cause {
        Cause::MemberExpelled { consumer: self.id, session_ms: self.session_ms() }
    }

    fn rejected(&self, error: FatalGroupError) -> Option<Cause> {
        let member = self.settings.member?;
        Some(Cause::MemberRejected {
            consumer: self.id,
            error,
            instance_id: member.instance_id,
            strategies: member.strategies,
        })
    }

    /// Why `next` got a record that this consumer had already polled. `rewind` is what last moved `next` back.
    pub(super) fn why_uncommitted(
        &self,
        polled: Stamp,
        partition: PartitionId,
        next: &Application,
        rewind: Option<Reason>,
    ) -> Reason {
        let (consumer, instance_id) = (self.id, |it: &Application| it.settings.member?.instance_id);
        let Some(interruption) = self.interruption_after(polled, partition) else {
            let is_replaced = instance_id(self).is_some() && instance_id(self) == instance_id(next);
            let cause = match [self, next].into_iter().find(|it| it.settings.assigned) {
                _ if next.id == consumer => return rewind.unwrap_or(Cause::Unexplained.at(self.assigned)),
                Some(outsider) => Cause::AssignedOutsideGroup { consumer: outsider.id },
                // Both think that they own it. The one who got it first has lost it, and hasn't noticed yet.
                None => {
                    let zombie = if next.assigned < self.assigned.min(polled) { next } else { self };
                    let fenced = zombie.rejected(FatalGroupError::FencedInstanceId).filter(|_| is_replaced);
                    fenced.unwrap_or(zombie.expelled())
                }
            };
            return cause.at(next.assigned.max(self.assigned));
        };
        let Reason { cause, at } = interruption.reason;
        match cause {
            Cause::StoppedBeforeCommit { .. } | Cause::RevokedBeforeCommit { .. }
                if interruption.last_commit > Some(polled) =>
            {
                interruption.commit_failure.unwrap_or(Cause::CommitFailed { consumer, error: None }.at(at))
            }
            Cause::StoppedBeforeCommit { .. } if interruption.unfinished_poll == Some(polled.tick) => {
                Cause::StoppedMidPoll { consumer }.at(at)
            }
            _ => interruption.reason,
        }
    }

    /// Whether it gave up a partition without trying to commit. A handler's commits don't depend on these settings.
    pub(super) fn missed_commit(&self, partition: PartitionId) -> Option<Reason> {
        let last = self.interruptions.iter().find(|it| it.partition.is_none_or(|only| only == partition))?;
        let (Cause::StoppedBeforeCommit { auto_commit_ms, .. } | Cause::RevokedBeforeCommit { auto_commit_ms }) =
            last.reason.cause
        else {
            return None;
        };
        let cause = GroupCause::NeverCommitted { consumer: self.id, auto_commit_ms };
        (last.last_commit.is_none() && self.handler.is_none()).then(|| cause.at(last.reason.at))
    }

    /// Why it no longer reads a partition that it was the last to own.
    pub(super) fn why_unassigned(&self, partition: PartitionId) -> Option<Reason> {
        self.interruptions.iter().find(|it| it.partition.is_none_or(|only| only == partition)).map(|it| it.reason)
    }
}
