//! Admin requests. Those that list things have no filters, because the caller can apply them.

use super::PartitionName;
use crate::client::{NodeId, TopicRef};
use crate::ids::{Offset, ProducerIdAndEpoch};
use crate::rules::unasked_election::ElectionType;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CreateTopicsRequest {
    pub topics: Vec<NewTopic>,
    pub validate_only: bool,
    pub timeout_ms: i32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NewTopic {
    pub name: String,
    pub num_partitions: Option<i32>,
    pub replication_factor: Option<i16>,
    /// Each partition's replicas, instead of the two counts.
    pub assignments: Option<Vec<Vec<NodeId>>>,
    pub configs: Vec<(String, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CreatePartitionsRequest {
    pub topics: Vec<NewPartitions>,
    pub validate_only: bool,
    pub timeout_ms: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewPartitions {
    pub topic: String,
    pub total_count: i32,
    /// For the added partitions only.
    pub assignments: Option<Vec<Vec<NodeId>>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DeleteTopicsRequest {
    pub topics: Vec<TopicRef>,
    pub timeout_ms: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeTopicPartitionsRequest {
    /// `None` means all, except for internal topics that have never been written to.
    pub topics: Option<Vec<String>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DeleteRecordsRequest {
    /// The new log start offsets, where −1 means the high watermark.
    pub partitions: Vec<(PartitionName, Offset)>,
    pub timeout_ms: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ConfigResource {
    Topic(String),
    Broker(NodeId),
    BrokerDefaults,
    Group(String),
}

/// Lists the topics, the live brokers and the groups that have settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ListConfigResourcesRequest;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeConfigsRequest {
    pub resources: Vec<ConfigResource>,
}

/// Replaces all of a resource's settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AlterConfigsRequest {
    pub resources: Vec<(ConfigResource, Vec<(String, String)>)>,
    pub validate_only: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct IncrementalAlterConfigsRequest {
    pub resources: Vec<(ConfigResource, Vec<(String, ConfigOp)>)>,
    pub validate_only: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ConfigOp {
    Set(String),
    Delete,
    Append(String),
    Subtract(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ElectLeadersRequest {
    pub election_type: ElectionType,
    /// `None` means all. Kafka then omits those that need no election, which is left to the caller.
    pub partitions: Option<Vec<PartitionName>>,
    pub timeout_ms: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AlterPartitionReassignmentsRequest {
    /// The target replicas, or `None` to cancel.
    pub partitions: Vec<(PartitionName, Option<Vec<NodeId>>)>,
    pub allow_replication_factor_change: bool,
    pub timeout_ms: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ListPartitionReassignmentsRequest {
    pub timeout_ms: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ListGroupsRequest;

/// For classic groups.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeGroupsRequest {
    pub groups: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConsumerGroupDescribeRequest {
    pub groups: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DeleteGroupsRequest {
    pub groups: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OffsetDeleteRequest {
    pub group_id: String,
    pub partitions: Vec<PartitionName>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ListTransactionsRequest;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeTransactionsRequest {
    pub transactional_ids: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeProducersRequest {
    pub partitions: Vec<PartitionName>,
}

/// Aborts a transaction in one partition, which is all that an admin client uses this API for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WriteTxnMarkersRequest {
    pub partition: PartitionName,
    pub producer: ProducerIdAndEpoch,
    pub coordinator_epoch: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeClusterRequest;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeLogDirsRequest;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeQuorumRequest;

/// The response only has the features. [`ApiKey::versions`](crate::client::ApiKey::versions) has the rest.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ApiVersionsRequest;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct UpdateFeaturesRequest {
    pub levels: Vec<(String, i16)>,
    pub allow_downgrade: bool,
    pub validate_only: bool,
    pub timeout_ms: i32,
}

/// The three requests about ACLs fail as they do without an authorizer, whatever they ask for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeAclsRequest;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CreateAclsRequest;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DeleteAclsRequest;

/// There are never any.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeClientQuotasRequest;

/// There are never any.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DescribeUserScramCredentialsRequest;
