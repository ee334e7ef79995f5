//! What each destination of the live model lacks, has twice, or got out of order.

use std::collections::{BTreeMap, BTreeSet};

use crate::design::{Check, KeyScope};
use crate::ids::{Offset, RecordId};
use crate::topology::miniature::cast::playing;
use crate::topology::miniature::{Chip, Mark, Miniature};
use crate::topology::{NodeId, System};
use crate::world::PartitionView;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Records that can no longer arrive. One that only waits isn't missing.
    pub missing: usize,
    pub duplicated: usize,
    /// Records that came after a later one with the same key. `None` if there is no order to keep.
    pub reordered: Option<usize>,
    /// It gets a count's results, whose totals aren't checked.
    pub has_totals: bool,
}

impl Tally {
    #[must_use]
    pub fn is_harmed(self) -> bool {
        self.missing + self.duplicated + self.reordered.unwrap_or(0) > 0
    }
}

impl System {
    /// For each destination that has an order to keep, the index of its key: a promise's, or else the last writer's.
    pub(super) fn order_keys(&self, checks: &[Check]) -> BTreeMap<NodeId, usize> {
        let System { topology, context, .. } = self;
        let orders = checks.iter().filter(|check| matches!(check, Check::Ordered { .. })).filter_map(Check::scope);
        let promised = |end: NodeId| {
            let applies = |scope: &&KeyScope| {
                !context.is_open() || topology.ends_in(scope, topology.ends(), context).contains(&end)
            };
            orders.clone().find(applies).map(|scope| scope.key.clone())
        };
        let written = |end: NodeId| topology.route(end).iter().rev().find_map(|it| topology.producer_of(*it).key);
        let keys = topology.keys(context);
        let key_of = |end: NodeId| {
            let name = promised(end).or_else(|| written(end))?;
            Some((end, keys.iter().position(|key| key.name == name)?))
        };
        topology.destination_ids().filter(|end| !self.has_totals(*end)).filter_map(key_of).collect()
    }

    pub(super) fn has_totals(&self, end: NodeId) -> bool {
        self.topology.ancestors(end).into_iter().any(|node| self.topology.is_aggregate(node))
    }
}

/// Marks each record that came after a later one of its sequence. A repeat is only a duplicate.
pub(super) fn mark_late<Sequence: Ord>(records: &mut [Chip], sequence_of: impl Fn(u32) -> Option<Sequence>) {
    let mut latest = BTreeMap::new();
    for chip in records.iter_mut().filter(|chip| !matches!(chip.mark, Mark::Duplicate | Mark::Aborted)) {
        let Some(sequence) = sequence_of(chip.number) else { continue };
        let latest = latest.entry(sequence).or_insert(chip.number);
        if chip.number < *latest {
            chip.mark = Mark::Late;
        }
        *latest = chip.number.max(*latest);
    }
}

impl Miniature {
    /// Each box with the numbers of the records that it has dropped: it owes them to the next box, and nothing will
    /// make it try again.
    pub(super) fn dropped(&self) -> BTreeSet<(NodeId, u32)> {
        let (topology, trace) = (&self.topology, &self.trace);
        let topics = trace.cast.topics.iter().map(|(name, node)| {
            let partitions = self.world.partition_views().filter(|partition| partition.id.topic == *name);
            (*node, partitions.flat_map(|partition| self.logged(partition, Offset::ZERO)).collect::<BTreeSet<_>>())
        });
        let stored: BTreeMap<_, _> = topics.collect();
        let mut dropped = BTreeSet::new();
        for node in trace.cast.nodes() {
            let writer = if node == NodeId::Gateway { NodeId::SOURCE } else { node };
            let outputs: Vec<_> = topology.outputs(writer).filter_map(|edge| stored.get(&edge.to)).collect();
            // A count also writes to its internal topics.
            let has_outputs = !outputs.is_empty() && !topology.is_aggregate(node);
            let sent = trace.chips.iter().filter(|(id, _)| trace.cast.producers.get(&id.producer) == Some(&node));
            let unwritten = sent
                .map(|(_, chip)| chip.number)
                .filter(|number| has_outputs && outputs.iter().all(|output| !output.contains(number)));
            let inputs = topology.inputs(node).filter(|_| node.worker().is_some()).filter_map(|it| stored.get(&it));
            let unprocessed = inputs.flatten().copied().filter(|it| !trace.history.processed.contains(&(node, *it)));
            let pending = self.pending(node);
            let owed = unwritten.chain(unprocessed).filter(|number| !pending.contains(number));
            dropped.extend(owed.map(|number| (node, number)));
        }
        dropped
    }

    /// The records that a box still holds, or will read again after a restart.
    fn pending(&self, node: NodeId) -> BTreeSet<u32> {
        let (world, cast) = (&self.world, &self.trace.cast);
        let mut records: Vec<RecordId> = Vec::new();
        for id in playing(&cast.producers, node) {
            records.extend(world.producer_views(id).flat_map(|queue| queue.records()));
            records.extend(world.producers.get(&id).and_then(|it| it.blocked_send()).map(|blocked| blocked.record));
        }
        if node == NodeId::Relay {
            records.extend(world.databases().values().flat_map(|it| it.outbox.values()).map(|it| it.row.origin));
        }
        let mut uncommitted = Vec::new();
        for id in playing(&cast.consumers, node) {
            let handler = world.consumers.get(&id).and_then(|consumer| consumer.handler());
            records.extend(handler.into_iter().flat_map(|handler| handler.tasks.iter().map(|task| task.record)));
            let retries = self.topology.retry_topic(node);
            let is_retrier = cast.retriers.contains(&id);
            let reads = |topic: &NodeId| match is_retrier {
                true => retries == Some(*topic),
                false => self.topology.inputs(node).any(|input| input == *topic),
            };
            for partition in world.partition_views().filter(|it| cast.topics.get(&it.id.topic).is_some_and(reads)) {
                let from = match world.share_consumer(id) {
                    Some(it) => world.share_progress(&it.group, partition.id).map(|it| it.window.start_offset()),
                    None => partition.committed(id),
                };
                uncommitted.extend(self.logged(partition, from.unwrap_or_default()));
            }
        }
        records.into_iter().filter_map(|record| self.trace.lineage.number(record)).chain(uncommitted).collect()
    }

    /// The numbers in the leader's log or, while there is no leader, in any copy.
    fn logged(&self, partition: PartitionView<'_>, from: Offset) -> Vec<u32> {
        let leader = partition.leader().map(|(leader, _)| leader.id);
        let copies = partition.brokers().filter(|copy| leader.is_none_or(|leader| leader == copy.id));
        let chips = copies.flat_map(|copy| self.trace.stored(copy.replica, from));
        chips.filter(|chip| chip.mark != Mark::Aborted).map(|chip| chip.number).collect()
    }

    /// Those of the dropped records that a destination lacks. A bad one may be in a dead-letter topic instead, and so
    /// may any other if that topic leads there too.
    pub(super) fn missing(&self, end: NodeId, arrived: &[Chip], dropped: &BTreeSet<(NodeId, u32)>) -> Vec<Chip> {
        let way = self.topology.on_the_way_to(end);
        let is_on_the_way = |node: NodeId| way.contains(&if node == NodeId::Gateway { NodeId::SOURCE } else { node });
        let mut missing = BTreeMap::new();
        for &(node, number) in dropped.iter().filter(|(node, _)| is_on_the_way(*node)) {
            let Some((_, chip)) = self.trace.sent.iter().find(|(_, chip)| chip.number == number) else { continue };
            let is_it = |other: &Chip| other.number == number && other.mark != Mark::Aborted;
            let parking = self.topology.dead_letters(node).filter(|it| chip.mark == Mark::Bad || way.contains(it));
            let is_parked = parking.is_some_and(|it| self.lanes(it).iter().any(|lane| lane.records.iter().any(is_it)));
            if !is_parked && !arrived.iter().any(is_it) {
                missing.insert(number, Chip { mark: Mark::Missing, ..chip.clone() });
            }
        }
        missing.into_values().collect()
    }
}
