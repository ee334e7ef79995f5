//! The small model that runs while a design is edited, and its larger sibling in the sandbox.
//!
//! A consumer in the model is about as busy as its group's busiest one is calculated to be at the peak.

use std::sync::Arc;

use super::setup::GENERATED_KEYS;
use super::{BAD, Chip, Flow, Miniature, Options, Record, Transfer};
use crate::command::{Command, Keys, MAX_BROKERS, Rate, RecordTemplate, Values};
use crate::design::Key;
use crate::design::units::{MILLION, scaled};
use crate::rules::partition_for_key::partition_for_key;
use crate::scenario::Scenario;
use crate::topology::{NodeId, System};
use crate::words::count;

/// Between two records.
pub(in crate::topology) const INTERVAL_MS: u32 = 900;
/// A smaller overload wouldn't show in so few records.
pub(in crate::topology) const OVERLOAD_MIN: u64 = MILLION * 5 / 4;
/// How long a record is shown moving between two boxes.
const TRANSFER_MS: u32 = 420;
/// The model then starts again, which bounds its memory and keeps the numbers short.
const RECORDS_MAX: usize = 99;
/// Far more often than in the workload, so that it can be seen.
const BAD_EVERY: usize = 16;
/// A key has this many values in the model, so that each has its own colour.
const VALUES: u64 = 5;
/// From this share on, a key's busiest value gets most of the model's records.
const HOT_PERCENT: u8 = 10;

impl System {
    /// Each worker's time per record, if it gets one every `interval_ms(worker)`.
    pub(in crate::topology) fn pace(&self, interval_ms: impl Fn(usize) -> u64) -> Options {
        let work_ms = (0..self.topology.workers.len()).filter_map(|worker| {
            let demand = self.demand(worker)?;
            // Commits and retries take time too.
            let retries = self.topology.meets_bad_records(NodeId::Worker(worker), &self.context);
            let most = if retries { MILLION * 7 / 10 } else { MILLION * 9 / 10 };
            let busy = match demand.lag_growth() {
                0 => demand.utilisation().min(most),
                _ => demand.utilisation().clamp(OVERLOAD_MIN, 4 * MILLION),
            };
            Some((worker, u32::try_from(scaled(interval_ms(worker), busy, MILLION)).ok()?))
        });
        Options { work_ms: work_ms.collect(), ..Options::default() }
    }

    /// One broker, and one consumer for each group, which polls a record at a time.
    pub(in crate::topology) fn small_model(&self, options: Options) -> Miniature {
        let mut topology = self.topology.scaled_down(1, 3, 1);
        for worker in &mut topology.workers {
            (worker.group.max_poll_records, worker.group.is_static, worker.retries) = (1, true, worker.retries.min(2));
            worker.group.rebalance = crate::design::Rebalance::Eager;
        }
        Miniature::new(&topology, &self.context, Options { repartitions: true, ..options })
    }

    /// The design with up to 12 brokers and light traffic, once it is running. `None` if no topic is connected.
    #[must_use]
    pub fn sandbox(&self) -> Option<Scenario> {
        const PER_SECOND: u32 = 3;
        let (first, mut topology) = (self.first_hop()?, self.topology.scaled_down(MAX_BROKERS, 3, 3));
        topology.workers.iter_mut().for_each(|it| it.group.max_poll_records = it.group.max_poll_records.min(10));
        // Few keys spread unevenly, so only a group that is meant to fall behind counts on all its consumers.
        let sharing = |worker| {
            let lagging = self.demand(worker).filter(|demand| demand.lag_growth() > 0);
            lagging.map_or(1, |_| topology.workers[worker].group.consumers)
        };
        let pace = self.pace(|worker| u64::from(sharing(worker)) * u64::from(1_000 / PER_SECOND));
        let mut run = Miniature::new(&topology, &self.context, Options { is_generated: true, ..pace });
        let hot_percent = first
            .key()
            .and_then(|key| key.hot.iter().copied().max())
            .filter(|it| u32::from(*it) * GENERATED_KEYS > 100);
        let keys = first.key().map_or(Keys::Fixed(None), |_| Keys::Random {
            count: GENERATED_KEYS,
            hot_percent: hot_percent.unwrap_or(0),
        });
        let mut senders =
            vec![(run.producer(NodeId::Source)?, PER_SECOND * 1_000, Values::Numbered { size_bytes: None })];
        if self.context.has_bad_records() {
            let producer = run.add_producer(NodeId::Source, "bad-records", first.design.producer.settings());
            senders.push((producer, 50, Values::Fixed(Some(BAD.to_owned()))));
        }
        let topic = run.topic(NodeId::Topic(topology.first_topic()?))?;
        for (producer, thousandths, values) in senders {
            let traffic = Command::Traffic {
                producer,
                rate: Rate { thousandths },
                records: RecordTemplate { keys: keys.clone(), values },
            };
            run.execute(Command::OnTopic { topic, command: Box::new(traffic) });
        }
        run.wait(2 * Miniature::JOIN_MS);
        (!run.is_refused).then(|| run.scenario())
    }
}

impl Miniature {
    /// The next record of ordinary traffic.
    pub(in crate::topology) fn next_record(&self) -> Record {
        let number = self.trace.sent.len() as u64 + 1;
        // All of a record's keys follow from this, so a finer key's value always belongs to the same coarser one.
        let entity = number * 2 % VALUES;
        let value = |key: &Key| {
            let Some(values) = key.values else { return number };
            let index = match key.hot.first() {
                Some(HOT_PERCENT..) => entity.saturating_sub(2),
                _ if key.contains.is_empty() => entity,
                _ => entity % 3,
            };
            // So few random values would often leave a partition empty.
            let partition = |value| partition_for_key(key.value(value).as_bytes(), 3).map_or(0, u64::from);
            (0..values)
                .filter(|it| partition(*it) == (partition(0) + index) % 3)
                .nth(usize::from(index >= 3))
                .unwrap_or(index % values)
        };
        let values = self.context.workload.keys.iter().map(value).collect();
        Record {
            values,
            is_bad: false,
            from_gateway: self.producer(NodeId::Gateway).is_some() && number.is_multiple_of(4),
        }
    }
}

#[derive(Clone, Debug)]
pub struct LiveModel {
    system: Arc<System>,
    run: Option<Miniature>,
    /// Since the first record. `None` until the groups have joined.
    now_ms: Option<u32>,
    /// As of the last beat.
    flow: Flow,
    /// Each with the time at which it leaves. A hop is too quick to see, so it is shown slowly after it has happened.
    moves: Vec<(u32, NodeId, NodeId, Chip)>,
}

impl LiveModel {
    #[must_use]
    pub fn new(system: Arc<System>) -> LiveModel {
        LiveModel { system, run: None, now_ms: None, flow: Flow::default(), moves: Vec::new() }
    }

    pub fn advance(&mut self, mut ms: u32) {
        const SLICE_MS: u32 = 50;
        while ms > 0 && self.system.first_hop().is_some() {
            let slice = ms.min(SLICE_MS - self.now_ms.unwrap_or(0) % SLICE_MS);
            self.step(slice);
            ms -= slice;
        }
    }

    fn step(&mut self, ms: u32) {
        let Some(run) = &mut self.run else {
            let run = self.run.insert(self.system.small_model(self.system.pace(|_| INTERVAL_MS.into())));
            return self.flow = run.trace.flow(&run.world);
        };
        let Some(now_ms) = &mut self.now_ms else {
            run.wait(Miniature::JOIN_MS);
            return self.now_ms = Some(0);
        };
        if now_ms.is_multiple_of(INTERVAL_MS) {
            let sent = run.trace.sent.len();
            if sent == RECORDS_MAX {
                return *self = LiveModel::new(Arc::clone(&self.system));
            }
            run.send(&Record { is_bad: run.context.has_bad_records() && sent % BAD_EVERY == 3, ..run.next_record() });
            // A supervisor restarts whatever has crashed.
            let consumers = run.trace.cast.consumers.clone().into_iter().filter(|_| sent.is_multiple_of(4));
            for (consumer, node) in consumers {
                if run.trace.is_down(&run.world, node) {
                    run.execute(Command::Start { at: consumer.into() });
                }
            }
        }
        run.wait(ms);
        *now_ms += ms;
        if !run.beats.is_empty() {
            self.flow = run.trace.flow(&run.world);
        }
        for (from, to, chip) in run.beats.drain(..).flat_map(|beat| beat.moves) {
            let arriving = self.moves.iter().rfind(|(_, _, at, other)| *at == from && other.number == chip.number);
            self.moves.push((arriving.map_or(*now_ms, |(start, ..)| start + TRANSFER_MS), from, to, chip));
        }
        self.moves.retain(|(start, ..)| start + TRANSFER_MS > *now_ms);
    }

    #[must_use]
    pub fn frame(&self) -> Flow {
        let (mut flow, now_ms) = (self.flow.clone(), self.now_ms.unwrap_or(0));
        flow.nodes.retain(|it| !matches!(it.node, NodeId::Source | NodeId::Gateway));
        for (start, from, to, chip) in self.moves.iter().cloned() {
            flow.withhold(to, chip.number);
            self.system.topology.outputs(to).for_each(|edge| flow.withhold(edge.to, chip.number));
            let progress = now_ms.checked_sub(start).map(|ms| ms * 1_000 / TRANSFER_MS);
            flow.transfers.extend(progress.map(|progress| Transfer { from, to, chip, progress }));
        }
        flow.caption = self.caption();
        flow.trimmed()
    }

    fn caption(&self) -> String {
        let workers = self.flow.nodes.iter().filter(|it| it.node.worker().is_some());
        let worst =
            workers.map(|it| (it.is_down, it.lanes.iter().map(|lane| lane.total).sum::<usize>(), it.node)).max();
        match (self.system.gap(), worst) {
            (Some(gap), _) => gap.says,
            (_, Some((true, _, node))) => {
                format!("A bad record keeps crashing {}.", self.system.name(node))
            }
            (_, Some((_, behind @ 3.., node))) => {
                format!("The {} group is {} behind.", self.system.name(node), count(behind, "record"))
            }
            _ => "The records are flowing.".to_owned(),
        }
    }
}
