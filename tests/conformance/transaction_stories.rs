//! Logs that a real broker wrote for transactional producers: told what the producers did, the lab's coordinator has
//! the same batches written, byte for byte, and writes the same records of its own.

use std::collections::{BTreeMap, VecDeque};

use kafka_lab::bytes::{Attributes, ControlRecord, RecordBatch};
use kafka_lab::ids::{
    BrokerId, Endpoint, LeaderEpoch, MessageId, MessageKind, Offset, PartitionId, ProducerId, ProducerIndex, Tick,
    TopicName,
};
use kafka_lab::log::Scan;
use kafka_lab::rules::producer_sequences::Sequences;
use kafka_lab::transactions::{
    Act, AfterAnswer, ProducerIds, ProducerStep, Transaction, TransactionAnswer, TransactionCoordinator,
    TransactionError, TransactionMetadata, TransactionRequest, TransactionVersion, TransactionalProducer, TxnMarker,
};

use super::fixtures::{folder, sorted};

const REQUEST: MessageId = MessageId {
    kind: MessageKind::Produce,
    from: Endpoint::Producer(ProducerIndex(1)),
    to: Endpoint::Broker(BrokerId(1)),
    count: 1,
};

/// The batches of a partition's folder, as they lie on the disk.
pub(crate) fn batches(partition: &str) -> Vec<Vec<u8>> {
    let logs = sorted(&folder("kafka-4.3.1").join(partition));
    let logs = logs.iter().filter(|path| path.extension().is_some_and(|end| end == "log"));
    let of_log = |path| {
        let file = std::fs::read(path).expect("a log");
        let scan = Scan::new(&file, 0);
        scan.clone().map(|batch| scan.bytes_of(&batch.expect("a batch")).to_vec()).collect::<Vec<_>>()
    };
    logs.flat_map(of_log).collect()
}

pub(crate) fn decoded(bytes: &[u8]) -> RecordBatch {
    RecordBatch::decode(bytes).expect("a batch")
}

struct Client {
    transactional_id: String,
    producer: TransactionalProducer,
    sequences: Sequences,
}

struct Story {
    partition: PartitionId,
    /// What the producers and their cluster can do.
    version: TransactionVersion,
    coordinator: TransactionCoordinator,
    transactions: BTreeMap<String, Transaction>,
    clients: BTreeMap<String, Client>,
    /// What the broker wrote. Of it are taken what was sent, when, and which marker came first.
    real: Vec<RecordBatch>,
    written: Vec<RecordBatch>,
    /// On their way to the partition.
    markers: Vec<(String, TxnMarker)>,
    /// The times at which the real coordinator wrote something of each id.
    times: BTreeMap<String, VecDeque<Tick>>,
    records: Vec<(Vec<u8>, Vec<u8>)>,
}

impl Story {
    fn log_end(&self) -> Offset {
        self.written.last().map_or(Offset::ZERO, RecordBatch::next_offset)
    }

    fn now(&self, id: &str) -> Tick {
        self.times.get(id).and_then(|times| times.front()).copied().unwrap_or(Tick(1))
    }

    fn ask(&mut self, id: &str, said: &TransactionRequest) -> TransactionAnswer {
        let now = self.now(id);
        let known = self.transactions.get(id);
        let mut transaction = Transaction::of_request(known, said, &mut self.coordinator, now)?;
        let acts = transaction.take(REQUEST, said, &mut self.coordinator, now);
        self.transactions.insert(id.to_owned(), transaction);
        self.carry_out(id, acts).expect("an answer")
    }

    /// Records are written at once; markers wait.
    fn carry_out(&mut self, id: &str, acts: Vec<Act>) -> Option<TransactionAnswer> {
        let (mut acts, mut answer) = (VecDeque::from(acts), None);
        while let Some(act) = acts.pop_front() {
            match act {
                Act::Answer(_, given) => answer = Some(given),
                Act::Write(metadata) => {
                    self.records.push((TransactionMetadata::key(id), metadata.value()));
                    assert_eq!(
                        TransactionMetadata::read(&metadata.value()).map(|read| read.value()),
                        Some(metadata.value())
                    );
                    self.times.get_mut(id).and_then(VecDeque::pop_front);
                    let now = self.now(id);
                    acts.extend(self.transactions.get_mut(id).expect("known").written(Ok(()), now));
                }
                Act::WriteMarkers(marker, _) => self.markers.push((id.to_owned(), marker)),
            }
        }
        answer
    }

    /// The marker that came next to the real partition comes here, too.
    fn write_marker(&mut self) {
        let real = self.real.get(self.written.len()).expect("more has happened");
        let place = self.markers.iter().position(|(_, marker)| marker.producer.id == real.producer_id);
        let (id, marker) = self.markers.remove(place.expect("a marker of this producer"));
        let control = match marker.aborts {
            true => ControlRecord::Abort { coordinator_epoch: 0 },
            false => ControlRecord::Commit { coordinator_epoch: 0 },
        };
        let record = control.record(self.log_end(), real.base_timestamp_ms);
        let mut batch = RecordBatch::of_records(vec![record]);
        batch.attributes = Attributes::PLAIN.with_transactional().with_control();
        (batch.producer_id, batch.producer_epoch) = (marker.producer.id, marker.producer.epoch);
        self.append(batch);
        let acts = self.transactions.get_mut(&id).expect("known").marker_written(self.partition, Ok(()));
        self.carry_out(&id, acts);
    }

    fn write_markers(&mut self) {
        while !self.markers.is_empty() {
            self.write_marker();
        }
    }

    fn append(&mut self, mut batch: RecordBatch) {
        batch.partition_leader_epoch = LeaderEpoch(0);
        self.written.push(batch);
    }

    fn initialize(&mut self, name: &str, id: &str) {
        let mut producer = TransactionalProducer::new(self.version, 900_000);
        let said = producer.initialize();
        let client = Client { transactional_id: id.to_owned(), producer, sequences: Sequences::default() };
        self.clients.insert(name.to_owned(), client);
        self.ask_for(name, &said);
    }

    /// Asks until there is an answer that helps. While there is none, the coordinator waits for a marker.
    fn ask_for(&mut self, name: &str, said: &TransactionRequest) {
        loop {
            let id = self.clients[name].transactional_id.clone();
            let answer = self.ask(&id, said);
            let client = self.clients.get_mut(name).expect("a client");
            match client.producer.answered(said, answer) {
                AfterAnswer::AskAgain => self.write_marker(),
                after => {
                    assert_eq!(after, AfterAnswer::Done);
                    client.sequences.producer = client.producer.identity();
                    return;
                }
            }
        }
    }

    /// The records of the real batch, from a producer or from nobody.
    fn data(&mut self, name: &str, base: i64) {
        while self.log_end() < Offset(base) {
            self.write_marker();
        }
        let mut batch = RecordBatch::of_records(self.real[self.written.len()].records.clone());
        assert_eq!(batch.base_offset, self.log_end());
        if name != "plain" {
            self.add_partition(name).expect("it may write");
            let client = self.clients.get_mut(name).expect("a client");
            let producer = client.producer.identity();
            batch.attributes = Attributes::PLAIN.with_transactional();
            (batch.producer_id, batch.producer_epoch) = (producer.id, producer.epoch);
            batch.base_sequence = client.sequences.first_of_next();
            client.sequences.sent(batch.last_sequence());
        }
        self.append(batch);
    }

    /// By the producer, or by the leader of the partition.
    fn add_partition(&mut self, name: &str) -> Result<(), TransactionError> {
        let client = self.clients.get_mut(name).expect("a client");
        if client.producer.step() == ProducerStep::Ready {
            client.producer.begin().expect("it is ready");
        }
        if let Some(said) = client.producer.send_to(self.partition).expect("a transaction") {
            self.ask_for(name, &said);
            return Ok(());
        }
        let (id, producer) = (client.transactional_id.clone(), client.producer.identity());
        let (partitions, version) = ([self.partition].into(), TransactionVersion::V2);
        self.ask(&id, &TransactionRequest::AddPartitions { producer, partitions, version }).map(|_| ())
    }

    fn end(&mut self, name: &str, aborts: bool) {
        let client = self.clients.get_mut(name).expect("a client");
        if let Some(said) = client.producer.end(aborts).expect("it may end") {
            self.ask_for(name, &said);
        }
    }

    /// A line of what the real program has noted.
    fn step(&mut self, line: &str) {
        let words: Vec<&str> = line.split(' ').collect();
        match words.as_slice() {
            [name, "commit", "of", "an", "empty", ..] => {
                self.clients.get_mut(*name).expect("a client").producer.begin().expect("it is ready");
                self.end(name, false);
            }
            [name, "initTransactions", ..] => {
                let id = self.clients["B"].transactional_id.clone();
                self.initialize(name, &id);
            }
            [name, "data", "refused:", ..] => {
                self.write_markers();
                assert_eq!(self.add_partition(name), Err(TransactionError::ProducerFenced));
            }
            [name, "data", base, ..] => {
                if *name != "plain" && !self.clients.contains_key(*name) {
                    self.initialize(name, &format!("id-{name}"));
                }
                self.data(name, base.parse().expect("an offset"));
            }
            [name, "commit"] => self.end(name, false),
            [name, "abort"] => self.end(name, true),
            other => panic!("{other:?}"),
        }
    }

    fn play(case: &str, topic: &str, ids: [&str; 2], first: i64, version: TransactionVersion) -> (Story, Vec<Vec<u8>>) {
        let real = batches(&format!("{case}/{topic}-0"));
        let mut story = Story {
            partition: PartitionId { topic: TopicName::read(topic).expect("a name"), index: 0 },
            version,
            coordinator: TransactionCoordinator { version, ids: ProducerIds { next: ProducerId(first) } },
            transactions: BTreeMap::new(),
            clients: BTreeMap::new(),
            real: real.iter().map(|bytes| decoded(bytes)).collect(),
            written: Vec::new(),
            markers: Vec::new(),
            times: BTreeMap::new(),
            records: Vec::new(),
        };
        // Only the fixture of version 1 includes the coordinator's log.
        let recorded = if version == TransactionVersion::V1 { coordinators_records(case) } else { Vec::new() };
        for record in recorded {
            let id = TransactionMetadata::read_key(&record.0).expect("a transactional id");
            let metadata = TransactionMetadata::read(&record.1).expect("a transaction");
            story.times.entry(id).or_default().push_back(metadata.updated);
        }
        ["A", "B"].into_iter().zip(ids).for_each(|(name, id)| story.initialize(name, id));
        let steps = std::fs::read_to_string(folder("kafka-4.3.1").join(case).join("steps.txt")).expect("the steps");
        steps.lines().for_each(|line| story.step(line));
        story.write_markers();
        (story, real)
    }
}

/// Keys and values of `__transaction_state`.
fn coordinators_records(case: &str) -> Vec<(Vec<u8>, Vec<u8>)> {
    let partition = format!("{case}/transaction-state/__transaction_state-0");
    let records = batches(&partition).iter().flat_map(|bytes| decoded(bytes).records).collect::<Vec<_>>();
    let bytes = |field: Option<kafka_lab::bytes::Bytes>| field.expect("never null").to_vec();
    records.into_iter().map(|record| (bytes(record.key), bytes(record.value))).collect()
}

fn assert_same_log(story: &Story, real: &[Vec<u8>]) {
    for (written, real) in story.written.iter().zip(real) {
        assert_eq!(written.encode(), *real, "{written:?}\n{:?}", decoded(real));
    }
    assert_eq!(story.written.len(), real.len());
}

#[test]
fn each_transaction_ends_with_a_new_epoch() {
    let (story, real) = Story::play("04-transactions", "txn", ["a", "b"], 4, TransactionVersion::V2);
    assert_same_log(&story, &real);
}

#[test]
fn before_kip_890_epochs_stay_and_the_coordinator_writes_the_same_records() {
    let case = "04-transactions-v1";
    let (story, real) = Story::play(case, "txn1", ["old-a", "old-b"], 0, TransactionVersion::V1);
    assert_same_log(&story, &real);
    let expected = coordinators_records(case);
    for (number, (written, expected)) in story.records.iter().zip(&expected).enumerate() {
        let read = |value: &[u8]| TransactionMetadata::read(value);
        assert_eq!(written, expected, "record {number}: {:?}\n{:?}", read(&written.1), read(&expected.1));
    }
    assert_eq!(story.records.len(), expected.len());
}
