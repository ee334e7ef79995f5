//! A transactional id at its coordinator (Kafka: `TransactionCoordinator`, `TransactionMarkerChannelManager`).
//!
//! Whatever changes is written to `__transaction_state` first. Until that is committed, nothing else is taken, and the
//! answer waits. Once the end of a transaction is written, it is decided: its markers are written until every partition
//! has one, by the next coordinator if need be.

use super::metadata::{LAST_EPOCH, after};
use super::{
    InitProducerId, ProducerIdAndEpoch, TransactionAnswer, TransactionError, TransactionMetadata, TransactionRequest,
    TransactionState, TransactionVersion,
};
use crate::ids::{MessageId, PartitionId, ProducerEpoch, ProducerId, Tick};
use std::collections::BTreeSet;

/// `transaction.max.timeout.ms`.
const MAX_TIMEOUT_MS: i32 = 900_000;

/// What a coordinator wants done, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    Answer(MessageId, TransactionAnswer),
    /// A record of `__transaction_state`. [`Transaction::written`] wants to hear what has come of it.
    Write(TransactionMetadata),
    /// `WriteTxnMarkers`, to the leaders of these partitions. [`Transaction::marker_written`] wants to hear of each.
    WriteMarkers(TxnMarker, BTreeSet<PartitionId>),
}

/// The end of a transaction in one of its partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TxnMarker {
    pub producer: ProducerIdAndEpoch,
    pub aborts: bool,
    pub version: TransactionVersion,
}

/// Why a partition has not taken a marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MarkerError {
    /// Nobody leads it, too few replicas are in sync, or the answer was lost.
    Retriable,
    /// `INVALID_PRODUCER_EPOCH` or `TRANSACTION_COORDINATOR_FENCED`: it belongs to the past.
    Fenced,
}

/// Producer ids that nobody has had (Kafka: `ProducerIdManager`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProducerIds {
    pub next: ProducerId,
}

impl ProducerIds {
    pub fn generate(&mut self) -> ProducerId {
        let next = self.next;
        self.next = ProducerId(next.0 + 1);
        next
    }
}

/// What a coordinator has besides its transactional ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TransactionCoordinator {
    /// The cluster's.
    pub version: TransactionVersion,
    pub ids: ProducerIds,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Transaction {
    pub(super) metadata: TransactionMetadata,
    pub(super) pending: Option<Pending>,
    /// Its epoch was raised to fence a producer, which could not be written. Nobody knows the new one, so it will do
    /// for the next attempt.
    has_failed_epoch_fence: bool,
}

/// What the transactional id is about to be.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Pending {
    to: TransactionMetadata,
    /// Who is told once it is.
    answer: Option<(MessageId, TransactionAnswer)>,
    fences: bool,
}

/// What a request leads to.
pub(super) enum Judged {
    Answer(TransactionAnswer),
    /// The answer is given when the change is written.
    Change(TransactionMetadata, TransactionAnswer),
    /// The open transaction is aborted first.
    Fence(TransactionAnswer),
}

impl From<TransactionError> for Judged {
    fn from(error: TransactionError) -> Self {
        Judged::Answer(Err(error))
    }
}

impl Transaction {
    /// The transactional id that a request is about, if it may be about it. `InitProducerId` makes a new one known.
    pub fn of_request(
        known: Option<&Transaction>,
        said: &TransactionRequest,
        coordinator: &mut TransactionCoordinator,
        now: Tick,
    ) -> Result<Transaction, TransactionError> {
        if let TransactionRequest::InitProducerId(init) = said {
            let InitProducerId { timeout_ms, expected } = *init;
            if (expected.id == ProducerId::NONE) != (expected.epoch == ProducerEpoch::NONE) {
                return Err(TransactionError::InvalidRequest);
            }
            if !(1..=MAX_TIMEOUT_MS).contains(&timeout_ms) {
                return Err(TransactionError::InvalidTransactionTimeout);
            }
            let new = || Transaction::of(TransactionMetadata::new(coordinator.ids.generate(), timeout_ms, now));
            return Ok(known.cloned().unwrap_or_else(new));
        }
        known.cloned().ok_or(TransactionError::InvalidProducerIdMapping)
    }

    fn of(metadata: TransactionMetadata) -> Transaction {
        Transaction { metadata, pending: None, has_failed_epoch_fence: false }
    }

    /// As its last coordinator has written it. If it was decided, the markers are written again.
    #[must_use]
    pub fn of_record(metadata: TransactionMetadata, now: Tick) -> (Transaction, Vec<Act>) {
        let mut transaction = Transaction::of(metadata);
        let acts = transaction.write_markers(now);
        (transaction, acts)
    }

    #[must_use]
    pub fn metadata(&self) -> &TransactionMetadata {
        &self.metadata
    }

    /// Something of it is being written, or markers are on their way: a request would be refused now.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.pending.is_some()
    }

    /// Whoever waits for an answer.
    #[must_use]
    pub fn waiting(&self) -> Option<MessageId> {
        self.pending.as_ref()?.answer.as_ref().map(|(request, _)| *request)
    }

    pub fn take(
        &mut self,
        request: MessageId,
        said: &TransactionRequest,
        coordinator: &mut TransactionCoordinator,
        now: Tick,
    ) -> Vec<Act> {
        let judged = match said {
            TransactionRequest::InitProducerId(init) => self.initialize(init, coordinator, now),
            TransactionRequest::AddPartitions { producer, partitions, version } => {
                self.add_partitions(*producer, partitions, *version, now)
            }
            TransactionRequest::VerifyPartition { producer, partition } => self.verify(*producer, *partition),
            TransactionRequest::EndTxn(end) => self.end(end, coordinator, now),
        };
        match judged {
            Judged::Answer(answer) => vec![Act::Answer(request, answer)],
            Judged::Change(to, answer) => self.change(to, Some((request, answer)), false),
            Judged::Fence(answer) => self.fence(Some((request, answer)), coordinator, now),
        }
    }

    fn change(
        &mut self,
        to: TransactionMetadata,
        answer: Option<(MessageId, TransactionAnswer)>,
        fences: bool,
    ) -> Vec<Act> {
        self.pending = Some(Pending { to: to.clone(), answer, fences });
        vec![Act::Write(to)]
    }

    fn initialize(&self, init: &InitProducerId, coordinator: &mut TransactionCoordinator, now: Tick) -> Judged {
        let expected = Some(init.expected).filter(|expected| *expected != ProducerIdAndEpoch::NONE);
        let metadata = &self.metadata;
        let may_be_it = |expected: ProducerIdAndEpoch| {
            metadata.producer.epoch == ProducerEpoch::NONE
                || expected.id == metadata.producer.id
                || expected.id == metadata.previous_producer && expected.epoch >= LAST_EPOCH
        };
        if self.pending.is_some() {
            return TransactionError::ConcurrentTransactions.into();
        }
        if !expected.is_none_or(may_be_it) {
            return TransactionError::ProducerFenced.into();
        }
        if metadata.state == TransactionState::Ongoing {
            // Which epoch is expected only counts at the next try.
            return Judged::Fence(Err(TransactionError::ConcurrentTransactions));
        }
        let expected = expected.map(|expected| expected.epoch);
        let is_current = expected.is_none_or(|expected| expected == metadata.producer.epoch);
        let begun = if metadata.is_epoch_exhausted() && is_current {
            Ok(metadata.with_new_producer(coordinator.ids.generate(), expected.is_some(), init.timeout_ms, now))
        } else {
            metadata.initialized(expected, init.timeout_ms, now)
        };
        match begun {
            Ok(to) => {
                let producer = to.producer;
                Judged::Change(to, Ok(Some(producer)))
            }
            Err(error) => error.into(),
        }
    }

    pub(super) fn check_producer(&self, producer: ProducerIdAndEpoch) -> Result<(), TransactionError> {
        if self.metadata.producer.id != producer.id {
            Err(TransactionError::InvalidProducerIdMapping)
        } else if self.metadata.producer.epoch != producer.epoch {
            Err(TransactionError::ProducerFenced)
        } else {
            Ok(())
        }
    }

    fn add_partitions(
        &self,
        producer: ProducerIdAndEpoch,
        partitions: &BTreeSet<PartitionId>,
        version: TransactionVersion,
        now: Tick,
    ) -> Judged {
        if self.pending.is_some() {
            return TransactionError::ConcurrentTransactions.into();
        }
        if let Err(error) = self.check_producer(producer) {
            return error.into();
        }
        let is_open = self.metadata.state == TransactionState::Ongoing;
        if is_open && partitions.is_subset(&self.metadata.partitions) {
            return Judged::Answer(Ok(None));
        }
        Judged::Change(self.metadata.with_partitions(partitions, version, now), Ok(None))
    }

    fn verify(&self, producer: ProducerIdAndEpoch, partition: PartitionId) -> Judged {
        if let Err(error) = self.check_producer(producer) {
            error.into()
        } else if self.metadata.state.is_prepared() {
            TransactionError::ConcurrentTransactions.into()
        } else if self.metadata.partitions.contains(&partition) {
            Judged::Answer(Ok(None))
        } else {
            TransactionError::TransactionAbortable.into()
        }
    }

    /// Aborts the open transaction in a new epoch, so that its producer can't go on with it.
    fn fence(
        &mut self,
        answer: Option<(MessageId, TransactionAnswer)>,
        coordinator: &mut TransactionCoordinator,
        now: Tick,
    ) -> Vec<Act> {
        let version = if coordinator.version.supports_epoch_bump() {
            coordinator.version
        } else {
            let epoch = self.metadata.producer.epoch;
            self.metadata.producer.epoch = if self.has_failed_epoch_fence { epoch } else { after(epoch) };
            self.metadata.last_epoch = ProducerEpoch::NONE;
            TransactionVersion::V0
        };
        let next = self.next_producer(version, coordinator);
        self.change(self.metadata.decided(true, version, next, now), answer, true)
    }

    /// Whom the id is given to after this transaction, if the producer's epochs end with it.
    pub(super) fn next_producer(
        &self,
        version: TransactionVersion,
        coordinator: &mut TransactionCoordinator,
    ) -> ProducerId {
        let is_last = version.supports_epoch_bump() && self.metadata.is_epoch_exhausted();
        if is_last { coordinator.ids.generate() } else { ProducerId::NONE }
    }

    /// From when on an open transaction is aborted.
    #[must_use]
    pub fn times_out(&self) -> Option<Tick> {
        let is_open = self.pending.is_none() && self.metadata.state == TransactionState::Ongoing;
        let started = self.metadata.started.filter(|_| is_open)?;
        Some(started.plus_ms(i64::from(self.metadata.timeout_ms) + 1))
    }

    /// The coordinator looks for transactions that have been open for too long
    /// (`transaction.abort.timed.out.transaction.cleanup.interval.ms`).
    pub fn abort_if_timed_out(&mut self, coordinator: &mut TransactionCoordinator, now: Tick) -> Vec<Act> {
        if self.times_out().is_some_and(|due| due <= now) { self.fence(None, coordinator, now) } else { Vec::new() }
    }

    /// Aborts an open transaction now, as if it had timed out.
    pub(crate) fn abort_if_open(&mut self, coordinator: &mut TransactionCoordinator, now: Tick) -> Vec<Act> {
        if self.times_out().is_some() { self.fence(None, coordinator, now) } else { Vec::new() }
    }

    /// The record that was to be written is committed, or won't be.
    pub fn written(&mut self, written: Result<(), TransactionError>, now: Tick) -> Vec<Act> {
        let Some(pending) = self.pending.take() else { return Vec::new() };
        let Err(error) = written else {
            let told = pending.answer.map(|(request, answer)| Act::Answer(request, answer));
            self.metadata = pending.to;
            return told.into_iter().chain(self.write_markers(now)).collect();
        };
        if pending.to.state.is_complete() && error == TransactionError::CoordinatorNotAvailable {
            let again = pending.to.clone();
            self.pending = Some(pending);
            return vec![Act::Write(again)];
        }
        self.has_failed_epoch_fence |= pending.fences && !pending.to.client_version.supports_epoch_bump();
        pending.answer.map(|(request, _)| Act::Answer(request, Err(error))).into_iter().collect()
    }

    /// Once it is decided, every partition gets a marker.
    fn write_markers(&mut self, now: Tick) -> Vec<Act> {
        if !self.metadata.state.is_prepared() {
            return Vec::new();
        }
        self.has_failed_epoch_fence = false;
        let to = self.metadata.completed(now);
        self.pending = Some(Pending { to, answer: None, fences: false });
        match self.metadata.partitions.clone() {
            none if none.is_empty() => self.complete(),
            partitions => vec![Act::WriteMarkers(self.marker(), partitions)],
        }
    }

    fn marker(&self) -> TxnMarker {
        let aborts = self.metadata.state == TransactionState::PrepareAbort;
        TxnMarker { producer: self.metadata.producer, aborts, version: self.metadata.client_version }
    }

    fn complete(&self) -> Vec<Act> {
        self.pending.iter().map(|pending| Act::Write(pending.to.clone())).collect()
    }

    /// A partition has its marker, or not. With the last one the transaction is over.
    pub fn marker_written(&mut self, partition: PartitionId, written: Result<(), MarkerError>) -> Vec<Act> {
        if !self.metadata.state.is_prepared() || !self.metadata.partitions.contains(&partition) {
            return Vec::new();
        }
        match written {
            Ok(()) => {
                self.metadata.partitions.remove(&partition);
                if self.metadata.partitions.is_empty() { self.complete() } else { Vec::new() }
            }
            Err(MarkerError::Retriable) => vec![Act::WriteMarkers(self.marker(), [partition].into())],
            // Nobody writes it any more, so the transaction stays as it is until it gets another coordinator.
            Err(MarkerError::Fenced) => Vec::new(),
        }
    }
}
