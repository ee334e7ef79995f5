//! Sends ready batches, and completes, retries, splits or expires them (Kafka: `Sender`).

use crate::command::{Acks, ProducerSettings};
use crate::event::{EventKind, ProducerEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind, Offset, ProducerIndex, Tick};
use crate::rules::in_flight::Room;
use crate::rules::produce_retry::{AfterFailure, FailedBatch, after_failure};
use crate::rules::producer_sequences::{OutOfOrder, Sequences};
use crate::state::DrainedBatch;
use crate::world::{Acting, Again, Body, ErrorCode, Part, PartitionView, Producer, World};
use litemap::LiteMap;

/// How many requests a connection's socket buffers hold. Nothing else slows down a producer with `acks=0`.
const SOCKET_BUFFER_REQUESTS: usize = 256;

impl World {
    /// How many produce requests await a response, by broker.
    pub fn in_flight(&self, id: ProducerIndex) -> LiteMap<BrokerId, usize> {
        let mut counts = LiteMap::new();
        for (request, _) in self.producers.get(&id).into_iter().flat_map(|it| it.accumulator.in_flight.iter()) {
            if let Endpoint::Broker(to) = request.to {
                *counts.entry(to).or_insert(0) += 1;
            }
        }
        counts
    }

    /// Whether the connection to this broker takes another request (`InFlightRequests.canSendMore`).
    pub(in crate::world) fn can_send_more(&self, producer: &Producer, broker: BrokerId) -> bool {
        if producer.settings.acks == Acks::None {
            let connection = (MessageKind::Produce, producer.id.into(), broker.into());
            let unread = self.network.on_the_way.keys().filter(|id| (id.kind, id.from, id.to) == connection);
            return unread.count() < SOCKET_BUFFER_REQUESTS;
        }
        let limit = SOCKET_BUFFER_REQUESTS.min(producer.settings.max_in_flight as usize);
        producer.accumulator.in_flight.count(broker) < limit
    }

    /// The producer that this response is for, if its connection is full.
    pub(in crate::world) fn waits_for_room(&self, response: MessageId) -> Option<ProducerIndex> {
        let (Endpoint::Broker(from), Endpoint::Producer(id)) = (response.from, response.to) else { return None };
        (!self.can_send_more(self.producers.get(&id)?, from)).then_some(id)
    }
}

impl PartitionView<'_> {
    /// Whether a producer may send this broker the partition's next batch.
    pub fn room_in_flight(&self, id: ProducerIndex, to: BrokerId) -> Room {
        let Some(producer) = self.world.producers.get(&id) else { return Room::Free };
        match producer.accumulator.room(self.id) {
            _ if !self.world.can_send_more(producer, to) => Room::ConnectionFull,
            Room::Free if !producer.may_drain() => Room::NotItsTurn,
            room => room,
        }
    }

    fn has_ready_batch(&self, id: ProducerIndex) -> bool {
        let Some(producer) = self.world.producers.get(&id) else { return false };
        let linger_ms = if producer.is_buffer_exhausted() { 0 } else { producer.settings.linger_ms };
        let ready_at = producer.accumulator.deque(self.id).and_then(|deque| deque.ready_at(linger_ms));
        ready_at.is_some_and(|at| at <= self.world.tick)
    }
}

impl Acting<'_> {
    /// Acts on each partition for which the producer has incomplete batches.
    pub(super) fn on_each_deque(&mut self, id: ProducerIndex, mut act: impl FnMut(&mut Acting<'_>)) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let trigger = self.trigger;
        for partition in producer.accumulator.partitions() {
            self.on(partition, &mut act);
            self.trigger = trigger;
        }
    }

    pub(in crate::world) fn send_all_ready_batches(&mut self, id: ProducerIndex) {
        self.on_each_deque(id, |acting| acting.send_ready_batches(id));
    }

    /// Sends requests for as long as this partition has a batch ready and its leader's connection has room.
    pub(in crate::world) fn send_ready_batches(&mut self, id: ProducerIndex) {
        while self.view().has_ready_batch(id)
            && let Some(leader) = self.connected_leader(id.into())
            && self.view().room_in_flight(id, leader) == Room::Free
        {
            self.send_produce_request(id, leader);
        }
    }

    /// The same, except that a retry at the head of the queue is left to its timer.
    pub(super) fn send_new_batches(&mut self, id: ProducerIndex) {
        let deque = self.world.producers.get(&id).and_then(|producer| producer.accumulator.deque(self.partition));
        if deque.is_some_and(|deque| deque.retries.is_empty()) {
            self.send_ready_batches(id);
        }
    }

    fn send_produce_request(&mut self, id: ProducerIndex, leader: BrokerId) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let ProducerSettings { acks, request_timeout_ms: timeout_ms, .. } = producer.settings;
        let batches =
            producer.accumulator.next_request(leader, self.partition, self.world.compression_of(id), self.world.tick);
        let part = |(partition, batch)| (Part { partition, body: Body::Produce { batch, acks, timeout_ms } }, false);
        self.send_parts(id.into(), leader.into(), batches.clone().into_iter().map(part).collect());
        if acks == Acks::None {
            for (partition, batch) in batches {
                let sent = EventKind::Producer(id, ProducerEvent::SentWithoutAnswer { records: batch.names.clone() });
                self.on(partition, |acting| acting.emit(sent));
            }
        }
    }

    /// Fails this partition's batches that have reached `delivery.timeout.ms`, sent or not.
    pub(in crate::world) fn expire_batches(&mut self, id: ProducerIndex) {
        while let Some(producer) = self.world.producers.get(&id)
            && let Some(deque) = producer.accumulator.deque(self.partition)
        {
            let is_expired =
                |created: Tick| created.plus_ms(producer.settings.delivery_timeout_ms.into()) <= self.world.tick;
            let (records, error) = if let Some(drained) = deque.drained().find(|batch| is_expired(batch.created)) {
                (drained.batch.names.clone(), ErrorCode::DeliveryTimeout)
            } else if let Some(unsent) = deque.unsent.first().filter(|batch| is_expired(batch.created)) {
                (unsent.record_ids().collect(), ErrorCode::ExpiredUnsent)
            } else {
                break;
            };
            self.emit(EventKind::Producer(id, ProducerEvent::SendFailed { records, error }));
            self.fail_transaction(id, error);
        }
        self.resolve_sequences(id);
        self.send_ready_batches(id);
    }

    /// Handles this partition's part of a produce response, or of a request that will get none.
    pub(in crate::world) fn complete_batch(
        &mut self,
        id: ProducerIndex,
        request: MessageId,
        result: Result<Offset, ErrorCode>,
    ) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let deque = producer.accumulator.deque(self.partition);
        let Some(batch) = deque.and_then(|deque| deque.in_flight.get(&request)).cloned() else { return };
        match result {
            Ok(base) => {
                self.emit(EventKind::Producer(
                    id,
                    ProducerEvent::Acknowledged { records: batch.batch.names.clone(), base },
                ));
                self.resolve_sequences(id);
                self.advance_transaction(id);
            }
            Err(ErrorCode::MessageTooLarge) if batch.batch.names.len() > 1 => {
                self.emit_producer(id, ProducerEvent::BatchSplit(batch.split(producer.settings.batch_size_bytes)));
            }
            Err(error) => self.retry_or_fail(id, batch, error),
        }
    }

    /// `Sender.canRetry`, with `TransactionManager.canRetry` and `handleFailedBatch`.
    fn retry_or_fail(&mut self, id: ProducerIndex, failed: DrainedBatch, error: ErrorCode) {
        let Some((producer, leader)) = self.world.producers.get(&id).zip(self.view().leader_known(id.into())) else {
            return;
        };
        let ProducerSettings { retries, delivery_timeout_ms, transactional_id, .. } = producer.settings;
        let renumbered = if failed.is_renumbered { i32::MAX } else { 0 };
        let sequences = Sequences { renumbered, ..producer.accumulator.sequences(self.partition) };
        let is_out_of_order = error == ErrorCode::OutOfOrderSequenceNumber;
        let is_gap = is_out_of_order && sequences.out_of_order(failed.sequence()) == OutOfOrder::BeginEpoch;
        // Only a new epoch gets past a gap, and a transactional producer has to abort to get one.
        let must_abort = transactional_id.is_some() && (is_gap || is_out_of_order && sequences.is_unresolved());
        let (attempts, now) = (failed.failed_attempts, self.world.tick);
        match after_failure(FailedBatch { attempts, age_ms: now.0 - failed.created.0, retries, delivery_timeout_ms }) {
            AfterFailure::SendAgain { after_ms } if error.may_pass() && !must_abort => {
                let not_before = now.plus_ms(after_ms);
                let again = Again { batch: failed.batch, attempts: attempts + 1, not_before, tried: leader.epoch };
                self.emit(EventKind::Producer(id, ProducerEvent::SendWillBeRetried { again, error }));
                if is_gap {
                    self.bump_epoch(id);
                }
            }
            _ => {
                self.emit(EventKind::Producer(
                    id,
                    ProducerEvent::SendFailed { records: failed.batch.names.clone(), error },
                ));
                if transactional_id.is_some() {
                    self.fail_transaction(id, error);
                } else if is_out_of_order || attempts < retries {
                    self.bump_epoch(id);
                } else {
                    self.resolve_sequences(id);
                }
            }
        }
    }
}
