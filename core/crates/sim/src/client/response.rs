//! Responses. A list of results has one for each item of the request, in the same order.

use super::admin::{AdminResponse, AdminResult};
use super::{ApiError, ApiResult, Batch, ErrorCode, NodeId, OffsetAndMetadata, Request, TopicPartition, Uuid};
use crate::ids::{LeaderEpoch, Offset, ProducerId, ProducerIdAndEpoch};
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Response {
    Produce(Vec<ApiResult<AppendInfo>>),
    Fetch(Vec<ApiResult<FetchedPartition>>),
    /// `None` if no record matches the timestamp.
    ListOffsets(Vec<ApiResult<Option<TimestampAndOffset>>>),
    Metadata(ApiResult<ClusterMetadata>),
    OffsetCommit(Vec<ApiResult<()>>),
    OffsetFetch(Vec<ApiResult<FetchedOffsets>>),
    FindCoordinator(Vec<ApiResult<NodeId>>),
    /// After `MEMBER_ID_REQUIRED`, `member_id` is the one to join with.
    JoinGroup {
        member_id: String,
        result: ApiResult<Generation>,
    },
    Heartbeat(ApiResult<()>),
    LeaveGroup(ApiResult<Vec<ApiResult<()>>>),
    SyncGroup(ApiResult<MemberAssignment>),
    InitProducerId(ApiResult<ProducerIdAndEpoch>),
    /// The epoch and its end offset, each −1 if unknown.
    OffsetForLeaderEpoch(Vec<ApiResult<(LeaderEpoch, Offset)>>),
    AddPartitionsToTxn(Vec<ApiResult<()>>),
    AddOffsetsToTxn(ApiResult<()>),
    /// The id and epoch for the next transaction.
    EndTxn(ApiResult<ProducerIdAndEpoch>),
    TxnOffsetCommit(Vec<ApiResult<()>>),
    ConsumerGroupHeartbeat(ApiResult<MemberUpdate>),
    /// Read it with [`AdminApi::read`](super::admin::AdminApi::read).
    Admin {
        first_error: Option<ErrorCode>,
        result: Arc<AdminResult<AdminResponse>>,
    },
}

impl Request {
    /// The response that fails the whole request.
    #[must_use]
    pub fn error_response(&self, error: ApiError) -> Response {
        match self {
            Request::Produce(it) => Response::Produce(vec![Err(error); it.partitions.len()]),
            Request::Fetch(it) => Response::Fetch(vec![Err(error); it.partitions.len()]),
            Request::ListOffsets(it) => Response::ListOffsets(vec![Err(error); it.partitions.len()]),
            Request::OffsetForLeaderEpoch(it) => Response::OffsetForLeaderEpoch(vec![Err(error); it.partitions.len()]),
            Request::AddPartitionsToTxn(it) => Response::AddPartitionsToTxn(vec![Err(error); it.partitions.len()]),
            Request::OffsetCommit(it) => Response::OffsetCommit(vec![Err(error); it.offsets.len()]),
            Request::TxnOffsetCommit(it) => Response::TxnOffsetCommit(vec![Err(error); it.commit.offsets.len()]),
            Request::OffsetFetch(it) => Response::OffsetFetch(vec![Err(error); it.groups.len()]),
            Request::FindCoordinator(it) => Response::FindCoordinator(vec![Err(error); it.keys.len()]),
            Request::Admin(..) => Response::admin(Err(error.into())),
            Request::Metadata(_) => Response::Metadata(Err(error)),
            Request::Heartbeat(_) => Response::Heartbeat(Err(error)),
            Request::LeaveGroup(_) => Response::LeaveGroup(Err(error)),
            Request::SyncGroup(_) => Response::SyncGroup(Err(error)),
            Request::ConsumerGroupHeartbeat(_) => Response::ConsumerGroupHeartbeat(Err(error)),
            Request::InitProducerId(_) => Response::InitProducerId(Err(error)),
            Request::AddOffsetsToTxn(_) => Response::AddOffsetsToTxn(Err(error)),
            Request::EndTxn(_) => Response::EndTxn(Err(error)),
            Request::JoinGroup(it) => {
                Response::JoinGroup { member_id: it.member.member_id.clone(), result: Err(error) }
            }
        }
    }
}

impl Response {
    /// The first error of the request or of one of its items.
    #[must_use]
    pub fn first_error(&self) -> Option<ApiError> {
        fn first<'a, T: 'a>(results: impl IntoIterator<Item = &'a ApiResult<T>>) -> Option<ApiError> {
            results.into_iter().find_map(|result| result.as_ref().err().copied())
        }
        match self {
            Self::Admin { first_error, .. } => first_error.map(ApiError::from),
            Self::Produce(results) => first(results),
            Self::Fetch(results) => first(results),
            Self::ListOffsets(results) => first(results),
            Self::OffsetForLeaderEpoch(results) => first(results),
            Self::FindCoordinator(results) => first(results),
            Self::OffsetCommit(results) | Self::TxnOffsetCommit(results) | Self::AddPartitionsToTxn(results) => {
                first(results)
            }
            Self::OffsetFetch(groups) => first(groups).or(first(groups.iter().flatten().flatten().map(|it| &it.1))),
            Self::Metadata(result) => first([result]).or(first(result.iter().flat_map(|it| &it.topics))),
            Self::JoinGroup { result, .. } => first([result]),
            Self::SyncGroup(result) => first([result]),
            Self::ConsumerGroupHeartbeat(result) => first([result]),
            Self::LeaveGroup(result) => first([result]).or(first(result.iter().flatten())),
            Self::Heartbeat(result) | Self::AddOffsetsToTxn(result) => result.err(),
            Self::InitProducerId(result) | Self::EndTxn(result) => result.err(),
        }
    }
}

/// The cluster as far as the responding broker has replayed its metadata.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClusterMetadata {
    pub cluster_id: Uuid,
    /// Clients can't reach the controllers, so this is a live broker, which forwards their requests.
    pub controller_id: Option<NodeId>,
    /// The unfenced brokers, with their racks.
    pub brokers: Vec<(NodeId, Option<String>)>,
    pub topics: Vec<ApiResult<TopicMetadata>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TopicMetadata {
    pub name: String,
    pub id: Uuid,
    pub is_internal: bool,
    /// By index.
    pub partitions: Vec<PartitionMetadata>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PartitionMetadata {
    pub leader: ApiResult<NodeId>,
    pub leader_epoch: LeaderEpoch,
    pub replicas: Vec<NodeId>,
    pub isr: Vec<NodeId>,
    pub offline_replicas: Vec<NodeId>,
    /// On the wire, only `DescribeTopicPartitions` has these two.
    pub elr: Vec<NodeId>,
    pub last_known_elr: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct AppendInfo {
    pub base_offset: Offset,
    pub log_append_time_ms: Option<i64>,
    pub log_start_offset: Offset,
}

/// What a leader adds to its error when its log has refused a partition's batch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordErrors {
    pub partition: TopicPartition,
    pub log_start_offset: Offset,
    /// The index of each record that is to blame, and why (KIP-467).
    pub records: Vec<(i32, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FetchedPartition {
    pub high_watermark: Offset,
    pub last_stable_offset: Offset,
    pub log_start_offset: Offset,
    pub diverging_epoch: Option<(LeaderEpoch, Offset)>,
    /// Each with its first offset. As in Kafka, the client skips their batches.
    pub aborted_transactions: Vec<(ProducerId, Offset)>,
    pub batches: Vec<Batch>,
    /// If set, there are no batches, and the client should fetch from that broker.
    pub preferred_read_replica: Option<NodeId>,
}

/// An unknown timestamp or epoch is −1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TimestampAndOffset {
    pub timestamp_ms: i64,
    pub offset: Offset,
    pub leader_epoch: LeaderEpoch,
}

/// One group's offsets. `None` where it hasn't committed.
pub type FetchedOffsets = Vec<(TopicPartition, ApiResult<Option<OffsetAndMetadata>>)>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Generation {
    pub generation_id: i32,
    pub protocol_name: String,
    pub leader: String,
    pub skip_assignment: bool,
    /// Empty except for the leader.
    pub members: Vec<JoinedMember>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct JoinedMember {
    pub member_id: String,
    pub group_instance_id: Option<String>,
    pub metadata: Vec<u8>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MemberAssignment {
    pub protocol_name: String,
    pub assignment: Vec<u8>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MemberUpdate {
    pub member_id: String,
    pub member_epoch: i32,
    pub heartbeat_interval_ms: i32,
    /// By topic id. `None` means unchanged.
    pub assignment: Option<Vec<TopicPartition>>,
}
