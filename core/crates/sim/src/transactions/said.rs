//! What a transaction's coordinator is asked, and what it answers.

use crate::ids::{MessageKind, PartitionId, ProducerIdAndEpoch};
use std::collections::BTreeSet;

/// `transaction.version`: of a cluster, or of what a request's sender can do.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TransactionVersion {
    V0,
    /// The records of `__transaction_state` have room for more fields.
    V1,
    /// Every transaction ends with a new epoch, and partitions are added by whoever writes to them (KIP-890).
    #[default]
    V2,
}

impl TransactionVersion {
    #[must_use]
    pub fn supports_epoch_bump(self) -> bool {
        self >= TransactionVersion::V2
    }

    /// The version of the feature, as it stands in records and markers.
    #[must_use]
    pub fn level(self) -> i8 {
        match self {
            TransactionVersion::V0 => 0,
            TransactionVersion::V1 => 1,
            TransactionVersion::V2 => 2,
        }
    }

    #[must_use]
    pub fn of_level(level: i16) -> TransactionVersion {
        match level {
            ..=0 => TransactionVersion::V0,
            1 => TransactionVersion::V1,
            2.. => TransactionVersion::V2,
        }
    }

    /// What `EndTxn` of this version asks for.
    #[must_use]
    pub fn of_end_txn(request_version: i16) -> TransactionVersion {
        if request_version > 4 { TransactionVersion::V2 } else { TransactionVersion::V0 }
    }
}

/// A request about one `transactional.id`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TransactionRequest {
    InitProducerId(InitProducerId),
    /// `AddPartitionsToTxn`, by a producer (version 0) or by a partition's leader (2). `AddOffsetsToTxn` is the same
    /// for the group's partition of `__consumer_offsets`.
    AddPartitions {
        producer: ProducerIdAndEpoch,
        partitions: BTreeSet<PartitionId>,
        version: TransactionVersion,
    },
    /// `AddPartitionsToTxn` with `VerifyOnly`: a leader asks whether its partition has been added.
    VerifyPartition {
        producer: ProducerIdAndEpoch,
        partition: PartitionId,
    },
    EndTxn(EndTxn),
}

impl TransactionRequest {
    /// Its name in Kafka's protocol.
    #[must_use]
    pub fn kind(&self) -> MessageKind {
        match self {
            TransactionRequest::InitProducerId(_) => MessageKind::InitProducerId,
            TransactionRequest::AddPartitions { .. } | TransactionRequest::VerifyPartition { .. } => {
                MessageKind::AddPartitionsToTxn
            }
            TransactionRequest::EndTxn(_) => MessageKind::EndTxn,
        }
    }

    /// As whoever does not look at epochs takes it: its sender is the current producer, if it has the same id.
    #[must_use]
    pub fn in_epoch_of(&self, current: ProducerIdAndEpoch) -> TransactionRequest {
        let mut said = self.clone();
        let producer = match &mut said {
            TransactionRequest::InitProducerId(_) => return said,
            TransactionRequest::AddPartitions { producer, .. }
            | TransactionRequest::VerifyPartition { producer, .. } => producer,
            TransactionRequest::EndTxn(end) => &mut end.producer,
        };
        if producer.id == current.id {
            *producer = current;
        }
        said
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct InitProducerId {
    /// `transaction.timeout.ms`.
    pub timeout_ms: i32,
    /// What a producer has that wants to go on after an error (KIP-360).
    pub expected: ProducerIdAndEpoch,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct EndTxn {
    pub producer: ProducerIdAndEpoch,
    pub aborts: bool,
    /// The request's, whatever the cluster's is.
    pub version: TransactionVersion,
}

/// If all is well, with the producer id and epoch to go on with, where they may be new.
pub type TransactionAnswer = Result<Option<ProducerIdAndEpoch>, TransactionError>;

/// Why a request is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TransactionError {
    ConcurrentTransactions,
    CoordinatorLoadInProgress,
    CoordinatorNotAvailable,
    InvalidProducerEpoch,
    InvalidProducerIdMapping,
    InvalidRequest,
    InvalidTransactionTimeout,
    InvalidTxnState,
    NotCoordinator,
    NotEnoughReplicas,
    ProducerFenced,
    TransactionAbortable,
    UnknownServerError,
}

impl TransactionError {
    /// Its name in Kafka's protocol.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            TransactionError::ConcurrentTransactions => "CONCURRENT_TRANSACTIONS",
            TransactionError::CoordinatorLoadInProgress => "COORDINATOR_LOAD_IN_PROGRESS",
            TransactionError::CoordinatorNotAvailable => "COORDINATOR_NOT_AVAILABLE",
            TransactionError::InvalidProducerEpoch => "INVALID_PRODUCER_EPOCH",
            TransactionError::InvalidProducerIdMapping => "INVALID_PRODUCER_ID_MAPPING",
            TransactionError::InvalidRequest => "INVALID_REQUEST",
            TransactionError::InvalidTransactionTimeout => "INVALID_TRANSACTION_TIMEOUT",
            TransactionError::InvalidTxnState => "INVALID_TXN_STATE",
            TransactionError::NotCoordinator => "NOT_COORDINATOR",
            TransactionError::NotEnoughReplicas => "NOT_ENOUGH_REPLICAS",
            TransactionError::ProducerFenced => "PRODUCER_FENCED",
            TransactionError::TransactionAbortable => "TRANSACTION_ABORTABLE",
            TransactionError::UnknownServerError => "UNKNOWN_SERVER_ERROR",
        }
    }
}
