//! What a design has to carry, and can't change: the traffic, its keys, and who reads it.

use serde::Deserialize;

use super::units::{MILLION, scaled};
use crate::rules::partition_for_key::partition_for_key;

/// Of more keys than this, only the first so many are hashed.
pub(super) const KEYS_HASHED_MOST: u64 = 100_000;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Workload {
    /// What the producers are called.
    pub source: String,
    pub producers: u32,
    /// Records a second, on average.
    pub rate: u32,
    /// Records a second, at the busiest time.
    pub peak: Option<u32>,
    pub record_bytes: u32,
    /// Some of the producers use librdkafka, and the others Kafka's Java client.
    pub librdkafka: bool,
    /// Groups that read everything, but that other people run.
    pub other_groups: u8,
    /// What could be a record's key.
    pub keys: Vec<Key>,
    pub groups: Vec<Reader>,
}

impl Default for Workload {
    fn default() -> Self {
        Workload {
            source: "producers".to_owned(),
            producers: 3,
            rate: 1_000,
            peak: None,
            record_bytes: 1_000,
            librdkafka: false,
            other_groups: 0,
            keys: Vec::new(),
            groups: Vec::new(),
        }
    }
}

/// A field of the records. Its values are `name-0`, `name-1` and so on.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Key {
    pub name: String,
    /// How many values it has; none if each record has its own.
    pub values: Option<u64>,
    /// The percent of all records that each of its busiest values has. The others share the rest evenly.
    #[serde(default)]
    pub hot: Vec<u8>,
    /// Finer keys whose values each belong to one value of this key, as a device belongs to one customer.
    #[serde(default)]
    pub contains: Vec<String>,
}

/// What a consumer group does with the records.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Reader {
    pub name: String,
    /// Records a second that one consumer can process.
    pub rate: u32,
    pub sink: SinkKind,
}

/// Where a group's results go.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SinkKind {
    /// It can upsert, but can't be part of a Kafka transaction.
    Database,
    /// Another topic, which a transaction covers.
    Topic,
    /// A call that can't be taken back.
    Service,
}

impl SinkKind {
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            SinkKind::Database => "database",
            SinkKind::Topic => "topic",
            SinkKind::Service => "service",
        }
    }
}

impl Workload {
    #[must_use]
    pub fn key(&self, name: &str) -> Option<&Key> {
        self.keys.iter().find(|key| key.name == name)
    }

    /// A group that the workload doesn't name processes 5,000 records a second in each consumer, into a database.
    #[must_use]
    pub fn reader(&self, name: &str) -> Reader {
        let named = self.groups.iter().find(|reader| reader.name == name).cloned();
        named.unwrap_or_else(|| Reader { name: name.to_owned(), rate: 5_000, sink: SinkKind::Database })
    }

    /// The average, if the brief names no peak.
    #[must_use]
    pub fn peak_rate(&self) -> u64 {
        self.peak.unwrap_or(self.rate).into()
    }
}

impl Key {
    /// Its value with this number, from 0.
    #[must_use]
    pub fn value(&self, number: u64) -> String {
        format!("{}-{number}", self.name)
    }

    /// Whether records with one value of the other key always have one value of this key.
    pub(crate) fn keeps_together(&self, other: &str) -> bool {
        self.name == other || self.contains.iter().any(|finer| finer == other)
    }

    /// The share of all records that its busiest value has, in millionths.
    pub(crate) fn hottest(&self) -> u64 {
        let hot = self.hot.iter().max().map(|percent| u64::from(*percent) * MILLION / 100);
        hot.or_else(|| MILLION.checked_div(self.values?)).unwrap_or(0)
    }

    /// Each partition's share of the records, in millionths, by the Java producer's hash; none if no value repeats.
    pub(super) fn shares(&self, partitions: u16) -> Option<Vec<u64>> {
        let hashed = self.values?.min(KEYS_HASHED_MOST);
        // Formatting each value would take several times as long as hashing it.
        let mut value = format!("{}-", self.name).into_bytes();
        let mut home = |number: u64| {
            value.truncate(self.name.len() + 1);
            let rests = std::iter::successors(Some(number), |rest| (*rest >= 10).then_some(rest / 10));
            value.extend(rests.map(|rest| b'0' + (rest % 10) as u8));
            value[self.name.len() + 1..].reverse();
            partition_for_key(&value, partitions.into()).unwrap_or(0) as usize
        };
        let hot = || self.hot.iter().map(|percent| u64::from(*percent) * MILLION / 100);
        let ordinary = self.hot.len() as u64..hashed;
        let (rest, sharing) = (MILLION.saturating_sub(hot().sum()), hashed.saturating_sub(ordinary.start).max(1));
        let mut shares = vec![0; partitions.into()];
        ordinary.for_each(|number| shares[home(number)] += 1);
        // A partition's deviation from an even share shrinks with the square root of the number of keys.
        let weight = scaled(MILLION * MILLION, hashed, self.values?.max(1)).isqrt();
        let even = scaled(rest, MILLION - weight, partitions.into());
        shares.iter_mut().for_each(|keys| *keys = (scaled(rest * weight, *keys, sharing) + even) / MILLION);
        (0..).zip(hot()).for_each(|(number, share)| shares[home(number)] += share);
        Some(shares)
    }
}
