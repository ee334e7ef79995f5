//! A broker's page cache. The comparison with a real broker is in `tests/interop/speed.rs`.

use std::sync::Arc;

use kafka_lab::event::{EventKind, Refusal};
use kafka_lab::ids::{BrokerId, Offset, PartitionId};
use kafka_lab::timeline::Run;
use kafka_lab_analysis::goal::{Quantity, Sight};
use kafka_lab_sim::command::Script;

/// Ten batches of 100 bytes, two to a segment. The cache holds three, and the disk reads one in 100 ms.
const TEN_BATCHES: &str = "version 4
cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
topic t1 internal.segment.bytes=200
wait 200
page-cache 1 bytes=300 disk.bytes.per.second=1000
producer p1
consumer c1
wait 200
traffic p1 rate=10 bytes=32
wait 1s
traffic p1 rate=0
wait 1s
";

fn play(lines: &str) -> Arc<Run> {
    let parsed = Script::parse(&format!("{TEN_BATCHES}{}", lines.replace("; ", "\n")));
    assert_eq!(parsed.problems, []);
    Arc::new(Run::play(&parsed.script))
}

fn read(run: &Arc<Run>, measure: &str) -> i64 {
    Quantity::parse(measure).and_then(|it| it.read(&Sight::new(run, run.len()))).expect(measure)
}

fn cached(run: &Run) -> Vec<i64> {
    run.end().page_cache(BrokerId(1)).expect("a cache").batches.keys().map(|(_, last)| last.0).collect()
}

#[test]
fn a_reader_at_the_tail_never_needs_the_disk() {
    let run = play("");
    assert_eq!((read(&run, "memory-bytes c1"), read(&run, "disk-bytes c1"), cached(&run)), (1_000, 0, vec![7, 8, 9]));
}

#[test]
fn a_miss_waits_for_the_disk_and_pushes_other_batches_out() {
    let replay = "consumer c2 auto.offset.reset=earliest";
    let (early, late) = (play(&format!("{replay}; wait 200")), play(&format!("{replay}; wait 230")));
    assert_eq!((read(&early, "read c2"), read(&late, "read c2")), (0, 2), "a fetch reads one segment");
    assert_eq!(cached(&early), [0, 1, 9]);
    let end = play(&format!("{replay}; wait 2s"));
    assert_eq!((read(&end, "read c2"), read(&end, "disk-bytes c2")), (10, 1_000), "it has evicted the tail itself");
}

#[test]
fn readers_share_the_disk_and_wait_for_a_batch_that_is_being_read() {
    let both = |offset, ms| {
        let second = format!("consumer c3 auto.offset.reset=earliest; seek c3 offset={offset}");
        let run = play(&format!("consumer c2 auto.offset.reset=earliest; wait 50; {second}; wait {ms}"));
        (read(&run, "read c3"), read(&run, "disk-bytes c3"))
    };
    assert_eq!([both(0, 100), both(0, 190)], [(0, 0), (2, 0)]);
    assert_eq!([both(4, 340), both(4, 375)], [(0, 200), (2, 200)]);
}

#[test]
fn an_evicted_batch_survives_a_power_cut() {
    let refusal = play("crash 1 keep=6").events().iter().find_map(|event| match event.kind {
        EventKind::Refused(refusal) => Some(refusal),
        _ => None,
    });
    assert_eq!(refusal, Some(Refusal::CannotKeep { flushed: Offset(7), log_end: Offset(10) }));
    let run = play("crash 1 keep=7");
    let log_end = run.end().partition(PartitionId::FIRST).broker(BrokerId(1)).map(|it| it.log.log_end());
    assert_eq!((log_end, cached(&run)), (Some(Offset(7)), vec![]));
}

#[test]
fn the_cache_outlives_the_process_but_not_its_records() {
    assert_eq!(cached(&play("crash 1")), [7, 8, 9]);
    assert_eq!(cached(&play("delete-records before=9")), [9]);
}
