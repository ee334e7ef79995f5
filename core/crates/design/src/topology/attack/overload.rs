//! A group under its peak load in slow motion, with whatever really holds it up.

use crate::design::Partitioner;
use crate::design::attack::order::VALUES_TRIED;
use crate::design::units::{MILLION, scaled, time};
use crate::rules::partition_for_key::partition_for_key;
use crate::topology::miniature::{INTERVAL_MS, Miniature, Options, Record};
use crate::topology::{NodeId, System};

const MEMBERS_MAX: usize = 3;
/// Far more often than in the workload.
const FAIL_EVERY: usize = 4;
/// How busy a consumer is in the run if it falls behind, and at most if it doesn't.
const OVERLOADED: u64 = 2 * MILLION;
const COPING: u64 = MILLION * 6 / 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Overload {
    pub worker: usize,
    /// It would keep up if no record failed.
    pub is_held_up: bool,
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

impl Overload {
    pub(super) fn start(self, system: &System) -> Option<SlowMotion> {
        let (node, load) = (NodeId::Worker(self.worker), system.group_load(self.worker)?);
        let heaviest = system
            .topology
            .inputs(node)
            .max_by_key(|it| it.topic().and_then(|it| system.hop(it)).map(|it| it.workload.peak_rate()))?;
        let mut routes = system.topology.routes(heaviest)?.into_iter();
        let route =
            [routes.find(|it| system.topology.gives_up_at(it).is_none())?, vec![node, system.topology.output(node)?]]
                .concat();
        let mut topology = system.topology.along(&[&route]).scaled_down(1, 1, 1);
        topology.sources.iter_mut().for_each(|it| it.producer.partitioner = Partitioner::Murmur2);
        let active: Vec<_> = load.members.iter().filter(|it| **it > 0).collect();
        let members = if self.is_held_up { 1 } else { load.members.len().min(MEMBERS_MAX) };
        let has_idle = active.len() < load.members.len() && members > 1;
        let partitions = active.len().min(members - usize::from(has_idle)).max(1) as u16;
        for topic in Vec::from_iter(topology.inputs(node).filter_map(NodeId::topic)) {
            topology.topics[topic].partitions = partitions;
        }
        topology.workers[self.worker].group.consumers = members as u16;
        let name = topology.hop(heaviest.topic()?).producer.key;
        let key = topology.keys(&system.context).iter().position(|it| Some(&it.name) == name.as_ref());
        let is_skewed = key.is_some() && load.lag_growth() > 0 && active.last().is_some_and(|it| **it <= load.speed);
        let pattern = match partitions {
            2 if is_skewed => vec![0, 0, 0, 1],
            3 if is_skewed => vec![0, 0, 1, 0, 0, 2],
            _ => (0..partitions.into()).collect(),
        };
        let busy = if load.lag_growth() > 0 && !self.is_held_up { OVERLOADED } else { COPING };
        let interval_ms = if self.is_held_up { INTERVAL_MS / 2 } else { INTERVAL_MS };
        let arrivals = pattern.iter().filter(|it| **it == 0).count() * topology.inputs(node).count();
        let work_ms = scaled(u64::from(interval_ms) * pattern.len() as u64, busy, MILLION * arrivals as u64);
        let (fail_one_in, work) =
            (self.is_held_up.then_some(FAIL_EVERY as u32), [(self.worker, work_ms.try_into().ok()?)]);
        let mut run = system.slow_motion(topology, Options { work_ms: work.into(), fail_one_in, ..Options::default() });
        run.trace.cast.shows_members = Some(node);
        run.wait(Miniature::JOIN_MS);
        let (name, work) = (system.name(node), time(work_ms));
        let caption = match (is_skewed && partitions > 1, has_idle) {
            (true, _) => {
                format!("One consumer in {name} gets most of the records, and the others can't take any off it.")
            }
            (_, true) => format!("Each partition has one reader, so the other consumers in {name} can't help."),
            _ => format!("In slow motion: a record arrives every {interval_ms} ms, and each takes {work} in {name}."),
        };
        let scale = match self.is_held_up {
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
        let (run, is_failing) = (&mut self.run, self.overload.is_held_up && self.sent % FAIL_EVERY == 1);
        let mut record = Record { is_bad: is_failing, from_gateway: false, ..run.next_record() };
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
