//! What a consumer, or each member of a group, was doing during a window of time. It is read from their timelines.

mod busy;
mod read;
#[cfg(test)]
mod tests;
mod text;
mod words;

use std::ops::Range;

pub(crate) use busy::busy_periods;
pub use read::telling_length_ms;
pub use words::{NOW, OWNS, POLLS, ago};

use crate::ids::{Offset, Tick};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerChart {
    /// The consumer's name, or "group billing".
    pub subject: String,
    /// It may end after `now`, but nothing in the chart does.
    pub window: Range<Tick>,
    pub now: Tick,
    pub is_group: bool,
    pub members: Vec<MemberChart>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberChart {
    pub name: String,
    /// The poll loop, and then each worker.
    pub lanes: Vec<ChartLane>,
    /// When a poll returned.
    pub polls: Vec<Tick>,
    /// When it was inside `poll()`. An idle loop always is.
    pub polling: Vec<Range<Tick>>,
    /// The parts of its gaps between polls that were past `max.poll.interval.ms`.
    pub overdue: Vec<Range<Tick>>,
    /// `None` if it wasn't running in the window.
    pub longest_gap: Option<PollGap>,
    /// `None` for a share consumer, which owns no partitions.
    pub holdings: Option<Vec<Holding>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChartLane {
    /// From 1. `None` is the poll loop.
    pub worker: Option<usize>,
    /// In order and without gaps, from as far back as the world remembers.
    pub spans: Vec<ChartSpan>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChartSpan {
    /// Only a failed attempt can take no time.
    pub time: Range<Tick>,
    /// When it began, which may be before the window.
    pub since: Tick,
    pub kind: SpanKind,
    pub record: Option<ChartRecord>,
}

/// What a chart tells apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SpanKind {
    Working,
    /// Work that ended in an exception.
    Failed,
    /// Stands for everything that [`ConsumerChart::conceal`] hides.
    Busy,
    Backoff,
    PausedBackoff,
    Delayed,
    Writing,
    Committing,
    Waiting,
    Rejoining,
    NotPolling,
    Frozen,
    Stopped,
    Crashed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChartRecord {
    /// Such as "orders-0".
    pub partition: String,
    pub offset: Offset,
    /// `None` too if the record has left the log.
    pub key: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PollGap {
    pub ms: i64,
    /// `max.poll.interval.ms`, if it has a group to lose.
    pub limit_ms: Option<i64>,
}

/// What a consumer took itself to own for a while.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holding {
    pub time: Range<Tick>,
    /// Such as "orders-0, 2".
    pub owned: String,
    pub paused: Option<String>,
}

impl ChartSpan {
    /// Its length so far, including what lies before the window.
    #[must_use]
    pub fn ms(&self) -> i64 {
        self.time.end.0 - self.since.0
    }
}

impl PollGap {
    #[must_use]
    pub fn is_overdue(self) -> bool {
        self.limit_ms.is_some_and(|limit_ms| self.ms > limit_ms)
    }
}

impl ConsumerChart {
    /// The member that came closest to losing its partitions.
    #[must_use]
    pub fn longest_gap(&self) -> Option<(&MemberChart, PollGap)> {
        let gaps = self.members.iter().rev().filter_map(|member| Some((member, member.longest_gap?)));
        gaps.max_by_key(|(_, gap)| (gap.is_overdue(), gap.ms))
    }

    /// Leaves what a client's metrics would show: when it polled, and what it owned. What its code did is only "busy".
    pub fn conceal(&mut self) {
        for member in &mut self.members {
            member.lanes.truncate(1);
            member.overdue.clear();
            member.longest_gap = member.longest_gap.map(|gap| PollGap { limit_ms: None, ..gap });
            for lane in &mut member.lanes {
                lane.conceal();
            }
            if let Some(holdings) = &mut member.holdings {
                for holding in holdings.iter_mut() {
                    holding.paused = None;
                }
                read::join_holdings(holdings);
            }
        }
    }
}

impl ChartLane {
    fn conceal(&mut self) {
        use SpanKind::{Backoff, Busy, Delayed, Failed, NotPolling, PausedBackoff, Waiting, Working, Writing};
        self.spans.retain(|span| !span.time.is_empty());
        for span in &mut self.spans {
            span.record = None;
            span.kind = match span.kind {
                Working | Failed | Backoff | Delayed | Writing | NotPolling => Busy,
                PausedBackoff => Waiting,
                kind => kind,
            };
        }
        self.spans.dedup_by(|later, earlier| {
            let is_same = later.kind == earlier.kind;
            if is_same {
                earlier.time.end = later.time.end;
            }
            is_same
        });
    }
}
