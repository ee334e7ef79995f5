//! A consumer, made of the same parts as Kafka's Java client.

mod commits;
mod fetcher;
pub(crate) mod subscription;

pub use commits::PendingCommit;
pub(crate) use commits::{CommitKind, CommitManager, CommitOffset, CommitState};
pub(crate) use fetcher::{Fetcher, InFlightFetch};
pub(crate) use subscription::{FetchState, Restore, SubscriptionState};
pub use subscription::{PauseReason, Place, ResetCause};

use super::{Asked, Asking, Process};
use crate::application::Handler;
use crate::command::{ConsumerSettings, Polls};
use crate::groups::member::Member;
use crate::host::Supervisor;
use crate::ids::{BrokerId, ConsumerIndex, GroupId, MessageId, Names, Offset, PartitionId, Tick, TopicName};
use litemap::LiteMap;
use std::sync::Arc;

/// A consumer and the application that polls it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Consumer {
    pub id: ConsumerIndex,
    pub settings: ConsumerSettings,
    /// The table that its program builds. It is in memory, so a restart empties it.
    pub table: LiteMap<String, i64>,
    /// The last record that was applied to the table.
    pub folded: Option<Folded>,
    /// Records that polls have returned so far.
    pub read: u64,
    /// When the application finishes processing the records that it has polled.
    pub busy_until: Tick,
    /// When the auto-commit timer was last reset.
    pub auto_committed: Tick,
    /// The exception that ended the poll loop, under `auto.offset.reset=none`.
    pub stopped: Option<NoOffset>,
    /// `None` for a consumer without a group.
    pub membership: Option<Arc<GroupMembership>>,
    process: Process,
    pub(crate) subscription: SubscriptionState,
    pub(crate) fetcher: Fetcher,
    pub(crate) commits: CommitManager,
    /// It has looked for its coordinator without success, and hasn't reached one since.
    pub(crate) coordinator_unknown: bool,
    /// `close()` is waiting for a commit.
    pub(crate) is_closing: bool,
    /// While it is frozen: how much processing it has left.
    paused_work_ms: i64,
    pub(crate) handler: Option<Arc<Handler>>,
    pub(crate) supervisor: Option<Supervisor>,
}

/// A consumer's membership of a group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GroupMembership {
    /// The same as [`Consumer::process`].
    pub process: Process,
    pub member: Member,
    /// The join, sync, heartbeat or leave request in flight.
    pub asked: Option<Asked>,
}

/// Why a consumer has no offset to read from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NoOffset {
    /// `NoOffsetForPartitionException`: nothing was committed.
    NeverCommitted,
    /// `OffsetOutOfRangeException`.
    OutOfRange,
    /// `LogTruncationException`: the new leader lacks records that the consumer has read.
    LogTruncation,
}

/// A record that a program has processed, and its effect on the table.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Folded {
    pub offset: Offset,
    pub key: String,
    /// False if the program left the table as it was.
    pub changed: bool,
}

impl Consumer {
    /// The topic that it was created to read.
    #[must_use]
    pub fn topic(&self) -> TopicName {
        self.subscription.topic
    }

    /// Whether it subscribes to this topic.
    #[must_use]
    pub fn subscribes_to(&self, topic: TopicName) -> bool {
        self.topic() == topic || self.member().is_some_and(|it| it.settings.every_topic || it.topics().contains(&topic))
    }

    pub(crate) fn new(
        id: ConsumerIndex,
        settings: ConsumerSettings,
        topic: TopicName,
        names: &Names,
        timings: crate::command::Timings,
        now: Tick,
    ) -> Self {
        let member = settings.subscription().map(|settings| {
            Member::new(settings, topic, names.resolve(id), now).with_names(names).with_timings(timings)
        });
        Consumer {
            id,
            settings,
            table: LiteMap::new(),
            folded: None,
            read: 0,
            busy_until: Tick::ZERO,
            auto_committed: now,
            stopped: None,
            membership: member.map(|member| Arc::new(GroupMembership { process: Process::Up, member, asked: None })),
            process: Process::Up,
            subscription: SubscriptionState::new(topic),
            fetcher: Fetcher::default(),
            commits: CommitManager::default(),
            coordinator_unknown: false,
            is_closing: false,
            paused_work_ms: 0,
            handler: None,
            supervisor: None,
        }
    }

    /// The group whose offsets it commits.
    #[must_use]
    pub fn group(&self) -> GroupId {
        self.settings.member.map_or(GroupId::Alone(self.id), |member| GroupId::Named(member.group))
    }

    /// Whether it is running. After `close`, it is down cleanly.
    #[must_use]
    pub fn process(&self) -> Process {
        self.process
    }

    /// If it is closing, when it gives up on its last commit.
    #[must_use]
    pub fn closes_by(&self) -> Option<Tick> {
        self.commits.pending.iter().filter_map(|commit| commit.deadline).max().filter(|_| self.is_closing)
    }

    /// The state of its fetches from a broker: in flight, backing off, or free to be sent.
    #[must_use]
    pub fn fetch_status(&self, broker: BrokerId) -> Asking {
        match (self.fetcher.in_flight.get(&broker), self.fetcher.backoff_until) {
            (Some(fetch), _) => Asking::Asked(fetch.request),
            (None, Some(until)) => Asking::BackOff { until },
            (None, None) => Asking::Idle,
        }
    }

    pub(crate) fn set_process(&mut self, process: Process, now: Tick) {
        if process == Process::Up && self.paused_work_ms > 0 {
            self.busy_until = now.plus_ms(self.paused_work_ms);
        }
        self.paused_work_ms = if process == Process::Frozen { (self.busy_until.0 - now.0).max(0) } else { 0 };
        if let Some(handler) = self.handler.as_mut().filter(|handler| handler.pool.is_some())
            && let Some(pool) = &mut Arc::make_mut(handler).pool
        {
            pool.set_frozen(process == Process::Frozen, now);
        }
        self.process = process;
        self.supervise(self.restart_delay_ms(), now);
        if let Some(membership) = &mut self.membership {
            Arc::make_mut(membership).process = process;
        }
    }

    pub(crate) fn supervise(&mut self, delay_ms: Option<u32>, now: Tick) {
        let has_crashed = self.process == Process::Down { clean: false };
        self.supervisor = delay_ms
            .map(|delay_ms| Supervisor { delay_ms, restart_at: has_crashed.then(|| now.plus_ms(delay_ms.into())) });
    }

    /// How long after a crash it is restarted, if it is supervised.
    #[must_use]
    pub fn restart_delay_ms(&self) -> Option<u32> {
        self.supervisor.map(|it| it.delay_ms)
    }

    pub(crate) fn restart_at(&self) -> Option<Tick> {
        self.supervisor?.restart_at
    }

    /// What its application does with each record, if `process` has said.
    #[must_use]
    pub fn handler(&self) -> Option<&Handler> {
        self.handler.as_deref()
    }

    /// Whether its handler keeps it from polling, for a time that isn't known yet.
    #[must_use]
    pub fn is_handling(&self) -> bool {
        self.handler().is_some_and(Handler::is_busy)
    }

    pub(crate) fn member(&self) -> Option<&Member> {
        self.membership.as_ref().map(|membership| &membership.member)
    }

    /// Whether a poll would fetch and return records. They are held back during the commit before a rebalance.
    pub(crate) fn can_consume(&self) -> bool {
        self.stopped.is_none() && !self.is_closing && !self.member().is_some_and(Member::prepares)
    }

    /// When the application's loop next calls `poll()`. An idle loop is always inside it.
    pub(crate) fn next_poll_at(&self) -> Option<Tick> {
        (self.settings.polls == Polls::InALoop && !self.is_handling()).then_some(self.busy_until)
    }

    /// The leader to send the next request to, and its first partition. It has no request in flight.
    pub(crate) fn next_idle_leader(&self) -> Option<(PartitionId, BrokerId)> {
        let buffer = &self.fetcher.buffer;
        let has_room = |leader| buffer.is_empty() || self.subscription.led_by(leader).any(|id| !buffer.contains(&id));
        let leaders = self.subscription.leaders();
        leaders.filter(|(_, leader)| !self.fetcher.in_flight.contains_key(leader) && has_room(*leader)).min()
    }

    /// Whether its handler can leave fetched records in the buffer, as if it had paused their partitions.
    pub(crate) fn holds_records(&self) -> bool {
        self.handler().is_some_and(|handler| handler.settings.operator.has_changelog())
    }

    /// Its requests in flight, apart from metadata requests.
    pub(crate) fn in_flight(&self) -> impl Iterator<Item = Asked> {
        let fetches = self.fetcher.in_flight.values().map(|fetch| fetch.request);
        let commits = self.commits.pending.iter().filter_map(PendingCommit::in_flight);
        fetches.chain(commits).chain(self.membership.as_ref().and_then(|membership| membership.asked))
    }

    /// The partitions of a fetch, validation or commit that is in flight, in ascending order.
    pub(crate) fn partitions_of(&self, request: MessageId) -> Option<Vec<PartitionId>> {
        let fetch = self.fetcher.find(request).map(|fetch| fetch.partitions.to_vec());
        fetch.or_else(|| Some(self.commits.find(request)?.partitions().collect()))
    }
}
