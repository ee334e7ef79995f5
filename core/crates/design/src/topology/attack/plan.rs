//! What has to be tried for each kind of promise.

use super::Finding;
use super::finding::Counterexample;
use super::trial::{Fault, Harm, Trial, TrialResult};
use crate::command::Acks;
use crate::design::attack::{self as hop, Failure, aging, capacity};
use crate::design::sizing::Demand;
use crate::design::units::{dollars, time};
use crate::design::{Check, Commit, Knob, Outcome, Part, Sizing};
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
    /// The one group that `sizing` has.
    reader: Option<usize>,
    sizing: Sizing,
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
        let (system, topology) = (self.system, &self.system.topology);
        let Some(end) = check.group().map_or(Some(0), |name| topology.destination_named(name)).map(NodeId::Destination)
        else {
            return vec![Finding::unknown("This design doesn't have that destination.").into()];
        };
        let on_each = |applies: &dyn Fn(usize) -> bool| -> Vec<Task> {
            system
                .hops()
                .filter(|(topic, _)| applies(*topic))
                .filter_map(|(topic, _)| self.hop(topic, None, check.clone()))
                .collect()
        };
        let is_main = |topic| !topology.holds_dead_letters(NodeId::Topic(topic));
        let on_group = |check: &dyn Fn(String) -> Check| {
            let worker = topology.input(end)?;
            self.hop(topology.input(worker)?.topic()?, worker.worker(), check(topology.identifier(worker).to_owned()))
        };
        match *check {
            Check::Durable { .. } | Check::Available { .. } | Check::StoredOnce => on_each(&|_| true),
            Check::Replay { .. } => on_each(&is_main),
            // A topic that only feeds processors may expire, as long as it passes everything on.
            Check::Rebuild { .. } => on_each(&|topic| {
                let only_feeds =
                    topology.readers(topic).map(|it| topology.workers[it].is_processor).min() == Some(true);
                is_main(topic) && (!only_feeds || topology.topics[topic].cleanup.compacts())
            }),
            Check::Deletes { .. } => {
                let skips = self.destinations().flat_map(|end| self.trials(end, &[Harm::Missing]));
                self.rekeyed_tombstones().into_iter().chain(on_each(&is_main)).chain(skips).collect()
            }
            Check::AtLeastOnce { .. } => self.delivery(end, &[Harm::Missing]),
            Check::ExactlyOnce { .. } => self.delivery(end, &[Harm::Missing, Harm::Duplicated]),
            Check::Ordered { ref by } => self.order(by),
            Check::Deploys { seconds, .. } => Vec::from_iter(on_group(&|group| Check::Deploys { group, seconds })),
            Check::SlowRecords { seconds, .. } => {
                Vec::from_iter(on_group(&|group| Check::SlowRecords { group, seconds }))
            }
            Check::KeepsUp => self.keeps_up(),
            Check::Latency { ms } => Vec::from_iter(self.latency(ms)),
            Check::Fits => vec![self.of_cluster(capacity::fits(system.load()), "a broker is full")],
            Check::Recovers { hours } => {
                vec![self.of_cluster(capacity::recovers(system.load(), hours), "no recovery in time")]
            }
            Check::Budget { dollars: limit } => {
                let excess = dollars(system.load().cost().saturating_sub(limit.into()));
                vec![self.of_cluster(capacity::budget(system.load(), limit), &format!("{excess} over budget"))]
            }
        }
    }

    pub(super) fn destinations(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.system.topology.destinations.len()).map(NodeId::Destination)
    }

    /// A hop with no group but this one.
    fn narrowed(&self, topic: usize, reader: Option<usize>) -> Option<Sizing> {
        let mut sizing = self.system.hop(topic)?.clone();
        sizing
            .design
            .groups
            .retain(|it| reader.is_some_and(|reader| self.system.topology.workers[reader].group.name == it.name));
        Some(sizing)
    }

    pub(super) fn hop(&self, topic: usize, reader: Option<usize>, check: Check) -> Option<Task> {
        Some(Task::Hop(Box::new(HopTask { topic, reader, sizing: self.narrowed(topic, reader)?, check })))
    }

    fn trials(&self, end: NodeId, breaks: &'static [Harm]) -> Vec<Task> {
        let (system, topology) = (self.system, &self.system.topology);
        let mut faults = Vec::from_iter(system.context.has_bad_records().then_some(Fault::BadRecord));
        faults.extend(topology.saves_in().map(|_| Fault::SourceCrash));
        for node in topology.route(end) {
            match node {
                NodeId::Relay => faults.push(Fault::RelayCrash),
                NodeId::Worker(index) => {
                    let commits_later = topology.workers[index].group.commit != Commit::BeforeWork;
                    faults.push(Fault::CrashBeforeWork(index));
                    faults.extend(commits_later.then_some(Fault::CrashBeforeCommit(index)));
                }
                _ => {}
            }
        }
        faults.push(Fault::LostReply);
        faults.extend(self.launched.and_then(|launched| system.new_reader(launched, end)).map(Fault::NewGroup));
        let task = |fault| Task::Trial(Box::new(TrialTask { trial: Trial { end, fault }, breaks, explanation: None }));
        faults.into_iter().map(task).collect()
    }

    fn delivery(&self, end: NodeId, breaks: &'static [Harm]) -> Vec<Task> {
        let (topology, is_exact) = (&self.system.topology, breaks.contains(&Harm::Duplicated));
        let (mut tasks, route) = (self.trials(end, breaks), topology.route(end));
        let is_on_route = |node| {
            route.contains(&node)
                || topology.holds_dead_letters(node) && topology.input(node).is_some_and(|it| route.contains(&it))
        };
        for (topic, hop) in self.system.hops().filter(|(topic, _)| is_on_route(NodeId::Topic(*topic))) {
            if hop.design.topic.cleanup.compacts() || aging::expires(hop, 1) {
                tasks.extend(self.hop(topic, None, Check::Replay { hours: 1 }));
            }
            if is_exact && hop.design.producer.acks == Acks::None {
                tasks.extend(self.hop(topic, None, Check::Durable { failures: 1 }));
            }
        }
        let writes_to_kafka =
            |node| self.system.kind(node) == NodeKind::Processor || self.system.kind(end) == NodeKind::OutputTopic;
        let is_atomic =
            |node: &NodeId| topology.worker(*node).is_some_and(|it| it.is_transactional()) && writes_to_kafka(*node);
        tasks.extend((is_exact && route.iter().any(is_atomic)).then_some(Task::Transactions));
        tasks
    }

    fn rekeyed_tombstones(&self) -> Option<Task> {
        let topology = &self.system.topology;
        let changes_key = |it: &NodeId| {
            topology.worker(*it).is_some_and(|it| it.producer.key.is_some() && it.producer.key != topology.producer.key)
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

    /// Every group that falls behind, the busiest first, or else only the busiest.
    fn keeps_up(&self) -> Vec<Task> {
        let (system, topology) = (self.system, &self.system.topology);
        let mut workers: Vec<_> = (0..topology.workers.len()).collect();
        workers.sort_by_key(|worker| std::cmp::Reverse(system.demand(*worker).map(Demand::utilisation)));
        let findings = workers.into_iter().filter_map(|worker| {
            let (node, topic) = (NodeId::Worker(worker), topology.input(NodeId::Worker(worker))?.topic()?);
            let sizing = self.narrowed(topic, Some(worker))?;
            let found = match topology.is_share_group(node) {
                true => capacity::share_group_keeps_up(&sizing, &topology.features(topic)),
                false => capacity::keeps_up(&sizing),
            };
            let mut found = found.in_box(&topology.role(node));
            found.verdict.steps.clear();
            let finding =
                Finding { run: Some(Counterexample::Overload(worker)), ..system.found_in(topic, Some(worker), found) };
            Some(finding.pinned(node, format!("{} can't keep up", system.name(node))))
        });
        let idle = Finding::new(capacity::calculated("No group reads this topic."));
        let shown = findings.chain([idle]).enumerate().filter(|(index, it)| *index == 0 || !it.verdict.is_kept());
        shown.map(|(_, finding)| finding.into()).collect()
    }

    fn latency(&self, ms: u32) -> Option<Task> {
        let (system, check) = (self.system, Check::Latency { ms });
        let (first, gauge) = (system.topology.first_topic()?, system.gauge(&check)?);
        let own_ms = |hop: &Sizing| hop.latency_ms(hop.design.topic.replication_factor);
        if gauge.total() == own_ms(system.hop(first)?) {
            return self.hop(first, None, check);
        }
        let parts = gauge.parts.iter().map(|(name, ms)| format!("{name} {}", time(*ms))).collect::<Vec<_>>().join(", ");
        let says = format!("The writes along the slowest route take {} in all: {parts}.", time(gauge.total()));
        if gauge.total() <= ms.into() {
            return Some(Finding::new(capacity::calculated(&says)).into());
        }
        let (slowest, _) = system.hops().max_by_key(|(_, hop)| own_ms(hop))?;
        let found = hop::Finding::broken(Failure::OverLimit, Part::Producer, Knob::Linger, says)
            .in_box(&system.topology.role(NodeId::Topic(first)));
        let finding = system.found_in(slowest, None, found.measured("the write latency", gauge.total(), time));
        Some(finding.pinned(NodeId::Topic(slowest), format!("the writes take {}", time(gauge.total()))).into())
    }

    /// The suspects are the largest topic and the largest group.
    fn of_cluster(&self, found: hop::Finding, harm: &str) -> Task {
        let (system, workers) = (self.system, &self.system.topology.workers);
        let topic = system.hops().find(|(_, hop)| Some(*hop) == system.load().largest()).map_or(0, |(topic, _)| topic);
        let reader = (0..workers.len()).max_by_key(|index| workers[*index].group.consumers);
        system.found_in(topic, reader, found).pinned(NodeId::Cluster, harm).into()
    }
}

impl HopTask {
    pub(super) fn attack(&self, system: &System) -> hop::Attack {
        hop::Attack::with_features(&self.sizing, &system.topology.features(self.topic), &self.check)
    }

    pub(super) fn finding(&self, system: &System, found: hop::Finding) -> Finding {
        let (topology, topic, figure) = (&system.topology, NodeId::Topic(self.topic), found.figure());
        let mut finding = system.found_in(self.topic, self.reader, found.in_box(&topology.role(topic)));
        let Outcome::Broken(..) = finding.verdict.outcome else { return finding };
        if system.sizings.len() > 1 {
            finding.verdict.says = format!("In {}: {}", system.name(topic), finding.verdict.says);
        }
        let reader = self.reader.or_else(|| topology.readers(self.topic).next());
        finding.run = finding.verdict.script.as_ref().map(|_| Counterexample::Hop {
            topic: self.topic,
            reader,
            check: self.check.clone(),
        });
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
            Check::Latency { .. } => finding.pinned(NodeId::Source, format!("a write takes {}", time(figure))),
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
        Some(
            Finding { run: Some(Counterexample::Trial { trial: self.trial.clone(), harm, number }), ..finding }
                .pinned(self.trial.end, harm.describe("a record")),
        )
    }
}
