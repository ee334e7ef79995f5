//! The open connections of external clients.

use super::RequestFields;
use super::admin::DelayedRequest;
use crate::client::{ApiResult, ConnectionId, Envelope, ResponseEnvelope};
use crate::command::Link;
use crate::ids::{BrokerId, MessageId, PartitionId, ProducerIndex, Tick};
use litemap::LiteMap;
use std::collections::VecDeque;
use std::sync::Arc;

/// What a broker keeps about a request that it has passed to a handler.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Validated {
    /// For each partition in the request: its id, or why it wasn't passed on.
    pub(crate) partitions: Vec<ApiResult<PartitionId>>,
    pub(crate) fields: Option<Arc<RequestFields>>,
}

impl Validated {
    /// For each partition in the request: its id, if it was passed on.
    pub fn partitions(&self) -> impl Iterator<Item = Option<PartitionId>> {
        self.partitions.iter().map(|id| id.ok())
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Connections {
    pub open: LiteMap<ConnectionId, Arc<Connection>>,
    pub next_connection: u64,
    pub next_request: u32,
    pub next_record: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Connection {
    /// Each client id is a producer's index, whether that client writes or reads.
    pub client: ProducerIndex,
    pub broker: BrokerId,
    /// Both queues have arrival times, but only their first message can arrive.
    pub requests: VecDeque<(Tick, Envelope)>,
    /// Each with the request that it answers.
    pub responses: VecDeque<(Tick, MessageId, ResponseEnvelope)>,
    /// The broker reads no further until it has completed this.
    pub in_progress: Option<(Envelope, Vec<ApiResult<PartitionId>>)>,
    /// What the request in progress waits for, if it is an admin request.
    pub delayed: Option<Arc<DelayedRequest>>,
    pub is_closed_by_client: bool,
    pub has_lost_message: bool,
}

impl Connection {
    pub(crate) fn is_handling(&self, request: MessageId) -> bool {
        self.in_progress.as_ref().is_some_and(|(envelope, _)| envelope.id == request)
    }

    pub(crate) fn link(&self) -> Link {
        Link { from: self.client.into(), to: self.broker.into() }
    }
}
