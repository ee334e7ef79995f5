//! What has to be tried for each kind of promise.

use super::Finding;
use super::fault::Fault;
use super::finding::{HopRun, Run};
use super::join::JoinFault;
use super::trial::{Harm, Trial, TrialResult};
use crate::application::WriteMode;
use crate::command::Acks;
use crate::design::Outage;
use crate::design::attack::{self as hop, Failure, aging, capacity};
use crate::design::units::{dollars, time};
use crate::design::{Check, Commit, Hop, Knob, Outcome, Part, Verdict};
use crate::topology::Parameter;
use crate::topology::route::ROUTES_MAX;
use crate::topology::{NodeId, NodeKind, Setting, System};

#[derive(Debug)]
pub(super) enum Task {
    Known(Box<Finding>),
    Hop(Box<HopTask>),
    /// The search for a zombie that gets past a transaction.
    Transactions,
    Trial(Box<TrialTask>),
}

#[derive(Debug)]
pub(super) struct HopTask {
    topic: usize,
    writer: NodeId,
    /// The one group that `sizing` has.
    reader: Option<usize>,
    sizing: Hop,
    check: Check,
}

#[derive(Debug)]
pub(super) struct TrialTask {
    pub trial: Trial,
    /// The kinds of harm that break the promise.
    pub breaks: &'static [Harm],
    /// What to say if it does, where that is known in advance.
    pub explanation: Option<Finding>,
}

impl From<Finding> for Task {
    fn from(finding: Finding) -> Task {
        Task::Known(Box::new(finding))
    }
}

pub(super) struct Plan<'a> {
    pub system: &'a System,
    pub launched: Option<&'a System>,
}

impl Plan<'_> {
    pub(super) fn tasks(&self, check: &Check) -> Vec<Task> {
        let topology = &self.system.topology;
        let find = |name| topology.destination_named(name).map(NodeId::Destination).or_else(|| topology.find(name));
        let Some(end) = check.group().map_or(Some(NodeId::Cluster), find) else {
            return vec![Finding::unknown("This design doesn't have that destination.").into()];
        };
        self.tasks_up_to(check, end).unwrap_or_else(|| {
            vec![
                Finding::unknown(&format!(
                    "The lab attacks up to {ROUTES_MAX} routes to one box, and this design has more."
                ))
                .into(),
            ]
        })
    }

    /// `None` if there are too many routes.
    fn tasks_up_to(&self, check: &Check, end: NodeId) -> Option<Vec<Task>> {
        let (system, topology) = (self.system, &self.system.topology);
        let on_each = |applies: &dyn Fn(usize) -> bool| -> Vec<Task> {
            let topics = system.hops().map(|(topic, _)| topic).filter(|topic| applies(*topic));
            topics.flat_map(|topic| self.writers(topic)).filter_map(|it| self.hop(it, None, check.clone())).collect()
        };
        let is_main = |topic| !topology.holds_failures(NodeId::Topic(topic));
        let on_groups = |check: &dyn Fn(String) -> Check| {
            let task = |worker: NodeId| {
                let topic = topology.input(worker)?;
                self.hop(
                    (topic.topic()?, topology.input(topic)?),
                    worker.worker(),
                    check(topology.identifier(worker).to_owned()),
                )
            };
            topology.inputs(end).filter_map(task).collect()
        };
        let mut tasks = match *check {
            Check::Durable { .. } | Check::StoredOnce => on_each(&|_| true),
            Check::Available { down } => on_each(&|_| true).into_iter().chain(self.cluster_outage(down)).collect(),
            Check::Replay { .. } => on_each(&|topic| topology.readers(topic).next().is_some() || is_main(topic)),
            // A topic that only feeds processors may expire, as long as it passes everything on.
            Check::Rebuild { .. } => on_each(&|topic| {
                let only_feeds =
                    topology.readers(topic).map(|it| topology.workers[it].is_processor()).min() == Some(true);
                is_main(topic) && (!only_feeds || topology.topics[topic].cleanup.compacts())
            }),
            Check::Deletes { .. } => {
                let routes = self.destinations().map(|end| self.routes(end)).collect::<Option<Vec<_>>>()?.concat();
                let skips = routes.iter().flat_map(|route| self.trials(route, &[Harm::Missing]));
                self.rekeyed_tombstones().into_iter().chain(on_each(&is_main)).chain(skips).collect()
            }
            Check::AtLeastOnce { .. } => self.end_to_end(end, &[Harm::Missing])?,
            Check::ExactlyOnce { .. } => self.end_to_end(end, &[Harm::Missing, Harm::Duplicated])?,
            Check::SlowRecords { seconds, .. } if topology.is_aggregate(end) => {
                self.lateness(end, &self.routes(end)?, u32::from(seconds) * 1_000)
            }
            Check::Ordered { ref by } => self.order(by)?,
            Check::Deploys { seconds, .. } => on_groups(&|group| Check::Deploys { group, seconds }),
            Check::SlowRecords { seconds, .. } => on_groups(&|group| Check::SlowRecords { group, seconds }),
            Check::KeepsUp => self.keeps_up(),
            Check::Latency { .. } if system.load().is_overloaded() => {
                let mut found = capacity::fits(system.load());
                found.verdict.says = format!("A broker that is full has no latency to promise. {}", found.verdict.says);
                vec![self.of_cluster(found, "a broker is full")]
            }
            Check::Latency { ms } => Vec::from_iter(self.latency(&system.slowest_route()?, ms)),
            Check::Fits => vec![self.of_cluster(capacity::fits(system.load()), "a broker is full")],
            Check::Recovers { hours } => {
                vec![self.of_cluster(capacity::recovers(system.load(), hours), "no recovery in time")]
            }
            Check::Budget { dollars: limit } => {
                let excess = dollars(system.load().cost().saturating_sub(limit.into()));
                vec![self.of_cluster(capacity::budget(system.load(), limit), &format!("{excess} over budget"))]
            }
        };
        if system.context.is_open()
            && matches!(check, Check::Replay { .. } | Check::Rebuild { .. } | Check::Deletes { .. })
        {
            let writes = system.hops().filter(|(topic, _)| is_main(*topic)).flat_map(|(topic, _)| self.writers(topic));
            tasks.extend(writes.filter_map(|it| self.hop(it, None, Check::Durable { failures: 1 })));
        }
        Some(tasks)
    }

    pub(super) fn destinations(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.system.topology.destinations.len()).map(NodeId::Destination)
    }

    /// The routes that a trial can send records along, to a destination or to a worker's results.
    fn routes(&self, end: NodeId) -> Option<Vec<Vec<NodeId>>> {
        let (topology, context) = (&self.system.topology, &self.system.context);
        let mut routes = topology.routes(end)?;
        routes.iter_mut().for_each(|route| route.extend(topology.output(end).filter(|_| end.worker().is_some())));
        // Only a bad record is sure to become a dead letter, and only in the first worker that it meets.
        routes.retain(|route| {
            let pruned = topology.along(&[route]);
            let first = route.iter().copied().find(|it| it.worker().is_some());
            let ancestors = pruned.ancestors(route[route.len() - 1]);
            match ancestors.iter().filter(|it| pruned.holds_failures(**it)).count() {
                0 => true,
                1 => {
                    topology
                        .gives_up_at(route)
                        .is_some_and(|it| Some(it) == first && pruned.meets_bad_records(it, context))
                        && !ancestors.iter().any(|it| pruned.is_join(*it))
                }
                _ => false,
            }
        });
        Some(routes)
    }

    /// A topic with each of its writers, leaving out any that has the same settings as an earlier one.
    fn writers(&self, topic: usize) -> Vec<(usize, NodeId)> {
        let (topology, mut writers) = (&self.system.topology, Vec::<(usize, NodeId)>::new());
        for writer in topology.inputs(NodeId::Topic(topic)) {
            let is_new = writers.iter().all(|(_, other)| topology.writer(*other) != topology.writer(writer));
            writers.extend(is_new.then_some((topic, writer)));
        }
        writers
    }

    /// A hop with one of its writers, and no group but this one.
    pub(super) fn narrowed(&self, (topic, writer): (usize, NodeId), reader: Option<usize>) -> Option<Hop> {
        let mut sizing = self.system.written_by(topic, writer)?;
        sizing
            .design
            .groups
            .retain(|it| reader.is_some_and(|reader| self.system.topology.workers[reader].group.name == it.name));
        Some(sizing)
    }

    pub(super) fn hop(&self, (topic, writer): (usize, NodeId), reader: Option<usize>, check: Check) -> Option<Task> {
        let sizing = self.narrowed((topic, writer), reader)?;
        Some(Task::Hop(Box::new(HopTask { topic, writer, reader, sizing, check })))
    }

    fn trials(&self, route: &[NodeId], breaks: &'static [Harm]) -> Vec<Task> {
        let (system, topology) = (self.system, &self.system.topology);
        let (pruned, is_of_good_records) = (topology.along(&[route]), topology.gives_up_at(route).is_none());
        let meets_bad = route
            .iter()
            .find(|it| it.worker().is_some())
            .is_some_and(|it| pruned.meets_bad_records(*it, &system.context));
        let mut faults = Vec::from_iter((meets_bad && is_of_good_records).then_some(Fault::BadRecord));
        faults.extend(topology.saves_in().filter(|_| route[0] == NodeId::SOURCE).map(|_| Fault::SourceCrash));
        for &node in route {
            match node {
                NodeId::Relay => faults.push(Fault::RelayCrash),
                NodeId::Worker(worker) => {
                    let calls = topology.flaky_service(node, &system.context).is_some_and(|it| route.contains(&it));
                    let commits_later = topology.workers[worker].group.commit != Commit::BeforeWork;
                    faults.extend(calls.then_some(Fault::ServiceFailure { worker, by: None }));
                    faults.push(Fault::CrashBeforeWork(worker));
                    faults.extend(commits_later.then_some(Fault::CrashBeforeCommit(worker)));
                }
                _ => {}
            }
        }
        faults.push(Fault::LostReply);
        faults.extend(self.launched.and_then(|launched| system.new_reader(launched, route)).map(Fault::NewGroup));
        self.joins(route, breaks).into_iter().chain(faults.into_iter().map(|it| trial(route, it, breaks))).collect()
    }

    /// An upsert can hide a wrong total from the trials of a whole route, so each count on the way is tried first.
    fn end_to_end(&self, end: NodeId, breaks: &'static [Harm]) -> Option<Vec<Task>> {
        let (System { topology, context, .. }, routes) = (self.system, self.routes(end)?);
        let (mut passed, mut tasks) = (Vec::from_iter(topology.ancestors(end)), Vec::new());
        passed.retain(|node| routes.iter().any(|route| route.contains(node)));
        passed.sort_by_cached_key(|node| topology.ancestors(*node).len());
        let counted = context.structure.counted.as_ref().filter(|it| it.destination == topology.identifier(end));
        for &count in passed.iter().filter(|node| topology.is_aggregate(**node)) {
            let routes = self.routes(count)?;
            tasks.extend(self.one_total_per_key(count, &routes));
            tasks.extend(counted.into_iter().flat_map(|counted| self.lateness(count, &routes, counted.late_ms)));
            tasks.extend((count != end).then(|| self.delivery(&routes, breaks)).into_iter().flatten());
        }
        tasks.extend(self.delivery(&routes, breaks));
        tasks.extend(passed.iter().filter_map(|node| self.table(*node)).flatten());
        Some(tasks)
    }

    fn delivery(&self, routes: &[Vec<NodeId>], breaks: &'static [Harm]) -> Vec<Task> {
        let (topology, is_exact) = (&self.system.topology, breaks.contains(&Harm::Duplicated));
        let mut tasks: Vec<_> = routes.iter().flat_map(|route| self.trials(route, breaks)).collect();
        // A join that never matches spoils every trial behind it, so it has to be shown first.
        tasks.sort_by_cached_key(|task| match task {
            Task::Trial(task) if let Fault::Join(join, JoinFault::Pair { .. }) = task.trial.fault => {
                topology.ancestors(join).len()
            }
            _ => usize::MAX,
        });
        let good = || routes.iter().filter(|it| is_exact && topology.gives_up_at(it).is_none());
        for route in good() {
            let first = good().find(|it| it[0] == route[0]).filter(|first| *first != route);
            tasks.extend(first.map(|first| trial(first, Fault::SecondRoute(route.clone()), breaks)));
        }
        tasks.extend(good().filter_map(|route| self.repeated_changes(route)));
        // A join only promises that partners meet.
        let includes_broker_loss = self.system.context.is_open()
            && routes.iter().flatten().any(|it| matches!(it, NodeId::Destination(_)) || topology.is_aggregate(*it));
        let is_passed = |node| routes.iter().flatten().any(|it| *it == node);
        for (topic, hop) in self.system.hops() {
            let node = NodeId::Topic(topic);
            let mut writers = topology.inputs(node).filter(|it| is_passed(*it)).peekable();
            let Some(&writer) = writers.peek().filter(|_| is_passed(node) || topology.holds_failures(node)) else {
                continue;
            };
            // Compaction takes nothing from a topic of totals, where each replaces the one before it.
            let is_replaced = topology.inputs(node).all(|writer| topology.is_aggregate(writer));
            if hop.design.topic.cleanup.compacts() && !is_replaced || aging::expires(hop, 1) {
                tasks.extend(self.hop((topic, writer), None, Check::Replay { hours: 1 }));
            }
            let writers: Vec<_> = writers.collect();
            if includes_broker_loss {
                tasks.extend(
                    writers.iter().filter_map(|it| self.hop((topic, *it), None, Check::Durable { failures: 1 })),
                );
                tasks.extend(self.hop((topic, writer), None, Check::Available { down: Outage::Broker }));
            }
            let careless = writers.into_iter().filter(|it| is_exact && topology.writer(*it).acks == Acks::None);
            tasks.extend(careless.filter_map(|it| self.hop((topic, it), None, Check::Durable { failures: 1 })));
        }
        let is_atomic = |node: &NodeId| {
            let writes_to_kafka = |it| it != NodeKind::Database && it != NodeKind::Service && it != NodeKind::Region;
            topology.worker(*node).is_some_and(|it| it.is_transactional())
                && topology.output(*node).is_some_and(|it| writes_to_kafka(self.system.kind(it)))
        };
        tasks.extend((is_exact && routes.iter().flatten().any(is_atomic)).then_some(Task::Transactions));
        tasks
    }

    /// A connector's repeats are new records to Kafka, so only the destination can tell.
    fn repeated_changes(&self, route: &[NodeId]) -> Option<Task> {
        let (system, &[source, .., worker, end]) = (self.system, route) else { return None };
        let repeats = system.topology.write_mode(worker.worker()?, &system.context) != WriteMode::Upsert;
        let says = format!(
            "After a crash, {} resumes from the position that it last saved, and sends the later changes again.",
            system.name(source)
        );
        let setting = if system.kind(end) == NodeKind::Service {
            Setting::Parameter(Parameter::IdempotencyKey)
        } else {
            Setting::Write
        };
        let found = system
            .broken(Failure::Duplicated, (end, end.topic().is_none().then_some(setting)), says)
            .pinned(end, "a change arrives twice");
        (repeats && system.topology.captures_changes(source, &system.context)).then(|| found.into())
    }

    fn rekeyed_tombstones(&self) -> Option<Task> {
        let topology = &self.system.topology;
        let changes_key = |it: &NodeId| {
            topology.worker(*it).is_some_and(|it| {
                it.producer.key.is_some() && it.producer.key != topology.producer_of(NodeId::SOURCE).key
            })
        };
        let node = topology.node_ids().find(changes_key)?;
        let says = format!("A tombstone has no value, so {} can't work out its new key.", self.system.name(node));
        Some(
            self.system
                .broken(Failure::WrongKey, (node, Some(Setting::Rekey)), says)
                .pinned(node, "a delete gets no further")
                .into(),
        )
    }

    fn latency(&self, route: &[NodeId], ms: u32) -> Option<Task> {
        let (system, check) = (self.system, Check::Latency { ms });
        let writes: Vec<_> = route.windows(2).filter_map(|pair| Some((pair[1].topic()?, pair[0]))).collect();
        let own_ms = |(topic, writer): &(usize, NodeId)| {
            system.written_by(*topic, *writer).map(|hop| hop.latency_ms(hop.design.topic.replication_factor))
        };
        let (first, gauge) = (*writes.first()?, system.latency_along(route, ms));
        if Some(gauge.total()) == own_ms(&first) {
            return self.hop(first, None, check);
        }
        let parts = gauge.parts.iter().map(|(name, ms)| format!("{name} {}", time(*ms))).collect::<Vec<_>>().join(", ");
        let says = format!("The writes along the slowest route take {} in all: {parts}.", time(gauge.total()));
        if gauge.total() <= ms.into() {
            return Some(Finding::new(capacity::calculated(&says)).into());
        }
        let slowest = writes.into_iter().max_by_key(own_ms)?;
        let found = hop::Finding::broken(Failure::OverLimit, Part::Producer, Knob::Linger, says)
            .in_box(&system.topology.role(NodeId::Topic(first.0)));
        let finding = system.found_in(slowest, None, found.measured("the write latency", gauge.total(), time));
        Some(finding.pinned(NodeId::Topic(slowest.0), format!("the writes take {}", time(gauge.total()))).into())
    }

    /// The suspects are the largest topic and the largest group.
    fn of_cluster(&self, found: hop::Finding, harm: &str) -> Task {
        let (system, workers) = (self.system, &self.system.topology.workers);
        let topic = system.hops().find(|(_, hop)| Some(*hop) == system.load().largest()).map_or(0, |(topic, _)| topic);
        let reader = (0..workers.len()).max_by_key(|index| workers[*index].group.consumers);
        system.found_in((topic, NodeId::SOURCE), reader, found).pinned(NodeId::Cluster, harm).into()
    }
}

fn trial(route: &[NodeId], fault: Fault, breaks: &'static [Harm]) -> Task {
    Task::Trial(Box::new(TrialTask { trial: Trial { route: route.to_vec(), fault }, breaks, explanation: None }))
}

impl HopTask {
    fn run(&self, system: &System, verdict: Verdict) -> Run {
        let reader = self.reader.or_else(|| system.topology.readers(self.topic).next());
        Run::Hop(Box::new(HopRun {
            topic: self.topic,
            writer: self.writer,
            reader,
            check: self.check.clone(),
            verdict,
        }))
    }

    /// A search that finds nothing has no run of its own, so one is made when it is needed.
    pub(super) fn survived(&self, system: &System, found: &hop::Finding) -> Option<Run> {
        let searched = matches!(self.check, Check::Durable { .. }) && found.verdict.is_kept();
        let verdict = found.survived.as_deref().or(searched.then_some(&found.verdict))?;
        Some(self.run(system, verdict.clone()))
    }

    pub(super) fn attack(&self, system: &System) -> hop::Attack {
        hop::Attack::with_features(&self.sizing, &system.topology.features(self.topic), &self.check)
    }

    pub(super) fn finding(&self, system: &System, found: hop::Finding) -> Finding {
        let (topology, topic, figure) = (&system.topology, NodeId::Topic(self.topic), found.figure());
        let mut finding = system.found_in((self.topic, self.writer), self.reader, found.in_box(&topology.role(topic)));
        let Outcome::Broken(..) = finding.verdict.outcome else { return finding };
        if system.sizings.len() > 1 {
            finding.verdict.says = format!("In {}: {}", system.name(topic), finding.verdict.says);
        }
        let reader = self.reader.or_else(|| topology.readers(self.topic).next());
        finding.run = finding.verdict.script.as_ref().map(|_| self.run(system, finding.verdict.clone()));
        let reader = reader.map_or(topic, NodeId::Worker);
        match self.check {
            Check::Durable { .. } => {
                // They number the brokers differently from the drawing. The replay's captions tell the same story.
                finding.verdict.steps.clear();
                finding.pinned(topic, "a record is lost")
            }
            Check::Available { .. } => finding.pinned(topic, "nothing gets through"),
            Check::StoredOnce => finding.pinned(topic, "a record is stored twice"),
            Check::Ordered { .. } => finding.pinned(topic, "records are out of order"),
            Check::Latency { .. } => finding.pinned(self.writer, format!("a write takes {}", time(figure))),
            Check::Deletes { .. } => finding.pinned(reader, "a delete is missed"),
            Check::Deploys { .. } => finding.pinned(reader, "partitions go unread"),
            Check::SlowRecords { .. } => finding.pinned(reader, "the work starts over"),
            _ => finding.pinned(reader, "a record is gone"),
        }
    }
}

impl TrialTask {
    /// `None` if the run kept the promise.
    pub(super) fn finding(&self, system: &System, result: &TrialResult) -> Option<Finding> {
        let &(harm, number) = result.harms.iter().find(|(harm, _)| self.breaks.contains(harm))?;
        let finding = self.explanation.clone().unwrap_or_else(|| self.trial.explain(system));
        let (at, says) = self.trial.describe(&system.topology, harm, "a record");
        Some(Finding { run: Some(Run::Trial(self.trial.clone(), Some((harm, number)))), ..finding }.pinned(at, says))
    }
}
