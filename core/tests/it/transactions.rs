//! Transactions in a world: the stories of scene 08, told by the engine.

use crate::support::{play, play_accepted};
use expect_test::{Expect, expect};
use kafka_lab::event::{ConsumerEvent, EventKind, LogEvent, ProducerEvent, TransactionEvent};
use kafka_lab::ids::{PartitionId, ProducerIndex, TopicName};
use kafka_lab::transactions::ProducerStep;
use kafka_lab::world::World;
use kafka_lab_analysis::words::story;
use kafka_lab_picture::frame::{Window, describe, of_world};
use std::fmt::Write;

/// What happens after `mark here`, without what brokers and readers do all the time, and the first log in the end.
fn check(script: &str, expected: &Expect) {
    let run = play(script);
    let mut text = String::new();
    for event in run.events().iter().skip(run.moment_of_mark("here").unwrap_or(0)) {
        let is_told = matches!(
            event.kind,
            EventKind::Transaction(TransactionEvent::TransactionTurned { news: true, .. })
                | EventKind::Producer(_, ProducerEvent::ProducerTurned { news: true, .. })
                | EventKind::Log(LogEvent::DuplicateFound { .. })
                | EventKind::Consumer(_, ConsumerEvent::RecordsRead { .. } | ConsumerEvent::RecordsSkipped { .. })
                | EventKind::Producer(_, ProducerEvent::SendFailed { .. })
                | EventKind::Refused(_)
        );
        if is_told {
            writeln!(text, "{:>6} {}", event.tick.0, story(event)).expect("a string takes it");
        }
    }
    let frame = of_world(run.end(), Window::ALL);
    let log =
        describe(&frame).lines().skip(1).take_while(|line| !line.starts_with("__")).collect::<Vec<_>>().join("\n");
    writeln!(text, "{log}").expect("a string takes it");
    expected.assert_eq(&text);
}

fn cluster(more: &str) -> String {
    format!(
        "cluster brokers=1 controllers=1 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 {more}\n\
         network latency.ms=1\nproducer p1 linger.ms=0\nproducer p2 transactional.id=x1 linger.ms=0\n\
         consumer c1 isolation.level=read_committed\nconsumer c2\nwait 1000\nmark here\n"
    )
}

#[test]
fn an_open_transaction_holds_back_what_has_nothing_to_do_with_it() {
    let script =
        "transaction p2 begin\nsend p2 value=a\nwait 100\nsend p1 value=b\nwait 100\ntransaction p2 commit\nwait 100\n";
    check(
        &(cluster("") + script),
        &expect![[r#"
              1000 Producer p2 begins a transaction.
              1001 Broker 1 notes that x1 has a transaction open.
              1002 Partition 0: Consumer c2 reads offset 0. Its position is now 1, the next offset it will read.
              1102 Partition 0: Consumer c2 reads offset 1. Its position is now 2, the next offset it will read.
              1200 Producer p2 asks to commit its transaction.
              1201 Broker 1 has decided to commit x1's transaction. Each partition gets a marker.
              1201 Broker 1 notes that x1's transaction is over. Every partition has its marker.
              1202 Partition 0: Consumer c1 reads offsets 0 and 1. Its position is now 2, the next offset it will read.
              1202 Partition 0: Consumer c1 skips offset 2, where there is nothing for it to read.
              1202 Partition 0: Consumer c2 skips offset 2, where there is nothing for it to read.
              1202 Producer p2 has no transaction open.
            Partition 0, led by broker 1: offsets 0 to 2, high watermark 3.
              0: a
              1: b
              2: commit marker from producer epoch 1
              consumer c1's position: 3
              consumer c2's position: 3
        "#]],
    );
}

#[test]
fn a_zombie_is_refused() {
    let script = "transaction p2 begin\nsend p2 value=a\nwait 100\n\
                  producer p3 transactional.id=x1 linger.ms=0\nwait 500\nsend p2 value=b\nwait 100\n";
    check(
        &(cluster("") + script),
        &expect![[r#"
              1000 Producer p2 begins a transaction.
              1001 Broker 1 notes that x1 has a transaction open.
              1002 Partition 0: Consumer c2 reads offset 0. Its position is now 1, the next offset it will read.
              1100 Producer p3 asks for a producer id.
              1101 Broker 1 has decided to abort x1's transaction. Each partition gets a marker.
              1101 Broker 1 notes that x1's transaction is over. Every partition has its marker.
              1102 Partition 0: Consumer c1 skips offsets 0 and 1, where there is nothing for it to read.
              1102 Partition 0: Consumer c2 skips offset 1, where there is nothing for it to read.
              1203 Broker 1 assigns producer id 0, epoch 2, to x1.
              1204 Producer p3 has no transaction open.
              1602 Partition 0: Producer p2 gives up on 1 record (INVALID_PRODUCER_EPOCH).
              1602 Producer p2 now has to abort its transaction: INVALID_PRODUCER_EPOCH.
            Partition 0, led by broker 1: offsets 0 and 1, high watermark 2.
              0: aborted: a
              1: abort marker from producer epoch 1
              consumer c1's position: 2
              consumer c2's position: 2
        "#]],
    );
}

#[test]
fn what_takes_too_long_is_aborted() {
    let script = "transaction p2 begin\nsend p2 value=a\nwait 100\ncrash p2\nsend p1 value=b\nwait 75000\n";
    check(
        &(cluster("") + script),
        &expect![[r#"
              1000 Producer p2 begins a transaction.
              1001 Broker 1 notes that x1 has a transaction open.
              1002 Partition 0: Consumer c2 reads offset 0. Its position is now 1, the next offset it will read.
              1102 Partition 0: Consumer c2 reads offset 1. Its position is now 2, the next offset it will read.
             70000 Broker 1 has decided to abort x1's transaction. Each partition gets a marker.
             70000 Broker 1 notes that x1's transaction is over. Every partition has its marker.
             70001 Partition 0: Consumer c1 reads offset 1. Its position is now 2, the next offset it will read.
             70001 Partition 0: Consumer c1 skips offset 2, where there is nothing for it to read.
             70001 Partition 0: Consumer c2 skips offset 2, where there is nothing for it to read.
            Partition 0, led by broker 1: offsets 0 to 2, high watermark 3.
              0: aborted: a
              1: b
              2: abort marker from producer epoch 1
              consumer c1's position: 3
              consumer c2's position: 3
        "#]],
    );
}

/// The coordinator's decision outlasts it: who takes over writes the markers.
#[test]
fn what_was_decided_outlasts_its_coordinator() {
    let script = "cluster brokers=3 controllers=1 min.insync.replicas=2 transaction.state.log.num.partitions=2\n\
                  network latency.ms=1\nproducer p2 transactional.id=x1 linger.ms=0\n\
                  consumer c1 isolation.level=read_committed\nwait 1000\nmark here\n\
                  transaction p2 begin\nsend p2 value=a\nwait 600\ndrop-next write-markers 2-1\ntransaction p2 commit\n\
                  wait 20\ncrash 2\nwait 12000\n";
    check(
        script,
        &expect![[r#"
              1000 Producer p2 begins a transaction.
              1004 Broker 2 notes that x1 has a transaction open.
              1600 Producer p2 asks to commit its transaction.
              1603 Broker 2 has decided to commit x1's transaction. Each partition gets a marker.
              1604 Producer p2 has no transaction open.
             10126 Broker 3 has decided to commit x1's transaction. Each partition gets a marker.
             10130 Partition 0: Consumer c1 reads offset 0. Its position is now 1, the next offset it will read.
             10130 Partition 0: Consumer c1 skips offset 1, where there is nothing for it to read.
             10132 Broker 3 notes that x1's transaction is over. Every partition has its marker.
            Partition 0, led by broker 1: offsets 0 and 1, high watermark 2.
              0: a
              1: commit marker from producer epoch 1
              consumer c1's position: 2
        "#]],
    );
}

/// What a program has read counts with what it has written, or not at all.
#[test]
fn offsets_count_with_their_transaction() {
    let script = "send p1 value=a\nwait 100\ntransaction p2 begin\nadd-offsets p2 consumer=c1\nwait 100\nrestart c1\n\
                  wait 100\ntransaction p2 commit\nwait 100\n";
    check(
        &(cluster("") + script),
        &expect![[r#"
              1002 Partition 0: Consumer c1 reads offset 0. Its position is now 1, the next offset it will read.
              1002 Partition 0: Consumer c2 reads offset 0. Its position is now 1, the next offset it will read.
              1100 Producer p2 begins a transaction.
              1101 Broker 1 notes that x1 has a transaction open.
              1300 Producer p2 asks to commit its transaction.
              1301 Broker 1 has decided to commit x1's transaction. Each partition gets a marker.
              1301 Broker 1 notes that x1's transaction is over. Every partition has its marker.
              1302 Producer p2 has no transaction open.
            Partition 0, led by broker 1: offset 0, high watermark 1.
              0: a
              consumer c1's position: 1
              consumer c1's committed offset: 1
              consumer c2's position: 1
        "#]],
    );
}

/// The offset counts once its marker is replicated. A consumer that began before that would read the record again.
#[test]
fn a_consumer_that_restarts_during_a_commit_reads_nothing_again() {
    for ms in (0..100).step_by(5) {
        let script = format!(
            "cluster brokers=3 controllers=1 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1\n\
             producer p1 linger.ms=0\nproducer p2 transactional.id=x1\nconsumer c1 auto.offset.reset=earliest\n\
             send p1 value=a\nwait 1000\ntransaction p2 begin\nadd-offsets p2 consumer=c1\nwait 1000\n\
             transaction p2 commit\nwait {ms}\nrestart c1\nwait 1000\nsend p1 value=b\nwait 1000\n"
        );
        assert_eq!(offsets_read(&script), [0, 1], "restarted after {ms} ms");
    }
}

/// The record at offset 2 is in a transaction that its program aborts. A real cluster plays the same two scripts.
#[test]
fn a_delayed_commit_ends_the_next_transaction_only_under_version_1() {
    assert_eq!(offsets_read(include_str!("../../../tests/interop/scripts/delayed-commit-v1.lab")), [0, 2]);
    assert_eq!(offsets_read(include_str!("../../../tests/interop/scripts/delayed-commit-v2.lab")), [0]);
}

/// Broker 1 coordinates, and broker 2 leads the partition. p1's batch is still on its way when p1 gives up on it.
fn late_batch(cluster: &str, producer: &str, then: &str) -> World {
    let run = play_accepted(&format!(
        "cluster brokers=2 replication.factor=1 partitions=2 transaction.state.log.num.partitions=1 {cluster}\n\
         producer p1 transactional.id=x1 linger.ms=0 request.timeout.ms=1000 {producer}\nwait 100\n\
         hold p1-2\ntransaction p1 begin\nsend p1 partition=1 value=late\n{then}\nwait 500\n"
    ));
    run.end().clone()
}

/// The last stable offset and the log end.
fn ends(world: &World, index: u16) -> (i64, i64) {
    let (leader, _) = world.partition(PartitionId { topic: TopicName::FIRST, index }).leader().expect("it leads");
    (leader.last_stable_offset().0, leader.log.log_end().0)
}

/// KIP-890. The log has the abort marker, and the late batch only if that was let in.
#[test]
fn a_late_batch_hangs_only_under_version_1_without_verification() {
    let after = |cluster: &str| {
        let then = "wait 1500\ntransaction p1 abort\nwait 500\nrelease p1-2\nwait 120000";
        ends(&late_batch(cluster, "delivery.timeout.ms=1000", then), 1)
    };
    assert_eq!(after("transaction.version=1 transaction.partition.verification.enable=false"), (1, 2));
    assert_eq!(after("transaction.version=1"), (1, 1));
    assert_eq!(after("transaction.partition.verification.enable=false"), (0, 0));
}

/// The coordinator has confirmed the partition, but the abort marker reaches the leader first (`VerificationGuard`).
#[test]
fn a_marker_that_overtakes_the_verification_stops_the_batch() {
    let then = "wait 900\nhold 1-2\nrelease p1-2\nwait 600\ntransaction p1 abort\nwait 100\n\
                deliver write-markers.1-2.1\nrelease 1-2";
    assert_eq!(ends(&late_batch("transaction.version=1", "delivery.timeout.ms=1000", then), 1), (1, 1));
}

/// Otherwise the rest of the transaction would count without that batch.
#[test]
fn a_transaction_cannot_commit_after_a_batch_was_given_up() {
    for producer in ["delivery.timeout.ms=1000", "retries=1"] {
        let world = late_batch("", producer, "send p1 partition=0 value=other\ntransaction p1 commit\nwait 5000");
        let step = world.producers[&ProducerIndex(1)].transacting.as_ref().map(|at| at.step());
        assert!(matches!(step, Some(ProducerStep::AbortableError(_))), "{producer}: {step:?}");
        assert_eq!(ends(&world, 0), (0, 1), "{producer}");
    }
}

fn offsets_read(script: &str) -> Vec<i64> {
    let mut read = Vec::new();
    for event in play_accepted(script).events() {
        if let EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) = &event.kind {
            read.extend(records.iter().map(|(offset, _)| offset.0));
        }
    }
    read
}
