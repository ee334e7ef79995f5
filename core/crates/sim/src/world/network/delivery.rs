//! Delivers a message to the handler of its receiver.

use crate::event::{EventKind, NetworkEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind, ProducerIndex};
use crate::world::network::who_leads::LeaderTold;
use crate::world::{Acting, Body, ErrorCode, Message, Part};
use std::sync::Arc;

impl Acting<'_> {
    /// Hands a message that arrived to whoever it is for. On a cut link nothing arrives, nor does what was
    /// chosen to be lost; and nobody is there at a process that is down.
    pub(in crate::world) fn deliver(&mut self, id: MessageId) {
        let Some(travel) = self.world.network.on_the_way.get(&id) else { return };
        let message = Arc::clone(&travel.message);
        self.on(message.partition, |acting| acting.deliver_here(id, message));
    }

    fn deliver_here(&mut self, id: MessageId, message: Arc<Message>) {
        let network = &self.world.network;
        let is_to_be_lost = network.drop_next.contains_key(&(id.kind, id.from, id.to));
        if is_to_be_lost || network.cut.contains_key(&message.link()) {
            self.emit(EventKind::Network(NetworkEvent::MessageDropped { message }));
            return;
        }
        // Metadata can always be had from the bootstrap address.
        if self.world.is_down(id.to) || id.kind != MessageKind::Metadata && !self.try_address(id.from, id.to) {
            self.emit_then(EventKind::Network(NetworkEvent::MessageDropped { message }));
            self.connection_lost(id);
            return;
        }
        if !self.passes_rules(&message) {
            return;
        }
        let request = message.body.request();
        let awaited = request.map_or_else(Vec::new, |request| self.view().awaiting(request));
        let in_vain = request.is_some() && awaited.is_empty();
        let waits_for_room = self.world.waits_for_room(id);
        let travel = self.world.network.on_the_way.get(&id).cloned();
        self.emit_then(EventKind::Network(NetworkEvent::MessageDelivered { message: Arc::clone(&message) }));
        if in_vain {
            return;
        }
        if let Some(travel) = &travel {
            self.learn_topic_ids(travel);
        }
        if let (Endpoint::Broker(broker), None) = (id.to, request) {
            return self.handle_request(broker, &message);
        }
        if let Endpoint::Consumer(consumer) = id.to
            && id.kind != MessageKind::MetadataResponse
        {
            return self.on_consumer_response(consumer, &message);
        }
        match &message.body {
            Body::Parts(parts) if request.is_none() || id.kind == MessageKind::MetadataResponse => {
                self.parts_arrived(id, parts);
            }
            // Who has taken up another part in a partition meanwhile waits for nothing there.
            Body::Parts(parts) => {
                let awaited = parts
                    .iter()
                    .filter(|part| awaited.binary_search(&part.partition).is_ok())
                    .cloned()
                    .collect::<Vec<_>>();
                self.parts_arrived(id, &awaited);
            }
            body => self.arrived(id, body),
        }
        if let Some(producer) = waits_for_room {
            self.send_all_ready_batches(producer);
        }
    }

    fn arrived(&mut self, id: MessageId, body: &Body) {
        match id.to {
            Endpoint::Broker(broker) => self.handle_broker_response(broker, body),
            Endpoint::Controller(controller) => self.arrived_at_controller(controller, id, body),
            Endpoint::Producer(producer) => self.arrived_at_producer(producer, body),
            Endpoint::Consumer(_) => {
                if let Body::MetadataResponse { request, leader, leader_epoch } = *body {
                    self.leaders_told(request, &[(self.partition, leader, leader_epoch)]);
                }
            }
        }
    }

    /// A message about several partitions. Most of them are as several messages that arrive at once.
    fn parts_arrived(&mut self, id: MessageId, parts: &[Part]) {
        match id.kind {
            MessageKind::MetadataResponse => {
                let told = parts.iter().filter_map(|part| match part.body {
                    Body::MetadataResponse { leader, leader_epoch, .. } => Some((part.partition, leader, leader_epoch)),
                    _ => None,
                });
                let told: Vec<LeaderTold> = told.collect();
                if let Some(request) = parts.first().and_then(|part| part.body.request()) {
                    self.leaders_told(request, &told);
                }
            }
            _ => parts.iter().for_each(|part| self.on(part.partition, |acting| acting.arrived(id, &part.body))),
        }
    }

    fn arrived_at_producer(&mut self, producer: ProducerIndex, body: &Body) {
        match body {
            Body::ProduceResponse { request, answer } => {
                self.complete_batch(producer, *request, *answer);
                if matches!(
                    answer,
                    Err(ErrorCode::NotLeaderOrFollower
                        | ErrorCode::UnknownTopicOrPartition
                        | ErrorCode::UnknownTopicId
                        | ErrorCode::KafkaStorageError)
                ) {
                    self.doubt_leader(Endpoint::Producer(producer));
                }
            }
            Body::TransactionResponse { answer, .. } => self.handle_transaction_response(producer, *answer),
            Body::TxnOffsetCommitResponse { answer, .. } => self.handle_txn_offsets_response(producer, *answer),
            Body::MetadataResponse { request, leader, leader_epoch } => {
                self.leaders_told(*request, &[(self.partition, *leader, *leader_epoch)]);
            }
            _ => {}
        }
    }

    fn handle_broker_response(&mut self, broker: BrokerId, body: &Body) {
        match body {
            Body::TransactionResponse { request, answer } => self.coordinator_answered(broker, *request, *answer),
            Body::WriteTxnMarkersResponse { request, id, answer } => {
                self.marker_answered(broker, *request, *id, *answer);
            }
            Body::FetchResponse { request, answer } => self.fetched_by_follower(broker, *request, answer),
            Body::OffsetForLeaderEpochResponse { request, answer } => {
                self.epoch_end_told(broker, *request, *answer);
            }
            Body::BrokerRegistrationResponse { request, answer } => {
                self.registration_answered(broker, *request, *answer);
            }
            Body::BrokerHeartbeatResponse { request, answer } => self.heartbeat_answered(broker, *request, *answer),
            Body::FetchMetadataResponse { request, answer } => self.metadata_fetched(broker, *request, answer),
            Body::AlterPartitionResponse { request, proposal, answer, leader_epoch } => {
                self.alter_partition_answered(broker, *request, *proposal, (*answer, *leader_epoch));
            }
            _ => {}
        }
    }
}
