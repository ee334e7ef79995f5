//! A consumer's side of its group (Kafka: `ConsumerCoordinator`, `ConsumerMembershipManager`).
//!
//! A member is a value. It is told what it hears, what time it is, and that its program polls; it says what to do next.

mod classic;
mod consumer;

use super::{GroupAnswer, GroupRequest, GroupTopics, Who};
use crate::command::{GroupProtocol, Membership, Timings};
use crate::ids::{Names, PartitionId, Tick, TopicName};
use crate::pairs::InOrder;
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use std::collections::BTreeSet;

/// `group.consumer.heartbeat.interval.ms`: the broker says how often members of the consumer protocol are heard.
pub const CONSUMER_HEARTBEAT_MS: i64 = 5_000;

/// What a member wants done, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    Ask(GroupRequest),
    /// `onPartitionsRevoked`: it may still commit.
    Revoke(BTreeSet<PartitionId>),
    /// `onPartitionsLost`: they may be somebody else's already.
    Lose(BTreeSet<PartitionId>),
    /// `onPartitionsAssigned`.
    Assign(BTreeSet<PartitionId>),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Step {
    /// It joins at its next poll.
    #[default]
    Outside,
    /// It has asked to join, and waits for the others.
    Joining,
    /// It waits for its partitions.
    Syncing,
    /// It has its partitions.
    Member,
    /// It was closed, or another process has its `group.instance.id`. It does not come back by itself.
    Ended,
}

/// Why a member is back at [`Step::Outside`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ExitReason {
    /// The coordinator no longer accepts its id or generation.
    Fenced,
    /// The application didn't poll within `max.poll.interval.ms`.
    PollTimeout,
    /// Its attempt to join got no reply, or the broker couldn't act as its coordinator.
    JoinFailed,
}

/// An error that `poll()` throws, after which the consumer can only be closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FatalGroupError {
    FencedInstanceId,
    UnreleasedInstanceId,
    InconsistentGroupProtocol,
    InvalidRequest,
}

/// What was new when a member took a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberTurn {
    /// It asks to be let in, or to go on with the others in a new round.
    Joins,
    /// Its round is over, and it waits for its partitions.
    Joined,
    /// It has heard that the others join again. It will, too, at its next poll.
    HasToJoin,
    /// It leads its group, and has heard of partitions that nobody has. All will join again, so that they are assigned.
    FindsPartitions,
    /// The coordinator wants it to have other partitions than it has.
    HasToReconcile,
    /// It has got what it was to get.
    Settled,
    /// It is not a member any more.
    FellOut,
    Ended,
    /// It was heard, or waits to be.
    Beats,
}

impl MemberTurn {
    #[must_use]
    pub fn between(before: &Member, after: &Member) -> MemberTurn {
        match (before.step, after.step) {
            (before, Step::Joining) if before != Step::Joining => MemberTurn::Joins,
            (before, Step::Syncing) if before != Step::Syncing => MemberTurn::Joined,
            (before, Step::Outside) if before != Step::Outside => MemberTurn::FellOut,
            (before, Step::Ended) if before != Step::Ended => MemberTurn::Ended,
            (Step::Syncing, Step::Member) => MemberTurn::Settled,
            _ if after.rejoins && !before.rejoins && after.heard != before.heard => MemberTurn::FindsPartitions,
            _ if after.rejoins && !before.rejoins => MemberTurn::HasToJoin,
            _ if after.wanted.is_some() && before.wanted != after.wanted => MemberTurn::HasToReconcile,
            (_, Step::Member) if before.wanted.is_some() && after.wanted.is_none() => MemberTurn::Settled,
            _ => MemberTurn::Beats,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub settings: Membership,
    /// What it subscribes to, unless that is every topic.
    pub topic: TopicName,
    other_topics: Vec<TopicName>,
    /// What its coordinator asks for under the consumer protocol, unless that is [`CONSUMER_HEARTBEAT_MS`].
    heartbeat_interval_ms: Option<i64>,
    /// The consumer's name, which is also the default for the next two.
    name: String,
    client_id: String,
    instance_id: String,
    /// Its member id; empty until it has one.
    pub id: String,
    /// Its generation or its member epoch; below 1 outside the group.
    pub epoch: i32,
    pub step: Step,
    /// What it has, ascending.
    pub owned: BTreeSet<PartitionId>,
    /// What an eager member has let go of, and had in this generation.
    had: (BTreeSet<PartitionId>, i32),
    /// What the coordinator wants it to have. It gets there at its next poll.
    wanted: Option<BTreeSet<PartitionId>>,
    /// It is to join again, at its next poll.
    rejoins: bool,
    /// It has committed what it has read, and goes on with its poll once that is answered. Until then it returns
    /// nothing.
    prepares: bool,
    /// The topics as it has last heard of them.
    heard: GroupTopics,
    /// The group's topics as it knew them when it made the assignment; none unless it leads the group.
    assigned_for: Option<GroupTopics>,
    /// When it speaks to the coordinator next, if it has nothing else to say.
    next: Tick,
    /// It waits for an answer to a heartbeat.
    beats: bool,
    /// When its program last polled.
    pub polled: Tick,
    /// When the client's own session timer was last reset (classic protocol).
    session_started: Tick,
    /// Its id and generation when it last completed a join. They outlast its membership.
    group_metadata: Who,
    /// The next heartbeat has every field, because a request failed or the subscription changed (consumer protocol).
    needs_full_heartbeat: bool,
    exit_reason: ExitReason,
    fatal_error: Option<FatalGroupError>,
    starts: u32,
}

impl Member {
    #[must_use]
    pub fn new(settings: Membership, topic: TopicName, name: String, now: Tick) -> Self {
        let mut member = Member {
            settings,
            topic,
            other_topics: Default::default(),
            heartbeat_interval_ms: Default::default(),
            client_id: name.clone(),
            instance_id: name.clone(),
            name,
            id: String::new(),
            epoch: 0,
            step: Step::Outside,
            owned: BTreeSet::new(),
            had: (BTreeSet::new(), -1),
            wanted: None,
            rejoins: false,
            prepares: false,
            heard: GroupTopics::new(),
            assigned_for: None,
            next: now,
            beats: false,
            polled: now,
            session_started: Tick::ZERO,
            group_metadata: Who::default(),
            needs_full_heartbeat: false,
            exit_reason: ExitReason::Fenced,
            fatal_error: None,
            starts: 0,
        };
        member.start(now);
        member
    }

    /// Looks up the `client.id` and `group.instance.id` in its settings.
    pub(crate) fn with_names(self, names: &Names) -> Self {
        let client_id = self.settings.client_id.map_or(self.client_id, |id| names.resolve(id));
        let instance_id = self.settings.instance_id.map_or(self.instance_id, |id| names.resolve(id));
        Member { client_id, instance_id, ..self }
    }

    pub(crate) fn with_timings(self, timings: Timings) -> Self {
        let interval_ms = Some(timings.consumer_heartbeat_ms.into()).filter(|ms| *ms != CONSUMER_HEARTBEAT_MS);
        Member { heartbeat_interval_ms: interval_ms, ..self }
    }

    fn next_consumer_heartbeat(&self, now: Tick) -> Tick {
        now.plus_ms(self.heartbeat_interval_ms.unwrap_or(CONSUMER_HEARTBEAT_MS))
    }

    /// A new process, which remembers nothing.
    pub fn start(&mut self, now: Tick) {
        (self.starts, self.fatal_error) = (self.starts + 1, None);
        self.id = match self.settings.protocol {
            GroupProtocol::Classic => String::new(),
            GroupProtocol::Consumer => format!("{}-{}", self.name, self.starts),
        };
        (self.step, self.epoch, self.next, self.polled) = (Step::Outside, 0, now, now);
        (self.had, self.wanted, self.rejoins, self.beats) = ((BTreeSet::new(), -1), None, false, false);
        (self.assigned_for, self.prepares) = (None, false);
        self.owned.clear();
        self.group_metadata = Who { member: String::new(), ..self.who() };
    }

    /// Starts as the next process of a consumer that had other settings.
    pub(crate) fn succeed(&mut self, previous: &Member, now: Tick) {
        self.starts = previous.starts;
        self.start(now);
    }

    #[must_use]
    pub fn fatal_error(&self) -> Option<FatalGroupError> {
        self.fatal_error
    }

    /// Its client has asked for metadata. Of a topic there are never fewer partitions than before.
    pub fn hear_of(&mut self, topics: &GroupTopics) {
        let mut merged = self.heard.clone();
        for (topic, partitions) in topics {
            let known = merged.entry(*topic).or_default();
            *known = (*known).max(*partitions);
        }
        self.update_topics(merged);
    }

    /// Replaces its metadata, and reacts if that affects its subscription or its group's assignment.
    pub(crate) fn update_topics(&mut self, topics: GroupTopics) {
        let subscription_changed = self.settings.every_topic && !topics.keys().eq(self.heard.keys());
        self.heard = topics;
        if self.is_classic() {
            self.rejoins |= self.step == Step::Member && (subscription_changed || self.misses_partitions());
        } else {
            self.needs_full_heartbeat |= subscription_changed;
        }
    }

    /// Replaces the topics that it subscribes to beside its own.
    pub(crate) fn also_subscribe(&mut self, topics: Vec<TopicName>) {
        if std::mem::replace(&mut self.other_topics, topics) != self.other_topics {
            self.rejoins |= self.is_classic() && self.step != Step::Outside;
            self.needs_full_heartbeat |= !self.is_classic();
        }
    }

    /// What it subscribes to.
    #[must_use]
    pub fn topics(&self) -> Vec<TopicName> {
        let named: BTreeSet<_> = self.other_topics.iter().copied().chain([self.topic]).in_order();
        if self.settings.every_topic { self.heard.keys().copied().collect() } else { Vec::from_iter(named) }
    }

    /// The topics as it has last heard of them.
    #[must_use]
    pub fn heard(&self) -> &GroupTopics {
        &self.heard
    }

    /// Whether a subscribed topic's partition count has changed since the assignment. Only the leader of a group of
    /// the classic protocol looks for that (Kafka: `ConsumerCoordinator.rejoinNeededOrPending`).
    fn misses_partitions(&self) -> bool {
        let has_changed = |(topic, then): (&TopicName, &u16)| self.heard.get(topic).unwrap_or(&0) != then;
        self.assigned_for.iter().flatten().any(has_changed)
    }

    pub(crate) fn postpone_heartbeat(&mut self, ms: i64) {
        self.next.0 += ms;
        if self.is_classic() {
            self.session_started.0 += ms;
        }
    }

    /// How many processes it has had.
    #[must_use]
    pub fn starts(&self) -> u32 {
        self.starts
    }

    /// Who it says that it is.
    #[must_use]
    pub fn who(&self) -> Who {
        let generation = if self.epoch > 0 { self.epoch } else { -1 };
        Who { member: self.id.clone(), instance: self.instance(), generation }
    }

    /// `KafkaConsumer.groupMetadata()`. A member that has been removed still reports its old id and generation, which
    /// is how the coordinator can refuse its offsets in a transaction.
    #[must_use]
    pub fn group_metadata(&self) -> &Who {
        &self.group_metadata
    }

    #[must_use]
    pub fn exit_reason(&self) -> ExitReason {
        self.exit_reason
    }

    /// When a classic member gives up on a silent coordinator (Kafka: `Heartbeat.sessionTimeoutExpired`).
    pub(crate) fn session_deadline(&self) -> Option<Tick> {
        self.is_classic().then(|| self.session_started.plus_ms(self.settings.session_ms.into()))
    }

    /// What comes of an answer.
    pub fn hear_answer(&mut self, answer: &GroupAnswer, topics: &GroupTopics, now: Tick) -> Vec<Act> {
        match answer {
            GroupAnswer::Classic(answer) => self.hear(answer, topics, now),
            GroupAnswer::Heard(answer) => self.heartbeat_heard(*answer, now),
            GroupAnswer::Consumer(answer) => self.reply_heard(answer, now),
            GroupAnswer::NotCoordinator | GroupAnswer::Unavailable(_) => {
                self.not_heard(now.plus_ms(RETRY_BACKOFF_MS));
                Vec::new()
            }
        }
    }

    fn instance(&self) -> Option<String> {
        self.settings.is_static.then(|| self.instance_id.clone())
    }

    fn is_classic(&self) -> bool {
        self.settings.protocol == GroupProtocol::Classic
    }

    /// Whether its next poll has more to do than to read.
    fn has_to_poll(&self) -> bool {
        self.step == Step::Outside || self.step == Step::Member && (self.rejoins || self.wanted.is_some())
    }

    /// When it does something by itself. `free_at`: its program works on records until then, and does not poll.
    #[must_use]
    pub fn due(&self, free_at: Tick) -> Option<Tick> {
        self.rebalance_due(free_at).into_iter().chain(self.heartbeat_due(free_at)).min()
    }

    /// When a poll will join the group or reconcile the assignment, if either is needed.
    pub(crate) fn rebalance_due(&self, free_at: Tick) -> Option<Tick> {
        self.has_to_poll().then(|| free_at.max(self.next_join()))
    }

    /// When the heartbeat thread next sends a heartbeat, or leaves the group because the application hasn't polled.
    pub(crate) fn heartbeat_due(&self, free_at: Tick) -> Option<Tick> {
        let heartbeat = (self.step == Step::Member && !self.beats).then_some(self.next);
        heartbeat.into_iter().chain(self.poll_timeout_at(free_at)).min()
    }

    /// When `max.poll.interval.ms` expires, if that is before the next poll.
    fn poll_timeout_at(&self, free_at: Tick) -> Option<Tick> {
        let deadline = self.polled.plus_ms(self.settings.max_poll_interval_ms.into());
        (self.step == Step::Member && free_at > deadline).then_some(deadline)
    }

    /// Whether its next poll, if it is due, may take something from it that it has read, and not prepared for.
    #[must_use]
    pub fn has_to_prepare(&self, now: Tick, free_at: Tick) -> bool {
        let lets_go = self.step == Step::Member && !self.owned.is_empty() && !self.prepares();
        lets_go && self.has_to_poll() && free_at <= now
    }

    /// It polls, and commits before anything else (Kafka: `ConsumerCoordinator.onJoinPrepare`,
    /// `ConsumerMembershipManager.maybeReconcile`).
    pub fn prepare(&mut self, now: Tick) {
        (self.prepares, self.polled) = (true, now);
    }

    #[must_use]
    pub fn prepares(&self) -> bool {
        self.prepares && self.has_to_poll()
    }

    /// A refusal may ask it to wait before it tries again.
    fn next_join(&self) -> Tick {
        if self.step == Step::Outside { self.next } else { Tick::ZERO }
    }

    /// What is due now.
    pub fn act(&mut self, now: Tick, free_at: Tick) -> Vec<Act> {
        if self.poll_timeout_at(free_at).is_some() || self.rebalance_due(free_at).is_none_or(|at| at > now) {
            return self.run_heartbeat(now, free_at);
        }
        (self.polled, self.prepares) = (now, false);
        if self.is_classic() { self.join() } else { self.reconcile(now) }
    }

    /// Does what the heartbeat thread has to do by now.
    pub(crate) fn run_heartbeat(&mut self, now: Tick, free_at: Tick) -> Vec<Act> {
        if self.poll_timeout_at(free_at).is_some_and(|at| at <= now) {
            return self.leave_for_now(now);
        }
        if self.step == Step::Member && !self.beats && self.next <= now {
            self.beats = true;
            return vec![Act::Ask(self.heartbeat(now))];
        }
        Vec::new()
    }

    fn heartbeat(&mut self, now: Tick) -> GroupRequest {
        if self.is_classic() {
            self.next = now.plus_ms(self.settings.heartbeat_ms.into());
            // After a pause longer than the session, it looks up its coordinator again, which resets the timer.
            if self.session_deadline() <= Some(now) {
                self.session_started = now;
            }
            GroupRequest::Heartbeat(self.who())
        } else {
            self.next = self.next_consumer_heartbeat(now);
            let is_full = self.needs_full_heartbeat;
            GroupRequest::Consumer(if is_full { self.full_heartbeat(self.epoch) } else { self.short_heartbeat() })
        }
    }

    /// `max.poll.interval.ms` is over, and its program still works on what it was given. It leaves the group, and
    /// learns at its next poll what that means.
    fn leave_for_now(&mut self, now: Tick) -> Vec<Act> {
        let says = self.says_that_it_leaves();
        if self.is_classic() {
            self.id.clear();
        }
        (self.step, self.epoch, self.rejoins, self.wanted, self.beats) = (Step::Outside, 0, false, None, false);
        (self.exit_reason, self.next) = (ExitReason::PollTimeout, now);
        says.into_iter().map(Act::Ask).collect()
    }

    /// `KafkaConsumer.close`.
    pub fn close(&mut self) -> Vec<Act> {
        let says = if self.step == Step::Outside { None } else { self.says_that_it_leaves() };
        let owned = std::mem::take(&mut self.owned);
        (self.step, self.epoch, self.rejoins, self.wanted) = (Step::Ended, 0, false, None);
        let revoked = (!owned.is_empty()).then_some(Act::Revoke(owned));
        revoked.into_iter().chain(says.map(Act::Ask)).collect()
    }

    /// A static member of the classic protocol says nothing: it is missed when its session is over.
    fn says_that_it_leaves(&self) -> Option<GroupRequest> {
        if !self.is_classic() {
            return Some(GroupRequest::Consumer(self.last_heartbeat()));
        }
        (!self.settings.is_static && !self.id.is_empty()).then(|| GroupRequest::Leave(self.who()))
    }

    /// No answer came: it asks again what it asked, if it still matters.
    pub fn not_heard(&mut self, retry_at: Tick) {
        (self.beats, self.next) = (false, retry_at);
        if self.is_classic() {
            self.session_started = retry_at;
        } else {
            self.needs_full_heartbeat = true;
        }
        if matches!(self.step, Step::Joining | Step::Syncing) {
            (self.step, self.exit_reason) = (Step::Outside, ExitReason::JoinFailed);
        }
    }

    /// It is not a member any more, and finds out what it has lost at its next poll.
    fn fall_out(&mut self, now: Tick) {
        (self.step, self.epoch, self.next) = (Step::Outside, 0, now);
        (self.rejoins, self.wanted, self.exit_reason) = (false, None, ExitReason::Fenced);
    }

    /// Another process is in its place, or the group can't have it: Kafka's client throws.
    fn give_up(&mut self, error: FatalGroupError) -> Vec<Act> {
        self.fatal_error = Some(error);
        let owned = std::mem::take(&mut self.owned);
        (self.step, self.epoch, self.rejoins, self.wanted) = (Step::Ended, 0, false, None);
        if owned.is_empty() { Vec::new() } else { vec![Act::Lose(owned)] }
    }
}
