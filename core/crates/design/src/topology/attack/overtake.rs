//! Two records that belong together take different routes to one destination, and the first is held up.

use super::Finding;
use super::fault::Fault;
use super::join::{record_with, separating_value};
use super::plan::{Plan, Task};
use super::routing::{PARTITIONS_MAX, Routing};
use super::trial::{Harm, QUIET_MS};
use crate::design::Knob;
use crate::design::attack::Failure;
use crate::topology::miniature::{Miniature, Options, SHOW};
use crate::topology::route::next_on;
use crate::topology::setting::key_setting;
use crate::topology::{Context, NodeId, Setting, Topology};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Overtake {
    /// The second record's route.
    pub second: Vec<NodeId>,
    /// The index of the key that both records share.
    pub by: usize,
    value: u64,
    /// Where the first record waits, and that topic's partitions.
    topic: NodeId,
    partitions: u16,
}

impl Plan<'_> {
    /// `None` if a record on the second route can't pass an earlier one on the first. They have the same end.
    pub(super) fn overtake(&self, [first, second]: [&[NodeId]; 2], by: usize) -> Option<Vec<Task>> {
        let topology = &self.system.topology;
        let leaves_out =
            |node: &NodeId| topology.is_selective(*node) && next_on(first, *node) != next_on(second, *node);
        // Records that start in one topic all take both routes, unless a box leaves some out.
        if first[1] == second[1] && first[1..] != second[1..] && !second.iter().any(leaves_out) {
            return None;
        }
        let mut fault = Overtake { second: second.to_vec(), by, value: 1, topic: first[1], partitions: 1 };
        let found = if first[1..] == second[1..] {
            self.two_partitions(first, &mut fault)?
        } else {
            let is_own_queue = |node: &NodeId| {
                (node.topic().is_some() || *node == NodeId::Relay) && next_on(first, *node) != next_on(second, *node)
            };
            fault.topic = first.iter().copied().find(is_own_queue)?;
            let [queue, end] = [fault.topic, *first.last()?].map(|node| self.system.name(node));
            let says = format!(
                "Records with the same {} can take two routes to {end}. While one waits in {queue}, a later one goes \
                 the other way. Kafka only keeps the order within a partition.",
                topology.keys(&self.system.context)[by].name
            );
            self.system.broken(
                Failure::Reordered,
                (topology.branch_between(first, second).unwrap_or(fault.topic), None),
                says,
            )
        };
        let has_reader = next_on(first, fault.topic).and_then(NodeId::worker).is_some();
        let trial =
            has_reader.then(|| Task::trial(first, Fault::Overtake(fault), &[Harm::Reordered], Some(found.clone())));
        Some(trial.into_iter().chain([found.pinned(*first.last()?, "a record is overtaken").into()]).collect())
    }

    /// For two sources that write to one topic. Gives the fault a value that they disagree about.
    fn two_partitions(&self, first: &[NodeId], fault: &mut Overtake) -> Option<Finding> {
        let (system, topology) = (self.system, &self.system.topology);
        let [one, other] = [first, &fault.second].map(|route| self.side(&topology.along(&[route]), fault.topic));
        let sides = [one?, other?];
        fault.partitions = sides[0].routing.partitions.min(PARTITIONS_MAX);
        let routings = sides.each_ref().map(|it| Routing { partitions: fault.partitions, ..it.routing.clone() });
        fault.value =
            separating_value(routings.each_ref(), &topology.keys(&system.context)).filter(|_| fault.partitions > 1)?;
        let [one, other, topic] = [first[0], fault.second[0], fault.topic].map(|node| system.name(node));
        let (failure, (node, setting), why) = if routings[0].key == routings[1].key {
            let writer = sides.iter().find(|it| it.routing.uses_crc)?.writer;
            let why = "Java hashes a key with murmur2 and librdkafka with CRC-32";
            (Failure::Scattered, (writer, Setting::Knob(Knob::Partitioner)), why)
        } else {
            (Failure::WrongKey, key_setting(sides[1].owner), "The sources have different keys")
        };
        let says = format!(
            "{why}, so {one} and {other} send related records to different partitions of {topic}. A later record can \
             be read first."
        );
        Some(system.broken(failure, (node, Some(setting)), says))
    }
}

impl Overtake {
    pub(super) fn play(&self, first: &[NodeId], mut topology: Topology, context: &Context) -> Option<Miniature> {
        let reader = next_on(first, self.topic)?;
        topology.topics[self.topic.topic()?].partitions = self.partitions;
        let mut run = Miniature::new(&topology, context, Options { late: reader.worker(), ..Options::default() });
        let record = record_with(&run.keys, self.value, false);
        run.trace.cast.ordered_by = Some(self.by + 1);
        run.wait(Miniature::JOIN_MS);
        run.mark(SHOW);
        run.mark(format!("These records are both for {}.", run.keys[self.by].value(record.values[self.by])));
        for route in [first, &self.second] {
            run.steer(route);
            run.send_from(route[0], &record);
            run.settle(QUIET_MS);
        }
        let [group, topic] = [reader, self.topic].map(|node| topology.identifier(node));
        run.mark(format!("The {group} group is behind on the partition of {topic} that has #1."));
        for (number, route) in [(2, &self.second[..]), (1, first)] {
            let Some(&[input, _]) = route.windows(2).find(|pair| pair[1] == reader) else { continue };
            let has_it = run.lanes(input).iter().position(|lane| lane.records.iter().any(|it| it.number == number))?;
            run.steer(route);
            run.start_reader(reader.worker()?, input, None, has_it.try_into().ok());
            run.settle(QUIET_MS);
        }
        Some(run)
    }
}
