//! What a partition's leader checks before it appends a transactional batch (KIP-890).

use crate::ids::{Offset, ProducerEpoch};
use crate::transactions::*;
use kafka_lab_model::rules::producer_entry::{ProducerBatch, ProducerEntry};

#[test]
fn the_coordinator_is_asked_once_a_transaction() {
    let batch =
        |epoch| ProducerBatch { epoch: ProducerEpoch(epoch), first_sequence: 0, last_sequence: 0, transactional: true };
    let entry =
        |txn_first_offset| ProducerEntry { epoch: ProducerEpoch(3), txn_first_offset, ..ProducerEntry::unheard_of() };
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
