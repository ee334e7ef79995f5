//! Transactional producers and their coordinator.

use crate::ids::PartitionId;
use crate::transaction_coordinator::{Desk, NOW, add};
use crate::transactions::*;

/// A producer that has asked the coordinator of this desk for its id.
fn client(desk: &mut Desk, version: TransactionVersion) -> TransactionalProducer {
    let mut client = TransactionalProducer::new(version, 60_000);
    let said = client.initialize();
    assert_eq!(ask(desk, &mut client, &said), AfterAnswer::Done);
    client
}

/// Until it is no use to ask again.
fn ask(desk: &mut Desk, client: &mut TransactionalProducer, said: &TransactionRequest) -> AfterAnswer {
    loop {
        let answer = desk.ask(said);
        match client.answered(said, answer) {
            AfterAnswer::AskAgain => desk.write_markers(),
            AfterAnswer::Ask(next) => return ask(desk, client, &next),
            after => return after,
        }
    }
}

fn end_by(desk: &mut Desk, client: &mut TransactionalProducer, aborts: bool) -> AfterAnswer {
    let said = client.end(aborts).expect("it may end").expect("there is something to end");
    ask(desk, client, &said)
}

/// With something written in it.
fn open_transaction(desk: &mut Desk, client: &mut TransactionalProducer) {
    client.begin().expect("it is ready");
    let said = client.send_to(PartitionId::FIRST).expect("a transaction");
    let said = said.unwrap_or_else(|| add(client.identity(), 0));
    assert_eq!(ask(desk, client, &said), AfterAnswer::Done);
}

#[test]
fn a_producer_goes_from_one_transaction_to_the_next() {
    for (version, epochs) in [(TransactionVersion::V1, [1, 1, 1]), (TransactionVersion::V2, [1, 2, 3])] {
        let mut desk = Desk::new(version);
        let mut client = client(&mut desk, version);
        let lived = [false, true, false].map(|aborts| {
            let epoch = client.identity().epoch.0;
            open_transaction(&mut desk, &mut client);
            assert_eq!(end_by(&mut desk, &mut client, aborts), AfterAnswer::Done);
            epoch
        });
        assert_eq!(lived, epochs, "{version:?}");
        client.begin().unwrap();
        assert_eq!((client.end(false), client.step()), (Ok(None), ProducerStep::Ready), "nobody hears of an empty one");
    }
}

/// Under version 2, whoever was too slow can abort and go on. Under version 1 it is taken for a zombie.
#[test]
fn after_a_time_out() {
    for version in [TransactionVersion::V1, TransactionVersion::V2] {
        let goes_on = version == TransactionVersion::V2;
        let slow = |desk: &mut Desk| {
            let mut client = client(desk, version);
            open_transaction(desk, &mut client);
            let acts = desk.transaction.abort_if_timed_out(&mut desk.coordinator, NOW.plus_ms(60_001));
            assert_eq!(acts.len(), 1);
            desk.transaction.written(Ok(()), NOW);
            desk.write_markers();
            client
        };
        let mut desk = Desk::new(version);
        let mut noticed = slow(&mut desk);
        noticed.send_failed(TransactionError::InvalidProducerEpoch);
        assert!(noticed.send_to(PartitionId::FIRST).is_err() && noticed.clone().end(false).is_err());
        let after = end_by(&mut desk, &mut noticed, true);
        assert_eq!((after == AfterAnswer::Done, noticed.step() == ProducerStep::Ready), (goes_on, goes_on));

        let mut desk = Desk::new(version);
        let mut commits = slow(&mut desk);
        assert_eq!(end_by(&mut desk, &mut commits, false), AfterAnswer::Failed);
        let error = if goes_on { TransactionError::InvalidTxnState } else { TransactionError::ProducerFenced };
        assert_eq!(commits.step(), ProducerStep::FatalError(error));
    }
}

#[test]
fn a_zombie_is_fenced() {
    for version in [TransactionVersion::V1, TransactionVersion::V2] {
        let mut desk = Desk::new(version);
        let mut zombie = client(&mut desk, version);
        open_transaction(&mut desk, &mut zombie);
        let mut next = client(&mut desk, version);
        assert_eq!(next.identity().epoch.0, 3, "its transaction was aborted in an epoch of its own");
        assert_eq!(end_by(&mut desk, &mut zombie, false), AfterAnswer::Failed);
        assert_eq!(zombie.step(), ProducerStep::FatalError(TransactionError::ProducerFenced));
        open_transaction(&mut desk, &mut next);
        assert_eq!(end_by(&mut desk, &mut next, false), AfterAnswer::Done);
    }
}

/// Before version 2 a producer asks for a new epoch after an error, so that nothing of the old one can come late.
#[test]
fn an_abort_after_an_error_begins_a_new_epoch() {
    for version in [TransactionVersion::V1, TransactionVersion::V2] {
        let mut desk = Desk::new(version);
        let mut client = client(&mut desk, version);
        open_transaction(&mut desk, &mut client);
        client.send_failed(TransactionError::NotEnoughReplicas);
        assert_eq!(end_by(&mut desk, &mut client, true), AfterAnswer::Done);
        assert_eq!((client.identity().epoch.0, client.step()), (2, ProducerStep::Ready), "{version:?}");
    }
}
