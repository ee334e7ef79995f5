//! The settings of a cluster, with their parsing, printing and reference rows.

mod broker_config;
pub(super) mod options;
pub(super) mod parse;
mod print;
pub(super) mod timings;

pub use broker_config::BrokerConfig;
pub(crate) use timings::Timings;

pub use crate::client::MAX_BROKERS;

use super::{LogSettings, TopicSettings, TransactionVersion};
use crate::ids::{BrokerId, Rack};
use crate::rules::storage::StorageRule;
use crate::rules::transaction_checks::TransactionChecks;

const VERIFIES_PARTITIONS: &str = "transaction.partition.verification.enable";
const TIMED_OUT_CHECK: &str = "transaction.abort.timed.out.transaction.cleanup.interval.ms";

/// What a cluster is made of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClusterSettings {
    pub brokers: u8,
    /// None: nobody changes the metadata, so the leader stays and all replicas are in sync for good.
    pub controllers: u8,
    /// How many of the brokers have a replica of each partition: of the first, the first ones.
    pub replication_factor: u8,
    /// Of topic t1. With 0 there is no such topic, and commands infer theirs.
    pub partitions: u16,
    pub storage: StorageRule,
    pub topic: TopicSettings,
    /// `eligible.leader.replicas.version` is 1.
    pub elr: bool,
    /// `replica.lag.time.max.ms`.
    pub lag_max_ms: u32,
    /// None: logs keep everything in one file.
    pub log: Option<LogSettings>,
    /// `offsets.topic.num.partitions`; 0: committed offsets are kept without a log.
    pub offsets_partitions: u16,
    /// `transaction.state.log.num.partitions`; 0: there are no transactions.
    pub transaction_partitions: u16,
    /// `transaction.version`.
    pub transaction_version: TransactionVersion,
    pub transaction_checks: TransactionChecks,
    /// `broker.rack` of each broker, if they have racks. Replicas of a partition are spread over them.
    pub racks: [Option<Rack>; MAX_BROKERS as usize],
    pub broker: BrokerConfig,
    /// `max.message.bytes` of `t1`.
    pub max_message_bytes: Option<u32>,
    /// Replicas are placed from a seeded random start, instead of from the first broker on.
    pub shuffles_replicas: bool,
    /// Without this, topics are never created on demand, whatever `auto.create.topics.enable` says.
    pub can_auto_create_topics: bool,
}

/// The most brokers in an attack on the canvas. A cluster's limit is [`MAX_BROKERS`].
pub const BROKERS_MOST: usize = 5;

impl ClusterSettings {
    /// So many brokers and no controller, everything else by default.
    #[must_use]
    pub fn of_brokers(brokers: u8) -> Self {
        ClusterSettings {
            brokers,
            controllers: 0,
            replication_factor: brokers,
            partitions: 1,
            storage: StorageRule::Keep,
            topic: TopicSettings::default(),
            elr: true,
            lag_max_ms: LAG_MAX_MS,
            log: None,
            offsets_partitions: 0,
            transaction_partitions: 0,
            transaction_version: TransactionVersion::V2,
            transaction_checks: TransactionChecks::default(),
            racks: Default::default(),
            broker: BrokerConfig::default(),
            max_message_bytes: None,
            shuffles_replicas: false,
            can_auto_create_topics: false,
        }
    }

    /// The brokers that it starts with.
    pub(crate) fn broker_ids(&self) -> impl Iterator<Item = BrokerId> + use<> {
        let before_first = self.broker.ids().next().map_or(0, |first| first.0 - 1);
        (1..=self.brokers).map(move |ordinal| BrokerId(before_first + ordinal))
    }

    /// The rack of this broker.
    #[must_use]
    pub fn rack_of(&self, broker: BrokerId) -> Option<Rack> {
        let place = usize::from(broker.ordinal()).checked_sub(1)?;
        self.racks.get(place).copied().flatten()
    }
}

/// The default of `replica.lag.time.max.ms`.
pub const LAG_MAX_MS: u32 = 30_000;
