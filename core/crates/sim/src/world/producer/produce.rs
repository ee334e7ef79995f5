//! How a producer sends and retries batches, and handles the responses.

use crate::command::{Acks, ProducerSettings};
use crate::event::EventKind;
use crate::ids::{BrokerId, Endpoint, MessageId, Offset, PartitionId, ProducerIndex};
use crate::rules::in_flight::{Room, room_in_flight};
use crate::rules::produce_retry::{AfterFailure, FailedBatch, after_failure};
use crate::world::{Acting, Again, Body, ErrorCode, Part, PartitionState, Queue, Sent, StoredBatch, World};
use litemap::LiteMap;
use std::sync::Arc;

impl Acting<'_> {
    /// Sends the open batches that are full, flushed or have lingered, to whom the producer takes for the leader. While
    /// there is none they stay open.
    pub(in crate::world) fn send_if_ready(&mut self, id: ProducerIndex) {
        while let Some(producer) = self.world.producers.get(&id)
            && producer.again.is_empty()
            && let Some(batch) = producer.ready_batch(self.world.tick)
        {
            let Some(leader) = self.connected_leader(Endpoint::Producer(id)) else { return };
            if self.world.room_in_flight(id, leader) != Room::Free {
                return;
            }
            let Some(producer) = self.world.producers.get(&id) else { return };
            self.produce_at(id, leader, Arc::new(producer.next_batch(batch)));
        }
    }

    /// One request: this batch, and the next one of each other partition that is led there
    /// (`RecordAccumulator.drainBatchesForOneNode`).
    fn produce_at(&mut self, id: ProducerIndex, leader: BrokerId, batch: Arc<StoredBatch>) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let (acks, timeout_ms) = (producer.settings.acks, producer.settings.request_timeout_ms);
        let shown = self.world.shown();
        let mut batches = self.world.batches_for(id, leader);
        batches.insert(batches.partition_point(|(other, _)| *other < shown), (shown, batch));
        let records: Vec<_> = batches.iter().map(|(partition, batch)| (*partition, batch.names.clone())).collect();
        let part = |(partition, batch)| (Part { partition, body: Body::Produce { batch, acks, timeout_ms } }, false);
        let parts = batches.into_iter().map(part).collect();
        self.send_parts(Endpoint::Producer(id), Endpoint::Broker(leader), parts);
        if acks == Acks::None {
            for (partition, records) in records {
                let sent = EventKind::SentWithoutAnswer { producer: id, records };
                self.on(partition, |acting| acting.emit(sent));
            }
        }
    }

    /// Batches that failed go again, one after the other, as soon as each may; the open batch waits behind them.
    pub(in crate::world) fn send_again(&mut self, id: ProducerIndex) {
        while let Some(producer) = self.world.producers.get(&id)
            && let Some(first) = producer.again.first()
            && producer.may_send_again_at(first) <= self.world.tick
        {
            let batch = Arc::clone(&first.batch);
            let Some(leader) = self.connected_leader(Endpoint::Producer(id)) else { return };
            if self.world.room_in_flight(id, leader) != Room::Free {
                return;
            }
            self.produce_at(id, leader, batch);
        }
        self.send_if_ready(id);
    }

    /// What `delivery.timeout.ms` is over for is given up, whether it was sent or not.
    pub(in crate::world) fn delivery_time_over(&mut self, id: ProducerIndex) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        for records in producer.overdue(self.world.tick) {
            self.emit(EventKind::SendFailed { producer: id, records, error: ErrorCode::RequestTimedOut });
            self.transaction_failed(id, ErrorCode::RequestTimedOut);
        }
        self.resolve_sequences(id);
        self.send_again(id);
    }

    /// The answer to a produce request, if the producer still waits for it.
    pub(in crate::world) fn produce_answered(
        &mut self,
        id: ProducerIndex,
        request: MessageId,
        answer: Result<Offset, ErrorCode>,
    ) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let Some(Sent { batch, attempts, .. }) = producer.asked.get(&request).cloned() else { return };
        let records = batch.names.clone();
        let error = match answer {
            Ok(base) => {
                self.emit(EventKind::Acknowledged { producer: id, records, base });
                self.resolve_sequences(id);
                return self.transacting_acts(id);
            }
            Err(error) if !error.may_pass() => {
                self.emit(EventKind::SendFailed { producer: id, records, error });
                if !self.transaction_failed(id, error) {
                    self.begin_producer_epoch(id);
                }
                return;
            }
            Err(error) => error,
        };
        let ProducerSettings { retries, delivery_timeout_ms, .. } = producer.settings;
        let age_ms = self.world.tick.0 - batch.created().0;
        match after_failure(FailedBatch { attempts, age_ms, retries, delivery_timeout_ms }) {
            AfterFailure::SendAgain { after_ms } => {
                let not_before = self.world.tick.plus_ms(after_ms);
                let again = Again { batch, attempts: attempts + 1, not_before, tried: producer.leader.epoch };
                let first = again.batch.batch.base_sequence;
                self.emit(EventKind::SendWillBeRetried { producer: id, again, error });
                if error == ErrorCode::OutOfOrderSequenceNumber {
                    self.out_of_order(id, first);
                }
            }
            AfterFailure::RetriesSpent => {
                self.emit(EventKind::SendFailed { producer: id, records, error });
                self.transaction_failed(id, error);
            }
            AfterFailure::TooOld => {
                self.emit(EventKind::SendFailed { producer: id, records, error });
                self.begin_producer_epoch(id);
            }
        }
    }
}

impl World {
    /// The batch that goes next in each partition that is not shown, of those that a producer takes this broker to
    /// lead.
    fn batches_for(&self, id: ProducerIndex, leader: BrokerId) -> Vec<(PartitionId, Arc<StoredBatch>)> {
        let next = |(partition, other): (&PartitionId, &Arc<PartitionState>)| {
            let may_go = |queue: &&Queue| queue.leader.usable() == Some(leader) && queue.has_room();
            let queue = other.queues.get(&id).filter(may_go)?;
            let batch = match queue.again.first() {
                Some(again) if queue.may_send_again_at(again) <= self.tick => Arc::clone(&again.batch),
                Some(_) => return None,
                None => Arc::new(queue.next_batch(StoredBatch::of_sends(queue.open_batches().next()?))),
            };
            Some((*partition, batch))
        };
        self.others.iter().filter_map(next).collect()
    }

    /// How many produce requests wait for an answer, by broker.
    #[doc(hidden)]
    pub fn in_flight(&self, id: ProducerIndex) -> LiteMap<BrokerId, usize> {
        let shown = self.producers.get(&id).map(|producer| &producer.queue);
        let queues = || shown.into_iter().chain(self.others.values().filter_map(|other| other.queues.get(&id)));
        let mut counts = LiteMap::new();
        for (place, queue) in queues().enumerate() {
            for request in queue.asked.keys() {
                // One about several partitions waits in each of them.
                let is_counted = queues().take(place).any(|before| before.asked.contains_key(request));
                if let (Endpoint::Broker(to), false) = (request.to, is_counted) {
                    *counts.entry(to).or_insert(0) += 1;
                }
            }
        }
        counts
    }

    /// Whether a producer may send this broker another batch of the partition that is shown.
    #[doc(hidden)]
    pub fn room_in_flight(&self, id: ProducerIndex, to: BrokerId) -> Room {
        let Some(producer) = self.producers.get(&id) else { return Room::Free };
        let to_broker = self.in_flight(id).get(&to).copied().unwrap_or(0);
        match room_in_flight(producer.settings.max_in_flight, to_broker, producer.asked.len()) {
            Room::Free if producer.waits_its_turn() || !self.may_send_batches(id) => Room::NotItsTurn,
            room => room,
        }
    }

    /// The producer that this message answers, if it can send something to that broker only now.
    pub(in crate::world) fn waits_for_room(&self, answer: MessageId) -> Option<ProducerIndex> {
        let (Endpoint::Broker(from), Endpoint::Producer(id)) = (answer.from, answer.to) else { return None };
        let most = usize::try_from(self.producers.get(&id)?.settings.max_in_flight).unwrap_or(usize::MAX);
        (self.in_flight(id).get(&from).is_some_and(|waiting| *waiting >= most)).then_some(id)
    }
}
