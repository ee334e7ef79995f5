//! What a partition's leader does before it appends a transactional batch (Kafka: `AddPartitionsToTxnManager`,
//! `ReplicaManager`).
//!
//! It asks the transaction's coordinator, so that no batch gets into a transaction that nobody will end there. Old
//! producers have added the partition themselves, and the leader only makes sure. For newer ones it adds it (KIP-890).

use super::TransactionError;
use crate::rules::producer_entry::{ProducerBatch, ProducerEntry};
use crate::rules::verification::continues_transaction;

/// What the sender of a request knows of transactions, by the request's version (Kafka:
/// `TransactionSupportedOperation`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TransactionSupport {
    DefaultError,
    /// It has heard of `TRANSACTION_ABORTABLE`.
    GenericErrorSupported,
    /// It leaves it to the leader to add the partition.
    AddPartition,
}

impl TransactionSupport {
    #[must_use]
    pub fn of_produce(version: i16) -> Self {
        match version {
            ..=10 => TransactionSupport::DefaultError,
            11 => TransactionSupport::GenericErrorSupported,
            12.. => TransactionSupport::AddPartition,
        }
    }

    #[must_use]
    pub fn of_txn_offset_commit(version: i16) -> Self {
        match version {
            ..=3 => TransactionSupport::DefaultError,
            4 => TransactionSupport::GenericErrorSupported,
            5.. => TransactionSupport::AddPartition,
        }
    }

    /// Partitions are added, not only verified. Each transaction has an epoch of its own then.
    #[must_use]
    pub fn adds_partition(self) -> bool {
        self == TransactionSupport::AddPartition
    }

    /// What the producer is told when the coordinator refuses.
    #[must_use]
    pub fn told(self, error: TransactionError) -> TransactionError {
        match error {
            TransactionError::ProducerFenced => TransactionError::InvalidProducerEpoch,
            TransactionError::TransactionAbortable if self == TransactionSupport::DefaultError => {
                TransactionError::InvalidTxnState
            }
            other => other,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BeforeAppend {
    /// The transaction is open here already.
    Nothing,
    /// The coordinator is to add the partition, or to say that it was added.
    AskCoordinator,
    /// `INVALID_PRODUCER_EPOCH`: a newer incarnation of the producer has written.
    Refuse,
}

/// What comes before a transactional batch is appended?
#[must_use]
pub fn before_append(entry: Option<&ProducerEntry>, batch: ProducerBatch) -> BeforeAppend {
    if entry.is_some_and(|entry| batch.epoch < entry.epoch) {
        BeforeAppend::Refuse
    } else if continues_transaction(entry, batch) {
        BeforeAppend::Nothing
    } else {
        BeforeAppend::AskCoordinator
    }
}

/// The same for `Produce`: where it helps to try again, the producer is told something that it tries again after.
#[must_use]
pub fn told_to_producer(support: TransactionSupport, error: TransactionError) -> TransactionError {
    match support.told(error) {
        TransactionError::CoordinatorNotAvailable | TransactionError::NotCoordinator => {
            TransactionError::NotEnoughReplicas
        }
        TransactionError::ConcurrentTransactions if !support.adds_partition() => TransactionError::NotEnoughReplicas,
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{Offset, ProducerEpoch};

    #[test]
    fn the_coordinator_is_asked_once_a_transaction() {
        let batch = |epoch| ProducerBatch {
            epoch: ProducerEpoch(epoch),
            first_sequence: 0,
            last_sequence: 0,
            transactional: true,
        };
        let entry = |txn_first_offset| ProducerEntry {
            epoch: ProducerEpoch(3),
            txn_first_offset,
            ..ProducerEntry::unheard_of()
        };
        let (open, closed) = (entry(Some(Offset(7))), entry(None));
        assert_eq!(before_append(None, batch(0)), BeforeAppend::AskCoordinator);
        assert_eq!(before_append(Some(&open), batch(3)), BeforeAppend::Nothing);
        assert_eq!(before_append(Some(&open), batch(4)), BeforeAppend::AskCoordinator);
        assert_eq!(before_append(Some(&closed), batch(3)), BeforeAppend::AskCoordinator);
        assert_eq!(before_append(Some(&open), batch(2)), BeforeAppend::Refuse);
    }

    #[test]
    fn every_producer_hears_what_it_understands() {
        use TransactionError::{
            ConcurrentTransactions, InvalidProducerEpoch, InvalidTxnState, NotCoordinator, NotEnoughReplicas,
            ProducerFenced, TransactionAbortable,
        };
        let told = |error| [10, 11, 12].map(|version| told_to_producer(TransactionSupport::of_produce(version), error));
        assert_eq!(told(TransactionAbortable), [InvalidTxnState, TransactionAbortable, TransactionAbortable]);
        assert_eq!(told(ProducerFenced), [InvalidProducerEpoch; 3]);
        assert_eq!(told(NotCoordinator), [NotEnoughReplicas; 3]);
        assert_eq!(told(ConcurrentTransactions), [NotEnoughReplicas, NotEnoughReplicas, ConcurrentTransactions]);
        let committing = [3, 4, 5].map(TransactionSupport::of_txn_offset_commit);
        assert_eq!(committing, [10, 11, 12].map(TransactionSupport::of_produce));
    }
}
