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
