//! Connections between clients and brokers (Kafka: `NetworkClient`, `SocketServer`).
//!
//! A broker doesn't read a connection's next request until it has responded to the last one. A client closes a
//! connection by giving up on its requests, so whatever it sends after that doesn't queue behind them.

use crate::client::CloseReason;
use crate::command::{Acks, Link};
use crate::event::{EventKind, NetworkEvent, ProducerEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind, PartitionId};
use crate::state::{Produced, RequestFields, StoredBatch, UnansweredRequest};
use crate::world::{Acting, ErrorCode, Message, World};
use std::sync::Arc;

/// A client has at most one open connection of each kind to a broker.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Channel {
    Data,
    /// A consumer's second connection, so that heartbeats and commits don't wait behind fetches.
    Coordinator,
}

/// `None` for messages that never queue. Metadata requests are among them, as a client picks an idle broker if it can.
fn channel(request: MessageId) -> Option<(Link, Channel)> {
    let channel = match (request.from, request.kind) {
        (Endpoint::Broker(_) | Endpoint::Controller(_), _) | (_, MessageKind::Metadata) => return None,
        (_, kind) if kind.is_of_group() || kind == MessageKind::OffsetCommit => Channel::Coordinator,
        _ => Channel::Data,
    };
    Some((Link { from: request.from, to: request.to }, channel))
}

pub(in crate::world) fn shares_connection(request: MessageId, other: MessageId) -> bool {
    channel(request).is_some() && channel(request) == channel(other)
}

impl World {
    /// The request that the broker has to respond to before it reads this one.
    #[must_use]
    pub fn queued_behind(&self, request: MessageId) -> Option<MessageId> {
        let own_channel = channel(request)?;
        let connection = self.network.unanswered.get(&request).filter(|it| !it.is_read)?.connection;
        let read = self.network.unanswered.iter().filter(|(_, other)| other.is_read && other.connection == connection);
        read.map(|(id, _)| *id).find(|id| channel(*id) == Some(own_channel))
    }

    /// Puts a client's request on its connection.
    pub(in crate::world) fn track_connection(
        &mut self,
        partition: PartitionId,
        message: &Message,
        fields: Arc<RequestFields>,
    ) {
        let Some(own_channel) = channel(message.id) else { return };
        if fields.acks == Some(Acks::None) {
            return;
        }
        let earlier = || self.network.unanswered.iter().filter(|(id, _)| channel(**id) == Some(own_channel));
        let connection = earlier().map(|(_, other)| other.connection).max().map_or(0, |newest| {
            let mut requests = earlier().filter(|(_, other)| other.connection == newest);
            let is_open = requests.any(|(id, _)| self.partition(partition).awaited_in(*id).is_some());
            if is_open { newest } else { newest + 1 }
        });
        self.network.unanswered.insert(message.id, UnansweredRequest { connection, is_read: false, fields });
    }
}

impl Acting<'_> {
    /// The other requests that a client awaits on this one's connection.
    pub(in crate::world) fn sharing_connection(&self, request: MessageId) -> Vec<MessageId> {
        let Some(own_channel) = channel(request) else { return Vec::new() };
        let mut requests = self.view().requests_on(own_channel.0);
        requests.retain(|other| *other != request && channel(*other) == Some(own_channel));
        requests
    }

    /// With `acks=0`, closing the connection is a broker's only way to report an error. The producer then refreshes
    /// its metadata (`KafkaApis.handleProduceRequest`, `DefaultMetadataUpdater.handleServerDisconnect`).
    pub(in crate::world) fn close_after_error(&mut self, broker: BrokerId, produced: &Produced, error: ErrorCode) {
        self.close_after_rejecting(broker, produced.request, &produced.batch, error);
    }

    pub(in crate::world) fn close_after_rejecting(
        &mut self,
        broker: BrokerId,
        request: MessageId,
        batch: &StoredBatch,
        error: ErrorCode,
    ) {
        let MessageId { kind, from, to, .. } = request;
        if self.world.is_external_client(from) {
            return self.close_connections(CloseReason::ProduceFailed, &|it| it.is_handling(request));
        }
        let Endpoint::Producer(id) = from else { return };
        let trigger = self.trigger;
        self.emit_producer(id, ProducerEvent::RejectedSilently { broker, records: batch.names.clone(), error });
        // Under a manual schedule, the script decides what becomes of each message.
        if self.world.runs_by_itself() {
            let unread =
                self.world.network.on_the_way.iter().filter(|(id, _)| (id.kind, id.from, id.to) == (kind, from, to));
            for message in unread.map(|(_, travel)| Arc::clone(&travel.message)).collect::<Vec<_>>() {
                self.on(message.partition, |acting| {
                    acting.emit(EventKind::Network(NetworkEvent::MessageDropped { message }))
                });
            }
            self.doubt_leader(from);
        }
        self.trigger = trigger;
    }
}
