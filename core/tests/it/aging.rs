//! Logs that age: files that close and go, and readers who come too late. The stories of scene 02a.

use crate::support::{play, timed_story};
use expect_test::{Expect, expect};
use kafka_lab::event::{ConsumerEvent, EventKind, LogEvent, NetworkEvent};
use kafka_lab_picture::frame::{describe, on_stage};
use std::fmt::Write;

/// What the story says of files and of places to read from, and where each log and reader is at the end.
fn check(script: &str, expected: &Expect) {
    let run = play(script);
    let mut text = timed_story(&run, |kind| {
        matches!(
            kind,
            EventKind::Log(
                LogEvent::SegmentRolled { .. } | LogEvent::SegmentsDeleted { .. } | LogEvent::LogStartMoved { .. }
            ) | EventKind::Consumer(
                _,
                ConsumerEvent::PositionReset { .. }
                    | ConsumerEvent::ConsumerStopped { .. }
                    | ConsumerEvent::ConsumerRestarted { .. }
                    | ConsumerEvent::AutoCommitted
            ) | EventKind::Refused(_)
        )
    });
    let world = run.end();
    for broker in world.default_partition().brokers() {
        let files: Vec<String> = broker.log.segments.iter().map(|segment| segment.base.to_string()).collect();
        let (start, end) = (broker.log.log_start, broker.log.log_end());
        writeln!(text, "broker {}: {start} to {end}, files {}", broker.id, files.join(" ")).expect("a string takes it");
    }
    for consumer in world.default_partition().consumers() {
        let committed =
            world.default_partition().committed(consumer.id).map_or(String::from("-"), |offset| offset.to_string());
        writeln!(text, "{}: at {}, committed {committed}, read {}", consumer.id, consumer.position, consumer.node.read)
            .expect("a string takes it");
    }
    expected.assert_eq(&text);
}

fn sends(count: usize) -> String {
    (0..count).map(|_| "send p1 key=ada value=+50\n").collect()
}

/// Three files of five records; c1 has read and committed three of them. Retention takes two files.
fn late(reset: &str) -> String {
    let begin = "cluster brokers=1 segment.ms=60000 retention.ms=200000\nnetwork latency.ms=1\nproducer p1\n";
    let reader = format!("consumer c1 poll=hand max.poll.records=3 auto.offset.reset={reset}\n");
    let reads = "poll c1\nwait 100\nseek c1 offset=0\npoll c1\nwait 100\ncommit c1\n";
    let five = sends(5);
    let writes = format!("{five}wait 1000\n{reads}wait 68900\n{five}wait 70000\n{five}wait 190000\n");
    format!("{begin}{reader}{writes}restart c1\npoll c1\nwait 100\npoll c1\nwait 100\n")
}

#[test]
fn who_comes_after_retention_finds_the_log_start_further_on() {
    check(
        &late("earliest"),
        &expect![[r#"
                70 s  Broker 1 starts a new segment at offset 5 because the previous one is older than segment.ms.
               140 s  Broker 1 starts a new segment at offset 10 because the previous one is older than segment.ms.
               330 s  Broker 1 deletes 2 segments because the records are all older than retention.ms.
                      The log now starts at offset 10, and the files will be removed a minute later.
               330 s  Consumer c1 restarts, and continues at offset 3.
               330 s  Offset 3 isn't in the log, so consumer c1 moves to the log start, offset 10.
                      That is what auto.offset.reset=earliest tells it to do.
            broker 1: 10 to 15, files 10
            c1: at 13, committed 3, read 9
        "#]],
    );
}

#[test]
fn or_it_goes_on_at_the_end() {
    check(
        &late("latest"),
        &expect![[r#"
                70 s  Broker 1 starts a new segment at offset 5 because the previous one is older than segment.ms.
               140 s  Broker 1 starts a new segment at offset 10 because the previous one is older than segment.ms.
               330 s  Broker 1 deletes 2 segments because the records are all older than retention.ms.
                      The log now starts at offset 10, and the files will be removed a minute later.
               330 s  Consumer c1 restarts, and continues at offset 3.
               330 s  Offset 3 isn't in the log, so consumer c1 moves to the high watermark, offset 15.
                      That is what auto.offset.reset=latest tells it to do.
            broker 1: 10 to 15, files 10
            c1: at 15, committed 3, read 6
        "#]],
    );
}

#[test]
fn or_it_stops() {
    check(
        &late("none"),
        &expect![[r#"
                 0 s  Consumer c1 stops with a NoOffsetForPartitionException.
                      It has no committed offset, and auto.offset.reset=none doesn't say where to begin.
                 1 s  That can't be done:
                      consumer c1 has stopped; use `seek c1 offset=…` or `restart c1`.
                70 s  Broker 1 starts a new segment at offset 5 because the previous one is older than segment.ms.
               140 s  Broker 1 starts a new segment at offset 10 because the previous one is older than segment.ms.
               330 s  Broker 1 deletes 2 segments because the records are all older than retention.ms.
                      The log now starts at offset 10, and the files will be removed a minute later.
               330 s  Consumer c1 restarts, and continues at offset 3.
               330 s  Consumer c1 stops with an OffsetOutOfRangeException.
                      The offset it wants isn't in the log, and auto.offset.reset=none doesn't let it look elsewhere.
               330 s  That can't be done:
                      consumer c1 has stopped; use `seek c1 offset=…` or `restart c1`.
            broker 1: 10 to 15, files 10
            c1: at 3, committed 3, read 3
        "#]],
    );
}

#[test]
fn or_it_begins_with_what_is_young_enough() {
    check(
        &late("by_duration:PT3M"),
        &expect![[r#"
                70 s  Broker 1 starts a new segment at offset 5 because the previous one is older than segment.ms.
               140 s  Broker 1 starts a new segment at offset 10 because the previous one is older than segment.ms.
               330 s  Broker 1 deletes 2 segments because the records are all older than retention.ms.
                      The log now starts at offset 10, and the files will be removed a minute later.
               330 s  Consumer c1 restarts, and continues at offset 3.
               330 s  Offset 3 isn't in the log, so consumer c1 moves to the first record that is recent enough, at offset 15.
                      That is what auto.offset.reset=by_duration:PT180.000S tells it to do.
            broker 1: 10 to 15, files 10
            c1: at 15, committed 3, read 6
        "#]],
    );
}

/// One record a minute keeps the file that it is in; once nothing comes, all of it goes, the active file too.
#[test]
fn a_trickle_keeps_the_active_file_and_silence_does_not() {
    let begin = "cluster brokers=1 retention.ms=120000\nproducer p1 linger.ms=0\n";
    let trickle = "send p1 key=ada value=+1\nwait 60000\n".repeat(12);
    check(
        &format!("{begin}{trickle}"),
        &expect![[r#"
        broker 1: 0 to 12, files 0
    "#]],
    );
    check(
        &format!("{begin}{trickle}wait 600000\nsend p1 key=ada value=+1\nwait 10\n"),
        &expect![[r#"
               930 s  Broker 1 deletes a segment because the records are all older than retention.ms.
                      The log now starts at offset 12, and the files will be removed a minute later.
            broker 1: 12 to 13, files 12
        "#]],
    );
}

/// The size limit is what stays at least.
#[test]
fn retention_by_size_leaves_more_than_the_limit() {
    let begin = "cluster brokers=1 internal.segment.bytes=200 retention.bytes=400\nproducer p1 linger.ms=0\n";
    check(
        &format!("{begin}{}wait 400000\n", "send p1 key=ada value=+1\nwait 20\n".repeat(12)),
        &expect![[r#"
                 0 s  Broker 1 starts a new segment at offset 2 because the previous one is full.
                 0 s  Broker 1 starts a new segment at offset 4 because the previous one is full.
                 0 s  Broker 1 starts a new segment at offset 6 because the previous one is full.
                 0 s  Broker 1 starts a new segment at offset 8 because the previous one is full.
                 0 s  Broker 1 starts a new segment at offset 10 because the previous one is full.
                30 s  Broker 1 deletes 3 segments because the rest of the log still adds up to at least retention.bytes.
                      The log now starts at offset 6, and the files will be removed a minute later.
            broker 1: 6 to 12, files 6 8 10
        "#]],
    );
}

#[test]
fn records_can_be_deleted_up_to_the_mark() {
    let begin = "cluster brokers=2 retention.ms=-1\nnetwork latency.ms=1\nproducer p1\n";
    check(
        &format!("{begin}{}wait 1000\ndelete-records before=3\ndelete-records before=9\nwait 1000\n", sends(5)),
        &expect![[r#"
                 1 s  Broker 1 deletes everything before offset 3.
                      Its log now starts there.
                 1 s  That can't be done:
                      only committed records can be deleted, and the high watermark is 5.
                 1 s  Broker 2 deletes everything before offset 3.
                      Its log now starts there.
            broker 1: 3 to 5, files 0
            broker 2: 3 to 5, files 0
        "#]],
    );
}

/// What earlier polls have returned is committed by the next one: a crash repeats, and loses nothing.
#[test]
fn auto_commit_is_part_of_poll() {
    let begin = "cluster brokers=1\nnetwork latency.ms=1\nproducer p1\n";
    let reader = "consumer c1 poll=hand auto.offset.reset=earliest max.poll.records=2 enable.auto.commit=true\n";
    let polls = "poll c1\nwait 20\npoll c1\nwait 6000\npoll c1\nwait 20\nrestart c1\npoll c1\nwait 20\n";
    check(
        &format!("{begin}{reader}{}wait 100\n{polls}", sends(6)),
        &expect![[r#"
                 6 s  Consumer c1 automatically commits the offsets from earlier polls.
                 6 s  Consumer c1 restarts.
                      It has forgotten its position, 6, and continues at offset 4.
            broker 1: 0 to 6, files 0
            c1: at 6, committed 4, read 8
        "#]],
    );
}

/// Committed offsets are records of a topic like any other: the coordinator writes them, and its followers copy them.
#[test]
fn a_commit_is_a_record_of_the_offsets_topic() {
    let begin = "cluster brokers=2 controllers=1 offsets.topic.num.partitions=1\nnetwork latency.ms=1\nproducer p1\n";
    let reader = "consumer c1 poll=hand auto.offset.reset=earliest max.poll.records=2\n";
    let reads = "poll c1\nwait 20\ncommit c1\nwait 600\npoll c1\nwait 20\ncommit c1\nwait 600\n";
    let run = play(&format!("{begin}{reader}{}wait 600\n{reads}restart c1\n", sends(5)));
    expect![[r#"
        At 1.8 s.
        Partition 0, led by broker 1: offsets 0 to 4, high watermark 5.
          0: ada +50
          1: ada +50
          2: ada +50
          3: ada +50
          4: ada +50
          consumer c1's position: 4
          consumer c1's committed offset: 4
        __consumer_offsets-0, led by broker 1: offsets 0 and 1, high watermark 2.
          0: c1/0 2
          1: c1/0 4
        Controller k1's copy of the metadata log:
          0: controller k1
          1: broker 1 registers
          2: broker 2 registers
          3: broker 1 unfenced
          4: broker 2 unfenced
          5: topic t1 settings
          6: topic __consumer_offsets settings
          7: partition 0 leader 1
          8: __consumer_offsets-0 leader 1
          read up to: 9 (broker 1), 9 (broker 2)
        producer p1: acks=all.
        consumer c1: position 4, committed 4.
        controller k1: active, epoch 1, unclean elections off, metadata: 9 records.
        The high watermark is min(5, 5) = 5. Every replica is caught up.
    "#]]
    .assert_eq(&describe(&on_stage(run.end(), None)));
}

/// The commit waits where its record is, and its answer is about the partition that was read.
#[test]
fn a_commit_on_three_brokers_is_answered_once() {
    let run = play(
        "cluster brokers=3 offsets.topic.num.partitions=1\nnetwork latency.ms=10\nproducer p1 linger.ms=0\n\
         consumer c1 auto.offset.reset=earliest\nsend p1 key=ada value=+50\nwait 500\ncommit c1\nwait 9000\n",
    );
    let is_answer =
        |message: &kafka_lab::world::Message| message.id.kind == kafka_lab::ids::MessageKind::OffsetCommitResponse;
    let answers = run.events().iter().filter(|event| match &event.kind {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) => is_answer(message),
        _ => false,
    });
    assert_eq!(answers.count(), 1);
    assert!(!run.is_cut());
}
