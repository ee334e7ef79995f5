//! A group under its peak load in slow motion, with whatever really holds it up.

use crate::design::Partitioner;
use crate::design::attack::order::VALUES_TRIED;
use crate::design::units::{MILLION, scaled, time};
use crate::rules::partition_for_key::partition_for_key;
use crate::topology::miniature::{INTERVAL_MS, Miniature, Options, Record};
use crate::topology::{Context, NodeId, System, Topology};

const MEMBERS_MAX: usize = 3;
/// Far more often than in the workload.
const FAIL_EVERY: usize = 4;
/// How busy a consumer is in the run if it falls behind, and at most if it doesn't.
const OVERLOADED: u64 = 2 * MILLION;
const COPING: u64 = MILLION * 6 / 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Overload {
    pub worker: usize,
    pub cause: Cause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    Traffic,
    /// With this and the next, it would keep up if no record failed.
    BadRecords,
    Service,
}

/// An overload that is being played.
pub(super) struct SlowMotion {
    pub run: Miniature,
    pub interval_ms: u32,
    pub caption: String,
    pub scale: String,
    overload: Overload,
    /// The partition of each record in turn.
    pattern: Vec<u32>,
    /// The index of the key that picks it, and how many partitions there are.
    key: Option<(usize, u32)>,
    sent: usize,
}

impl Topology {
    /// The load is calculated for joins that work, so those that lead to this worker get one key on both sides.
    fn match_keys_before(&mut self, worker: NodeId, context: &Context) {
        let joins = self.ancestors(worker).into_iter().filter(|it| *it != worker && self.is_join(*it));
        let owners_of =
            |join| Vec::from_iter(self.inputs(join).filter_map(NodeId::topic).flat_map(|it| self.key_owners(it)));
        let owners: Vec<_> = joins.flat_map(owners_of).collect();
        let keys = owners.iter().filter_map(|it| self.key_of(*it, context)).chain(self.keys(context));
        // A key that repeats gives two results for each pair.
        let key = keys.min_by_key(|it| it.values.is_some()).map(|it| it.name);
        for owner in owners {
            self.producer_mut(owner).into_iter().for_each(|it| it.key.clone_from(&key));
        }
    }
}

impl Overload {
    pub(super) fn is_held_up(self) -> bool {
        self.cause != Cause::Traffic
    }

    /// From a source to the worker's output: with the bad records that hold it up, or else through its busiest input.
    /// `None` if it only reads dead letters.
    pub(super) fn route(self, system: &System) -> Option<Vec<NodeId>> {
        let (topology, node) = (&system.topology, NodeId::Worker(self.worker));
        let routes = topology.routes(node)?.into_iter().rev().filter(|it| topology.gives_up_at(it).is_none());
        let weight = |route: &Vec<NodeId>| {
            let has_bad =
                self.cause == Cause::BadRecords && topology.along(&[route]).meets_bad_records(node, &system.context);
            (has_bad, route[route.len() - 2].topic().and_then(|it| system.hop(it)).map(|it| it.peak))
        };
        Some([routes.max_by_key(weight)?, vec![topology.output(node)?]].concat())
    }

    pub(super) fn start(self, system: &System) -> Option<SlowMotion> {
        let (node, load) = (NodeId::Worker(self.worker), system.group_load(self.worker)?);
        let route = self.route(system)?;
        let (input, mut topology) =
            (route[route.len() - 3], system.topology.without_state().along(&[&route]).scaled_down(1, 1, 1));
        topology.sources.iter_mut().for_each(|it| it.producer.partitioner = Partitioner::Murmur2);
        topology.match_keys_before(node, &system.context);
        let active: Vec<_> = load.members.iter().filter(|it| it.0 > 0).collect();
        let members = if self.is_held_up() { 1 } else { load.members.len().min(MEMBERS_MAX) };
        let has_idle = active.len() < load.members.len() && members > 1;
        let partitions = active.len().min(members - usize::from(has_idle)).max(1) as u16;
        for topic in Vec::from_iter(topology.inputs(node).filter_map(NodeId::topic)) {
            topology.topics[topic].partitions = partitions;
        }
        topology.align_joins_before(node);
        topology.workers[self.worker].group.consumers = members as u16;
        let name = topology.hop(input.topic()?).producer.key;
        let key = topology.keys(&system.context).iter().position(|it| Some(&it.name) == name.as_ref());
        let is_skewed = key.is_some() && load.falls_behind() && active.last().is_some_and(|it| **it <= load.speed);
        let pattern = match partitions {
            2 if is_skewed => vec![0, 0, 0, 1],
            3 if is_skewed => vec![0, 0, 1, 0, 0, 2],
            _ => (0..partitions.into()).collect(),
        };
        let busy = if load.falls_behind() && !self.is_held_up() { OVERLOADED } else { COPING };
        let interval_ms = if self.is_held_up() { INTERVAL_MS / 2 } else { INTERVAL_MS };
        let arrivals = pattern.iter().filter(|it| **it == 0).count() * topology.inputs(node).count();
        let work_ms = scaled(u64::from(interval_ms) * pattern.len() as u64, busy, MILLION * arrivals as u64);
        let (fail_one_in, work) =
            ((self.cause == Cause::Service).then_some(FAIL_EVERY as u32), [(self.worker, work_ms.try_into().ok()?)]);
        let mut run = system.slow_motion(topology, Options { work_ms: work.into(), fail_one_in, ..Options::default() });
        run.trace.cast.shows_members = Some(node);
        run.wait(Miniature::JOIN_MS);
        let (name, work) = (system.name(node), time(work_ms));
        let caption = match (is_skewed && partitions > 1, has_idle) {
            (true, _) => {
                format!("One consumer in {name} gets most of the records, and the others can't take any off it.")
            }
            (_, true) => format!("Each partition has one reader, so the other consumers in {name} can't help."),
            _ if members > 1 => format!(
                "In slow motion: {members} consumers in {name} share a record every {interval_ms} ms, and each takes \
                 {work}."
            ),
            _ => format!("In slow motion: a record arrives every {interval_ms} ms, and each takes {work} in {name}."),
        };
        let scale = match self.is_held_up() {
            true => format!("Scaled down: one consumer, and one record in {FAIL_EVERY} fails."),
            false => format!("Scaled down: up to {MEMBERS_MAX} consumers. One that falls behind is shown at 200%."),
        };
        let key = key.map(|index| (index, partitions.into()));
        Some(SlowMotion { run, interval_ms, caption, scale, overload: self, pattern, key, sent: 0 })
    }
}

impl SlowMotion {
    /// Sends the next record, and plays until the one after it is due.
    pub(super) fn advance(&mut self) {
        let (run, is_failing) = (&mut self.run, self.overload.is_held_up() && self.sent % FAIL_EVERY == 1);
        let is_bad = is_failing && self.overload.cause == Cause::BadRecords;
        let mut record = Record { is_bad, from_gateway: false, ..run.next_record() };
        if let Some((index, partitions)) = self.key.filter(|(_, partitions)| *partitions > 1) {
            let key = &run.keys[index];
            let home = |value| partition_for_key(key.value(value).as_bytes(), partitions).unwrap_or(0);
            let wanted = (home(0) + self.pattern[self.sent % self.pattern.len()]) % partitions;
            let mut values = (0..key.values.unwrap_or(u64::MAX).min(VALUES_TRIED)).filter(|it| home(*it) == wanted);
            // A key that never repeats needs a new value each time.
            record.values[index] = values.nth(if key.values.is_some() { 0 } else { self.sent }).unwrap_or(0);
        }
        run.send(&record);
        run.wait(self.interval_ms);
        if is_failing {
            run.restart_consumers();
        }
        self.sent += 1;
    }
}
