//! What a producer or a consumer knows about the brokers.

use super::Subject;
use crate::host::Address;
use crate::ids::{BrokerId, Endpoint, LeaderEpoch};
use crate::state::TopicId;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum ClientEvent {
    /// A client was told who leads.
    LeaderLearnt { client: Endpoint, leader: Option<BrokerId>, epoch: LeaderEpoch },
    /// A client's request failed in a way that makes it doubt who leads.
    LeaderDoubted { client: Endpoint },
    /// A client's metadata for this partition catches up with a deletion.
    TopicIdLearned { client: Endpoint, topic_id: TopicId, forgets_leader: bool, needs_refresh: bool },
    /// A client finds nothing at the address that the broker advertises.
    AddressUnreachable { client: Endpoint, broker: BrokerId, address: Address },
}

impl ClientEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::LeaderLearnt { client, .. } | Self::LeaderDoubted { client } => {
                vec![Subject::Leader(*client)]
            }
            Self::TopicIdLearned { client, .. } | Self::AddressUnreachable { client, .. } => {
                vec![Subject::Leader(*client)]
            }
        }
    }
}
