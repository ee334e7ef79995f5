//! `transactions.jsonl`: requests of transactional producers to a broker, its answers, and what it knows after each.
//! The only broker of a world answers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::fields::Fields;
use super::row::Compared;
use super::sent::{numbered, plain_batch};
use crate::groups::Who;
use crate::ids::{ConsumerIndex, Offset, PartitionId, ProducerEpoch, ProducerId, TopicName, TransactionalId};
use crate::rules::producer_state::Content;
use crate::state::{InTransaction, TxnOffsets};
use crate::transactions::{
    EndTxn, InitProducerId, ProducerIdAndEpoch, TransactionAnswer, TransactionError, TransactionRequest,
    TransactionSupport, TransactionVersion,
};
use crate::world::harness::Harness;
use crate::world::{ErrorCode, Replica, StoredBatch};

/// Where the group's offsets are.
const GROUP_PARTITION: PartitionId = PartitionId { topic: TopicName::OFFSETS, index: 0 };

/// Stands for the group, and for a reader of committed records. It never runs.
const CONSUMER: ConsumerIndex = ConsumerIndex(1);

/// Takes the place of an error's name.
const NO_REPLY: &str = "no reply";

/// The broker, and what the clients know.
struct Desk {
    harness: Harness,
    /// All that occur in the row, and their names in the world.
    transactional_ids: BTreeMap<String, TransactionalId>,
    /// The `transactional.id` of each client.
    of_client: BTreeMap<String, TransactionalId>,
}

/// A client that has had its producer id for long.
#[derive(Default, Deserialize)]
struct Prepared {
    client: String,
    epoch: i16,
}

pub(super) fn check(line: &str) -> Compared {
    let mut row = Fields::numbered(line, "seq");
    row.take::<String>("name");
    // As in the rows, requests take no time, and a transaction is aborted as soon as its time is up.
    let harness = Harness::after(&format!(
        "version 1\n\
         cluster brokers=1 partitions=2 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 \
         transaction.version={} transaction.abort.timed.out.transaction.cleanup.interval.ms=1\n\
         network latency.ms=0\n\
         consumer {CONSUMER} group=g1 isolation.level=read_committed\n\
         crash {CONSUMER}",
        row.take::<i64>("cluster_tv").clamp(0, 2)
    ));
    let mut desk = Desk { harness, transactional_ids: transactional_ids(line), of_client: BTreeMap::new() };
    if let Some(prepared) = row.take_if_given::<Prepared>("prepared") {
        desk.prepare(prepared);
    }
    let mut known = Value::Null;
    for (op, mut step, at, last) in row.timed_steps() {
        desk.harness.wait_until(at);
        desk.take(&op, &mut step);
        desk.harness.wait_until(last);
        let now_known = desk.known();
        step.compare("after", (now_known != known).then_some(&now_known));
        known = now_known;
        step.finish()?;
    }
    row.compare("log", [0, 1].map(|index| desk.listed(partition(index))));
    row.finish()
}

fn transactional_ids(line: &str) -> BTreeMap<String, TransactionalId> {
    let row: Value = serde_json::from_str(line).unwrap_or_default();
    let steps = row.get("steps").and_then(Value::as_array).into_iter().flatten();
    let names: BTreeSet<&str> = steps.filter_map(|step| step.get("txn")?.as_str()).collect();
    names.into_iter().map(str::to_owned).zip((1..=u8::MAX).map(TransactionalId)).collect()
}

impl Desk {
    /// It has asked for its producer id again and again.
    fn prepare(&mut self, prepared: Prepared) {
        let Some(id) = self.transactional_ids.values().next().copied() else { return };
        let init = InitProducerId { timeout_ms: 60_000, expected: ProducerIdAndEpoch::NONE };
        for _ in 0..=prepared.epoch {
            self.harness.ask_coordinator(id, &TransactionRequest::InitProducerId(init));
        }
        self.of_client.insert(prepared.client, id);
    }

    fn transactional_id(&self, step: &mut Fields) -> TransactionalId {
        self.transactional_ids.get(&step.take::<String>("txn")).copied().unwrap_or(TransactionalId(0))
    }

    fn take(&mut self, op: &str, step: &mut Fields) {
        let client: String = step.take_if_given("client").unwrap_or_default();
        match op {
            "init" => self.initialize(client, step),
            "produce" => self.produce(&client, step),
            "add_partitions" => {
                let partitions: Vec<u16> = step.take("partitions");
                let error = self.add_partitions(step, partitions.iter().map(|index| partition(*index)).collect());
                step.compare("answer", json!({ "errors": vec![error; partitions.len()] }));
            }
            "add_offsets" => {
                step.take::<String>("group");
                let error = self.add_partitions(step, [GROUP_PARTITION].into());
                step.compare("answer", json!({ "error": error }));
            }
            "txn_commit_offset" => self.commit_offset(step),
            "fetch_offset" => self.fetch_offset(step),
            "end" => self.end(step),
            "wait" => {}
            _ => step.fail("op", "something that a transactional client does", op),
        }
    }

    fn initialize(&mut self, client: String, step: &mut Fields) {
        let id = self.transactional_id(step);
        step.take::<i64>("version");
        let expected = ProducerIdAndEpoch {
            id: step.take_if_given::<String>("expect_pid").map_or(ProducerId::NONE, |name| producer_id(&name)),
            epoch: ProducerEpoch(step.take_if_given("expect_epoch").unwrap_or(-1)),
        };
        let init = InitProducerId { timeout_ms: step.take("timeout"), expected };
        let answer = self.harness.ask_coordinator(id, &TransactionRequest::InitProducerId(init));
        self.of_client.insert(client, id);
        step.compare("answer", told(answer));
    }

    fn produce(&mut self, client: &str, step: &mut Fields) {
        let (mut batch, mut transaction) = (plain_batch(step, self.harness.world().tick), None);
        if let Some(name) = step.take_if_given::<String>("pid") {
            let producer = ProducerIdAndEpoch { id: producer_id(&name), epoch: ProducerEpoch(step.take("epoch")) };
            batch = numbered(&batch, producer, step.take("seq"), step.take("transactional"));
            let support = TransactionSupport::of_produce(step.take("version"));
            transaction = self.of_client.get(client).map(|id| InTransaction { id: *id, support });
        }
        let answer = match self.harness.produce(partition(step.take("partition")), batch, transaction) {
            Some(Ok(appended)) => json!({ "error": "NONE", "base": appended.base.0 }),
            Some(Err(error)) => json!({ "error": error.name() }),
            None => json!({ "error": NO_REPLY }),
        };
        step.compare("answer", answer);
    }

    fn add_partitions(&mut self, step: &mut Fields, partitions: BTreeSet<PartitionId>) -> &'static str {
        let (id, producer) = (self.transactional_id(step), producer(step));
        let version = TransactionVersion::V0;
        let answer =
            self.harness.ask_coordinator(id, &TransactionRequest::AddPartitions { producer, partitions, version });
        answer.map_or(NO_REPLY, |answer| answer.map_or_else(TransactionError::name, |_| "NONE"))
    }

    fn commit_offset(&mut self, step: &mut Fields) {
        let (id, producer) = (self.transactional_id(step), producer(step));
        step.take::<String>("group");
        let who = Who {
            member: step.take_if_given("member").unwrap_or_default(),
            instance: None,
            generation: step.take_if_given("generation").unwrap_or(-1),
        };
        let support = TransactionSupport::of_txn_offset_commit(step.take("version"));
        let offsets = vec![(PartitionId::FIRST, Offset(step.take("offset")))];
        let said = TxnOffsets { producer, consumer: CONSUMER, who: Some(Arc::new(who)), offsets };
        let answer = self.harness.commit_offsets(InTransaction { id, support }, said);
        let error = answer.map_or(NO_REPLY, |answer| answer.map_or_else(ErrorCode::name, |()| "NONE"));
        step.compare("answer", json!({ "error": error }));
    }

    /// A consumer of a world looks this up without a message.
    fn fetch_offset(&self, step: &mut Fields) {
        let world = self.harness.world();
        let answer = match step.take("require_stable") && world.is_unstable(CONSUMER, PartitionId::FIRST) {
            true => json!({ "error": "UNSTABLE_OFFSET_COMMIT", "offset": -1 }),
            false => {
                let committed = world.partition(PartitionId::FIRST).committed(CONSUMER);
                json!({ "error": "NONE", "offset": committed.map_or(-1, |offset| offset.0) })
            }
        };
        step.compare("answer", answer);
    }

    fn end(&mut self, step: &mut Fields) {
        let (id, producer) = (self.transactional_id(step), producer(step));
        let (commits, version): (bool, i16) = (step.take("commit"), step.take("version"));
        step.take_if_given::<bool>("answer_lost");
        let end = EndTxn { producer, aborts: !commits, version: TransactionVersion::of_end_txn(version) };
        let answer = self.harness.ask_coordinator(id, &TransactionRequest::EndTxn(end));
        step.compare("answer", told(answer));
    }

    /// `DescribeTransactions`, `DescribeProducers`, and how far readers get.
    fn known(&self) -> Value {
        let transaction = |(called, id): (&String, &TransactionalId)| {
            let known = self.harness.broker().and_then(|broker| broker.transactions.get(id));
            let Some(known) = known.map(|known| known.transaction.metadata()) else {
                return (called.clone(), json!({ "error": "TRANSACTIONAL_ID_NOT_FOUND" }));
            };
            let name = |partition: &PartitionId| match partition.topic {
                TopicName::OFFSETS => "group".to_owned(),
                _ => partition.index.to_string(),
            };
            let mut partitions: Vec<String> = known.partitions.iter().map(name).collect();
            partitions.sort();
            let described = json!({
                "state": known.state.name(),
                "pid": producer_name(known.producer.id),
                "epoch": known.producer.epoch.0,
                "timeout": known.timeout_ms,
                "partitions": partitions,
            });
            (called.clone(), described)
        };
        let transactions: Map<String, Value> = self.transactional_ids.iter().map(transaction).collect();
        let partitions = [0, 1].map(|index| self.harness.replica(partition(index)).map(described));
        json!({ "txn": transactions, "partitions": partitions })
    }

    /// A partition's batches, and the aborted transactions that a committed reader is told about.
    fn listed(&mut self, partition: PartitionId) -> Value {
        let aborted = self.harness.fetch(CONSUMER, partition).map_or_else(Vec::new, |fetched| fetched.aborted);
        let aborted: Vec<Value> =
            aborted.iter().map(|row| json!([producer_name(row.producer), row.first_offset.0])).collect();
        let batches = self.harness.replica(partition).into_iter().flat_map(|replica| replica.log.batches());
        json!({ "batches": batches.map(|batch| listed(batch)).collect::<Vec<_>>(), "aborted": aborted })
    }
}

fn described(replica: &Replica) -> Value {
    let producers = replica.producers.producers.iter().map(|(id, entry)| {
        json!({
            "pid": producer_name(*id),
            "epoch": entry.epoch.0,
            "last_seq": entry.batches.back().map_or(-1, |batch| batch.last_sequence),
            "marker_seen": entry.coordinator_epoch >= 0,
            "txn_start": entry.txn_first_offset.map_or(-1, |offset| offset.0),
        })
    });
    let producers: Vec<Value> = producers.collect();
    json!({ "hw": replica.high_watermark.0, "lso": replica.last_stable_offset().0, "producers": producers })
}

fn listed(batch: &StoredBatch) -> Value {
    let (first, last) = (batch.base_offset().0, batch.last_offset().0);
    let Some(logged) = batch.logged() else { return json!([first, last]) };
    let name = producer_name(logged.producer);
    match logged.content {
        Content::Data(data) => {
            let kind = if data.transactional { "txn" } else { "plain" };
            json!([first, last, name, data.epoch.0, data.first_sequence, kind])
        }
        Content::Marker { epoch, aborts, .. } => {
            json!([first, last, name, epoch.0, if aborts { "ABORT" } else { "COMMIT" }])
        }
    }
}

fn partition(index: u16) -> PartitionId {
    PartitionId { topic: TopicName::FIRST, index }
}

fn producer(step: &mut Fields) -> ProducerIdAndEpoch {
    ProducerIdAndEpoch { id: producer_id(&step.take::<String>("pid")), epoch: ProducerEpoch(step.take("epoch")) }
}

/// Producer ids are named in the order in which they appear: p1 for 0.
fn producer_name(id: ProducerId) -> String {
    format!("p{}", id.0 + 1)
}

fn producer_id(name: &str) -> ProducerId {
    let number = name.strip_prefix('p').and_then(|number| number.parse::<i64>().ok());
    number.map_or(ProducerId::NONE, |number| ProducerId(number - 1))
}

fn told(answer: Option<TransactionAnswer>) -> Value {
    match answer {
        Some(Ok(None)) => json!({ "error": "NONE" }),
        Some(Ok(Some(producer))) => {
            json!({ "error": "NONE", "pid": producer_name(producer.id), "epoch": producer.epoch.0 })
        }
        Some(Err(error)) => json!({ "error": error.name() }),
        None => json!({ "error": NO_REPLY }),
    }
}
