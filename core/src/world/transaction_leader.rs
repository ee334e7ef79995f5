//! What a partition's leader has to do with transactions: it asks the coordinator before the first batch of one, writes
//! the markers that end them, and knows how far committed reads may go.

use super::{Acting, Body, ErrorCode, Replica, StoredBatch, Wants, World};
use crate::bytes::{ControlRecord, Record, RecordBatch};
use crate::command::Acks;
use crate::event::EventKind;
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, MessageId, Offset, ProducerIndex, RecordId, TopicName, TransactionalId,
};
use crate::rules::acknowledge::Answer;
use crate::rules::end_txn_marker::{MarkerVerdict, check_marker};
use crate::rules::last_stable_offset::{AbortedTxn, Unstable, last_stable_offset};
use crate::rules::producer_append::Origin;
use crate::rules::producer_state::{Content, LoggedBatch, ProducerState};
use crate::state::{CoordinatedTransaction, HeldBatch};
use crate::transactions::{
    BeforeAppend, IN_WORLDS, MarkerError, TransactionAnswer, TransactionError, TransactionRequest, TransactionSupport,
    TxnMarker, before_append, told_to_producer,
};
use std::sync::Arc;

/// How long a leader of a partition may take to write a marker: the coordinator's `request.timeout.ms`.
const MARKER_TIMEOUT_MS: i64 = 30_000;

/// Markers are nobody's records.
const MARKER: RecordId = RecordId { producer: ProducerIndex(0), count: 1 };

/// What a leader does with a batch before it appends it.
pub(super) enum First {
    Append,
    /// It waits for the transaction's coordinator.
    Waits,
    Refuse(ErrorCode),
}

impl Replica {
    /// Up to where the fate of every transaction is known.
    #[must_use]
    pub fn last_stable_offset(&self) -> Offset {
        if !IN_WORLDS {
            return self.high_watermark;
        }
        last_stable_offset(self.first_unstable().map(|(first, _)| first), self.high_watermark).offset()
    }

    /// The first offset of the earliest transaction that committed reads wait for, and why they do.
    #[must_use]
    pub fn first_unstable(&self) -> Option<(Offset, Unstable)> {
        let mut open = self.producers.open.clone();
        open.high_watermark_updated(self.high_watermark);
        open.first_unstable()
    }

    /// The aborted transactions that reach into these offsets.
    pub(crate) fn aborted(&self, from: Offset, end: Offset) -> Vec<AbortedTxn> {
        let mut state = ProducerState::default();
        let logged = self.log.batches().filter_map(|batch| batch.logged());
        let rows = logged.filter_map(|batch| state.update(&batch));
        rows.filter(|row| row.last_offset >= from && row.first_offset < end).collect()
    }

    /// What a reader of committed records gets to see: all that is decided, and not aborted.
    pub(crate) fn committed_records(&self) -> impl Iterator<Item = (&Record, RecordId)> {
        let end = self.last_stable_offset();
        let aborted = self.aborted(Offset::ZERO, end);
        let is_seen = move |batch: &&Arc<StoredBatch>| batch.next_offset() <= end && batch.is_for_reader(&aborted);
        let batches = self.log.batches().filter(is_seen);
        batches.flat_map(|batch| batch.batch.records.iter().zip(batch.names.iter().copied()))
    }
}

impl StoredBatch {
    /// What a program with this isolation level gets to see.
    pub(crate) fn is_for_reader(&self, aborted: &[AbortedTxn]) -> bool {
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
    pub(crate) fn reads_committed(&self, id: ConsumerIndex) -> bool {
        IN_WORLDS && self.consumers.get(&id).is_some_and(|consumer| consumer.settings.reads_committed)
    }

    /// The transactional id whose coordinator has asked for a marker, while it waits for it.
    fn transaction_of_marker(&self, request: MessageId) -> Option<TransactionalId> {
        let Endpoint::Broker(coordinator) = request.from else { return None };
        let waits = |known: &CoordinatedTransaction| known.markers.values().any(|asking| asking.waits_for(request));
        let known = self.transactions_of(coordinator)?;
        known.iter().find(|(_, known)| waits(known)).map(|(id, _)| *id)
    }

    fn support(&self) -> TransactionSupport {
        // Clients are of the same version as their cluster.
        TransactionSupport::of_produce(if self.topic.transaction_version.supports_epoch_bump() { 12 } else { 11 })
    }
}

impl Acting<'_> {
    /// Whether a transactional batch may be appended to the partition that is shown, or the coordinator is asked first.
    pub(super) fn ask_first(
        &mut self,
        at: BrokerId,
        request: MessageId,
        batch: &Arc<StoredBatch>,
        acks: Acks,
        timeout_ms: u32,
    ) -> First {
        let Endpoint::Producer(producer) = request.from else { return First::Append };
        let id = self.world.producers.get(&producer).and_then(|producer| producer.settings.transactional_id);
        let (Some(id), Some((leader, _))) = (id.filter(|_| IN_WORLDS), self.world.leading(at)) else {
            return First::Append;
        };
        let blind = self.world.in_current_epoch(leader, batch);
        let batch = blind.as_ref().unwrap_or(batch);
        let Some(LoggedBatch { producer, content: Content::Data(data), .. }) = batch.logged() else {
            return First::Append;
        };
        if before_append(leader.producers.producers.get(&producer), data) != BeforeAppend::AskCoordinator {
            return First::Append;
        }
        let home = self.world.partition_of_transaction(id);
        let Some(coordinator) = home.and_then(|home| self.world.coordinator(home)) else {
            return First::Refuse(ErrorCode::NotEnoughReplicas);
        };
        let held = HeldBatch { request, batch: Arc::clone(batch), acks, timeout_ms, asked: None };
        let trigger = self.trigger;
        self.emit_then(EventKind::BatchHeld { broker: at, held: Arc::new(held) });
        self.park(at, request, Wants::Coordinator, timeout_ms.into());
        let (producer, partition) = (batch.identity(), self.world.shown());
        let version = self.world.topic.transaction_version;
        let said = if self.world.support().adds_partition() {
            TransactionRequest::AddPartitions { producer, partitions: [partition].into(), version }
        } else {
            TransactionRequest::VerifyPartition { producer, partition }
        };
        self.send(at.into(), coordinator.into(), Body::Transaction { id, said: Arc::new(said) }, false);
        self.trigger = trigger;
        First::Waits
    }

    /// The coordinator has answered a leader, or can't: the batch is appended, or refused.
    pub(super) fn coordinator_answered(&mut self, at: BrokerId, question: MessageId, answer: TransactionAnswer) {
        let Some((_, leading)) = self.world.leading(at) else { return };
        let asked = |held: &&Arc<HeldBatch>| held.asked.is_some_and(|asked| asked.request == question);
        let Some(held) = leading.held.iter().find(asked).cloned() else { return };
        let (request, acks) = (held.request, held.acks);
        self.emit_then(EventKind::BatchReleased { broker: at, request });
        if let Err(error) = answer {
            let told = code_of(told_to_producer(self.world.support(), error));
            return self.answer_produce(at, request, acks, Err(told));
        }
        match self.take_batch(at, &held.batch, acks) {
            Ok((base, Answer::WaitFor(mark))) => {
                self.park(at, request, Wants::HighWatermark { base, mark }, held.timeout_ms.into());
            }
            Ok((base, _)) => self.answer_produce(at, request, acks, Ok(base)),
            Err(error) => self.answer_produce(at, request, acks, Err(error)),
        }
        self.serve_waiting_fetches(at);
    }

    /// A coordinator has the end of a transaction written into the partition that is shown.
    pub(super) fn marker_asked(&mut self, at: BrokerId, request: MessageId, marker: TxnMarker, coordinator_epoch: i32) {
        let Some((leader, _)) = self.world.leading(at) else {
            return self.marker_written(at, request, Err(MarkerError::Retriable));
        };
        let TxnMarker { producer, aborts, version } = marker;
        let entry = leader.producers.producers.get(&producer.id);
        let verdict = check_marker(entry, producer.epoch, coordinator_epoch, version.level(), Origin::Coordinator);
        if verdict != MarkerVerdict::Append {
            return self.marker_written(at, request, Err(MarkerError::Fenced));
        }
        let control = match aborts {
            true => ControlRecord::Abort { coordinator_epoch },
            false => ControlRecord::Commit { coordinator_epoch },
        };
        let mut batch = RecordBatch::of_records(vec![control.record(Offset::ZERO, self.world.tick.0)]);
        batch.attributes = batch.attributes.with_transactional().with_control();
        (batch.producer_id, batch.producer_epoch) = (producer.id, producer.epoch);
        let batch = Arc::new(StoredBatch { batch, names: vec![MARKER] });
        match self.take_batch(at, &batch, Acks::All) {
            Ok((base, Answer::WaitFor(mark))) => {
                self.park(at, request, Wants::HighWatermark { base, mark }, MARKER_TIMEOUT_MS);
            }
            Ok(_) => self.marker_written(at, request, Ok(())),
            Err(_) => self.marker_written(at, request, Err(MarkerError::Retriable)),
        }
        self.serve_waiting_fetches(at);
    }

    /// The marker is committed, or won't be. With it, the offsets of the transaction count.
    pub(super) fn marker_written(&mut self, at: BrokerId, request: MessageId, answer: Result<(), MarkerError>) {
        if answer.is_ok() && self.world.shown().topic == TopicName::OFFSETS {
            self.offsets_count(at);
        }
        let Some(id) = self.world.transaction_of_marker(request) else { return };
        self.send(at.into(), request.from, Body::WriteTxnMarkersResponse { request, id, answer }, false);
    }
}

/// What a producer is told, by its code.
pub(super) fn code_of(error: TransactionError) -> ErrorCode {
    match error {
        TransactionError::ConcurrentTransactions => ErrorCode::ConcurrentTransactions,
        TransactionError::CoordinatorNotAvailable | TransactionError::NotEnoughReplicas => ErrorCode::NotEnoughReplicas,
        TransactionError::InvalidProducerEpoch => ErrorCode::InvalidProducerEpoch,
        TransactionError::InvalidProducerIdMapping => ErrorCode::InvalidProducerIdMapping,
        TransactionError::NotCoordinator => ErrorCode::NotCoordinator,
        TransactionError::ProducerFenced => ErrorCode::ProducerFenced,
        TransactionError::TransactionAbortable => ErrorCode::TransactionAbortable,
        _ => ErrorCode::InvalidTxnState,
    }
}
