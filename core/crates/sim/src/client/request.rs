//! Requests. Where Kafka nests partitions in topics, these have one flat list.

use super::Batch;
use super::admin::AdminRequest;
use crate::ids::{LeaderEpoch, MessageKind, Offset, ProducerIdAndEpoch};
use std::ops::RangeInclusive;
use std::sync::Arc;

pub type Uuid = [u8; 16];

/// Newer versions of several APIs name a topic by its id.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TopicRef {
    Name(String),
    Id(Uuid),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TopicPartition {
    pub topic: TopicRef,
    pub partition: i32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RequestHeader {
    pub correlation_id: i32,
    /// Some behaviour depends on it, such as who adds a partition to a transaction.
    pub api_version: i16,
}

macro_rules! requests {
    (
        $($name:ident($body:ty) = $key:literal, $versions:expr, $kind:expr;)+
        [admin]
        $($admin:ident = $admin_key:literal, $admin_versions:expr;)+
    ) => {
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub enum Request {
            $($name($body),)+
            Admin(ApiKey, Arc<AdminRequest>),
        }

        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum ApiKey {
            $($name = $key,)+
            $($admin = $admin_key,)+
        }

        impl Request {
            #[must_use]
            pub fn api_key(&self) -> ApiKey {
                match self {
                    $(Request::$name(_) => ApiKey::$name,)+
                    Request::Admin(api_key, _) => *api_key,
                }
            }
        }

        impl ApiKey {
            pub(crate) const ALL: &[ApiKey] = &[$(ApiKey::$name,)+ $(ApiKey::$admin,)+];

            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $(ApiKey::$name => stringify!($name),)+
                    $(ApiKey::$admin => stringify!($admin),)+
                }
            }

            #[must_use]
            pub fn versions(self) -> RangeInclusive<i16> {
                match self {
                    $(ApiKey::$name => $versions,)+
                    $(ApiKey::$admin => $admin_versions,)+
                }
            }

            /// What a script calls such a request, if simulated clients send it too.
            pub(crate) fn message_kind(self) -> Option<MessageKind> {
                match self {
                    $(ApiKey::$name => $kind,)+
                    _ => None,
                }
            }
        }

        $(impl From<$body> for Request {
            fn from(body: $body) -> Self {
                Request::$name(body)
            }
        })+
    };
}

requests! {
    Produce(ProduceRequest) = 0, 3..=13, Some(MessageKind::Produce);
    Fetch(FetchRequest) = 1, 4..=18, Some(MessageKind::Fetch);
    ListOffsets(ListOffsetsRequest) = 2, 1..=11, None;
    Metadata(MetadataRequest) = 3, 0..=13, Some(MessageKind::Metadata);
    OffsetCommit(OffsetCommitRequest) = 8, 2..=10, Some(MessageKind::OffsetCommit);
    OffsetFetch(OffsetFetchRequest) = 9, 1..=10, None;
    FindCoordinator(FindCoordinatorRequest) = 10, 0..=6, None;
    JoinGroup(JoinGroupRequest) = 11, 0..=9, Some(MessageKind::JoinGroup);
    Heartbeat(HeartbeatRequest) = 12, 0..=4, Some(MessageKind::GroupHeartbeat);
    LeaveGroup(LeaveGroupRequest) = 13, 0..=5, Some(MessageKind::LeaveGroup);
    SyncGroup(SyncGroupRequest) = 14, 0..=5, Some(MessageKind::SyncGroup);
    InitProducerId(InitProducerIdRequest) = 22, 0..=5, Some(MessageKind::InitProducerId);
    OffsetForLeaderEpoch(OffsetForLeaderEpochRequest) = 23, 2..=4, Some(MessageKind::OffsetForLeaderEpoch);
    AddPartitionsToTxn(AddPartitionsToTxnRequest) = 24, 0..=3, Some(MessageKind::AddPartitionsToTxn);
    AddOffsetsToTxn(AddOffsetsToTxnRequest) = 25, 0..=4, Some(MessageKind::AddPartitionsToTxn);
    EndTxn(EndTxnRequest) = 26, 0..=5, Some(MessageKind::EndTxn);
    TxnOffsetCommit(TxnOffsetCommitRequest) = 28, 0..=5, Some(MessageKind::TxnOffsetCommit);
    ConsumerGroupHeartbeat(ConsumerGroupHeartbeatRequest) = 68, 0..=1, Some(MessageKind::GroupHeartbeat);

    [admin]
    DescribeGroups = 15, 0..=6;
    ListGroups = 16, 0..=5;
    ApiVersions = 18, 0..=4;
    CreateTopics = 19, 2..=7;
    DeleteTopics = 20, 1..=6;
    DeleteRecords = 21, 0..=2;
    WriteTxnMarkers = 27, 1..=1;
    DescribeAcls = 29, 1..=3;
    CreateAcls = 30, 1..=3;
    DeleteAcls = 31, 1..=3;
    DescribeConfigs = 32, 1..=4;
    AlterConfigs = 33, 0..=2;
    DescribeLogDirs = 35, 1..=5;
    CreatePartitions = 37, 0..=3;
    DeleteGroups = 42, 0..=2;
    ElectLeaders = 43, 0..=2;
    IncrementalAlterConfigs = 44, 0..=1;
    AlterPartitionReassignments = 45, 0..=1;
    ListPartitionReassignments = 46, 0..=0;
    OffsetDelete = 47, 0..=0;
    DescribeClientQuotas = 48, 0..=1;
    DescribeUserScramCredentials = 50, 0..=0;
    DescribeQuorum = 55, 0..=2;
    UpdateFeatures = 57, 0..=2;
    DescribeCluster = 60, 0..=2;
    DescribeProducers = 61, 0..=0;
    DescribeTransactions = 65, 0..=0;
    ListTransactions = 66, 0..=2;
    ConsumerGroupDescribe = 69, 0..=1;
    ListConfigResources = 74, 0..=1;
    DescribeTopicPartitions = 75, 0..=0;
    ShareGroupHeartbeat = 76, 1..=1;
    ShareGroupDescribe = 77, 1..=1;
    ShareFetch = 78, 1..=2;
    ShareAcknowledge = 79, 1..=2;
    DescribeShareGroupOffsets = 90, 0..=1;
    AlterShareGroupOffsets = 91, 0..=0;
    DeleteShareGroupOffsets = 92, 0..=0;
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MetadataRequest {
    /// `None` means all, except for internal topics that have never been written to.
    pub topics: Option<Vec<TopicRef>>,
    /// Has no effect before script version 4.
    pub allow_auto_topic_creation: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FindCoordinatorRequest {
    pub key_type: CoordinatorType,
    pub keys: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CoordinatorType {
    Group,
    Transaction,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ProduceRequest {
    pub transactional_id: Option<String>,
    /// With 0 there is no response, and an error closes the connection.
    pub acks: i16,
    pub timeout_ms: i32,
    pub partitions: Vec<(TopicPartition, Batch)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FetchRequest {
    pub isolation_level: IsolationLevel,
    pub max_wait_ms: i32,
    pub min_bytes: i32,
    pub max_bytes: i32,
    pub partitions: Vec<(TopicPartition, FetchPartition)>,
    /// `client.rack`.
    pub rack_id: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FetchPartition {
    pub fetch_offset: Offset,
    pub current_leader_epoch: Option<LeaderEpoch>,
    pub last_fetched_epoch: Option<LeaderEpoch>,
    pub max_bytes: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ListOffsetsRequest {
    pub isolation_level: IsolationLevel,
    pub partitions: Vec<(TopicPartition, ListOffsetsPartition)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ListOffsetsPartition {
    pub current_leader_epoch: Option<LeaderEpoch>,
    /// Or −1 for the latest offset, −2 for the earliest, and −3 for that of the largest timestamp.
    /// −4 is the earliest local one, −5 the latest in the remote store, and −6 the first that isn't there yet.
    pub timestamp_ms: i64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OffsetForLeaderEpochRequest {
    pub partitions: Vec<(TopicPartition, OffsetForLeaderPartition)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct OffsetForLeaderPartition {
    pub current_leader_epoch: Option<LeaderEpoch>,
    pub leader_epoch: LeaderEpoch,
}

/// A group and a member of it (Kafka: `ConsumerGroupMetadata`).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MemberIdentity {
    pub group_id: String,
    /// Empty for a client that hasn't joined.
    pub member_id: String,
    pub group_instance_id: Option<String>,
    /// −1 for a client that hasn't joined. `JoinGroup` ignores it.
    pub generation_or_epoch: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OffsetCommitRequest {
    pub member: MemberIdentity,
    pub offsets: Vec<(TopicPartition, OffsetAndMetadata)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OffsetFetchRequest {
    /// Each group's partitions, or `None` for all in which it has an offset.
    pub groups: Vec<(MemberIdentity, Option<Vec<TopicPartition>>)>,
    pub require_stable: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct JoinGroupRequest {
    pub member: MemberIdentity,
    pub session_timeout_ms: i32,
    pub rebalance_timeout_ms: i32,
    pub protocol_type: String,
    /// Names and metadata, in order of preference.
    pub protocols: Vec<(String, Vec<u8>)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SyncGroupRequest {
    pub member: MemberIdentity,
    pub protocol_type: Option<String>,
    pub protocol_name: Option<String>,
    /// By member id.
    pub assignments: Vec<(String, Vec<u8>)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HeartbeatRequest {
    pub member: MemberIdentity,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LeaveGroupRequest {
    pub group_id: String,
    /// Each member's id and instance id. An admin client removes a static member by the latter alone.
    pub members: Vec<(String, Option<String>)>,
}

impl LeaveGroupRequest {
    #[must_use]
    pub fn of(member: MemberIdentity) -> Self {
        LeaveGroupRequest { group_id: member.group_id, members: vec![(member.member_id, member.group_instance_id)] }
    }
}

/// `None` means unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConsumerGroupHeartbeatRequest {
    pub member: MemberIdentity,
    pub rebalance_timeout_ms: Option<i32>,
    pub subscribed_topic_names: Option<Vec<String>>,
    pub subscribed_topic_regex: Option<String>,
    pub server_assignor: Option<String>,
    pub owned_partitions: Option<Vec<TopicPartition>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InitProducerIdRequest {
    pub transactional_id: Option<String>,
    pub transaction_timeout_ms: i32,
    pub producer: ProducerIdAndEpoch,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AddPartitionsToTxnRequest {
    pub transactional_id: String,
    pub producer: ProducerIdAndEpoch,
    pub partitions: Vec<TopicPartition>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AddOffsetsToTxnRequest {
    pub transactional_id: String,
    pub producer: ProducerIdAndEpoch,
    pub group_id: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TxnOffsetCommitRequest {
    pub transactional_id: String,
    pub producer: ProducerIdAndEpoch,
    pub commit: OffsetCommitRequest,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct EndTxnRequest {
    pub transactional_id: String,
    pub producer: ProducerIdAndEpoch,
    pub committed: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum IsolationLevel {
    #[default]
    ReadUncommitted,
    ReadCommitted,
}

impl IsolationLevel {
    pub(crate) fn of(reads_committed: bool) -> Self {
        if reads_committed { Self::ReadCommitted } else { Self::ReadUncommitted }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct OffsetAndMetadata {
    pub offset: Offset,
    pub leader_epoch: Option<LeaderEpoch>,
    pub metadata: String,
}

impl OffsetAndMetadata {
    /// Whether it exceeds `offset.metadata.max.bytes`, which Kafka compares with a length in UTF-16.
    pub(crate) fn is_too_large(&self) -> bool {
        self.metadata.encode_utf16().count() > 4_096
    }
}
