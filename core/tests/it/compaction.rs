//! Logs that are compacted: what the cleaner keeps, what stops it, and who misses something. The stories of scene 05a.

use crate::support::{broker, play, timed_story};
use expect_test::{Expect, expect};
use kafka_lab::bytes::Record;
use kafka_lab::event::{ConsumerEvent, EventKind, GroupEvent, LogEvent, ProducerEvent};
use kafka_lab::ids::BrokerId;
use kafka_lab::world::World;
use std::collections::BTreeMap;
use std::fmt::Write;

fn text(bytes: Option<&[u8]>) -> String {
    bytes.map_or_else(|| String::from("null"), |bytes| String::from_utf8_lossy(bytes).into_owned())
}

/// "3 ada +50" each.
fn records(world: &World, id: BrokerId) -> Vec<String> {
    let record = |record: &Record| {
        format!("{} {} {}", record.offset, text(record.key.as_deref()), text(record.value.as_deref()))
    };
    broker(world, id).log.batches().flat_map(|batch| &batch.batch.records).map(record).collect()
}

/// What the story says of segments and of cleanings, and what each log holds in the end.
fn check(script: &str, expected: &Expect) {
    let run = play(script);
    let mut text = timed_story(&run, |kind| {
        matches!(
            kind,
            EventKind::Log(
                LogEvent::SegmentsDeleted { .. } | LogEvent::CleaningBegan { .. } | LogEvent::LogCleaned { .. }
            ) | EventKind::Group(GroupEvent::OffsetExpired { .. })
                | EventKind::Consumer(_, ConsumerEvent::PositionReset { .. } | ConsumerEvent::ConsumerRestarted { .. })
                | EventKind::Producer(_, ProducerEvent::SendFailed { .. })
                | EventKind::Refused(_)
        )
    });
    let world = run.end();
    for id in world.brokers.keys() {
        let lines: Vec<String> = records(world, *id).chunks(8).map(|some| some.join(" · ")).collect();
        writeln!(text, "broker {id}: {}", lines.join("\n          ")).expect("a string takes it");
    }
    for consumer in world.default_partition().consumers() {
        let rows: Vec<String> = consumer.node.table.iter().map(|(key, row)| format!("{key} {row}")).collect();
        let (id, read) = (consumer.id, consumer.node.read);
        writeln!(text, "{id}: at {}, read {read}, has {}", consumer.position, rows.join(", ")).expect("it takes it");
    }
    expected.assert_eq(&text);
}

/// A compacted topic whose files take two batches of a record each.
fn begin(more: &str) -> String {
    let files = "internal.segment.bytes=170 retention.ms=-1";
    format!("cluster brokers=1 cleanup.policy=compact {files} {more}\nnetwork latency.ms=1\nproducer p1\n")
}

/// A batch each.
fn sends(records: &[(&str, &str)]) -> String {
    records.iter().map(|(key, value)| format!("send p1 key={key} value={value}\nwait 10\n")).collect()
}

#[test]
fn of_each_key_the_latest_stays_where_it_is() {
    let five = sends(&[("ada", "+50"), ("bo", "+20"), ("ada", "+45"), ("cy", "+70"), ("ada", "+60")]);
    check(
        &format!("{}{five}wait 20000\n", begin("")),
        &expect![[r#"
                15 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 to 3 to find each key's latest offset.
                16 s  Broker 1 has compacted its log.
                      1 record is gone, and the others keep their offsets.
            broker 1: 1 bo +20 · 2 ada +45 · 3 cy +70 · 4 ada +60
        "#]],
    );
}

/// What is being written is never cleaned, and what has been read before does not matter.
#[test]
fn a_small_topic_is_never_compacted() {
    let ten = sends(&[("ada", "+1"); 10]);
    let begin = begin("").replace("internal.segment.bytes=170 ", "");
    let reader = "consumer c1 auto.offset.reset=earliest program=balances-v1\n";
    check(
        &format!("{begin}{ten}wait 86400000\n{reader}wait 1000\n"),
        &expect![[r#"
            broker 1: 0 ada +1 · 1 ada +1 · 2 ada +1 · 3 ada +1 · 4 ada +1 · 5 ada +1 · 6 ada +1 · 7 ada +1
                      8 ada +1 · 9 ada +1
            c1: at 10, read 10, has ada 10
        "#]],
    );
}

/// Two clean files and two dirty ones are half: that is not more than half (observed on a broker).
#[test]
fn the_ratio_must_be_passed_and_not_met() {
    let four = sends(&[("ada", "+1"), ("bo", "+2"), ("cy", "+3"), ("dee", "+4"), ("eve", "+5")]);
    let more = sends(&[("fay", "+6"), ("gus", "+7"), ("hal", "+8")]);
    let script = |last: &str| format!("{}{four}wait 20000\n{more}{last}wait 40000\n", begin(""));
    check(
        &script(""),
        &expect![[r#"
                15 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 to 3 to find each key's latest offset.
                16 s  Broker 1 has compacted its log.
                      There was nothing to remove.
            broker 1: 0 ada +1 · 1 bo +2 · 2 cy +3 · 3 dee +4 · 4 eve +5 · 5 fay +6 · 6 gus +7 · 7 hal +8
        "#]],
    );
    check(
        &script(&sends(&[("ivy", "+9"), ("jon", "+10")])),
        &expect![[r#"
                15 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 to 3 to find each key's latest offset.
                16 s  Broker 1 has compacted its log.
                      There was nothing to remove.
                31 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 4 to 7 to find each key's latest offset.
                32 s  Broker 1 has compacted its log.
                      There was nothing to remove.
            broker 1: 0 ada +1 · 1 bo +2 · 2 cy +3 · 3 dee +4 · 4 eve +5 · 5 fay +6 · 6 gus +7 · 7 hal +8
                      8 ivy +9 · 9 jon +10
        "#]],
    );
}

/// A tombstone outlives its first cleaning, and a reader that pauses for too long keeps what was deleted.
#[test]
fn a_slow_reader_keeps_a_ghost() {
    let begin = begin("delete.retention.ms=60000");
    let readers = "consumer c1 poll=hand auto.offset.reset=earliest program=latest\n\
                   consumer c2 auto.offset.reset=earliest program=latest\n";
    let first = sends(&[("ada", "+50")]);
    let more = sends(&[("ada", "null"), ("bo", "+20")]);
    let later = sends(&[("bo", "+21"), ("bo", "+22"), ("bo", "+23"), ("bo", "+24")]);
    let reads = "poll c1\nwait 100\n";
    let script = format!("{begin}{readers}{first}{reads}{more}wait 90000\n{later}wait 40000\n{reads}{reads}");
    check(
        &script,
        &expect![[r#"
                15 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 and 1 to find each key's latest offset.
                16 s  Broker 1 has compacted its log.
                      1 record is gone, and the others keep their offsets.
                91 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 2 to 5 to find each key's latest offset.
                92 s  Broker 1 has compacted its log.
                      4 records are gone, and the others keep their offsets.
            broker 1: 5 bo +23 · 6 bo +24
            c1: at 7, read 3, has ada 50, bo 24
            c2: at 7, read 7, has bo 24
        "#]],
    );
}

#[test]
fn only_null_deletes_and_a_key_is_needed() {
    let begin = begin("min.cleanable.dirty.ratio=0");
    let three =
        sends(&[("ada", "+50"), ("bo", "+20"), ("cy", "+70"), ("ada", "\"\""), ("bo", "\"null\""), ("cy", "null")]);
    let rest = sends(&[("dee", "+1"), ("dee", "+2")]);
    check(
        &format!("{begin}{three}{rest}send p1 value=+5\nwait 20000\n"),
        &expect![[r#"
                 0 s  Producer p1 gives up on 1 record (INVALID_RECORD).
                15 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 to 5 to find each key's latest offset.
                16 s  Broker 1 has compacted its log.
                      3 records are gone, and the others keep their offsets.
            broker 1: 3 ada  · 4 bo null · 5 cy null · 6 dee +1 · 7 dee +2
        "#]],
    );
}

/// The default is to delete: a table that is kept in such a topic is gone after a week.
#[test]
fn what_is_not_compacted_goes_after_a_week() {
    let writes = sends(&[("ada", "+50"), ("bo", "+20"), ("cy", "+70")]);
    let script = |policy: &str| {
        let begin = format!("cluster brokers=1 segment.ms=86400000 cleanup.policy={policy}\nproducer p1\n");
        let later = "wait 172800000\nsend p1 key=dee value=+10\nwait 604800000\nwait 86400000\n";
        format!("{begin}{writes}{later}consumer c1 auto.offset.reset=earliest program=latest\nwait 1000\n")
    };
    check(
        &script("delete"),
        &expect![[r#"
            604830 s  Broker 1 deletes a segment because the records are all older than retention.ms.
                      The log now starts at offset 3, and the files will be removed a minute later.
            777630 s  Broker 1 deletes a segment because the records are all older than retention.ms.
                      The log now starts at offset 4, and the files will be removed a minute later.
            broker 1: 
            c1: at 4, read 0, has 
        "#]],
    );
    check(
        &script("compact"),
        &expect![[r#"
            172815 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 to 2 to find each key's latest offset.
            172816 s  Broker 1 has compacted its log.
                      There was nothing to remove.
            broker 1: 0 ada +50 · 1 bo +20 · 2 cy +70 · 3 dee +10
            c1: at 4, read 4, has ada 50, bo 20, cy 70, dee 10
        "#]],
    );
    check(
        &script("compact,delete"),
        &expect![[r#"
            172815 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 to 2 to find each key's latest offset.
            172816 s  Broker 1 has compacted its log.
                      There was nothing to remove.
            604801 s  Broker 1 deletes a segment because the records are all older than retention.ms.
                      The log now starts at offset 3, and the files will be removed a minute later.
            777601 s  Broker 1 deletes a segment because the records are all older than retention.ms.
                      The log now starts at offset 4, and the files will be removed a minute later.
            broker 1: 
            c1: at 4, read 0, has 
        "#]],
    );
}

/// Each broker cleans its own replica. One that copies from a compacted log has the same gaps.
#[test]
fn replicas_are_cleaned_apart_and_agree() {
    let begin = begin("").replace("brokers=1", "brokers=3 controllers=1");
    let five = sends(&[("ada", "+50"), ("bo", "+20"), ("ada", "+45"), ("cy", "+70"), ("ada", "+60")]);
    let script = format!("{begin}crash 3\n{five}wait 30000\nstart 3\nwait 5000\nwipe 3\nwait 10000\n");
    check(
        &script.replace("wipe 3", "crash 3\nwipe 3\nstart 3"),
        &expect![[r#"
                15 s  Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 to 3 to find each key's latest offset.
                15 s  Broker 2 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 to 3 to find each key's latest offset.
                16 s  Broker 1 has compacted its log.
                      1 record is gone, and the others keep their offsets.
                16 s  Broker 2 has compacted its log.
                      1 record is gone, and the others keep their offsets.
            broker 1: 1 bo +20 · 2 ada +45 · 3 cy +70 · 4 ada +60
            broker 2: 1 bo +20 · 2 ada +45 · 3 cy +70 · 4 ada +60
            broker 3: 1 bo +20 · 2 ada +45 · 3 cy +70 · 4 ada +60
        "#]],
    );
}

#[test]
fn records_are_not_deleted_on_request() {
    check(
        &format!("{}{}delete-records\n", begin(""), sends(&[("ada", "+50")])),
        &expect![[r#"
                 0 s  That can't be done:
                      you can't delete records from a topic with `cleanup.policy=compact`; delete a key with `value=null`.
            broker 1: 0 ada +50
        "#]],
    );
}

/// Ten minutes apart a coordinator looks for offsets that nobody has used for a week.
#[test]
fn an_unused_offset_expires() {
    let begin = "cluster brokers=1 offsets.topic.num.partitions=1\nnetwork latency.ms=1\nproducer p1\n";
    let readers = "consumer c1 poll=hand auto.offset.reset=earliest\n\
                   consumer c2 partition=0 poll=hand auto.offset.reset=earliest\n";
    let reads = "send p1 key=ada value=+50\nwait 10\npoll c1\npoll c2\nwait 600\ncommit c1\ncommit c2\nwait 600\n";
    check(
        &format!("{begin}{readers}{reads}wait 604800000\nwait 1200000\nrestart c1\n"),
        &expect![[r#"
            605400 s  Partition 0:
                      Broker 1 forgets offset 1, committed by consumer c1, because the offset hasn't been used within offsets.retention.minutes.
            605400 s  Partition 0:
                      Broker 1 forgets offset 1, committed by consumer c2, because the offset hasn't been used within offsets.retention.minutes.
            605400 s  __consumer_offsets-0:
                      Broker 1 starts compacting its log because enough of it is dirty.
                      It scans offsets 0 and 1 to find each key's latest offset.
            605401 s  __consumer_offsets-0:
                      Broker 1 has compacted its log.
                      There was nothing to remove.
            606001 s  Partition 0:
                      Consumer c1 restarts.
                      It has forgotten its position, 1, and continues at offset 0.
            broker 1: 0 ada +50
            c1: at 0, read 1, has 
            c2: at 1, read 1, has 
        "#]],
    );
}

/// The latest value of each key that has one.
fn table(world: &World, id: BrokerId) -> BTreeMap<String, String> {
    let mut table = BTreeMap::new();
    for record in broker(world, id).log.batches().flat_map(|batch| &batch.batch.records) {
        let key = text(record.key.as_deref());
        match &record.value {
            Some(value) => _ = table.insert(key, text(Some(value))),
            None => _ = table.remove(&key),
        }
    }
    table
}

/// Three brokers that come and go, four keys that change and are deleted, and time to clean.
fn busy(seed: u64) -> String {
    let mut draw = seed;
    let mut below = |most: u64| {
        draw = draw.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (draw >> 33) % most
    };
    let policy = ["compact", "compact,delete"][usize::from(below(4) == 0)];
    let begin = format!("cluster brokers=3 controllers=1 cleanup.policy={policy} internal.segment.bytes=250");
    let mut script = format!("{begin} retention.ms=60000 delete.retention.ms=20000\nproducer p1\n");
    for _ in 0..80 {
        let key = ["ada", "bo", "cy", "dee"][usize::try_from(below(4)).expect("small")];
        let broker = below(3) + 1;
        let line = match below(12) {
            0 => format!("crash {broker}"),
            1 | 2 => format!("start {broker}"),
            3 => format!("wait {}", below(20_000)),
            4 | 5 => format!("send p1 key={key} value=null"),
            _ => format!("send p1 key={key} value={}\nwait {}", below(99), below(2_000)),
        };
        script.push_str(&line);
        script.push('\n');
    }
    script
}

#[test]
fn a_cleaning_changes_no_table() {
    let mut gone = 0;
    for seed in 0..60 {
        let run = play(&busy(seed));
        for (index, event) in run.events().iter().enumerate() {
            let EventKind::Log(LogEvent::LogCleaned { broker, cleaned }) = &event.kind else { continue };
            let [before, after] = [index, index + 1].map(|moment| run.world_at(moment));
            assert_eq!(table(&before, *broker), table(&after, *broker), "seed {seed}, {event:?}");
            assert_eq!(
                before.default_partition().broker(*broker).expect("a broker").log.log_end(),
                after.default_partition().broker(*broker).expect("a broker").log.log_end(),
                "seed {seed}"
            );
            assert_eq!(after.broken_promise(), None, "seed {seed}, {event:?}");
            gone += cleaned.gone.len();
        }
        assert_eq!(run.end().broken_promise(), None, "seed {seed}");
    }
    assert!(gone > 500, "{gone} records were cleaned away");
}
