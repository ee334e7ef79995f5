//! Two producers, one transactional id, and a coordinator whose writes take time.

use crate::ids::{
    BrokerId, Endpoint, MessageId, MessageKind, PartitionId, ProducerEpoch, ProducerId, ProducerIndex, Tick,
};
use crate::transactions::*;

pub(super) const NOW: Tick = Tick(1_000);
const LATER: Tick = Tick(2_000);

pub(super) struct Desk {
    pub(super) coordinator: TransactionCoordinator,
    pub(super) transaction: Transaction,
}

/// Whatever is asked, it is asked by this.
fn request(count: u32) -> MessageId {
    let (from, to) = (Endpoint::Producer(ProducerIndex(1)), Endpoint::Broker(BrokerId(1)));
    MessageId { kind: MessageKind::Produce, from, to, count }
}

fn producer(id: i64, epoch: i16) -> ProducerIdAndEpoch {
    ProducerIdAndEpoch { id: ProducerId(id), epoch: ProducerEpoch(epoch) }
}

fn init(expected: ProducerIdAndEpoch) -> TransactionRequest {
    TransactionRequest::InitProducerId(InitProducerId { timeout_ms: 60_000, expected })
}

pub(super) fn add(producer: ProducerIdAndEpoch, index: u16) -> TransactionRequest {
    let partitions = [PartitionId { index, ..PartitionId::FIRST }].into();
    TransactionRequest::AddPartitions { producer, partitions, version: TransactionVersion::V2 }
}

fn end(producer: ProducerIdAndEpoch, aborts: bool, version: TransactionVersion) -> TransactionRequest {
    TransactionRequest::EndTxn(EndTxn { producer, aborts, version })
}

impl Desk {
    /// Producer 7 in epoch 0.
    pub(super) fn new(version: TransactionVersion) -> Desk {
        let mut coordinator = TransactionCoordinator { version, ids: ProducerIds { next: ProducerId(7) } };
        let said = init(ProducerIdAndEpoch::NONE);
        let transaction = Transaction::of_request(None, &said, &mut coordinator, NOW).expect("a good request");
        let mut desk = Desk { coordinator, transaction };
        assert_eq!(desk.ask(&said), Ok(Some(producer(7, 0))));
        desk
    }

    fn take(&mut self, said: &TransactionRequest) -> Vec<Act> {
        self.transaction.take(request(1), said, &mut self.coordinator, NOW)
    }

    /// Asks, and has everything written at once but the markers.
    pub(super) fn ask(&mut self, said: &TransactionRequest) -> TransactionAnswer {
        let mut acts = self.take(said);
        loop {
            acts = match acts.as_slice() {
                [Act::Answer(_, answer), ..] => return *answer,
                [Act::Write(_)] => self.transaction.written(Ok(()), NOW),
                other => panic!("neither an answer nor a record: {other:?}"),
            };
        }
    }

    /// Every partition gets its marker.
    pub(super) fn write_markers(&mut self) {
        for partition in self.transaction.metadata().partitions.clone() {
            if !self.transaction.marker_written(partition, Ok(())).is_empty() {
                self.transaction.written(Ok(()), NOW);
            }
        }
    }

    fn state(&self) -> TransactionState {
        self.transaction.metadata().state
    }
}

#[test]
fn a_transaction_is_over_when_each_partition_has_its_marker() {
    let mut desk = Desk::new(TransactionVersion::V2);
    assert_eq!([desk.ask(&add(producer(7, 0), 0)), desk.ask(&add(producer(7, 0), 1))], [Ok(None); 2]);
    let acts = desk.take(&end(producer(7, 0), false, TransactionVersion::V2));
    let [Act::Write(decided)] = acts.as_slice() else { panic!("it is written first") };
    assert_eq!((decided.state, decided.producer), (TransactionState::PrepareCommit, producer(7, 1)));
    assert_eq!(desk.transaction.waiting(), Some(request(1)));

    let marker = TxnMarker { producer: producer(7, 1), aborts: false, version: TransactionVersion::V2 };
    let [first, second] = [0, 1].map(|index| PartitionId { index, ..PartitionId::FIRST });
    let acts = desk.transaction.written(Ok(()), NOW);
    let answer = Act::Answer(request(1), Ok(Some(producer(7, 1))));
    assert_eq!(acts, [answer, Act::WriteMarkers(marker, [first, second].into())]);

    assert_eq!(desk.transaction.marker_written(first, Ok(())), []);
    let again = desk.transaction.marker_written(second, Err(MarkerError::Retriable));
    assert_eq!(again, [Act::WriteMarkers(marker, [second].into())]);
    assert_eq!(desk.ask(&add(producer(7, 1), 0)), Err(TransactionError::ConcurrentTransactions));
    assert!(matches!(desk.transaction.marker_written(second, Ok(())).as_slice(), [Act::Write(_)]));
    assert_eq!(desk.transaction.marker_written(second, Ok(())), [], "an answer that comes twice");
    assert_eq!(desk.transaction.written(Ok(()), LATER), []);
    assert_eq!((desk.state(), desk.transaction.waiting()), (TransactionState::CompleteCommit, None));
}

#[test]
fn what_is_decided_the_next_coordinator_carries_out() {
    let mut desk = Desk::new(TransactionVersion::V2);
    desk.ask(&add(producer(7, 0), 0)).unwrap();
    let acts = desk.take(&end(producer(7, 0), true, TransactionVersion::V2));
    let [Act::Write(decided)] = acts.as_slice() else { panic!("it is written first") };
    let (next, acts) = Transaction::of_record(decided.clone(), LATER);
    let marker = TxnMarker { producer: producer(7, 1), aborts: true, version: TransactionVersion::V2 };
    assert_eq!(acts, [Act::WriteMarkers(marker, [PartitionId::FIRST].into())]);
    assert_eq!(next.metadata(), decided);
}

#[test]
fn a_marker_of_the_past_is_not_sent_again() {
    let mut desk = Desk::new(TransactionVersion::V2);
    desk.ask(&add(producer(7, 0), 0)).unwrap();
    desk.ask(&end(producer(7, 0), true, TransactionVersion::V2)).unwrap();
    assert_eq!(desk.transaction.marker_written(PartitionId::FIRST, Err(MarkerError::Fenced)), []);
    assert_eq!(desk.state(), TransactionState::PrepareAbort);
}

/// The delayed commit that lands in the next transaction.
#[test]
fn only_version_two_tells_an_old_commit_from_a_new_one() {
    for (version, is_taken) in [(TransactionVersion::V1, true), (TransactionVersion::V2, false)] {
        let mut desk = Desk::new(version);
        let commit = end(producer(7, 0), false, version);
        desk.ask(&add(producer(7, 0), 0)).unwrap();
        let Ok(next) = desk.ask(&commit) else { panic!("a commit") };
        let acts = desk.transaction.marker_written(PartitionId::FIRST, Ok(()));
        assert!(matches!(acts.as_slice(), [Act::Write(_)]));
        desk.transaction.written(Ok(()), NOW);
        desk.ask(&add(next.unwrap_or(producer(7, 0)), 0)).unwrap();
        let late = desk.ask(&commit);
        assert_eq!(late.is_ok(), is_taken, "{version:?}: {late:?}");
    }
}

#[test]
fn a_record_that_is_not_written_changes_nothing() {
    let mut desk = Desk::new(TransactionVersion::V2);
    desk.take(&add(producer(7, 0), 0));
    let error = TransactionError::CoordinatorNotAvailable;
    assert_eq!(desk.transaction.written(Err(error), NOW), [Act::Answer(request(1), Err(error))]);
    assert_eq!(desk.state(), TransactionState::Empty);
    assert_eq!(desk.ask(&add(producer(7, 0), 0)), Ok(None));
}

/// The last record is tried until it is there: what it says has happened.
#[test]
fn the_end_is_written_again_and_again() {
    let mut desk = Desk::new(TransactionVersion::V2);
    let acts = desk.take(&end(producer(7, 0), true, TransactionVersion::V2));
    assert!(matches!(acts.as_slice(), [Act::Write(_)]));
    let acts = desk.transaction.written(Ok(()), NOW);
    let [Act::Answer(..), Act::Write(complete)] = acts.as_slice() else { panic!("nothing waits for a marker") };
    let again = desk.transaction.written(Err(TransactionError::CoordinatorNotAvailable), NOW);
    assert_eq!(again, [Act::Write(complete.clone())]);
    assert_eq!(desk.transaction.written(Err(TransactionError::NotCoordinator), NOW), []);
}

/// Under version 1 an epoch that fences a producer counts at once. If it can't be written, the next try takes the same.
#[test]
fn an_epoch_that_could_not_be_written_is_used_again() {
    for version in [TransactionVersion::V1, TransactionVersion::V2] {
        let mut desk = Desk::new(version);
        desk.ask(&add(producer(7, 0), 0)).unwrap();
        let fenced = [(); 2].map(|()| {
            let acts = desk.take(&init(ProducerIdAndEpoch::NONE));
            let [Act::Write(decided)] = acts.as_slice() else { panic!("it is written first") };
            let epoch = decided.producer.epoch.0;
            desk.transaction.written(Err(TransactionError::NotCoordinator), NOW);
            epoch
        });
        assert_eq!(fenced, [1, 1], "{version:?}");
        let is_fenced = desk.ask(&add(producer(7, 0), 1)).is_err();
        assert_eq!(is_fenced, version == TransactionVersion::V1);
    }
}

#[test]
fn time_is_up_one_millisecond_after_the_timeout() {
    let mut desk = Desk::new(TransactionVersion::V2);
    assert_eq!(desk.transaction.times_out(), None);
    desk.ask(&add(producer(7, 0), 0)).unwrap();
    let due = NOW.plus_ms(60_001);
    assert_eq!(desk.transaction.times_out(), Some(due));
    let mut look = |at| desk.transaction.abort_if_timed_out(&mut desk.coordinator, at);
    assert_eq!(look(NOW.plus_ms(60_000)), []);
    let acts = look(due);
    let [Act::Write(decided)] = acts.as_slice() else { panic!("it is written first") };
    assert_eq!((decided.state, decided.producer), (TransactionState::PrepareAbort, producer(7, 1)));
    assert_eq!(desk.transaction.times_out(), None);
}
