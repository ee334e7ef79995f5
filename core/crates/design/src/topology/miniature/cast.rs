//! Which box each of a run's topics and clients stands for.

use std::collections::{BTreeMap, BTreeSet};

use crate::ids::{BrokerId, ConsumerIndex, Endpoint, ProducerIndex, TopicName};
use crate::topology::{Context, NodeId, Topology};

#[derive(Clone, Debug, Default)]
pub(in crate::topology) struct Cast {
    pub topology: Topology,
    pub topics: BTreeMap<TopicName, NodeId>,
    pub producers: BTreeMap<ProducerIndex, NodeId>,
    pub consumers: BTreeMap<ConsumerIndex, NodeId>,
    /// Those of the consumers that read a retry topic.
    pub retriers: BTreeSet<ConsumerIndex>,
    /// The worker whose consumers each get a lane.
    pub shows_members: Option<NodeId>,
    pub shows_commits: bool,
    /// Captions say how each record got to its partition.
    pub shows_hashes: bool,
    /// The index in the design of brokers 1, 2 and so on. Empty unless the run is about brokers.
    pub brokers: Vec<usize>,
    /// In a run about order: the field of a value that all its records share.
    pub ordered_by: Option<usize>,
    /// The boxes that hash keys with CRC-32.
    pub(super) uses_crc: BTreeSet<NodeId>,
    names: BTreeMap<NodeId, String>,
}

/// The topics or clients that stand for this box.
pub(super) fn playing<Id: Copy>(roles: &BTreeMap<Id, NodeId>, node: NodeId) -> impl Iterator<Item = Id> {
    roles.iter().filter(move |(_, role)| **role == node).map(|(id, _)| *id)
}

impl Cast {
    pub(in crate::topology) fn new(topology: &Topology, context: &Context) -> Cast {
        let names = topology.node_ids().chain([NodeId::Gateway]).map(|node| (node, topology.name(node, context)));
        let uses_crc =
            topology.source_ids().chain([NodeId::Gateway]).filter(|it| topology.uses_crc(*it, context)).collect();
        Cast { topology: topology.clone(), names: names.collect(), uses_crc, ..Cast::default() }
    }

    /// A box's consumers, without those for its retry topic.
    pub(super) fn members(&self, node: NodeId) -> impl Iterator<Item = ConsumerIndex> {
        playing(&self.consumers, node).filter(|id| !self.retriers.contains(id))
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.names.keys().copied()
    }

    pub(super) fn name(&self, node: NodeId) -> &str {
        self.names.get(&node).map_or("", String::as_str)
    }

    /// A box as the subject of a sentence. Its name alone could be a plural.
    pub(in crate::topology) fn actor(&self, node: NodeId) -> String {
        match node {
            NodeId::Source(_) if self.topology.sources.len() == 1 => "The source".to_owned(),
            NodeId::Source(_) => format!("Source {}", self.name(node)),
            NodeId::Gateway => "A librdkafka producer".to_owned(),
            NodeId::Relay => "The relay".to_owned(),
            NodeId::Worker(_) if matches!(self.name(node), "processor" | "join") => format!("The {}", self.name(node)),
            NodeId::Worker(_) if self.topology.is_join(node) => format!("The {} join", self.name(node)),
            NodeId::Worker(_) => format!("The {} group", self.name(node)),
            _ => format!("The {}", self.name(node)),
        }
    }

    /// The id that the design gives this broker.
    pub(super) fn broker(&self, id: BrokerId) -> Option<u32> {
        Some(self.topology.cluster.brokers.get(*self.brokers.get(usize::from(id.0).checked_sub(1)?)?)?.id)
    }

    /// A process, as the subject of a sentence.
    pub(super) fn process(&self, endpoint: Endpoint) -> Option<String> {
        match endpoint {
            Endpoint::Broker(id) => Some(format!("Broker {}", self.broker(id)?)),
            Endpoint::Consumer(id) => Some(format!("A consumer in {}", self.name(*self.consumers.get(&id)?))),
            Endpoint::Producer(id) => {
                // A worker's producer crashes and starts with its consumer.
                self.producers.get(&id).filter(|node| node.worker().is_none()).map(|node| self.actor(*node))
            }
            Endpoint::Controller(_) => None,
        }
    }
}
