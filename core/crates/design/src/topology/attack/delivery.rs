//! Whether every record arrives at the end of its routes, and whether it does so only once.

use super::fault::Fault;
use super::join::JoinFault;
use super::plan::{Plan, Task};
use super::trial::Harm;
use crate::application::WriteMode;
use crate::command::Acks;
use crate::design::attack::{Failure, aging};
use crate::design::{Check, Commit, Outage};
use crate::topology::operation::Operation;
use crate::topology::stream::Content;
use crate::topology::{NodeId, NodeKind, Parameter, Setting, System};

impl Plan<'_> {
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
                    faults.extend(
                        (calls && (is_of_good_records || meets_bad))
                            .then_some(Fault::ServiceFailure { worker, by: None }),
                    );
                    faults.extend(
                        (commits_later || !self.is_bypassed(route, node)).then_some(Fault::CrashBeforeWork(worker)),
                    );
                    faults.extend(commits_later.then_some(Fault::CrashBeforeCommit(worker)));
                }
                _ => {}
            }
        }
        faults.push(Fault::LostReply);
        faults.extend(self.launched.and_then(|launched| system.new_reader(launched, route)).map(Fault::NewGroup));
        self.joins(route, breaks)
            .into_iter()
            .chain(faults.into_iter().map(|it| Task::trial(route, it, breaks, None)))
            .collect()
    }

    /// Whether another route, which has trials of its own, brings the same records without this worker.
    fn is_bypassed(&self, route: &[NodeId], worker: NodeId) -> bool {
        let topology = &self.system.topology;
        let forwards = |node: NodeId| matches!(topology.operation(node), None | Some(Operation::Forward));
        let commits_later = |node: NodeId| topology.worker(node).is_none_or(|it| it.group.commit != Commit::BeforeWork);
        let is_bypass = |other: &Vec<NodeId>| {
            other[0] == route[0]
                && !other.contains(&worker)
                && topology.branch_between(route, other).is_none()
                && route.iter().all(|it| other.contains(it) || forwards(*it))
                && other.iter().all(|it| route.contains(it) || forwards(*it) && commits_later(*it))
        };
        // A join needs both of its inputs.
        let is_plain = route.iter().all(|it| topology.operation(*it) != Some(Operation::Join));
        let others = route.last().filter(|_| is_plain && topology.gives_up_at(route).is_none());
        others.and_then(|end| self.good_routes(*end)).is_some_and(|others| others.iter().any(is_bypass))
    }

    /// An upsert can hide a wrong total from the trials of a whole route, so each count on the way is tried first.
    pub(super) fn end_to_end(&self, end: NodeId, breaks: &'static [Harm]) -> Option<Vec<Task>> {
        let (System { topology, context, .. }, all) = (self.system, self.routes(end)?);
        let (passed, mut routes) = (self.passed(&all), all.clone());
        let mut tasks = self.set_aside_unplayable(&mut routes);
        let counted = context.structure.counted.as_ref().filter(|it| it.destination == topology.identifier(end));
        for &count in passed.iter().filter(|node| topology.is_aggregate(**node)) {
            let mut routes = self.routes_through(count, &all);
            let too_high = routes.iter().find_map(|route| self.summed_updates(count, route));
            self.set_aside_unplayable(&mut routes);
            tasks.extend(self.one_total_per_key(count, &routes, &all));
            tasks.extend(too_high.filter(|_| breaks.contains(&Harm::Duplicated)).into_iter().flatten());
            tasks.extend(counted.into_iter().flat_map(|counted| self.lateness(count, &routes, counted.late_ms)));
            tasks.extend((count != end).then(|| self.delivery(&routes, breaks)).into_iter().flatten());
        }
        tasks.extend(self.delivery(&routes, breaks));
        tasks.extend(passed.iter().filter_map(|node| self.table(*node)).flatten());
        Some(tasks)
    }

    /// A late record has to get past every count up to this one.
    pub(super) fn late_records(&self, count: NodeId, late_ms: u32) -> Option<Vec<Task>> {
        let mut routes = self.routes(count)?;
        let counts =
            self.passed(&routes).into_iter().filter(|it| *it != count && self.system.topology.is_aggregate(*it));
        let mut tasks = self.set_aside_unplayable(&mut routes);
        tasks.extend(routes.iter().filter_map(|route| self.blockage(route)));
        tasks
            .extend(counts.chain([count]).flat_map(|it| self.lateness(it, &self.routes_through(it, &routes), late_ms)));
        Some(tasks)
    }

    pub(super) fn trials_along(&self, routes: &[Vec<NodeId>], breaks: &'static [Harm]) -> Vec<Task> {
        let mut tasks: Vec<_> = routes.iter().flat_map(|route| self.trials(route, breaks)).collect();
        // A join that never matches spoils every trial behind it, so it has to be shown first.
        tasks.sort_by_cached_key(|task| match task {
            Task::Trial(task) if let Fault::Join(join, JoinFault::Pair { .. }) = task.trial.fault => {
                self.system.topology.ancestors(join).len()
            }
            _ => usize::MAX,
        });
        tasks
    }

    /// Compaction takes nothing from totals that replace each other, unless a later count needs every update.
    fn survives_compaction(&self, topic: usize, routes: &[Vec<NodeId>]) -> bool {
        let mut later = routes.iter().flat_map(|route| route.iter().skip_while(|it| **it != NodeId::Topic(topic)));
        let is_counted = later.any(|node| self.system.topology.is_aggregate(*node));
        let mut shapes = self.system.streams[&topic].iter().map(|stream| &stream.shape);
        shapes.all(|it| it.supersedes && (!is_counted || matches!(it.content, Content::Finals(_))))
    }

    fn delivery(&self, routes: &[Vec<NodeId>], breaks: &'static [Harm]) -> Vec<Task> {
        let (topology, is_exact) = (&self.system.topology, breaks.contains(&Harm::Duplicated));
        let mut tasks = self.trials_along(routes, breaks);
        let good = || routes.iter().filter(|it| is_exact && topology.gives_up_at(it).is_none());
        for route in good() {
            let twin = good().find(|it| it[0] == route[0] && topology.branch_between(it, route).is_none());
            let both = |twin: &Vec<NodeId>| Task::trial(twin, Fault::SecondRoute(route.clone()), breaks, None);
            tasks.extend(twin.filter(|twin| *twin != route).map(both));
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
            if hop.design.topic.cleanup.compacts() && !self.survives_compaction(topic, routes) || aging::expires(hop, 1)
            {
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
}
