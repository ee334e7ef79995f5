//! Right and wrong versions of the parts that don't involve replication. Most are small edits of a right version.

use super::partitioner::EDGE_KEYS;
use crate::attack::testing::{assert_passes, assert_refuted, function};
use crate::{Part, describe};
use kafka_lab_model::rules::partition_for_key::murmur2;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;

/// One of a scene's starting versions.
macro_rules! start {
    ($scene:literal, $id:literal) => {
        include_str!(concat!("../../../starts/", $scene, "/", $id, ".rhai"))
    };
}

fn edit(source: &str, from: &str, to: &str) -> String {
    assert!(source.contains(from), "no `{from}` in:\n{source}");
    source.replacen(from, to, 1)
}

fn assert_agrees(part: Part, source: &str) {
    assert_eq!(assert_passes(part, source).difference, None);
}

fn assert_differs(part: Part, source: &str, words: &str) {
    let summary = assert_passes(part, source).difference.expect("it differs from Kafka's rule").summary;
    assert!(summary.contains(words), "{summary}");
}

/// Each version comes with the index of the promise that it breaks.
fn assert_all_refuted(part: Part, versions: &[(usize, &str)]) {
    let check = |promise, source| {
        let blamed = assert_refuted(part, source, promise).decision;
        assert!(blamed.is_some_and(|call| call.differs()), "Kafka would have made the blamed call");
    };
    let misjudged =
        versions.iter().filter(|(promise, source)| std::panic::catch_unwind(|| check(*promise, source)).is_err());
    assert_eq!(misjudged.count(), 0);
}

#[test]
fn kafka_keeps_every_promise_and_no_command_is_refused() {
    use Part::{ApplyRecord, AssignPartitions, CheckBatch, KeepRecord, PartitionForKey, SegmentsToDelete};
    for part in [ApplyRecord, SegmentsToDelete, PartitionForKey, KeepRecord, AssignPartitions, CheckBatch] {
        let judge = super::judge(part);
        for script in (0..judge.case_count()).map(|index| judge.case(index).script()) {
            let run = Run::play(&script);
            let refusal = run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_)));
            let violation = judge.check(&run);
            assert!(refusal.is_none() && violation.is_empty() && !run.is_cut(), "{refusal:?} {violation:?}\n{script}");
        }
    }
}

#[test]
fn right_tables_pass() {
    assert_agrees(Part::ApplyRecord, describe(Part::ApplyRecord).reference);
    assert_agrees(Part::ApplyRecord, start!("02", "closed"));
}

#[test]
fn wrong_tables_fail() {
    let sum = |to| edit(start!("02", "closed"), "balance + amount", to);
    assert_all_refuted(
        Part::ApplyRecord,
        &[
            (0, start!("02", "last")),
            (0, start!("02", "payments")),
            (1, start!("02", "everything")),
            (2, start!("02", "empty")),
            (2, &function(Part::ApplyRecord, "balance")),
            (0, &sum("max(balance + amount, 0)")),
            (0, &sum("min(balance + amount, 0x7fffffff)")),
            (0, &sum("if amount == balance { balance } else { balance + amount }")),
            (2, &sum("if amount != 0 { balance + amount }")),
        ],
    );
}

#[test]
fn right_retention_passes() {
    let (part, right) = (Part::SegmentsToDelete, start!("02a", "limits"));
    assert_agrees(part, describe(part).reference);
    assert_agrees(part, right);
    assert_differs(part, &edit(right, "> retention_ms", ">= retention_ms"), "exactly");
    assert_differs(part, &edit(right, ">= retention_bytes", "> retention_bytes"), "longer");
}

#[test]
fn wrong_retention_fails() {
    let with = |from, to| edit(start!("02a", "limits"), from, to);
    assert_all_refuted(
        Part::SegmentsToDelete,
        &[
            (0, start!("02a", "first")),
            (0, start!("02a", "two-days")),
            (1, start!("02a", "week")),
            (1, start!("02a", "forever")),
            (0, &with("retention_ms != -1", "true")),
            (1, &with("retention_ms != -1", "retention_ms > 0")),
            (0, &with("> retention_ms", ">= retention_ms - 1")),
            (1, &with("retention_bytes != -1", "false")),
            (0, &with("rest >=", "rest + s.bytes >")),
            (0, &with("rest >=", "rest + 1 >=")),
            (0, &with(") { break; }", ") { rest += s.bytes; continue; }")),
            (1, &with("||", "&&")),
            (2, &with("s.end_offset > high_watermark", "false")),
            (2, &with("> high_watermark", "> high_watermark + 1")),
            (1, &with("> high_watermark", ">= high_watermark")),
            (1, &with("count\n}", "min(count, segments.len() - 1) }")),
        ],
    );
}

#[test]
fn edge_keys_have_the_extreme_hashes() {
    assert_eq!(EDGE_KEYS.map(|key| murmur2(key.as_bytes())), [i32::MIN, i32::MAX, -1, 0]);
}

#[test]
fn right_partitioners_pass() {
    let part = Part::PartitionForKey;
    assert_agrees(part, describe(part).reference);
    assert_agrees(part, &function(part, "if hash < 0 { hash += 2147483648; } hash % partitions"));
    assert_differs(part, &function(part, "hash.abs() % partitions"), "different partition");
    assert_differs(part, &function(part, "((hash + 2147483648) * partitions) >> 32"), "different partition");
}

#[test]
fn wrong_partitioners_fail() {
    let body = |body| function(Part::PartitionForKey, body);
    assert_all_refuted(
        Part::PartitionForKey,
        &[
            (2, start!("03", "remainder")),
            (1, start!("03", "clamp")),
            (0, start!("03", "bits")),
            (0, &body("0")),
            (2, &body("hash.abs() % 3")),
            (2, &body("hash.abs() % partitions + 1")),
            (0, &body("hash.abs() % (partitions - 1)")),
            (0, &body("hash.abs() * 2 % partitions")),
            (1, &body("hash.abs() % 10 % partitions")),
            (2, &body("hash % partitions + if hash < 0 { partitions } else { 0 }")),
            // These two only fail for `i32::MIN`.
            (2, &body("(hash + 2147483647) % partitions")),
            (2, &body("hash.abs() * partitions / 2147483648")),
        ],
    );
}

#[test]
fn right_cleaners_pass() {
    let (part, right) = (Part::KeepRecord, start!("05a", "compact"));
    assert_agrees(part, describe(part).reference);
    assert_agrees(part, right);
    assert_differs(part, &edit(right, ">= horizon", "> horizon"), "reached its delete horizon");
    assert_differs(part, &edit(right, "latest &&", "(latest || record.is_tombstone) &&"), "written again");
}

#[test]
fn wrong_cleaners_fail() {
    let with = |from, to| edit(start!("05a", "compact"), from, to);
    assert!(assert_refuted(Part::KeepRecord, start!("05a", "values"), 1).harm.contains("still says that ada has 50"));
    assert_all_refuted(
        Part::KeepRecord,
        &[
            (2, start!("05a", "week")),
            (2, start!("05a", "forever")),
            (0, start!("05a", "both")),
            (0, &with("== latest_offset", "> latest_offset")),
            (2, &with("== latest_offset", ">= latest_offset - 1")),
            (2, &with("== latest_offset", "== latest_offset || latest_offset - record.offset > 10")),
            (0, &with("record.is_tombstone", "true")),
            (1, &with("now_ms >= horizon", "true")),
            (1, &with(">= horizon", ">= horizon - 1")),
            (3, &with(">= horizon", "== horizon")),
            (3, &with("!expired", "true")),
        ],
    );
}

#[test]
fn right_assignors_pass() {
    let part = Part::AssignPartitions;
    assert_agrees(part, describe(part).reference);
    assert_differs(part, start!("07", "sticky"), "sticky assignor");
}

#[test]
fn wrong_assignors_fail() {
    let part = Part::AssignPartitions;
    let with = |from, to| edit(start!("07", "cooperative"), from, to);
    assert_all_refuted(
        part,
        &[
            (3, start!("07", "range")),
            (3, start!("07", "round-robin")),
            (2, start!("07", "never")),
            (0, start!("07", "cooperative")),
            (0, &function(part, "members.map(|m| m.owned)")),
            (0, &with("0..partitions", "1..partitions")),
            (0, &with("0..partitions", "0..min(partitions, 16)")),
            (0, &with("(partitions + n - 1 - i)", "partitions")),
            (2, &with("n - 1 - i", "n - 1")),
            (1, &with("!lists.some(|list| p in list)", "true")),
            (3, &with("lists[i].truncate(share);", "if lists[i].len > share { lists[i] = []; }")),
            (4, &with("0..partitions", "1..=partitions")),
        ],
    );
}

#[test]
fn right_batch_checks_pass() {
    let (part, right) = (Part::CheckBatch, start!("08", "all"));
    assert_agrees(part, describe(part).reference);
    assert_passes(part, right);
    let strict = r#"return if batch.first_sequence == 0 { "append" } else { "out of order" }"#;
    assert_differs(part, &edit(right, r#"return "append""#, strict), "forgotten");
}

#[test]
fn wrong_batch_checks_fail() {
    let with = |from, to| edit(start!("08", "all"), from, to);
    let remembers_four = r#"if batch.first_sequence < producer.last_sequence - 3 { "append" } else { "duplicate" }"#;
    assert_all_refuted(
        Part::CheckBatch,
        &[
            (0, start!("08", "append")),
            (3, start!("08", "sequences")),
            (0, start!("08", "epochs")),
            (0, start!("08", "generations")),
            (4, &function(Part::CheckBatch, r#""fence""#)),
            (4, &function(Part::CheckBatch, r#""out of order""#)),
            (1, &function(Part::CheckBatch, r#""duplicate""#)),
            (0, &with(r#""duplicate""#, remembers_four)),
            (0, &with(r#""duplicate""#, r#""out of order""#)),
            (2, &with("out of order", "append")),
            (1, &with("fence", "duplicate")),
            (4, &with("epoch < producer", "epoch != producer")),
            (1, &with("batch.epoch == producer.epoch", "true")),
            (4, &with("first == next", "first == next || batch.epoch > producer.epoch")),
            (4, &with("first == next", "batch.last_sequence == next")),
            (2, &edit(describe(Part::CheckBatch).reference, "out of order", "append")),
        ],
    );
}
