//! Compares and hashes the state of a cluster, regardless of the events that led to it.

use super::World;
use crate::fingerprint::{Fingerprint, Fingerprinted, HashedIfSet};
use std::hash::Hash;

impl World {
    /// Whether the two clusters are in the same state. Unlike `==`, this ignores their histories: the number of events,
    /// their causes, and who read which partition when.
    #[must_use]
    pub fn has_same_state(&self, other: &World) -> bool {
        let (one, other) = (self.without_sessions(), other.without_sessions());
        one.state() == other.state()
    }

    /// A hash of everything that [`World::has_same_state`] compares. It is the same natively and in the browser, but
    /// may change between releases.
    #[must_use]
    pub fn hash(&self) -> u64 {
        self.fingerprint()
    }

    /// Every field except the history and the caches. The pattern is exhaustive, so a new field can't be forgotten.
    #[cfg_attr(clippy, expect(deprecated, reason = "the pattern names every field"))]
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
            ledger,
            next_producer_id,
            names,
            infers_topics,
            shown,
            partitions,
            client_metadata,
            stores,
            features,
            copies: _,
            fetch_sessions: _,
            due_queue: _,
            active_partitions: _,
            history: _,
        } = self;
        let nodes = (brokers, controllers, producers, consumers, names, stores, features);
        let schedule = (schedule, HashedIfSet(*infers_topics));
        (seed, tick, schedule, topic, nodes, network, ledger, next_producer_id, shown, partitions, client_metadata)
    }
}

impl Fingerprinted for World {
    fn feed(&self, into: &mut Fingerprint) {
        into.value(&self.without_sessions().state());
    }
}
