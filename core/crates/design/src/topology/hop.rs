//! Converts between a topology and the [`Design`] of one topic with its clients, which is called a hop.

use super::feature::Tiering;
use super::graph::{Program, Worker};
use super::{Context, Edge, NodeId, Topology};
use crate::application::WriteMode;
use crate::design::{Design, Features, GROUPS_MOST, Group, Producer};

impl Topology {
    /// Each group writes to the destination with its name.
    #[must_use]
    pub fn from_design(design: &Design, context: &Context) -> Topology {
        Topology::empty(context).around(design)
    }

    /// Takes only the sources and the destinations from this one.
    fn around(&self, design: &Design) -> Topology {
        let Design { producer, topic, cluster, groups, .. } = design.clone();
        let (sources, destinations) = (self.sources.clone(), self.destinations.clone());
        let mut topology = Topology { cluster, sources, topics: vec![topic], destinations, ..Topology::default() };
        topology.sources.iter_mut().take(1).for_each(|it| it.producer = producer.clone());
        topology.tiering.push(Tiering::default());
        topology.link(Edge::records(NodeId::SOURCE, NodeId::Topic(0)));
        for (index, group) in groups.into_iter().enumerate() {
            let destination =
                topology.destination_named(&group.name).unwrap_or_else(|| topology.add_destination(&group.name));
            topology.destinations[destination].write =
                if group.upserts { WriteMode::Upsert } else { WriteMode::Insert };
            topology.workers.push(Worker::new(group, Program::Consumer));
            topology.link(Edge::records(NodeId::Topic(0), NodeId::Worker(index)));
            topology.link(Edge::records(NodeId::Worker(index), NodeId::Destination(destination)));
        }
        topology
    }

    /// The inverse of [`Topology::from_design`], if nothing is lost.
    #[must_use]
    pub fn as_design(&self) -> Option<Design> {
        let is_simple =
            self.topics.len() == 1 && self.has_only_the_briefs_source() && self.workers.len() <= GROUPS_MOST;
        let design = is_simple.then(|| self.hop(0))?;
        let is_in_order = design.groups.iter().map(|it| &it.name).eq(self.destinations.iter().map(|it| &it.name));
        (is_in_order && self.around(&design) == *self).then_some(design)
    }

    fn has_only_the_briefs_source(&self) -> bool {
        self.sources.len() == 1 && self.is_unnamed_source(NodeId::SOURCE)
    }

    /// A topic with its first writer and its readers. It has a key if all of its records have the same one.
    pub(super) fn hop(&self, topic: usize) -> Design {
        let mut keys = self.key_owners(topic).into_iter().map(|owner| self.producer_of(owner).key);
        let key = keys.next().flatten().filter(|first| keys.all(|key| key.as_ref() == Some(first)));
        let group = |index: usize| {
            let upserts = self.destination_of(index).is_some_and(|it| it.write == WriteMode::Upsert);
            Group { upserts, ..self.workers[index].group.clone() }
        };
        Design {
            producer: Producer { key, ..self.writer(self.input(NodeId::Topic(topic)).unwrap_or(NodeId::SOURCE)) },
            topic: self.topics[topic].clone(),
            cluster: self.cluster.clone(),
            groups: self.readers(topic).map(group).collect(),
            features: self.features(topic),
        }
    }

    /// The settings with which a box writes to a topic. The relay only takes its batching from the source.
    pub(super) fn writer(&self, node: NodeId) -> Producer {
        let producer = self.producer_of(node);
        let Producer { linger_ms, compression, .. } = producer;
        if node == NodeId::Relay { Producer { linger_ms, compression, ..Producer::default() } } else { producer }
    }

    /// A design that has this box's knobs.
    pub(super) fn project(&self, node: NodeId) -> Design {
        Design {
            producer: self.producer_of(node),
            topic: node.topic().and_then(|index| self.topics.get(index)).cloned().unwrap_or_default(),
            cluster: self.cluster.clone(),
            groups: self.worker(node).map(|it| it.group.clone()).into_iter().collect(),
            features: Features::default(),
        }
    }
}
