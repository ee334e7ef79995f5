//! What a partition's leader has to do with transactions: it asks the coordinator before the first batch of one, writes
//! the markers that end them, and knows how far committed reads may go.

use crate::bytes::{ControlRecord, Record, RecordBatch};
use crate::command::Acks;
use crate::event::{EventKind, TransactionEvent};
use crate::ids::{
    BrokerId, Endpoint, MessageId, Offset, PartitionId, ProducerId, ProducerIndex, RecordId, Tick, TopicName,
    TransactionalId,
};
use crate::pairs::InOrder;
use crate::rules::acknowledge::Answer;
use crate::rules::end_txn_marker::{MarkerVerdict, check_marker};
use crate::rules::last_stable_offset::{AbortedTxn, last_stable_offset};
use crate::rules::producer_append::Origin;
use crate::rules::producer_state::{Content, LoggedBatch};
use crate::state::{CoordinatedTransaction, HeldBatch, InTransaction, Produced};
use crate::transactions::{
    BeforeAppend, MarkerError, TransactionAnswer, TransactionError, TransactionRequest, TransactionVersion, TxnMarker,
    before_append, told_to_producer,
};
use crate::world::{Acting, Body, ErrorCode, Replica, Role, StoredBatch, Wants, World};
use std::sync::Arc;

/// How long a leader of a partition may take to write a marker: the coordinator's `request.timeout.ms`.
const MARKER_TIMEOUT_MS: i64 = 30_000;

/// `add.partitions.to.txn.retry.backoff.ms`.
const ADD_PARTITIONS_BACKOFF_MS: i64 = 20;

/// Markers are nobody's records.
const MARKER: RecordId = RecordId { producer: ProducerIndex(0), count: 1 };

/// What a leader does with a batch before it appends it.
pub(in crate::world) enum First {
    Append,
    /// It waits for the transaction's coordinator.
    Waits,
    Refuse(ErrorCode),
}

/// Why a marker was not written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkerRefused {
    /// It belongs to an older transaction, or comes from an older coordinator.
    Fenced(MarkerVerdict),
    /// The broker doesn't lead, or too few replicas are in sync.
    NotNow,
}

impl Replica {
    /// Up to where the fate of every transaction is known.
    #[must_use]
    pub fn last_stable_offset(&self) -> Offset {
        // The start of an open transaction may have been deleted.
        let first_unstable = self.first_unstable.map(|(first, _)| first.max(self.log.log_start));
        last_stable_offset(first_unstable, self.high_watermark).offset()
    }

    /// Keeps a batch while the coordinator is asked, and notes the verification that it waits for.
    pub(in crate::world) fn hold(&mut self, held: &Arc<HeldBatch>, now_ms: i64) {
        let Role::Leader(leading) = &mut self.role else { return };
        leading.held.push(Arc::clone(held));
        if let Some(LoggedBatch { producer, content: Content::Data(batch), .. }) = held.produced.batch.logged() {
            let bumps = held.produced.transaction.is_some_and(|transaction| transaction.support.adds_partition());
            self.producers.begin_verification(producer, batch, bumps, now_ms);
        }
    }

    /// If an append has ended this producer's verification, the batches that wait for it can't rely on it any more.
    pub(in crate::world) fn drop_guards(&mut self, producer: ProducerId) {
        if let Role::Leader(leading) = &mut self.role
            && !self.producers.verifications.contains_key(&producer)
        {
            let of_producer = leading.held.iter_mut().filter(|held| held.produced.batch.batch.producer_id == producer);
            of_producer.for_each(|held| Arc::make_mut(held).is_guarded = false);
        }
    }

    /// The aborted transactions that reach into these offsets.
    pub fn aborted(&self, from: Offset, end: Offset) -> Vec<AbortedTxn> {
        self.log.aborted(from, end)
    }

    /// What a reader of committed records gets to see: all that is decided, and not aborted.
    pub fn committed_records(&self) -> impl Iterator<Item = (&Record, RecordId)> {
        let end = self.last_stable_offset();
        let aborted = self.aborted(Offset::ZERO, end);
        let is_seen = move |batch: &&Arc<StoredBatch>| batch.next_offset() <= end && batch.is_for_reader(&aborted);
        let batches = self.log.batches().filter(is_seen);
        batches.flat_map(|batch| batch.batch.records.iter().zip(batch.names.iter().copied()))
    }
}

impl StoredBatch {
    /// The control batch that ends a transaction.
    pub fn of_marker(marker: TxnMarker, coordinator_epoch: i32, now: Tick) -> StoredBatch {
        let control = match marker.aborts {
            true => ControlRecord::Abort { coordinator_epoch },
            false => ControlRecord::Commit { coordinator_epoch },
        };
        let mut batch = RecordBatch::of_records(vec![control.record(Offset::ZERO, now.0)]);
        batch.attributes = batch.attributes.with_transactional().with_control();
        (batch.producer_id, batch.producer_epoch) = (marker.producer.id, marker.producer.epoch);
        StoredBatch { batch, names: vec![MARKER] }
    }

    /// What a program with this isolation level gets to see.
    pub fn is_for_reader(&self, aborted: &[AbortedTxn]) -> bool {
        let is_in = |row: &AbortedTxn| {
            row.producer == self.batch.producer_id
                && row.first_offset <= self.base_offset()
                && self.last_offset() <= row.last_offset
        };
        let attributes = self.batch.attributes;
        !(attributes.is_control() || attributes.is_transactional() && aborted.iter().any(is_in))
    }
}

impl World {
    /// The partitions of a produce request, if its leader adds them to the transaction at once.
    fn added_together(&self, request: MessageId) -> Vec<PartitionId> {
        let fields = self.request_fields(request);
        fields.topic_ids.keys().copied().filter(|_| fields.add_partitions_until.is_some()).collect()
    }

    /// The transactional id whose coordinator has asked for a marker, while it waits for it.
    fn transaction_of_marker(&self, request: MessageId) -> Option<TransactionalId> {
        let Endpoint::Broker(coordinator) = request.from else { return None };
        let waits = |known: &CoordinatedTransaction| known.markers.values().any(|asking| asking.waits_for(request));
        let known = self.transactions_of(coordinator)?;
        known.iter().find(|(_, known)| waits(known)).map(|(id, _)| *id)
    }
}

impl Acting<'_> {
    /// Whether a transactional batch may be appended to this partition, or the coordinator is asked first.
    pub(in crate::world) fn ask_first(&mut self, at: BrokerId, produced: &Produced) -> First {
        let verifies = self.world.topic.transaction_checks.verifies_partitions;
        let transaction = produced.transaction.filter(|is| verifies || is.support.adds_partition());
        let (Some(InTransaction { id, support }), Some((leader, _))) = (transaction, self.view().leading(at)) else {
            return First::Append;
        };
        let batch = self.world.in_current_epoch(leader, &produced.batch).unwrap_or_else(|| Arc::clone(&produced.batch));
        let data = match batch.logged().map(|logged| logged.content) {
            Some(Content::Data(data)) if data.transactional => data,
            _ => return First::Append,
        };
        let (producer, partition) = (batch.identity(), self.partition);
        match before_append(leader.producers.producers.get(&producer.id), data) {
            BeforeAppend::Nothing => return First::Append,
            BeforeAppend::Refuse => return First::Refuse(ErrorCode::InvalidProducerEpoch),
            BeforeAppend::AskCoordinator => {}
        }
        let home = self.world.partition_of_transaction(id);
        let Some(coordinator) = home.and_then(|home| self.world.coordinator(home)) else {
            return First::Refuse(ErrorCode::NotEnoughReplicas);
        };
        let held = HeldBatch { produced: Produced { batch, ..produced.clone() }, asked: None, is_guarded: true };
        let trigger = self.trigger;
        self.emit_then(EventKind::Transaction(TransactionEvent::BatchHeld { broker: at, held: Arc::new(held) }));
        self.park(at, produced.request, Wants::Coordinator, produced.timeout_ms.into());
        let said = if support.adds_partition() {
            TransactionRequest::AddPartitions {
                producer,
                partitions: self.world.added_together(produced.request).into_iter().chain([partition]).in_order(),
                version: TransactionVersion::V2,
            }
        } else {
            TransactionRequest::VerifyPartition { producer, partition }
        };
        self.send(at.into(), coordinator.into(), Body::Transaction { id, said: Arc::new(said) }, false);
        self.trigger = trigger;
        First::Waits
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

    /// The coordinator has answered a leader, or can't: the batch is appended, or refused.
    pub(in crate::world) fn coordinator_answered(
        &mut self,
        at: BrokerId,
        question: MessageId,
        answer: TransactionAnswer,
    ) {
        let Some((_, leading)) = self.view().leading(at) else { return };
        let asked = |held: &&Arc<HeldBatch>| held.asked.is_some_and(|asked| asked.request == question);
        let Some(held) = leading.held.iter().find(asked).cloned() else { return };
        let Produced { request, acks, transaction: Some(transaction), .. } = held.produced else { return };
        self.emit_then(EventKind::Transaction(TransactionEvent::BatchReleased { broker: at, request }));
        let may_retry = Some(self.world.tick) < self.world.request_fields(request).add_partitions_until;
        match answer {
            Ok(_) => {
                self.append_and_answer(at, &held.produced, held.is_guarded);
                for partition in self.world.added_together(request) {
                    self.on(partition, |acting| acting.retry_held_batch(at, request));
                }
            }
            Err(TransactionError::ConcurrentTransactions) if may_retry => {
                let held = Arc::new(HeldBatch { asked: None, ..HeldBatch::clone(&held) });
                self.emit_then(EventKind::Transaction(TransactionEvent::BatchHeld { broker: at, held }));
                self.park(at, request, Wants::Coordinator, ADD_PARTITIONS_BACKOFF_MS);
            }
            Err(error) => {
                self.answer_produce(at, request, acks, Err(code_of(told_to_producer(transaction.support, error))));
            }
        }
    }

    /// Starts over with a batch that found its coordinator busy. Returns whether the request has one here.
    pub(in crate::world) fn retry_held_batch(&mut self, at: BrokerId, request: MessageId) -> bool {
        let is_backing_off = |held: &&Arc<HeldBatch>| held.produced.request == request && held.asked.is_none();
        let Some(held) = self.view().leading(at).and_then(|(_, it)| it.held.iter().find(is_backing_off).cloned())
        else {
            return false;
        };
        self.emit_then(EventKind::Transaction(TransactionEvent::BatchReleased { broker: at, request }));
        match self.ask_first(at, &held.produced) {
            First::Append => self.append_and_answer(at, &held.produced, held.is_guarded),
            First::Refuse(error) => self.answer_produce(at, request, held.produced.acks, Err(error)),
            First::Waits => {}
        }
        true
    }

    /// A coordinator has the end of a transaction written into this partition.
    pub(in crate::world) fn marker_asked(
        &mut self,
        at: BrokerId,
        request: MessageId,
        marker: TxnMarker,
        coordinator_epoch: i32,
    ) {
        match self.take_marker(at, marker, coordinator_epoch) {
            Ok((base, Answer::WaitFor(mark))) => {
                self.park(at, request, Wants::HighWatermark { base, mark }, MARKER_TIMEOUT_MS);
            }
            Ok(_) => self.marker_written(at, request, Ok(())),
            Err(MarkerRefused::Fenced(_)) => self.marker_written(at, request, Err(MarkerError::Fenced)),
            Err(MarkerRefused::NotNow) => self.marker_written(at, request, Err(MarkerError::Retriable)),
        }
        self.serve_waiting_fetches(at);
    }

    /// Writes a marker, if this broker leads and may. Says where, and when the coordinator is answered.
    pub(in crate::world) fn take_marker(
        &mut self,
        at: BrokerId,
        marker: TxnMarker,
        coordinator_epoch: i32,
    ) -> Result<(Offset, Answer), MarkerRefused> {
        let (leader, _) = self.view().leading(at).ok_or(MarkerRefused::NotNow)?;
        let entry = leader.producers.producers.get(&marker.producer.id);
        let (epoch, version) = (marker.producer.epoch, marker.version.level());
        match check_marker(entry, epoch, coordinator_epoch, version, Origin::Coordinator) {
            MarkerVerdict::Append => {
                let batch = StoredBatch::of_marker(marker, coordinator_epoch, self.world.tick);
                self.take_batch(at, &Arc::new(batch), Acks::All).map_err(|_| MarkerRefused::NotNow)
            }
            fenced => Err(MarkerRefused::Fenced(fenced)),
        }
    }

    /// The marker is committed, or won't be. With it, the offsets of the transaction count.
    pub(in crate::world) fn marker_written(
        &mut self,
        at: BrokerId,
        request: MessageId,
        answer: Result<(), MarkerError>,
    ) {
        if answer.is_ok() && self.partition.topic == TopicName::OFFSETS {
            self.complete_txn_offsets(at);
        }
        let Some(id) = self.world.transaction_of_marker(request) else { return };
        self.send(at.into(), request.from, Body::WriteTxnMarkersResponse { request, id, answer }, false);
    }

    /// Only a response ends the wait, so one is sent even if the coordinator has gone. Nobody reads its id then.
    pub(super) fn marker_timed_out(&mut self, at: BrokerId, request: MessageId) {
        let id = self.world.transaction_of_marker(request).unwrap_or(TransactionalId(0));
        let answer = Err(MarkerError::Retriable);
        self.send(at.into(), request.from, Body::WriteTxnMarkersResponse { request, id, answer }, false);
    }
}

/// What a producer is told, by its code.
pub(in crate::world) fn code_of(error: TransactionError) -> ErrorCode {
    match error {
        TransactionError::ConcurrentTransactions => ErrorCode::ConcurrentTransactions,
        TransactionError::CoordinatorLoadInProgress
        | TransactionError::CoordinatorNotAvailable
        | TransactionError::NotEnoughReplicas => ErrorCode::NotEnoughReplicas,
        TransactionError::InvalidProducerEpoch => ErrorCode::InvalidProducerEpoch,
        TransactionError::InvalidProducerIdMapping => ErrorCode::InvalidProducerIdMapping,
        TransactionError::NotCoordinator => ErrorCode::NotCoordinator,
        TransactionError::ProducerFenced => ErrorCode::ProducerFenced,
        TransactionError::TransactionAbortable => ErrorCode::TransactionAbortable,
        _ => ErrorCode::InvalidTxnState,
    }
}
