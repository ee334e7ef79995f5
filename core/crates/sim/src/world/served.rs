//! A world that serves real clients for as long as its process runs.
//!
//! It keeps no history, so its page gets sampled frames and can't fork.

use super::{Acting, ErrorCode, Ledger, StoredBatch, World};
use crate::ids::{Endpoint, MessageId, MessageKind, PartitionId, TopicName};

/// After this many events without a return to the caller, messages take at least a millisecond.
const INSTANT_EVENTS_MAX: usize = 2_000;
/// With this many connections, a follower's fetch takes a millisecond, in which writes collect.
const BUSY_CONNECTIONS: usize = 24;

/// How a follower divides a leader's partitions between fetches (Kafka: `num.replica.fetchers`).
#[derive(Clone, Copy, Debug, Default)]
pub(super) enum Fetchers {
    #[default]
    One,
    /// Each internal topic has its own. There are no fetch sessions, so their 100 partitions would slow every write.
    InternalApart,
}

impl Fetchers {
    pub(super) fn count(self) -> u8 {
        if matches!(self, Fetchers::InternalApart) { 3 } else { 1 }
    }

    pub(super) fn of(self, partition: PartitionId) -> u8 {
        match self {
            Fetchers::InternalApart if partition.topic == TopicName::OFFSETS => 1,
            Fetchers::InternalApart if partition.topic == TopicName::TRANSACTIONS => 2,
            _ => 0,
        }
    }
}

impl World {
    /// Like [`World::live`], but it has no latency, forgets deleted records, and refuses writes instead of stopping.
    pub(crate) fn served(seed: u64, id_salt: u64, memory_bytes_max: u64) -> Self {
        let mut world = World::live(seed);
        world.network.latency_ms = 0;
        world.history.memory_bytes_max = Some(memory_bytes_max);
        world.history.id_salt = id_salt;
        world
    }

    /// What the cluster's id and the topics' ids are drawn from. Two served clusters can differ in these alone.
    pub(super) fn id_seed(&self) -> u64 {
        self.seed ^ self.history.id_salt
    }

    #[must_use]
    pub fn is_served(&self) -> bool {
        self.history.memory_bytes_max.is_some()
    }

    pub(super) fn fetchers(&self) -> Fetchers {
        if self.is_served() { Fetchers::InternalApart } else { Fetchers::One }
    }

    /// For entries about single records, which nothing ever removes.
    pub(super) fn record_ledger(&mut self, partition: PartitionId) -> Option<&mut Ledger> {
        (!self.is_served()).then(|| &mut self.partition_mut(partition).ledger)
    }

    pub(crate) fn is_memory_full(&self) -> bool {
        self.history.memory_bytes_max.is_some_and(|max| self.memory_bytes() >= max - max / 8)
    }

    /// The last eighth is reserved for coordinators, so that groups can still read a full cluster.
    pub(super) fn is_memory_reserve_full(&self) -> bool {
        self.history.memory_bytes_max.is_some_and(|max| self.memory_bytes() >= max)
    }
}

impl Acting<'_> {
    /// Only refuses producers. Markers and coordinators' records finish work that has already been accepted.
    pub(super) fn check_memory(&self, batch: &StoredBatch) -> Result<(), ErrorCode> {
        let is_produced = !self.partition.topic.is_internal() && !batch.batch.attributes.is_control();
        if is_produced && self.world.is_memory_full() { Err(ErrorCode::KafkaStorageError) } else { Ok(()) }
    }

    /// Without latency, a request that is repeated at once, as under a wrong truncation rule, would stop the clock.
    /// And every write would be replicated on its own, whereas the writes of a busy Kafka share a fetch.
    pub(super) fn min_latency_ms(&self, message: MessageId) -> u32 {
        let is_replica_fetch = message.kind == MessageKind::Fetch && matches!(message.from, Endpoint::Broker(_));
        let collects_writes = is_replica_fetch && self.world.network.external.open.len() >= BUSY_CONNECTIONS;
        (self.world.is_served() && (collects_writes || self.recording.events.len() > INSTANT_EVENTS_MAX)).into()
    }
}
