//! A client's cache of partition leaders (Kafka: `Metadata`).

use super::asking::Asking;
use crate::ids::{BrokerId, LeaderEpoch, PartitionId, Tick, TopicName};
use litemap::LiteMap;
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ClientMetadata {
    pub refresh: MetadataRefresh,
    leaders: RedBlackTreeMapSync<PartitionId, (Option<BrokerId>, LeaderEpoch)>,
    /// Partitions that the client won't use until it has refreshed its metadata.
    stale: RedBlackTreeSetSync<PartitionId>,
    /// Only kept for producers. Includes partitions without a leader.
    partition_counts: LiteMap<TopicName, u16>,
    /// When a producer last sent to each topic.
    used_topics: LiteMap<TopicName, Tick>,
    /// When a producer got its first metadata.
    pub bootstrapped: Tick,
}

impl Default for ClientMetadata {
    fn default() -> Self {
        ClientMetadata {
            refresh: MetadataRefresh::IDLE,
            leaders: RedBlackTreeMapSync::new_sync(),
            stale: RedBlackTreeSetSync::new_sync(),
            partition_counts: LiteMap::new(),
            used_topics: LiteMap::new(),
            bootstrapped: Tick::ZERO,
        }
    }
}

impl ClientMetadata {
    pub(crate) fn leader(&self, partition: PartitionId) -> LeaderKnown {
        let unknown = LeaderKnown::UNKNOWN.with_refresh(self.refresh);
        let (leader, epoch) = self.leaders.get(&partition).copied().unwrap_or((None, unknown.epoch));
        LeaderKnown { leader, epoch, stale: self.stale.contains(&partition), ..unknown }
    }

    pub(crate) fn set_leader(&mut self, partition: PartitionId, known: LeaderKnown) {
        let old = self.leader(partition);
        self.refresh = known.refresh();
        if (old.leader, old.epoch) != (known.leader, known.epoch) {
            self.leaders.insert_mut(partition, (known.leader, known.epoch));
        }
        match (old.stale, known.stale) {
            (false, true) => self.stale.insert_mut(partition),
            (true, false) => _ = self.stale.remove_mut(&partition),
            _ => {}
        }
    }

    pub(crate) fn partition_count(&self, topic: TopicName) -> u16 {
        self.partition_counts.get(&topic).copied().unwrap_or(0)
    }

    pub(crate) fn add_partition(&mut self, partition: PartitionId) {
        self.partition_counts.insert(partition.topic, self.partition_count(partition.topic).max(partition.index + 1));
    }

    /// Returns the partitions that are no longer listed.
    pub(crate) fn replace_partitions(&mut self, listed: impl Iterator<Item = PartitionId>) -> Vec<PartitionId> {
        let old = std::mem::take(&mut self.partition_counts);
        listed.for_each(|partition| self.add_partition(partition));
        let gone = |(topic, count)| (self.partition_count(topic)..count).map(move |index| PartitionId { topic, index });
        old.into_iter().flat_map(gone).collect()
    }

    pub(crate) fn is_used(&self, topic: TopicName) -> bool {
        self.used_topics.contains_key(&topic)
    }

    pub(crate) fn used_topics(&self) -> impl Iterator<Item = TopicName> {
        self.used_topics.keys().copied()
    }

    pub(crate) fn mark_used(&mut self, topic: TopicName, now: Tick) {
        self.used_topics.insert(topic, now);
    }

    /// How long the topic had been unused at the last refresh.
    pub(crate) fn idle_ms_at_refresh(&self, topic: TopicName) -> i64 {
        self.refresh.last_response.0 - self.used_topics.get(&topic).unwrap_or(&self.bootstrapped).0
    }

    pub(crate) fn stale(&self) -> impl Iterator<Item = PartitionId> {
        self.stale.iter().copied()
    }

    pub(crate) fn first_stale(&self) -> Option<PartitionId> {
        self.stale.first().copied()
    }
}

/// What a client knows of who leads the partition, and how it finds out. All but `leader`, `epoch` and `stale` is the
/// same for each partition: one request asks about all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LeaderKnown {
    pub leader: Option<BrokerId>,
    pub epoch: LeaderEpoch,
    /// Its request for metadata, or how long it does not ask again.
    pub asks: Asking,
    /// Something went wrong: it asks before it does anything else.
    pub stale: bool,
    /// Which broker it asks next.
    pub next: BrokerId,
    /// How many answers in a row have told it nothing new, or not come: the longer it waits before it asks again.
    pub in_vain: u32,
    /// When it was last answered. After `metadata.max.age.ms` it asks unasked.
    pub answered: Tick,
}

impl LeaderKnown {
    /// The same of a partition of which the client has not heard.
    #[must_use]
    pub fn of_nobody(&self) -> LeaderKnown {
        LeaderKnown { leader: None, epoch: LeaderEpoch(-1), stale: false, ..*self }
    }
}

/// A client's progress in refreshing its metadata: the part of [`LeaderKnown`] that all partitions share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MetadataRefresh {
    pub request: Asking,
    pub next_broker: BrokerId,
    pub failed_attempts: u32,
    pub last_response: Tick,
}

impl MetadataRefresh {
    pub(crate) const IDLE: Self = MetadataRefresh {
        request: Asking::Idle,
        next_broker: BrokerId(1),
        failed_attempts: 0,
        last_response: Tick::ZERO,
    };
}

impl LeaderKnown {
    /// Of a partition that the client hasn't heard of.
    pub(crate) const UNKNOWN: Self = LeaderKnown {
        leader: None,
        epoch: LeaderEpoch(-1),
        stale: false,
        asks: Asking::Idle,
        next: BrokerId(1),
        in_vain: 0,
        answered: Tick::ZERO,
    };

    pub(crate) fn refresh(&self) -> MetadataRefresh {
        MetadataRefresh {
            request: self.asks,
            next_broker: self.next,
            failed_attempts: self.in_vain,
            last_response: self.answered,
        }
    }

    pub(crate) fn with_refresh(self, refresh: MetadataRefresh) -> Self {
        let MetadataRefresh { request: asks, next_broker: next, failed_attempts: in_vain, last_response: answered } =
            refresh;
        LeaderKnown { asks, next, in_vain, answered, ..self }
    }
}
