//! A transactional producer's side (Kafka: `TransactionManager`).
//!
//! It is told what its program wants and what it was answered, and says what to ask. After some errors the program can
//! abort and go on. After others there is another producer with its `transactional.id`, or nobody knows what has become
//! of the transaction: then the program has to end.

use super::{EndTxn, InitProducerId, TransactionAnswer, TransactionError, TransactionRequest, TransactionVersion};
use crate::ids::{PartitionId, ProducerIdAndEpoch};
use std::collections::BTreeSet;

/// Where it is. The names are those of Kafka's states.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ProducerStep {
    Uninitialized,
    Initializing,
    Ready,
    InTransaction,
    Committing,
    Aborting,
    /// The transaction can only be aborted.
    AbortableError(TransactionError),
    FatalError(TransactionError),
}

/// What comes after an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AfterAnswer {
    Done,
    /// The same again, after `retry.backoff.ms`.
    AskAgain,
    Ask(TransactionRequest),
    /// Its step says why.
    Failed,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TransactionalProducer {
    version: TransactionVersion,
    /// `transaction.timeout.ms`.
    timeout_ms: i32,
    identity: ProducerIdAndEpoch,
    step: ProducerStep,
    /// Where the transaction has been, as the coordinator knows or will.
    partitions: BTreeSet<PartitionId>,
    /// Before version 2 it takes a new epoch after an error. With it, the end of each transaction gives it one.
    needs_epoch: bool,
}

impl TransactionalProducer {
    /// `version`: what it and the cluster can do.
    #[must_use]
    pub fn new(version: TransactionVersion, timeout_ms: i32) -> Self {
        TransactionalProducer {
            version,
            timeout_ms,
            identity: ProducerIdAndEpoch::NONE,
            step: ProducerStep::Uninitialized,
            partitions: BTreeSet::new(),
            needs_epoch: false,
        }
    }

    /// Its producer id and epoch, which its batches carry.
    #[must_use]
    pub fn identity(&self) -> ProducerIdAndEpoch {
        self.identity
    }

    #[must_use]
    pub fn step(&self) -> ProducerStep {
        self.step
    }

    /// Its place among the steps, for a fingerprint.
    #[must_use]
    pub(crate) fn step_number(&self) -> u8 {
        match self.step {
            ProducerStep::Uninitialized => 0,
            ProducerStep::Initializing => 1,
            ProducerStep::Ready => 2,
            ProducerStep::InTransaction => 3,
            ProducerStep::Committing => 4,
            ProducerStep::Aborting => 5,
            ProducerStep::AbortableError(_) => 6,
            ProducerStep::FatalError(_) => 7,
        }
    }

    /// `initTransactions()`.
    pub fn initialize(&mut self) -> TransactionRequest {
        self.step = ProducerStep::Initializing;
        TransactionRequest::InitProducerId(InitProducerId { timeout_ms: self.timeout_ms, expected: self.identity })
    }

    /// `beginTransaction()`, which nobody hears of.
    pub fn begin(&mut self) -> Result<(), ProducerStep> {
        self.leave(ProducerStep::Ready)?;
        self.step = ProducerStep::InTransaction;
        Ok(())
    }

    fn leave(&self, step: ProducerStep) -> Result<(), ProducerStep> {
        if self.step == step { Ok(()) } else { Err(self.step) }
    }

    /// `send()`: with version 2 the partition's leader tells the coordinator, before that the producer does.
    pub fn send_to(&mut self, partition: PartitionId) -> Result<Option<TransactionRequest>, ProducerStep> {
        self.leave(ProducerStep::InTransaction)?;
        let is_new = self.partitions.insert(partition);
        let (producer, partitions, version) = (self.identity, [partition].into(), TransactionVersion::V0);
        let tells = is_new && !self.version.supports_epoch_bump();
        Ok(tells.then_some(TransactionRequest::AddPartitions { producer, partitions, version }))
    }

    /// `commitTransaction()` or `abortTransaction()`. Of a transaction without records nobody hears.
    pub fn end(&mut self, aborts: bool) -> Result<Option<TransactionRequest>, ProducerStep> {
        if !(aborts && matches!(self.step, ProducerStep::AbortableError(_))) {
            self.leave(ProducerStep::InTransaction)?;
        }
        if self.partitions.is_empty() {
            self.step = ProducerStep::Ready;
            return Ok(None);
        }
        self.step = if aborts { ProducerStep::Aborting } else { ProducerStep::Committing };
        let version = if self.version.supports_epoch_bump() { self.version } else { TransactionVersion::V0 };
        Ok(Some(TransactionRequest::EndTxn(EndTxn { producer: self.identity, aborts, version })))
    }

    /// What comes of an answer to one of its requests.
    pub fn answered(&mut self, said: &TransactionRequest, answer: TransactionAnswer) -> AfterAnswer {
        match answer {
            Ok(identity) => self.granted(said, identity),
            Err(
                TransactionError::ConcurrentTransactions
                | TransactionError::CoordinatorLoadInProgress
                | TransactionError::CoordinatorNotAvailable
                | TransactionError::NotCoordinator
                | TransactionError::NotEnoughReplicas,
            ) => AfterAnswer::AskAgain,
            Err(error) => self.request_failed(error),
        }
    }

    /// A coordinator has returned an error that isn't retriable.
    pub(crate) fn request_failed(&mut self, error: TransactionError) -> AfterAnswer {
        match error {
            TransactionError::TransactionAbortable if self.step != ProducerStep::Aborting => {
                self.step = ProducerStep::AbortableError(error);
                AfterAnswer::Failed
            }
            TransactionError::InvalidProducerEpoch => self.fail(TransactionError::ProducerFenced),
            _ => self.fail(error),
        }
    }

    pub(crate) fn contains(&self, partition: PartitionId) -> bool {
        self.partitions.contains(&partition)
    }

    fn granted(&mut self, said: &TransactionRequest, identity: Option<ProducerIdAndEpoch>) -> AfterAnswer {
        self.identity = identity.unwrap_or(self.identity);
        if matches!(said, TransactionRequest::AddPartitions { .. } | TransactionRequest::VerifyPartition { .. }) {
            return AfterAnswer::Done;
        }
        self.partitions.clear();
        if std::mem::take(&mut self.needs_epoch) {
            return AfterAnswer::Ask(self.initialize());
        }
        self.step = ProducerStep::Ready;
        AfterAnswer::Done
    }

    fn fail(&mut self, error: TransactionError) -> AfterAnswer {
        self.step = ProducerStep::FatalError(error);
        AfterAnswer::Failed
    }

    /// A batch was refused for good.
    pub fn send_failed(&mut self, error: TransactionError) {
        match error {
            TransactionError::ProducerFenced | TransactionError::InvalidProducerIdMapping => _ = self.fail(error),
            _ if self.step == ProducerStep::InTransaction => {
                self.needs_epoch = !self.version.supports_epoch_bump();
                self.step = ProducerStep::AbortableError(error);
            }
            _ => {}
        }
    }
}
