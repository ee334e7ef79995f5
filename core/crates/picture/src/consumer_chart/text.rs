//! A chart as text, for screen readers and the command line. However long the window is, a lane takes few lines.

use std::collections::{BTreeMap, BTreeSet};

use super::{ChartSpan, ConsumerChart, Holding, MemberChart, OWNS, SpanKind};
use crate::ids::Tick;
use crate::words::{clock, count, duration};

/// A row with no more entries than this is told in full.
const UNFOLDED_MAX: usize = 16;
/// How many of a folded lane's unusual spans get a line of their own.
const STANDOUTS_MAX: usize = 8;

impl ConsumerChart {
    #[must_use]
    pub fn describe(&self) -> String {
        let (from, until) = (clock(self.window.start), clock(self.window.end.min(self.now)));
        let mut lines = vec![format!("{}, from {from} to {until}:", self.title())];
        for member in &self.members {
            let owner = if self.is_group { format!("{}, ", member.name) } else { String::new() };
            lines.extend(member_lines(member, &owner));
        }
        lines.extend(Some(self.poll_sentences().join(" ")).filter(|it| !it.is_empty()).map(|it| format!("  {it}")));
        lines.join("\n") + "\n"
    }
}

fn member_lines(member: &MemberChart, owner: &str) -> Vec<String> {
    let lanes = member.lanes.iter().map(|lane| (member.lane_name(lane), lane_entries(&lane.spans)));
    let holdings = member.holdings.iter().map(|holdings| (OWNS.to_owned(), holding_entries(holdings)));
    let mut lines = Vec::new();
    for (name, entries) in lanes.chain(holdings).filter(|(_, entries)| !entries.is_empty()) {
        lines.push(format!("  {owner}{name}:"));
        lines.extend(entries.into_iter().map(|(at, text)| format!("  {:>11}  {text}", clock(at))));
    }
    lines
}

fn lane_entries(spans: &[ChartSpan]) -> Vec<(Tick, String)> {
    let entry = |span: &ChartSpan| (span.since, span.describe());
    if spans.len() <= UNFOLDED_MAX {
        return spans.iter().map(entry).collect();
    }
    let (mut entries, mut from) = (Vec::new(), 0);
    for index in standouts(spans) {
        match &spans[from..index] {
            between @ [first, _, .., last] => {
                let length = duration(last.time.end.0 - first.time.start.0);
                entries.push((first.time.start, format!("for {length}: {}", totals(between))));
            }
            between => entries.extend(between.iter().map(entry)),
        }
        entries.push(entry(&spans[index]));
        from = index + 1;
    }
    entries
}

/// The first span of each kind, the last of all, and the longest of those that are unusual.
fn standouts(spans: &[ChartSpan]) -> BTreeSet<usize> {
    const UNUSUAL_MS_MIN: i64 = 1_000;
    let tallies = tallies(spans);
    let is_unusual = |span: &ChartSpan| {
        let Tally { spans, ms, .. } = tallies[&span.kind];
        let is_long = span.ms() >= UNUSUAL_MS_MIN && span.ms() > 2 * ms / spans;
        is_long || matches!(span.kind, SpanKind::Rejoining | SpanKind::Frozen | SpanKind::Stopped | SpanKind::Crashed)
    };
    let mut unusual: Vec<_> = (0..spans.len()).filter(|index| is_unusual(&spans[*index])).collect();
    unusual.sort_by_key(|index| -spans[*index].ms());
    let firsts = tallies.values().map(|tally| tally.first);
    unusual.into_iter().take(STANDOUTS_MAX).chain(firsts).chain([spans.len() - 1]).collect()
}

#[derive(Clone, Copy)]
struct Tally {
    first: usize,
    spans: i64,
    ms: i64,
}

fn tallies(spans: &[ChartSpan]) -> BTreeMap<SpanKind, Tally> {
    let mut tallies = BTreeMap::new();
    for (index, span) in spans.iter().enumerate() {
        let tally = tallies.entry(span.kind).or_insert(Tally { first: index, spans: 0, ms: 0 });
        tally.spans += 1;
        tally.ms += span.time.end.0 - span.time.start.0;
    }
    tallies
}

/// "working on 60 records (6 s), waiting for records (6 s)".
fn totals(spans: &[ChartSpan]) -> String {
    let total = |(kind, Tally { spans, ms, .. }): (SpanKind, Tally)| {
        let what = match kind {
            SpanKind::Working => format!("working on {}", count(spans, "record")),
            SpanKind::Failed => count(spans, "failed attempt"),
            _ => kind.name().to_owned(),
        };
        if ms == 0 { what } else { format!("{what} ({})", duration(ms)) }
    };
    tallies(spans).into_iter().map(total).collect::<Vec<_>>().join(", ")
}

fn holding_entries(holdings: &[Holding]) -> Vec<(Tick, String)> {
    const KEPT: usize = UNFOLDED_MAX / 4;
    let entry = |holding: &Holding| {
        let length = duration(holding.time.end.0 - holding.time.start.0);
        (holding.time.start, format!("{} for {length}", holding.labels().swap_remove(0)))
    };
    if holdings.len() <= UNFOLDED_MAX {
        return holdings.iter().map(entry).collect();
    }
    let folded = (holdings[KEPT].time.start, count(holdings.len() - 2 * KEPT, "more change"));
    let last = holdings[holdings.len() - KEPT..].iter().map(entry);
    holdings[..KEPT].iter().map(entry).chain([folded]).chain(last).collect()
}
