//! The stories of `04-transactions*`, played in a world by its own producers, broker and consumers. The real log only
//! supplies the records, and the moments at which markers arrived.
//!
//! A world has a clock of its own, so timestamps aren't compared here. `transaction_stories.rs` compares them.

use std::collections::BTreeMap;

use kafka_lab::bytes::{Bytes, Record, RecordBatch};
use kafka_lab::command::{Command, Script};
use kafka_lab::event::{ConsumerEvent, EventKind};
use kafka_lab::files::ProducerSnapshot;
use kafka_lab::ids::{BrokerId, ConsumerIndex, MessageId, MessageKind, Offset, ProducerIndex};
use kafka_lab::transactions::ProducerStep;
use kafka_lab::world::{Body, BrokerView, Recording, World};

use super::fixtures::{folder, sorted};
use super::transaction_stories::{batches, decoded};

/// The producer that isn't idempotent.
const PLAIN: ProducerIndex = ProducerIndex(1);

struct Story {
    world: World,
    recording: Recording,
    real: Vec<RecordBatch>,
    /// The programs of `steps.txt`.
    producers: BTreeMap<String, ProducerIndex>,
}

impl Story {
    fn perform(&mut self, text: &str) {
        let parsed = Script::parse(&format!("version 1\n{text}"));
        assert_eq!(parsed.problems, [], "{text}");
        parsed.script.commands().for_each(|command| self.world.execute(command, &mut self.recording));
    }

    fn broker(&self) -> BrokerView<'_> {
        self.world.default_partition().broker(BrokerId(1)).expect("a broker")
    }

    fn deliver(&mut self, message: MessageId) {
        self.world.execute(&Command::Deliver { message }, &mut self.recording);
    }

    /// Everything arrives, except markers. Requests that were refused for now are sent again.
    fn settle(&mut self) {
        for _ in 0..3 {
            let is_no_marker = |id: &&MessageId| id.kind != MessageKind::WriteTxnMarkers;
            while let Some(message) = self.world.network.on_the_way.keys().find(is_no_marker).copied() {
                self.deliver(message);
            }
            self.perform("wait 50");
        }
    }

    /// Markers arrive in the real order, until the log ends at this offset.
    fn markers_up_to(&mut self, end: Offset) {
        while self.broker().log.log_end() < end {
            let producer = self.next_real().producer_id;
            let is_next =
                |body: &_| matches!(body, Body::WriteTxnMarkers { marker, .. } if marker.producer.id == producer);
            let mut on_the_way = self.world.network.on_the_way.values().map(|travel| &travel.message);
            let marker = on_the_way.find(|message| is_next(&message.body)).expect("a marker of this producer").id;
            self.deliver(marker);
            self.settle();
        }
    }

    fn next_real(&self) -> &RecordBatch {
        &self.real[self.broker().log.batches().count()]
    }

    /// A program has the `transactional.id` of its letter, so B2 replaces B.
    fn start(&mut self, name: &str) -> ProducerIndex {
        let id = ProducerIndex(2 + u8::try_from(self.producers.len()).expect("a few"));
        self.producers.insert(name.to_owned(), id);
        self.perform(&format!("producer {id} linger.ms=1000 transactional.id=x{}", name.as_bytes()[0] - b'A' + 1));
        self.settle();
        id
    }

    fn step_of(&self, id: ProducerIndex) -> Option<ProducerStep> {
        self.world.producers[&id].transacting.as_ref().map(|at| at.step())
    }

    fn send(&mut self, id: ProducerIndex, records: &[Record]) {
        if self.step_of(id) == Some(ProducerStep::Ready) {
            self.perform(&format!("transaction {id} begin"));
        }
        for record in records {
            let text = |bytes: &Option<Bytes>| bytes.as_ref().map(|bytes| String::from_utf8_lossy(bytes).into_owned());
            let send = Command::Send { producer: id, key: text(&record.key), value: text(&record.value) };
            self.world.execute(&send, &mut self.recording);
        }
        self.perform(&format!("flush {id}"));
    }

    fn step(&mut self, line: &str) {
        let (name, does) = line.split_once(' ').expect("who does what");
        let known = if name == "plain" { Some(PLAIN) } else { self.producers.get(name).copied() };
        let id = known.unwrap_or_else(|| self.start(name));
        match does.split(' ').collect::<Vec<_>>().as_slice() {
            ["initTransactions", ..] => {}
            ["commit", "of", "an", "empty", ..] => {
                self.perform(&format!("transaction {id} begin\ntransaction {id} commit"))
            }
            [end @ ("commit" | "abort")] => self.perform(&format!("transaction {id} {end}")),
            ["data", "refused:", ..] => {
                self.send(id, &self.real[0].records.clone());
                self.settle();
                let failed = self.world.producers[&id].failed.map(|error| error.name());
                assert_eq!(failed, Some("INVALID_PRODUCER_EPOCH"));
            }
            ["data", base, ..] => {
                self.markers_up_to(Offset(base.parse().expect("an offset")));
                self.send(id, &self.next_real().records.clone());
            }
            other => panic!("{other:?}"),
        }
        self.settle();
    }

    /// The offsets that a new consumer gets.
    fn read(&mut self, id: ConsumerIndex, isolation: &str) -> Vec<i64> {
        self.recording.forget();
        self.perform(&format!("consumer {id} auto.offset.reset=earliest isolation.level={isolation}\nwait 1000"));
        let read = self.recording.events.iter().filter_map(|event| match &event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) if *consumer == id => {
                Some(records)
            }
            _ => None,
        });
        read.flatten().map(|(offset, _)| offset.0).collect()
    }
}

fn without_times(batch: &RecordBatch) -> Vec<u8> {
    let records = batch.records.iter().map(|record| Record { timestamp_ms: 0, ..record.clone() }).collect();
    RecordBatch { base_timestamp_ms: 0, max_timestamp_ms: 0, records, ..batch.clone() }.encode()
}

fn check(case: &str, partition: &str, version: u8) {
    let real: Vec<RecordBatch> = batches(&format!("{case}/{partition}")).iter().map(|bytes| decoded(bytes)).collect();
    let case = folder("kafka-4.3.1").join(case);
    let text = |name: &str| std::fs::read_to_string(case.join(name)).expect("a file of the case");
    let mut world = World::new(0);
    // The real cluster had served other producers before.
    world.next_producer_id = real[0].producer_id;
    let mut story = Story { world, recording: Recording::at_most(usize::MAX), real, producers: BTreeMap::new() };
    story.perform(&format!(
        "cluster brokers=1 transaction.state.log.num.partitions=1 transaction.version={version}\n\
         schedule hand\nproducer {PLAIN} linger.ms=1000"
    ));
    text("steps.txt").lines().for_each(|line| story.step(line));
    story.markers_up_to(story.real.last().expect("a batch").next_offset());
    assert!(!story.recording.events.iter().any(|event| matches!(event.kind, EventKind::Refused(_))));

    story.perform("schedule auto");
    for (id, isolation) in [(1, "committed"), (2, "uncommitted")] {
        let offset = |line| serde_json::from_str::<serde_json::Value>(line).ok()?["offset"].as_i64();
        let consumed = text(&format!("consumed-{isolation}.jsonl"));
        let expected: Vec<i64> = consumed.lines().map(|line| offset(line).expect("an offset")).collect();
        assert_eq!(story.read(ConsumerIndex(id), &format!("read_{isolation}")), expected, "{isolation}");
    }

    let written: Vec<&RecordBatch> = story.broker().replica.log.batches().map(|stored| &stored.batch).collect();
    for (written, real) in written.iter().zip(&story.real) {
        assert_eq!(without_times(written), without_times(real), "{written:?}\n{real:?}");
    }
    assert_eq!(written.len(), story.real.len());

    // After a clean stop, a broker knows only what is in its last snapshot.
    story.perform("stop 1\nstart 1");
    let files = sorted(&case.join(partition));
    let last = files.iter().rfind(|path| path.extension().is_some_and(|end| end == "snapshot")).expect("a snapshot");
    let snapshot = ProducerSnapshot::decode(&std::fs::read(last).expect("a file")).expect("a snapshot");
    let expected = snapshot.entries.iter().map(|entry| {
        let last =
            (entry.last_offset.0 >= 0).then_some((entry.last_sequence, entry.last_offset, entry.offset_delta.into()));
        let open = Some(entry.current_txn_first_offset).filter(|first| first.0 >= 0);
        (entry.producer, (entry.epoch, entry.coordinator_epoch, open, Vec::from_iter(last)))
    });
    let known = story.broker().replica.producers.producers.iter().map(|(id, entry)| {
        let batches =
            entry.batches.iter().map(|at| (at.last_sequence, at.last_offset, at.last_offset.0 - at.first_offset.0));
        (*id, (entry.epoch, entry.coordinator_epoch, entry.txn_first_offset, batches.collect()))
    });
    assert_eq!(known.collect::<BTreeMap<_, _>>(), expected.collect());
}

#[test]
fn a_world_writes_the_real_log_and_its_readers_get_the_same_records() {
    check("04-transactions", "txn-0", 2);
}

#[test]
fn it_does_so_under_transaction_version_1() {
    check("04-transactions-v1", "txn1-0", 1);
}
