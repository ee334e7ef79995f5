//! The coordinator of a transactional id: the broker that leads the id's partition of `__transaction_state` (Kafka:
//! `TransactionCoordinator`, `TransactionStateManager`). What it decides is said in [`crate::transactions`].
//!
//! A cluster has the topic if its script asks for it (`transaction.state.log.num.partitions`).

use crate::command::Acks;
use crate::event::{EventKind, NetworkEvent, TransactionEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, NameKind, Offset, PartitionId, Tick, TopicName, TransactionalId};
use crate::rules::acknowledge::Answer;
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::rules::regular_check::next_check;
use crate::state::CoordinatedTransaction;
use crate::transactions::{
    Act, MarkerError, ProducerIds, Transaction, TransactionAnswer, TransactionCoordinator, TransactionError,
    TransactionMetadata, TransactionRequest,
};
use crate::world::{Acting, Asking, Body, ErrorCode, PartitionView, World};
use litemap::LiteMap;
use std::collections::VecDeque;
use std::sync::Arc;

impl World {
    /// The partition of `__transaction_state` that keeps this id, if there is such a topic.
    pub fn partition_of_transaction(&self, id: TransactionalId) -> Option<PartitionId> {
        self.home_in(TopicName::TRANSACTIONS, &id)
    }

    /// The transactional ids that a broker coordinates.
    pub(in crate::world) fn transactions_of(
        &self,
        at: BrokerId,
    ) -> Option<&LiteMap<TransactionalId, Arc<CoordinatedTransaction>>> {
        self.brokers.get(&at).map(|broker| &broker.transactions)
    }

    pub(in crate::world) fn coordinated_transaction(
        &self,
        at: BrokerId,
        id: TransactionalId,
    ) -> Option<&CoordinatedTransaction> {
        self.transactions_of(at)?.get(&id).map(Arc::as_ref)
    }

    fn desk(&self) -> TransactionCoordinator {
        let ids = ProducerIds { next: self.next_producer_id };
        TransactionCoordinator { version: self.topic.transaction_version, ids }
    }

    /// A broker no longer leads this partition.
    pub(in crate::world) fn forget_transactions(&mut self, partition: PartitionId, at: BrokerId) {
        let gone = self.partition(partition).coordinated_transactions(at);
        self.at_broker(at, |at| gone.iter().for_each(|id| _ = at.transactions.remove(id)));
    }

    /// When this broker next does something for a transactional id by itself.
    pub fn transaction_due(&self, at: BrokerId) -> Option<(Tick, TransactionalId)> {
        let up_since = self.brokers.get(&at)?.duties.up_since;
        let next_look = |from| next_check(up_since, self.topic.transaction_checks.timed_out_check_ms.into(), from);
        let due = |(id, coordinated): (&TransactionalId, &Arc<CoordinatedTransaction>)| {
            let writes = || self.partition_of_transaction(*id).is_some_and(|home| self.writes(at, home).0);
            let times_out = coordinated.transaction.times_out().map(|due| {
                let look = next_look(due.max(self.tick));
                // One that it can't write down now, it aborts at its next look.
                let in_vain = look == self.tick && !writes();
                if in_vain { next_look(self.tick.plus_ms(1)) } else { look }
            });
            let writes_again = coordinated.unwritten.as_ref().map(|(at, _)| *at);
            let is_led = |partition: &PartitionId| {
                self.coordinator(*partition).is_some_and(|leader| self.writes(leader, *partition).0)
                    || self.partition(*partition).is_deleted()
            };
            let markers = coordinated.markers.iter().filter(|(partition, _)| is_led(partition));
            let sends = markers.filter_map(|(_, asking)| asking.may_ask_at(self.tick)).min();
            [times_out, writes_again, sends].into_iter().flatten().min().map(|due| (due, *id))
        };
        self.transactions_of(at)?.iter().filter_map(due).min()
    }
}

/// What has come of a record.
enum Wrote {
    Committed,
    /// It is once the high watermark is there.
    Awaits(Offset),
    No(TransactionError),
}

impl Acting<'_> {
    /// A producer, or a partition's leader, asks something.
    pub(in crate::world) fn transaction_asked(
        &mut self,
        at: BrokerId,
        request: MessageId,
        id: TransactionalId,
        said: &TransactionRequest,
    ) {
        let home = self.world.partition_of_transaction(id);
        if home.is_none_or(|home| self.world.leads(at, home).is_none()) {
            return self.answer_transaction(at, request, Err(TransactionError::NotCoordinator));
        }
        let (mut desk, now) = (self.world.desk(), self.world.tick);
        let known = self.world.coordinated_transaction(at, id).map(|known| &known.transaction);
        let needs_new_id = known.is_none() && matches!(said, TransactionRequest::InitProducerId(_));
        if needs_new_id && !self.world.can_issue_producer_id(at) {
            return self.answer_transaction(at, request, Err(TransactionError::CoordinatorNotAvailable));
        }
        let current = known.map(|known| known.metadata().producer).filter(|_| !self.world.topic.fences.producer_epoch);
        let blind = current.map(|current| said.in_epoch_of(current));
        let said = blind.as_ref().unwrap_or(said);
        match Transaction::of_request(known, said, &mut desk, now) {
            Ok(mut transaction) => {
                let acts = transaction.take(request, said, &mut desk, now);
                self.transaction_turned(at, id, transaction, acts);
            }
            Err(error) => self.answer_transaction(at, request, Err(error)),
        }
    }

    fn answer_transaction(&mut self, at: BrokerId, request: MessageId, answer: TransactionAnswer) {
        self.send(Endpoint::Broker(at), request.from, Body::TransactionResponse { request, answer }, false);
    }

    fn transaction_turned(&mut self, at: BrokerId, id: TransactionalId, transaction: Transaction, acts: Vec<Act>) {
        let is = match self.world.coordinated_transaction(at, id) {
            Some(known) => CoordinatedTransaction { transaction, ..known.clone() },
            None => CoordinatedTransaction::new(transaction),
        };
        self.settle_transaction(at, id, is, acts);
    }

    /// Does what the coordinator wants done: writes first, then tells.
    fn settle_transaction(
        &mut self,
        at: BrokerId,
        id: TransactionalId,
        mut is: CoordinatedTransaction,
        acts: Vec<Act>,
    ) {
        let (mut acts, mut answers, now) = (VecDeque::from(acts), Vec::new(), self.world.tick);
        while let Some(act) = acts.pop_front() {
            match act {
                Act::Answer(request, answer) => answers.push((request, answer)),
                Act::WriteMarkers(marker, partitions) => {
                    is.marker = Some(marker);
                    partitions.into_iter().for_each(|partition| _ = is.markers.insert(partition, Asking::Idle));
                }
                Act::Write(metadata) => match self.write_transaction(at, id, &metadata) {
                    Wrote::Committed => acts.extend(is.transaction.written(Ok(()), now)),
                    Wrote::Awaits(mark) => is.awaits = Some(mark),
                    // What it says has happened, so it has to be there sooner or later.
                    Wrote::No(_) if metadata.state.is_complete() => {
                        is.unwritten = Some((now.plus_ms(RETRY_BACKOFF_MS), metadata));
                    }
                    Wrote::No(error) => acts.extend(is.transaction.written(Err(error), now)),
                },
            }
        }
        let before = self.world.coordinated_transaction(at, id);
        if before != Some(&is) {
            let said = |known: &CoordinatedTransaction| {
                let metadata = known.transaction.metadata();
                (metadata.state, metadata.producer)
            };
            let news = before.map(said) != Some(said(&is));
            self.emit_then(EventKind::Transaction(TransactionEvent::TransactionTurned {
                broker: at,
                id,
                news,
                coordinated: Arc::new(is),
            }));
        }
        answers.into_iter().for_each(|(request, answer)| self.answer_transaction(at, request, answer));
        self.send_markers(at, id);
    }

    /// Appends a record of the transactional id to its partition of `__transaction_state`.
    fn write_transaction(&mut self, at: BrokerId, id: TransactionalId, metadata: &TransactionMetadata) -> Wrote {
        let Some(home) = self.world.partition_of_transaction(id) else {
            return Wrote::No(TransactionError::NotCoordinator);
        };
        let record =
            (TransactionMetadata::key(&self.world.names.resolve(id)), Some(metadata.value_with(&self.world.names)));
        let batch = Arc::new(self.world.written([record].into_iter()));
        self.on(home, |acting| {
            let taken = acting.take_batch(at, &batch, Acks::All);
            acting.serve_waiting_fetches(at);
            match taken {
                Ok((_, Answer::WaitFor(mark))) => Wrote::Awaits(mark),
                Ok(_) => Wrote::Committed,
                Err(ErrorCode::NotLeaderOrFollower) => Wrote::No(TransactionError::NotCoordinator),
                Err(_) => Wrote::No(TransactionError::CoordinatorNotAvailable),
            }
        })
    }

    /// Completes the writes that the high watermark has just passed. A follow-up write can advance it again before the
    /// transaction's new state is recorded, so earlier writes mustn't match.
    pub(in crate::world) fn transactions_committed(&mut self, at: BrokerId, from: Offset, to: Offset) {
        for id in self.view().coordinated_transactions(at) {
            let known = self.world.coordinated_transaction(at, id);
            let is_there =
                |known: &&CoordinatedTransaction| known.awaits.is_some_and(|awaits| from < awaits && awaits <= to);
            let Some(mut known) = known.filter(is_there).cloned() else { continue };
            known.awaits = None;
            let now = self.world.tick;
            let acts = known.transaction.written(Ok(()), now);
            self.settle_transaction(at, id, known, acts);
        }
    }

    /// Something is due for a transactional id.
    pub(in crate::world) fn transaction_time(&mut self, at: BrokerId, id: TransactionalId) {
        let Some(mut known) = self.world.coordinated_transaction(at, id).cloned() else { return };
        let (mut desk, now) = (self.world.desk(), self.world.tick);
        if let Some((_, metadata)) = known.unwritten.take_if(|(at, _)| *at <= now) {
            return self.settle_transaction(at, id, known, vec![Act::Write(metadata)]);
        }
        let acts = known.transaction.abort_if_timed_out(&mut desk, now);
        if acts.is_empty() {
            self.send_markers(at, id);
        } else {
            self.transaction_turned(at, id, known.transaction, acts);
        }
    }

    /// Aborts this id's open transaction in a new epoch, which fences its producer.
    pub(in crate::world) fn fence_transaction(&mut self, id: TransactionalId) {
        let Some(at) = self.world.partition_of_transaction(id).and_then(|home| self.world.coordinator(home)) else {
            return;
        };
        let Some(mut known) = self.world.coordinated_transaction(at, id).cloned() else { return };
        let acts = known.transaction.abort_if_open(&mut self.world.desk(), self.world.tick);
        self.transaction_turned(at, id, known.transaction, acts);
    }

    /// A broker leads this partition, and takes over its transactional ids. What was decided, it carries
    /// out.
    pub(in crate::world) fn load_transactions(&mut self, at: BrokerId) {
        if self.partition.topic != TopicName::TRANSACTIONS {
            return;
        }
        let known = self.view().coordinated_transactions(at);
        for (id, metadata) in self.view().transactions_in_log(at) {
            if !known.contains(&id) {
                let (transaction, acts) = Transaction::of_record(metadata, self.world.tick);
                self.transaction_turned(at, id, transaction, acts);
            }
        }
    }

    /// It leads it no longer: whoever waits for an answer is told to look elsewhere.
    pub(in crate::world) fn turn_producers_away(&mut self, at: BrokerId) {
        for id in self.view().coordinated_transactions(at) {
            let waits = self.world.coordinated_transaction(at, id).and_then(|known| known.transaction.waiting());
            if let Some(request) = waits {
                self.answer_transaction(at, request, Err(TransactionError::NotCoordinator));
            }
        }
    }

    /// Has the end of a transaction written into each partition that lacks it.
    fn send_markers(&mut self, at: BrokerId, id: TransactionalId) {
        let Some(known) = self.world.coordinated_transaction(at, id) else { return };
        let (Some(marker), now) = (known.marker, self.world.tick) else { return };
        let home = self.world.partition_of_transaction(id);
        let epoch = home.and_then(|home| Some(self.world.leads(at, home)?.epoch));
        let is_due = |asking: &Asking| asking.may_ask_at(now).is_some_and(|at| at <= now);
        let lacking: Vec<PartitionId> =
            known.markers.iter().filter(|(_, asking)| is_due(asking)).map(|(partition, _)| *partition).collect();
        // A deleted partition needs no marker. Settling sends the remaining ones.
        if let Some(deleted) = lacking.iter().find(|partition| self.world.partition(**partition).is_deleted()) {
            return self.finish_marker(at, id, *deleted, Ok(()));
        }
        for partition in lacking {
            if let Some((leader, epoch)) = self.world.coordinator(partition).zip(epoch) {
                let body = Body::WriteTxnMarkers { id, marker, coordinator_epoch: epoch.0 };
                self.on(partition, |acting| acting.send(at.into(), leader.into(), body, false));
            }
        }
    }

    /// The leader of this partition has written the marker, or not.
    pub(in crate::world) fn marker_answered(
        &mut self,
        at: BrokerId,
        request: MessageId,
        id: TransactionalId,
        answer: Result<(), MarkerError>,
    ) {
        if answer == Err(MarkerError::Retriable) {
            let until = Some(self.world.tick.plus_ms(RETRY_BACKOFF_MS));
            self.emit(EventKind::Network(NetworkEvent::AskLater { request, until }));
            return;
        }
        self.finish_marker(at, id, self.partition, answer);
    }

    fn finish_marker(
        &mut self,
        at: BrokerId,
        id: TransactionalId,
        partition: PartitionId,
        answer: Result<(), MarkerError>,
    ) {
        let Some(mut known) = self.world.coordinated_transaction(at, id).cloned() else { return };
        known.markers.remove(&partition);
        let acts = known.transaction.marker_written(partition, answer);
        self.settle_transaction(at, id, known, acts);
    }
}

impl PartitionView<'_> {
    /// Those that a broker coordinates since it leads this partition.
    fn coordinated_transactions(&self, at: BrokerId) -> Vec<TransactionalId> {
        let known = self.world.transactions_of(at).filter(|_| self.id.topic == TopicName::TRANSACTIONS);
        let is_here = |id: &&TransactionalId| self.world.partition_of_transaction(**id) == Some(self.id);
        known.map_or_else(Vec::new, |known| known.keys().filter(is_here).copied().collect())
    }

    /// The transactional ids in the log of this partition, each as it was written last.
    fn transactions_in_log(&self, at: BrokerId) -> LiteMap<TransactionalId, TransactionMetadata> {
        let mut known = LiteMap::new();
        let batches = self.broker(at).into_iter().flat_map(|broker| broker.replica.log.batches());
        for record in batches.flat_map(|batch| &batch.batch.records) {
            let name = record.key.as_deref().and_then(TransactionMetadata::read_key);
            let id = name.and_then(|name| self.world.names.index_of(NameKind::TransactionalId, &name));
            let Some(id) = id.map(TransactionalId) else { continue };
            match record.value.as_deref().and_then(TransactionMetadata::read) {
                Some(metadata) => known.insert(id, metadata),
                None => known.remove(&id),
            };
        }
        known
    }
}
