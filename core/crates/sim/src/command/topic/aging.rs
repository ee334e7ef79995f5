//! How a topic's logs age: when a file is closed, when it goes, and whether it is compacted.

use std::fmt;

/// `cleanup.policy`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum CleanupPolicy {
    #[default]
    Delete,
    Compact,
    CompactAndDelete,
}

impl CleanupPolicy {
    pub(super) const WORDS: [&'static str; 3] = ["delete", "compact", "compact,delete"];

    /// As a script has it. The order of the two words is no matter.
    pub fn read(word: &str) -> Option<CleanupPolicy> {
        match word {
            "delete" => Some(CleanupPolicy::Delete),
            "compact" => Some(CleanupPolicy::Compact),
            "compact,delete" | "delete,compact" => Some(CleanupPolicy::CompactAndDelete),
            _ => None,
        }
    }

    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            CleanupPolicy::Delete => "delete",
            CleanupPolicy::Compact => "compact",
            CleanupPolicy::CompactAndDelete => "compact,delete",
        }
    }

    /// Does the log cleaner work on the topic?
    #[must_use]
    pub fn compacts(self) -> bool {
        self != CleanupPolicy::Delete
    }

    /// Do old segments go?
    #[must_use]
    pub fn deletes(self) -> bool {
        self != CleanupPolicy::Compact
    }
}

/// Of a topic's logs. Defaults are Kafka's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LogSettings {
    /// `segment.bytes`. Kafka takes 1 MB at least, and only its own tests less (`internal.segment.bytes`).
    pub segment_bytes: u64,
    /// `segment.ms`.
    pub segment_ms: i64,
    /// `segment.index.bytes`.
    pub segment_index_bytes: u64,
    /// `retention.ms`; −1 for ever.
    pub retention_ms: i64,
    /// `retention.bytes`; −1 for any size.
    pub retention_bytes: i64,
    pub cleanup: CleanupPolicy,
    /// `min.cleanable.dirty.ratio`, in millionths.
    pub min_dirty_millionths: u32,
    /// `delete.retention.ms`.
    pub delete_retention_ms: i64,
    /// `min.compaction.lag.ms`.
    pub min_compaction_lag_ms: i64,
    /// `max.compaction.lag.ms`.
    pub max_compaction_lag_ms: i64,
}

impl LogSettings {
    /// Those of `__consumer_offsets`, as a broker creates it.
    #[must_use]
    pub fn of_offsets_topic() -> LogSettings {
        let (segment_bytes, cleanup) = (104_857_600, CleanupPolicy::Compact);
        LogSettings { segment_bytes, cleanup, ..LogSettings::default() }
    }

    /// After this long a batch begins a new segment: a log that must be compacted in time closes them in time
    /// (`LogConfig.maxSegmentMs`).
    #[must_use]
    pub fn segment_most_ms(&self) -> i64 {
        match self.cleanup.compacts() && self.max_compaction_lag_ms > 0 {
            true => self.segment_ms.min(self.max_compaction_lag_ms),
            false => self.segment_ms,
        }
    }
}

impl Default for LogSettings {
    fn default() -> Self {
        LogSettings {
            segment_bytes: 1_073_741_824,
            segment_ms: 604_800_000,
            segment_index_bytes: 10_485_760,
            retention_ms: 604_800_000,
            retention_bytes: -1,
            cleanup: CleanupPolicy::Delete,
            min_dirty_millionths: 500_000,
            delete_retention_ms: 86_400_000,
            min_compaction_lag_ms: 0,
            max_compaction_lag_ms: i64::MAX,
        }
    }
}

/// Those that are set; the others stay as they are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogChange {
    pub segment_bytes: Option<u64>,
    pub segment_ms: Option<i64>,
    pub segment_index_bytes: Option<u64>,
    pub retention_ms: Option<i64>,
    pub retention_bytes: Option<i64>,
    pub cleanup: Option<CleanupPolicy>,
    pub min_dirty_millionths: Option<u32>,
    pub delete_retention_ms: Option<i64>,
    pub min_compaction_lag_ms: Option<i64>,
    pub max_compaction_lag_ms: Option<i64>,
}

impl LogChange {
    /// The settings afterwards. A script that says nothing of them is about something else: there, logs don't age.
    #[must_use]
    pub fn of(self, before: Option<LogSettings>) -> Option<LogSettings> {
        let now = before.unwrap_or_default();
        let after = LogSettings {
            segment_bytes: self.segment_bytes.unwrap_or(now.segment_bytes),
            segment_ms: self.segment_ms.unwrap_or(now.segment_ms),
            segment_index_bytes: self.segment_index_bytes.unwrap_or(now.segment_index_bytes),
            retention_ms: self.retention_ms.unwrap_or(now.retention_ms),
            retention_bytes: self.retention_bytes.unwrap_or(now.retention_bytes),
            cleanup: self.cleanup.unwrap_or(now.cleanup),
            min_dirty_millionths: self.min_dirty_millionths.unwrap_or(now.min_dirty_millionths),
            delete_retention_ms: self.delete_retention_ms.unwrap_or(now.delete_retention_ms),
            min_compaction_lag_ms: self.min_compaction_lag_ms.unwrap_or(now.min_compaction_lag_ms),
            max_compaction_lag_ms: self.max_compaction_lag_ms.unwrap_or(now.max_compaction_lag_ms),
        };
        if self == LogChange::default() { before } else { Some(after) }
    }
}

impl From<LogSettings> for LogChange {
    /// Those of compaction only where they are not Kafka's: most topics have nothing to do with it.
    fn from(all: LogSettings) -> Self {
        let default = LogSettings::default();
        fn chosen<T: PartialEq>(value: T, default: T) -> Option<T> {
            (value != default).then_some(value)
        }
        LogChange {
            segment_bytes: Some(all.segment_bytes),
            segment_ms: Some(all.segment_ms),
            segment_index_bytes: Some(all.segment_index_bytes),
            retention_ms: Some(all.retention_ms),
            retention_bytes: Some(all.retention_bytes),
            cleanup: chosen(all.cleanup, default.cleanup),
            min_dirty_millionths: chosen(all.min_dirty_millionths, default.min_dirty_millionths),
            delete_retention_ms: chosen(all.delete_retention_ms, default.delete_retention_ms),
            min_compaction_lag_ms: chosen(all.min_compaction_lag_ms, default.min_compaction_lag_ms),
            max_compaction_lag_ms: chosen(all.max_compaction_lag_ms, default.max_compaction_lag_ms),
        }
    }
}

/// As a script has them, each with a blank before it.
impl fmt::Display for LogChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const SMALLEST: u64 = 1_048_576;
        if let Some(bytes) = self.segment_bytes {
            write!(f, " {}segment.bytes={bytes}", if bytes < SMALLEST { "internal." } else { "" })?;
        }
        self.segment_ms.map_or(Ok(()), |ms| write!(f, " segment.ms={ms}"))?;
        self.segment_index_bytes.map_or(Ok(()), |bytes| write!(f, " segment.index.bytes={bytes}"))?;
        self.retention_ms.map_or(Ok(()), |ms| write!(f, " retention.ms={ms}"))?;
        self.retention_bytes.map_or(Ok(()), |bytes| write!(f, " retention.bytes={bytes}"))?;
        self.cleanup.map_or(Ok(()), |policy| write!(f, " cleanup.policy={}", policy.word()))?;
        let ratio = |of| write!(f, " min.cleanable.dirty.ratio={}", Millionths(of));
        self.min_dirty_millionths.map_or(Ok(()), ratio)?;
        self.delete_retention_ms.map_or(Ok(()), |ms| write!(f, " delete.retention.ms={ms}"))?;
        self.min_compaction_lag_ms.map_or(Ok(()), |ms| write!(f, " min.compaction.lag.ms={ms}"))?;
        self.max_compaction_lag_ms.map_or(Ok(()), |ms| write!(f, " max.compaction.lag.ms={ms}"))
    }
}

/// A ratio from 0 to 1, as in `0.5`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Millionths(pub u32);

impl Millionths {
    pub(super) fn read(text: &str) -> Option<Millionths> {
        let (whole, part) = text.split_once('.').unwrap_or((text, ""));
        let digits = |text: &str| text.len() <= 6 && text.bytes().all(|byte| byte.is_ascii_digit());
        if !digits(whole) || !digits(part) || (whole.is_empty() && part.is_empty()) {
            return None;
        }
        let millionths = format!("{whole}{part:0<6}").parse::<u32>().ok()?;
        (millionths <= 1_000_000).then_some(Millionths(millionths))
    }
}

impl fmt::Display for Millionths {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:06}", self.0 / 1_000_000, self.0 % 1_000_000);
        f.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}
