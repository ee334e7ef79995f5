//! A count from up close: a partition's records, the totals that they become, and the changelog that backs those up.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_sim::application::{Aggregate, Emit, HandlerEvent, Outcome, Windows};

use super::{Body, Scene, text};
use crate::cluster::{Health, Tone, records_from};
use crate::event::{ConsumerEvent, EventKind};
use crate::ids::{Offset, PartitionId, Tick};
use crate::narration::count;
use crate::queries::{counter_of, minutes, readable_replica, store_of};
use crate::world::Consumer;

/// How many of a log's newest records are kept.
const RECORDS_MAX: i64 = 12;
const TOTALS_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counts {
    pub source: Option<Body>,
    pub partition: PartitionId,
    /// Where the counter would resume.
    pub committed: Option<i64>,
    /// Where closed windows' totals are sent, with those that have been.
    pub results: Option<(PartitionId, Vec<Change>)>,
    pub changelog_partition: Option<PartitionId>,
    pub inputs: Vec<CountInput>,
    /// `None` until a consumer counts this partition.
    pub counter: Option<Body>,
    /// By key, or by window.
    pub totals: Vec<Total>,
    pub clock: Option<StreamClock>,
    pub changelog: Vec<Change>,
    /// Its totals last changed by being restored.
    pub is_restored: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountInput {
    pub offset: i64,
    /// Its key, or with windows, its time.
    pub label: String,
    /// The [`Total::id`] that it belongs to.
    pub total: usize,
    pub timestamp: Tick,
    pub fate: Fate,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Waiting,
    Counted,
    CountedTwice,
    /// Its window had closed.
    Dropped,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Total {
    /// It doesn't change while the picture is shown.
    pub id: usize,
    pub label: String,
    /// Of all keys together, in a window. `None` while the counter doesn't have it.
    pub value: Option<i64>,
    pub is_closed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StreamClock {
    pub windows: Windows,
    pub stream_time: Option<Tick>,
    pub now: Tick,
}

/// A record of the changelog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub offset: i64,
    pub label: String,
    pub total: usize,
    pub value: String,
    /// No later record has its key.
    pub is_latest: bool,
}

/// Numbers the totals: windows by their place in time, and keys as they first appear.
struct Numbering {
    windows: Option<Windows>,
    keys: Vec<String>,
}

impl Numbering {
    fn id(&mut self, key: &str, time: Tick) -> usize {
        if let Some(windows) = self.windows {
            return (time.0 / i64::from(windows.size_ms)) as usize;
        }
        self.keys.iter().position(|known| known == key).unwrap_or_else(|| {
            self.keys.push(key.to_owned());
            self.keys.len() - 1
        })
    }

    fn label(&self, id: usize) -> String {
        match self.windows {
            Some(Windows { size_ms: 60_000, .. }) => format!("minute {id}"),
            Some(windows) => format!("from {}", minutes(Tick(id as i64 * i64::from(windows.size_ms)))),
            None => self.keys[id].clone(),
        }
    }
}

impl Scene<'_> {
    /// The offset, key, value and timestamp of a partition's newest records.
    fn newest(self, partition: PartitionId) -> Vec<(Offset, String, String, Tick)> {
        let Some((_, replica)) = readable_replica(self.world.partition(partition)) else { return Vec::new() };
        let records = records_from(&replica.log, Offset(replica.log.log_end().0 - RECORDS_MAX));
        let data = records.filter(|(stored, _)| !stored.batch.attributes.is_control()).map(|(_, record)| record);
        data.map(|it| (it.offset, text(it.key.as_deref()), text(it.value.as_deref()), Tick(it.timestamp_ms))).collect()
    }

    pub(super) fn counts(self) -> Counts {
        let (partition, found) = (self.view.id, counter_of(self.view));
        let (counter, windows) = (found.map(|(it, _)| it), found.and_then(|(_, aggregate)| aggregate.windows));
        let store = counter.and_then(|counter| store_of(counter, partition));
        let mut numbering = Numbering { windows, keys: Vec::new() };
        let inputs = Vec::from_iter(self.newest(partition).into_iter().map(|(offset, key, _, timestamp)| {
            let fate = counter.map_or(Fate::Waiting, |counter| self.fate(counter, offset));
            let (total, label) = (numbering.id(&key, timestamp), windows.map_or(key, |_| minutes(timestamp)));
            CountInput { offset: offset.0, label, total, timestamp, fate }
        }));
        let mut totals_in = |id| found.map(|(_, it)| self.changes(id, it, &mut numbering)).unwrap_or_default();
        let changelog_partition = found.map(|(_, it)| PartitionId { topic: it.changelog, ..partition });
        let changelog = changelog_partition.map(&mut totals_in).unwrap_or_default();
        let output = counter
            .and_then(|it| it.handler()?.settings.output)
            .filter(|_| windows.is_some_and(|it| it.emit == Emit::Final));
        let results = output.map(|topic| PartitionId { topic, index: 0 }).map(|id| (id, totals_in(id)));
        let mut values = BTreeMap::new();
        for (key, entry) in store.into_iter().flat_map(|store| &store.entries) {
            *values.entry(numbering.id(&key.key, key.window.unwrap_or_default())).or_insert(0) += entry.total();
        }
        let clock = windows.map(|windows| StreamClock {
            windows,
            stream_time: store.and_then(|it| it.stream_time),
            now: self.now,
        });
        let totals = shown_totals(&inputs, clock).into_iter().map(|id| {
            let is_closed = clock.is_some_and(|clock| Some(clock.closes_at(id)) <= clock.stream_time);
            // A closed window has left the store.
            let logged = changelog.iter().filter(|it| it.total == id && it.is_latest && is_closed);
            let logged = logged.filter_map(|change| change.value.parse::<i64>().ok()).reduce(|sum, it| sum + it);
            Total { id, label: numbering.label(id), value: values.get(&id).copied().or(logged), is_closed }
        });
        let totals = totals.collect();
        Counts {
            source: self.writer().map(|id| self.body(id)),
            partition,
            results,
            changelog_partition,
            committed: counter.and_then(|it| self.view.state.committed.get(&it.group())).map(|it| it.0),
            counter: counter.map(|counter| self.counter_body(counter)),
            is_restored: counter.is_some_and(|counter| store.is_some() && self.was_restored_last(counter)),
            inputs,
            totals,
            clock,
            changelog,
        }
    }

    fn fate(self, counter: &Consumer, offset: Offset) -> Fate {
        let (account, group, position) = (&self.fold.summarizer, counter.group(), (self.view.id, offset));
        match account.outcome(group, position) {
            Some(Outcome::Counted { .. }) if account.is_counted_twice(group, position) => Fate::CountedTwice,
            Some(Outcome::Counted { .. }) => Fate::Counted,
            Some(Outcome::Late { .. }) => Fate::Dropped,
            _ => Fate::Waiting,
        }
    }

    fn changes(self, partition: PartitionId, aggregate: Aggregate, numbering: &mut Numbering) -> Vec<Change> {
        let records = self.newest(partition);
        let change = |(index, (offset, key, value, _)): (usize, &(Offset, String, String, Tick))| {
            let stored = aggregate.store_key(key)?;
            let total = numbering.id(&stored.key, stored.window.unwrap_or_default());
            let label = numbering.label(total).replace("minute ", "m").replace("from ", "");
            let is_latest = records[index + 1..].iter().all(|(_, later, ..)| later != key);
            Some(Change { offset: offset.0, label, total, value: value.clone(), is_latest })
        };
        records.iter().enumerate().filter_map(change).collect()
    }

    /// The producer of the partition's newest record, or else the first that is no handler's.
    fn writer(self) -> Option<crate::ids::ProducerIndex> {
        let newest = self.view.leader().and_then(|(leader, _)| leader.replica.log.batches().last()?.names.last());
        let mut sources = self.world.producers.keys().rev().filter(|id| self.world.handler_with(**id).is_none());
        newest.map(|record| record.producer).or_else(|| sources.next().copied())
    }

    fn counter_body(self, counter: &Consumer) -> Body {
        let is_ready = counter.handler().is_some_and(|handler| handler.is_restored(self.view.id));
        let (status, tone) = if is_ready { ("totals in memory", Tone::Quiet) } else { ("restoring", Tone::Warning) };
        self.body(counter.id).saying(status, tone)
    }

    fn was_restored_last(self, counter: &Consumer) -> bool {
        let is_restore = |kind: &EventKind| match kind {
            EventKind::Consumer(id, ConsumerEvent::Handler(event)) if *id == counter.id => match **event {
                HandlerEvent::RestoreFetched { ref entries, .. } if !entries.is_empty() => Some(true),
                HandlerEvent::Processed { .. } => Some(false),
                _ => None,
            },
            _ => None,
        };
        self.events.iter().rev().find_map(|event| is_restore(&event.kind)).unwrap_or(false)
    }
}

/// The first keys, or the newest windows that have records, with the next ones if those are few.
fn shown_totals(inputs: &[CountInput], clock: Option<StreamClock>) -> Vec<usize> {
    let mut used = Vec::from_iter(BTreeSet::from_iter(inputs.iter().map(|input| input.total)));
    let Some(clock) = clock else { return used.into_iter().take(TOTALS_MAX).collect() };
    let next = used.last().map_or(clock.window_of(clock.now), |last| last + 1);
    used.extend((next..).take((TOTALS_MAX - 1).saturating_sub(used.len())));
    used.split_off(used.len().saturating_sub(TOTALS_MAX))
}

impl StreamClock {
    #[must_use]
    pub fn window_of(self, time: Tick) -> usize {
        (time.0.max(0) / i64::from(self.windows.size_ms)) as usize
    }

    #[must_use]
    pub fn start_of(self, window: usize) -> Tick {
        Tick(window as i64 * i64::from(self.windows.size_ms))
    }

    #[must_use]
    pub fn closes_at(self, window: usize) -> Tick {
        self.windows.closes_at(self.start_of(window))
    }

    /// When a window closes, or that it has. The second way to say it is shorter.
    #[must_use]
    pub fn state_of(self, window: &Total) -> [String; 2] {
        let at = minutes(self.closes_at(window.id));
        match window {
            Total { is_closed: true, value: Some(_), .. } if self.windows.emit == Emit::Final => {
                ["closed, sent", "closed"].map(Into::into)
            }
            Total { is_closed: true, .. } => ["closed"; 2].map(Into::into),
            Total { value: Some(_), .. } => [format!("closes at {at}"), format!("until {at}")],
            Total { value: None, .. } => Default::default(),
        }
    }

    #[must_use]
    pub fn grace(self) -> String {
        format!("grace {} s", self.windows.grace_ms / 1_000)
    }

    /// The wall clock, once it is so far ahead that it would have closed every window.
    #[must_use]
    pub fn idle_until(self) -> Option<Tick> {
        Some(self.now)
            .filter(|now| self.stream_time.is_some_and(|it| self.windows.closes_at(self.windows.start_of(it)) <= *now))
    }
}

impl Counts {
    pub const CHANGELOG_LABEL: &'static str = "changelog";

    pub(super) fn caption(&self) -> String {
        let Some(counter) = &self.counter else { return "Nothing counts these records yet.".into() };
        let label = |id| self.totals.iter().find(|it| it.id == id).map_or("its window", |it| &it.label);
        match (self.inputs.last(), self.clock) {
            _ if counter.health == Health::Frozen => format!("{} is frozen, and counts nothing.", counter.name),
            _ if counter.health != Health::Up => "The totals in memory are gone. Only the changelog is left.".into(),
            _ if self.is_restored => "The totals are back from the changelog.".into(),
            (Some(last), Some(clock)) if last.fate == Fate::Dropped => {
                let closed_at = minutes(clock.closes_at(last.total));
                format!("The record from {} came too late: {} closed at {closed_at}.", last.label, label(last.total))
            }
            (_, Some(clock)) if let Some((now, at)) = clock.idle_until().zip(clock.stream_time) => {
                format!("It is {}, but stream time is still {}.", minutes(now), minutes(at))
            }
            _ if let Some(twice) = self.inputs.iter().rfind(|input| input.fate == Fate::CountedTwice) => {
                format!("A record was counted twice, so the total for {} is too high.", label(twice.total))
            }
            (Some(last), _) if last.fate == Fate::Counted => {
                format!("The newest record counts for {}.", label(last.total))
            }
            (Some(_), _) => {
                let waiting = self.inputs.iter().filter(|input| input.fate == Fate::Waiting).count();
                format!("{} has {} to count.", counter.name, count(waiting, "record"))
            }
            (None, _) => "There is nothing to count yet.".into(),
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let list = |items: Vec<String>| if items.is_empty() { "empty".to_owned() } else { items.join(", ") };
        let input = |it: &CountInput| match it.fate {
            Fate::Counted => it.label.clone(),
            Fate::CountedTwice => format!("{} (counted twice)", it.label),
            Fate::Waiting => format!("{} (waiting)", it.label),
            Fate::Dropped => format!("{} (dropped)", it.label),
        };
        let total = |it: &Total| {
            let state = self.clock.map(|clock| clock.state_of(it)[0].clone()).filter(|state| !state.is_empty());
            let value = it.value.map_or("nothing".into(), |value| value.to_string());
            format!("{} has {value}{}", it.label, state.map(|state| format!(" ({state})")).unwrap_or_default())
        };
        let clock = self.clock.and_then(|it| Some(format!("stream time {}, {}", minutes(it.stream_time?), it.grace())));
        let changes = |all: &[Change]| list(all.iter().map(|it| format!("{} {}", it.label, it.value)).collect());
        let mut lines =
            vec![format!("Topic {}: {}.", self.partition.topic, list(self.inputs.iter().map(input).collect()))];
        lines.extend(self.counter.as_ref().map(|it| it.describe(self.totals.iter().map(total).chain(clock))));
        lines.push(format!("Changelog: {}.", changes(&self.changelog)));
        lines.extend(self.committed.map(|offset| format!("Committed offset: {offset}.")));
        lines.extend(self.results.iter().map(|(id, all)| format!("Sent to {}: {}.", id.topic, changes(all))));
        lines
    }
}
