//! What admin requests add to a world.

use super::{ClusterConfig, TopicId};
use crate::client::admin::AdminResponse;
use crate::ids::{BrokerId, ControllerId, LeaderEpoch, Offset, PartitionId, Tick, TopicName};
use rpds::RedBlackTreeMapSync;
use std::collections::BTreeMap;
use std::sync::Arc;

/// An admin request that a broker can't answer yet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DelayedRequest {
    pub(crate) awaited: Awaited,
    pub(crate) deadline: Tick,
    /// `None` until the request has been handled.
    pub(crate) response: Option<AdminResponse>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Awaited {
    /// An active controller that the broker can reach.
    Controller {
        since: Tick,
    },
    MetadataCommit {
        controller: ControllerId,
        epoch: LeaderEpoch,
        end: Offset,
    },
    HighWatermarks(Vec<(PartitionId, Offset)>),
    /// The log start offsets of all live replicas.
    LowWatermarks(Vec<(PartitionId, Offset)>),
}

pub(crate) type ConfigMap = BTreeMap<String, String>;

/// Which settings were set, and where. A `MetadataRecord` only carries a topic's effective values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct DynamicConfigs {
    /// What the script's `cluster` line changed from Kafka's defaults.
    pub static_broker: ConfigMap,
    pub broker_defaults: ConfigMap,
    pub brokers: BTreeMap<BrokerId, ConfigMap>,
    pub topics: RedBlackTreeMapSync<TopicName, (TopicId, ConfigMap)>,
}

/// The cluster's configuration after a change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConfigUpdate(pub(crate) Arc<ClusterConfig>);
