//! Sends records that belong together, and has a group read their partitions in the worst order.

use super::plan::{Plan, Task, TrialTask};
use super::trial::{Fault, Harm, QUIET_MS, Trial};
use crate::command::{Command, TopicChange};
use crate::design::attack::order::{VALUES_TRIED, scattered};
use crate::design::attack::{self as hop, Failure};
use crate::design::{Check, Commit, Knob, Partitioner, Sizing};
use crate::rules::librdkafka_partition::librdkafka_partition;
use crate::rules::partition_for_key::partition_for_key;
use crate::topology::migration::KeyMove;
use crate::topology::miniature::{Miniature, Options, Record, SHOW};
use crate::topology::{Context, NodeId, Topology};

/// Up to this size, the run's partitions are the design's.
const PARTITIONS_MAX: u16 = 96;

/// How a topic's writer picks a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Routing {
    key: Option<String>,
    partitions: u16,
    uses_crc: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Scatter {
    topic: usize,
    reader: usize,
    /// The index of the key that all the records share.
    by: usize,
    /// For the first record.
    before: Routing,
    after: Routing,
}

impl Routing {
    fn of(hop: &Sizing) -> Routing {
        Routing {
            key: hop.design.producer.key.clone(),
            partitions: hop.design.topic.partitions.min(PARTITIONS_MAX),
            uses_crc: false,
        }
    }

    /// `None` without a key.
    fn partition(&self, record: &Record, context: &Context) -> Option<u32> {
        let (key, value) =
            context.workload.keys.iter().zip(&record.values).find(|(it, _)| Some(&it.name) == self.key.as_ref())?;
        let hash = if self.uses_crc { librdkafka_partition } else { partition_for_key };
        hash(key.value(*value).as_bytes(), self.partitions.into())
    }
}

impl Plan<'_> {
    pub(super) fn order(&self, by: &str) -> Vec<Task> {
        let (system, topology) = (self.system, &self.system.topology);
        // A destination that this topic leads to, with the topic's reader on the way there.
        let towards = |topic| {
            self.destinations().find_map(|end| {
                Some((
                    end,
                    topology.route(end).into_iter().skip_while(|it| *it != NodeId::Topic(topic)).nth(1)?.worker()?,
                ))
            })
        };
        let (first, key) =
            (topology.first_topic().unwrap_or(0), system.context.workload.keys.iter().position(|it| it.name == by));
        let Some(((end, _), key)) = towards(first).zip(key) else {
            return Vec::from_iter(self.hop(first, None, Check::Ordered { by: by.to_owned() }));
        };
        let task = |end, fault, explanation| {
            Task::Trial(Box::new(TrialTask { trial: Trial { end, fault }, breaks: &[Harm::Reordered], explanation }))
        };
        let (mut tasks, mut migrations) = (Vec::new(), Vec::new());
        for end in self.destinations() {
            let shared = topology.input(end).filter(|it| topology.is_share_group(*it)).and_then(NodeId::worker);
            tasks.extend(shared.map(|worker| task(end, Fault::Stall { worker, by: key }, None)));
        }
        for (topic, hop) in system.hops() {
            let Some((end, reader)) = towards(topic) else { continue };
            let scatter = |before, after, found: Option<hop::Finding>| {
                let explanation =
                    found.map(|it| system.found_in(topic, None, it.in_box(&topology.role(NodeId::Topic(topic)))));
                task(end, Fault::Scatter(Scatter { topic, reader, by: key, before, after }), explanation)
            };
            let (mut now, found) = (Routing::of(hop), scattered(hop, by));
            if found.is_none() && hop.key().is_some_and(|it| it.keeps_together(by)) && !hop.hashes_differ() {
                now.partitions = now.partitions.min(3);
            }
            let uses_crc = found.as_ref().is_some_and(|it| it.failure() == Some(Failure::Scattered));
            tasks.push(scatter(now.clone(), Routing { uses_crc, ..now }, found));
            let Some(old) = self.launched.and_then(|launched| launched.same_hop(hop)) else { continue };
            for KeyMove { part, knob, says } in KeyMove::between(old, hop) {
                let (mut before, mut after) = (Routing::of(hop), Routing::of(hop));
                match knob {
                    Knob::Partitions => before.partitions = old.design.topic.partitions.min(after.partitions - 1),
                    Knob::Key => before.key = Routing::of(old).key,
                    _ => (before.uses_crc, after.uses_crc) = (old.hashes_differ(), !old.hashes_differ()),
                }
                let says = format!("{says}. Older records stay where they are, so a later record can be read first.");
                migrations.push(scatter(
                    before,
                    after,
                    Some(hop::Finding::broken(Failure::KeysMoved(knob), part, knob, says)),
                ));
            }
        }
        tasks.push(task(end, Fault::FailedRequest(key), None));
        for end in self.destinations() {
            // After any other commit, a replacement starts with the stalled consumer's records.
            let mut workers = topology.route(end).into_iter().filter_map(NodeId::worker);
            let worker = workers.find(|it| topology.workers[*it].group.commit == Commit::BeforeWork);
            tasks.extend(worker.map(|worker| task(end, Fault::Stall { worker, by: key }, None)));
        }
        tasks.into_iter().chain(migrations).collect()
    }
}

impl Scatter {
    /// Two records with the same `by` that go to different partitions, if there are any.
    fn records(&self, context: &Context) -> [Record; 2] {
        let keys = &context.workload.keys;
        let pair = |number: u64| {
            [(&self.before, 0), (&self.after, number + 1)].map(|(routing, other)| {
                let values = keys.iter().map(|key| {
                    let value = if key.keeps_together(&keys[self.by].name) { number } else { other };
                    value % key.values.unwrap_or(u64::MAX)
                });
                Record { values: values.collect(), is_bad: false, from_gateway: routing.uses_crc }
            })
        };
        let is_apart = |[first, second]: &[Record; 2]| {
            self.before.partition(first, context) != self.after.partition(second, context)
        };
        (0..VALUES_TRIED).map(pair).find(is_apart).unwrap_or_else(|| pair(0))
    }

    pub(super) fn play(&self, topology: &Topology, context: &Context) -> Option<Miniature> {
        let (node, mut initial, [first, second]) = (NodeId::Topic(self.topic), topology.clone(), self.records(context));
        let writer = topology.input(node)?;
        initial.topics[self.topic].partitions = self.before.partitions;
        initial.producer_mut(writer).key.clone_from(&self.before.key);
        // Only the records that are routed by CRC-32 come from the gateway.
        initial.producer.partitioner = Partitioner::Crc32;
        let (grows, is_sticky) =
            (self.after.partitions > self.before.partitions, self.after.key.is_none() && self.after.partitions > 1);
        let options = Options { late: Some(self.reader), repartitions: grows || is_sticky, ..Options::default() };
        let mut run = Miniature::new(&initial, context, options);
        run.trace.cast.ordered_by = Some(self.by + 1);
        run.wait(Miniature::JOIN_MS);
        run.mark(SHOW);
        run.mark(format!("These records are all for {}.", context.workload.keys[self.by].value(first.values[self.by])));
        run.send(&first);
        run.wait(QUIET_MS);
        if grows {
            let (topic, partitions) = (run.topic(node)?, self.after.partitions);
            run.execute(Command::Topic {
                topic,
                partitions,
                replication_factor: None,
                settings: TopicChange::default(),
            });
            run.wait(2_200);
            run.mark(format!("The topic grows from {} to {partitions} partitions.", self.before.partitions));
        } else if self.before.key != self.after.key {
            run.topology.producer_mut(writer).key.clone_from(&self.after.key);
            if let Some(worker) = writer.worker() {
                run.set_handler(worker, run.consumer(writer)?, run.producer(writer));
            }
            run.mark("The new version goes live.");
        }
        // The number of each partition's first record, and its index.
        let mut filled: Vec<(u32, u16)> = Vec::new();
        // Without a key, the next partition is a random one, and can be the same.
        while filled.len() < 2 && run.trace.sent.len() < if is_sticky { 40 } else { 2 } {
            run.send(&second);
            run.wait(QUIET_MS);
            filled = run
                .lanes(node)
                .iter()
                .zip(0..)
                .filter_map(|(lane, at)| Some((lane.records.first()?.number, at)))
                .collect();
        }
        filled.sort_unstable();
        let name = topology.identifier(NodeId::Worker(self.reader));
        run.mark(format!(
            "Each partition is read at its own pace, and the {name} group is behind on partition {}.",
            filled.first()?.1
        ));
        for (_, partition) in filled.into_iter().rev() {
            run.start_consumer(self.reader, None, Some(partition));
            run.wait(QUIET_MS);
        }
        run.settle(QUIET_MS);
        Some(run)
    }
}
