//! External connections: their limits, their errors and what is sent on them.

use super::{ApiKey, NodeId, RecordErrors, Request, RequestHeader, Response};
use crate::ids::names::DYNAMIC;
use crate::ids::{MessageId, ProducerIndex, RecordId, Tick};
use crate::rules::acknowledge::Acks;
use std::fmt;
use std::ops::Range;
use std::sync::Arc;

pub const CONNECTIONS_PER_BROKER_MAX: usize = 1_000;
/// How many requests and responses a connection's socket buffers hold.
pub const QUEUED_MESSAGES_MAX: usize = 256;
/// Records outlive their client's handle, so all external ones are numbered under this index.
pub const EXTERNAL_PRODUCER: ProducerIndex = ProducerIndex(100);

/// Shared by a served cluster's clients for which no handle is left.
pub const OVERFLOW_CLIENT_ID: &str = "other-clients";

/// The longest string in Kafka's protocol and in a coordinator's records.
pub(crate) const STRING_BYTES_MAX: usize = 32_767;
/// Leaves room for the suffix of a member id.
pub(crate) const CLIENT_ID_BYTES_MAX: usize = STRING_BYTES_MAX - 37;

/// Never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConnectionId(pub(crate) u64);

impl ConnectionId {
    /// In the event that completes a request whose connection has gone.
    pub(crate) const CLOSED: ConnectionId = ConnectionId(u64::MAX);
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ConnectionError {
    UnknownNode(NodeId),
    /// The broker is down, or still starting.
    Refused(NodeId),
    TooManyConnections(NodeId),
    TooManyClients,
    ClientIdTooLong,
    QueueFull,
    Closed,
    /// The run has reached its memory limit, or a custom rule has failed.
    RunStopped,
}

impl fmt::Display for ConnectionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownNode(id) => write!(f, "no broker has node.id {id}"),
            Self::Refused(id) => write!(f, "node {id} is down or still starting"),
            Self::TooManyConnections(id) => {
                write!(f, "node {id} has {CONNECTIONS_PER_BROKER_MAX} connections, which is the limit; close one")
            }
            Self::TooManyClients => write!(
                f,
                "{} client ids are connected, which is the limit; close a client or share an id",
                DYNAMIC.len()
            ),
            Self::ClientIdTooLong => write!(f, "a client id can have at most {CLIENT_ID_BYTES_MAX} bytes"),
            Self::QueueFull => write!(f, "the connection holds {QUEUED_MESSAGES_MAX} messages; wait for a response"),
            Self::Closed => f.write_str("the connection is closed"),
            Self::RunStopped => f.write_str("the run has reached its memory limit, or a custom rule has failed"),
        }
    }
}

impl std::error::Error for ConnectionError {}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CloseReason {
    ByClient,
    BrokerDown,
    /// A `disconnect`, or a lost message.
    Reset,
    /// A produce with `acks=0` has failed.
    ProduceFailed,
}

/// What a [`Gateway`](crate::gateway::Gateway) adds to a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExternalInput(pub(crate) Input);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Input {
    StartClock(Tick),
    Connect { client_id: String, node: NodeId },
    Send(ConnectionId, RequestHeader, Arc<Request>),
    Close(ConnectionId),
}

/// A request from the moment it is sent until the broker responds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Envelope {
    pub header: RequestHeader,
    pub request: Arc<Request>,
    /// What the handlers know it by. Its count is unique among all external requests.
    pub(crate) id: MessageId,
    /// The numbers of its records.
    pub(crate) records: Range<u32>,
}

impl Envelope {
    #[must_use]
    pub fn record_count(&self) -> u32 {
        self.records.end.wrapping_sub(self.records.start)
    }

    /// For a produce request: the id that its first record gets, and its `acks`.
    #[must_use]
    pub fn produces(&self) -> Option<(RecordId, Acks)> {
        let Request::Produce(request) = &*self.request else { return None };
        let acks = match request.acks {
            0 => Acks::None,
            1 => Acks::Leader,
            -1 => Acks::All,
            _ => return None,
        };
        Some((RecordId { producer: EXTERNAL_PRODUCER, count: self.records.start.wrapping_add(1) }, acks))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ResponseEnvelope {
    pub api_key: ApiKey,
    pub correlation_id: i32,
    pub response: Arc<Response>,
    /// Only for `Produce`.
    pub record_errors: Vec<RecordErrors>,
}
