//! One route in miniature, one fault, and what its destination ends up with.

use super::count::CountFault;
use super::fault::Fault;
use super::join::JoinFault;
use super::redrive::Redrive;
use crate::design::{Cluster, Group, Partitioner, Producer, Topic};
use crate::summary::lineage::Arrivals;
use crate::topology::feature::Tiering;
use crate::topology::miniature::{Miniature, Options, Record, SHOW};
use crate::topology::{Chip, Context, EdgeKind, Mark, NodeId, Parameter, System, Topology};

/// Longer than any pause in a run without failing records.
pub(super) const QUIET_MS: u32 = 700;
const CACHED_MAX: usize = 1_000;
/// Longer than any retry topic's delay. Whether the design's own is long enough is calculated.
const POLL_INTERVAL_MS: u32 = 900_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Trial {
    /// From a source to where the records should end up.
    pub route: Vec<NodeId>,
    pub fault: Fault,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Harm {
    Missing,
    Duplicated,
    Reordered,
}

#[derive(Clone, Debug)]
pub(super) struct TrialResult {
    /// Each with a record's number.
    pub harms: Vec<(Harm, u32)>,
    pub events: usize,
    /// A record that no fault touched is missing, so the fault isn't to blame.
    pub is_blocked: bool,
}

/// Most settings make no difference to a trial, and several promises use the same ones.
#[derive(Debug, Default)]
pub(super) struct TrialCache(Vec<((Trial, Topology, Context), TrialResult)>);

impl TrialCache {
    /// `None` if the engine can't play it.
    pub(super) fn play(&mut self, system: &System, trial: &Trial) -> Option<TrialResult> {
        let key = (trial.clone(), trial.topology(system), system.context.clone());
        if let Some((_, result)) = self.0.iter().find(|(known, _)| *known == key) {
            return Some(result.clone());
        }
        let result = trial.play(system).map(|run| trial.result(&run));
        self.0.drain(..self.0.len().saturating_sub(CACHED_MAX));
        self.0.extend(result.clone().map(|result| (key, result)));
        result
    }
}

impl Trial {
    pub(super) fn end(&self) -> NodeId {
        self.route[self.route.len() - 1]
    }

    /// Where a harm to this record shows, and the harm in a few words.
    pub(super) fn describe(&self, topology: &Topology, harm: Harm, record: &str) -> (NodeId, String) {
        let aggregate = self.route.iter().nth_back(1).filter(|node| topology.is_aggregate(**node));
        let counter = aggregate.map_or("", |node| topology.identifier(*node));
        match (harm, &self.fault) {
            (_, Fault::Count(_, CountFault::Pair { .. })) => (self.end(), format!("{record} misses its key's total")),
            (_, Fault::Count(_, CountFault::Late { .. })) => {
                (self.end(), format!("{counter} dropped {record} as late"))
            }
            (_, Fault::Count(_, CountFault::Updates)) => (self.end(), format!("the sum in {counter} is too high")),
            (Harm::Missing, Fault::Join(join, _)) if topology.is_lookup(*join) => {
                (*join, format!("{record} finds no row"))
            }
            (Harm::Duplicated, _) if aggregate.is_some() => (self.end(), format!("{counter} counted {record} twice")),
            (Harm::Missing, Fault::Join(join, _)) => (*join, format!("{record} never meets its partner")),
            (Harm::Missing, _) => (self.end(), format!("{record} never arrives")),
            (Harm::Duplicated, _) => (self.end(), format!("{record} arrives twice")),
            (Harm::Reordered, _) => (self.end(), format!("{record} is overtaken")),
        }
    }

    /// The records that should arrive. A join's results stand for those of its first input.
    pub(super) fn expected<'a>(&self, topology: &Topology, sent: &'a [(NodeId, Chip)]) -> Vec<&'a Chip> {
        let source = topology.route(self.end())[0];
        let is_from_there = |node: NodeId| node == source || (node, source) == (NodeId::Gateway, NodeId::SOURCE);
        sent.iter()
            .filter(|(node, _)| is_from_there(*node) || matches!(self.fault, Fault::Overtake(_)))
            .map(|(_, chip)| chip)
            .collect()
    }

    fn result(&self, run: &Miniature) -> TrialResult {
        let harms = self.harms(run);
        let first = self.expected(&run.topology, &run.trace.sent).first().map(|chip| (Harm::Missing, chip.number));
        let is_blocked = match self.fault {
            Fault::Join(_, JoinFault::Pair { .. }) | Fault::Count(..) => !harms.is_empty(),
            Fault::Join(..) | Fault::Scatter(_) => false,
            _ => first.is_some_and(|it| harms.contains(&it)),
        };
        TrialResult { harms, events: run.events, is_blocked }
    }

    /// A record is safe if it has arrived. A bad one may also be in a dead-letter topic. Good records come first.
    fn harms(&self, run: &Miniature) -> Vec<(Harm, u32)> {
        if let Fault::Count(count, ref fault) = self.fault {
            return Vec::from_iter(fault.harm(&run.totals(count)).zip(run.trace.sent.last().map(|(_, it)| it.number)));
        }
        let records = |node| run.lanes(node).into_iter().flat_map(|lane| lane.records);
        let arrivals = |nodes: Vec<NodeId>| {
            let mut kept = Arrivals::default();
            nodes
                .into_iter()
                .flat_map(records)
                .filter(|it| it.mark != Mark::Aborted)
                .for_each(|it| _ = kept.push(it.number));
            kept
        };
        let dead_letters = self.route.iter().filter_map(|node| run.topology.dead_letters(*node));
        let [arrived, parked] =
            [vec![self.end()], dead_letters.filter(|it| !self.route.contains(it)).collect()].map(arrivals);
        let mut missing = self.expected(&run.topology, &run.trace.sent);
        missing.retain(|it| arrived.is_missing(it.number) && (it.mark != Mark::Bad || parked.is_missing(it.number)));
        missing.sort_by_key(|chip| chip.mark == Mark::Bad);
        let marked = records(self.end()).filter_map(|chip| match chip.mark {
            Mark::Duplicate => Some((Harm::Duplicated, chip.number)),
            Mark::Late => Some((Harm::Reordered, chip.number)),
            _ => None,
        });
        missing.into_iter().map(|chip| (Harm::Missing, chip.number)).chain(marked).collect()
    }

    /// Only the route, with one of everything, and defaults for the settings that can't change what arrives. Static
    /// members save waiting for a session to expire.
    fn topology(&self, system: &System) -> Topology {
        let second = match &self.fault {
            Fault::SecondRoute(second) | Fault::Count(_, CountFault::Pair { second, .. }) => &second[..],
            Fault::Join(_, JoinFault::Pair { row, .. }) => row,
            Fault::Overtake(overtake) => &overtake.second,
            Fault::Redrive(redrive) => &redrive.route,
            _ => &[],
        };
        let redrives = match self.fault {
            Fault::ServiceFailure { worker, by: None } => system.topology.redrives(&self.route, NodeId::Worker(worker)),
            _ => Vec::new(),
        };
        let routes: Vec<_> = [&self.route, second].into_iter().chain(redrives.iter().map(Vec::as_slice)).collect();
        let mut small = match self.fault.ordered_by().is_some() || matches!(self.fault, Fault::Scatter(_)) {
            true => system.topology.without_state().along(&routes),
            false => system.topology.along(&routes),
        };
        small.pass_every_record();
        let is_timed =
            matches!(self.fault, Fault::ServiceFailure { .. } | Fault::Redrive(Redrive { is_bad: false, .. }));
        let retries_max = match self.fault {
            _ if is_timed => u32::MAX,
            Fault::BadRecord => 2,
            _ => 0,
        };
        small.edges.retain(|edge| edge.kind != EdgeKind::Retries || retries_max > 0);
        let Producer { linger_ms, compression, .. } = Producer::default();
        for node in system.topology.source_ids() {
            // Only a join, a count and a second source can tell one hash from another.
            let is_java = system.topology.is_librdkafka(node, &system.context)
                && !matches!(self.fault, Fault::Join(..) | Fault::Count(..) | Fault::Overtake(_));
            let Some(producer) = small.producer_mut(node) else { continue };
            let partitioner = if is_java { Partitioner::Murmur2 } else { producer.partitioner };
            *producer = Producer { linger_ms, compression, partitioner, ..producer.clone() };
        }
        small.cluster = Cluster { brokers: Cluster::spread(1, 1), ..Cluster::default() };
        small.topics.iter_mut().for_each(|it| *it = Topic { name: it.name.clone(), ..Topic::default() });
        small.tiering.fill(Tiering::default());
        (small.follower_reads, small.promises) = (false, None);
        small.positions.clear();
        small.parameters.retain(|(_, it), _| {
            !matches!(it, Parameter::Peak | Parameter::Rate | Parameter::RecordBytes | Parameter::Work)
        });
        // A bad record fails however long it waits.
        for edge in small.edges.clone().into_iter().filter(|it| it.kind == EdgeKind::Retries && !is_timed) {
            small.parameters.insert((edge.to, Parameter::RetryDelay), (QUIET_MS / 2).into());
        }
        for worker in &mut small.workers {
            let (commit, default) = (worker.group.commit, Group::named(&worker.group.name));
            let max_poll_interval_ms = if is_timed { POLL_INTERVAL_MS } else { default.max_poll_interval_ms };
            worker.group = Group { commit, is_static: true, max_poll_interval_ms, ..default };
            worker.producer = Producer { linger_ms, compression, ..worker.producer.clone() };
            worker.retries = worker.retries.min(retries_max);
        }
        small
    }

    pub(super) fn play(&self, system: &System) -> Option<Miniature> {
        let (topology, context) = (self.topology(system), &system.context);
        let run = match &self.fault {
            Fault::Scatter(scatter) => scatter.play(&topology, context)?,
            Fault::Overtake(overtake) => overtake.play(&self.route, topology, context)?,
            Fault::Join(join, fault) => fault.play(*join, topology, context)?,
            Fault::Count(count, fault) => fault.play(self, *count, topology, context)?,
            _ => {
                let mut run = Miniature::new(&topology, context, self.options(&topology, context).unwrap_or_default());
                run.wait(Miniature::JOIN_MS);
                run.trace.cast.ordered_by = self.fault.ordered_by().map(|key| key + 1);
                // One record goes through first. It shows what is normal, and gives the broker a sequence number.
                self.send(&mut run);
                run.wait(QUIET_MS);
                run.mark(SHOW);
                self.inject(&mut run)?;
                run.settle(QUIET_MS);
                run
            }
        };
        (!run.is_refused).then_some(run)
    }

    /// A record can only be overtaken if it arrives, so in a run about order its service recovers in time for the last
    /// attempt from the retry topic. A restart can delay that attempt by as much as any failure lasts.
    fn options(&self, topology: &Topology, context: &Context) -> Option<Options> {
        if let Fault::Redrive(Redrive { reader, .. }) = self.fault {
            return Some(Options { late: Some(reader), ..Options::default() });
        }
        // On a route of dead letters that aren't bad records, only the first call for each record fails.
        if topology.gives_up_at(&self.route).is_some_and(|worker| !topology.meets_bad_records(worker, context)) {
            let failure_ms = (0..topology.workers.len()).map(|worker| (worker, (0, QUIET_MS / 2))).collect();
            return Some(Options { fail_one_in: Some(1), failure_ms, ..Options::default() });
        }
        let Fault::ServiceFailure { worker, by: Some(_) } = self.fault else { return None };
        let mode = topology.failure_modes(NodeId::Worker(worker), context).pop().filter(|it| it.is_given_up)?;
        let delay_ms = mode.deferred_ms.checked_div(mode.deferrals)?.try_into().ok()?;
        let fail_ms = (mode.retrying_ms + mode.deferred_ms).try_into().ok()?;
        Some(Options { failure_ms: [(worker, (fail_ms, delay_ms))].into(), ..Options::default() })
    }

    pub(super) fn send(&self, run: &mut Miniature) {
        let record = if self.fault.ordered_by().is_some() { Record::default() } else { run.next_record() };
        let is_bad =
            run.topology.gives_up_at(&self.route).is_some_and(|it| run.topology.meets_bad_records(it, &run.context));
        run.send_along(&self.route, &Record { is_bad, from_gateway: false, ..record });
    }
}

impl Miniature {
    /// The route's source sends a record, once any joins on the way have its partners.
    pub(super) fn send_along(&mut self, route: &[NodeId], record: &Record) {
        let pruned = self.topology.along(&[route]);
        for partner in self.sources().into_iter().filter(|it| *it != route[0] && pruned.entry(*it).is_some()) {
            self.send_from(partner, &Record { values: record.values.clone(), ..Record::default() });
            self.wait(QUIET_MS);
        }
        self.send_from(route[0], record);
    }
}
