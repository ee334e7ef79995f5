//! The small model that runs while a design is edited, and its larger sibling in the sandbox.
//!
//! A consumer in the model is about as busy as its group's busiest one is calculated to be at the peak.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::operators::{GENERATED_KEYS, WINDOW_MS};
use super::{BAD, Chip, Flow, Miniature, Options, Record, Transfer};
use crate::application::HandlerSettings;
use crate::command::{Command, Keys, MAX_BROKERS, Rate, RecordTemplate, Values};
use crate::design::Key;
use crate::design::units::{MILLION, scaled, time};
use crate::rules::partition_for_key::partition_for_key;
use crate::scenario::Scenario;
use crate::topology::{Edge, NodeId, Parameter, System, Topology};
use crate::words::count;

/// Between two records.
pub(in crate::topology) const INTERVAL_MS: u32 = 900;
/// A smaller overload wouldn't show in so few records.
const OVERLOAD_MIN: u64 = MILLION * 5 / 4;
/// How long a record is shown moving between two boxes.
const TRANSFER_MS: u32 = 420;
/// The model then starts again, which bounds its memory and keeps the numbers short.
const RECORDS_MAX: usize = 99;
/// Far more often than in the workload, so that it can be seen.
const BAD_EVERY: u64 = 16;
const FAIL_ONE_IN: u32 = 8;
/// The delay of a retry topic in the model.
const RETRY_DELAY_MS: u32 = 2_500;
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
            let retries = self.topology.meets_failures(NodeId::Worker(worker), &self.context);
            let most = if retries { MILLION * 7 / 10 } else { MILLION * 9 / 10 };
            let busy = match demand.lag_growth().0 {
                0 => demand.utilisation().min(most),
                _ => demand.utilisation().clamp(OVERLOAD_MIN, 4 * MILLION),
            };
            // Every source sends at once.
            let percent: u64 = self.hops_read_by(worker).map(|(it, _)| self.percent_arriving(NodeId::Topic(it))).sum();
            let percent = if percent == 0 { 100 } else { percent };
            Some((worker, u32::try_from(scaled(interval_ms(worker), busy, MILLION / 100 * percent)).ok()?))
        });
        Options { work_ms: work_ms.collect(), ..Options::default() }
    }

    /// How many records reach a topic when every source sends a hundred.
    fn percent_arriving(&self, topic: NodeId) -> u64 {
        let routes = self.topology.routes(topic).unwrap_or_default().into_iter();
        let is_partner =
            |pair: &[NodeId]| self.topology.is_join(pair[1]) && self.topology.input(pair[1]) != Some(pair[0]);
        let passed = |percent: u64, pair: &[NodeId]| {
            percent * self.topology.percent_along(Edge::records(pair[0], pair[1]), &self.context) / 100
        };
        let good = routes.filter(|it| self.topology.gives_up_at(it).is_none() && !it.windows(2).any(is_partner));
        good.map(|route| route.windows(2).fold(100, passed)).sum()
    }

    /// One broker, and one consumer for each group.
    pub(in crate::topology) fn small_model(&self, options: Options) -> Miniature {
        self.slow_motion(self.topology.scaled_down(1, 3, 1), options)
    }

    /// Its consumers poll a record at a time. A failure lasts seconds, but ends the way that it does in the design.
    pub(in crate::topology) fn slow_motion(&self, mut topology: Topology, options: Options) -> Miniature {
        let mut failure_ms = BTreeMap::new();
        topology.shorten_windows();
        for (index, worker) in topology.workers.iter_mut().enumerate() {
            (worker.group.max_poll_records, worker.group.is_static, worker.retries) = (1, true, worker.retries.min(2));
            worker.group.rebalance = crate::design::Rebalance::Eager;
            let Some(mode) = self.topology.failure_modes(NodeId::Worker(index), &self.context).pop() else { continue };
            let retrying_ms = worker.retries * HandlerSettings::default().retry_backoff_ms;
            let attempt_ms = options.work_ms.get(&index).copied().unwrap_or(0) + 100;
            let fail_ms = match mode.deferrals as u32 {
                0 if !mode.is_given_up => retrying_ms.saturating_sub(500).max(1),
                _ if !mode.is_given_up => retrying_ms + 2 * attempt_ms + 500,
                deferrals => retrying_ms + deferrals * (RETRY_DELAY_MS + attempt_ms) + 4_000,
            };
            failure_ms.insert(index, (fail_ms, RETRY_DELAY_MS));
        }
        Miniature::new(&topology, &self.context, Options { repartitions: true, failure_ms, ..options })
    }

    /// The design with up to 12 brokers and light traffic, once it is running. `None` if no topic is connected.
    #[must_use]
    pub fn sandbox(&self) -> Option<Scenario> {
        const PER_SECOND: u32 = 3;
        let mut topology = self.first_hop().map(|_| self.topology.scaled_down(MAX_BROKERS, 3, 3))?;
        topology.shorten_windows();
        topology.workers.iter_mut().for_each(|it| it.group.max_poll_records = it.group.max_poll_records.min(10));
        // Few keys spread unevenly, so only a group that is meant to fall behind counts on all its consumers.
        let sharing = |worker| {
            let lagging = self.demand(worker).filter(|demand| demand.falls_behind());
            lagging.map_or(1, |_| topology.workers[worker].group.consumers)
        };
        let pace = self.pace(|worker| u64::from(sharing(worker)) * u64::from(1_000 / PER_SECOND));
        let options = Options { is_generated: true, fail_one_in: Some(50), ..pace };
        let mut run = Miniature::new(&topology, &self.context, options);
        for source in run.sources() {
            let key = topology.key_of(source, &self.context);
            let hot = key.as_ref().and_then(|key| key.hot.iter().copied().max());
            let hot_percent = hot.filter(|it| u32::from(*it) * GENERATED_KEYS > 100).unwrap_or(0);
            let keys = key.map_or(Keys::Fixed(None), |_| Keys::Random { count: GENERATED_KEYS, hot_percent });
            let (entry, values) = (topology.entry(source)?, Values::Numbered { size_bytes: None });
            let mut senders = vec![(run.producer(source)?, PER_SECOND * 1_000, values)];
            if topology.parameter(source, Parameter::BadOneIn, &self.context) > 0 {
                let producer = run.add_producer(source, "bad-records", topology.writer(entry.from).settings());
                senders.push((producer, 50, Values::Fixed(Some(BAD.to_owned()))));
            }
            for (producer, thousandths, values) in senders {
                let records = RecordTemplate { keys: keys.clone(), values };
                let command = Box::new(Command::Traffic { producer, rate: Rate { thousandths }, records });
                run.execute(Command::OnTopic { topic: run.topic(entry.to)?, command });
            }
        }
        run.wait(2 * Miniature::JOIN_MS);
        (!run.is_refused).then(|| run.scenario())
    }
}

impl Miniature {
    /// The next record of ordinary traffic.
    pub(in crate::topology) fn next_record(&mut self) -> Record {
        self.rounds += 1;
        let number = self.rounds;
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
            (0..values.min(100))
                .filter(|it| partition(*it) == (partition(0) + index) % 3)
                .nth(usize::from(index >= 3))
                .unwrap_or(index % values)
        };
        let values = self.keys.iter().map(value).collect();
        Record {
            values,
            from_gateway: self.producer(NodeId::Gateway).is_some() && number.is_multiple_of(4),
            ..Record::default()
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
            let options = Options { fail_one_in: Some(FAIL_ONE_IN), ..self.system.pace(|_| INTERVAL_MS.into()) };
            let run = self.run.insert(self.system.small_model(options));
            return self.flow = run.trace.flow(&run.world);
        };
        let Some(now_ms) = &mut self.now_ms else {
            run.wait(Miniature::JOIN_MS);
            return self.now_ms = Some(0);
        };
        if now_ms.is_multiple_of(INTERVAL_MS) {
            if run.records + run.sources().len() > RECORDS_MAX {
                return *self = LiveModel::new(Arc::clone(&self.system));
            }
            let record = Record { is_bad: run.rounds % BAD_EVERY == 3, ..run.next_record() };
            run.send(&record);
            if run.rounds % 4 == 1 {
                run.restart_consumers();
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
        flow.nodes.retain(|it| !matches!(it.node, NodeId::Source(_) | NodeId::Gateway));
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
        let topology = &self.system.topology;
        let workers = self.flow.nodes.iter().filter(|it| it.node.worker().is_some());
        let worst =
            workers.map(|it| (it.is_down, it.lanes.iter().map(|lane| lane.total).sum::<usize>(), it.node)).max();
        let mut joins = self.flow.nodes.iter().filter(|it| !topology.is_lookup(it.node));
        match (self.system.gap(), worst) {
            (Some(gap), _) => gap.says,
            (_, Some((true, _, node))) => {
                format!("A record that fails keeps crashing {}.", self.system.name(node))
            }
            (_, Some((_, behind @ 3.., node))) => {
                format!("The {} group is {} behind.", self.system.name(node), count(behind, "record"))
            }
            _ if let Some(join) = joins.find(|it| it.unmatched.iter().any(|lane| lane.total > 2)) => {
                format!("Records are waiting for their partners in {}.", self.system.name(join.node))
            }
            _ if let Some(node) = topology.node_ids().find(|it| self.system.skips_every_record(*it)) => {
                format!("The records have no key, so {} skips them all.", self.system.name(node))
            }
            _ if let Some(join) = topology.node_ids().find(|it| self.system.matches_nothing(*it)) => {
                format!("The two topics have different keys, so nothing matches in {}.", self.system.name(join))
            }
            _ if topology.node_ids().any(|it| topology.windows(it, &self.system.context).is_some()) => {
                format!("The records are flowing. In this small model, a window lasts {}.", time(WINDOW_MS))
            }
            _ => "The records are flowing.".to_owned(),
        }
    }
}
