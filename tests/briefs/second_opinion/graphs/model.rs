//! What should arrive, worked out from the records that were sent and nothing else.

use std::collections::{BTreeMap, BTreeSet};

use super::drawing::Intent;

pub(super) const USERS: usize = 6;

/// A key, and a value unless it is a tombstone.
pub(super) type Row = (String, Option<String>);

/// A source's record. Everything about it follows from its number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Event(pub usize);

impl Event {
    pub(super) fn user(self) -> String {
        format!("u{}", self.0 % USERS)
    }

    /// Changes with each of a user's records, and differs between users.
    pub(super) fn turn(self) -> usize {
        self.0 / USERS + self.0 % USERS
    }

    pub(super) fn timestamp(self) -> usize {
        self.turn() % 2 * 60_000
    }

    fn is_wanted(self) -> bool {
        self.0 % 7 != 3
    }

    pub(super) fn value(self) -> String {
        let (wanted, side) = (if self.is_wanted() { "wanted" } else { "other" }, ["left", "right"][self.turn() % 2]);
        format!("{},{},shop{},{wanted},{side}", self.0, self.user(), self.0)
    }
}

/// The first field: an event's number, or a total.
fn number((_, value): &Row) -> Option<usize> {
    value.as_ref()?.split(',').next()?.parse().ok()
}

/// The kinds of promise that are broken, by the destination's `rows` and the partitions of the last topic.
pub(super) fn harms(intent: Intent, sent: usize, rows: &[Row], partitions: &[Vec<Row>]) -> Vec<&'static str> {
    let due = Vec::from_iter((0..sent).map(Event).filter(|it| it.is_wanted() || !intent.is_filtered));
    if intent.is_counted {
        return harms_to_totals(intent, &due, rows);
    }
    let (arrived, mut seen) = (Vec::from_iter(rows.iter().filter_map(number).map(Event)), BTreeSet::new());
    let firsts = Vec::from_iter(arrived.iter().copied().filter(|it| seen.insert(*it)));
    let is_missing = due.iter().any(|it| !seen.contains(it));
    let is_ordered = (0..USERS).all(|user| firsts.iter().filter(|it| it.0 % USERS == user).is_sorted());
    // A new consumer may read any partition last.
    let latest = |events: Vec<Event>| BTreeMap::from_iter(events.into_iter().map(|it| (it.user(), it))).into_values();
    let found = partitions.iter().flat_map(|log| latest(log.iter().filter_map(number).map(Event).collect()));
    let is_stale = BTreeSet::from_iter(found) != BTreeSet::from_iter(latest(due.clone()));
    let harms = [
        ("at-least-once", is_missing),
        ("exactly-once", is_missing || arrived.len() != due.len()),
        ("ordered", !is_ordered),
        // Any of these records could have been its key's last, or a delete.
        ("rebuild", is_missing || !is_ordered || is_stale),
        ("deletes", is_missing || !is_ordered || is_stale),
    ];
    harms.into_iter().filter(|(_, is_broken)| *is_broken).map(|(kind, _)| kind).collect()
}

fn harms_to_totals(intent: Intent, due: &[Event], rows: &[Row]) -> Vec<&'static str> {
    let mut totals = BTreeMap::<_, usize>::new();
    for event in due {
        let window = if intent.is_windowed { format!("@{}", event.timestamp()) } else { String::new() };
        *totals.entry(event.user() + &window).or_default() += 1;
    }
    let highest = |key: &String| rows.iter().filter(|row| row.0 == *key).filter_map(number).max().unwrap_or(0);
    if totals.iter().any(|(key, total)| highest(key) < *total) {
        return vec!["at-least-once", "exactly-once"];
    }
    let is_repeated = BTreeSet::from_iter(rows).len() < rows.len();
    Vec::from_iter((is_repeated || totals.iter().any(|(key, total)| highest(key) > *total)).then_some("exactly-once"))
}
