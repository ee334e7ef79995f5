//! The optional features' settings: as they were given, and with the defaults filled in.

mod broker;
mod table;

pub(crate) use broker::BrokerFeatures;
pub use table::{AcknowledgementMode, ShareOffsetReset};
pub(crate) use table::{NamedSettings, Values};

use crate::bytes::{Compression, TimestampType};
use crate::client::IsolationLevel;
use crate::command::{CleanupPolicy, LogSettings, OffsetReset, Polls};
use crate::ids::Rack;
use crate::rules::share_partition::{AcquireMode, ShareLimits};
use std::collections::BTreeMap;
use table::Values::{Between, OneOf};
use table::{SettingValue, settings};

const BOOLEAN: Values = OneOf(&["true", "false"]);
const WORK_TIME: Values = Between(0, 86_400_000);

settings! {
    /// A topic's settings for tiered storage.
    #[derive(Copy)]
    TierSettings {
        is_enabled: bool = "remote.storage.enable" in BOOLEAN,
        local_retention_ms: i64 = "local.retention.ms" in Between(-2, i64::MAX),
        local_retention_bytes: i64 = "local.retention.bytes" in Between(-2, i64::MAX),
        is_copy_disabled: bool = "remote.log.copy.disable" in BOOLEAN,
        deletes_on_disable: bool = "remote.log.delete.on.disable" in BOOLEAN,
    }
}

settings! {
    GroupSettings {
        offset_reset: ShareOffsetReset = "share.auto.offset.reset" in Values::Reset,
        delivery_count_limit: u16 = "share.delivery.count.limit" in Between(2, 10),
        heartbeat_interval_ms: u32 = "share.heartbeat.interval.ms" in Between(5_000, 15_000),
        isolation_level: IsolationLevel = "share.isolation.level" in OneOf(&["read_committed", "read_uncommitted"]),
        max_record_locks: u32 = "share.partition.max.record.locks" in Between(100, 4_000),
        lock_duration_ms: u32 = "share.record.lock.duration.ms" in Between(1_000, 3_600_000),
        allows_renewal: bool = "share.renew.acknowledge.enable" in BOOLEAN,
        session_timeout_ms: u32 = "share.session.timeout.ms" in Between(45_000, 60_000),
    }
}

settings! {
    /// A producer only has `zone` and `compression`, where `none` counts as not set.
    ClientSettings {
        rack: Rack = "client.rack" in Values::Rack,
        zone: Rack = "zone" in Values::Rack,
        metadata_max_age_ms: u32 = "metadata.max.age.ms" in Between(1, i32::MAX as i64),
        slow_on: String = "slow.on" in Values::Text,
        slow_ms: u32 = "slow.ms" in WORK_TIME,
        compression: Compression = "compression.type" in OneOf(ClientSettings::CODECS),
    }
}

settings! {
    /// A topic's.
    #[derive(Copy)]
    TimestampSettings {
        kind: TimestampType = "message.timestamp.type" in OneOf(&["CreateTime", "LogAppendTime"]),
    }
}

impl ClientSettings {
    pub(in crate::command) const OF_PRODUCER: &[&str] = &["zone", "compression.type"];
    pub(in crate::command) const OF_CONSUMER: &[&str] =
        &["client.rack", "zone", "metadata.max.age.ms", "slow.on", "slow.ms"];
    pub(crate) const CODECS: &[&str] = &["none", "gzip", "lz4"];
}

/// A broker's page cache, and the disk under it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PageCacheSettings {
    pub capacity_bytes: u64,
    /// Never 0.
    pub disk_bytes_per_second: u64,
}

impl PageCacheSettings {
    pub(crate) const DISK_BYTES_PER_SECOND: u64 = 100_000_000;
}

settings! {
    ShareConsumerSettings {
        polls: Polls = "poll" in OneOf(&["loop", "hand"]),
        max_poll_records: u32 = "max.poll.records" in Between(1, 1_000_000),
        acquire_mode: AcquireMode = "share.acquire.mode" in OneOf(&["batch_optimized", "record_limit"]),
        acknowledgement_mode: AcknowledgementMode = "share.acknowledgement.mode" in OneOf(&["implicit", "explicit"]),
        work_ms: u32 = "work.ms" in WORK_TIME,
        slow_on: String = "slow.on" in Values::Text,
        slow_ms: u32 = "slow.ms" in WORK_TIME,
        renew_ms: u32 = "renew.ms" in Between(100, 86_400_000),
        zone: Rack = "zone" in Values::Rack,
    }
}

impl ShareConsumerSettings {
    pub(crate) fn client(&self) -> ClientSettings {
        ClientSettings { zone: self.zone, slow_on: self.slow_on.clone(), slow_ms: self.slow_ms, ..Default::default() }
    }
}

/// All that is set for a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct GroupOverrides {
    pub share: GroupSettings,
    /// Kafka's other group settings, which an admin client can set and read back.
    unsimulated: BTreeMap<&'static str, String>,
}

impl GroupOverrides {
    pub(crate) fn set(&mut self, name: &'static str, text: Option<String>) {
        match text {
            _ if GroupSettings::has_name(name) => self.share.set(name, text.as_deref()),
            Some(text) => _ = self.unsimulated.insert(name, text),
            None => _ = self.unsimulated.remove(name),
        }
    }

    pub(crate) fn entries(&self) -> Vec<(&'static str, String)> {
        self.share.entries().into_iter().chain(self.unsimulated.clone()).collect()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

impl std::fmt::Display for GroupOverrides {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        crate::command::write_settings(f, &self.entries())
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
    pub(crate) fn of(own: &GroupSettings, broker: BrokerFeatures) -> Self {
        ShareConfig {
            limits: ShareLimits {
                lock_duration_ms: own.lock_duration_ms.unwrap_or(broker.lock_duration_ms),
                delivery_count_limit: own.delivery_count_limit.unwrap_or(broker.delivery_count_limit as u16),
                max_record_locks: own.max_record_locks.unwrap_or(broker.max_record_locks),
                allows_renewal: own.allows_renewal.unwrap_or(true),
            },
            offset_reset: own.offset_reset.as_ref().map_or(OffsetReset::Latest, |it| it.strategy),
            reads_committed: own.isolation_level == Some(IsolationLevel::ReadCommitted),
            heartbeat_interval_ms: own.heartbeat_interval_ms.unwrap_or(5_000),
            session_timeout_ms: own.session_timeout_ms.unwrap_or(45_000),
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
pub enum TierProblem {
    NoRemoteStorage,
    Compacted,
    LocalExceedsTotal { unit: &'static str, local: i64, total: i64 },
    LocalDiffersWithoutCopying { unit: &'static str },
    DisabledWithoutDeleting,
}

impl TierConfig {
    pub(crate) fn of(settings: &TierSettings) -> Option<Self> {
        settings.is_enabled?.then(|| TierConfig {
            local_retention_ms: settings.local_retention_ms.unwrap_or(-2),
            local_retention_bytes: settings.local_retention_bytes.unwrap_or(-2),
            is_copy_disabled: settings.is_copy_disabled.unwrap_or(false),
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
    pub(crate) compression: Option<Compression>,
}

impl ClientOptions {
    /// How long a record with this key and value takes, if it is a slow one.
    #[must_use]
    pub fn slow_ms(&self, texts: [Option<&[u8]>; 2]) -> Option<u32> {
        let (text, ms) = self.slow.as_ref()?;
        texts.into_iter().flatten().any(|it| String::from_utf8_lossy(it).contains(text)).then_some(*ms)
    }

    pub(crate) fn of(settings: &ClientSettings) -> Self {
        ClientOptions {
            rack: settings.rack,
            zone: settings.zone.or(settings.rack),
            metadata_max_age_ms: settings.metadata_max_age_ms,
            slow: settings.slow_on.clone().zip(settings.slow_ms),
            compression: settings.compression,
        }
    }
}
