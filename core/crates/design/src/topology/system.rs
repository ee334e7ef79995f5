//! A topology under its workload, with a [`Sizing`] for each topic that records reach.

use super::{Context, NodeId, NodeKind, Topology};
use crate::application::{HandlerSettings, Relay};
use crate::design::sizing::{ClusterLoad, Demand, Features};
use crate::design::units::scaled;
use crate::design::{Check, Figure, Gauge, Group, Reader, SinkKind, Sizing, Workload};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct System {
    pub topology: Topology,
    pub context: Context,
    pub(super) sizings: Vec<Sizing>,
    /// For each of the sizings.
    pub(super) features: Vec<Features>,
}

/// Something that still has to be connected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    pub at: NodeId,
    pub says: String,
}

impl System {
    #[must_use]
    pub fn new(topology: Topology, context: Context) -> System {
        System { topology: Topology::default(), context, sizings: Vec::new(), features: Vec::new() }
            .with_topology(topology)
    }

    /// Another topology in the same context. It reuses the slow parts of this one's sizing.
    #[must_use]
    pub fn with_topology(&self, topology: Topology) -> System {
        let mut next = System { topology, context: self.context.clone(), sizings: Vec::new(), features: Vec::new() };
        for topic in 0..next.topology.topics.len() {
            if next.topology.is_reached(NodeId::Topic(topic)) {
                let known: Vec<_> = self.sizings.iter().chain(&next.sizings).collect();
                next.sizings.push(Sizing::reusing(next.topology.hop(topic), next.workload_of(topic), &known));
                next.features.push(next.topology.features(topic));
            }
        }
        next
    }

    fn workload_of(&self, topic: usize) -> Workload {
        let (topology, node) = (&self.topology, NodeId::Topic(topic));
        let groups = topology.readers(topic).map(|worker| self.reader(worker)).collect();
        let mut workload = Workload { groups, ..self.context.workload.clone() };
        let writer = topology.input(node).unwrap_or(NodeId::Source);
        if writer != NodeId::Source {
            workload.producers = topology.worker(writer).map_or(1, |it| it.group.consumers.into());
            workload.librdkafka = false;
        }
        if topology.first_topic() != Some(topic) {
            workload.other_groups = 0;
        }
        if topology.holds_dead_letters(node) {
            let share = |rate: u32| rate.div_ceil(self.context.structure.bad_one_in.unwrap_or(u32::MAX));
            (workload.rate, workload.peak) = (share(workload.rate), workload.peak.map(share));
        }
        workload
    }

    /// A worker's speed, less the time that it spends retrying bad records.
    fn reader(&self, index: usize) -> Reader {
        let System { topology, context, .. } = self;
        let (worker, destination) = (&topology.workers[index], topology.destination_of(index));
        let Reader { rate, sink, .. } = context.workload.reader(destination.map_or("", |it| &it.name));
        let (mut rate, sink) =
            if worker.is_processor { (context.structure.processor_rate, SinkKind::Topic) } else { (rate, sink) };
        if let Some(records) =
            context.structure.bad_one_in.filter(|_| topology.meets_bad_records(NodeId::Worker(index), context))
        {
            let paused_ms = u64::from(worker.retries * HandlerSettings::default().retry_backoff_ms);
            let forgone = scaled(rate.into(), paused_ms, 1_000);
            rate = u32::try_from(scaled(rate.into(), records.into(), u64::from(records) + forgone)).unwrap_or(rate);
        }
        Reader { name: worker.group.name.clone(), rate, sink }
    }

    pub(super) fn hop(&self, topic: usize) -> Option<&Sizing> {
        self.sizings.iter().find(|it| it.design.topic.name == self.topology.identifier(NodeId::Topic(topic)))
    }

    /// With their topics' indexes.
    pub fn hops(&self) -> impl Iterator<Item = (usize, &Sizing)> {
        (0..self.topology.topics.len()).filter_map(|topic| Some((topic, self.hop(topic)?)))
    }

    #[must_use]
    pub fn first_hop(&self) -> Option<&Sizing> {
        self.hop(self.topology.first_topic()?)
    }

    /// The hop that a worker reads, and its group there.
    pub(super) fn reading(&self, worker: usize) -> Option<(&Sizing, &Group)> {
        let hop = self.hop(self.topology.input(NodeId::Worker(worker))?.topic()?)?;
        Some((hop, &hop.design.groups[hop.design.group_named(&self.topology.workers[worker].group.name)?]))
    }

    pub(super) fn demand(&self, worker: usize) -> Option<Demand> {
        let ((hop, group), topic) = (self.reading(worker)?, self.topology.input(NodeId::Worker(worker))?.topic()?);
        Some(hop.demand(group, &self.topology.features(topic)))
    }

    pub(super) fn load(&self) -> ClusterLoad<'_> {
        ClusterLoad {
            cluster: &self.topology.cluster,
            topics: &self.sizings,
            features: &self.features,
            bills_reads: self.context.structure.bills_reads,
        }
    }

    #[must_use]
    pub fn name(&self, node: NodeId) -> String {
        self.topology.name(node, &self.context)
    }

    pub(super) fn kind(&self, node: NodeId) -> NodeKind {
        self.topology.kind(node, &self.context)
    }

    /// The first thing that keeps the design from being complete. A topic may be left unread.
    #[must_use]
    pub fn gap(&self) -> Option<Gap> {
        let topology = &self.topology;
        let gap = |at, says: &dyn Fn(String) -> String| Gap { at, says: says(self.name(at)) };
        if self.first_hop().is_none() && !topology.has_relay {
            return Some(gap(NodeId::Source, &|name| format!("No topic gets the records from {name} yet.")));
        }
        topology.node_ids().skip(1).find_map(|node| match node {
            _ if topology.input(node).is_none() => {
                Some(gap(node, &|name| format!("Nothing is connected to {name} yet.")))
            }
            NodeId::Relay | NodeId::Worker(_) if topology.output(node).is_none() => {
                Some(gap(node, &|name| format!("The records stop at {name}, which has nowhere to write them.")))
            }
            _ => None,
        })
    }

    /// `None` unless the check limits cost or latency. The writes along the slowest route add up.
    #[must_use]
    pub fn gauge(&self, check: &Check) -> Option<Gauge> {
        match *check {
            Check::Budget { dollars } => Some(Gauge::cost(self.load(), dollars)),
            Check::Latency { ms } => {
                let topics = self.hops().map(|(topic, _)| NodeId::Topic(topic));
                let ends = topics.filter(|node| !self.topology.holds_dead_letters(*node));
                let gauges = [NodeId::Source].into_iter().chain(ends).map(|end| {
                    let route = self.topology.route(end);
                    let hops: Vec<_> = route.iter().filter_map(|node| self.hop(node.topic()?)).collect();
                    Gauge::latency(
                        &hops,
                        if route.contains(&NodeId::Relay) { Relay::INTERVAL_MS.into() } else { 0 },
                        ms,
                    )
                });
                gauges.max_by_key(Gauge::total)
            }
            _ => None,
        }
    }

    #[must_use]
    pub fn figures(&self) -> Vec<Figure> {
        self.common_figures().into_iter().chain(self.load().feature_figures()).collect()
    }

    fn common_figures(&self) -> Vec<Figure> {
        let [only] = &self.sizings[..] else { return self.load().figures() };
        let mut figures = only.figures_with(&self.features[0], self.load());
        // One hop's rules don't know about bad records, an outbox or stored offsets.
        if self.topology.as_design().is_none() || self.context.has_bad_records() {
            figures.retain(|figure| only.design.groups.iter().all(|group| *figure != only.delivery_figure(group)));
        }
        figures
    }
}
