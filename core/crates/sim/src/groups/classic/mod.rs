//! The classic protocol: all members join, one of them assigns the partitions, and then all get theirs (Kafka:
//! `ClassicGroup`, `GroupMetadataManager`).
//!
//! A group is a value. A request goes in with a number of the caller's; answers come out with the numbers of the
//! requests that they belong to, now or later. Time passes in [`ClassicGroup::advance`] alone.

mod describe;
mod joining;
mod member;
mod moving;
mod protocol;
mod record;
mod requests;
mod syncing;

use crate::groups::{Assignment, MemberMetadata};
use crate::ids::Tick;
use crate::records::GroupMetadata;
use member::Member;
use std::collections::BTreeMap;

pub use member::{JoinRequest, MemberProtocol};
pub use requests::{CommitRequest, Identity, SyncRequest};

/// The caller's number for a request.
pub type Request = u64;

/// `group.max.session.timeout.ms`.
const SESSION_MOST_MS: i64 = 1_800_000;

/// A member that waits in its first join is given up after this, whatever its session time-out.
const FIRST_JOIN_MS: i64 = 300_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum GroupState {
    #[default]
    Empty,
    /// Members join.
    PreparingRebalance,
    /// All have joined; the leader assigns the partitions.
    CompletingRebalance,
    Stable,
}

/// Names are those of Kafka's `Errors`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GroupError {
    MemberIdRequired,
    UnknownMemberId,
    FencedInstanceId,
    IllegalGeneration,
    InconsistentGroupProtocol,
    RebalanceInProgress,
    NonEmptyGroup,
}

impl GroupError {
    /// As in `Errors.java`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            GroupError::MemberIdRequired => "MEMBER_ID_REQUIRED",
            GroupError::UnknownMemberId => "UNKNOWN_MEMBER_ID",
            GroupError::FencedInstanceId => "FENCED_INSTANCE_ID",
            GroupError::IllegalGeneration => "ILLEGAL_GENERATION",
            GroupError::InconsistentGroupProtocol => "INCONSISTENT_GROUP_PROTOCOL",
            GroupError::RebalanceInProgress => "REBALANCE_IN_PROGRESS",
            GroupError::NonEmptyGroup => "NON_EMPTY_GROUP",
        }
    }
}

/// What a member is told.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    Joined(Joined),
    /// Its part of the assignment, and the protocol that it is for.
    Synced {
        protocol: String,
        assignment: Assignment,
    },
    /// With the id that it may use from now on, if there is one.
    Refused {
        error: GroupError,
        member: Option<String>,
    },
}

impl Answer {
    /// Short enough to stand on a message.
    #[must_use]
    pub fn label(&self) -> String {
        match self {
            Answer::Joined(joined) => format!("generation {}", joined.generation),
            Answer::Synced { assignment, .. } => match assignment.partitions().len() {
                0 => "no partitions".to_owned(),
                1 => "1 partition".to_owned(),
                several => format!("{several} partitions"),
            },
            Answer::Refused { error, .. } => error.name().to_ascii_lowercase().replace('_', " "),
        }
    }
}

/// The round is over, and this is the new generation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Joined {
    pub member: String,
    pub generation: i32,
    pub protocol: String,
    pub leader: String,
    /// Everybody, for the leader alone: ids, instances, and what they read.
    pub members: Vec<(String, Option<String>, MemberMetadata)>,
    /// The old assignment still holds: the leader need not make another.
    pub skips_assignment: bool,
}

/// Settings of the brokers that a group goes by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct GroupSettings {
    /// `group.initial.rebalance.delay.ms`.
    pub initial_delay_ms: i64,
    /// `group.min.session.timeout.ms`.
    pub session_least_ms: i64,
}

impl GroupSettings {
    /// Whether a member may ask for this session time-out. It is looked at before the group is.
    #[must_use]
    pub fn allow_session_ms(&self, asked: i64) -> bool {
        (self.session_least_ms..=SESSION_MOST_MS).contains(&asked)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClassicGroup {
    /// Those that a fault rule has told `ILLEGAL_GENERATION`. They count as a generation behind until the next one.
    stale_members: Vec<String>,
    settings: GroupSettings,
    now: Tick,
    state: GroupState,
    generation: i32,
    protocol_type: String,
    protocol: Option<String>,
    leader: Option<String>,
    members: BTreeMap<String, Member>,
    /// Ids that were given out and are not used yet, with the time at which they are forgotten.
    unused: BTreeMap<String, Tick>,
    joining: Option<joining::Round>,
    /// Who has not synced by then is removed.
    sync_until: Option<Tick>,
    /// When it got into its state.
    since: Tick,
    answers: Vec<(Request, Answer)>,
    /// Nothing was written of it yet.
    is_new: bool,
    /// What has changed since this was last asked.
    records: Vec<GroupMetadata>,
}

impl ClassicGroup {
    #[must_use]
    pub fn new(settings: GroupSettings, now: Tick) -> Self {
        ClassicGroup {
            settings,
            now,
            state: GroupState::Empty,
            generation: 0,
            stale_members: Default::default(),
            protocol_type: String::new(),
            protocol: None,
            leader: None,
            members: BTreeMap::new(),
            unused: BTreeMap::new(),
            joining: None,
            sync_until: None,
            since: now,
            answers: Vec::new(),
            is_new: true,
            records: Vec::new(),
        }
    }

    #[must_use]
    pub fn state(&self) -> GroupState {
        self.state
    }

    #[must_use]
    pub fn generation(&self) -> i32 {
        self.generation
    }

    /// Its protocol type, and the protocol of this generation.
    pub(crate) fn protocol(&self) -> (&str, Option<&str>) {
        (&self.protocol_type, self.protocol.as_deref())
    }

    /// Ids of those who have joined, or wait to.
    pub fn members(&self) -> impl Iterator<Item = &str> {
        self.members.keys().map(String::as_str)
    }

    /// `group.instance.id` of this member.
    #[must_use]
    pub fn instance_of(&self, id: &str) -> Option<&str> {
        self.members.get(id)?.instance.as_deref()
    }

    /// The answers since this was last asked.
    pub fn answers(&mut self) -> Vec<(Request, Answer)> {
        std::mem::take(&mut self.answers)
    }

    /// When something happens by itself.
    #[must_use]
    pub fn due(&self) -> Option<Tick> {
        let sessions = self.members.values().filter_map(|member| member.expires);
        let all = sessions.chain(self.unused.values().copied()).chain(self.sync_until);
        all.chain(self.joining.as_ref().map(|round| round.until)).min()
    }

    pub(super) fn session(&self, member: &str) -> Option<(Tick, i64)> {
        let member = self.members.get(member)?;
        Some((member.expires?, member.session_ms))
    }

    /// The id and client id of the member that has yet to rejoin and is closest to expiring.
    pub(super) fn awaited_member(&self) -> Option<(&str, &str)> {
        let missing = self.members.iter().filter(|(_, member)| member.joins.is_none());
        let (id, member) = missing.min_by_key(|(_, member)| member.expires)?;
        (self.state == GroupState::PreparingRebalance).then_some((id, &member.client))
    }

    /// Time passes; what is due happens.
    pub fn advance(&mut self, to: Tick) {
        while let Some(due) = self.due().filter(|due| *due <= to) {
            self.now = due;
            if self.joining.as_ref().is_some_and(|round| round.until <= due) {
                self.round_is_over();
            } else if self.sync_until.is_some_and(|until| until <= due) {
                self.remove_those_who_did_not_sync();
            } else if let Some(id) = self.unused.iter().find(|(_, until)| **until <= due).map(|(id, _)| id.clone()) {
                self.unused.remove(&id);
                self.complete_if_all_are_here();
            } else {
                self.end_a_session(due);
            }
        }
        self.now = to;
    }

    pub(crate) fn session_deadline_mut(&mut self, member: &str) -> Option<&mut Tick> {
        self.members.get_mut(member)?.expires.as_mut()
    }

    fn is_now(&mut self, state: GroupState) {
        if self.state != state {
            (self.state, self.since) = (state, self.now);
        }
    }

    fn answer(&mut self, request: Request, answer: Answer) {
        self.answers.push((request, answer));
    }

    fn refuse(&mut self, request: Request, error: GroupError, member: Option<&str>) {
        self.answer(request, Answer::Refused { error, member: member.map(str::to_owned) });
    }

    /// A member has not been heard of for too long. One that waits for an answer is alive.
    fn end_a_session(&mut self, due: Tick) {
        let over = |(_, member): &(&String, &mut Member)| member.expires.is_some_and(|until| until <= due);
        let Some((id, member)) = self.members.iter_mut().find(over) else { return };
        member.expires = None;
        if !member.is_new && member.waits() {
            return;
        }
        let id = id.clone();
        self.remove(&id);
        match self.state {
            GroupState::Stable | GroupState::CompletingRebalance => self.begin_round(),
            GroupState::PreparingRebalance => self.complete_if_all_are_here(),
            GroupState::Empty => {}
        }
    }

    /// It leaves, or is taken for gone.
    fn remove(&mut self, id: &str) {
        if let Some(request) = self.members.remove(id).and_then(|member| member.joins) {
            self.refuse(request, GroupError::UnknownMemberId, None);
        }
        if self.leader.as_deref() == Some(id) {
            self.leader = self.members.keys().next().cloned();
        }
    }

    /// The session begins anew.
    fn hear_from(&mut self, id: &str) {
        let now = self.now;
        if let Some(member) = self.members.get_mut(id) {
            member.expires = Some(now.plus_ms(member.session_ms));
        }
    }
}
