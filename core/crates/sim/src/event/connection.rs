//! What happens on an external client's connection.

use crate::client::{ApiKey, CloseReason, ConnectionId, Envelope, ResponseEnvelope};
use crate::command::Link;
use crate::ids::{BrokerId, GroupId, MessageId, MessageKind, NameId, PartitionId, ProducerId, Tick};
use crate::state::admin::{ConfigUpdate, DelayedRequest};
use crate::state::connection::Validated;
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
pub struct ConnectionEvent {
    pub connection: ConnectionId,
    pub broker: BrokerId,
    pub kind: ConnectionEventKind,
}

#[derive(Debug, PartialEq, Eq)]
pub enum ConnectionEventKind {
    /// Whatever had this handle before is unloaded.
    NameBound {
        id: NameId,
        name: String,
    },
    Opened,
    RequestSent {
        envelope: Envelope,
        due: Tick,
    },
    RequestRead(ApiKey),
    RequestValidated(MessageId, Validated),
    RequestDelayed(Arc<DelayedRequest>),
    ConfigsChanged(ConfigUpdate),
    /// A changed quota moves a throttled follower's next fetch.
    FetchRescheduled {
        partition: PartitionId,
        follower: BrokerId,
        until: Tick,
    },
    OffsetDeleted {
        group: GroupId,
        partition: PartitionId,
    },
    /// One of the lab's limits has kept a topic from being created on demand. The response has no field for the reason.
    AutoCreationRefused(String),
    /// To a producer without a transactional id.
    ProducerIdIssued(ProducerId),
    /// There is no response with `acks=0`, or if the client has gone.
    RequestCompleted {
        id: MessageId,
        response: Option<(Tick, ResponseEnvelope)>,
    },
    ResponseReceived(ResponseEnvelope),
    /// A stream can't have gaps, so nothing gets through after this.
    MessageLost {
        kind: Option<MessageKind>,
        link: Link,
    },
    /// The broker still reads what was sent before.
    ClosedByClient,
    Closed(CloseReason),
}
