//! How a message gets its name and its due time.

use crate::command::Link;
use crate::event::{EventKind, NetworkEvent};
use crate::groups::GroupRequest;
use crate::ids::{Endpoint, MessageId, MessageKind, Tick};
use crate::random::{Purpose, draw};
use crate::rules::quorum_voting::QuorumMessage;
use crate::world::{Acting, Body, Message, Part, handlers};
use std::sync::Arc;

impl Acting<'_> {
    /// Sends a message. Its name is its place among those of its kind on its link. If it was said that the next of
    /// these is lost, this one is.
    pub(in crate::world) fn send(&mut self, from: Endpoint, to: Endpoint, body: Body, routine: bool) {
        if self.world.is_external_client(to) {
            return (handlers::external().respond)(self, body);
        }
        let (body, routine) = self.with_injected_error(&body).map_or((body, routine), |failed| (failed, false));
        let kind = kind_of(&body);
        let count = self.world.network.next_count(kind, from, to);
        let id = MessageId { kind, from, to, count };
        let due = self.due(Link { from, to }, id);
        // An answer is about what was asked, whichever partition the handler works on.
        let asked = body.request().and_then(|request| self.view().awaited_in(request));
        let partition = asked.unwrap_or(self.partition);
        let mut message = Message { id, partition, body, routine, fields: None };
        message.fields = self.world.fields_for(&message).map(Arc::new);
        let message = Arc::new(message);
        let is_lost = self.world.network.drop_next.contains_key(&(kind, from, to));
        self.emit(EventKind::Network(NetworkEvent::MessageSent { message: Arc::clone(&message), due }));
        if is_lost {
            self.emit(EventKind::Network(NetworkEvent::MessageDropped { message }));
        }
    }

    /// Sends what there is to say of several partitions as one message; of one, as if there were no others.
    pub(in crate::world) fn send_parts(&mut self, from: Endpoint, to: Endpoint, mut parts: Vec<(Part, bool)>) {
        let routine = parts.iter().all(|(_, routine)| *routine);
        if parts.len() > 1 {
            let mut parts: Vec<Part> = parts.into_iter().map(|(part, _)| part).collect();
            parts.shrink_to_fit();
            self.send(from, to, Body::Parts(parts), routine);
        } else if let Some((Part { partition, body }, _)) = parts.pop() {
            self.on(partition, |acting| acting.send(from, to, body, routine));
        }
    }

    /// Latency and jitter; never before an earlier message of the same link, which is one TCP connection.
    pub(in crate::world) fn due(&self, link: Link, id: MessageId) -> Tick {
        let network = &self.world.network;
        let latency_ms = network.links.get(&link).copied().unwrap_or(network.latency_ms);
        let jitter_ms = draw(
            self.world.seed,
            number_of(id),
            Purpose::Jitter,
            u64::from(id.count),
            u64::from(network.jitter_ms) + 1,
        );
        let disk_ms = match (id.kind, id.to) {
            // What is to be written waits for the disk.
            (MessageKind::Produce, Endpoint::Broker(broker)) => {
                self.view().broker(broker).map_or(0, |broker| broker.disk.slow_ms)
            }
            _ => 0,
        };
        // What a broker tells itself takes no time.
        let latency_ms = if link.from == link.to { 0 } else { latency_ms }.max(self.min_latency_ms(id));
        let late_ms = i64::from(latency_ms) + i64::from(disk_ms) + i64::try_from(jitter_ms).unwrap_or(0);
        let due = self.world.tick.plus_ms(late_ms);
        // A postponed loop's message counts as not yet sent.
        let sent = network.on_the_way.values().filter(|other| other.sent <= self.world.tick);
        let before = sent.filter(|other| other.message.link() == link);
        before.map(|other| other.due).fold(due, Tick::max)
    }
}

fn kind_of(body: &Body) -> MessageKind {
    match body {
        Body::Parts(parts) => parts.first().map_or(MessageKind::Metadata, |part| kind_of(&part.body)),
        Body::Produce { .. } => MessageKind::Produce,
        Body::ProduceResponse { .. } => MessageKind::ProduceResponse,
        Body::Fetch { .. } => MessageKind::Fetch,
        Body::FetchResponse { .. } => MessageKind::FetchResponse,
        Body::OffsetCommit { .. } => MessageKind::OffsetCommit,
        Body::OffsetCommitResponse { .. } => MessageKind::OffsetCommitResponse,
        Body::OffsetForLeaderEpoch { .. } => MessageKind::OffsetForLeaderEpoch,
        Body::OffsetForLeaderEpochResponse { .. } => MessageKind::OffsetForLeaderEpochResponse,
        Body::Group { said, .. } => match **said {
            GroupRequest::Join(_) => MessageKind::JoinGroup,
            GroupRequest::Sync { .. } => MessageKind::SyncGroup,
            GroupRequest::Heartbeat(_) | GroupRequest::Consumer(_) => MessageKind::GroupHeartbeat,
            GroupRequest::Leave(_) => MessageKind::LeaveGroup,
        },
        Body::GroupResponse { request, .. } => match request.kind {
            MessageKind::JoinGroup => MessageKind::JoinGroupResponse,
            MessageKind::SyncGroup => MessageKind::SyncGroupResponse,
            MessageKind::LeaveGroup => MessageKind::LeaveGroupResponse,
            _ => MessageKind::GroupHeartbeatResponse,
        },
        Body::Transaction { said, .. } => said.kind(),
        Body::TransactionResponse { request, .. } => match request.kind {
            MessageKind::InitProducerId => MessageKind::InitProducerIdResponse,
            MessageKind::EndTxn => MessageKind::EndTxnResponse,
            _ => MessageKind::AddPartitionsToTxnResponse,
        },
        Body::WriteTxnMarkers { .. } => MessageKind::WriteTxnMarkers,
        Body::WriteTxnMarkersResponse { .. } => MessageKind::WriteTxnMarkersResponse,
        Body::TxnOffsetCommit { .. } => MessageKind::TxnOffsetCommit,
        Body::TxnOffsetCommitResponse { .. } => MessageKind::TxnOffsetCommitResponse,
        Body::ShareAcknowledge { .. } => MessageKind::ShareAcknowledge,
        Body::ShareAcknowledgeResponse { .. } => MessageKind::ShareAcknowledgeResponse,
        Body::ShareFetchResponse { .. } => MessageKind::ShareFetchResponse,
        Body::Metadata => MessageKind::Metadata,
        Body::MetadataResponse { .. } => MessageKind::MetadataResponse,
        Body::BrokerRegistration { .. } => MessageKind::BrokerRegistration,
        Body::BrokerRegistrationResponse { .. } => MessageKind::BrokerRegistrationResponse,
        Body::BrokerHeartbeat { .. } => MessageKind::BrokerHeartbeat,
        Body::BrokerHeartbeatResponse { .. } => MessageKind::BrokerHeartbeatResponse,
        Body::FetchMetadata { .. } => MessageKind::FetchMetadata,
        Body::FetchMetadataResponse { .. } => MessageKind::FetchMetadataResponse,
        Body::AlterPartition { .. } => MessageKind::AlterPartition,
        Body::AlterPartitionResponse { .. } => MessageKind::AlterPartitionResponse,
        Body::FetchQuorum(_) => MessageKind::FetchMetadata,
        Body::FetchQuorumResponse { .. } => MessageKind::FetchMetadataResponse,
        Body::Quorum(said) => match **said {
            QuorumMessage::Vote { .. } => MessageKind::Vote,
            QuorumMessage::VoteResponse { .. } => MessageKind::VoteResponse,
            QuorumMessage::BeginQuorumEpoch { .. } => MessageKind::BeginQuorumEpoch,
            QuorumMessage::EndQuorumEpoch { .. } => MessageKind::EndQuorumEpoch,
            QuorumMessage::EndQuorumEpochResponse { .. } => MessageKind::EndQuorumEpochResponse,
        },
    }
}

/// Who draws: the message's kind and ends, without its count.
fn number_of(id: MessageId) -> u64 {
    let end = |endpoint: Endpoint| match endpoint {
        Endpoint::Broker(id) => u64::from(id.0),
        Endpoint::Producer(id) => 0x100 + u64::from(id.0),
        Endpoint::Consumer(id) => 0x200 + u64::from(id.0),
        Endpoint::Controller(id) => 0x300 + u64::from(id.0),
    };
    let kind = MessageKind::ALL.iter().position(|kind| *kind == id.kind).and_then(|at| u64::try_from(at).ok());
    let kind = kind.unwrap_or(0);
    (kind << 32) | (end(id.from) << 16) | end(id.to)
}
