//! `EndTxn`: a producer commits or aborts.
//!
//! Under version 1 a producer keeps its epoch, so a request that comes twice, or too late, looks like one for its next
//! transaction. Under version 2 every transaction ends with a new epoch, which tells them apart (KIP-890).

use super::metadata::{LAST_EPOCH, after};
use super::transaction::{Judged, Transaction, TransactionCoordinator};
use super::{EndTxn, TransactionError, TransactionState, TransactionVersion};
use crate::ids::{ProducerEpoch, ProducerId, Tick};

impl Transaction {
    pub(super) fn end(&self, end: &EndTxn, coordinator: &mut TransactionCoordinator, now: Tick) -> Judged {
        if end.version.supports_epoch_bump() {
            self.end_in_new_epoch(end, coordinator, now)
        } else {
            self.end_in_same_epoch(end, now)
        }
    }

    fn end_in_same_epoch(&self, end: &EndTxn, now: Tick) -> Judged {
        if let Err(error) = self.check_producer(end.producer) {
            return error.into();
        }
        if self.pending.is_some() {
            return TransactionError::ConcurrentTransactions.into();
        }
        match (self.metadata.state, end.aborts) {
            (TransactionState::Ongoing, aborts) => {
                let to = self.metadata.decided(aborts, TransactionVersion::V0, ProducerId::NONE, now);
                Judged::Change(to, Ok(None))
            }
            (TransactionState::CompleteCommit, false) | (TransactionState::CompleteAbort, true) => {
                Judged::Answer(Ok(None))
            }
            _ => TransactionError::InvalidTxnState.into(),
        }
    }

    fn end_in_new_epoch(&self, end: &EndTxn, coordinator: &mut TransactionCoordinator, now: Tick) -> Judged {
        if self.pending.is_some() {
            return TransactionError::ConcurrentTransactions.into();
        }
        let (metadata, producer) = (&self.metadata, end.producer);
        // The producer has missed the answer, and with it the new producer id or the new epoch.
        let missed_id = metadata.previous_producer == producer.id
            && producer.epoch == LAST_EPOCH
            && metadata.producer.epoch == ProducerEpoch(0);
        let missed_epoch =
            metadata.producer.epoch != producer.epoch && metadata.producer.epoch == after(producer.epoch);
        let comes_again = metadata.state.is_complete() && (missed_id || missed_epoch);
        if metadata.producer.id != producer.id && !missed_id {
            return TransactionError::InvalidProducerIdMapping.into();
        }
        if metadata.producer.epoch != producer.epoch && !comes_again {
            return TransactionError::ProducerFenced.into();
        }
        match (metadata.state, end.aborts) {
            (TransactionState::CompleteCommit, false) | (TransactionState::CompleteAbort, true) if comes_again => {
                Judged::Answer(Ok(Some(metadata.producer)))
            }
            (TransactionState::Ongoing, _) => self.decide(end, coordinator, now),
            // A producer that doesn't know how far it got aborts to be sure, and gets a new epoch.
            (_, true) if !comes_again => self.decide(end, coordinator, now),
            _ => TransactionError::InvalidTxnState.into(),
        }
    }

    fn decide(&self, end: &EndTxn, coordinator: &mut TransactionCoordinator, now: Tick) -> Judged {
        let next = self.next_producer(end.version, coordinator);
        let to = self.metadata.decided(end.aborts, end.version, next, now);
        let producer = to.completed(now).producer;
        Judged::Change(to, Ok(Some(producer)))
    }
}
