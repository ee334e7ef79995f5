//! Topics with several partitions: which one a record goes to, who leads them, and what holds for each.

use crate::support::{broker, picked, play_accepted};
use expect_test::expect;
use kafka_lab::event::{EventKind, NetworkEvent, ProducerEvent};
use kafka_lab::ids::{BrokerId, ConsumerIndex, PartitionId, ProducerIndex, RecordId};
use kafka_lab::timeline::Run;
use kafka_lab::world::World;
use kafka_lab_analysis::explain::{Fate, Question, Reason, explain};
use kafka_lab_analysis::goal::{Quantity, Sight};
use std::fmt::Write;

/// Into which partition each record was put, in order.
fn partitions_of(run: &Run) -> Vec<(RecordId, u16)> {
    picked(run, |event| match &event.kind {
        EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
            Some((record.name, event.partition?.index))
        }
        _ => None,
    })
}

/// How many records went to the same partition, one after the other.
fn in_a_row(run: &Run) -> Vec<usize> {
    let partitions: Vec<u16> = partitions_of(run).into_iter().map(|(_, partition)| partition).collect();
    partitions.chunk_by(|one, next| one == next).map(<[u16]>::len).collect()
}

fn sends(count: usize, between: &str) -> String {
    let value = "x".repeat(100);
    (0..count).map(|_| format!("send p1 value={value}\n{between}")).collect()
}

/// Nothing waits until others are answered.
const FREELY: &str = "max.in.flight.requests.per.connection=1000";

/// As a producer of 4.3.1 did with values of 100 bytes: a batch's worth of bytes, each batch with its header.
#[test]
fn without_a_key_a_producer_sticks_to_a_partition_for_a_batch_of_bytes() {
    // The seed is one with which each draw gives another partition.
    let cluster = "seed 3\ncluster brokers=1 partitions=12";
    let begin = |linger_ms: u32| format!("{cluster}\nproducer p1 linger.ms={linger_ms} {FREELY}\n");
    // Each in a batch of its own.
    assert_eq!(in_a_row(&play_accepted(&format!("{}{}", begin(0), sends(200, ""))))[..2], [97, 97]);
    // All at once: when the first batch is full, a few bytes are still missing.
    assert_eq!(in_a_row(&play_accepted(&format!("{}{}", begin(5), sends(600, ""))))[..2], [296, 296]);
    // Five records were sent before the others came.
    let script = format!("{}{}wait 50\n{}", begin(5), sends(5, ""), sends(300, ""));
    assert_eq!(in_a_row(&play_accepted(&script))[0], 153);
}

/// Of `key-0` to `key-999`, as a real producer moves them.
#[test]
fn adding_partitions_moves_keys_and_leaves_their_past_behind() {
    let keys = || (0..1_000).map(|key| format!("send p1 key=key-{key} value=1\n")).collect::<String>();
    let begin = "cluster brokers=3 partitions=3 controllers=1\nnetwork latency.ms=1\nproducer p1\n";
    // Clients look for new partitions every five minutes.
    let run = play_accepted(&format!(
        "{begin}{}wait 1000\ntopic t1 partitions=6\nwait 301000\n{}wait 1000\n",
        keys(),
        keys()
    ));
    let partitions = partitions_of(&run);
    let (before, after) = partitions.split_at(1_000);
    let moved = before.iter().zip(after).filter(|((_, before), (_, after))| before != after).count();
    assert_eq!(moved, 482);
    let ends = |partition: PartitionId| {
        let leader = run.end().partition(partition).leader().expect("it has a leader");
        leader.0.log.log_end().0
    };
    let all: Vec<i64> = run.end().partitions().into_iter().map(ends).collect();
    assert_eq!((all.len(), all.iter().sum::<i64>()), (6, 2_000), "{all:?}");
}

/// Who leads each partition, its log's end and mark, and where each consumer is.
fn told(world: &World) -> String {
    let mut text = String::new();
    for partition in world.partitions() {
        let view = world.partition(partition);
        let leader = view.leader().map(|(leader, leading)| (leader.id, leading.isr.committed, leader));
        let Some((id, isr, leader)) = leader else {
            writeln!(text, "{partition}: no leader").expect("a string takes it");
            continue;
        };
        let isr: Vec<String> = isr.iter().map(|id| id.to_string()).collect();
        write!(text, "{partition}: led by {id}, in sync {}, ", isr.join(",")).expect("a string takes it");
        write!(text, "ends at {}, mark {}", leader.log.log_end(), leader.high_watermark).expect("a string takes it");
        for consumer in view.consumers().filter(|consumer| consumer.assigned) {
            write!(text, ", {} at {}", consumer.id, consumer.position).expect("a string takes it");
        }
        text.push('\n');
    }
    text
}

/// One key has half of all records. Each consumer can take 20 records a second.
#[test]
fn one_key_has_half_of_the_load() {
    let mut script = String::from("cluster brokers=3 partitions=6\nnetwork latency.ms=1\nproducer p1\n");
    for partition in 0..6 {
        let consumer = format!("consumer c{} work.ms=50 max.poll.records=1 partition=t1-{partition}\n", partition + 1);
        script.push_str(&consumer);
    }
    // A key of each partition; alice's is the hot one.
    let keys = ["key-1", "key-0", "carol", "alice", "user-42", "key-3"];
    for _ in 0..50 {
        for key in keys {
            let _ = writeln!(script, "send p1 key={key} value=1\nsend p1 key=alice value=1\nwait 33");
        }
    }
    let run = play_accepted(&format!("{script}wait 100\n"));
    expect_test::expect![[r#"
        t1-0: led by 1, in sync 1,2,3, ends at 50, mark 50, c1 at 50
        t1-1: led by 2, in sync 1,2,3, ends at 50, mark 50, c2 at 50
        t1-2: led by 3, in sync 1,2,3, ends at 50, mark 50, c3 at 50
        t1-3: led by 1, in sync 1,2,3, ends at 350, mark 350, c4 at 200
        t1-4: led by 2, in sync 1,2,3, ends at 50, mark 50, c5 at 50
        t1-5: led by 3, in sync 1,2,3, ends at 50, mark 50, c6 at 50
    "#]]
    .assert_eq(&told(run.end()));
}

#[test]
fn each_broker_leads_some_partitions_and_follows_in_others() {
    let script = "cluster brokers=3 partitions=3 controllers=1 min.insync.replicas=2\nnetwork latency.ms=5\n\
        producer p1 linger.ms=0 retries=9\nconsumer c1 auto.offset.reset=earliest\nsend p1 key=ada value=1\n\
        send p1 key=bo value=1\nsend p1 key=carol value=1\nwait 200\n";
    expect_test::expect![[r#"
        t1-0: led by 1, in sync 1,2,3, ends at 0, mark 0, c1 at 0
        t1-1: led by 2, in sync 1,2,3, ends at 1, mark 1, c1 at 1
        t1-2: led by 3, in sync 1,2,3, ends at 2, mark 2, c1 at 2
    "#]]
    .assert_eq(&told(play_accepted(script).end()));
    // Its partition is led by another one, and the records that come then are stored there.
    let crashed = format!("{script}crash 2\nwait 12000\nsend p1 key=ada value=2\nsend p1 key=bo value=2\nwait 3000\n");
    let run = play_accepted(&crashed);
    expect_test::expect![[r#"
        t1-0: led by 1, in sync 1,3, ends at 0, mark 0, c1 at 0
        t1-1: led by 3, in sync 1,3, ends at 2, mark 2, c1 at 2
        t1-2: led by 3, in sync 1,3, ends at 3, mark 3, c1 at 3
    "#]]
    .assert_eq(&told(run.end()));
    assert!(broker(run.end(), BrokerId(2)).log.log_end() <= broker(run.end(), BrokerId(1)).log.log_end());
    assert_eq!(run.end().consumers[&ConsumerIndex(1)].read, 5);
}

/// One request to a broker, with a batch for each of its partitions; one fetch for all that is followed there.
#[test]
fn one_request_carries_what_there_is_for_each_partition_of_a_broker() {
    let script = "cluster brokers=2 partitions=4\nproducer p1 linger.ms=5\nsend p1 key=key-0 value=1\n\
        send p1 key=key-3 value=1\nsend p1 key=key-1 value=1\nsend p1 key=alice value=1\nwait 100\n";
    let run = play_accepted(script);
    let labels = run.events().iter().filter_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) if !message.routine => {
            Some(format!("{} {}", message.id, kafka_lab_analysis::words::message_label(message)))
        }
        _ => None,
    });
    expect_test::expect![[r#"
        fetch.1-2.1 fetch 2 partitions
        fetch.2-1.1 fetch 2 partitions
        produce.p1-1.1 key-1 1
        produce.p1-2.1 3 records for 2 partitions
        fetch-response.1-2.1 1 record + high watermark
        fetch-response.2-1.1 3 records + high watermark
        fetch.1-2.2 fetch 2 partitions
        fetch.2-1.2 fetch 2 partitions
        produce-response.2-p1.1 reply for 2 partitions
        produce-response.1-p1.1 stored at 0"#]]
    .assert_eq(&labels.collect::<Vec<_>>().join("\n"));
}

/// Six partitions, 600 records a second, half of them with one key. A reader of each partition handles
/// 200 a second. One line for each second: how far each of them is behind.
#[test]
fn one_busy_key_keeps_one_reader_busy_whatever_is_added() {
    let expected = expect![[r#"
        6 partitions, 6 readers
        1 s: 0 0 161 0 0 0
        2 s: 0 0 312 0 0 0
        3 s: 0 0 463 0 0 0
        4 s: 0 0 615 0 0 0

        6 partitions, 12 readers
        1 s: 0 0 161 0 0 0
        2 s: 0 0 312 0 0 0
        3 s: 0 0 463 0 0 0
        4 s: 0 0 615 0 0 0

        12 partitions, 12 readers
        1 s: 0 0 0 0 0 0 0 0 125 0 0 0
        2 s: 0 0 0 0 0 0 0 0 251 0 0 0
        3 s: 0 0 0 0 0 0 0 0 374 0 0 0
        4 s: 0 0 0 0 0 0 0 0 505 0 0 0
    "#]];
    expected.assert_eq(&[busy_key(6, 6), busy_key(6, 12), busy_key(12, 12)].join("\n"));
}

fn busy_key(partitions: u16, readers: u16) -> String {
    const SECONDS: usize = 4;
    let mut script = format!("cluster brokers=3 partitions={partitions} controllers=1 replication.factor=1\n");
    script.push_str("network latency.ms=1\nproducer p1 linger.ms=1\n");
    // More readers than partitions get none.
    for (index, reader) in (0..partitions.min(readers)).zip(1..) {
        let _ = writeln!(script, "consumer c{reader} partition=t1-{index} max.poll.records=10 work.ms=5");
    }
    let mut others = 0;
    for _ in 0..SECONDS * 100 {
        for _ in 0..3 {
            others += 1;
            let _ = writeln!(script, "send p1 key=celebrity value=1\nsend p1 key=key-{others} value=1");
        }
        script.push_str("wait 10\n");
    }
    let run = std::sync::Arc::new(play_accepted(&script));
    let mut told = format!("{partitions} partitions, {readers} readers\n");
    for (second, end) in (1..=SECONDS).zip(1_i64..) {
        let at = run.events().partition_point(|event| event.tick.0 < end * 1_000);
        let sight = Sight::new(&run, at);
        let lag = |reader: u16| Quantity::parse(&format!("lag c{reader}")).and_then(|lag| lag.read(&sight));
        let lags: Vec<String> = (1..=partitions.min(readers)).filter_map(lag).map(|lag| lag.to_string()).collect();
        let _ = writeln!(told, "{second} s: {}", lags.join(" "));
    }
    told
}

/// Whichever partition a record went to, what became of it is told.
#[test]
fn why_a_record_is_not_acknowledged_is_asked_of_its_own_partition() {
    let begin = "cluster brokers=2 partitions=2 replication.factor=1\nproducer p1 linger.ms=1000\n\
        send p1 key=tom value=1\n";
    let why = |more: &str| {
        let run = play_accepted(&format!("{begin}{more}"));
        explain(run.end(), Question::NotAcknowledged(RecordId { producer: ProducerIndex(1), count: 1 })).reason
    };
    assert_eq!(why(""), Reason::InTheOpenBatch);
    assert_eq!(why("wait 2000\n"), Reason::ItHas);
    assert_eq!(why("wait 2000\ncrash p1\n"), Reason::ItHas);
    assert_eq!(why("crash p1\n"), Reason::ProgramEnded(Fate::Nowhere));
}

/// Two topics by name, in a cluster with racks.
#[test]
fn topics_have_names_and_their_replicas_stand_in_different_racks() {
    let run = play_accepted(
        "cluster brokers=4 controllers=1 replication.factor=2 racks=a,a,b,b\nnetwork latency.ms=1\n\
         topic orders.eu partitions=3 replication.factor=3 min.insync.replicas=2\nwait 2000\n\
         producer p1 linger.ms=0\nconsumer c1 auto.offset.reset=earliest topic=orders.eu\n\
         send p1 key=ada value=1 topic=orders.eu\nsend p1 value=2 partition=2 topic=orders.eu\nsend p1 value=3\n\
         wait 1000\n",
    );
    let replicas = |partition: &PartitionId| {
        let known = run.end().partition(*partition).controllers().next().expect("it is there").known;
        let ids: Vec<u8> = known.partition.replicas.iter().map(|id| id.0).collect();
        format!("{partition} {ids:?} min {}", known.topic.min_in_sync)
    };
    let placed: Vec<String> = run.end().partitions().iter().map(replicas).collect();
    expect![[r#"
        orders.eu-0 [1, 3, 2] min 2
        orders.eu-1 [4, 2, 3] min 2
        orders.eu-2 [1, 3, 2] min 2
        t1-0 [1, 3] min 1"#]]
    .assert_eq(&placed.join("\n"));
    expect![[r#"
        orders.eu-0: led by 1, in sync 1,2,3, ends at 0, mark 0, c1 at 0
        orders.eu-1: led by 4, in sync 2,3,4, ends at 0, mark 0, c1 at 0
        orders.eu-2: led by 1, in sync 1,2,3, ends at 2, mark 2, c1 at 2
        t1-0: led by 1, in sync 1,3, ends at 1, mark 1
    "#]]
    .assert_eq(&told(run.end()));
}

/// Five requests to a broker wait for their answers; what came meanwhile goes in one batch when one is there.
#[test]
fn five_requests_may_be_in_flight() {
    let begin = |settings: &str| format!("cluster brokers=2\nschedule hand\nproducer p1 linger.ms=0 {settings}\n");
    let sent = |world: &World| world.default_partition().producers().flat_map(|at| at.in_flight()).count();
    let run = play_accepted(&format!("{}{}", begin(""), sends(7, "")));
    assert_eq!(sent(run.end()), 5);
    let sixth = Question::NotAcknowledged(RecordId { producer: ProducerIndex(1), count: 6 });
    let told = kafka_lab_analysis::words::why_not(sixth, &explain(run.end(), sixth)).to_string();
    expect![[r#"
        Its producer is waiting for 5 replies from broker 1, and won't send anything more until one arrives.
        The message produce.p1-1.1 is on its way."#]]
    .assert_eq(&told.replace(". ", ".\n"));
    let answered = "deliver produce.p1-1.1\nfetch 2\ndeliver fetch.2-1.1\ndeliver fetch-response.1-2.1\n\
                    fetch 2\ndeliver fetch.2-1.2\ndeliver produce-response.1-p1.1\n";
    let run = play_accepted(&format!("{}{}{answered}", begin(""), sends(7, "")));
    assert_eq!(
        run.end().default_partition().producers().map(|at| (at.in_flight().count(), at.unsent().count())).next(),
        Some((5, 0))
    );
    let one = play_accepted(&format!("{}{}", begin("max.in.flight.requests.per.connection=1"), sends(3, "")));
    assert_eq!(sent(one.end()), 1);
}

#[test]
fn a_snapshot_shares_the_partitions_that_have_not_changed() {
    let second = PartitionId { index: 1, ..PartitionId::FIRST };
    let run = play_accepted(
        "cluster brokers=1 partitions=2\nproducer p1\nmark before\nsend p1 partition=1 value=x\nwait 100",
    );
    let moment = run.moment_of_mark("before").expect("marked");
    let before = run.world_at(moment);
    let mut after = before.clone();
    run.events()[moment..].iter().for_each(|event| after.apply_event(event));

    assert!(std::ptr::eq(before.partition(PartitionId::FIRST).state, after.partition(PartitionId::FIRST).state));
    let log_end = |world: &World| world.partition(second).leader().map(|(leader, _)| leader.log.log_end().0);
    assert_eq!((log_end(&before), log_end(&after)), (Some(0), Some(1)));
    assert_eq!(after.partition(second).state.ledger.acknowledged.size(), 1);
    assert!(after.partition(PartitionId { index: 2, ..second }).leader().is_none());
}
