//! What a coordinator keeps of a transactional id, and the ways in which it changes (Kafka: `TransactionMetadata`).

use super::{ProducerIdAndEpoch, TransactionError, TransactionVersion};
use crate::ids::{PartitionId, ProducerEpoch, ProducerId, Tick};
use std::collections::BTreeSet;

/// The last epoch that a producer is given. One more is left to fence it with.
pub(super) const LAST_EPOCH: ProducerEpoch = ProducerEpoch(i16::MAX - 1);

/// As `kafka-transactions.sh describe` names them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TransactionState {
    /// There is a producer, which has not begun a transaction yet.
    Empty,
    Ongoing,
    /// Decided. The markers are on their way to the partitions.
    PrepareCommit,
    PrepareAbort,
    CompleteCommit,
    CompleteAbort,
}

impl TransactionState {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            TransactionState::Empty => "Empty",
            TransactionState::Ongoing => "Ongoing",
            TransactionState::PrepareCommit => "PrepareCommit",
            TransactionState::PrepareAbort => "PrepareAbort",
            TransactionState::CompleteCommit => "CompleteCommit",
            TransactionState::CompleteAbort => "CompleteAbort",
        }
    }

    /// Its markers are being written.
    #[must_use]
    pub fn is_prepared(self) -> bool {
        matches!(self, TransactionState::PrepareCommit | TransactionState::PrepareAbort)
    }

    #[must_use]
    pub fn is_complete(self) -> bool {
        matches!(self, TransactionState::CompleteCommit | TransactionState::CompleteAbort)
    }
}

/// All of this is a record of `__transaction_state`, but for `last_epoch`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TransactionMetadata {
    pub state: TransactionState,
    pub producer: ProducerIdAndEpoch,
    /// The producer id before the last change.
    pub previous_producer: ProducerId,
    /// The one that it will have after this transaction, if the epochs of its own are used up.
    pub next_producer: ProducerId,
    /// The epoch before, if whoever had it may ask again for the answer that it missed.
    pub last_epoch: ProducerEpoch,
    /// `transaction.timeout.ms`.
    pub timeout_ms: i32,
    /// What it has written to.
    pub partitions: BTreeSet<PartitionId>,
    /// When the transaction began.
    pub started: Option<Tick>,
    pub updated: Tick,
    /// What the client could do that changed it last.
    pub client_version: TransactionVersion,
}

impl TransactionMetadata {
    /// A transactional id that is heard of for the first time. The producer has no epoch yet.
    #[must_use]
    pub fn new(producer: ProducerId, timeout_ms: i32, now: Tick) -> Self {
        TransactionMetadata {
            state: TransactionState::Empty,
            producer: ProducerIdAndEpoch { id: producer, epoch: ProducerEpoch::NONE },
            previous_producer: ProducerId::NONE,
            next_producer: ProducerId::NONE,
            last_epoch: ProducerEpoch::NONE,
            timeout_ms,
            partitions: BTreeSet::new(),
            started: None,
            updated: now,
            client_version: TransactionVersion::V0,
        }
    }

    /// The producer's next epoch would be above the last one.
    #[must_use]
    pub fn is_epoch_exhausted(&self) -> bool {
        self.producer.epoch >= LAST_EPOCH
    }

    fn in_state(&self, state: TransactionState, now: Tick) -> Self {
        TransactionMetadata { state, previous_producer: self.producer.id, updated: now, ..self.clone() }
    }

    fn with_epoch(&self, epoch: ProducerEpoch) -> ProducerIdAndEpoch {
        ProducerIdAndEpoch { epoch, ..self.producer }
    }

    /// A producer begins, or goes on after an error with the epoch that it expects to have.
    pub(super) fn initialized(
        &self,
        expected: Option<ProducerEpoch>,
        timeout_ms: i32,
        now: Tick,
    ) -> Result<Self, TransactionError> {
        let current = self.producer.epoch;
        if self.is_epoch_exhausted() {
            // Who asks again for an answer with the last epoch meets an exception in Kafka.
            return Err(TransactionError::UnknownServerError);
        }
        let (epoch, last_epoch) = match expected {
            None => (after(current), ProducerEpoch::NONE),
            Some(expected) if current == ProducerEpoch::NONE || expected == current => (after(current), current),
            // It has missed the answer.
            Some(expected) if expected == self.last_epoch => (current, self.last_epoch),
            Some(_) => return Err(TransactionError::ProducerFenced),
        };
        Ok(self.begun_anew(self.with_epoch(epoch), last_epoch, timeout_ms, now))
    }

    /// The epochs of the old producer id are used up.
    pub(super) fn with_new_producer(&self, id: ProducerId, expects: bool, timeout_ms: i32, now: Tick) -> Self {
        let last_epoch = if expects { self.producer.epoch } else { ProducerEpoch::NONE };
        self.begun_anew(ProducerIdAndEpoch { id, epoch: ProducerEpoch(0) }, last_epoch, timeout_ms, now)
    }

    fn begun_anew(&self, producer: ProducerIdAndEpoch, last_epoch: ProducerEpoch, timeout_ms: i32, now: Tick) -> Self {
        let (partitions, started) = (BTreeSet::new(), None);
        let empty = self.in_state(TransactionState::Empty, now);
        TransactionMetadata { producer, last_epoch, timeout_ms, partitions, started, ..empty }
    }

    /// The first partitions begin the transaction.
    pub(super) fn with_partitions(
        &self,
        added: &BTreeSet<PartitionId>,
        client_version: TransactionVersion,
        now: Tick,
    ) -> Self {
        let started = if self.state == TransactionState::Ongoing { self.started } else { Some(now) };
        let partitions = self.partitions.union(added).copied().collect();
        TransactionMetadata { partitions, started, client_version, ..self.in_state(TransactionState::Ongoing, now) }
    }

    /// Decided: with version 2 in a new epoch, which the markers carry. `next_producer` follows if it is the last one.
    pub(super) fn decided(
        &self,
        aborts: bool,
        client_version: TransactionVersion,
        next_producer: ProducerId,
        now: Tick,
    ) -> Self {
        let state = if aborts { TransactionState::PrepareAbort } else { TransactionState::PrepareCommit };
        let current = self.producer.epoch;
        let (epoch, last_epoch) =
            if client_version.supports_epoch_bump() { (after(current), current) } else { (current, self.last_epoch) };
        let started = if self.state == TransactionState::Ongoing { self.started } else { Some(now) };
        TransactionMetadata {
            producer: self.with_epoch(epoch),
            last_epoch,
            next_producer,
            started,
            client_version,
            ..self.in_state(state, now)
        }
    }

    /// Every partition has its marker.
    pub(super) fn completed(&self, now: Tick) -> Self {
        let commits = self.state == TransactionState::PrepareCommit;
        let state = if commits { TransactionState::CompleteCommit } else { TransactionState::CompleteAbort };
        let moves_on = self.client_version.supports_epoch_bump() && self.next_producer != ProducerId::NONE;
        let next = ProducerIdAndEpoch { id: self.next_producer, epoch: ProducerEpoch(0) };
        TransactionMetadata {
            producer: if moves_on { next } else { self.producer },
            next_producer: ProducerId::NONE,
            partitions: BTreeSet::new(),
            ..self.in_state(state, now)
        }
    }
}

/// There is none after 2¹⁵ − 1.
pub(super) fn after(epoch: ProducerEpoch) -> ProducerEpoch {
    ProducerEpoch(epoch.0.saturating_add(1))
}
