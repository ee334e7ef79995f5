//! What the close-ups, the cluster's picture and the menus make of the optional features.

use expect_test::expect;
use kafka_lab_model::ids::Tick;
use kafka_lab_picture::close_up::{CloseUp, Kind};
use kafka_lab_picture::cluster::{ClusterFrame, Entity, Series, Target};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_play::actions::menu::{Menu, menu, parse_lines, possible_menu};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::event::EventKind;

use super::play;

const QUEUE: &str = include_str!("scripts/summary/steady-share-group.lab");
const TIERS: &str = include_str!("scripts/summary/steady-tiered-storage.lab");
const ZONES: &str = include_str!("scripts/summary/steady-follower-reads.lab");

fn close_up(kind: Kind, script: &str) -> String {
    let run = play(script);
    assert!(!run.events().iter().any(|event| matches!(event.kind, EventKind::Refused(_))), "{script}");
    let close_up = CloseUp::at(kind, &run, run.len(), None);
    format!("{}\n{}", close_up.describe(), close_up.caption)
}

fn cluster(script: &str) -> ClusterFrame {
    let mut folded = FoldedRun::new(play(script));
    let now = folded.seek(usize::MAX, |_| None).tick;
    folded.frame(now, None)
}

/// The script after choosing an item from a menu, all of whose items must parse.
fn choose(script: &str, owner: &str, label: &str) -> String {
    let (run, entity) = (play(script), cluster(script).state.nodes().find(|it| it.name == owner).expect(owner).entity);
    let items: Vec<_> = menu(run.end(), Target::Entity(entity)).rows.into_iter().flat_map(|row| row.items).collect();
    items.iter().for_each(|it| assert!(parse_lines(&run.script(), run.end(), &it.script).is_some(), "{}", it.script));
    format!("{script}{}\nwait 6s\n", items.iter().find(|it| it.label == label).expect(label).script)
}

#[test]
fn a_slow_job_stays_in_view_while_a_share_group_moves_on() {
    let script =
        choose(&choose(QUEUE, "group workers", "Add a member"), "group workers", "Send a job that always fails");
    expect![[r#"
        Partition jobs-0: on broker 1, start offset 2.
        Offset 2, job slow: locked by workers-3 for another 16 s, delivery count 1.
        Offset 12, job bad: locked by workers-1 for another 29 s, delivery count 4.
        Offset 14, k5 #15: done, delivery count 1.
        Offset 15, k4 #16: done, delivery count 1.
        Offset 16, k18 #17: done, delivery count 1.
        Offset 17, k11 #18: locked by workers-2 for another 29 s, delivery count 1.
        Offset 18, k2 #19: locked by workers-4 for another 30 s, delivery count 1.
        Share group workers: 15 done, 0 waiting, 0 archived.
        Consumer workers-1: offset 12.
        Consumer workers-2: offset 17.
        Consumer workers-3: offset 2.
        Consumer workers-4: offset 18.
        Each record in progress has a lock of its own."#]]
    .assert_eq(&close_up(Kind::Queue, &script));
    assert!(cluster(QUEUE).describe().contains("Group workers: share group"));
}

#[test]
fn a_slow_job_holds_up_a_consumer_group() {
    let script = "version 4\ncluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1\n\
        topic jobs\nwait 200\nproducer p1\n\
        consumer c1 group.id=g1 work.ms=100 slow.on=slow slow.ms=20s\n\
        consumer c2 group.id=g1 slow.on=slow slow.ms=20s\n\
        wait 8s\nsend p1 value=a\nsend p1 value=slow\nsend p1 value=b\nwait 5s";
    expect![[r#"
        Partition jobs-0: on broker 1.
        Offset 0, a: done.
        Offset 1, slow: in progress at c1.
        Offset 2, b: waiting its turn.
        Consumer group g1: 1 done, 1 waiting.
        Consumer c1: holds 2.
        Consumer c2: unassigned.
        Offset 1 is holding up 1 record."#]]
    .assert_eq(&close_up(Kind::Queue, script));
}

#[test]
fn a_new_replica_gets_only_the_local_tail() {
    let empty = cluster(TIERS).state.brokers.into_iter().find(|it| it.replicas.is_empty()).unwrap();
    let script = choose(TIERS, &empty.node.name, "orders-0") + "remote-store down\n";
    expect![[r#"
        Broker 1: leader, 662 B, offsets 25 to 33 in 2 segments, offsets 0 to 24 left to the store.
        Broker 2: follower, 662 B, offsets 25 to 33 in 2 segments, offsets 0 to 24 left to the store.
        Broker 3: follower, 662 B, offsets 25 to 33 in 2 segments, offsets 0 to 24 left to the store.
        Remote store: down, 1.8 kB, offsets 0 to 24 in 5 segments.
        Consumer billing-1: needs the store, position 0.
        The store is down, so new segments have to stay on the disks."#]]
    .assert_eq(&close_up(Kind::Tiers, &choose(&script, "billing-1", "Read again from the start")));
}

#[test]
fn a_consumer_keeps_its_zone_and_rack_through_restarts() {
    let script = choose(&choose(ZONES, "reports-1", "c"), "group fraud", "Rolling restart");
    expect![[r#"
        Broker 1: leader, in zone a, high watermark 46.
        Consumer search-1: same zone, in zone a, fetches from broker 1, position 46.
        Producer website: writes, in zone b.
        Broker 2: follower, in zone b, fetches from broker 1, high watermark 45.
        Consumer fraud-1: same zone, in zone b, fetches from broker 2, position 45.
        Broker 3: follower, in zone c, fetches from broker 1, high watermark 45.
        Consumer reports-1: same zone, in zone c, fetches from broker 3, position 45.
        Bytes across zones: reads 364 B, replication 6.7 kB, writes 882 B.
        No consumer reads from another zone."#]]
    .assert_eq(&close_up(Kind::Zones, &choose(&script, "website", "b")));
}

const CACHED: &str = "version 4
cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
topic orders segment.ms=1900
wait 200
page-cache 1 bytes=8000 disk.bytes.per.second=4000
producer checkout linger.ms=500
consumer audit
traffic checkout rate=10 values=json
wait 8s
";

#[test]
fn the_menus_compress_slow_the_disk_and_replay() {
    let script = choose(&choose(&choose(CACHED, "checkout", "gzip"), "checkout", "Random"), "broker 1", "1.0 kB");
    expect![[r#"
        Producer checkout: linger.ms=500, gzip, 51 requests, 37.8 kB sent, 88% of uncompressed.
        Each batch is compressed on its own."#]]
    .assert_eq(&close_up(Kind::Batches, &script));
    expect![[r#"
        Broker 1: leader, page cache, 8.0 kB, 5 of 63 batches cached since they were written, 4 read from disk.
        Consumer audit: waits for disk, 295 records to read, lately all from disk, before the rewind all from memory.
        One consumer's latest read came from the disk."#]]
    .assert_eq(&close_up(Kind::Cache, &choose(&script, "audit", "Read again from the start")));
}

#[test]
fn the_graphs_count_bytes_from_memory_and_from_disk() {
    let script = play(&format!("{CACHED}seek audit offset=0\nwait 2s")).script();
    let mut live = LiveCluster::start(&script, None);
    let mut rates = |ms| {
        live.seek(Tick(ms));
        let sample = live.samples().pop().expect("a sample");
        [Series::BytesFromMemory, Series::BytesFromDisk].map(|series| sample.value(series) > 0)
    };
    assert_eq!(rates(8_000), [true, false]);
    assert!(rates(9_000)[1]);
}

/// The page shows a menu before it has tried the items, so the usual ones must not vanish a moment later.
#[test]
fn a_process_is_only_offered_what_the_engine_accepts_in_its_state() {
    let labels = |menu: Menu| menu.rows[0].items.iter().map(|item| item.label.clone()).collect::<Vec<_>>();
    let (frame, mut checked) = (cluster(ZONES), 0);
    for node in frame.state.nodes().filter(|node| !matches!(node.entity, Entity::Producer(_) | Entity::Group(_))) {
        let [crashed, frozen] = ["Crash", "Freeze"].map(|fault| choose(ZONES, &node.name, fault));
        for (script, first) in [(ZONES, "Crash"), (&crashed, "Start"), (&frozen, "Unfreeze")] {
            let (run, target) = (play(script), Target::Entity(node.entity));
            let offered = labels(menu(run.end(), target));
            assert_eq!(offered, labels(possible_menu(&run.script(), run.end(), target)), "{}", node.name);
            assert_eq!(offered[0], first, "{}", node.name);
            checked += 1;
        }
    }
    assert!(checked >= 15, "{checked}");
}
