//! Each number of the canvas against its formula's source, and against a run where a world can show it. The bounds are
//! those that the page states.

use std::sync::Arc;

use kafka_lab::command::Script;
use kafka_lab::design::{Basis, Hop};
use kafka_lab::event::{EventKind, ProducerEvent};
use kafka_lab::timeline::Run;
use kafka_lab_analysis::goal::{Quantity, Sight};

use super::sized;

const SEGMENT: u64 = 1 << 30;

fn play(script: &str) -> Arc<Run> {
    let parsed = Script::parse(&format!("version 1;{script}").replace(';', "\n"));
    assert_eq!(parsed.problems, []);
    Arc::new(Run::play(&parsed.script))
}

fn number(run: &Arc<Run>, quantity: &str) -> u64 {
    let number = Quantity::parse(quantity).and_then(|quantity| quantity.read(&Sight::new(run, run.len())));
    number.expect("a number").unsigned_abs()
}

/// When the first record was acknowledged.
fn acknowledged_ms(run: &Run) -> u64 {
    let event = run
        .events()
        .iter()
        .find(|event| matches!(event.kind, EventKind::Producer(_, ProducerEvent::Acknowledged { .. })));
    event.expect("an acknowledgement").tick.0.unsigned_abs()
}

fn assert_stated(sizing: &Hop, name: &str, within: &'static str) {
    let figure = sizing.figures().into_iter().find(|figure| figure.name == name).expect("a figure");
    assert_eq!(figure.basis, Basis::Run { within });
}

/// Oracle's sizing guide: rate × size × retention × replicas. Its records of 1,941 bytes include the header here.
#[test]
fn disk_is_rate_times_size_times_retention_times_replicas() {
    let design =
        "[producer];linger.ms=0;[topic];partitions=10;replication.factor=3;retention.ms=21600000;[cluster];brokers=5";
    let sizing = sized("rate = 39_000;record-bytes = 1_880", design);
    assert_eq!(sizing.disk_bytes(), Some(39_000 * 1_941 * 21_600 * 3 / 5 + 6 * SEGMENT));
    assert_eq!(sized("", "[topic];retention.ms=-1").disk_bytes(), None);
}

/// `min.cleanable.dirty.ratio` is 0.5.
#[test]
fn a_compacted_topic_is_twice_its_keys() {
    let workload = "record-bytes = 939;keys = [{ name = 'row', values = 5_000 }, { name = 'change' }]";
    let bytes = |key| {
        sized(workload, &format!("[producer];linger.ms=0;key={key};[topic];cleanup.policy=compact")).topic_bytes()
    };
    assert_eq!([bytes("row"), bytes("change")], [Some(10_000_000), None]);
}

/// AWS's guide to right-sizing: a cluster takes network × brokers ÷ (groups + replicas − 1).
#[test]
fn network_is_what_followers_and_groups_fetch() {
    let design = "[producer];linger.ms=0;[topic];partitions=20;replication.factor=3;[cluster];brokers=5";
    for groups in [1, 4] {
        let sizing = sized(&format!("rate = 100_000;record-bytes = 939;other-groups = {groups}"), design);
        assert_eq!(sizing.network(), 100_000_000 * (groups + 2) / 5);
    }
}

#[test]
fn of_two_brokers_the_survivor_does_everything_and_fills_the_new_one_with_what_is_left() {
    let design =
        "[producer];linger.ms=0;[topic];partitions=2;replication.factor=2;retention.ms=3600000;[cluster];brokers=2";
    let sizing = |rate| sized(&format!("rate = {rate};record-bytes = 939;other-groups = 1"), design);
    assert_eq!((sizing(25_000).network(), sizing(25_000).network_degraded()), (25_000_000, 50_000_000));
    // An hour at 25 MB/s, copied at 125 − 50 MB/s.
    assert_eq!(sizing(25_000).recovery_ms(), Some(1_200_000));
    assert_eq!(sizing(62_500).recovery_ms(), None);
    assert_eq!(sized("", "").recovery_ms(), None);
}

#[test]
fn the_bill_has_brokers_consumers_and_copies_that_cross_zones() {
    let design =
        "[producer];linger.ms=0;[topic];replication.factor=3;[group g];consumers=5;[cluster];size=medium;zones=";
    let costs = |zones| sized("rate = 10_000;record-bytes = 939", &format!("{design}{zones}")).costs();
    // Two copies of 10 MB/s are 51,840 GB in 30 days.
    assert_eq!([costs(1), costs(3)], [[2_400, 100, 0], [2_400, 100, 1_036]]);
}

#[test]
fn fuller_batches_share_a_header_and_compress() {
    let of = |linger| sized("producers = 1", &format!("[producer];linger.ms={linger};compression.type=lz4"));
    assert_eq!([0, 9, 500].map(|linger| of(linger).batch_hundredths()), [100, 1_000, 3_009]);
    assert_eq!([0, 9].map(|linger| of(linger).stored_bytes()), [1_061, (1_061 + 9 * 500_u64).div_ceil(10)]);
}

/// `MemoryRecordsBuilder.hasRoomFor`: 16,384 bytes, less the header and, with compression, a margin of 5%.
#[test]
fn batch_size_limits_the_compressed_bytes() {
    let records = |bytes, codec| {
        let design = format!("[producer];linger.ms=500;compression.type={codec}");
        sized(&format!("record-bytes = {bytes}"), &design).batch_hundredths() / 100
    };
    assert_eq!([records(2_000, "none"), records(2_000, "zstd"), records(20_000, "zstd")], [8, 23, 1]);
}

/// `RecordAccumulator.batchReady`.
#[test]
fn a_full_batch_does_not_linger() {
    let sizing = sized("producers = 1;rate = 200", "[producer];linger.ms=500");
    let sends = format!("send p1 value={};wait 5;", "x".repeat(1_000)).repeat(20);
    let run = play(&format!("cluster brokers=1;network latency.ms=1;producer p1 linger.ms=500;{sends}"));
    assert_eq!([sizing.latency_ms(1), acknowledged_ms(&run)], [16 * 5 + 2; 2]);
    assert_eq!(sized("record-bytes = 20_000", "[producer];linger.ms=500").latency_ms(1), 2);
}

/// `Processor.processCompletedReceives`. Replication takes 4 ms, so 12 connections handle 3,000 requests a second.
#[test]
fn requests_queue_when_they_outpace_their_connection() {
    let latency = |peak, producer| {
        let workload = format!("producers = 4;peak = {peak};record-bytes = 200;keys = [{{ name = 'id' }}]");
        let design =
            format!("[producer];key=id;{producer};[topic];partitions=24;replication.factor=3;[cluster];zones=3");
        sized(&workload, &design).latency_ms(3)
    };
    assert_eq!([2_900, 3_100].map(|peak| latency(peak, "linger.ms=0")), [8, 4 + 5 * 4]);
    assert_eq!(latency(20_000, "linger.ms=5"), 5 + 8);
    assert_eq!(latency(20_000, "linger.ms=0;max.in.flight.requests.per.connection=1"), 8 + 8);
    assert_eq!(latency(4_000, "linger.ms=0;acks=1;enable.idempotence=false"), 4);
}

/// `tenant-0` to `tenant-11` fill 8 of 12 partitions on a real broker.
#[test]
fn consumers_only_work_on_partitions_that_get_keys() {
    let sizing = sized("keys = [{ name = 'tenant', values = 12 }]", "[producer];key=tenant;[topic];partitions=12");
    assert_eq!(sizing.partitions_in_use(), 8);
}

#[test]
fn partitions_get_the_share_that_a_producer_gives_them() {
    let sizing =
        sized("keys = [{ name = 'user', values = 201, hot = [20] }]", "[producer];key=user;[topic];partitions=6");
    assert_stated(&sizing, "Busiest partition", "1% of the records sent");
    let sends: String = [0; 50].into_iter().chain(1..=200).map(|key| format!("send p1 key=user-{key};")).collect();
    let run = play(&format!("cluster brokers=1 partitions=6;producer p1;{sends}wait 500"));
    for (partition, share) in sizing.shares.iter().enumerate() {
        assert!((number(&run, &format!("end {partition}")) * 4_000).abs_diff(*share) <= 10_000, "{partition}");
    }
}

#[test]
fn lag_grows_as_it_does_in_a_run() {
    for speed in [25, 50, 125] {
        let workload = format!("rate = 200;groups = [{{ name = 'g', rate = {speed}, sink = 'topic' }}]");
        let sizing = sized(&workload, "[topic];partitions=2;[group g];consumers=2");
        assert_stated(&sizing, "Busiest consumer: g", "5% of the records sent");
        let member = format!("group=g1 max.poll.records=1 work.ms={}", 1_000 / speed);
        let sends = "send p1 partition=0;send p1 partition=1;wait 10;".repeat(400);
        let cluster = "cluster brokers=1 partitions=2 offsets.topic.num.partitions=1;network latency.ms=1";
        let run = play(&format!("{cluster};producer p1;consumer c1 {member};consumer c2 {member};wait 10000;{sends}"));
        let (lag, expected) = (number(&run, "lag c1"), 4 * sizing.lag_growth(&sizing.design.groups[0]).rounded());
        assert!(lag.abs_diff(expected) <= 20, "{lag} for {expected}");
    }
}

#[test]
fn a_write_waits_as_long_as_it_does_in_a_run() {
    for (acks, copies, down) in [("1", 3, 0), ("all", 1, 0), ("all", 3, 0), ("all", 3, 1), ("all", 2, 1)] {
        for (linger, zones) in [(0, 1), (20, 3)] {
            let producer = format!("acks={acks} linger.ms={linger} enable.idempotence=false");
            let sizing = sized("", &format!("[producer];{};[cluster];zones={zones}", producer.replace(' ', ";")));
            assert_stated(&sizing, "Write latency", "1 ms");
            let cluster = format!("cluster brokers={copies} controllers=1;network latency.ms={}", sizing.hop_ms());
            let run = play(&format!(
                "{cluster};{}producer p1 {producer};wait 12300;send p1;wait 100",
                "crash 2;".repeat(down.into())
            ));
            assert!(
                (acknowledged_ms(&run) - 12_300).abs_diff(sizing.latency_ms(copies - down)) <= 1,
                "{producer} {copies}"
            );
        }
    }
}

#[test]
fn writes_resume_after_a_crash_when_they_do_in_a_run() {
    let sizing = sized("", "[topic];replication.factor=3");
    assert_stated(&sizing, "New leader after a crash", "2 s");
    // At different times between two heartbeats.
    for at in (4_000..6_000).step_by(330) {
        let cluster = "cluster brokers=3 controllers=1;network latency.ms=2;producer p1 enable.idempotence=true";
        let took = acknowledged_ms(&play(&format!("{cluster};wait {at};crash 1;send p1;wait 15000"))) - at;
        assert!(took.abs_diff(sizing.failover_ms().unwrap()) <= 2_000, "{took}");
    }
}

#[test]
fn the_largest_numbers_that_are_allowed_overflow_nothing() {
    let workload = "rate = 100_000_000;record-bytes = 1_000_000;other-groups = 255";
    for retention in [0, 1_000_000, i64::MAX] {
        let design = format!(
            "[topic];partitions=200;replication.factor=200;retention.ms={retention};[cluster];brokers=200;zones=26;\
             [group g]"
        );
        assert!(sized(workload, &design).figures().iter().any(|figure| figure.normal.is_bad));
    }
}
