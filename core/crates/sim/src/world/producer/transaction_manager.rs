//! Sends a transactional producer's requests and handles the responses (Kafka: `TransactionManager`). The state
//! transitions are in [`TransactionalProducer`].

use crate::command::TransactionStep;
use crate::event::{EventKind, ProducerEvent, Refusal};
use crate::ids::{BrokerId, ConsumerIndex, PartitionId, ProducerIndex, Tick};
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::state::{Call, Transacting, TransactionAsk, TxnOffsets};
use crate::transactions::{
    AfterAnswer, ProducerStep, TransactionAnswer, TransactionError, TransactionRequest, TransactionalProducer,
};
use crate::world::broker::transaction_leader::code_of;
use crate::world::{Acting, Asking, Body, ErrorCode, Producer, World};
use std::sync::Arc;

impl Producer {
    /// Batches wait for a producer id, and for every request to a coordinator.
    pub(in crate::world) fn may_drain(&self) -> bool {
        !self.needs_producer_id() && self.transacting.as_ref().is_none_or(|manager| manager.requests.is_empty())
    }

    /// A transactional producer only sends inside a transaction.
    pub(super) fn check_can_send(&self) -> Result<(), Refusal> {
        if self.is_closing() {
            return Err(Refusal::NotRunning(self.id.into()));
        }
        if self.settings.transactional_id.is_none() {
            return Ok(());
        }
        match self.transaction_manager()?.step() {
            ProducerStep::InTransaction => Ok(()),
            step => Err(Refusal::NotNow(self.id, step)),
        }
    }

    fn transaction_manager(&self) -> Result<&Transacting, Refusal> {
        self.settings.transactional_id.ok_or(Refusal::NotTransactional(self.id))?;
        self.transacting.as_deref().ok_or(Refusal::NotNow(self.id, ProducerStep::Uninitialized))
    }
}

impl Transacting {
    fn enqueue(&mut self, request: Option<TransactionRequest>) {
        self.requests.extend(request.map(|request| TransactionAsk::Transaction(Arc::new(request))));
    }
}

impl World {
    pub(in crate::world) fn transacting(&self, id: ProducerIndex) -> Option<&Transacting> {
        self.producers.get(&id)?.transacting.as_deref()
    }

    /// The group or transaction coordinator that the producer's next request goes to.
    fn next_coordinator(&self, producer: &Producer) -> Option<BrokerId> {
        self.coordinator(match producer.transacting.as_ref()?.requests.first() {
            Some(TransactionAsk::Offsets(offsets)) => self.group_partition(offsets.consumer)?,
            _ => self.partition_of_transaction(producer.settings.transactional_id?)?,
        })
    }

    /// Whether the coordinator of a producer's transactional id has its hands full with it.
    fn transaction_is_busy(&self, id: ProducerIndex) -> bool {
        let id = self.producer_settings(id).and_then(|settings| settings.transactional_id);
        let home = id.and_then(|id| self.partition_of_transaction(id));
        let coordinator = home.and_then(|home| self.coordinator(home));
        let known = coordinator.zip(id).and_then(|(at, id)| self.coordinated_transaction(at, id));
        known.is_some_and(|known| known.transaction.is_busy())
    }

    /// When the producer next sends a request to a coordinator.
    pub(in crate::world) fn transaction_request_due(&self, producer: &Producer) -> Option<Tick> {
        let manager = producer.transacting.as_ref()?;
        let Some(next) = manager.requests.first() else {
            return (manager.ends.is_some() && !producer.accumulator.has_incomplete()).then_some(self.tick);
        };
        let at = manager.asking.may_ask_at(self.tick)?;
        self.next_coordinator(producer)?;
        // Retries that would only get the same error are left out.
        let is_retry = matches!((next, manager.asking), (TransactionAsk::Transaction(_), Asking::BackOff { .. }));
        (!(is_retry && self.transaction_is_busy(producer.id))).then_some(at)
    }
}

impl Acting<'_> {
    /// `initTransactions()`.
    pub(super) fn init_transactions(&mut self, id: ProducerIndex) {
        let Some(settings) = self.world.producer_settings(id) else { return };
        let timeout_ms = i32::try_from(settings.transaction_timeout_ms).unwrap_or(i32::MAX);
        let mut client = TransactionalProducer::new(self.world.topic.transaction_version, timeout_ms);
        let requests = vec![TransactionAsk::Transaction(Arc::new(client.initialize()))];
        self.update_manager(id, Transacting { client, requests, asking: Asking::Idle, ends: None });
        self.send_transaction_request(id);
    }

    /// Stores the new state, and fails the requests and batches that it no longer allows (`Sender.runOnce`).
    fn update_manager(&mut self, id: ProducerIndex, mut manager: Transacting) {
        let step = manager.step();
        match step {
            ProducerStep::FatalError(_) => (manager.requests, manager.asking) = (Vec::new(), Asking::Idle),
            ProducerStep::AbortableError(_) => {
                let mut is_in_flight = manager.asking.asked().is_some();
                manager.requests.retain(|request| {
                    std::mem::take(&mut is_in_flight) || matches!(request, TransactionAsk::Transaction(_))
                });
            }
            _ => {}
        }
        let before = self.world.transacting(id);
        if before == Some(&manager) {
            return;
        }
        let news = before.map(Transacting::step) != Some(step);
        self.emit_then(EventKind::Producer(id, ProducerEvent::ProducerTurned { news, transacting: Arc::new(manager) }));
        let error = match step {
            ProducerStep::Aborting => ErrorCode::TransactionAborted,
            ProducerStep::AbortableError(error) | ProducerStep::FatalError(error) => code_of(error),
            _ => return,
        };
        self.on_each_deque(id, |acting| {
            let Some(producer) = acting.world.producers.get(&id) else { return };
            let Some(deque) = producer.accumulator.deque(acting.partition) else { return };
            let drained = deque.drained().filter(|_| matches!(step, ProducerStep::FatalError(_)));
            let mut failed: Vec<_> = drained.map(|drained| drained.batch.names.clone()).collect();
            failed.extend(deque.unsent.first().map(|_| deque.unsent.record_ids().collect()));
            for records in failed {
                acting.emit(EventKind::Producer(id, ProducerEvent::SendFailed { records, error }));
            }
        });
    }

    /// Sends the next request. `EndTxn` waits until every batch is complete.
    pub(in crate::world) fn advance_transaction(&mut self, id: ProducerIndex) {
        let Some((producer, manager)) = self.world.producers.get(&id).zip(self.world.transacting(id)) else { return };
        if let Some(aborts) = manager.ends
            && manager.requests.is_empty()
            && !producer.accumulator.has_incomplete()
        {
            let mut manager = Transacting { ends: None, ..manager.clone() };
            // A commit is refused here if a batch has failed since it was called.
            let request = manager.client.end(aborts).ok().flatten();
            manager.enqueue(request);
            self.update_manager(id, manager);
        }
        self.send_transaction_request(id);
    }

    fn send_transaction_request(&mut self, id: ProducerIndex) {
        let Some((producer, manager)) = self.world.producers.get(&id).zip(self.world.transacting(id)) else { return };
        if let Some(request) = manager.requests.first().cloned()
            && manager.asking.may_ask_at(self.world.tick).is_some_and(|at| at <= self.world.tick)
            && let Some(transactional_id) = producer.settings.transactional_id
            && let Some(coordinator) = self.world.next_coordinator(producer)
        {
            let body = match request {
                TransactionAsk::Transaction(said) => Body::Transaction { id: transactional_id, said },
                TransactionAsk::Offsets(said) => Body::TxnOffsetCommit { id: transactional_id, said },
            };
            self.send(id.into(), coordinator.into(), body, false);
        }
    }

    /// `beginTransaction()`, `commitTransaction()` or `abortTransaction()`.
    pub(super) fn take_transaction_step(&mut self, id: ProducerIndex, step: TransactionStep) -> Result<(), Refusal> {
        let mut manager = self.world.producer(id)?.transaction_manager()?.clone();
        match (step, manager.step()) {
            (TransactionStep::Begin, state) => manager.client.begin().map_err(|_| Refusal::NotNow(id, state))?,
            (TransactionStep::Commit, ProducerStep::InTransaction) => manager.ends = Some(false),
            (TransactionStep::Abort, ProducerStep::InTransaction | ProducerStep::AbortableError(_)) => {
                manager.ends = Some(true)
            }
            (_, state) => return Err(Refusal::NotNow(id, state)),
        }
        self.update_manager(id, manager);
        if step == TransactionStep::Commit {
            self.emit(EventKind::Producer(id, ProducerEvent::FlushAsked));
            self.on_each_deque(id, |acting| acting.send_new_batches(id));
        }
        self.advance_transaction(id);
        Ok(())
    }

    /// `maybeAddPartition`.
    pub(super) fn add_to_transaction(&mut self, id: ProducerIndex, partition: PartitionId) {
        let manager = self.world.transacting(id).filter(|manager| !manager.client.contains(partition));
        if let Some(mut manager) = manager.cloned()
            && let Ok(request) = manager.client.send_to(partition)
        {
            manager.enqueue(request);
            self.update_manager(id, manager);
            self.send_transaction_request(id);
        }
    }

    /// `sendOffsetsToTransaction()`, with the consumer's current positions and group metadata.
    pub(in crate::world) fn send_offsets(&mut self, id: ProducerIndex, consumer: ConsumerIndex) -> Result<(), Refusal> {
        let producer = self.world.producer(id)?.accumulator.identity();
        self.world.consumer(consumer)?;
        let offsets = self.world.positions(consumer);
        let who = self.world.group_metadata(consumer);
        self.call_producer(id, Call::SendOffsets(Arc::new(TxnOffsets { producer, consumer, who, offsets })))
    }

    pub(super) fn enqueue_offsets(&mut self, id: ProducerIndex, offsets: &Arc<TxnOffsets>) -> Result<(), Refusal> {
        let producer = self.world.producer(id)?;
        producer.transaction_manager()?;
        producer.check_can_send()?;
        if offsets.offsets.is_empty() {
            return Ok(());
        }
        self.add_to_transaction(id, self.world.group_partition(offsets.consumer).ok_or(Refusal::NoCoordinator)?);
        let mut manager = self.world.producer(id)?.transaction_manager()?.clone();
        manager.requests.push(TransactionAsk::Offsets(Arc::clone(offsets)));
        self.update_manager(id, manager);
        self.send_transaction_request(id);
        Ok(())
    }

    pub(in crate::world) fn handle_transaction_response(&mut self, id: ProducerIndex, response: TransactionAnswer) {
        let Some(mut manager) = self.world.transacting(id).cloned() else { return };
        let Some(TransactionAsk::Transaction(request)) = manager.requests.first().cloned() else { return };
        let outcome = manager.client.answered(&request, response);
        self.finish_request(id, manager, outcome);
    }

    /// `TxnOffsetCommitHandler.handleResponse`.
    pub(in crate::world) fn handle_txn_offsets_response(&mut self, id: ProducerIndex, response: Result<(), ErrorCode>) {
        use ErrorCode::{FencedInstanceId, IllegalGeneration, StaleMemberEpoch, TransactionAbortable, UnknownMemberId};
        let Some(mut manager) = self.world.transacting(id).cloned() else { return };
        let outcome = match response {
            Ok(()) => AfterAnswer::Done,
            Err(FencedInstanceId | IllegalGeneration | StaleMemberEpoch | UnknownMemberId | TransactionAbortable) => {
                manager.client.request_failed(TransactionError::TransactionAbortable)
            }
            Err(error) if error.may_pass() => AfterAnswer::AskAgain,
            Err(error) => {
                manager.client.request_failed(transaction_error(error).unwrap_or(TransactionError::UnknownServerError))
            }
        };
        self.finish_request(id, manager, outcome);
    }

    fn finish_request(&mut self, id: ProducerIndex, mut manager: Transacting, outcome: AfterAnswer) {
        match outcome {
            AfterAnswer::AskAgain => {
                manager.asking = Asking::BackOff { until: self.world.tick.plus_ms(RETRY_BACKOFF_MS) };
                return self.update_manager(id, manager);
            }
            AfterAnswer::Done => _ = manager.requests.remove(0),
            AfterAnswer::Ask(next) => manager.requests = vec![TransactionAsk::Transaction(Arc::new(next))],
            AfterAnswer::Failed => manager.requests.clear(),
        }
        let identity = manager.client.identity();
        self.update_manager(id, manager);
        if self.world.producers.get(&id).is_some_and(|producer| producer.accumulator.identity() != identity) {
            self.emit(EventKind::Producer(id, ProducerEvent::ProducerIdAssigned { identity }));
        }
        self.advance_transaction(id);
        if self.world.producers.get(&id).is_some_and(Producer::may_drain) {
            self.on_each_deque(id, |acting| acting.send_new_batches(id));
        }
    }

    /// A record has failed, so its transaction, if any, can't commit (`maybeTransitionToErrorState`).
    pub(super) fn fail_transaction(&mut self, id: ProducerIndex, error: ErrorCode) {
        let Some(mut manager) = self.world.transacting(id).cloned() else { return };
        manager.client.send_failed(transaction_error(error).unwrap_or(TransactionError::TransactionAbortable));
        self.update_manager(id, manager);
        self.advance_transaction(id);
    }

    /// A transactional call has waited for `max.block.ms`.
    pub(in crate::world) fn time_out_call(&mut self, id: ProducerIndex) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let Some(call) = self.world.transacting(id).and_then(Transacting::blocking_call) else { return };
        let has_coordinator = self.world.next_coordinator(producer).is_some();
        let max_block_ms = producer.settings.max_block_ms;
        self.emit_producer(id, ProducerEvent::CallTimedOut { call, max_block_ms, has_coordinator });
    }
}

fn transaction_error(error: ErrorCode) -> Option<TransactionError> {
    use TransactionError::{InvalidProducerEpoch, InvalidProducerIdMapping, InvalidTxnState, ProducerFenced};
    [InvalidProducerEpoch, InvalidProducerIdMapping, InvalidTxnState, ProducerFenced]
        .into_iter()
        .find(|known| code_of(*known) == error)
}
