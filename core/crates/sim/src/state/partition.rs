//! A partition that a world does not show just now.

use super::broker::Replica;
use super::client::{Place, Queue};
use super::ledger::Ledger;
use crate::command::{LogSettings, TopicSettings};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupId, MessageId, Offset, ProducerIndex, Tick};
use crate::rules::election::Registration;
use litemap::LiteMap;

/// What everybody has of one partition. A world shows one at a time, and keeps the others like this.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PartitionState {
    pub replicas: LiteMap<BrokerId, Replica>,
    /// As each broker and each controller has it in its image.
    pub known: LiteMap<Endpoint, Known>,
    pub queues: LiteMap<ProducerIndex, Queue>,
    pub places: LiteMap<ConsumerIndex, Place>,
    pub committed: LiteMap<GroupId, Offset>,
    pub committed_at: LiteMap<GroupId, Tick>,
    pub deleted_below: Offset,
    pub ledger: Ledger,
}

/// A partition in somebody's image of the metadata.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Known {
    pub partition: Registration,
    pub topic: TopicSettings,
    pub log: Option<LogSettings>,
}

impl PartitionState {
    /// Whether the sender of this request waits for its answer here.
    #[must_use]
    pub fn awaits(&self, request: MessageId) -> bool {
        match request.from {
            Endpoint::Broker(id) => self.replicas.get(&id).is_some_and(|replica| replica.awaits(request)),
            Endpoint::Producer(id) => self.queues.get(&id).is_some_and(|queue| queue.asked.contains_key(&request)),
            Endpoint::Consumer(id) => self.places.get(&id).is_some_and(|place| place.awaits(request)),
            Endpoint::Controller(_) => false,
        }
    }

    /// The requests of brokers and clients that are about it and wait for an answer.
    pub fn asked(&self) -> impl Iterator<Item = MessageId> {
        let of_replicas = self.replicas.values().flat_map(|replica| replica.asked().map(|asked| asked.request));
        let of_queues = self.queues.values().flat_map(|queue| queue.asked.keys().copied());
        let of_places = self.places.values().flat_map(|place| place.asked().map(|asked| asked.request));
        of_replicas.chain(of_queues).chain(of_places)
    }
}
