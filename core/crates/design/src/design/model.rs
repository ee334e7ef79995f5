//! What a design is made of. Defaults are Kafka's, where Kafka has one.

use crate::assignors::Assignor;
use crate::command::{
    Acks, CleanupPolicy, GroupProtocol, LogSettings, MAX_IN_FLIGHT, Membership, ProducerSettings, Strategies,
};
use crate::ids::GroupIndex;

/// A design has this many brokers at most.
pub const BROKERS_MOST: u8 = 200;
/// Its topic has this many partitions at most.
pub const PARTITIONS_MOST: u16 = 5_000;
/// And this many groups read it.
pub const GROUPS_MOST: usize = 12;
/// The default of a broker's `transaction.max.timeout.ms`.
const TRANSACTION_MAX_TIMEOUT_MS: u32 = 900_000;

/// One topic, with its producers, its brokers and the groups that read it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Design {
    pub producer: Producer,
    pub topic: Topic,
    pub cluster: Cluster,
    pub groups: Vec<Group>,
    /// Only a topology sets them, and only its text has them.
    pub features: Features,
}

/// The optional parts of Kafka that a topic and its readers use.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Features {
    /// `None` without tiered storage.
    pub local_retention_ms: Option<u64>,
    /// Consumer groups fetch from a replica in their own zone.
    pub follower_reads: bool,
    /// The readers that are share groups, by name, each with its lock duration.
    pub share_groups: Vec<(String, u32)>,
}

impl Features {
    pub(crate) fn is_share_group(&self, group: &Group) -> bool {
        self.lock_ms(group).is_some()
    }

    pub(crate) fn lock_ms(&self, group: &Group) -> Option<u32> {
        self.share_groups.iter().find(|(name, _)| *name == group.name).map(|(_, ms)| *ms)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Producer {
    /// The name of one of the workload's keys; none if records have no key.
    pub key: Option<String>,
    pub acks: Acks,
    pub idempotence: bool,
    pub max_in_flight: u32,
    pub linger_ms: u32,
    pub compression: Compression,
    /// Of the producers that use librdkafka, if there are any.
    pub partitioner: Partitioner,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    pub name: String,
    pub partitions: u16,
    pub replication_factor: u8,
    pub min_in_sync: u8,
    pub unclean_elections: bool,
    pub cleanup: CleanupPolicy,
    /// −1 for ever.
    pub retention_ms: i64,
    pub delete_retention_ms: i64,
    /// Of a real topic: the brokers of each partition, by id, the preferred leader first. Empty if Kafka places them.
    pub assignment: Vec<Vec<u32>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// Invariant: at least one, and no id twice.
    pub brokers: Vec<Broker>,
    pub size: BrokerSize,
    /// Brokers have `broker.rack`, so Kafka knows their zones.
    pub rack_aware: bool,
    /// Eligible leader replicas (KIP-966).
    pub elr: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broker {
    pub id: u32,
    /// Its rack or availability zone.
    pub zone: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    pub name: String,
    pub consumers: u16,
    pub commit: Commit,
    pub rebalance: Rebalance,
    /// Members have a `group.instance.id`.
    pub is_static: bool,
    pub max_poll_records: u32,
    pub max_poll_interval_ms: u32,
    /// Its sink overwrites by the record's id, so a repeated write changes nothing.
    pub upserts: bool,
}

/// An enum whose variants are words in a design's text.
macro_rules! choice {
    ($(#[$doc:meta])* $name:ident { $($(#[$note:meta])* $variant:ident = $word:literal,)+ }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name {
            $($(#[$note])* $variant,)+
        }

        impl $name {
            pub(super) const WORDS: &[&str] = &[$($word),+];

            #[must_use]
            pub fn word(self) -> &'static str {
                match self {
                    $($name::$variant => $word,)+
                }
            }

            pub(super) fn read(word: &str) -> Option<$name> {
                [$($name::$variant),+].into_iter().find(|choice| choice.word() == word)
            }
        }
    };
}

choice! {
    /// `compression.type`.
    Compression {
        None = "none",
        Snappy = "snappy",
        Lz4 = "lz4",
        Gzip = "gzip",
        Zstd = "zstd",
    }
}

choice! {
    /// librdkafka's `partitioner`.
    Partitioner {
        /// Its default.
        Crc32 = "consistent_random",
        /// As in Java.
        Murmur2 = "murmur2_random",
    }
}

choice! {
    /// The machines on offer. They are made up, and so are their prices.
    BrokerSize {
        Small = "small",
        Medium = "medium",
        Large = "large",
    }
}

choice! {
    /// When a consumer commits the offsets of a poll.
    Commit {
        BeforeWork = "before",
        /// Also what Java's auto-commit comes to, if the work is done before the next poll.
        AfterWork = "after",
        InTransaction = "transaction",
    }
}

choice! {
    /// How a group shares out its partitions.
    Rebalance {
        Eager = "eager",
        Cooperative = "cooperative",
        /// KIP-848.
        Consumer = "consumer",
    }
}

impl BrokerSize {
    /// Bytes a second, in each direction.
    #[must_use]
    pub fn network(self) -> u64 {
        self.times_small() * 125_000_000
    }

    #[must_use]
    pub fn disk_bytes(self) -> u64 {
        self.times_small() * 4_000_000_000_000
    }

    /// Dollars a month.
    #[must_use]
    pub fn price(self) -> u64 {
        self.times_small() * 400
    }

    fn times_small(self) -> u64 {
        match self {
            BrokerSize::Small => 1,
            BrokerSize::Medium => 2,
            BrokerSize::Large => 4,
        }
    }
}

impl Default for Producer {
    fn default() -> Self {
        Producer {
            key: None,
            acks: Acks::All,
            idempotence: true,
            max_in_flight: MAX_IN_FLIGHT,
            linger_ms: ProducerSettings::default().linger_ms,
            compression: Compression::None,
            partitioner: Partitioner::Crc32,
        }
    }
}

impl Producer {
    /// Its settings in a world. Like Kafka's, it retries until its time is up.
    pub(crate) fn settings(&self) -> ProducerSettings {
        ProducerSettings {
            acks: self.acks,
            idempotence: self.idempotence,
            max_in_flight: self.max_in_flight,
            linger_ms: self.linger_ms,
            retries: ProducerSettings::default_retries(true),
            ..ProducerSettings::default()
        }
    }
}

impl Default for Topic {
    fn default() -> Self {
        let LogSettings { cleanup, retention_ms, delete_retention_ms, .. } = LogSettings::default();
        Topic {
            name: "events".to_owned(),
            partitions: 1,
            replication_factor: 1,
            min_in_sync: 1,
            unclean_elections: false,
            cleanup,
            retention_ms,
            delete_retention_ms,
            assignment: Vec::new(),
        }
    }
}

impl Topic {
    /// `min.insync.replicas` as a leader applies it: never more than there are replicas.
    #[must_use]
    pub fn needs_in_sync(&self) -> u8 {
        self.min_in_sync.min(self.replication_factor)
    }
}

impl Default for Cluster {
    fn default() -> Self {
        Cluster { brokers: Cluster::spread(3, 1), size: BrokerSize::Small, rack_aware: false, elr: true }
    }
}

impl Cluster {
    /// Brokers 1 and up, in zones A and up, as evenly as possible.
    pub(crate) fn spread(brokers: usize, zones: usize) -> Vec<Broker> {
        let zone = |place: usize| ('A'..='Z').nth(place * zones.min(brokers) / brokers).unwrap_or('Z').to_string();
        (1..).zip(0..brokers).map(|(id, place)| Broker { id, zone: zone(place) }).collect()
    }

    /// The zones that have a broker, in the order of their first ones.
    #[must_use]
    pub fn zones(&self) -> Vec<&str> {
        let mut zones = Vec::new();
        for broker in &self.brokers {
            if !zones.contains(&broker.zone.as_str()) {
                zones.push(broker.zone.as_str());
            }
        }
        zones
    }
}

impl Group {
    /// One consumer, with the defaults of Kafka's Java client.
    #[must_use]
    pub fn named(name: &str) -> Group {
        Group {
            name: name.to_owned(),
            consumers: 1,
            commit: Commit::AfterWork,
            rebalance: Rebalance::Eager,
            is_static: false,
            max_poll_records: crate::command::ConsumerSettings::default().max_poll_records,
            max_poll_interval_ms: Membership::of(GroupIndex(1)).max_poll_interval_ms,
            upserts: false,
        }
    }

    /// Long enough for the slowest poll that the group allows, if a broker accepts that by default.
    pub(crate) fn transaction_timeout_ms(&self) -> u32 {
        self.max_poll_interval_ms.min(TRANSACTION_MAX_TIMEOUT_MS)
    }

    /// The settings of its members in a world.
    pub(crate) fn membership(&self) -> Membership {
        let (is_static, max_poll_interval_ms) = (self.is_static, self.max_poll_interval_ms);
        let eager = Membership { is_static, max_poll_interval_ms, ..Membership::of(GroupIndex(1)) };
        let strategies = Strategies { first: Assignor::CooperativeSticky, second: None };
        match self.rebalance {
            Rebalance::Eager => eager,
            Rebalance::Cooperative => Membership { strategies, ..eager },
            Rebalance::Consumer => Membership { protocol: GroupProtocol::Consumer, ..eager },
        }
    }
}
