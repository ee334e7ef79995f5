//! The top-level fields of a client's request. What it says about each partition is in its [`Body`](super::Body).

use super::{InTransaction, TopicId};
use crate::bytes::Bytes;
use crate::client::{IsolationLevel, OffsetAndMetadata};
use crate::command::Acks;
use crate::ids::{GroupId, PartitionId, Rack, RecordId, Tick};
use litemap::LiteMap;
use std::sync::LazyLock;

/// A broker keeps them until it responds. A request only sets the fields of its API.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct RequestFields {
    /// A partition without an entry has [`TopicId::FIRST`].
    pub topic_ids: LiteMap<PartitionId, TopicId>,
    pub acks: Option<Acks>,
    pub transaction: Option<InTransaction>,
    /// If set, the leader adds all of the request's partitions to the transaction at once, and retries until then
    /// while the coordinator is busy. A simulated producer retries by itself.
    pub add_partitions_until: Option<Tick>,
    /// The compressed records of each batch that has any, by the batch's first and last record.
    pub compressed: Vec<((RecordId, RecordId), Bytes)>,
    pub fetch: FetchParams,
    pub group: Option<GroupId>,
    pub offsets: Vec<(PartitionId, OffsetAndMetadata)>,
}

impl RequestFields {
    pub(crate) fn empty() -> &'static RequestFields {
        static EMPTY: LazyLock<RequestFields> = LazyLock::new(RequestFields::default);
        &EMPTY
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct FetchParams {
    pub isolation_level: IsolationLevel,
    pub max_wait_ms: i64,
    pub min_bytes: u64,
    pub max_bytes: u64,
    /// The limit of each partition that isn't in `partitions`.
    pub partition_max_bytes: u64,
    /// Partitions with their own limits, in the order in which they share `max_bytes`.
    pub partitions: Vec<(PartitionId, u64)>,
    /// `client.rack`.
    pub rack: Option<Rack>,
}

impl FetchParams {
    pub(crate) fn max_bytes_of(&self, partition: PartitionId) -> u64 {
        let own = self.partitions.iter().find(|(id, _)| *id == partition);
        own.map_or(self.partition_max_bytes, |(_, bytes)| *bytes)
    }
}
