//! The records that `traffic` and a bulk `send` generate.

use super::values::{json_event, random_text};
use crate::ids::names::NAMED;
use crate::ids::{RecordId, Tick};
use crate::random::{Purpose, draw};
use std::fmt;

/// Describes a series of records.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordTemplate {
    pub keys: Keys,
    pub values: Values,
    /// Without one, a record has the time of its `send()`.
    pub timestamp: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Keys {
    Fixed(Option<String>),
    /// Drawn from `k1` to `k{count}`. Unless `hot_percent` is 0, `k1` gets that share and the others split the rest.
    Random {
        count: u32,
        hot_percent: u8,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Values {
    Fixed(Option<String>),
    /// `1:17` for the 17th record of `p1`, or `#17` if the producer has a name. It is
    /// padded or cut to the size if there is one.
    Numbered {
        size_bytes: Option<u32>,
    },
    /// An order event in JSON, of about 150 bytes.
    Json,
    /// Random characters, which barely compress.
    Random {
        size_bytes: u32,
    },
}

/// A timestamp that the application chooses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timestamp {
    At(Tick),
    /// Milliseconds after the `send()`, or before it if negative.
    Relative(i64),
    /// This share of the records, chosen by the seed, happened up to `max_ms` before their `send()`.
    Late {
        percent: u8,
        max_ms: u32,
    },
}

impl RecordTemplate {
    pub(crate) fn timestamp_of(&self, seed: u64, record: RecordId, now: Tick) -> Tick {
        let Some(Timestamp::Late { percent, max_ms }) = self.timestamp else {
            return self.timestamp(now);
        };
        // Another entity than for the key, so that lateness doesn't depend on it.
        let entity = u64::from(record.producer.0) | 1 << 32;
        let random = draw(seed, entity, Purpose::RecordKey, record.count.into(), 100 * u64::from(max_ms));
        let late_ms = if random % 100 < percent.into() { 1 + random / 100 } else { 0 };
        Tick(now.0.saturating_sub_unsigned(late_ms).max(0))
    }

    /// That of a record that isn't late.
    pub(crate) fn timestamp(&self, now: Tick) -> Tick {
        match self.timestamp {
            Some(Timestamp::At(time)) => time,
            Some(Timestamp::Relative(ms)) => Tick(now.0.saturating_add(ms)),
            _ => now,
        }
    }

    pub(crate) fn key(&self, seed: u64, record: RecordId) -> Option<String> {
        let (count, hot_percent) = match &self.keys {
            Keys::Fixed(key) => return key.clone(),
            Keys::Random { count, hot_percent } => (u64::from(*count).max(1), u64::from(*hot_percent)),
        };
        let random = draw(seed, record.producer.0.into(), Purpose::RecordKey, record.count.into(), u64::MAX);
        let number = match hot_percent {
            0 => 1 + random % count,
            _ if count == 1 || random % 100 < hot_percent => 1,
            _ => 2 + random / 100 % (count - 1),
        };
        Some(format!("k{number}"))
    }

    pub(crate) fn value(&self, record: RecordId) -> Option<String> {
        let size_bytes = match &self.values {
            Values::Fixed(value) => return value.clone(),
            Values::Json => return Some(json_event(record)),
            Values::Random { size_bytes } => return Some(random_text(record, *size_bytes as usize)),
            Values::Numbered { size_bytes } => size_bytes,
        };
        let label = match record.producer.0 {
            index if NAMED.contains(&index) => format!("#{}", record.count),
            index => format!("{index}:{}", record.count),
        };
        let size = size_bytes.map_or(label.len(), |size| size as usize);
        let tail = label.get(label.len().saturating_sub(size)..).unwrap_or_default();
        Some([tail, &"_".repeat(size - tail.len())].concat())
    }

    /// Doesn't build a large value, which may be about to be rejected.
    pub(crate) fn value_len(&self, record: RecordId) -> Option<usize> {
        match &self.values {
            Values::Fixed(value) => value.as_ref().map(String::len),
            Values::Numbered { size_bytes: Some(size) } | Values::Random { size_bytes: size } => Some(*size as usize),
            _ => self.value(record).map(|value| value.len()),
        }
    }
}

/// Records per second, to three decimal places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Rate {
    pub thousandths: u32,
}

impl Rate {
    pub(crate) const MAX_PER_SECOND: u32 = 1_000_000;

    pub(super) fn parse(text: &str) -> Option<Rate> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
        let thousandths = format!("{whole}{fraction:0<3}").parse().ok()?;
        let is_number = whole.ends_with(|c: char| c.is_ascii_digit()) && (1..=3).contains(&fraction.len());
        (is_number && thousandths <= Rate::MAX_PER_SECOND * 1_000).then_some(Rate { thousandths })
    }
}

impl fmt::Display for Rate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:03}", self.thousandths / 1_000, self.thousandths % 1_000);
        f.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}
