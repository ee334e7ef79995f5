//! The three features' settings, which scripts and admin requests both give by Kafka's names.

use super::ShareLimits;
use crate::command::{CleanupPolicy, LogSettings, OffsetReset, read_reset};
use crate::ids::Rack;
use std::str::FromStr;

/// Validated values, as text. `Display` puts a space before each.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Settings(Vec<(&'static str, String)>);

impl Settings {
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&str> {
        self.iter().find(|(other, _)| *other == name).map(|(_, value)| value)
    }

    pub fn iter(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.0.iter().map(|(name, value)| (*name, value.as_str()))
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn parsed<T: FromStr>(&self, name: &str) -> Option<T> {
        self.get(name)?.parse().ok()
    }

    pub(crate) fn set(&mut self, name: &'static str, value: Option<String>) {
        self.0.retain(|(other, _)| *other != name);
        self.0.extend(value.map(|value| (name, value)));
    }

    /// These settings on top of earlier ones.
    pub(crate) fn over(&self, earlier: Option<&Settings>) -> Settings {
        let mut all = earlier.cloned().unwrap_or_default();
        self.iter().for_each(|(name, value)| all.set(name, Some(value.to_owned())));
        all
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Values {
    Between(i64, i64),
    OneOf(&'static [&'static str]),
    Reset,
    Rack,
    Text,
}

pub(crate) type SettingTable = &'static [(&'static str, Values)];

const BOOLEAN: Values = Values::OneOf(&["true", "false"]);
const WORK_TIME: Values = Values::Between(0, 86_400_000);
pub(crate) const LOCK_DURATION: &str = "share.record.lock.duration.ms";

pub(crate) const TOPIC_SETTINGS: SettingTable = &[
    ("remote.storage.enable", BOOLEAN),
    ("local.retention.ms", Values::Between(-2, i64::MAX)),
    ("local.retention.bytes", Values::Between(-2, i64::MAX)),
    ("remote.log.copy.disable", BOOLEAN),
    ("remote.log.delete.on.disable", BOOLEAN),
];

pub(crate) const GROUP_SETTINGS: SettingTable = &[
    ("share.auto.offset.reset", Values::Reset),
    ("share.delivery.count.limit", Values::Between(2, 10)),
    ("share.heartbeat.interval.ms", Values::Between(5_000, 15_000)),
    ("share.isolation.level", Values::OneOf(&["read_committed", "read_uncommitted"])),
    ("share.partition.max.record.locks", Values::Between(100, 4_000)),
    (LOCK_DURATION, Values::Between(1_000, 3_600_000)),
    ("share.renew.acknowledge.enable", BOOLEAN),
    ("share.session.timeout.ms", Values::Between(45_000, 60_000)),
];

pub(crate) const PRODUCER_SETTINGS: SettingTable = &[("zone", Values::Rack)];

pub(crate) const CONSUMER_SETTINGS: SettingTable = &[
    ("client.rack", Values::Rack),
    ("zone", Values::Rack),
    ("metadata.max.age.ms", Values::Between(1, i32::MAX as i64)),
    ("slow.on", Values::Text),
    ("slow.ms", WORK_TIME),
];

pub(crate) const SHARE_CONSUMER_SETTINGS: SettingTable = &[
    ("poll", Values::OneOf(&["loop", "hand"])),
    ("max.poll.records", Values::Between(1, 1_000_000)),
    ("share.acquire.mode", Values::OneOf(&["batch_optimized", "record_limit"])),
    ("share.acknowledgement.mode", Values::OneOf(&["implicit", "explicit"])),
    ("work.ms", WORK_TIME),
    ("slow.on", Values::Text),
    ("slow.ms", WORK_TIME),
    ("renew.ms", Values::Between(100, 86_400_000)),
    ("zone", Values::Rack),
];

/// The brokers' static settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct BrokerFeatures {
    pub has_remote_storage: bool,
    pub is_rack_aware: bool,
    pub task_interval_ms: u32,
    pub remote_fetch_wait_ms: u32,
    pub lock_duration_ms: u32,
    pub min_lock_duration_ms: u32,
    pub max_lock_duration_ms: u32,
    pub delivery_count_limit: u32,
    pub max_record_locks: u32,
}

impl Default for BrokerFeatures {
    fn default() -> Self {
        BrokerFeatures {
            has_remote_storage: false,
            is_rack_aware: false,
            task_interval_ms: 30_000,
            remote_fetch_wait_ms: 500,
            lock_duration_ms: 30_000,
            min_lock_duration_ms: 15_000,
            max_lock_duration_ms: 60_000,
            delivery_count_limit: 5,
            max_record_locks: 2_000,
        }
    }
}

impl BrokerFeatures {
    pub(crate) const REMOTE_STORAGE: &str = "remote.log.storage.system.enable";
    pub(crate) const SELECTOR: &str = "replica.selector.class";
    pub(crate) const RACK_AWARE: &str = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    /// Each number's name, bounds and value.
    pub(crate) fn numbers(&mut self) -> [(&'static str, i32, i32, &mut u32); 7] {
        [
            ("remote.log.manager.task.interval.ms", 1, i32::MAX, &mut self.task_interval_ms),
            ("remote.fetch.max.wait.ms", 1, i32::MAX, &mut self.remote_fetch_wait_ms),
            ("group.share.record.lock.duration.ms", 1_000, 3_600_000, &mut self.lock_duration_ms),
            ("group.share.min.record.lock.duration.ms", 1_000, 30_000, &mut self.min_lock_duration_ms),
            ("group.share.max.record.lock.duration.ms", 30_000, 3_600_000, &mut self.max_lock_duration_ms),
            ("group.share.delivery.count.limit", 2, 10, &mut self.delivery_count_limit),
            ("group.share.partition.max.record.locks", 100, 4_000, &mut self.max_record_locks),
        ]
    }

    /// Those that differ from Kafka's defaults.
    pub(crate) fn changed(mut self) -> Settings {
        let mut settings = Settings::default();
        settings.set(Self::REMOTE_STORAGE, self.has_remote_storage.then(|| "true".into()));
        settings.set(Self::SELECTOR, self.is_rack_aware.then(|| Self::RACK_AWARE.into()));
        for ((name, .., value), (.., default)) in self.numbers().into_iter().zip(Self::default().numbers()) {
            settings.set(name, (value != default).then(|| value.to_string()));
        }
        settings
    }

    pub(crate) fn allows_lock_duration(self, ms: u32) -> bool {
        (self.min_lock_duration_ms..=self.max_lock_duration_ms).contains(&ms)
    }
}

/// A share group's settings, with the brokers' defaults filled in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShareConfig {
    pub limits: ShareLimits,
    pub offset_reset: OffsetReset,
    pub reads_committed: bool,
    pub heartbeat_interval_ms: u32,
    pub session_timeout_ms: u32,
}

impl ShareConfig {
    pub(crate) fn of(own: &Settings, broker: BrokerFeatures) -> Self {
        let number = |name, default| own.parsed::<u32>(name).unwrap_or(default);
        ShareConfig {
            limits: ShareLimits {
                lock_duration_ms: number(LOCK_DURATION, broker.lock_duration_ms),
                delivery_count_limit: number("share.delivery.count.limit", broker.delivery_count_limit) as u16,
                max_record_locks: number("share.partition.max.record.locks", broker.max_record_locks),
                allows_renewal: own.get("share.renew.acknowledge.enable") != Some("false"),
            },
            offset_reset: own.get("share.auto.offset.reset").and_then(read_reset).unwrap_or(OffsetReset::Latest),
            reads_committed: own.get("share.isolation.level") == Some("read_committed"),
            heartbeat_interval_ms: number("share.heartbeat.interval.ms", 5_000),
            session_timeout_ms: number("share.session.timeout.ms", 45_000),
        }
    }
}

/// A tiered topic's settings. A limit of −2 is the same as the total one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TierConfig {
    pub local_retention_ms: i64,
    pub local_retention_bytes: i64,
    pub is_copy_disabled: bool,
}

/// Why Kafka refuses a topic's settings (`LogConfig`). `unit` is `ms` or `bytes`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TierProblem {
    NoRemoteStorage,
    Compacted,
    LocalExceedsTotal { unit: &'static str, local: i64, total: i64 },
    LocalDiffersWithoutCopying { unit: &'static str },
    DisabledWithoutDeleting,
}

impl TierConfig {
    pub(crate) fn of(settings: &Settings) -> Option<Self> {
        (settings.get("remote.storage.enable") == Some("true")).then(|| TierConfig {
            local_retention_ms: settings.parsed("local.retention.ms").unwrap_or(-2),
            local_retention_bytes: settings.parsed("local.retention.bytes").unwrap_or(-2),
            is_copy_disabled: settings.get("remote.log.copy.disable") == Some("true"),
        })
    }

    /// The settings that apply to a broker's disk.
    pub(crate) fn local(self, total: LogSettings) -> LogSettings {
        let limit = |local, total| if local == -2 { total } else { local };
        LogSettings {
            retention_ms: limit(self.local_retention_ms, total.retention_ms),
            retention_bytes: limit(self.local_retention_bytes, total.retention_bytes),
            ..total
        }
    }

    pub(crate) fn validate(self, total: LogSettings) -> Result<(), TierProblem> {
        if total.cleanup != CleanupPolicy::Delete {
            return Err(TierProblem::Compacted);
        }
        let local = self.local(total);
        for (unit, local, total) in
            [("bytes", local.retention_bytes, total.retention_bytes), ("ms", local.retention_ms, total.retention_ms)]
        {
            if total >= 0 && !(0..=total).contains(&local) {
                return Err(TierProblem::LocalExceedsTotal { unit, local, total });
            } else if self.is_copy_disabled && local != total {
                return Err(TierProblem::LocalDiffersWithoutCopying { unit });
            }
        }
        Ok(())
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ClientOptions {
    /// `client.rack`.
    pub rack: Option<Rack>,
    /// Where it runs.
    pub zone: Option<Rack>,
    pub metadata_max_age_ms: Option<u32>,
    /// A record whose key or value contains this text takes this long instead of `work.ms`.
    pub slow: Option<(String, u32)>,
}

impl ClientOptions {
    /// How long a record with this key and value takes, if it is a slow one.
    #[must_use]
    pub fn slow_ms(&self, texts: [Option<&[u8]>; 2]) -> Option<u32> {
        let (text, ms) = self.slow.as_ref()?;
        texts.into_iter().flatten().any(|it| String::from_utf8_lossy(it).contains(text)).then_some(*ms)
    }

    pub(crate) fn of(settings: &Settings) -> Self {
        let [rack, zone] = ["client.rack", "zone"].map(|name| settings.get(name).and_then(Rack::read));
        ClientOptions {
            rack,
            zone: zone.or(rack),
            metadata_max_age_ms: settings.parsed("metadata.max.age.ms"),
            slow: settings.parsed("slow.on").zip(settings.parsed("slow.ms")),
        }
    }
}
