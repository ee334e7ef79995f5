//! Settings that all brokers share: defaults for new topics, the internal topics, and expiry times.

use super::Timings;
use crate::command::features::settings::BrokerFeatures;
use crate::command::parse::{Arguments, Read, yes_or_no};
use crate::command::topic::parse::PARTITIONS_MOST;
use crate::command::{LogSettings, MAX_BROKERS};
use crate::ids::BrokerId;
use crate::ids::names::NAMED_BROKERS;
use crate::rules::offset_expiry::{OFFSETS_CHECK_INTERVAL_MS, OFFSETS_RETENTION_MS};
use crate::rules::retention::RETENTION_CHECK_INTERVAL_MS;
use std::fmt;

const RETENTION_CHECK: &str = "log.retention.check.interval.ms";
pub(super) const TRANSACTIONAL_ID_CHECK: &str = "transaction.remove.expired.transaction.cleanup.interval.ms";

/// Part of every broker's `server.properties`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct BrokerConfig {
    /// Whether the cluster's topic settings are the defaults for every topic, instead of only applying to `t1`.
    pub topic_defaults: bool,
    /// `default.replication.factor`. `None` means all brokers.
    pub default_replication_factor: Option<u8>,
    /// `num.partitions`.
    pub num_partitions: u16,
    /// `message.max.bytes`.
    pub message_max_bytes: u32,
    /// `log.retention.check.interval.ms`, unless it is the default.
    retention_check_ms: Option<u32>,
    /// `offsets.topic.replication.factor`. `None` means the same as `t1`.
    pub offsets_replication_factor: Option<u8>,
    /// `offsets.topic.segment.bytes`.
    pub offsets_segment_bytes: u32,
    /// `offsets.retention.minutes`.
    pub offsets_retention_minutes: u32,
    /// `offsets.retention.check.interval.ms`.
    pub offsets_check_ms: u32,
    /// `transaction.state.log.replication.factor`. `None` means the same as `t1`.
    pub transaction_replication_factor: Option<u8>,
    /// `transaction.state.log.min.isr`.
    pub transaction_min_isr: u8,
    /// `transaction.state.log.segment.bytes`.
    pub transaction_segment_bytes: u32,
    /// `transactional.id.expiration.ms`.
    pub transactional_id_expiration_ms: u32,
    /// `transaction.remove.expired.transaction.cleanup.interval.ms`.
    pub transactional_id_check_ms: u32,
    /// `producer.id.expiration.ms`.
    pub producer_id_expiration_ms: u32,
    /// `producer.id.expiration.check.interval.ms`.
    pub producer_id_check_ms: u32,
    /// The opposite of `auto.create.topics.enable`.
    pub(crate) forbids_auto_creation: bool,
    /// Set when the cluster starts, if `node-ids` came first.
    pub(crate) has_named_brokers: bool,
    pub(crate) features: BrokerFeatures,
    pub(crate) timings: Timings,
}

impl Default for BrokerConfig {
    fn default() -> Self {
        let segment_bytes = u32::try_from(LogSettings::of_offsets_topic().segment_bytes).unwrap_or(u32::MAX);
        BrokerConfig {
            topic_defaults: false,
            default_replication_factor: None,
            num_partitions: 1,
            message_max_bytes: 1_048_588,
            retention_check_ms: None,
            offsets_replication_factor: None,
            offsets_segment_bytes: segment_bytes,
            offsets_retention_minutes: u32::try_from(OFFSETS_RETENTION_MS / 60_000).unwrap_or(u32::MAX),
            offsets_check_ms: u32::try_from(OFFSETS_CHECK_INTERVAL_MS).unwrap_or(u32::MAX),
            transaction_replication_factor: None,
            transaction_min_isr: 2,
            transaction_segment_bytes: segment_bytes,
            transactional_id_expiration_ms: 604_800_000,
            transactional_id_check_ms: 3_600_000,
            producer_id_expiration_ms: 86_400_000,
            producer_id_check_ms: 600_000,
            forbids_auto_creation: false,
            has_named_brokers: false,
            features: Default::default(),
            timings: Default::default(),
        }
    }
}

impl BrokerConfig {
    /// Sets `remote.log.storage.system.enable`, and whether `replica.selector.class` is the rack-aware one.
    pub fn enable_features(&mut self, has_remote_storage: bool, is_rack_aware: bool) {
        self.features = BrokerFeatures { has_remote_storage, is_rack_aware, ..self.features };
    }

    pub(crate) const AUTO_CREATE: &str = "auto.create.topics.enable";

    /// Every id that a broker of this cluster can have.
    pub(crate) fn ids(&self) -> impl Iterator<Item = BrokerId> + use<> {
        if self.has_named_brokers { NAMED_BROKERS } else { 1..=MAX_BROKERS }.map(BrokerId)
    }

    pub(super) fn parse(rest: &mut Arguments) -> Read<Self> {
        let (default, max_replicas) = (BrokerConfig::default(), MAX_BROKERS.into());
        let mut config = BrokerConfig {
            topic_defaults: yes_or_no(rest, "topic.defaults")?.unwrap_or(default.topic_defaults),
            default_replication_factor: rest.number("default.replication.factor", 1, max_replicas)?,
            num_partitions: rest.number("num.partitions", 1, PARTITIONS_MOST)?.unwrap_or(default.num_partitions),
            retention_check_ms: rest
                .number(RETENTION_CHECK, 1, i32::MAX.into())?
                .filter(|ms: &u32| i64::from(*ms) != RETENTION_CHECK_INTERVAL_MS),
            offsets_replication_factor: rest.number("offsets.topic.replication.factor", 1, max_replicas)?,
            transaction_replication_factor: rest.number("transaction.state.log.replication.factor", 1, max_replicas)?,
            transaction_min_isr: rest
                .number("transaction.state.log.min.isr", 1, max_replicas)?
                .unwrap_or(default.transaction_min_isr),
            forbids_auto_creation: yes_or_no(rest, Self::AUTO_CREATE)? == Some(false),
            features: BrokerFeatures::parse(rest)?,
            timings: Timings::parse(rest)?,
            ..default
        };
        for (name, min, value) in config.sizes_and_times() {
            *value = rest.number(name, min, i32::MAX.into())?.unwrap_or(*value);
        }
        Ok(config)
    }

    pub(crate) fn retention_check_ms(&self) -> i64 {
        self.retention_check_ms.map_or(RETENTION_CHECK_INTERVAL_MS, i64::from)
    }

    /// Each setting's name, minimum and value.
    fn sizes_and_times(&mut self) -> [(&'static str, i64, &mut u32); 9] {
        [
            ("message.max.bytes", 0, &mut self.message_max_bytes),
            ("offsets.topic.segment.bytes", 1_048_576, &mut self.offsets_segment_bytes),
            ("offsets.retention.minutes", 1, &mut self.offsets_retention_minutes),
            ("offsets.retention.check.interval.ms", 1, &mut self.offsets_check_ms),
            ("transaction.state.log.segment.bytes", 1_048_576, &mut self.transaction_segment_bytes),
            ("transactional.id.expiration.ms", 1, &mut self.transactional_id_expiration_ms),
            (TRANSACTIONAL_ID_CHECK, 1, &mut self.transactional_id_check_ms),
            ("producer.id.expiration.ms", 1, &mut self.producer_id_expiration_ms),
            ("producer.id.expiration.check.interval.ms", 1, &mut self.producer_id_check_ms),
        ]
    }

    /// Every numeric setting that has a value.
    pub(crate) fn numbers(mut self) -> Vec<(&'static str, u32)> {
        let replicas = [
            ("default.replication.factor", self.default_replication_factor),
            ("offsets.topic.replication.factor", self.offsets_replication_factor),
            ("transaction.state.log.replication.factor", self.transaction_replication_factor),
            ("transaction.state.log.min.isr", Some(self.transaction_min_isr)),
        ];
        let mut numbers = vec![("num.partitions", self.num_partitions.into())];
        numbers.extend(replicas.into_iter().filter_map(|(name, value)| Some((name, u32::from(value?)))));
        numbers.extend(self.sizes_and_times().map(|(name, _, value)| (name, *value)));
        numbers.extend(self.retention_check_ms.map(|ms| (RETENTION_CHECK, ms)));
        numbers.extend(self.timings.numbers());
        numbers
    }
}

/// Prints the settings that differ from the default, each after a space.
impl fmt::Display for BrokerConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.topic_defaults {
            f.write_str(" topic.defaults=true")?;
        }
        if self.forbids_auto_creation {
            write!(f, " {}=false", Self::AUTO_CREATE)?;
        }
        crate::command::write_settings(f, &self.features.changed())?;
        let defaults = BrokerConfig::default().numbers();
        let mut changed = self.numbers().into_iter().filter(|setting| !defaults.contains(setting));
        changed.try_for_each(|(name, value)| write!(f, " {name}={value}"))
    }
}
