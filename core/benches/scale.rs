//! How a run's cost grows with its records, its partitions and its length: `./lab bench scale`.
//!
//! Memory is "max alloc". `docs/performance.md` has the targets.

use divan::{AllocProfiler, Bencher};
use kafka_lab::ids::{BrokerId, Tick};
use kafka_lab::world::World;
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

#[global_allocator]
static ALLOCATOR: AllocProfiler = AllocProfiler::system();

fn main() {
    divan::main();
}

/// Times a script, which must run to its end and leave the world as expected.
fn play(bencher: Bencher, script: &str, is_expected: impl Fn(&World) -> bool) {
    let parsed = Script::parse(&format!("version 1\n{script}"));
    assert_eq!(parsed.problems, []);
    bencher.bench_local(|| {
        let run = Run::play(&parsed.script);
        assert!(!run.is_cut() && is_expected(run.end()));
        run
    });
}

/// A cluster with Kafka's defaults, a producer, and groups of three.
fn cluster(brokers: u8, partitions: u16, groups: u8) -> String {
    let member = |index: u8| format!("consumer c{} group=g{} auto.offset.reset=earliest\n", index + 1, index / 3 + 1);
    let members: String = (0..3 * groups).map(member).collect();
    let cluster = format!("cluster brokers={brokers} controllers=3 partitions={partitions} replication.factor=3");
    format!("version 3\n{cluster}\nproducer p1\n{members}")
}

fn records_read(world: &World) -> u64 {
    world.consumers.values().map(|consumer| consumer.read).sum()
}

#[divan::bench(args = [100, 1_000], sample_count = 5)]
fn failover(bencher: Bencher, partitions: u16) {
    let cluster = format!("cluster brokers=3 controllers=3 partitions={partitions}");
    play(bencher, &format!("version 2\n{cluster}\nwait 1s\ncrash 1\nwait 15s"), |world| {
        world.partition_views().all(|view| view.settled_leader().is_some_and(|(leader, _)| leader.id != BrokerId(1)))
    });
}

#[divan::bench(args = [10_000, 100_000], sample_count = 3)]
fn records_in_bulk(bencher: Bencher, records: u64) {
    let script = format!("{}send p1 count={records} keys=100 bytes=100\nwait 15s", cluster(3, 3, 1));
    play(bencher, &script, |world| records_read(world) == records);
}

#[divan::bench(args = [10_000, 100_000], sample_count = 3)]
fn records_as_traffic(bencher: Bencher, records: u64) {
    let traffic = format!("traffic p1 rate=1000 keys=100 bytes=100\nwait {records}\ntraffic p1 rate=0\nwait 1s");
    play(bencher, &(cluster(3, 3, 1) + &traffic), |world| records_read(world) == records);
}

#[divan::bench(sample_count = 5)]
fn seven_idle_days(bencher: Bencher) {
    play(bencher, &(cluster(3, 12, 1) + "send p1 count=100 keys=50\nwait 7d"), |world| records_read(world) == 100);
}

#[divan::bench(sample_count = 5)]
fn hundred_busy_seconds(bencher: Bencher) {
    let script = cluster(6, 24, 2) + "traffic p1 rate=20 keys=200 bytes=200\nwait 100s";
    play(bencher, &script, |world| records_read(world) > 3_990);
}

#[divan::bench(args = [9, 900], sample_count = 3)]
fn idle_partitions(bencher: Bencher, idle: u16) {
    let script = format!("{}traffic p1 partition=t1-0 rate=20\nwait 100s", cluster(3, idle + 1, 0));
    play(bencher, &script, |world| world.partition_views().any(|view| view.state.ledger.acknowledged.size() > 1_990));
}

/// Each append checks that its disk has room.
#[divan::bench(args = [9, 900], sample_count = 3)]
fn idle_partitions_on_limited_disks(bencher: Bencher, idle: u16) {
    let disks = [1, 2, 3].map(|broker| format!("resize-disk {broker} bytes=1000000000\n")).concat();
    let cluster = format!("cluster brokers=3 controllers=3\ntopic t1 partitions={} replication.factor=3", idle + 1);
    let traffic = "producer p1\ntraffic p1 partition=t1-0 rate=20";
    let script = format!("version 4\n{cluster}\nwait 1s\n{disks}{traffic}\nwait 100s");
    play(bencher, &script, |world| world.partition_views().any(|view| view.state.ledger.acknowledged.size() > 1_990));
}

/// An automatic commit writes a record for each partition, so they wouldn't be idle.
const CONSUMER: &str = "consumer c1 auto.offset.reset=earliest enable.auto.commit=false";

/// One busy partition beside idle ones, with more options for the cluster and the topic. `readers` read them all.
fn read_beside_idle(bencher: Bencher, idle: u16, [cluster, topic]: [&str; 2], readers: &str) {
    let topic = format!("topic t1 partitions={} replication.factor=3 {topic}\nwait 1s", idle + 1);
    let traffic = "producer p1\ntraffic p1 partition=t1-0 rate=20";
    let script = format!("version 4\ncluster brokers=3 {cluster}\n{topic}\n{readers}\n{traffic}\nwait 100s");
    play(bencher, &script, |world| records_read(world) > 1_950);
}

#[divan::bench(args = [9, 900], sample_count = 3)]
fn idle_partitions_with_a_consumer(bencher: Bencher, idle: u16) {
    read_beside_idle(bencher, idle, ["", ""], CONSUMER);
}

#[divan::bench(args = [9, 900], sample_count = 3)]
fn idle_partitions_with_follower_reads(bencher: Bencher, idle: u16) {
    let cluster = "racks=a,b,c replica.selector.class=RackAwareReplicaSelector";
    read_beside_idle(bencher, idle, [cluster, ""], &format!("{CONSUMER} client.rack=c"));
}

#[divan::bench(args = [9, 900], sample_count = 3)]
fn idle_partitions_with_tiered_storage(bencher: Bencher, idle: u16) {
    read_beside_idle(bencher, idle, ["remote.log.storage.system.enable=true", "remote.storage.enable=true"], CONSUMER);
}

#[divan::bench(args = [9, 900], sample_count = 3)]
fn idle_partitions_with_page_caches(bencher: Bencher, idle: u16) {
    let caches = [1, 2, 3].map(|broker| format!("page-cache {broker} bytes=8000\n")).concat();
    read_beside_idle(bencher, idle, ["", ""], &(caches + CONSUMER));
}

#[divan::bench(args = [9, 900], sample_count = 3)]
fn idle_partitions_with_a_share_group(bencher: Bencher, idle: u16) {
    read_beside_idle(bencher, idle, ["", ""], "share-consumer c1 group=g1");
}

#[divan::bench(args = [20, 200], sample_count = 5)]
fn topic_creation(bencher: Bencher, topics: usize) {
    let lines: String = (0..topics).map(|index| format!("topic a{index} partitions=3\n")).collect();
    let script = format!("version 4\ncluster brokers=3 default.replication.factor=3\n{lines}wait 1s");
    play(bencher, &script, |world| {
        world.partitions_of_users().into_iter().filter(|id| world.partition(*id).leader().is_some()).count()
            == 3 * topics
    });
}

/// What the sandbox reads for one picture. Up to 120 partitions are drawn.
#[divan::bench(args = [9, 120, 900])]
fn frame_with_idle_partitions(bencher: Bencher, idle: u16) {
    let script = format!("{}{CONSUMER}\ntraffic p1 partition=t1-0 rate=20", cluster(3, idle + 1, 0));
    let mut live = LiveCluster::start(&Script::parse(&script).script, None);
    live.seek(Tick(20_250));
    bencher.bench_local(|| (live.frame(), live.samples()));
}

/// One record every 100 seconds.
fn sparse(bencher: Bencher, consumer: &str, hours: u64) {
    let clients = format!("producer p1\n{consumer}\ntraffic p1 rate=0.01");
    let script =
        format!("version 3\ncluster brokers=3 default.replication.factor=3\n{clients}\nwait {hours}h\nwait 1s");
    play(bencher, &script, |world| records_read(world) == 36 * hours);
}

#[divan::bench(sample_count = 3)]
fn sparse_day(bencher: Bencher) {
    sparse(bencher, "consumer c1", 24);
}

/// A whole day of a group's commits doesn't fit in a run's history.
#[divan::bench(sample_count = 3)]
fn sparse_half_day_with_a_group(bencher: Bencher) {
    sparse(bencher, "consumer c1 group=g1", 12);
}
