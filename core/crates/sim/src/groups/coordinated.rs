//! A group at its coordinator: either protocol, and the requests that wait for an answer.

use super::classic::{self, ClassicGroup, GroupError, GroupSettings, GroupState, Request, SyncRequest};
use super::consumer::{
    Broker, ConsumerGroup, ConsumerGroupError, ConsumerGroupSettings, ConsumerGroupState, TopicPartition,
};
use super::{GroupAnswer, GroupRecord, GroupRequest, Who};
use crate::assignors::{Assignment, Assignor, Group, assign};
use crate::client::admin::{GroupDescription, GroupListing};
use crate::command::Timings;
use crate::ids::{Endpoint, MessageId, Names, PartitionId, Tick, TopicName};
use crate::pairs::InOrder;
use crate::records::{TopicIds, TopicSizes};
use crate::rules::offset_expiry::OffsetOwner;
use std::collections::{BTreeMap, BTreeSet};

/// How many partitions each topic has.
pub type GroupTopics = BTreeMap<TopicName, u16>;

/// Finds the topics that match a regular expression, if it is valid.
type PatternMatcher<'a> = &'a dyn Fn(&str) -> Option<BTreeSet<String>>;

/// `group.consumer.assignors`.
pub(crate) const ASSIGNORS: &[&str] = &["uniform", "range"];

impl Timings {
    fn classic(self) -> GroupSettings {
        let session_least_ms = self.classic_min_session_ms.into();
        GroupSettings { initial_delay_ms: self.initial_rebalance_delay_ms.into(), session_least_ms }
    }

    fn consumer(self) -> ConsumerGroupSettings {
        let assignment_interval_ms = self.assignment_interval_ms.into();
        ConsumerGroupSettings { session_ms: self.consumer_session_ms.into(), assignment_interval_ms }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Coordinated {
    group: EitherGroup,
    /// By the numbers under which the group knows them.
    waiting: BTreeMap<Request, MessageId>,
    asked: Request,
    /// Nobody has been in it since then.
    empty_since: Option<Tick>,
    /// What the last request, or the time, has changed in it, and has to be written.
    unwritten: Vec<GroupRecord>,
    /// Answers that go out once that is committed.
    held: BTreeMap<MessageId, GroupAnswer>,
    timings: Timings,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum EitherGroup {
    Classic(ClassicGroup),
    Consumer(ConsumerGroup),
}

impl Coordinated {
    /// An empty group, of the protocol that the first request is in.
    pub(crate) fn for_request(request: &GroupRequest, timings: Timings, now: Tick) -> Self {
        let GroupRequest::Consumer(_) = request else { return Coordinated::classic(timings, now) };
        Coordinated::of(EitherGroup::Consumer(ConsumerGroup::new(timings.consumer(), now)), timings, Some(now))
    }

    pub(crate) fn classic(timings: Timings, now: Tick) -> Self {
        Coordinated::of(EitherGroup::Classic(ClassicGroup::new(timings.classic(), now)), timings, Some(now))
    }

    /// A group as its last coordinators have written it; none if they have deleted it.
    pub(crate) fn load(
        records: Vec<GroupRecord>,
        topics: &GroupTopics,
        ids: &TopicIds,
        timings: Timings,
        now: Tick,
    ) -> Option<Self> {
        let (mut classic, mut consumer) = (None, Vec::new());
        for record in records {
            match record {
                GroupRecord::Classic(metadata) => classic = metadata,
                GroupRecord::Consumer(record) => consumer.push(record),
            }
        }
        if let Some(record) = classic {
            let empty_since = record.members.is_empty().then_some(Tick(record.since_ms));
            let group = ClassicGroup::of_record(&record, timings.classic(), now);
            return Some(Coordinated::of(EitherGroup::Classic(group), timings, empty_since));
        }
        let group = ConsumerGroup::of_records(consumer, timings.consumer(), now, &named(topics), ids)?;
        let empty_since = group.members().is_empty().then_some(now);
        Some(Coordinated::of(EitherGroup::Consumer(group), timings, empty_since))
    }

    fn of(group: EitherGroup, timings: Timings, empty_since: Option<Tick>) -> Self {
        let (waiting, unwritten, held) = (BTreeMap::new(), Vec::new(), BTreeMap::new());
        Coordinated { group, waiting, asked: 0, empty_since, unwritten, held, timings }
    }

    /// What has changed with the last request, or by time, and must outlast this coordinator.
    pub fn to_write(&mut self) -> Vec<GroupRecord> {
        std::mem::take(&mut self.unwritten)
    }

    /// How it goes on when what has changed can't be written. By the classic protocol all have to join again. By the
    /// consumer protocol it is as it was `before`.
    #[must_use]
    pub fn not_written(mut self, before: Option<&Coordinated>, now: Tick) -> Option<Coordinated> {
        if let EitherGroup::Classic(group) = &mut self.group {
            group.lose_assignments();
            return Some(self);
        }
        let mut before = before.cloned()?;
        if let EitherGroup::Consumer(group) = &mut before.group {
            group.look_again(now);
        }
        Some(before)
    }

    /// Whoever waits for an answer.
    pub fn waiting(&self) -> impl Iterator<Item = MessageId> {
        self.waiting.values().chain(self.held.keys()).copied()
    }

    /// Keeps these answers until what was written is committed.
    pub fn hold(&mut self, answers: &[(MessageId, GroupAnswer)]) {
        self.held.extend(answers.iter().cloned());
    }

    /// The answer that was kept for this request.
    pub fn release(&mut self, request: MessageId) -> Option<GroupAnswer> {
        self.held.remove(&request)
    }

    /// Takes a request. What is answered now, to this one and to others.
    pub fn take(
        &mut self,
        request: MessageId,
        said: &GroupRequest,
        topics: &GroupTopics,
        now: Tick,
    ) -> Vec<(MessageId, GroupAnswer)> {
        self.take_with_patterns(request, said, topics, &|_| None, now)
    }

    pub(crate) fn take_with_patterns(
        &mut self,
        request: MessageId,
        said: &GroupRequest,
        topics: &GroupTopics,
        matching: PatternMatcher<'_>,
        now: Tick,
    ) -> Vec<(MessageId, GroupAnswer)> {
        let mut answers = self.advance(topics, now);
        answers.extend(self.turn_to_protocol_of(said, topics, now));
        let number = self.asked;
        self.asked += 1;
        let answer = match (&mut self.group, said) {
            (EitherGroup::Classic(group), GroupRequest::Join(join)) => {
                self.waiting.insert(number, request);
                group.join(number, join, &new_member_id(join, request));
                None
            }
            (EitherGroup::Classic(group), GroupRequest::Sync { who, assignments }) => {
                self.waiting.insert(number, request);
                let sync = SyncRequest { who: who.identity(), protocol: None, protocol_type: None, assignments };
                group.sync(number, &sync);
                None
            }
            (EitherGroup::Classic(group), GroupRequest::Heartbeat(who)) => {
                Some(GroupAnswer::Heard(group.heartbeat(who.identity())))
            }
            (EitherGroup::Classic(group), GroupRequest::Leave(who)) => {
                Some(GroupAnswer::Heard(group.leave(&who.member, who.instance.as_deref())))
            }
            (EitherGroup::Consumer(group), GroupRequest::Consumer(beat)) => {
                let known = named(topics);
                let mut broker = Assigning { topics: &known, matching };
                let judged = beat.check(broker.assignors()).and_then(|()| group.heartbeat(beat, &mut broker));
                Some(GroupAnswer::Consumer(judged))
            }
            (EitherGroup::Classic(_), GroupRequest::Consumer(_)) => {
                Some(GroupAnswer::Consumer(Err(ConsumerGroupError::InvalidRequest)))
            }
            (EitherGroup::Consumer(group), GroupRequest::Join(join)) => {
                let id = new_member_id(join, request);
                let known = named(topics);
                Some(GroupAnswer::Classic(group.join_by_classic(
                    join,
                    &id,
                    &mut Assigning { topics: &known, matching },
                )))
            }
            (EitherGroup::Consumer(group), GroupRequest::Sync { who, .. }) => {
                Some(GroupAnswer::Classic(group.sync_by_classic(who.identity())))
            }
            (EitherGroup::Consumer(group), GroupRequest::Heartbeat(who)) => {
                Some(GroupAnswer::Heard(group.heartbeat_by_classic(who.identity())))
            }
            (EitherGroup::Consumer(group), GroupRequest::Leave(who)) => {
                Some(GroupAnswer::Heard(group.leave_by_classic(who.identity(), &named(topics))))
            }
        };
        answers.extend(answer.map(|answer| (request, answer)));
        answers.extend(self.answers());
        self.note_records();
        self.fall_back(now);
        self.note_who_is_there(now);
        answers
    }

    /// Somebody joins by the other protocol. If nobody is in the group, it begins anew in that one. If its members
    /// speak the classic protocol, they go on in a group of the new one, and whoever waits for an answer has to join
    /// again.
    fn turn_to_protocol_of(
        &mut self,
        said: &GroupRequest,
        topics: &GroupTopics,
        now: Tick,
    ) -> Vec<(MessageId, GroupAnswer)> {
        let is_empty = self.state() == GroupPhase::Empty;
        match (&mut self.group, said) {
            (EitherGroup::Classic(group), GroupRequest::Consumer(beat))
                if !is_empty && beat.epoch == 0 && beat.check(ASSIGNORS).is_ok() && group.can_upgrade() =>
            {
                let moved = group.move_out();
                let answers = self.answers();
                self.unwritten.extend(self.tombstones());
                self.group =
                    EitherGroup::Consumer(ConsumerGroup::move_in(moved, self.timings.consumer(), now, &named(topics)));
                return answers;
            }
            (EitherGroup::Classic(_), GroupRequest::Consumer(beat)) if is_empty && beat.epoch == 0 => {
                self.unwritten.extend(self.tombstones());
                self.group = EitherGroup::Consumer(ConsumerGroup::new(self.timings.consumer(), now));
            }
            (EitherGroup::Consumer(_), GroupRequest::Join(join)) if is_empty && join.member.is_empty() => {
                self.unwritten.extend(self.tombstones());
                self.group = EitherGroup::Classic(ClassicGroup::new(self.timings.classic(), now));
            }
            _ => {}
        }
        Vec::new()
    }

    /// Nobody speaks the consumer protocol any more: the others go on by the classic one.
    fn fall_back(&mut self, now: Tick) {
        let EitherGroup::Consumer(group) = &mut self.group else { return };
        if let Some((moved, rebalances)) = group.move_out() {
            self.group = EitherGroup::Classic(ClassicGroup::move_in(moved, rebalances, self.timings.classic(), now));
            self.note_records();
        }
    }

    fn note_records(&mut self) {
        match &mut self.group {
            EitherGroup::Classic(group) => {
                self.unwritten.extend(group.records().into_iter().map(|record| GroupRecord::Classic(Some(record))));
            }
            EitherGroup::Consumer(group) => {
                self.unwritten.extend(group.records().into_iter().map(GroupRecord::Consumer));
            }
        }
    }

    fn note_who_is_there(&mut self, now: Tick) {
        let is_empty = self.state() == GroupPhase::Empty;
        self.empty_since = is_empty.then(|| self.empty_since.unwrap_or(now));
    }

    /// Accounts for heartbeats that would have kept a member's session alive for this long.
    pub(crate) fn skip_heartbeats(&mut self, member: &str, ms: i64, count: u32) {
        self.asked += Request::from(count);
        let deadline = match &mut self.group {
            EitherGroup::Classic(group) => group.session_deadline_mut(member),
            EitherGroup::Consumer(group) => group.session_deadline_mut(member),
        };
        deadline.into_iter().for_each(|deadline| deadline.0 += ms);
    }

    /// Since when nobody is in it.
    #[must_use]
    pub fn empty_since(&self) -> Option<Tick> {
        self.empty_since
    }

    /// Whose its committed offsets are. Of an empty group of the consumer protocol the last commit counts, as if no
    /// group had made it (Kafka: `ConsumerGroup.offsetExpirationCondition`).
    #[must_use]
    pub fn owner(&self) -> OffsetOwner {
        match (self.empty_since, &self.group) {
            (None, _) => OffsetOwner::Group,
            (Some(since), EitherGroup::Classic(_)) => OffsetOwner::EmptyGroup { since },
            (Some(_), EitherGroup::Consumer(_)) => OffsetOwner::Assigned,
        }
    }

    /// The same for one topic. If no member subscribes to it, the last commit counts
    /// (`OffsetMetadataManager.cleanupExpiredOffsets`).
    pub(crate) fn owner_of(&self, topic: TopicName) -> OffsetOwner {
        let is_in_use = match &self.group {
            // It has never had a member.
            EitherGroup::Classic(group) if group.protocol().0.is_empty() => false,
            EitherGroup::Classic(group) => group.state() != GroupState::Stable || group.may_subscribe_to(topic),
            EitherGroup::Consumer(group) => group.subscribes_to(topic.as_str()),
        };
        if is_in_use { self.owner() } else { OffsetOwner::Assigned }
    }

    pub(crate) fn is_subscribed_to(&self, topic: TopicName) -> bool {
        match &self.group {
            EitherGroup::Classic(group) => self.empty_since.is_none() && group.may_subscribe_to(topic),
            EitherGroup::Consumer(group) => group.subscribes_to(topic.as_str()),
        }
    }

    /// What is written when it is deleted, empty.
    #[must_use]
    pub fn tombstones(&self) -> Vec<GroupRecord> {
        match &self.group {
            EitherGroup::Classic(_) => vec![GroupRecord::Classic(None)],
            EitherGroup::Consumer(group) => group.tombstones().into_iter().map(GroupRecord::Consumer).collect(),
        }
    }

    /// Time passes; what is due happens, and may answer somebody.
    pub fn advance(&mut self, topics: &GroupTopics, now: Tick) -> Vec<(MessageId, GroupAnswer)> {
        self.unwritten.clear();
        match &mut self.group {
            EitherGroup::Classic(group) => group.advance(now),
            EitherGroup::Consumer(group) => group.advance(now, &named(topics)),
        }
        self.note_records();
        self.fall_back(now);
        self.note_who_is_there(now);
        self.answers()
    }

    /// Makes a classic group's members join again.
    pub(crate) fn rebalance(
        &mut self,
        stale_member: Option<String>,
        topics: &GroupTopics,
        now: Tick,
    ) -> Vec<(MessageId, GroupAnswer)> {
        let mut answers = self.advance(topics, now);
        if let EitherGroup::Classic(group) = &mut self.group {
            group.request_rebalance(stale_member);
        }
        self.note_records();
        answers.extend(self.answers());
        answers
    }

    fn answers(&mut self) -> Vec<(MessageId, GroupAnswer)> {
        let EitherGroup::Classic(group) = &mut self.group else { return Vec::new() };
        let said = group.answers().into_iter();
        let named = |(number, answer): (Request, classic::Answer)| {
            Some((self.waiting.remove(&number)?, GroupAnswer::Classic(answer)))
        };
        said.filter_map(named).collect()
    }

    /// When something happens by itself.
    #[must_use]
    pub fn due(&self) -> Option<Tick> {
        match &self.group {
            EitherGroup::Classic(group) => group.due(),
            EitherGroup::Consumer(group) => group.due(),
        }
    }

    /// When a member's session expires, and its timeout in milliseconds.
    #[must_use]
    pub fn session(&self, member: &str) -> Option<(Tick, i64)> {
        match &self.group {
            EitherGroup::Classic(group) => group.session(member),
            EitherGroup::Consumer(group) => group.session(member),
        }
    }

    /// The id and client id of a member that a rebalance is waiting for.
    #[must_use]
    pub fn awaited_member(&self) -> Option<(&str, &str)> {
        match &self.group {
            EitherGroup::Classic(group) => group.awaited_member(),
            EitherGroup::Consumer(group) => group.awaited_member(),
        }
    }

    #[must_use]
    pub fn describe(&self, name: &str, names: &Names) -> GroupDescription {
        let listing = |is_classic, protocol_type: &str| GroupListing {
            group_id: name.to_owned(),
            is_classic,
            protocol_type: protocol_type.to_owned(),
            state: format!("{:?}", self.state()),
        };
        match &self.group {
            EitherGroup::Classic(group) => GroupDescription {
                listing: listing(true, group.protocol().0),
                assignor: group.protocol().1.filter(|_| group.state() == GroupState::Stable).unwrap_or("").to_owned(),
                epochs: None,
                topic_ids: Vec::new(),
                members: group.describe_members(names),
            },
            EitherGroup::Consumer(group) => GroupDescription {
                listing: listing(false, "consumer"),
                assignor: group.assignor(ASSIGNORS),
                epochs: Some(group.epochs()),
                topic_ids: Vec::new(),
                members: group.describe_members(names),
            },
        }
    }

    pub(crate) fn as_classic(&self) -> Option<&ClassicGroup> {
        if let EitherGroup::Classic(group) = &self.group { Some(group) } else { None }
    }

    pub(crate) fn has_consumer_protocol_member(&self, id: &str) -> bool {
        matches!(&self.group, EitherGroup::Consumer(group) if group.members().contains_key(id) && !group.is_classic(id))
    }

    /// Whether this member may fetch the group's offsets. A classic group doesn't check.
    pub(crate) fn check_offset_fetch(&self, member: Option<&str>, epoch: i32) -> Result<(), ConsumerGroupError> {
        if let EitherGroup::Consumer(group) = &self.group { group.check_fetch(member, epoch) } else { Ok(()) }
    }

    /// Whether this member may commit for this partition now.
    pub fn check_commit(&mut self, who: &Who, partition: PartitionId) -> Result<(), CommitError> {
        match &mut self.group {
            EitherGroup::Classic(group) => group.commit(who.identity()).map_err(CommitError::Classic),
            EitherGroup::Consumer(group) => {
                let partition: TopicPartition = (partition.topic.to_string(), partition.index.into());
                let is_classic = group.is_classic(&who.member);
                group.check_commit(&who.member, who.generation, &partition).map_err(|error| match error {
                    ConsumerGroupError::StaleMemberEpoch if is_classic => {
                        CommitError::Classic(GroupError::IllegalGeneration)
                    }
                    error => CommitError::Consumer(error),
                })
            }
        }
    }

    /// The same in a transaction. `TxnOffsetCommit` has no error for a stale member epoch, and old producers don't say
    /// which member commits.
    pub fn check_txn_commit(&self, who: &Who, partition: PartitionId) -> Result<(), CommitError> {
        match &self.group {
            EitherGroup::Classic(group) => group.commit_in_transaction(who.identity()).map_err(CommitError::Classic),
            EitherGroup::Consumer(_) if who.generation < 0 && who.member.is_empty() && who.instance.is_none() => Ok(()),
            EitherGroup::Consumer(group) => {
                let partition: TopicPartition = (partition.topic.to_string(), partition.index.into());
                group.check_commit(&who.member, who.generation, &partition).map_err(|error| match error {
                    ConsumerGroupError::StaleMemberEpoch => CommitError::Classic(GroupError::IllegalGeneration),
                    error => CommitError::Consumer(error),
                })
            }
        }
    }

    #[must_use]
    pub fn state(&self) -> GroupPhase {
        match &self.group {
            EitherGroup::Classic(group) => match group.state() {
                GroupState::Empty => GroupPhase::Empty,
                GroupState::PreparingRebalance => GroupPhase::PreparingRebalance,
                GroupState::CompletingRebalance => GroupPhase::CompletingRebalance,
                GroupState::Stable => GroupPhase::Stable,
            },
            EitherGroup::Consumer(group) => match group.state() {
                ConsumerGroupState::Empty => GroupPhase::Empty,
                ConsumerGroupState::Assigning => GroupPhase::Assigning,
                ConsumerGroupState::Reconciling => GroupPhase::Reconciling,
                ConsumerGroupState::Stable => GroupPhase::Stable,
            },
        }
    }

    /// The generation, or the group's epoch.
    #[must_use]
    pub fn epoch(&self) -> i32 {
        match &self.group {
            EitherGroup::Classic(group) => group.generation(),
            EitherGroup::Consumer(group) => group.epochs().0,
        }
    }
}

/// What was new when a coordinator dealt with a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupTurn {
    /// It is new to this coordinator.
    Found,
    /// Somebody was heard, or missed, and the group goes on as before.
    Heard,
    /// It is in another state.
    Phase,
    /// It is in the same state, in a new epoch.
    Epoch,
    /// Nobody is in it, and it has no offsets any more.
    Deleted,
}

impl GroupTurn {
    #[must_use]
    pub fn between(before: Option<&Coordinated>, after: &Coordinated) -> GroupTurn {
        match before.map(|before| (before.state(), before.epoch())) {
            Some((state, _)) if state != after.state() => GroupTurn::Phase,
            None => GroupTurn::Found,
            // It was empty, and has begun anew.
            Some((_, epoch)) if epoch > after.epoch() => GroupTurn::Found,
            Some((_, epoch)) if epoch != after.epoch() => GroupTurn::Epoch,
            Some(_) => GroupTurn::Heard,
        }
    }
}

/// As `kafka-consumer-groups --describe --state` names them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupPhase {
    Empty,
    PreparingRebalance,
    CompletingRebalance,
    Assigning,
    Reconciling,
    Stable,
}

/// Why a commit is not taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommitError {
    Classic(GroupError),
    Consumer(ConsumerGroupError),
}

/// The broker's part in the consumer protocol.
struct Assigning<'a> {
    topics: &'a TopicSizes,
    matching: PatternMatcher<'a>,
}

impl Broker for Assigning<'_> {
    fn topics(&self) -> &TopicSizes {
        self.topics
    }

    fn matching(&self, pattern: &str) -> Option<BTreeSet<String>> {
        (self.matching)(pattern)
    }

    fn assignors(&self) -> &[&'static str] {
        ASSIGNORS
    }

    fn assign(&mut self, name: &str, group: &Group) -> Assignment {
        let assignor = if name == "range" { Assignor::ServerRange } else { Assignor::ServerUniform };
        let nothing = || Assignment { of: vec![Vec::new(); group.members.len()], moving: None };
        assign(assignor, group).unwrap_or_else(|_| nothing())
    }
}

fn named(topics: &GroupTopics) -> TopicSizes {
    topics.iter().map(|(topic, count)| (topic.to_string(), u32::from(*count))).in_order()
}

/// The client id and a unique suffix, where Kafka has a UUID. Several consumers can share a client id.
/// An external static member's starts with its instance id instead. Saved runs depend on the simulated members' ids.
fn new_member_id(join: &classic::JoinRequest, request: MessageId) -> String {
    let is_external = !matches!(request.from, Endpoint::Consumer(_));
    let client_id = join.instance.as_deref().filter(|_| is_external).unwrap_or(&join.client);
    match request.from {
        Endpoint::Consumer(id) if id.to_string() != client_id => format!("{client_id}-{}.{}", id.0, request.count),
        _ => format!("{client_id}-{}", request.count),
    }
}
