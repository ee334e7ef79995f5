//! Tries to keep two partners from meeting in a join.

use super::Finding;
use super::fault::Fault;
use super::plan::{Plan, Task};
use super::routing::{PARTITIONS_MAX, Routing};
use super::trial::{Harm, QUIET_MS};
use crate::command::Command;
use crate::design::attack::Failure;
use crate::design::attack::order::VALUES_TRIED;
use crate::design::units::time;
use crate::design::{Key, Knob};
use crate::topology::miniature::{Miniature, Options, Record, SHOW};
use crate::topology::setting::key_setting;
use crate::topology::stream::Shape;
use crate::topology::{Context, NodeId, Setting, Topology};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum JoinFault {
    /// Nothing fails, but the inputs have these numbers of partitions, and the keys have their worst value.
    Pair {
        /// The route that a lookup's row takes. Empty for a join both ways.
        row: Vec<NodeId>,
        partitions: [u16; 2],
        value: u64,
        from_gateway: bool,
    },
    /// Two records arrive before their partners. They agree in every key that can repeat.
    Overwritten,
    CrashBeforePartner,
    /// The second of two records with the same value of this key meets its partner first.
    LatePartner {
        by: usize,
    },
}

/// One input of a join or a count, on one route.
pub(super) struct Side {
    pub topic: usize,
    /// The boxes that choose its key and its partition.
    pub owner: NodeId,
    pub writer: NodeId,
    pub routing: Routing,
}

pub(super) fn record_with(keys: &[Key], value: u64, from_gateway: bool) -> Record {
    Record {
        values: keys.iter().map(|key| value % key.values.unwrap_or(u64::MAX)).collect(),
        from_gateway,
        ..Record::default()
    }
}

/// A value of the keys that these two send to different partitions.
pub(super) fn separating_value(routings: [&Routing; 2], keys: &[Key]) -> Option<u64> {
    let homes = |value| routings.map(|it| it.partition(&record_with(keys, value, false), keys));
    (1..VALUES_TRIED).find(|value| matches!(homes(*value), [one, other] if one != other))
}

impl Plan<'_> {
    /// The trials for the joins on this route.
    pub(super) fn joins(&self, route: &[NodeId], breaks: &'static [Harm]) -> Vec<Task> {
        let (system, pruned) = (self.system, self.system.topology.along(&[route]));
        let (keys, mut tasks) = (pruned.keys(&system.context), Vec::new());
        for (index, &join) in route.iter().enumerate().filter(|(_, it)| pruned.is_join(**it)) {
            let Some([left, _]) = self.sides(&pruned, join) else { continue };
            // Partners that miss each other do so here, whatever happens further on.
            let to_result = &route[..route.len().min(index + 2)];
            tasks.extend(self.row_routes(join).into_iter().filter_map(|row| self.pair(to_result, join, row)).flatten());
            let repeated = keys.iter().find(|it| it.values.is_some() && Some(&it.name) == left.routing.key.as_ref());
            let explain = |key: &Key| {
                let says = format!(
                    "A join only keeps the latest record of each key, and many records have the same {}. One is \
                     replaced before its partner arrives, and the next is joined twice.",
                    key.name
                );
                let (owner, setting) = key_setting(left.owner);
                system.broken(Failure::Removed, (owner, Some(setting)), says)
            };
            let task = |fault, explanation| Task::trial(route, Fault::Join(join, fault), breaks, explanation);
            let joins_totals = pruned.inputs(join).all(|it| pruned.shape_into(it, &system.context).supersedes);
            if !pruned.is_lookup(join) && !joins_totals {
                tasks.push(task(JoinFault::Overwritten, repeated.map(explain)));
            }
            tasks.push(task(JoinFault::CrashBeforePartner, None));
        }
        tasks
    }

    /// Each way into a lookup by its table. Any other join gets one empty route.
    fn row_routes(&self, join: NodeId) -> Vec<Vec<NodeId>> {
        match self.system.topology.table_of(join).and_then(|table| self.good_routes(table)) {
            Some(rows) if !rows.is_empty() => rows.into_iter().map(|row| [row, vec![join]].concat()).collect(),
            _ => vec![Vec::new()],
        }
    }

    /// Why the records on this route miss their partners, if this box is a join and they do.
    pub(super) fn first_mismatch(&self, route: &[NodeId], node: NodeId) -> Option<Finding> {
        let topology = &self.system.topology;
        self.row_routes(node).iter().filter(|_| topology.is_join(node)).find_map(|row| {
            let [left, right] = self.sides(&topology.along(&[route, row]), node)?;
            self.mismatch(&left, &right)
        })
    }

    /// Whether two partners meet while nothing fails.
    fn pair(&self, route: &[NodeId], join: NodeId, row: Vec<NodeId>) -> Option<Vec<Task>> {
        let pruned = self.system.topology.along(&[route, &row]);
        let (sides, keys) = (self.sides(&pruned, join)?, pruned.keys(&self.system.context));
        let [one, other] = sides.each_ref().map(|side| {
            // Counts that differ stay different.
            let is_smaller = sides.iter().any(|it| it.routing.partitions > side.routing.partitions);
            let partitions = side.routing.partitions.min(PARTITIONS_MAX - u16::from(is_smaller));
            Routing { partitions, ..side.routing.clone() }
        });
        let from_gateway = sides.iter().any(|it| it.writer == NodeId::Gateway);
        let value = separating_value([&one, &other], &keys).unwrap_or(1);
        let fault = JoinFault::Pair { row, partitions: [one.partitions, other.partitions], value, from_gateway };
        let mismatch = self.mismatch(&sides[0], &sides[1]);
        // A trial's windows all have one length.
        let calculated = mismatch.clone().filter(|_| one.window_ms != other.window_ms);
        let trial = Task::trial(route, Fault::Join(join, fault), &[Harm::Missing], mismatch);
        Some([trial].into_iter().chain(calculated.map(|it| it.pinned(join, "the keys don't match").into())).collect())
    }

    fn sides(&self, pruned: &Topology, join: NodeId) -> Option<[Side; 2]> {
        Vec::from_iter(pruned.inputs(join).filter_map(|it| self.side(pruned, it))).try_into().ok()
    }

    pub(super) fn side(&self, pruned: &Topology, input: NodeId) -> Option<Side> {
        let (topic, context, writer) = (input.topic()?, &self.system.context, pruned.input(input)?);
        let is_mixed =
            writer == NodeId::SOURCE && pruned.has_gateway(context) && pruned.uses_crc(NodeId::Gateway, context);
        let (owner, writer) = (*pruned.key_owners(topic).first()?, if is_mixed { NodeId::Gateway } else { writer });
        let Shape { key, window_ms, uses_crc, .. } = pruned.shape_into(input, context);
        let routing =
            Routing { key, window_ms, partitions: pruned.topics[topic].partitions, uses_crc: uses_crc || is_mixed };
        Some(Side { topic, owner, writer, routing })
    }

    /// The first reason why partners may be in partitions with different numbers.
    fn mismatch(&self, left: &Side, right: &Side) -> Option<Finding> {
        let (system, sides) = (self.system, [left, right]);
        let [one, other] = sides.map(|it| system.name(NodeId::Topic(it.topic)));
        let by_key = |side: &Side| (Failure::WrongKey, key_setting(side.owner));
        let ((failure, (node, setting)), says) = match sides.map(|it| &it.routing.key) {
            [None, _] => {
                (by_key(left), format!("The records in {one} have no key, so nothing can be matched with them."))
            }
            [_, None] => {
                (by_key(right), format!("The records in {other} have no key, so nothing can be matched with them."))
            }
            [Some(first), Some(second)] if first != second => (
                by_key(right),
                format!("The key in {one} is {first}, but in {other} it is {second}. A join compares keys."),
            ),
            _ if left.routing.window_ms != right.routing.window_ms => {
                let [first, second] = sides.map(|side| {
                    side.routing.window_ms.map_or("no window".into(), |ms| format!("a window of {}", time(ms.into())))
                });
                let says = format!(
                    "A key in {one} includes {first}, but one in {other} includes {second}. A join compares whole \
                     keys. A processor with a new key removes the window."
                );
                let writer = sides.iter().find(|it| it.routing.window_ms.is_some())?.writer;
                return Some(system.broken(Failure::WrongKey, (writer, None), says));
            }
            _ if left.routing.partitions != right.routing.partitions => (
                (
                    Failure::Scattered,
                    (
                        NodeId::Topic(sides.iter().min_by_key(|it| it.routing.partitions)?.topic),
                        Setting::Knob(Knob::Partitions),
                    ),
                ),
                format!(
                    "With {} partitions in {one} and {} in {other}, a key lands in partitions with different numbers. \
                     Kafka Streams refuses to start such a join.",
                    left.routing.partitions, right.routing.partitions
                ),
            ),
            _ if left.routing.uses_crc == right.routing.uses_crc || left.routing.partitions == 1 => return None,
            _ => (
                (
                    Failure::Scattered,
                    (sides.iter().find(|it| it.routing.uses_crc)?.writer, Setting::Knob(Knob::Partitioner)),
                ),
                format!(
                    "Java hashes a key with murmur2 and librdkafka with CRC-32, so partners land in different \
                     partitions of {one} and {other}. Nothing reports an error."
                ),
            ),
        };
        Some(system.broken(failure, (node, Some(setting)), says))
    }
}

impl Topology {
    /// Gives the inputs of each join that leads to this worker the same number of partitions, so that resizing the
    /// worker's own inputs doesn't break them.
    pub(super) fn align_joins_before(&mut self, worker: NodeId) {
        let fixed: Vec<_> = self.inputs(worker).filter_map(NodeId::topic).collect();
        let joins: Vec<_> =
            self.ancestors(worker).into_iter().filter(|it| *it != worker && self.is_join(*it)).collect();
        // A change can spread by one join in each round.
        for join in joins.iter().cycle().take(joins.len().pow(2)) {
            let inputs: Vec<_> = self.inputs(*join).filter_map(NodeId::topic).collect();
            let partitions = inputs.iter().map(|it| self.topics[*it].partitions).max().unwrap_or(1);
            inputs.iter().filter(|it| !fixed.contains(it)).for_each(|it| self.topics[*it].partitions = partitions);
        }
    }
}

impl JoinFault {
    pub(super) fn play(&self, join: NodeId, mut topology: Topology, context: &Context) -> Option<Miniature> {
        if let JoinFault::Pair { partitions, .. } = self {
            for (topic, partitions) in Vec::from_iter(topology.inputs(join)).into_iter().zip(*partitions) {
                topology.topics[topic.topic()?].partitions = partitions;
            }
            topology.align_joins_before(join);
        }
        let mut run = Miniature::new(&topology, context, Options::default());
        let behind_left = topology.ancestors(topology.input(join)?);
        // A lookup doesn't wait, so its table's row comes first.
        let is_first = |source: &NodeId| {
            topology.tables_fed_by(*source) > 0 || behind_left.contains(source) && !topology.is_lookup(join)
        };
        let (first, others): (Vec<_>, Vec<_>) = run.sources().into_iter().partition(is_first);
        let send = |run: &mut Miniature, sources: &[NodeId], record: &Record| {
            for source in sources {
                run.send_from(*source, record);
                run.wait(QUIET_MS);
            }
        };
        run.wait(Miniature::JOIN_MS);
        run.mark(SHOW);
        let mut records = vec![record_with(&run.keys, 1, false)];
        match *self {
            JoinFault::Pair { value, from_gateway, .. } => {
                run.trace.cast.shows_hashes = true;
                records[0] = record_with(&run.keys, value, from_gateway);
            }
            JoinFault::Overwritten => {
                let value = |(key, first): (&Key, &u64)| first + u64::from(key.values.is_none());
                let values = run.keys.iter().zip(&records[0].values).map(value).collect();
                records.push(Record { values, ..Record::default() });
            }
            JoinFault::CrashBeforePartner => {}
            JoinFault::LatePartner { by } => {
                run.trace.cast.ordered_by = Some(by + 1);
                let value = |key: &Key| if key.keeps_together(&run.keys[by].name) { 1 } else { 0 };
                records.push(Record { values: run.keys.iter().map(value).collect(), ..Record::default() });
            }
        }
        records.iter().for_each(|record| send(&mut run, &first, record));
        if *self == JoinFault::CrashBeforePartner {
            run.execute(Command::Crash { at: run.consumer(join)?.into(), keep: None });
            run.wait(300);
            run.restart_consumers();
            run.wait(QUIET_MS);
        }
        records.iter().rev().for_each(|record| send(&mut run, &others, record));
        run.settle(QUIET_MS);
        Some(run)
    }
}
