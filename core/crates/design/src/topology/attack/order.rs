//! Sends records that belong together, and has a group read their partitions in the worst order.

use std::ops::Range;

use super::Finding;
use super::fault::Fault;
use super::join::JoinFault;
use super::plan::{Plan, Task, TrialTask};
use super::routing::Routing;
use super::trial::{Harm, QUIET_MS, Trial};
use crate::command::{Command, TopicChange};
use crate::design::attack::order::{VALUES_TRIED, scattered};
use crate::design::attack::{self as hop, Failure};
use crate::design::{Check, Commit, Key, Knob, Partitioner};
use crate::topology::migration::KeyMove;
use crate::topology::miniature::{Miniature, Options, Record, SHOW};
use crate::topology::operation::Operation;
use crate::topology::stream::Content;
use crate::topology::{Context, NodeId, Topology};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Scatter {
    pub topic: usize,
    reader: usize,
    /// The index of the key that all the records share.
    by: usize,
    /// For the first record.
    before: Routing,
    after: Routing,
}

fn task(route: &[NodeId], fault: Fault, explanation: Option<Finding>) -> TrialTask {
    TrialTask { trial: Trial { route: route.to_vec(), fault }, breaks: &[Harm::Reordered], explanation }
}

/// How much of a route has to keep the order. It always includes the last consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    Destination,
    /// From its last aggregate, whose totals are the same in any order.
    LastValue,
}

impl Reach {
    fn span(self, route: &[NodeId], topology: &Topology) -> Range<usize> {
        let aggregate = route.iter().rposition(|node| self == Reach::LastValue && topology.is_aggregate(*node));
        aggregate.map_or(0, |index| index + 1)..route.len()
    }
}

impl Plan<'_> {
    /// A brief's promise covers every destination, but only among one source's records.
    pub(super) fn order_in_brief(&self, by: &str) -> Option<Vec<Task>> {
        let topology = &self.system.topology;
        let mut routes =
            topology.destination_ids().map(|end| self.good_routes(end)).collect::<Option<Vec<_>>>()?.concat();
        routes.retain(|route| route.iter().any(|it| it.worker().is_some()));
        if routes.is_empty() {
            routes.extend(topology.source_ids().filter_map(|it| topology.entry(it)).map(|it| vec![it.from, it.to]));
        }
        Some(self.order(&routes, by, Reach::Destination))
    }

    pub(super) fn order(&self, routes: &[Vec<NodeId>], by: &str, reach: Reach) -> Vec<Task> {
        let (topology, context) = (&self.system.topology, &self.system.context);
        let key = topology.keys(context).iter().position(|it| it.name == by);
        // A topic that nobody reads gets a reader in its own attack, like any topic if the key is unknown.
        let is_alone = |topic| key.is_none() || topology.readers(topic).next().is_none();
        let alone = self.hops_along(routes, &Check::Ordered { by: by.into() }, &is_alone);
        let Some(key) = key else { return alone };
        let join_on =
            |route: &[NodeId]| route.iter().copied().find(|it| topology.operation(*it) == Some(Operation::Join));
        let (joined, plain): (Vec<_>, Vec<_>) = routes.iter().partition(|it| join_on(it).is_some());
        let read = Vec::from_iter(plain.iter().copied().filter(|it| it.iter().any(|node| node.worker().is_some())));
        let (mut trials, migrations) = self.order_on_each(&read, (key, by), reach);
        let late = |route: &&Vec<NodeId>| {
            let join = join_on(&route[reach.span(route, topology)])?;
            Some(task(route, Fault::Join(join, JoinFault::LatePartner { by: key }), None))
        };
        trials.extend(joined.iter().filter_map(late).chain(migrations));
        let is_regrouped = |route: &Vec<NodeId>| {
            let mut shapes = reach.span(route, topology).map(|end| topology.shape_along(&route[..=end], context));
            shapes.any(|it| it.content != Content::Events && (it.window_ms.is_some() || it.key.as_deref() != Some(by)))
        };
        let doubts = [
            (!joined.is_empty()).then_some("The lab can't show that this order holds through a join."),
            self.can_fill_a_gap(&plain).then_some(
                "The lab can't show that this order holds. A record that is left out of one route can still arrive by \
                 another, after later ones.",
            ),
            (context.is_open() && routes.iter().any(is_regrouped)).then_some(
                "The totals on the way have another key, or one that includes a window. The lab can't show which of \
                 them comes last.",
            ),
        ];
        let doubts = doubts.into_iter().flatten().map(|says| Finding::unknown(says).into());
        let trials = trials.into_iter().map(|it| Task::Trial(Box::new(it)));
        let redriven = routes.iter().find_map(|route| self.redriven_late(route, key)).unwrap_or_default();
        trials.chain(redriven).chain(alone).chain(self.order_between(&plain, key, reach)).chain(doubts).collect()
    }

    /// The trials of each route by itself: for the design as it is, and for its migration.
    fn order_on_each(
        &self,
        routes: &[&Vec<NodeId>],
        (key, by): (usize, &str),
        reach: Reach,
    ) -> (Vec<TrialTask>, Vec<TrialTask>) {
        let (topology, context) = (&self.system.topology, &self.system.context);
        let span = |route: &[NodeId]| reach.span(route, topology);
        let on_workers = |fault: &dyn Fn(usize) -> Option<Fault>| -> Vec<_> {
            let first = |route: &&Vec<NodeId>| {
                Some(task(route, route[span(route)].iter().find_map(|it| fault(it.worker()?))?, None))
            };
            routes.iter().filter_map(first).collect()
        };
        let stall = |worker| Fault::Stall { worker, by: key };
        let mut trials = on_workers(&|worker| topology.is_share_group(NodeId::Worker(worker)).then(|| stall(worker)));
        // Routes that agree up to a topic scatter its records alike.
        let (mut tried, mut migrations) = (Vec::new(), Vec::new());
        for (route, index) in routes.iter().flat_map(|route| span(route).map(move |index| (route, index))) {
            if !tried.contains(&&route[..=index]) {
                tried.push(&route[..=index]);
                let mut scatters = self.scatters(route, index, (key, by)).unwrap_or_default().into_iter();
                trials.extend(scatters.next());
                migrations.extend(scatters);
            }
        }
        let firsts = topology.source_ids().filter_map(|source| routes.iter().find(|it| it[span(it).start] == source));
        trials.extend(firsts.map(|route| task(route, Fault::FailedRequest { by: key }, None)));
        // After any other commit, a replacement starts with the stalled consumer's records.
        trials.extend(on_workers(&|worker| {
            (topology.workers[worker].group.commit == Commit::BeforeWork).then(|| stall(worker))
        }));
        trials.extend(on_workers(&|worker| {
            topology
                .flaky_service(NodeId::Worker(worker), context)
                .map(|_| Fault::ServiceFailure { worker, by: Some(key) })
        }));
        (trials, migrations)
    }

    /// For the shortest two routes on which records can pass each other.
    fn order_between(&self, routes: &[&Vec<NodeId>], key: usize, reach: Reach) -> Vec<Task> {
        let part = |route: &[NodeId]| route[reach.span(route, &self.system.topology)].to_vec();
        let mut pairs = Vec::from_iter(routes.iter().flat_map(|one| routes.iter().map(move |other| [&one[..], other])));
        pairs.retain(|[one, other]| {
            one.last() == other.last()
                && part(one) != part(other)
                && (self.system.context.is_open() || one[0] == other[0])
        });
        pairs.sort_by_key(|[one, other]| one.len() + other.len());
        pairs.into_iter().find_map(|pair| self.overtake(pair, key)).unwrap_or_default()
    }

    /// Whether one of two routes with the same ends can give up on a good record.
    fn can_fill_a_gap(&self, routes: &[&Vec<NodeId>]) -> bool {
        let drops = |node: &NodeId| {
            let modes = self.system.topology.failure_modes(*node, &self.system.context);
            modes.iter().any(|it| it.duration_ms.is_some() && it.is_given_up && !it.blocks)
        };
        let has_twin =
            |one: &Vec<NodeId>| routes.iter().any(|it| *it != one && (it[0], it.last()) == (one[0], one.last()));
        routes.iter().any(|route| route.iter().any(drops) && has_twin(route))
    }

    /// For the topic at this index of a route: the design as it is, and then each change since its launch.
    fn scatters(&self, route: &[NodeId], index: usize, (key, by): (usize, &str)) -> Option<Vec<TrialTask>> {
        let (system, topology) = (self.system, &self.system.topology);
        let (topic, writer, reader) = (route[index].topic()?, route[index - 1], route.get(index + 1)?.worker()?);
        let mut hop = system.written_by(topic, writer)?;
        hop.design.producer.key = topology.shape_along(&route[..=index], &system.context).key;
        let scatter = |before, after, found: Option<hop::Finding>| {
            let explain = |it: hop::Finding| {
                let mut finding = system.found_in((topic, writer), None, it.in_box(&topology.role(route[index])));
                if finding.suspect.is_some_and(|(node, _)| !route.contains(&node) && node.source().is_some()) {
                    finding.suspect = finding.suspect.map(|(_, setting)| (route[0], setting));
                }
                finding
            };
            task(route, Fault::Scatter(Scatter { topic, reader, by: key, before, after }), found.map(explain))
        };
        let (mut now, found) = (Routing::of(&hop), scattered(&hop, by));
        if found.is_none() && hop.key().is_some_and(|it| it.keeps_together(by)) && !hop.hashes_differ() {
            now.partitions = now.partitions.min(3);
        }
        let uses_crc = found.as_ref().is_some_and(|it| it.failure() == Some(Failure::Scattered));
        let mut tasks = vec![scatter(now.clone(), Routing { uses_crc, ..now }, found)];
        let Some(old) = self.launched.and_then(|launched| launched.same_hop(&hop)) else { return Some(tasks) };
        for KeyMove { part, knob, says } in KeyMove::between(old, system.hop(topic)?) {
            let (mut before, mut after) = (Routing::of(&hop), Routing::of(&hop));
            match knob {
                Knob::Partitions => before.partitions = old.design.topic.partitions.min(after.partitions - 1),
                Knob::Key => before.key = Routing::of(old).key,
                _ => (before.uses_crc, after.uses_crc) = (old.hashes_differ(), !old.hashes_differ()),
            }
            let says = format!("{says}. Older records stay where they are, so a later record can be read first.");
            tasks.push(scatter(before, after, Some(hop::Finding::broken(Failure::KeysMoved(knob), part, knob, says))));
        }
        Some(tasks)
    }
}

impl Scatter {
    /// Two records with the same `by` that go to different partitions, if there are any.
    fn records(&self, keys: &[Key]) -> [Record; 2] {
        let pair = |number: u64| {
            [(&self.before, 0), (&self.after, number + 1)].map(|(routing, other)| {
                let values = keys.iter().map(|key| {
                    let value = if key.keeps_together(&keys[self.by].name) { number } else { other };
                    value % key.values.unwrap_or(u64::MAX)
                });
                Record { values: values.collect(), from_gateway: routing.uses_crc, ..Record::default() }
            })
        };
        let is_apart =
            |[first, second]: &[Record; 2]| self.before.partition(first, keys) != self.after.partition(second, keys);
        (0..VALUES_TRIED).map(pair).find(is_apart).unwrap_or_else(|| pair(0))
    }

    pub(super) fn play(&self, topology: &Topology, context: &Context) -> Option<Miniature> {
        let (node, mut initial, keys) = (NodeId::Topic(self.topic), topology.clone(), topology.keys(context));
        let [first, second] = self.records(&keys);
        let writer = topology.input(node)?;
        initial.topics[self.topic].partitions = self.before.partitions;
        initial.producer_mut(writer)?.key.clone_from(&self.before.key);
        // Only the records that are routed by CRC-32 come from the gateway.
        if topology.has_gateway(context) {
            initial.producer_mut(NodeId::Gateway)?.partitioner = Partitioner::Crc32;
        }
        let (grows, is_sticky) =
            (self.after.partitions > self.before.partitions, self.after.key.is_none() && self.after.partitions > 1);
        let options = Options { late: Some(self.reader), repartitions: grows || is_sticky, ..Options::default() };
        let mut run = Miniature::new(&initial, context, options);
        run.trace.cast.ordered_by = Some(self.by + 1);
        run.wait(Miniature::JOIN_MS);
        run.mark(SHOW);
        run.mark(format!("These records are all for {}.", keys[self.by].value(first.values[self.by])));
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
            run.topology.producer_mut(writer)?.key.clone_from(&self.after.key);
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
