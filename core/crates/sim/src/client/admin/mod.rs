//! The requests of Kafka's admin client. A list of results has one for each item of the request, in the same order.

mod config_def;
mod filters;
mod request;
mod response;
mod share;

pub use config_def::{
    FOLLOWER_RATE, FOLLOWER_REPLICAS, LEADER_RATE, LEADER_REPLICAS, group_config_names, is_dynamic, parse_config,
};
pub(crate) use config_def::{
    GROUP_CONFIGS, INTERNAL_SEGMENT_BYTES, TOPIC_DEFAULTS, config_defaults, config_kind, is_per_broker, parse_value,
};
pub use filters::{GroupFilter, TransactionFilter};
pub use request::*;
pub use response::*;
pub use share::*;

use super::{ApiError, ApiKey, ErrorCode, Request, Response, TopicPartition, TopicRef};
use crate::ids::Offset;
use std::fmt;
use std::sync::Arc;

/// Unlike an [`ApiError`], its message can name what was wrong.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AdminError {
    pub error: ErrorCode,
    pub message: Option<String>,
}

pub type AdminResult<T> = Result<T, AdminError>;

impl<E: Into<ApiError>> From<E> for AdminError {
    fn from(error: E) -> Self {
        let ApiError { error, message } = error.into();
        AdminError { error, message: message.map(str::to_owned) }
    }
}

impl ErrorCode {
    pub fn because(self, message: impl Into<String>) -> AdminError {
        AdminError { error: self, message: Some(message.into()) }
    }
}

/// Displays as `orders-0`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PartitionName {
    pub topic: String,
    pub partition: i32,
}

impl PartitionName {
    pub fn new(topic: impl Into<String>, partition: i32) -> Self {
        PartitionName { topic: topic.into(), partition }
    }
}

impl fmt::Display for PartitionName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.partition)
    }
}

impl From<&PartitionName> for TopicPartition {
    fn from(name: &PartitionName) -> Self {
        TopicPartition { topic: TopicRef::Name(name.topic.clone()), partition: name.partition }
    }
}

/// Pairs an admin request with its response.
pub trait AdminApi: Clone + Into<Request> {
    type Response;

    /// # Errors
    /// If the whole request failed, or the response is for another API.
    fn read(response: &Response) -> AdminResult<Self::Response>;
}

macro_rules! admin_apis {
    ($($name:ident($request:ty) -> $response:ty;)+) => {
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub enum AdminRequest {
            $($name($request)),+
        }

        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub enum AdminResponse {
            $($name($response)),+
        }

        $(impl From<$request> for Request {
            fn from(request: $request) -> Self {
                Request::Admin(ApiKey::$name, Arc::new(AdminRequest::$name(request)))
            }
        }

        impl AdminApi for $request {
            type Response = $response;

            fn read(response: &Response) -> AdminResult<$response> {
                let Response::Admin { result, .. } = response else { return Err(ErrorCode::InvalidRequest.into()) };
                match (**result).clone()? {
                    AdminResponse::$name(response) => Ok(response),
                    _ => Err(ErrorCode::InvalidRequest.into()),
                }
            }
        })+
    };
}

admin_apis! {
    AlterConfigs(AlterConfigsRequest) -> Vec<AdminResult<()>>;
    AlterPartitionReassignments(AlterPartitionReassignmentsRequest) -> Vec<AdminResult<()>>;
    ApiVersions(ApiVersionsRequest) -> Features;
    ConsumerGroupDescribe(ConsumerGroupDescribeRequest) -> Vec<AdminResult<GroupDescription>>;
    CreateAcls(CreateAclsRequest) -> ();
    CreatePartitions(CreatePartitionsRequest) -> Vec<AdminResult<()>>;
    CreateTopics(CreateTopicsRequest) -> Vec<AdminResult<CreatedTopic>>;
    DeleteAcls(DeleteAclsRequest) -> ();
    DeleteGroups(DeleteGroupsRequest) -> Vec<AdminResult<()>>;
    DeleteRecords(DeleteRecordsRequest) -> Vec<AdminResult<Offset>>;
    DeleteTopics(DeleteTopicsRequest) -> Vec<TopicDeletion>;
    DescribeAcls(DescribeAclsRequest) -> ();
    DescribeClientQuotas(DescribeClientQuotasRequest) -> ();
    DescribeCluster(DescribeClusterRequest) -> ClusterDescription;
    DescribeConfigs(DescribeConfigsRequest) -> Vec<AdminResult<Vec<ConfigEntry>>>;
    DescribeGroups(DescribeGroupsRequest) -> Vec<AdminResult<GroupDescription>>;
    DescribeLogDirs(DescribeLogDirsRequest) -> LogDirDescription;
    DescribeProducers(DescribeProducersRequest) -> Vec<AdminResult<Vec<ActiveProducer>>>;
    DescribeQuorum(DescribeQuorumRequest) -> QuorumDescription;
    DescribeTopicPartitions(DescribeTopicPartitionsRequest) -> Vec<AdminResult<super::TopicMetadata>>;
    DescribeTransactions(DescribeTransactionsRequest) -> Vec<AdminResult<TransactionDescription>>;
    DescribeUserScramCredentials(DescribeUserScramCredentialsRequest) -> ();
    ElectLeaders(ElectLeadersRequest) -> Vec<(PartitionName, AdminResult<()>)>;
    IncrementalAlterConfigs(IncrementalAlterConfigsRequest) -> Vec<AdminResult<()>>;
    ListConfigResources(ListConfigResourcesRequest) -> Vec<ConfigResource>;
    ListGroups(ListGroupsRequest) -> Vec<GroupListing>;
    ListPartitionReassignments(ListPartitionReassignmentsRequest) -> Vec<(PartitionName, Reassignment)>;
    ListTransactions(ListTransactionsRequest) -> Vec<TransactionDescription>;
    OffsetDelete(OffsetDeleteRequest) -> Vec<AdminResult<()>>;
    UpdateFeatures(UpdateFeaturesRequest) -> ();
    WriteTxnMarkers(WriteTxnMarkersRequest) -> ();
    ShareGroupHeartbeat(ShareGroupHeartbeatRequest) -> super::MemberUpdate;
    ShareGroupDescribe(ShareGroupDescribeRequest) -> Vec<AdminResult<GroupDescription>>;
    ShareFetch(ShareFetchRequest) -> ShareResponse;
    ShareAcknowledge(ShareAcknowledgeRequest) -> ShareResponse;
    DescribeShareGroupOffsets(DescribeShareGroupOffsetsRequest) -> Vec<AdminResult<Vec<ShareOffset>>>;
    AlterShareGroupOffsets(AlterShareGroupOffsetsRequest) -> Vec<AdminResult<super::Uuid>>;
    DeleteShareGroupOffsets(DeleteShareGroupOffsetsRequest) -> Vec<AdminResult<super::Uuid>>;
}

impl AdminResponse {
    fn first_error(&self) -> Option<ErrorCode> {
        fn first<'a, T: 'a>(results: impl IntoIterator<Item = &'a AdminResult<T>>) -> Option<ErrorCode> {
            results.into_iter().find_map(|result| Some(result.as_ref().err()?.error))
        }
        match self {
            Self::AlterConfigs(results)
            | Self::AlterPartitionReassignments(results)
            | Self::CreatePartitions(results)
            | Self::DeleteGroups(results)
            | Self::IncrementalAlterConfigs(results)
            | Self::OffsetDelete(results) => first(results),
            Self::ConsumerGroupDescribe(results)
            | Self::DescribeGroups(results)
            | Self::ShareGroupDescribe(results) => first(results),
            Self::AlterShareGroupOffsets(results) | Self::DeleteShareGroupOffsets(results) => first(results),
            Self::DescribeShareGroupOffsets(results) => first(results),
            Self::ShareFetch(it) | Self::ShareAcknowledge(it) => {
                first(it.partitions.iter().flat_map(|it| [&it.acknowledge_result, &it.fetch_result]))
            }
            Self::CreateTopics(results) => first(results),
            Self::DeleteRecords(results) => first(results),
            Self::DeleteTopics(deletions) => first(deletions.iter().map(|deletion| &deletion.result)),
            Self::DescribeConfigs(results) => first(results),
            Self::DescribeProducers(results) => first(results),
            Self::DescribeTopicPartitions(results) => first(results),
            Self::DescribeTransactions(results) => first(results),
            Self::ElectLeaders(results) => first(results.iter().map(|(_, result)| result)),
            _ => None,
        }
    }
}

impl Response {
    pub(crate) fn admin(result: AdminResult<AdminResponse>) -> Self {
        let first_error = result.as_ref().map_or_else(|error| Some(error.error), AdminResponse::first_error);
        Response::Admin { first_error, result: Arc::new(result) }
    }
}
