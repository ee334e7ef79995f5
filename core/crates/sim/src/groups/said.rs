//! What members ask their coordinator, and what they are told.

use super::classic::{Answer, GroupError, Identity, JoinRequest};
use super::consumer::{ConsumerGroupError, Heartbeat, Reply};
use super::payload::Assignment;
use crate::client::ErrorCode;
use crate::ids::{PartitionId, TopicName};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum GroupRequest {
    /// `JoinGroup`.
    Join(JoinRequest),
    /// `SyncGroup`: with everybody's partitions from the leader, else with none.
    Sync { who: Who, assignments: BTreeMap<String, Assignment> },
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
            GroupAnswer::Classic(_) | GroupAnswer::NotCoordinator | GroupAnswer::Unavailable(_) => false,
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
    /// `COORDINATOR_NOT_AVAILABLE` or `COORDINATOR_LOAD_IN_PROGRESS`, from a fault rule.
    Unavailable(ErrorCode),
}

/// What a member says of itself to whoever assigns the partitions (`ConsumerProtocolSubscription`).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Subscription {
    pub topics: Vec<TopicName>,
    /// What it has, or what a sticky assignor is to remember that it had.
    pub owned: Vec<PartitionId>,
    /// The generation that it has that from.
    pub generation: i32,
}
