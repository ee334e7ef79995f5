//! Compares and hashes the state of a cluster, regardless of the events that led to it.

use super::World;
use crate::fingerprint::Fingerprint;
use std::hash::Hash;

impl World {
    /// Whether the two clusters are in the same state. Unlike `==`, this ignores their histories: the number of events,
    /// their causes, and their consumers' timelines.
    #[must_use]
    pub fn has_same_state(&self, other: &World) -> bool {
        let (one, other) = (self.without_sessions(), other.without_sessions());
        one.state() == other.state()
    }

    /// A hash of everything that [`World::has_same_state`] compares. It is the same natively and in the browser, but
    /// may change between releases.
    #[must_use]
    pub fn hash(&self) -> u64 {
        let mut fingerprint = Fingerprint::default();
        fingerprint.value(&self.without_sessions().state());
        fingerprint.finish()
    }

    /// Every field except the history and the caches. The pattern is exhaustive, so a new field can't be forgotten.
    fn state(&self) -> impl Eq + Hash {
        let World {
            seed,
            tick,
            schedule,
            topic,
            brokers,
            controllers,
            producers,
            consumers,
            network,
            next_producer_id,
            names,
            infers_topics,
            partitions,
            client_metadata,
            stores,
            features,
            fetch_sessions: _,
            due_queue: _,
            active_partitions: _,
            history: _,
        } = self;
        let nodes = (brokers, controllers, producers, consumers, names, stores, features);
        (seed, tick, schedule, infers_topics, topic, nodes, network, next_producer_id, partitions, client_metadata)
    }
}
