//! What producers and consumers do, and what they make of the answers.

use super::leader::FetchAsked;
use super::who_leads::LeaderTold;
use super::{
    Acting, Again, Body, Consumer, ErrorCode, Fetched, Message, NoOffset, Part, PartitionState, Process, Queue, Sent,
    StoredBatch, World,
};
use crate::command::{Acks, ProducerSettings};
use crate::event::EventKind;
use crate::format::readable;
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, LeaderEpoch, MessageId, MessageKind, Offset, PartitionId, ProducerIndex,
    RecordId,
};
use crate::rules::fold::{Fold, Program, fold};
use crate::rules::in_flight::{Room, room_in_flight};
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::rules::produce_retry::{AfterFailure, FailedBatch, after_failure};
use litemap::LiteMap;
use std::sync::Arc;

/// The most records that a fetch of a consumer asks for in one go: its limits in bytes, in effect.
const FETCH_RECORDS_MOST: u32 = 10_000;

impl Acting<'_> {
    /// Sends the open batches that are full, flushed or have lingered, to whom the producer takes for the leader. While
    /// there is none they stay open.
    pub(super) fn send_if_ready(&mut self, id: ProducerIndex) {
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
    pub(super) fn send_again(&mut self, id: ProducerIndex) {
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
    pub(super) fn delivery_time_over(&mut self, id: ProducerIndex) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        for records in producer.overdue(self.world.tick) {
            self.emit(EventKind::SendFailed { producer: id, records, error: ErrorCode::RequestTimedOut });
            self.transaction_failed(id, ErrorCode::RequestTimedOut);
        }
        self.resolve_sequences(id);
        self.send_again(id);
    }

    /// The answer to a produce request, if the producer still waits for it.
    pub(super) fn produce_answered(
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

    /// Returns what is there, or asks the leader for more.
    pub(super) fn poll(&mut self, id: ConsumerIndex) {
        self.auto_commit(id);
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        if !consumer.next_records().is_empty() {
            return self.return_records(id);
        }
        let Some(leader) = self.connected_leader(Endpoint::Consumer(id)) else { return };
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let (from, to) = (Endpoint::Consumer(id), Endpoint::Broker(leader));
        if let Some(asked) = consumer.position_epoch.filter(|_| consumer.validates) {
            let fences = self.world.topic.truncation_rule.fetch_names_epochs();
            let leader_epoch = fences.then_some(consumer.leader.epoch);
            return self.send(from, to, Body::OffsetForLeaderEpoch { leader_epoch, asked }, false);
        }
        let parts = self.world.polls_of(id, leader);
        self.send_parts(from, to, parts);
    }

    /// The same of a partition that has not been asked for yet.
    pub(super) fn fetch_if_idle(&mut self, id: ConsumerIndex) {
        if self.world.consumers.get(&id).is_some_and(|consumer| consumer.fetch.is_none()) {
            self.poll(id);
        }
    }

    /// `poll()` returns: the position moves behind the last record, whatever the program does with them.
    fn return_records(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let records = consumer.next_records();
        let Some((last, _)) = records.last() else { return };
        let position = last.plus(1);
        let holds = |batch: &&Arc<StoredBatch>| batch.base_offset() <= *last && *last <= batch.last_offset();
        let epoch = consumer.buffer.iter().find(holds).map_or(LeaderEpoch(-1), |batch| batch.leader_epoch());
        let work_ms = i64::from(consumer.settings.work_ms).saturating_mul(i64::try_from(records.len()).unwrap_or(0));
        let busy_until = self.world.tick.plus_ms(work_ms);
        let program = consumer.settings.program;
        let texts = if program.is_some() { consumer.texts_of(&records) } else { Vec::new() };
        self.emit_then(EventKind::RecordsRead { consumer: id, records, position, epoch, busy_until });
        if let Some(program) = program {
            for (offset, key, value) in texts {
                self.fold_record(id, program, offset, key, value.as_deref());
            }
        }
    }

    /// The program takes one record into its table.
    fn fold_record(&mut self, id: ConsumerIndex, program: Program, offset: Offset, key: String, value: Option<&str>) {
        let from = self.world.consumers.get(&id).and_then(|consumer| consumer.table.get(&key).copied());
        let changed = |key, to| EventKind::RowChanged { consumer: id, offset, key, from, to };
        let kind = match fold(program, from, value) {
            Fold::Set(to) => changed(key, Some(to)),
            Fold::Remove => changed(key, None),
            why @ (Fold::DropRefund | Fold::NotAnAmount) => EventKind::RowLeft { consumer: id, offset, key, why },
        };
        self.emit(kind);
    }

    /// The answer to a consumer's fetch. Says whether it returned records: while the program works on them (`is_free`
    /// is false), those of another partition wait in memory.
    pub(super) fn fetched_by_consumer(
        &mut self,
        id: ConsumerIndex,
        request: MessageId,
        answer: &Result<Fetched, ErrorCode>,
        is_free: bool,
    ) -> bool {
        let Some(consumer) = self.world.consumers.get(&id) else { return false };
        match answer {
            Ok(fetched) => {
                let position = consumer.position;
                let useful = fetched.batches.iter().filter(|batch| batch.next_offset() > position);
                let (batches, hidden): (Vec<Arc<StoredBatch>>, Vec<_>) =
                    useful.cloned().partition(|batch| batch.is_for_reader(&fetched.aborted));
                let end = fetched.batches.last().filter(|last| hidden.contains(last)).map(|last| last.next_offset());
                let returns = is_free && !batches.is_empty();
                if !batches.is_empty() {
                    self.emit(EventKind::RecordsFetched { consumer: id, batches });
                    if is_free {
                        self.return_records(id);
                    }
                }
                // What is left of it is not for the program.
                if let (Some(to), Some(consumer)) = (end, self.world.consumers.get(&id))
                    && !consumer.has_records()
                {
                    self.emit(EventKind::RecordsSkipped { consumer: id, from: consumer.position, to });
                }
                return returns;
            }
            Err(ErrorCode::OffsetOutOfRange) => {
                self.reset_position(id);
            }
            // The broker is behind, not the consumer: it just asks again (`FetchCollector.handleInitializeErrors`).
            Err(ErrorCode::UnknownLeaderEpoch) => {
                let until = Some(self.world.tick.plus_ms(1));
                self.emit(EventKind::AskLater { request, until });
            }
            Err(_) => self.doubt_leader(Endpoint::Consumer(id)),
        }
        false
    }

    /// The new leader has said where the epoch of the last record that was read ended (KIP-320).
    fn position_judged(&mut self, id: ConsumerIndex, answer: Result<LeaderAnswer, ErrorCode>) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let from = consumer.position;
        match answer {
            Ok(LeaderAnswer::Ends { end, .. } | LeaderAnswer::EndsAt(end)) if end < from => {
                self.emit(EventKind::TruncationDetected { consumer: id, from, to: end });
            }
            Ok(LeaderAnswer::Ends { .. } | LeaderAnswer::EndsAt(_)) => {
                self.emit(EventKind::PositionValidated { consumer: id });
            }
            Ok(LeaderAnswer::Undefined) => self.reset_position(id),
            Err(_) => self.doubt_leader(Endpoint::Consumer(id)),
        }
    }

    /// What the log doesn't have at its position, a consumer looks for elsewhere, or it stops.
    fn reset_position(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let (from, reset) = (consumer.position, consumer.settings.auto_offset_reset);
        self.emit(match self.world.reset_offset(reset) {
            Some(to) => EventKind::PositionReset { consumer: id, from, to, reset },
            None => EventKind::ConsumerStopped { consumer: id, why: NoOffset::OutOfRange },
        });
    }

    /// What earlier polls have returned is committed before this one does anything (`maybeAutoCommitOffsetsAsync`).
    fn auto_commit(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let due = consumer.settings.auto_commit_ms.map(|ms| consumer.auto_committed.plus_ms(ms.into()));
        let may = consumer.commit.is_none() && self.world.refuses_to_commit(id).is_none();
        if due.is_some_and(|due| due <= self.world.tick) && may {
            let trigger = self.trigger;
            self.emit_then(EventKind::AutoCommitted { consumer: id });
            self.commit(id);
            self.trigger = trigger;
        }
    }

    /// Commits the position: the next offset to be read, not the last one that was.
    pub(super) fn commit(&mut self, id: ConsumerIndex) {
        let coordinator = match self.world.group_partition(id) {
            Some(partition) => self.world.coordinator(partition),
            None => self.connected_leader(Endpoint::Consumer(id)),
        };
        let Some(leader) = coordinator else { return };
        let who = self.world.who_commits(id);
        let places = self.world.partitions().into_iter().filter_map(|partition| {
            let place = self.world.place(id, partition).filter(|place| place.assigned)?;
            Some((Part { partition, body: Body::OffsetCommit { offset: place.position, who: who.clone() } }, false))
        });
        let parts = places.collect();
        self.send_parts(Endpoint::Consumer(id), Endpoint::Broker(leader), parts);
    }

    /// Hands a message that arrived to whoever it is for. On a cut link nothing arrives, nor does what was
    /// chosen to be lost; and nobody is there at a process that is down.
    pub(super) fn deliver(&mut self, id: MessageId) {
        let Some(travel) = self.world.network.on_the_way.get(&id) else { return };
        let message = Arc::clone(&travel.message);
        self.on(message.partition, |acting| acting.deliver_here(id, message));
    }

    fn deliver_here(&mut self, id: MessageId, message: Arc<Message>) {
        let network = &self.world.network;
        let is_to_be_lost = network.drop_next.contains_key(&(id.kind, id.from, id.to));
        if is_to_be_lost || network.cut.contains_key(&message.link()) {
            self.emit(EventKind::MessageDropped { message });
            return;
        }
        if let Process::Down { .. } = self.world.process(id.to) {
            self.emit_then(EventKind::MessageDropped { message });
            self.connection_lost(id);
            return;
        }
        let request = message.body.request();
        let awaited = request.map_or_else(Vec::new, |request| self.world.awaiting(request));
        let in_vain = request.is_some() && awaited.is_empty();
        let waits_for_room = self.world.waits_for_room(id);
        self.emit_then(EventKind::MessageDelivered { message: Arc::clone(&message) });
        if in_vain {
            return;
        }
        match &message.body {
            Body::Parts(parts) if request.is_none() || id.kind == MessageKind::MetadataResponse => {
                self.parts_arrived(id, parts);
            }
            // Who has taken up another part in a partition meanwhile waits for nothing there.
            Body::Parts(parts) => {
                let awaited =
                    parts.iter().filter(|part| awaited.contains(&part.partition)).cloned().collect::<Vec<_>>();
                self.parts_arrived(id, &awaited);
            }
            body => self.arrived(id, body),
        }
        if let Some(producer) = waits_for_room {
            self.on_each(|acting| acting.send_again(producer));
        }
    }

    fn arrived(&mut self, id: MessageId, body: &Body) {
        match id.to {
            Endpoint::Broker(broker) => self.arrived_at_broker(broker, id, body),
            Endpoint::Controller(controller) => self.arrived_at_controller(controller, id, body),
            Endpoint::Producer(producer) => self.arrived_at_producer(producer, body),
            Endpoint::Consumer(consumer) => self.arrived_at_consumer(consumer, body),
        }
    }

    /// A message about several partitions. Most of them are as several messages that arrive at once.
    fn parts_arrived(&mut self, id: MessageId, parts: &[Part]) {
        match (id.kind, id.to) {
            (MessageKind::Produce, Endpoint::Broker(broker)) => self.produce_parts(broker, id, parts),
            (MessageKind::Fetch, Endpoint::Broker(broker)) => self.fetch_parts(broker, id, parts),
            (MessageKind::OffsetCommit, Endpoint::Broker(broker)) if self.world.has_offsets_topic() => {
                let offset = |part: &Part| match part.body {
                    Body::OffsetCommit { offset, .. } => Some((part.partition, offset)),
                    _ => None,
                };
                let who = parts.iter().find_map(|part| match &part.body {
                    Body::OffsetCommit { who, .. } => who.as_deref(),
                    _ => None,
                });
                self.commit_offsets(broker, id, who, &parts.iter().filter_map(offset).collect::<Vec<_>>());
            }
            (MessageKind::MetadataResponse, _) => {
                let told = parts.iter().filter_map(|part| match part.body {
                    Body::MetadataResponse { leader, leader_epoch, .. } => Some((part.partition, leader, leader_epoch)),
                    _ => None,
                });
                let told: Vec<LeaderTold> = told.collect();
                if let Some(request) = parts.first().and_then(|part| part.body.request()) {
                    self.leaders_told(request, &told);
                }
            }
            (MessageKind::FetchResponse, Endpoint::Consumer(consumer)) => {
                let mut is_free = true;
                for Part { partition, body } in parts {
                    if let Body::FetchResponse { request, answer } = body {
                        let act = |acting: &mut Self| acting.fetched_by_consumer(consumer, *request, answer, is_free);
                        is_free &= !self.on(*partition, act);
                    }
                }
            }
            _ => parts.iter().for_each(|part| self.on(part.partition, |acting| acting.arrived(id, &part.body))),
        }
    }

    fn arrived_at_producer(&mut self, producer: ProducerIndex, body: &Body) {
        match body {
            Body::ProduceResponse { request, answer } => {
                self.produce_answered(producer, *request, *answer);
                if matches!(answer, Err(ErrorCode::NotLeaderOrFollower)) {
                    self.doubt_leader(Endpoint::Producer(producer));
                }
            }
            Body::TransactionResponse { answer, .. } => self.transaction_answered(producer, *answer),
            Body::TxnOffsetCommitResponse { answer, .. } => self.txn_offsets_answered(producer, *answer),
            Body::MetadataResponse { request, leader, leader_epoch } => {
                self.leaders_told(*request, &[(self.world.shown(), *leader, *leader_epoch)]);
            }
            _ => {}
        }
    }

    fn arrived_at_consumer(&mut self, consumer: ConsumerIndex, body: &Body) {
        match body {
            Body::FetchResponse { request, answer } => {
                self.fetched_by_consumer(consumer, *request, answer, true);
            }
            Body::OffsetCommitResponse { answer: Ok(offset), .. } => {
                self.emit(EventKind::CommitConfirmed { consumer, offset: *offset });
            }
            Body::OffsetCommitResponse { answer: Err(error), .. } if self.world.membership(consumer).is_some() => {
                self.commit_refused(consumer, *error);
            }
            Body::GroupResponse { answer, .. } => self.member_told(consumer, answer),
            Body::OffsetForLeaderEpochResponse { answer, .. } => self.position_judged(consumer, *answer),
            Body::MetadataResponse { request, leader, leader_epoch } => {
                self.leaders_told(*request, &[(self.world.shown(), *leader, *leader_epoch)]);
            }
            _ => {}
        }
    }

    fn arrived_at_broker(&mut self, broker: BrokerId, id: MessageId, body: &Body) {
        match body {
            Body::Produce { .. } => {
                if let Some(produced) = self.world.produced(id, body) {
                    self.produce(broker, &produced);
                }
            }
            Body::Fetch { .. } => {
                if let Some(asked) = FetchAsked::of(body) {
                    self.fetch(broker, id, asked);
                }
            }
            Body::OffsetCommit { offset, who } => match id.from {
                Endpoint::Consumer(consumer) if self.world.group_partition(consumer).is_some() => {
                    self.commit_offsets(broker, id, who.as_deref(), &[(self.world.shown(), *offset)]);
                }
                _ => self.offset_commit(broker, id, *offset),
            },
            Body::OffsetForLeaderEpoch { leader_epoch, asked } => {
                self.offset_for_leader_epoch(broker, id, *leader_epoch, *asked);
            }
            Body::Group { group, said } => self.group_asked(broker, id, *group, said),
            Body::Transaction { id: transactional_id, said } => {
                self.transaction_asked(broker, id, *transactional_id, said);
            }
            Body::TransactionResponse { request, answer } => self.coordinator_answered(broker, *request, *answer),
            Body::WriteTxnMarkers { marker, coordinator_epoch, .. } => {
                self.marker_asked(broker, id, *marker, *coordinator_epoch);
            }
            Body::WriteTxnMarkersResponse { request, id, answer } => {
                self.marker_answered(broker, *request, *id, *answer);
            }
            Body::TxnOffsetCommit { id: transactional_id, said } => {
                self.commit_txn_offsets(broker, id, self.world.in_transaction(*transactional_id), said);
            }
            Body::Metadata => self.metadata_for_client(broker, id),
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

    /// What a consumer asks a leader for: the records from its position on, in each partition that it reads there.
    fn polls_of(&self, id: ConsumerIndex, leader: BrokerId) -> Vec<(Part, bool)> {
        let fences = self.topic.truncation_rule.fetch_names_epochs();
        let of_place = |partition: PartitionId| {
            let place = self.place(id, partition)?;
            let is_ready = place.assigned && place.fetch.is_none() && !place.validates && !place.has_records();
            if place.leader.usable() != Some(leader) || !(is_ready || partition == self.shown()) {
                return None;
            }
            let body = Body::Fetch {
                offset: place.position,
                leader_epoch: fences.then_some(place.leader.epoch),
                last_fetched: None,
                broker_epoch: -1,
                most_records: FETCH_RECORDS_MOST,
            };
            Some((Part { partition, body }, place.last_asked == Some(place.position)))
        };
        self.partitions().into_iter().filter_map(of_place).collect()
    }
}

impl World {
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
    fn waits_for_room(&self, answer: MessageId) -> Option<ProducerIndex> {
        let (Endpoint::Broker(from), Endpoint::Producer(id)) = (answer.from, answer.to) else { return None };
        let most = usize::try_from(self.producers.get(&id)?.settings.max_in_flight).unwrap_or(usize::MAX);
        (self.in_flight(id).get(&from).is_some_and(|waiting| *waiting >= most)).then_some(id)
    }
}

impl Consumer {
    /// What a poll would return now: fetched records from the position on, at most max.poll.records.
    #[must_use]
    pub fn next_records(&self) -> Vec<(Offset, RecordId)> {
        let most = usize::try_from(self.settings.max_poll_records).unwrap_or(usize::MAX);
        let records = self.buffer.iter().flat_map(|batch| batch.offsets_and_names());
        records.filter(|(offset, _)| *offset >= self.position).take(most).collect()
    }
}

impl Consumer {
    /// Offset, key and value of these records, which must be in the buffer. A null key is the text "null".
    fn texts_of(&self, records: &[(Offset, RecordId)]) -> Vec<(Offset, String, Option<String>)> {
        let asked = |offset: Offset| records.iter().any(|(wanted, _)| *wanted == offset);
        let buffered = self.buffer.iter().flat_map(|batch| &batch.batch.records);
        let text = |bytes: &crate::bytes::Bytes| readable(bytes);
        buffered
            .filter(|record| asked(record.offset))
            .map(|record| {
                let key = record.key.as_ref().map_or_else(|| String::from("null"), text);
                (record.offset, key, record.value.as_ref().map(text))
            })
            .collect()
    }
}
