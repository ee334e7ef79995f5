//! Counts and sums by key, with or without tumbling windows (Kafka Streams: `KStreamAggregate`,
//! `KStreamWindowAggregate`).

use std::sync::Arc;

use super::{Context, Effects, Entry, Outcome, Output, Store, StoreChange, StoreFull, StoreKey};
use crate::application::{Row, Task};
use crate::ids::{Tick, TopicName};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Aggregate {
    pub function: Function,
    pub windows: Option<Windows>,
    pub changelog: TopicName,
    /// Records pass through this topic first, to be counted by a new key.
    pub repartition: Option<TopicName>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Function {
    Count,
    /// Of a comma-separated field of the value, counted from 1. Anything but a whole number adds nothing.
    Sum {
        field: u8,
    },
}

/// Tumbling windows, which start at multiples of their size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Windows {
    pub size_ms: u32,
    pub grace_ms: u32,
    pub emit: Emit,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Emit {
    /// A result for each record.
    #[default]
    Updates,
    /// One result for each key, when its window closes.
    Final,
}

impl Windows {
    /// `windowstore.changelog.additional.retention.ms`.
    const ADDITIONAL_RETENTION_MS: i64 = 86_400_000;

    #[must_use]
    pub fn start_of(self, timestamp: Tick) -> Tick {
        Tick(timestamp.0 - timestamp.0.rem_euclid(self.size_ms.into()))
    }

    /// The stream time from which the window with this start takes no more records.
    #[must_use]
    pub fn closes_at(self, start: Tick) -> Tick {
        start.plus_ms(i64::from(self.size_ms) + i64::from(self.grace_ms))
    }

    /// The `retention.ms` of a changelog.
    #[must_use]
    pub fn retention_ms(self) -> i64 {
        self.closes_at(Tick::ZERO).0 + Self::ADDITIONAL_RETENTION_MS
    }
}

impl Function {
    fn amount(self, row: &Row) -> i64 {
        let Function::Sum { field } = self else { return 1 };
        let text = row.value.as_deref().and_then(|value| value.split(',').nth(usize::from(field) - 1));
        text.and_then(|text| text.parse().ok()).unwrap_or(0)
    }
}

impl Entry {
    /// The count or the sum in a changelog's entry.
    #[must_use]
    pub fn total(&self) -> i64 {
        self.row.value.as_deref().and_then(|value| value.parse().ok()).unwrap_or(0)
    }
}

impl Aggregate {
    pub(super) fn apply(&self, task: &Task, context: Context<'_>) -> Result<Effects, StoreFull> {
        if let Some(topic) = self.repartition.filter(|topic| *topic != task.partition.topic) {
            let effects = context.send(Outcome::Repartitioned, Some(topic), task.row.clone(), Some(task.timestamp));
            let has_key = effects.outputs.iter().all(|output| output.row.key.is_some());
            return Ok(if has_key { effects } else { Outcome::Ignored.into() });
        }
        // As in Kafka Streams, only a window counts a record without a value.
        let key = task.row.key.as_deref().filter(|_| task.row.value.is_some() || self.windows.is_some());
        let (Some(key), Some(store), Some(record)) = (key, context.store, context.next_record) else {
            return Ok(Outcome::Ignored.into());
        };
        let window = self.windows.map(|windows| windows.start_of(task.timestamp));
        if let Some((closed_at, stream_time)) = self.closing_time(window).zip(store.stream_time)
            && closed_at <= stream_time
        {
            return Ok(Outcome::Late { timestamp: task.timestamp, closed_at, stream_time }.into());
        }

        let key = StoreKey { window, key: key.to_owned() };
        let previous = store.entries.get(&key);
        let total = previous.map_or(0, |entry| entry.total()).wrapping_add(self.function.amount(&task.row));
        let row = Row { origin: task.row.origin, key: Some(record_key(&key)), value: Some(total.to_string()) };
        let timestamp = previous.map_or(task.timestamp, |entry| entry.timestamp.max(task.timestamp));
        let entry = Arc::new(Entry { record, row, timestamp });
        let mut outputs = vec![output(&entry, self.changelog, Some(task.partition.index))];
        let mut changes = vec![StoreChange::Put(key, Arc::clone(&entry))];
        let emit = self.windows.map_or(Emit::Updates, |windows| windows.emit);
        let result =
            |entry: &Entry, when: Emit| context.output.filter(|_| emit == when).map(|to| output(entry, to, None));
        outputs.extend(result(&entry, Emit::Updates));
        if window.is_some() && store.stream_time < Some(task.timestamp) {
            changes.push(StoreChange::AdvanceStreamTime(task.timestamp));
            let closes = |key: &StoreKey| self.closing_time(key.window) <= Some(task.timestamp);
            for (key, closed) in store.entries.iter().take_while(|(key, _)| closes(key)) {
                changes.push(StoreChange::Delete(key.clone()));
                outputs.extend(result(closed, Emit::Final));
            }
        }
        store.check_room(&changes)?;
        let outcome = Outcome::Counted { total, window, previous: previous.map(|entry| entry.record) };
        Ok(Effects { outcome, outputs, changes })
    }

    fn closing_time(&self, window: Option<Tick>) -> Option<Tick> {
        Some(self.windows?.closes_at(window?))
    }

    /// Reads the key of a changelog's record or of a result. `None` if it belongs to other windows than these.
    #[must_use]
    pub fn store_key(&self, record_key: &str) -> Option<StoreKey> {
        let Some(windows) = self.windows else { return Some(StoreKey::plain(record_key)) };
        let (key, start) = record_key.rsplit_once('@')?;
        let start = Tick(start.parse().ok()?);
        (windows.start_of(start) == start).then(|| StoreKey { window: Some(start), key: key.to_owned() })
    }

    /// The same, unless its window has closed.
    pub(super) fn open_key(&self, record_key: &str, store: &Store) -> Option<StoreKey> {
        let is_open = |key: &StoreKey| self.closing_time(key.window).is_none_or(|at| Some(at) > store.stream_time);
        self.store_key(record_key).filter(is_open)
    }
}

/// `ada`, or `ada@60000` for the window that starts after a minute.
fn record_key(StoreKey { window, key }: &StoreKey) -> String {
    window.map_or_else(|| key.clone(), |start| format!("{key}@{}", start.0))
}

fn output(entry: &Entry, topic: TopicName, partition: Option<u16>) -> Output {
    Output { topic, partition, row: entry.row.clone(), timestamp: Some(entry.timestamp) }
}
