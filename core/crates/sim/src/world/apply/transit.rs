//! Messages in a world that changes: who sent one remembers it, who is answered waits no more. What
//! `apply` calls.

use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind, PartitionId, ProducerIndex, Tick};
use crate::state::{Asked, Asking, OnTheWay, RequestFields, Transacting};
use crate::world::{Body, Message, World};
use std::sync::Arc;

impl World {
    fn at_transacting(&mut self, id: ProducerIndex, change: impl FnOnce(&mut Transacting)) {
        self.at_producer(id, |at| {
            if let Some(transacting) = &mut at.transacting {
                change(Arc::make_mut(transacting));
            }
        });
    }

    /// The message is on its way; whoever sent it remembers so.
    pub(in crate::world) fn send(&mut self, partition: PartitionId, message: &Arc<Message>, due: Tick) {
        let id = message.id;
        let sent = self.tick;
        self.network.counts.insert((id.kind, id.from, id.to), id.count);
        if let Some(fields) = &message.fields {
            self.track_connection(partition, message, Arc::clone(fields));
        }
        let topic_ids = self.topic_ids_in(id);
        self.network.on_the_way.insert(id, OnTheWay { message: Arc::clone(message), sent, due, topic_ids });
        let asked = Asked { request: id, give_up: sent.plus_ms(self.patience_ms(id)) };
        if let Endpoint::Consumer(consumer) = id.from
            && id.kind != MessageKind::Metadata
        {
            return self.consumer_request_sent(consumer, message, asked);
        }
        self.on_parts(partition, message, |world, partition, body| match body.request() {
            Some(request) => world.no_longer_waits(partition, request),
            None => world.remember_request(partition, id, body, asked),
        });
        if let Some(request) = message.body.request() {
            self.network.unanswered.remove(&request);
        }
    }

    /// Takes each part of a message where it belongs.
    fn on_parts(
        &mut self,
        partition: PartitionId,
        message: &Message,
        mut take: impl FnMut(&mut World, PartitionId, &Body),
    ) {
        let Body::Parts(parts) = &message.body else { return take(self, partition, &message.body) };
        for part in parts {
            take(self, part.partition, &part.body);
        }
    }

    fn remember_request(&mut self, partition: PartitionId, id: MessageId, body: &Body, asked: Asked) {
        let sent = self.tick;
        match (body, id.from) {
            (Body::Produce { batch, .. }, Endpoint::Producer(producer)) => {
                self.at_accumulator(producer, |accumulator| accumulator.drain(partition, asked, batch));
            }
            (Body::Metadata, client) => {
                let after = |other: &BrokerId| Endpoint::Broker(*other) > id.to;
                let max_age_ms = self.metadata_max_age_ms(client);
                let next = self.brokers.keys().copied().find(after).unwrap_or(BrokerId(1));
                self.at_client(partition, client, |known| {
                    (known.asks, known.next) = (Asking::Asked(asked), next);
                    if known.answered.plus_ms(max_age_ms) <= sent {
                        known.in_vain = 0;
                    }
                });
            }
            (Body::Transaction { .. } | Body::TxnOffsetCommit { .. }, Endpoint::Producer(producer)) => {
                self.at_transacting(producer, |at| at.asking = Asking::Asked(asked));
            }
            (Body::Transaction { .. }, Endpoint::Broker(broker)) => self.at_leader(partition, broker, |at| {
                let unasked = at.held.iter_mut().rfind(|held| held.asked.is_none());
                unasked.into_iter().for_each(|held| Arc::make_mut(held).asked = Some(asked));
            }),
            (Body::WriteTxnMarkers { id: transactional_id, .. }, Endpoint::Broker(broker)) => {
                self.at_broker(broker, |at| {
                    let known = at.transactions.get_mut(transactional_id).map(Arc::make_mut);
                    known.into_iter().for_each(|at| _ = at.markers.insert(partition, Asking::Asked(asked)));
                });
            }
            (body, Endpoint::Broker(broker)) => {
                self.at_asking(partition, broker, id.kind, |asking| *asking = Asking::Asked(asked));
                if let Body::Fetch { offset, .. } = body {
                    self.at_follower(partition, broker, |at| at.last_asked = Some(*offset));
                }
            }
            (Body::FetchQuorum(_), Endpoint::Controller(controller)) => {
                self.at_controller(controller, |at| at.fetch = Asking::Asked(asked));
            }
            (_, Endpoint::Producer(_) | Endpoint::Consumer(_) | Endpoint::Controller(_)) => {}
        }
    }

    /// The request has its answer.
    fn no_longer_waits(&mut self, partition: PartitionId, request: MessageId) {
        match request.to {
            Endpoint::Broker(broker) => {
                // A commit waits where its record is, and its answer is about the partition that was read.
                let waits_there = request.kind == MessageKind::OffsetCommit || request.kind.is_of_group();
                let group = waits_there.then(|| self.request_fields(request).group).flatten();
                let partition = group.and_then(|group| self.partition_of_group(group)).unwrap_or(partition);
                self.at_broker(broker, |at| at.answered.retain(|part| part.request != request));
                self.at_leader(partition, broker, |at| at.waiting.retain(|waiting| waiting.request != request));
            }
            Endpoint::Controller(controller) => {
                self.at_controller(controller, |at| at.waiting.retain(|waiting| waiting.request != request));
            }
            Endpoint::Producer(_) | Endpoint::Consumer(_) => {}
        }
    }

    /// The message is there; an answer ends the waiting for it.
    pub(in crate::world) fn arrive(&mut self, partition: PartitionId, message: &Message) {
        self.network.forget(message.id);
        if let Some(request) = self.network.unanswered.get_mut(&message.id) {
            request.is_read = true;
        }
        if message.id.kind == MessageKind::OffsetCommit && !self.has_offsets_topic() {
            self.store_committed_epochs(message.id);
        }
        if message.id.kind == MessageKind::MetadataResponse {
            self.forget_lost_leaders(message);
        }
        if let (MessageKind::MetadataResponse, Endpoint::Producer(producer)) = (message.id.kind, message.id.to) {
            self.update_topics(producer, message);
        }
        if let Endpoint::Consumer(consumer) = message.id.to
            && message.id.kind != MessageKind::MetadataResponse
        {
            return self.consumer_response_arrived(consumer, message);
        }
        self.on_parts(partition, message, |world, partition, body| {
            if let Some(request) = body.request().filter(|request| request.kind != MessageKind::Produce) {
                world.forget_request(partition, request, Asking::Idle, false);
            }
        });
    }

    fn store_committed_epochs(&mut self, request: MessageId) {
        let RequestFields { group: Some(group), offsets, .. } = self.request_fields(request).clone() else { return };
        for (partition, commit) in offsets {
            self.partition_mut(partition).committed_epochs.insert(group, (commit.offset, commit.leader_epoch));
        }
    }

    pub(in crate::world) fn give_up(&mut self, partition: PartitionId, request: MessageId, retry_at: Tick) {
        for partition in self.partition(partition).awaiting(request) {
            self.forget_request(partition, request, Asking::BackOff { until: retry_at }, false);
        }
        if let Endpoint::Consumer(consumer) = request.from {
            self.consumer_request_failed(consumer, request, retry_at);
        }
    }

    /// Nobody waits for the answer any more. `after_answer`: it has come, and this is what comes of it.
    pub(in crate::world) fn forget_request(
        &mut self,
        partition: PartitionId,
        request: MessageId,
        then: Asking,
        after_answer: bool,
    ) {
        let now = self.tick;
        let over = |asking: &Asking| asking.waits_for(request) || after_answer && *asking == Asking::Idle;
        match request.from {
            Endpoint::Broker(broker) if request.kind == MessageKind::WriteTxnMarkers => {
                self.at_broker(broker, |at| {
                    for (_, known) in at.transactions.iter_mut() {
                        let markers = Arc::make_mut(known).markers.iter_mut();
                        let meant = |(target, asking): &(&PartitionId, &mut Asking)| {
                            asking.waits_for(request) || after_answer && **target == partition && over(asking)
                        };
                        markers.filter(meant).for_each(|(_, asking)| *asking = then);
                    }
                });
            }
            Endpoint::Producer(producer)
                if request.kind.is_of_transaction() || request.kind == MessageKind::TxnOffsetCommit =>
            {
                self.at_transacting(producer, |at| {
                    if over(&at.asking) {
                        at.asking = then;
                    }
                });
            }
            Endpoint::Broker(broker) => self.at_asking(partition, broker, request.kind, |asking| {
                if over(asking) {
                    *asking = then;
                }
            }),
            Endpoint::Consumer(_) if request.kind != MessageKind::Metadata => {}
            Endpoint::Controller(controller) => self.at_controller(controller, |at| {
                if over(&at.fetch) {
                    at.fetch = then;
                }
            }),
            client => self.at_client(partition, client, |known| {
                if request.kind == MessageKind::Metadata && over(&known.asks) {
                    known.asks = then;
                    known.in_vain += u32::from(then != Asking::Idle);
                    known.answered = if after_answer { now } else { known.answered };
                }
            }),
        }
    }
}
