//! What a group coordinator does.

use super::Subject;
use crate::groups::{Coordinated, GroupTurn};
use crate::ids::{BrokerId, Endpoint, GroupId, GroupIndex, Offset, Tick, TopicName};
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum GroupEvent {
    /// The coordinator has heard of a member, or missed one; from here on it has the group like this.
    GroupTurned { broker: BrokerId, group: GroupIndex, turn: GroupTurn, coordinated: Arc<Coordinated> },
    /// The coordinator has stored a committed offset. It has no sender if a transaction's marker made it count.
    OffsetCommitted { broker: BrokerId, group: GroupId, offset: Offset, sender: Option<Endpoint> },
    /// The coordinator forgets a committed offset: it is older than `offsets.retention.minutes`.
    OffsetExpired { broker: BrokerId, group: GroupId, offset: Offset },
    /// A coordinator has taken a group over, and its log says something else of a committed offset than was known.
    OffsetLoaded {
        broker: BrokerId,
        group: GroupId,
        /// With the time of the commit.
        committed: Option<(Offset, Tick)>,
    },
    /// A coordinator can't write to this partition of its internal topic. Reported once for each ISR.
    CoordinatorBelowMinIsr { broker: BrokerId, topic: TopicName, isr: usize, min_isr: usize },
}

impl GroupEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::OffsetCommitted { sender: Some(Endpoint::Consumer(consumer)), .. } => {
                vec![Subject::CommittedOffset(*consumer)]
            }
            Self::OffsetCommitted { group, .. }
            | Self::OffsetExpired { group, .. }
            | Self::OffsetLoaded { group, .. } => match group {
                GroupId::Alone(consumer) => vec![Subject::CommittedOffset(*consumer)],
                GroupId::Named(group) => vec![Subject::Group(*group)],
            },
            Self::GroupTurned { group, .. } => vec![Subject::Group(*group)],
            Self::CoordinatorBelowMinIsr { broker, .. } => vec![Subject::Waiting(*broker)],
        }
    }
}
