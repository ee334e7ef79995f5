//! Goals count every partition, except those of internal topics.

use super::{Quantity, Sight};
use crate::command::Script;
use crate::event::EventKind;
use crate::timeline::Run;
use std::sync::Arc;

const SEND_TO_BOTH: &str = "send p1 partition=0 key=a value=+1\nsend p1 partition=1 key=b value=+2";

/// Plays the lines on a topic with two partitions, and checks the quantities at the end.
#[track_caller]
fn check(cluster: &str, lines: &[&str], expected: &[(&str, Option<i64>)]) {
    let parsed = Script::parse(&format!("version 1\ncluster partitions=2 {cluster}\n{}", lines.join("\n")));
    assert_eq!(parsed.problems, []);
    let run = Arc::new(Run::play(&parsed.script));
    assert_eq!(run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_))), None);
    let sight = Sight::new(&run, run.len());
    for (quantity, value) in expected {
        assert_eq!(Quantity::parse(quantity).expect(quantity).read(&sight), *value, "{quantity}");
    }
}

#[test]
fn writes_commits_and_tables_cover_both_partitions() {
    let lines = ["producer p1", "consumer c1 program=balances-v2", SEND_TO_BOTH, "wait 2000", "commit c1", "wait 1000"];
    let expected = [
        ("acknowledged", Some(2)),
        ("committed c1", Some(2)),
        ("rows c1", Some(2)),
        ("wrong-rows c1", Some(0)),
        ("miscounted c1", Some(0)),
    ];
    check("brokers=2 offsets.topic.num.partitions=1", &lines, &expected);
}

#[test]
fn a_table_is_compared_with_the_assigned_partitions() {
    let consumers = "consumer c1 program=balances-v2 auto.offset.reset=latest\n\
        consumer c2 partition=1 program=balances-v2 auto.offset.reset=latest";
    let expected = [("wrong-rows c1", Some(2)), ("wrong-rows c2", Some(1)), ("committed c1", None)];
    check("brokers=1", &["producer p1", SEND_TO_BOTH, "wait 100", consumers], &expected);
}

#[test]
fn a_loss_in_the_second_partition_counts() {
    let cluster = "brokers=2 replication.factor=1";
    let crash = "producer p1 acks=all\nsend p1 partition=1 value=x\nwait 100\ncrash 2 keep=0";
    check(cluster, &[crash], &[("lost", None), ("takes-writes", Some(0)), ("fewest-copies", Some(1))]);
    check(cluster, &[crash, "start 2"], &[("lost", Some(1)), ("lost-under-all", Some(1))]);
}

#[test]
fn a_request_counts_once_however_many_partitions_it_carries() {
    let lines = ["producer p1 linger.ms=5", SEND_TO_BOTH, "wait 6"];
    check("brokers=1", &lines, &[("waiting p1", Some(1))]);
    check("brokers=2", &lines, &[("waiting p1", Some(2))]);
}

#[test]
fn progress_in_one_partition_does_not_hide_a_stall_in_another() {
    let stall = "producer p1 linger.ms=0\nwait 100\nsend p1 partition=1 value=x\nwait 15\nhold 3-2";
    let lines = [stall, "send p1 partition=0 value=y", "wait 995"];
    check("brokers=3", &lines, &[("mark-stood", Some(1000)), ("held-unread", Some(1))]);
}

#[test]
fn undecided_leaves_out_the_offsets_topic() {
    let cluster = "brokers=1 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1";
    let begin = "producer p1 transactional.id=x1\nconsumer c1\nwait 300\ntransaction p1 begin";
    let lines = [begin, SEND_TO_BOTH, "wait 500", "add-offsets p1 consumer=c1", "wait 500"];
    check(cluster, &lines, &[("undecided", Some(2))]);
}

#[test]
fn a_groups_lag_includes_polled_records_and_survives_its_last_member() {
    let cluster = "brokers=1 offsets.topic.num.partitions=1";
    let start = "producer p1\nconsumer c1 group.id=g1 work.ms=5000 enable.auto.commit=true\n\
        wait 12000\nsend p1 partition=0 value=x\nwait 1000";
    check(cluster, &[start], &[("group-lag g1", Some(1)), ("lag c1", Some(0)), ("group-lag g2", None)]);
    check(cluster, &[start, "crash c1", "wait 50000"], &[("group-lag g1", Some(1))]);
    check(cluster, &[&start.replace("=true", "=false"), "crash c1"], &[("group-lag g1", None)]);
}

#[test]
fn a_producers_records_are_unsent_then_pending_and_then_a_batch() {
    let start =
        "producer p1 linger.ms=500\nwait 100\nsend p1 partition=0 value=a\nsend p1 partition=0 value=b\nwait 200";
    let waiting = [("unsent p1", Some(2)), ("pending p1", Some(2)), ("last-batch p1", None), ("flushing p1", Some(0))];
    check("brokers=1", &[start], &waiting);
    let flushing = [("unsent p1", Some(0)), ("pending p1", Some(2)), ("flushing p1", Some(1))];
    check("brokers=1", &[start, "freeze 1\nflush p1\nwait 1"], &flushing);
    let done = [("pending p1", Some(0)), ("last-batch p1", Some(2)), ("flushing p1", Some(0)), ("running p1", Some(1))];
    check("brokers=1", &[start, "flush p1\nwait 100"], &done);
}

#[test]
fn a_live_run_has_no_quantity_that_needs_its_whole_history() {
    let run = Run::play(&Script::parse("version 1\ncluster brokers=2\ncrash 2").script);
    let sight = Sight::live(run.end().clone(), run.end().tick, Default::default(), Arc::default());
    assert_eq!([Quantity::Down, Quantity::Crashes].map(|quantity| quantity.read(&sight)), [Some(1), None]);
}
