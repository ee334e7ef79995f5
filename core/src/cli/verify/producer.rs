//! `producer.jsonl`: producers, transactions and markers on one partition, step by step (Kafka: `UnifiedLog`,
//! `ProducerStateManager`, `ProducerAppendInfo`). A broker of a world answers.

use serde_json::{Value, json};

use super::fields::Fields;
use super::row::Compared;
use super::sent::{numbered, plain_batch};
use crate::ids::{Offset, PartitionId, ProducerEpoch, ProducerId, ProducerIdAndEpoch, Tick, TransactionalId};
use crate::rules::end_txn_marker::MarkerVerdict;
use crate::rules::last_stable_offset::AbortedTxn;
use crate::state::InTransaction;
use crate::transactions::{TransactionSupport, TransactionVersion, TxnMarker};
use crate::world::harness::{Appended, Harness, MarkerRefused};
use crate::world::{ErrorCode, Replica, StoredBatch};

pub(super) fn check(line: &str) -> Compared {
    let mut row = Fields::with_id(line);
    // The follower never fetches, so only the row moves the high watermark.
    let mut harness = Harness::after(&format!(
        "version 1\n\
         cluster brokers=2 transaction.state.log.num.partitions=1 transaction.partition.verification.enable={}\n\
         schedule hand",
        row.take::<bool>("verification")
    ));
    for (op, mut step) in row.steps("ops") {
        harness.jump_to(Tick(step.take("time")));
        perform(&mut harness, &op, &mut step);
        let Some(replica) = harness.replica(PartitionId::FIRST) else { break };
        if matches!(op.as_str(), "restart" | "truncate" | "expire") {
            step.compare("state", listed(replica));
        }
        step.compare("leo", replica.log.log_end().0);
        step.compare("hw", replica.high_watermark.0);
        step.compare("first_unstable", replica.first_unstable.map(|(offset, _)| offset.0));
        step.compare("lso", replica.last_stable_offset().0);
        step.finish()?;
    }
    if let Some(replica) = harness.replica(PartitionId::FIRST) {
        row.compare("state", listed(replica));
        let fields =
            |row: &AbortedTxn| [row.producer.0, row.first_offset.0, row.last_offset.0, row.last_stable_offset.0];
        let aborted = replica.aborted(Offset::ZERO, replica.log.log_end());
        row.compare("aborted", aborted.iter().map(fields).collect::<Vec<_>>());
    }
    row.finish()
}

fn perform(harness: &mut Harness, op: &str, step: &mut Fields) {
    match op {
        "append" => append(harness, step),
        "marker" => append_marker(harness, step),
        "high_watermark" => harness.set_high_watermark(Offset(step.take("to"))),
        "roll" => harness.roll(),
        "restart" => harness.restart(),
        "truncate" => harness.truncate(Offset(step.take("to"))),
        "expire" => {
            step.take::<i64>("advance_ms");
            step.compare("now", harness.world().tick.0);
            harness.expire_producers();
        }
        _ => step.fail("op", "something that happens to a log with producers", op),
    }
}

fn append(harness: &mut Harness, step: &mut Fields) {
    let batch = plain_batch(step, harness.world().tick);
    let batch = numbered(&batch, producer(step), step.take("first_seq"), step.take("txn"));
    step.compare("last_seq", batch.batch.last_sequence());
    let support = match step.take_if_given::<String>("verified").as_deref() {
        Some("tv2") => Some(TransactionSupport::AddPartition),
        // A request that names no transaction is not verified.
        Some("no") => None,
        _ => Some(TransactionSupport::GenericErrorSupported),
    };
    let transaction = support.map(|support| InTransaction { id: TransactionalId(1), support });
    let last_delta = batch.batch.last_offset_delta;
    let outcome = match is_replicated(step, "CLIENT") {
        true => harness.append_copy(&batch).map(new).map_err(ErrorCode::name),
        false => match harness.produce(PartitionId::FIRST, batch, transaction) {
            Some(answer) => answer.map_err(ErrorCode::name),
            None => Err("no reply"),
        },
    };
    compare_outcome(step, outcome, last_delta);
}

fn append_marker(harness: &mut Harness, step: &mut Fields) {
    let marker = TxnMarker {
        producer: producer(step),
        aborts: step.take::<String>("type") == "ABORT",
        version: TransactionVersion::of_level(step.take("transaction_version")),
    };
    let coordinator_epoch = step.take("coordinator_epoch");
    let outcome = if is_replicated(step, "COORDINATOR") {
        let batch = StoredBatch::of_marker(marker, coordinator_epoch, harness.world().tick);
        harness.append_copy(&batch).map_err(ErrorCode::name)
    } else {
        harness.append_marker(marker, coordinator_epoch).map_err(|refused| match refused {
            MarkerRefused::Fenced(MarkerVerdict::CoordinatorFenced) => "TRANSACTION_COORDINATOR_FENCED",
            MarkerRefused::Fenced(_) => ErrorCode::InvalidProducerEpoch.name(),
            MarkerRefused::NotNow => ErrorCode::NotEnoughReplicas.name(),
        })
    };
    compare_outcome(step, outcome.map(new), 0);
}

fn new(base: Offset) -> Appended {
    Appended { base, is_duplicate: false }
}

fn compare_outcome(step: &mut Fields, outcome: Result<Appended, &str>, last_offset_delta: i32) {
    let result = outcome.map(|Appended { base, is_duplicate }| {
        step.compare("first_offset", base.0);
        step.compare("last_offset", base.plus(last_offset_delta.into()).0);
        if is_duplicate { "duplicate" } else { "appended" }
    });
    step.compare("result", result.unwrap_or_else(|error| error));
}

fn producer(step: &mut Fields) -> ProducerIdAndEpoch {
    ProducerIdAndEpoch { id: ProducerId(step.take("pid")), epoch: ProducerEpoch(step.take("epoch")) }
}

/// Whether the step's `origin` is a leader, rather than the usual one.
fn is_replicated(step: &mut Fields, usual: &str) -> bool {
    let origin: String = step.take("origin");
    if origin != usual && origin != "REPLICATION" {
        step.fail("origin", format!("{usual} or REPLICATION"), &origin);
    }
    origin != usual
}

fn listed(replica: &Replica) -> Value {
    let listed = replica.producers.producers.iter().map(|(id, entry)| {
        let batches = entry.batches.iter().map(|cached| {
            json!([cached.first_sequence, cached.last_sequence, cached.first_offset.0, cached.last_offset.0])
        });
        json!({
            "pid": id.0,
            "epoch": entry.epoch.0,
            "coordinator_epoch": entry.coordinator_epoch,
            "txn_first_offset": entry.txn_first_offset.map(|offset| offset.0),
            "batches": batches.collect::<Vec<_>>(),
        })
    });
    listed.collect()
}
