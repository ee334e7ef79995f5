//! How a producer sends and retries batches, and handles the responses.

use crate::command::{Acks, ProducerSettings};
use crate::event::EventKind;
use crate::ids::{BrokerId, Endpoint, MessageId, Offset, PartitionId, ProducerIndex};
use crate::pairs::InOrder;
use crate::rules::in_flight::{Room, room_in_flight};
use crate::rules::produce_retry::{AfterFailure, FailedBatch, after_failure};
use crate::world::{Acting, Again, Body, ErrorCode, Part, PartitionView, Queue, Sent, StoredBatch, World};
use litemap::LiteMap;
use std::collections::BTreeSet;
use std::sync::Arc;

impl Acting<'_> {
    /// Sends the open batches that are full, flushed or have lingered, to whom the producer takes for the leader. While
    /// there is none they stay open.
    pub(in crate::world) fn send_if_ready(&mut self, id: ProducerIndex) {
        while let Some(queue) = self.view().queue(id)
            && queue.again.is_empty()
            && let Some(batch) = queue.ready_batch(self.world.tick)
        {
            let Some(leader) = self.connected_leader(Endpoint::Producer(id)) else { return };
            if self.view().room_in_flight(id, leader) != Room::Free {
                return;
            }
            let Some(queue) = self.view().queue(id) else { return };
            self.produce_at(id, leader, Arc::new(queue.next_batch(batch)));
        }
    }

    /// One request: this batch, and the next one of each other partition that is led there
    /// (`RecordAccumulator.drainBatchesForOneNode`).
    fn produce_at(&mut self, id: ProducerIndex, leader: BrokerId, batch: Arc<StoredBatch>) {
        let Some(queue) = self.view().queue(id) else { return };
        let (acks, timeout_ms) = (queue.settings.acks, queue.settings.request_timeout_ms);
        let current = self.partition;
        let mut batches = self.view().batches_for(id, leader);
        batches.insert(batches.partition_point(|(other, _)| *other < current), (current, batch));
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
        while let Some(queue) = self.view().queue(id)
            && let Some(first) = queue.again.first()
            && queue.may_send_again_at(first) <= self.world.tick
        {
            let batch = Arc::clone(&first.batch);
            let Some(leader) = self.connected_leader(Endpoint::Producer(id)) else { return };
            if self.view().room_in_flight(id, leader) != Room::Free {
                return;
            }
            self.produce_at(id, leader, batch);
        }
        self.send_if_ready(id);
    }

    /// What `delivery.timeout.ms` is over for is given up, whether it was sent or not.
    pub(in crate::world) fn delivery_time_over(&mut self, id: ProducerIndex) {
        let Some(queue) = self.view().queue(id) else { return };
        for records in queue.overdue(self.world.tick) {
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
        let Some(queue) = self.view().queue(id) else { return };
        let Some(Sent { batch, attempts, .. }) = queue.asked.get(&request).cloned() else { return };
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
        let ProducerSettings { retries, delivery_timeout_ms, .. } = queue.settings;
        let age_ms = self.world.tick.0 - batch.created().0;
        match after_failure(FailedBatch { attempts, age_ms, retries, delivery_timeout_ms }) {
            AfterFailure::SendAgain { after_ms } => {
                let not_before = self.world.tick.plus_ms(after_ms);
                let again = Again { batch, attempts: attempts + 1, not_before, tried: queue.leader.epoch };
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
    /// How many produce requests wait for an answer, by broker.
    #[doc(hidden)]
    pub fn in_flight(&self, id: ProducerIndex) -> LiteMap<BrokerId, usize> {
        let requests: BTreeSet<&MessageId> = self.queues(id).flat_map(|queue| queue.asked.keys()).in_order();
        let mut counts = LiteMap::new();
        for request in requests {
            if let Endpoint::Broker(to) = request.to {
                *counts.entry(to).or_insert(0) += 1;
            }
        }
        counts
    }

    /// The producer that this message answers, if it can send something to that broker only now.
    pub(in crate::world) fn waits_for_room(&self, answer: MessageId) -> Option<ProducerIndex> {
        let (Endpoint::Broker(from), Endpoint::Producer(id)) = (answer.from, answer.to) else { return None };
        let most = usize::try_from(self.producer_settings(id)?.max_in_flight).unwrap_or(usize::MAX);
        (self.in_flight(id).get(&from).is_some_and(|waiting| *waiting >= most)).then_some(id)
    }
}

impl PartitionView<'_> {
    /// The batch that goes next in each other partition that a producer takes this broker to lead.
    fn batches_for(&self, id: ProducerIndex, leader: BrokerId) -> Vec<(PartitionId, Arc<StoredBatch>)> {
        let next = |other: PartitionView<'_>| {
            let may_go = |queue: &&Queue| queue.leader.usable() == Some(leader) && queue.has_room();
            let queue = other.queue(id).filter(may_go)?;
            let batch = match queue.again.first() {
                Some(again) if queue.may_send_again_at(again) <= self.world.tick => Arc::clone(&again.batch),
                Some(_) => return None,
                None => Arc::new(queue.next_batch(StoredBatch::of_sends(queue.open_batches().next()?))),
            };
            Some((other.id, batch))
        };
        self.others().filter_map(next).collect()
    }

    /// Whether a producer may send this broker another batch of this partition.
    #[doc(hidden)]
    pub fn room_in_flight(&self, id: ProducerIndex, to: BrokerId) -> Room {
        let Some(queue) = self.queue(id) else { return Room::Free };
        let to_broker = self.world.in_flight(id).get(&to).copied().unwrap_or(0);
        match room_in_flight(queue.settings.max_in_flight, to_broker, queue.asked.len()) {
            Room::Free if queue.waits_its_turn() || !self.world.may_send_batches(id) => Room::NotItsTurn,
            room => room,
        }
    }
}
