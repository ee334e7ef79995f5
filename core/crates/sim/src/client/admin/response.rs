//! The contents of admin responses.

use super::{AdminResult, PartitionName};
use crate::client::{NodeId, Uuid};
use crate::ids::{Offset, ProducerIdAndEpoch, Tick};
use crate::settings::value::Kind;
use crate::transactions::TransactionState;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CreatedTopic {
    pub id: Uuid,
    pub num_partitions: i32,
    pub replication_factor: i16,
    pub configs: Vec<ConfigEntry>,
}

/// In order of precedence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ConfigSource {
    DynamicTopic,
    DynamicGroup,
    DynamicBroker,
    DynamicDefaultBroker,
    StaticBroker,
    Default,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConfigEntry {
    pub name: String,
    pub value: Option<String>,
    pub kind: Option<Kind>,
    pub is_read_only: bool,
    /// Every place that sets it, in order of precedence.
    pub synonyms: Vec<ConfigSynonym>,
}

impl ConfigEntry {
    /// A setting that a broker doesn't know could be a plug-in's password, so its value isn't shown.
    #[must_use]
    pub fn is_sensitive(&self) -> bool {
        self.kind.is_none()
    }

    #[must_use]
    pub fn source(&self) -> ConfigSource {
        self.synonyms.first().map_or(ConfigSource::Default, |synonym| synonym.source)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConfigSynonym {
    pub source: ConfigSource,
    pub name: String,
    pub value: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reassignment {
    pub replicas: Vec<NodeId>,
    pub adding: Vec<NodeId>,
    pub removing: Vec<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GroupListing {
    pub group_id: String,
    pub is_classic: bool,
    /// Empty for a group that has only committed offsets.
    pub protocol_type: String,
    /// Kafka's name for it, such as `Stable`.
    pub state: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GroupDescription {
    pub listing: GroupListing,
    /// Empty unless a classic group is stable.
    pub assignor: String,
    /// The epochs of the group and of its target assignment. A classic group has none.
    pub epochs: Option<(i32, i32)>,
    pub members: Vec<MemberDescription>,
    /// The names and ids of the assigned topics.
    pub topic_ids: Vec<(String, Uuid)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct MemberDescription {
    pub member_id: String,
    pub group_instance_id: Option<String>,
    pub client_id: String,
    pub is_classic: bool,
    pub assignment: Vec<PartitionName>,
    /// These four are only set in a group of the consumer protocol.
    pub epoch: Option<i32>,
    pub subscribed_topics: Vec<String>,
    pub subscribed_pattern: Option<String>,
    pub target_assignment: Vec<PartitionName>,
    /// Only set in a stable classic group.
    pub metadata_bytes: Vec<u8>,
    /// Only set in a classic group.
    pub assignment_bytes: Vec<u8>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TransactionDescription {
    pub transactional_id: String,
    pub producer: ProducerIdAndEpoch,
    pub state: TransactionState,
    pub timeout_ms: i32,
    pub start_time: Option<Tick>,
    pub partitions: Vec<PartitionName>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ActiveProducer {
    pub producer: ProducerIdAndEpoch,
    pub coordinator_epoch: i32,
    pub last_sequence: i32,
    pub last_timestamp_ms: i64,
    pub transaction_start_offset: Option<Offset>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClusterDescription {
    pub cluster_id: Uuid,
    /// As in [`ClusterMetadata`](crate::client::ClusterMetadata).
    pub controller_id: Option<NodeId>,
    pub fenced_brokers: Vec<(NodeId, Option<String>)>,
    /// The unfenced brokers, with their racks.
    pub brokers: Vec<(NodeId, Option<String>)>,
}

/// The one log folder that every broker reports.
pub const LOG_DIR: &str = "/var/lib/kafka/data";

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LogDirDescription {
    pub total_bytes: u64,
    pub usable_bytes: u64,
    pub replicas: Vec<ReplicaSize>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReplicaSize {
    pub partition: PartitionName,
    pub size_bytes: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct QuorumDescription {
    pub leader_id: NodeId,
    pub leader_epoch: i32,
    pub high_watermark: Offset,
    pub voters: Vec<QuorumReplica>,
    pub observers: Vec<QuorumReplica>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct QuorumReplica {
    pub id: NodeId,
    pub directory_id: Uuid,
    pub log_end_offset: Option<Offset>,
    pub last_fetch: Option<Tick>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Features {
    pub epoch: i64,
    pub features: Vec<Feature>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Feature {
    pub name: &'static str,
    pub min_version: i16,
    pub max_version: i16,
    pub finalized_level: i16,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TopicDeletion {
    /// Its name and id, if it was looked up and found.
    pub topic: Option<(String, Uuid)>,
    pub result: AdminResult<()>,
}
