//! What members ask their coordinator, and what they are told.

use super::classic::{Answer, GroupError, Identity, JoinRequest};
use super::consumer::{ConsumerGroupError, Heartbeat, Reply};
use super::payload::{opaque_bytes, read_assignment};
use crate::command::read_partition;
use crate::ids::{PartitionId, TopicName};
use std::collections::BTreeMap;
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum GroupRequest {
    /// `JoinGroup`.
    Join(JoinRequest),
    /// `SyncGroup`: with everybody's partitions from the leader, else with none.
    Sync { who: Who, assignments: BTreeMap<String, String> },
    /// `Heartbeat`.
    Heartbeat(Who),
    /// `LeaveGroup`.
    Leave(Who),
    /// `ConsumerGroupHeartbeat`.
    Consumer(Heartbeat),
}

impl GroupRequest {
    /// Whether it only says that its sender is alive.
    #[must_use]
    pub fn is_heartbeat(&self) -> bool {
        match self {
            GroupRequest::Heartbeat(_) => true,
            GroupRequest::Consumer(beat) => beat.epoch > 0 && beat.owned.is_none(),
            GroupRequest::Join(_) | GroupRequest::Sync { .. } | GroupRequest::Leave(_) => false,
        }
    }
}

impl GroupAnswer {
    /// Whether it tells a member nothing new.
    #[must_use]
    pub fn is_no_news(&self) -> bool {
        match self {
            GroupAnswer::Heard(heard) => heard.is_ok(),
            GroupAnswer::Consumer(reply) => reply.as_ref().is_ok_and(|reply| reply.assignment.is_none()),
            GroupAnswer::Classic(_) | GroupAnswer::NotCoordinator => false,
        }
    }
}

/// Who asks, by the classic protocol.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Who {
    pub member: String,
    pub instance: Option<String>,
    /// −1 without one.
    pub generation: i32,
}

impl Who {
    #[must_use]
    pub fn identity(&self) -> Identity<'_> {
        Identity { member: &self.member, instance: self.instance.as_deref(), generation: self.generation }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum GroupAnswer {
    /// To a join or a sync.
    Classic(Answer),
    /// To a heartbeat, or to who leaves.
    Heard(Result<(), GroupError>),
    Consumer(Result<Reply, ConsumerGroupError>),
    /// `NOT_COORDINATOR`: this broker does not lead the group's partition of `__consumer_offsets`.
    NotCoordinator,
}

/// What a member says of itself to whoever assigns the partitions (`ConsumerProtocolSubscription`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Subscription {
    pub topics: Vec<TopicName>,
    /// What it has, or what a sticky assignor is to remember that it had.
    pub owned: Vec<PartitionId>,
    /// The generation that it has that from.
    pub generation: i32,
}

/// As in `3 t1 t1-0 t1-1`.
impl fmt::Display for Subscription {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.generation)?;
        self.topics.iter().try_for_each(|topic| write!(f, " {topic}"))?;
        f.write_str(" :")?;
        self.owned.iter().try_for_each(|partition| write!(f, " {partition}"))
    }
}

impl Subscription {
    #[must_use]
    pub fn read(text: &str) -> Option<Subscription> {
        if let Some(bytes) = opaque_bytes(text) {
            return Subscription::from_bytes(&bytes);
        }
        let (before, owned) = text.split_once(" :")?;
        let mut words = before.split(' ');
        let generation = words.next()?.parse().ok()?;
        Some(Subscription { generation, topics: words.filter_map(TopicName::read).collect(), owned: partitions(owned) })
    }
}

/// As in `t1-0 t1-1`.
pub(super) fn partitions(text: &str) -> Vec<PartitionId> {
    match opaque_bytes(text) {
        Some(bytes) => read_assignment(&bytes).unwrap_or_default().0,
        None => text.split(' ').filter_map(read_partition).collect(),
    }
}

/// The same the other way.
pub(crate) fn listed(partitions: impl IntoIterator<Item = PartitionId>) -> String {
    partitions.into_iter().map(|partition| partition.to_string()).collect::<Vec<_>>().join(" ")
}
