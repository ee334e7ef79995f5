//! The copies agree with the state that they are copied from.

#![cfg_attr(clippy, expect(deprecated, reason = "this module tests the deprecated accessors"))]

use crate::command::Script;
use crate::ids::{PartitionId, ProducerIndex};
use crate::sample;
use crate::timeline::Run;
use crate::world::World;

/// Returns the number of queues that it compared.
fn check_copies(world: &World) -> usize {
    for view in world.partition_views() {
        let shown = world.showing(view.id);
        assert!(shown.showing(PartitionId::FIRST) == *world);
        assert_eq!(shown.ledger, view.state.ledger);
        assert_eq!(shown.leader().map(|(leader, _)| leader.id), view.leader().map(|(leader, _)| leader.id));
        for broker in view.brokers() {
            assert_eq!(shown.brokers[&broker.id].replica, *broker.replica);
            assert_eq!(shown.brokers[&broker.id].image.partition, broker.known.partition);
        }
        for consumer in view.consumers() {
            assert_eq!(shown.consumers[&consumer.id].place.position, consumer.position);
        }
        for producer in world.producers.keys().filter_map(|id| view.producer(*id)) {
            let queue = &shown.producers[&producer.id].queue;
            assert!(queue.records().eq(producer.records()));
            assert_eq!(view.state.queues.get(&producer.id), producer.records().next().map(|_| queue));
        }
    }
    world.partition_views().map(|view| view.state.queues.len()).sum()
}

#[test]
fn copies_are_current_wherever_a_caller_can_see_them() {
    let mut queues = 0;
    for seed in 0..20 {
        let run = Run::play(&sample::script(seed, 30));
        queues += check_copies(run.end());
        queues += (0..10).map(|tenth| check_copies(&run.world_at(run.len() * tenth / 10))).sum::<usize>();
    }
    assert!(queues > 20, "only {queues} queues were compared");
}

#[test]
fn a_partition_lists_a_queue_until_its_records_are_acknowledged() {
    let parsed = Script::parse(
        "version 1\ncluster brokers=1 partitions=2\nproducer p1\nsend p1 key=ada partition=1\nmark sent\nwait 1000",
    );
    assert_eq!(parsed.problems, []);
    let (run, second) = (Run::play(&parsed.script), PartitionId { index: 1, ..PartitionId::FIRST });
    let sent = run.world_at(run.moment_of_mark("sent").unwrap());
    assert_eq!(sent.partition(second).state.queues[&ProducerIndex(1)].open[0].key.as_deref(), Some("ada"));
    assert!(sent.partition(PartitionId::FIRST).state.queues.is_empty());
    assert!(run.end().partition(second).state.queues.is_empty());
}
