//! A chart's labels and sentences.

use super::{ChartLane, ChartSpan, ConsumerChart, Holding, MemberChart, SpanKind};
use crate::words::duration;

pub const NOW: &str = "now";
pub const POLLS: &str = "polls";
pub const OWNS: &str = "owns";

#[must_use]
pub fn ago(ms: i64) -> String {
    format!("{} ago", duration(ms))
}

impl ConsumerChart {
    #[must_use]
    pub fn title(&self) -> String {
        format!("What {} has been doing", self.subject)
    }

    /// The longest gap between polls, and then how it compares with `max.poll.interval.ms`.
    #[must_use]
    pub fn poll_sentences(&self) -> Vec<String> {
        let Some((MemberChart { name, .. }, gap)) = self.longest_gap() else { return Vec::new() };
        let mut sentences = vec![match gap.ms {
            0 => "There is no gap between polls.".to_owned(),
            ms if self.members.len() > 1 => format!("The longest gap between polls is {}, in {name}.", duration(ms)),
            ms => format!("The longest gap between polls is {}.", duration(ms)),
        }];
        if let Some(limit) = gap.limit_ms.map(duration) {
            sentences.push(match gap.is_overdue() {
                true => format!("That is past max.poll.interval.ms, which is {limit}."),
                false => format!("At {limit} (max.poll.interval.ms), {name} would leave its group."),
            });
        }
        sentences
    }
}

impl MemberChart {
    #[must_use]
    pub fn lane_name(&self, lane: &ChartLane) -> String {
        match lane.worker {
            Some(number) => format!("worker {number}"),
            None if self.lanes.len() > 1 => "poll loop".to_owned(),
            None => "work".to_owned(),
        }
    }
}

impl SpanKind {
    pub(super) fn name(self) -> &'static str {
        match self {
            SpanKind::Working => "working",
            SpanKind::Failed => "failing",
            SpanKind::Busy => "busy",
            SpanKind::Backoff => "waiting to retry",
            SpanKind::PausedBackoff => "polling until a retry",
            SpanKind::Delayed => "holding a record back",
            SpanKind::Writing => "writing",
            SpanKind::Committing => "committing",
            SpanKind::Waiting => "waiting for records",
            SpanKind::Rejoining => "joining its group",
            SpanKind::NotPolling => "not polling",
            SpanKind::Frozen => "frozen",
            SpanKind::Stopped => "stopped",
            SpanKind::Crashed => "crashed",
        }
    }
}

impl ChartSpan {
    /// What can be written on it, from the longest to the shortest.
    #[must_use]
    pub fn labels(&self) -> Vec<String> {
        let (name, length) = (self.kind.name(), duration(self.ms()));
        match (self.kind, &self.record) {
            (SpanKind::Working | SpanKind::Failed, Some(record)) => {
                let name = record.key.clone().unwrap_or_else(|| record.offset.to_string());
                vec![format!("{name}, offset {}, for {length}", record.offset), name]
            }
            (SpanKind::Backoff | SpanKind::PausedBackoff | SpanKind::Delayed, _) => {
                // A commit takes the first moments of a backoff, which should still read as its setting.
                let length = if self.ms() < 500 { length } else { duration((self.ms() + 50) / 100 * 100) };
                vec![format!("waits {length}"), length]
            }
            (SpanKind::Waiting, _) => vec![name.to_owned()],
            (SpanKind::Rejoining, _) => {
                vec![format!("{name} for {length}"), name.to_owned(), "joining".to_owned(), "join".to_owned()]
            }
            _ => vec![format!("{name} for {length}"), name.to_owned()],
        }
    }

    pub(super) fn describe(&self) -> String {
        let length = duration(self.ms());
        let Some(record) = &self.record else { return format!("{} for {length}", self.kind.name()) };
        let key = record.key.as_ref().map(|key| format!(" (key {})", key.escape_debug())).unwrap_or_default();
        let record = format!("{} offset {}{key}", record.partition, record.offset);
        match self.kind {
            SpanKind::Failed if self.ms() == 0 => format!("failing on {record}"),
            SpanKind::Failed => format!("working on {record} for {length}, which fails"),
            SpanKind::Backoff => format!("waiting {length} to retry {record}"),
            SpanKind::PausedBackoff => format!("waiting {length} to retry {record}, and still polling"),
            SpanKind::Delayed => format!("waiting {length} until {record} is due"),
            _ => format!("working on {record} for {length}"),
        }
    }
}

impl Holding {
    /// From the longest to the shortest.
    #[must_use]
    pub fn labels(&self) -> Vec<String> {
        match &self.paused {
            None => vec![self.owned.clone()],
            Some(paused) if *paused == self.owned => vec![format!("{paused} paused"), "paused".to_owned()],
            Some(paused) => {
                vec![format!("{}, with {paused} paused", self.owned), format!("{paused} paused"), "paused".to_owned()]
            }
        }
    }
}
