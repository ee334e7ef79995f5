//! Plays part of the run again for the inspector, a slice at a time. Nothing here depends on the browser.

use std::sync::Arc;

use kafka_lab::cluster::{LiveCluster, Recorder};
use kafka_lab::ids::{EventId, GroupIndex, PartitionId, Tick};
use kafka_lab::summary::Counts;
use kafka_lab::timeline::Run;

use super::session::Session;

/// The simulated time between two checks of a frame's budget.
pub(super) const SLICE_MS: i64 = 50;
/// How far back an excerpt reaches, at least. It covers a broker's session timeout.
const LOOK_BACK_MS: i64 = 15_000;
/// How long after a change the two runs are compared: always the minimum, and event by event up to the maximum.
const COMPARED_MS_MIN: i64 = 10_000;
const COMPARED_MS_MAX: i64 = 30_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Inspection {
    /// Every partition's log.
    Overview,
    Group(GroupIndex),
    Partition(PartitionId),
    /// Why an event happened, and the partition that it affected.
    Event(EventId, Tick, Option<PartitionId>),
    /// The run with and without the last change.
    Comparison,
}

pub(super) struct Replay {
    inspection: Inspection,
    recorder: Recorder,
    /// Where the excerpt ends.
    until: Tick,
    comparison: Option<PendingComparison>,
    /// Everything moves on one clock, which goes from `start` to `end`.
    start: Tick,
    now: Tick,
    end: Tick,
}

struct PendingComparison {
    baseline: Recorder,
    /// Without the change, and with it.
    clusters: [LiveCluster; 2],
    changed_at: Tick,
}

#[derive(Clone)]
pub(super) struct Excerpt {
    /// An event's id counts from the start of the excerpt.
    pub inspection: Inspection,
    pub run: Arc<Run>,
    pub comparison: Option<Comparison>,
}

#[derive(Clone)]
pub(super) struct Comparison {
    pub baseline: Arc<Run>,
    pub changed_at: Tick,
    /// Without the change, and with it.
    pub counts: [Counts; 2],
    pub counted_at: Tick,
}

impl Replay {
    pub(super) fn new(session: &Session, inspection: Inspection) -> Self {
        let live = session.live();
        let mut end = if let Inspection::Event(_, at, _) = inspection { at } else { live.now() };
        let (mut from, mut until, mut comparison) = (end.plus_ms(-LOOK_BACK_MS), end, None);
        if inspection == Inspection::Comparison
            && let Some((other, changed_at)) = session.without_last_change()
        {
            end = end.max(changed_at.plus_ms(COMPARED_MS_MIN));
            (from, until) = (changed_at.plus_ms(-1), end.min(changed_at.plus_ms(COMPARED_MS_MAX)));
            let (baseline, clusters) = (other.recorder(from), [other, live.clone()]);
            comparison = Some(PendingComparison { baseline, clusters, changed_at });
        }
        let recorder = live.recorder(from);
        Replay { inspection, until, comparison, start: recorder.now(), now: recorder.now(), end, recorder }
    }

    pub(super) fn percent(&self) -> i64 {
        percent(self.start, self.now, self.end)
    }

    /// Plays one slice, and returns whether it was the last.
    pub(super) fn step(&mut self) -> bool {
        self.now = self.end.min(self.now.plus_ms(SLICE_MS));
        self.recorder.advance(self.now.min(self.until));
        if let Some(PendingComparison { baseline, clusters, .. }) = &mut self.comparison {
            baseline.advance(self.now.min(self.until));
            clusters.iter_mut().filter(|cluster| cluster.now() < self.now).for_each(|cluster| cluster.seek(self.now));
        }
        self.now == self.end
    }

    pub(super) fn finish(mut self) -> Excerpt {
        let (run, earlier) = self.recorder.finish();
        if let Inspection::Event(id, ..) = &mut self.inspection {
            id.0 = id.0.saturating_sub(earlier as u32);
        }
        let comparison = self.comparison.map(|pending| Comparison {
            baseline: Arc::new(pending.baseline.finish().0),
            changed_at: pending.changed_at,
            counts: pending.clusters.map(|cluster| cluster.summarizer().counts()),
            counted_at: self.end,
        });
        Excerpt { inspection: self.inspection, run: Arc::new(run), comparison }
    }
}

pub(super) fn percent(start: Tick, now: Tick, end: Tick) -> i64 {
    (now.0 - start.0) * 100 / (end.0 - start.0).max(1)
}
