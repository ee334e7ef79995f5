//! What a reader can point at in a cluster.

use super::Entity;
use crate::ids::{BrokerId, PartitionId};

/// What a menu belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Target {
    Cluster,
    NewBroker,
    NewTopic,
    NewProducer,
    NewGroup,
    Entity(Entity),
    RemoteStore,
    /// On a broker's disk or, without one, in the remote store.
    Segment {
        partition: PartitionId,
        broker: Option<BrokerId>,
        base: i64,
    },
}
