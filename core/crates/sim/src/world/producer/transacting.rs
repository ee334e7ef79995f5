//! A transactional producer: what its program wants, and what it makes of the coordinator's answers (Kafka:
//! `KafkaProducer`, `TransactionManager`). What it decides is said in [`crate::transactions::TransactionalProducer`].

use crate::command::{ProducerSettings, TransactionStep};
use crate::event::{EventKind, Refusal};
use crate::ids::{ConsumerIndex, Endpoint, MessageId, PartitionId, ProducerIndex, RecordId, Tick, TransactionalId};
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::state::{Transacting, TransactionAsk, TxnOffsets};
use crate::transactions::{AfterAnswer, ProducerStep, TransactionAnswer, TransactionError, TransactionalProducer};
use crate::world::broker::transaction_leader::code_of;
use crate::world::{Acting, Asking, Body, ErrorCode, Queue, World};
use std::sync::Arc;

impl World {
    pub(in crate::world) fn transacting(&self, id: ProducerIndex) -> Option<&Transacting> {
        self.producers.get(&id)?.transacting.as_deref()
    }

    /// Whether batches may go: one whose transaction does not know of them yet has to wait.
    pub(in crate::world) fn may_send_batches(&self, id: ProducerIndex) -> bool {
        self.transacting(id).is_none_or(|at| at.requests.is_empty() && at.client.identity().epoch.0 >= 0)
    }

    /// Whether `send()` takes a record now.
    pub(in crate::world) fn may_send(&self, id: ProducerIndex) -> Result<(), Refusal> {
        let is_transactional = |settings: ProducerSettings| settings.transactional_id.is_some();
        match self.transacting(id).map(Transacting::step) {
            None if self.producer_settings(id).is_some_and(is_transactional) => {
                Err(Refusal::NotNow(id, ProducerStep::Uninitialized))
            }
            None | Some(ProducerStep::InTransaction) => Ok(()),
            Some(step) => Err(Refusal::NotNow(id, step)),
        }
    }

    /// Who is asked next, if anybody can be: the coordinator of the transactional id, or that of a group.
    fn asks_whom(&self, id: ProducerIndex) -> Option<(PartitionId, TransactionalId)> {
        let transactional_id = self.producer_settings(id)?.transactional_id?;
        let home = match self.transacting(id)?.requests.first()? {
            TransactionAsk::Transaction(_) => self.partition_of_transaction(transactional_id),
            TransactionAsk::Offsets(said) => self.group_partition(said.consumer),
        };
        home.map(|home| (home, transactional_id))
    }

    fn has_batches(&self, id: ProducerIndex) -> bool {
        self.queues(id).any(|queue| queue.records().next().is_some())
    }

    /// When a transactional producer next asks something by itself.
    pub(in crate::world) fn transacting_due(&self, id: ProducerIndex) -> Option<Tick> {
        let at = self.transacting(id)?;
        let is_there = || self.asks_whom(id).is_some_and(|(home, _)| self.coordinator(home).is_some());
        if at.requests.is_empty() {
            return at.ends.filter(|_| !self.has_batches(id)).map(|_| self.tick);
        }
        // What would be refused again, it does not ask again.
        let is_refused = || {
            let asks = matches!(at.requests.first(), Some(TransactionAsk::Transaction(_)));
            matches!(at.asking, Asking::BackOff { .. }) && asks && self.transaction_is_busy(id)
        };
        at.asking.may_ask_at(self.tick).filter(|_| is_there() && !is_refused())
    }
}

impl Acting<'_> {
    /// A program that begins fences its predecessors, and gets a producer id and an epoch (`initTransactions()`).
    pub(in crate::world) fn initialize_transactions(&mut self, id: ProducerIndex) {
        let Some(settings) = self.world.producer_settings(id) else { return };
        let timeout_ms = i32::try_from(settings.transaction_timeout_ms).unwrap_or(i32::MAX);
        let mut client = TransactionalProducer::new(self.world.topic.transaction_version, timeout_ms);
        let requests = vec![TransactionAsk::Transaction(Arc::new(client.initialize()))];
        self.producer_is(id, Transacting { client, requests, asking: Asking::Idle, ends: None });
        self.ask_coordinator_of_transaction(id);
    }

    fn producer_is(&mut self, id: ProducerIndex, is: Transacting) {
        let before = self.world.transacting(id);
        if before != Some(&is) {
            let news = before.map(Transacting::step) != Some(is.step());
            self.emit_then(EventKind::ProducerTurned { producer: id, news, transacting: Arc::new(is) });
        }
    }

    /// Does what is to be done next: asks, or ends the transaction once nothing of it is under way.
    pub(in crate::world) fn transacting_acts(&mut self, id: ProducerIndex) {
        let Some(mut at) = self.world.transacting(id).cloned() else { return };
        if at.requests.is_empty() && !self.world.has_batches(id) {
            let Some(aborts) = at.ends.take() else { return };
            // A batch may have failed meanwhile: then it can only be aborted.
            let asks = at.client.end(aborts).ok().flatten();
            at.requests.extend(asks.map(|said| TransactionAsk::Transaction(Arc::new(said))));
            self.producer_is(id, at);
        }
        self.ask_coordinator_of_transaction(id);
    }

    fn ask_coordinator_of_transaction(&mut self, id: ProducerIndex) {
        let (Some(at), now) = (self.world.transacting(id), self.world.tick) else { return };
        if at.asking.may_ask_at(now).is_none_or(|at| at > now) {
            return;
        }
        let (Some(ask), Some((home, transactional_id))) = (at.requests.first().cloned(), self.world.asks_whom(id))
        else {
            return;
        };
        if let Some(coordinator) = self.world.coordinator(home) {
            let body = match ask {
                TransactionAsk::Transaction(said) => Body::Transaction { id: transactional_id, said },
                TransactionAsk::Offsets(said) => Body::TxnOffsetCommit { id: transactional_id, said },
            };
            self.send(id.into(), coordinator.into(), body, false);
        }
    }

    /// `beginTransaction()`, `commitTransaction()`, `abortTransaction()`.
    pub(in crate::world) fn take_transaction_step(
        &mut self,
        id: ProducerIndex,
        step: TransactionStep,
    ) -> Result<(), Refusal> {
        self.world.producer(id)?;
        let Some(mut at) = self.world.transacting(id).cloned() else {
            return Err(self.world.may_send(id).err().unwrap_or(Refusal::NotTransactional(id)));
        };
        let is_open = self.world.may_send(id).is_ok();
        let can_abort = is_open || matches!(at.step(), ProducerStep::AbortableError(_));
        match step {
            TransactionStep::Begin => at.client.begin().map_err(|step| Refusal::NotNow(id, step))?,
            TransactionStep::Commit if is_open => at.ends = Some(false),
            TransactionStep::Abort if can_abort => at.ends = Some(true),
            TransactionStep::Commit | TransactionStep::Abort => {
                return Err(self.world.may_send(id).err().unwrap_or(Refusal::NotNow(id, at.client.step())));
            }
        }
        let ends = at.ends;
        self.producer_is(id, at);
        match ends {
            Some(true) => self.drop_unsent(id),
            Some(false) => {
                self.emit(EventKind::FlushAsked { producer: id });
                self.on_each(|acting| acting.send_if_ready(id));
            }
            None => {}
        }
        self.transacting_acts(id);
        Ok(())
    }

    /// What has not been sent when a transaction is aborted never is (Kafka:
    /// `RecordAccumulator.abortUndrainedBatches`).
    fn drop_unsent(&mut self, id: ProducerIndex) {
        self.on_each(|acting| {
            let queue = acting.view().queue(id);
            let records: Vec<RecordId> =
                queue.into_iter().flat_map(|queue: &Queue| &queue.open).map(|send| send.name).collect();
            if !records.is_empty() {
                acting.emit(EventKind::SendFailed { producer: id, records, error: ErrorCode::TransactionAborted });
            }
        });
    }

    /// A record goes to this partition: the transaction has to know.
    pub(in crate::world) fn add_to_transaction(&mut self, id: ProducerIndex, partition: PartitionId) {
        let Some(mut at) = self.world.transacting(id).cloned() else { return };
        if let Ok(asks) = at.client.send_to(partition) {
            at.requests.extend(asks.map(|said| TransactionAsk::Transaction(Arc::new(said))));
            self.producer_is(id, at);
            self.ask_coordinator_of_transaction(id);
        }
    }

    /// `sendOffsetsToTransaction()`: where the consumer is now.
    pub(in crate::world) fn send_offsets(&mut self, id: ProducerIndex, consumer: ConsumerIndex) -> Result<(), Refusal> {
        self.world.producer(id)?;
        self.world.consumer(consumer)?;
        self.world.may_send(id)?;
        self.world.transacting(id).ok_or(Refusal::NotTransactional(id))?;
        let home = self.world.group_partition(consumer).ok_or(Refusal::NoCoordinator)?;
        self.add_to_transaction(id, home);
        let Some(mut at) = self.world.transacting(id).cloned() else { return Ok(()) };
        let offsets = self.world.positions(consumer);
        let (producer, who) = (at.client.identity(), self.world.group_metadata(consumer));
        at.requests.push(TransactionAsk::Offsets(Arc::new(TxnOffsets { producer, consumer, who, offsets })));
        self.producer_is(id, at);
        self.ask_coordinator_of_transaction(id);
        Ok(())
    }

    /// What the coordinator of the transactional id says.
    pub(in crate::world) fn transaction_answered(&mut self, id: ProducerIndex, answer: TransactionAnswer) {
        let Some(mut at) = self.world.transacting(id).cloned() else { return };
        let Some(TransactionAsk::Transaction(said)) = at.requests.first().cloned() else { return };
        let was = at.client.identity();
        match at.client.answered(&said, answer) {
            AfterAnswer::AskAgain => return self.ask_transaction_again(id, at),
            AfterAnswer::Done => _ = at.requests.remove(0),
            AfterAnswer::Ask(next) => at.requests = vec![TransactionAsk::Transaction(Arc::new(next))],
            AfterAnswer::Failed => at.requests.clear(),
        }
        let identity = at.client.identity();
        self.producer_is(id, at);
        if identity != was {
            self.emit(EventKind::ProducerIdAssigned { producer: id, identity });
        }
        self.go_on_with_transaction(id);
    }

    /// What the coordinator of a group says.
    pub(in crate::world) fn txn_offsets_answered(&mut self, id: ProducerIndex, answer: Result<(), ErrorCode>) {
        let Some(mut at) = self.world.transacting(id).cloned() else { return };
        match answer {
            Err(error) if error.may_pass() && !is_of_member(error) => return self.ask_transaction_again(id, at),
            Err(error) => {
                at.client.send_failed(error_of(error));
                at.requests.clear();
            }
            Ok(()) => _ = at.requests.remove(0),
        }
        self.producer_is(id, at);
        self.go_on_with_transaction(id);
    }

    fn ask_transaction_again(&mut self, id: ProducerIndex, mut at: Transacting) {
        at.asking = Asking::BackOff { until: self.world.tick.plus_ms(RETRY_BACKOFF_MS) };
        self.producer_is(id, at);
    }

    fn go_on_with_transaction(&mut self, id: ProducerIndex) {
        self.transacting_acts(id);
        if self.world.may_send_batches(id) {
            self.on_each(|acting| acting.send_if_ready(id));
        }
    }

    /// A batch was refused for good, or given up: the transaction can't be committed any more. Says whether there is
    /// one.
    pub(in crate::world) fn transaction_failed(&mut self, id: ProducerIndex, error: ErrorCode) -> bool {
        let Some(mut at) = self.world.transacting(id).cloned() else { return false };
        at.client.send_failed(error_of(error));
        self.producer_is(id, at);
        self.transacting_acts(id);
        true
    }

    /// A request got no answer.
    pub(in crate::world) fn transaction_not_heard(&mut self, request: MessageId) {
        if let Endpoint::Broker(at) = request.from {
            let unheard = Err(TransactionError::CoordinatorNotAvailable);
            for partition in self.world.partitions() {
                self.on(partition, |acting| acting.coordinator_answered(at, request, unheard));
            }
        }
    }
}

/// The group has gone on without the consumer.
fn is_of_member(error: ErrorCode) -> bool {
    use ErrorCode::{FencedInstanceId, IllegalGeneration, StaleMemberEpoch, UnknownMemberId};
    matches!(error, FencedInstanceId | IllegalGeneration | StaleMemberEpoch | UnknownMemberId)
}

fn error_of(error: ErrorCode) -> TransactionError {
    let all = [
        TransactionError::InvalidProducerEpoch,
        TransactionError::InvalidProducerIdMapping,
        TransactionError::InvalidTxnState,
        TransactionError::ProducerFenced,
    ];
    all.into_iter().find(|known| code_of(*known) == error).unwrap_or(TransactionError::TransactionAbortable)
}
