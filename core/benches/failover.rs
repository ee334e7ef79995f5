//! How the cost of a broker failure grows with the number of partitions: `./lab bench failover`.
//!
//! Ten times the partitions should take at most fifteen times the time and memory ("max alloc").

use divan::{AllocProfiler, Bencher};
use kafka_lab::command::Script;
use kafka_lab::ids::BrokerId;
use kafka_lab::timeline::Run;

#[global_allocator]
static ALLOCATOR: AllocProfiler = AllocProfiler::system();

fn main() {
    divan::main();
}

#[divan::bench(args = [100, 1_000], sample_count = 5)]
fn failover(bencher: Bencher, partitions: u16) {
    let cluster = format!("cluster brokers=3 controllers=3 partitions={partitions}");
    let parsed = Script::parse(&format!("version 2\n{cluster}\nwait 1000\ncrash 1\nwait 15000"));
    assert_eq!(parsed.problems, []);
    bencher.bench_local(|| {
        let run = Run::play(&parsed.script);
        assert!(!run.is_cut());
        for partition in run.end().partition_views() {
            assert!(partition.settled_leader().is_some_and(|(leader, _)| leader.id != BrokerId(1)));
        }
        run
    });
}
