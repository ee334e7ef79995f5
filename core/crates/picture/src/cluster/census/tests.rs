use std::sync::Arc;

use kafka_lab_sim::soak;

use super::{Census, Entry};
use crate::cluster::{Entity, Fold, committed_lag, groups_with_offsets};
use crate::command::Script;
use crate::ids::{Offset, Tick};
use crate::queries::read_source;
use crate::timeline::LiveRun;
use crate::world::World;

const OPERATIONS: &str = "version 4
    cluster brokers=3 controllers=3 default.replication.factor=3\ntopic a partitions=4\ntopic b partitions=130\nwait 500
    producer p\nproducer x transactional.id=x\nconsumer slow group.id=g topic=a work.ms=400
    consumer alone topic=a work.ms=300 enable.auto.commit=false\nwait 4s
    send p topic=a count=12 keys=6\nsend p topic=b count=5 keys=5\nwait 2s
    transaction x begin\nsend x topic=a key=k value=v\nwait 3s
    slow-disk 2 ms=900\nsend p topic=a count=4 keys=4\nwait 2s
    close slow\ncrash 1\nsend p topic=a count=4 keys=4\nwait 12s
    add-broker\nstart 1\nwait 3s\ndelete-topic b\nwait 1s\ntopic b\nwait 1s\ncrash k1\ncrash k2\nwait 3s";

fn parse(text: &str) -> Script {
    let parsed = Script::parse(text);
    assert_eq!(parsed.problems, [], "{text}");
    Script::of(parsed.script.seed, parsed.script.commands().filter(|it| !it.counts_steps()).cloned())
}

/// A census that lets a frame skip nothing.
fn exhaustive(world: &World) -> Census {
    let mut census = Census::new(world);
    for view in world.partition_views() {
        census.backlogged.insert_mut(view.id);
        let entry = Entry { high_watermark: Offset(i64::MAX), rows: None, ..Entry::read(view) };
        census.entries.insert_mut(view.id, Arc::new(entry));
    }
    census
}

#[test]
fn a_frame_is_the_same_as_one_that_reads_every_partition() {
    let random = (0..12).flat_map(|seed| [soak::soak(seed, 60).script.to_string(), soak::features::script(seed)]);
    for text in random.chain([OPERATIONS.to_owned()]) {
        let (mut script, mut fold) = (parse(&text), Fold::default());
        let mut run = LiveRun::new(script.seed);
        for now in (0..35_000).step_by(230).map(Tick) {
            run.play_to(&mut script, now, &mut |event| fold.push(event));
            let (world, mut reference) = (run.world(), fold.clone());
            reference.activity.census = exhaustive(world);
            fold.activity.update_census(world);
            let frame = fold.frame(world, now);
            assert_eq!(frame, reference.frame(world, now), "at {now:?} of\n{text}");
            for client in frame.state.clients().filter(|_| world.features().is_some()) {
                let Entity::Member(id) = client.node.entity else { continue };
                let source = |at| Some((at, read_source(world.partition(at), id)?));
                let sources = Vec::from_iter(world.partitions_of_users().into_iter().filter_map(source));
                assert_eq!(client.connections, sources, "at {now:?} of\n{text}");
            }
            assert_eq!(fold.activity.samples(world, now), reference.activity.samples(world, now), "{text}");
            for group in groups_with_offsets(world) {
                assert_eq!(fold.activity.census.committed_lag(world, group), committed_lag(world, group), "{text}");
            }
        }
    }
}

#[test]
fn an_update_leaves_idle_partitions_alone() {
    let mut script = parse(
        "version 4\ncluster brokers=3 default.replication.factor=3\ntopic a partitions=300\nwait 500\nproducer p
         consumer c topic=a enable.auto.commit=false\ntraffic p partition=a-0 rate=20",
    );
    let mut run = LiveRun::new(0);
    run.play_to(&mut script, Tick(20_000), &mut |_| {});
    let before = Census::new(run.world());
    run.play_to(&mut script, Tick(40_000), &mut |_| {});
    let after = before.updated(run.world());
    let read_again = after.entries.iter().filter(|(id, entry)| !Arc::ptr_eq(entry, &before.entries[id])).count();
    // Each fetch session keeps a few idle partitions in its requests.
    assert!((1..=15).contains(&read_again), "{read_again}");
    assert!(Arc::ptr_eq(&before.totals, &after.totals) && after.backlogged.size() <= 1);
}
