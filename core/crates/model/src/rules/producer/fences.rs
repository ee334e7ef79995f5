//! The three counters that guard a record against what comes from the past. Kafka looks at all of them; each can be
//! left out here, to see what it is for.

/// What brokers look at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Fences {
    /// A producer's sequence numbers: a batch that is sent again is not appended again (KIP-98).
    pub sequence: bool,
    /// A producer's epoch: who was replaced by another with the same `transactional.id` is refused (KIP-98).
    pub producer_epoch: bool,
    /// A group's generation, or its member epoch: who has lost a partition can't commit for it (KIP-447).
    pub generation: bool,
}

impl Default for Fences {
    fn default() -> Self {
        Fences { sequence: true, producer_epoch: true, generation: true }
    }
}
