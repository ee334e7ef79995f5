//! Converts between Kafka's settings, as text, and the ones that the engine acts on.

use crate::client::ErrorCode;
use crate::client::admin::AdminResult;
use crate::client::admin::INTERNAL_SEGMENT_BYTES;
use crate::command::{BrokerConfig, CleanupPolicy, LogSettings, TopicSettings};
use crate::features::{NamedSettings, TierProblem, TierSettings};
use crate::ids::TopicName;
use crate::pairs::InOrder;
use crate::state::Known;
use crate::state::admin::ConfigMap;
use crate::world::World;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct TopicConfig {
    pub replication: TopicSettings,
    pub log: LogSettings,
    pub max_message_bytes: u32,
}

impl Default for TopicConfig {
    fn default() -> Self {
        TopicConfig {
            replication: TopicSettings::default(),
            log: LogSettings::default(),
            max_message_bytes: BrokerConfig::default().message_max_bytes,
        }
    }
}

impl TopicConfig {
    pub(super) fn of(known: &Known, inherited: TopicConfig) -> Self {
        TopicConfig {
            replication: known.topic,
            log: known.log.unwrap_or_default(),
            max_message_bytes: known.max_message_bytes.unwrap_or(inherited.max_message_bytes),
        }
    }

    /// Applies validated values.
    pub(super) fn with(mut self, values: &ConfigMap) -> Self {
        for (name, text) in values {
            let number: i64 = text.parse().unwrap_or(0);
            match name.as_str() {
                "min.insync.replicas" => self.replication.min_in_sync = number.try_into().unwrap_or(u8::MAX),
                "unclean.leader.election.enable" => self.replication.unclean_elections = text == "true",
                "max.message.bytes" => self.max_message_bytes = number.try_into().unwrap_or(0),
                "cleanup.policy" => self.log.cleanup = CleanupPolicy::read(text).unwrap_or_default(),
                "segment.bytes" if values.contains_key(INTERNAL_SEGMENT_BYTES) => {}
                "segment.bytes" | INTERNAL_SEGMENT_BYTES => self.log.segment_bytes = number.unsigned_abs(),
                "segment.ms" => self.log.segment_ms = number.max(1),
                "segment.index.bytes" => self.log.segment_index_bytes = number.unsigned_abs(),
                "retention.ms" => self.log.retention_ms = number.max(-1),
                "retention.bytes" => self.log.retention_bytes = number.max(-1),
                "min.cleanable.dirty.ratio" => self.log.min_dirty_millionths = millionths(text).unwrap_or(0),
                "delete.retention.ms" => self.log.delete_retention_ms = number,
                "min.compaction.lag.ms" => self.log.min_compaction_lag_ms = number,
                "max.compaction.lag.ms" => self.log.max_compaction_lag_ms = number,
                _ => {}
            }
        }
        self
    }

    fn values(self) -> [(&'static str, String); 13] {
        let (log, ratio) = (self.log, self.log.min_dirty_millionths);
        let fraction = format!("{:06}", ratio % 1_000_000);
        [
            ("min.insync.replicas", self.replication.min_in_sync.to_string()),
            ("unclean.leader.election.enable", self.replication.unclean_elections.to_string()),
            ("max.message.bytes", self.max_message_bytes.to_string()),
            ("cleanup.policy", log.cleanup.word().to_owned()),
            ("segment.bytes", log.segment_bytes.to_string()),
            ("segment.ms", log.segment_ms.to_string()),
            ("segment.index.bytes", log.segment_index_bytes.to_string()),
            ("retention.ms", log.retention_ms.to_string()),
            ("retention.bytes", log.retention_bytes.to_string()),
            ("min.cleanable.dirty.ratio", format!("{}.{:0<1}", ratio / 1_000_000, fraction.trim_end_matches('0'))),
            ("delete.retention.ms", log.delete_retention_ms.to_string()),
            ("min.compaction.lag.ms", log.min_compaction_lag_ms.to_string()),
            ("max.compaction.lag.ms", log.max_compaction_lag_ms.to_string()),
        ]
    }

    /// The values that turn `base` into this.
    pub(super) fn difference(self, base: TopicConfig) -> ConfigMap {
        let changed = self.values().into_iter().zip(base.values()).filter(|(own, base)| own != base);
        changed.map(|((name, value), _)| (name.to_owned(), value)).in_order()
    }

    pub(super) fn validated(self) -> AdminResult<Self> {
        let (min, max) = (self.log.min_compaction_lag_ms, self.log.max_compaction_lag_ms);
        if min > max {
            return Err(ErrorCode::InvalidConfig.because(format!(
                "conflict topic config setting min.compaction.lag.ms ({min}) > max.compaction.lag.ms ({max})"
            )));
        }
        Ok(self)
    }
}

impl World {
    /// Those of a topic's overrides that are about tiered storage, validated.
    pub(super) fn tier_settings(
        &self,
        topic: TopicName,
        overrides: &ConfigMap,
        log: LogSettings,
    ) -> AdminResult<TierSettings> {
        let mut settings = TierSettings::default();
        overrides.iter().for_each(|(name, value)| settings.set(name, Some(value)));
        self.validate_tiering(topic, &settings, log).map_err(|it| ErrorCode::InvalidConfig.because(message(it)))?;
        Ok(settings)
    }
}

fn message(problem: TierProblem) -> String {
    match problem {
        TierProblem::NoRemoteStorage => String::from(
            "Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log \
             storage.",
        ),
        TierProblem::Compacted => String::from(
            "Remote log storage only supports topics with cleanup.policy=delete or cleanup.policy being an empty list.",
        ),
        TierProblem::LocalExceedsTotal { unit, local, total } => {
            let why = match local {
                -1 => format!("-1 as retention.{unit} value is set as {total}."),
                _ => format!("more than retention.{unit} property value: {total}"),
            };
            format!("Invalid value {local} for configuration local.retention.{unit}: Value must not be {why}")
        }
        TierProblem::LocalDiffersWithoutCopying { unit } => format!(
            "When `remote.log.copy.disable` is set to true, the `local.retention.{unit}` and `retention.{unit}` must \
             be set to the identical value because there will be no more logs copied to the remote storage."
        ),
        TierProblem::DisabledWithoutDeleting => String::from(
            "It is invalid to disable remote storage without deleting remote data. If you want to keep the remote \
             data and turn to read only, please set `remote.storage.enable=true,remote.log.copy.disable=true`. If you \
             want to disable remote storage and delete all remote data, please set \
             `remote.storage.enable=false,remote.log.delete.on.disable=true`.",
        ),
    }
}

/// Reads a ratio as Java prints it: `0.5` or `5.0E-4`.
fn millionths(text: &str) -> Option<u32> {
    let (mantissa, exponent) = text.split_once("E-").unwrap_or((text, "0"));
    let scaled: u32 = format!("{:0<7.7}", mantissa.replace('.', "")).parse().ok()?;
    Some(scaled / 10_u32.checked_pow(exponent.parse().ok()?)?)
}
