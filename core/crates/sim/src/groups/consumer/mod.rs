//! The consumer protocol (KIP-848): the coordinator assigns the partitions, and each member gets there by its own
//! heartbeats, while the others read on (Kafka: `ConsumerGroup`, `CurrentAssignmentBuilder`).
//!
//! A group is a value. Time passes in [`ConsumerGroup::advance`] alone.

mod classic_member;
mod describe;
mod heartbeat;
mod member;
mod reconcile;
mod record;
mod target;

use std::collections::{BTreeMap, BTreeSet};

pub use heartbeat::{Heartbeat, Reply};
pub use member::ConsumerMember;

use crate::assignors::{Assignment, Group};
use crate::ids::Tick;
use crate::records::{ConsumerGroupRecord, TopicSizes};

/// A topic's name and a partition's number.
pub type TopicPartition = (String, u32);

/// When a coordinator's timer tries again what has failed.
const TIMER_RETRY_MS: i64 = 500;

/// Names are those of Kafka's `Errors`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ConsumerGroupError {
    InvalidRequest,
    UnsupportedAssignor,
    InvalidRegularExpression,
    UnknownMemberId,
    FencedMemberEpoch,
    StaleMemberEpoch,
    UnreleasedInstanceId,
    FencedInstanceId,
}

impl ConsumerGroupError {
    /// As in `Errors.java`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ConsumerGroupError::InvalidRequest => "INVALID_REQUEST",
            ConsumerGroupError::UnsupportedAssignor => "UNSUPPORTED_ASSIGNOR",
            ConsumerGroupError::InvalidRegularExpression => "INVALID_REGULAR_EXPRESSION",
            ConsumerGroupError::UnknownMemberId => "UNKNOWN_MEMBER_ID",
            ConsumerGroupError::FencedMemberEpoch => "FENCED_MEMBER_EPOCH",
            ConsumerGroupError::StaleMemberEpoch => "STALE_MEMBER_EPOCH",
            ConsumerGroupError::UnreleasedInstanceId => "UNRELEASED_INSTANCE_ID",
            ConsumerGroupError::FencedInstanceId => "FENCED_INSTANCE_ID",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsumerGroupState {
    Empty,
    /// There is no target for the newest epoch yet.
    Assigning,
    /// Some member has not got to its target.
    Reconciling,
    Stable,
}

/// Settings of the brokers that a group goes by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ConsumerGroupSettings {
    /// `group.consumer.session.timeout.ms`.
    pub session_ms: i64,
    /// `group.consumer.assignment.interval.ms`: so long after a target there is no other.
    pub assignment_interval_ms: i64,
}

/// What a group needs of the broker around it.
pub trait Broker {
    /// How many partitions each topic has.
    fn topics(&self) -> &TopicSizes;
    /// The topics that a regular expression stands for; none if it can't be read.
    fn matching(&self, expression: &str) -> Option<BTreeSet<String>>;
    /// `group.consumer.assignors`, the one that is taken when members name none first.
    fn assignors(&self) -> &[&'static str];
    /// Lets one of them assign.
    fn assign(&mut self, assignor: &str, group: &Group) -> Assignment;
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConsumerGroup {
    settings: ConsumerGroupSettings,
    now: Tick,
    /// Goes up whenever a new target is needed.
    epoch: i32,
    target_epoch: i32,
    /// When the target was made; 0 if there is none.
    assigned_at: Tick,
    target: BTreeMap<String, BTreeSet<TopicPartition>>,
    members: BTreeMap<String, ConsumerMember>,
    /// Regular expressions of members, with the topics that they stood for when they were last looked up.
    resolved: BTreeMap<String, BTreeSet<String>>,
    /// When they were last looked up.
    resolved_at: Tick,
    /// The topics that are read, with their partitions, as of the last target.
    known: TopicSizes,
    /// What has changed since this was last asked.
    records: Vec<ConsumerGroupRecord>,
    /// The last member that spoke the consumer protocol is gone. Whether the others have to join again.
    falls_back: Option<bool>,
}

impl ConsumerGroup {
    pub(super) fn subscribes_to(&self, topic: &str) -> bool {
        self.members.values().map(|member| &member.topics).chain(self.resolved.values()).any(|it| it.contains(topic))
    }

    #[must_use]
    pub fn new(settings: ConsumerGroupSettings, now: Tick) -> Self {
        ConsumerGroup {
            settings,
            now,
            epoch: 1,
            target_epoch: 0,
            assigned_at: Tick::ZERO,
            target: BTreeMap::new(),
            members: BTreeMap::new(),
            resolved: BTreeMap::new(),
            resolved_at: Tick::ZERO,
            known: TopicSizes::new(),
            records: Vec::new(),
            falls_back: None,
        }
    }

    #[must_use]
    pub fn state(&self) -> ConsumerGroupState {
        if self.members.is_empty() {
            ConsumerGroupState::Empty
        } else if self.epoch > self.target_epoch {
            ConsumerGroupState::Assigning
        } else if self.members.values().all(|member| member.is_at(self.target_epoch)) {
            ConsumerGroupState::Stable
        } else {
            ConsumerGroupState::Reconciling
        }
    }

    /// The group's epoch, and that of its target.
    #[must_use]
    pub fn epochs(&self) -> (i32, i32) {
        (self.epoch, self.target_epoch)
    }

    /// By id.
    #[must_use]
    pub fn members(&self) -> &BTreeMap<String, ConsumerMember> {
        &self.members
    }

    /// What a member is to have in the end.
    #[must_use]
    pub fn target(&self, member: &str) -> BTreeSet<TopicPartition> {
        self.target.get(member).cloned().unwrap_or_default()
    }

    /// When somebody's time is up.
    #[must_use]
    pub fn due(&self) -> Option<Tick> {
        self.members.values().flat_map(ConsumerMember::deadlines).min()
    }

    pub(super) fn session(&self, member: &str) -> Option<(Tick, i64)> {
        let member = self.members.get(member)?;
        Some((member.session_until?, member.classic.as_ref().map_or(self.settings.session_ms, |side| side.session_ms)))
    }

    /// The id and client id of the member that has yet to reach the assignment's epoch and is closest to expiring.
    pub(super) fn awaited_member(&self) -> Option<(&str, &str)> {
        let behind = self.members.iter().filter(|(_, member)| member.epoch != self.epochs().1);
        let (id, member) = behind.min_by_key(|(_, member)| member.session_until)?;
        Some((id, &member.client))
    }

    /// Time passes. Who has not been heard of, or has not let go of its partitions in time, is removed.
    pub fn advance(&mut self, to: Tick, topics: &TopicSizes) {
        while let Some(due) = self.due().filter(|due| *due <= to) {
            let late = |(_, member): &(&String, &ConsumerMember)| member.deadlines().any(|until| until <= due);
            let Some(id) = self.members.iter().find(late).map(|(id, _)| id.clone()) else { break };
            self.remove(&id, topics);
            if self.falls_back.is_some() {
                break;
            }
        }
        self.now = to;
    }

    pub(crate) fn session_deadline_mut(&mut self, member: &str) -> Option<&mut Tick> {
        self.members.get_mut(member)?.session_until.as_mut()
    }

    /// What was due could not be done: the timers ring again.
    pub fn look_again(&mut self, now: Tick) {
        let retry_at = now.plus_ms(TIMER_RETRY_MS);
        for member in self.members.values_mut() {
            member.session_until = member.session_until.map(|until| until.max(retry_at));
            member.revoke_until = member.revoke_until.map(|(until, epoch)| (until.max(retry_at), epoch));
            for deadline in [&mut member.join_until, &mut member.sync_until] {
                *deadline = deadline.map(|until| if until <= now { retry_at } else { until });
            }
        }
    }

    fn remove(&mut self, id: &str, topics: &TopicSizes) {
        let falls_back = self.is_last_of_its_kind(id);
        if falls_back {
            self.records.extend(self.tombstones());
        }
        self.members.remove(id);
        self.target.remove(id);
        if falls_back {
            self.falls_back = Some(true);
            return;
        }
        self.write_member_gone(id);
        self.forget_unused_expressions();
        self.known = self.topics(topics);
        self.begin_epoch();
    }

    fn begin_epoch(&mut self) {
        self.epoch += 1;
        self.write_epoch();
    }

    /// Whether a member may commit for a partition. An older epoch is good for what it has had since then.
    pub fn check_commit(&self, id: &str, epoch: i32, partition: &TopicPartition) -> Result<(), ConsumerGroupError> {
        if epoch < 0 && self.members.is_empty() {
            return Ok(());
        }
        let member = self.members.get(id).ok_or(ConsumerGroupError::UnknownMemberId)?;
        let since = member.assigned.get(partition).or_else(|| member.revoking.get(partition));
        let is_good = epoch == member.epoch || epoch < member.epoch && since.is_some_and(|since| epoch >= *since);
        if is_good { Ok(()) } else { Err(ConsumerGroupError::StaleMemberEpoch) }
    }

    /// Whether a member may ask for committed offsets.
    pub fn check_fetch(&self, id: Option<&str>, epoch: i32) -> Result<(), ConsumerGroupError> {
        let Some(id) = id else { return Ok(()) };
        let member = self.members.get(id).ok_or(ConsumerGroupError::UnknownMemberId)?;
        if epoch == member.epoch { Ok(()) } else { Err(ConsumerGroupError::StaleMemberEpoch) }
    }
}
