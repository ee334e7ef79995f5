//! Plays part of the run again for the inspector, a slice at a time. Nothing here depends on the browser.

use std::sync::Arc;
use web_widgets::remedies::Fix;

use kafka_lab_analysis::metrics::Meter;
use kafka_lab_analysis::remedy::Outcome;
use kafka_lab_analysis::summary::Counts;
use kafka_lab_analysis::words::{FindingText, Noun, Sentence, duration};
use kafka_lab_model::ids::{EventId, GroupIndex, PartitionId, Tick};
use kafka_lab_play::live::{LiveCluster, Recorder};
use kafka_lab_sim::timeline::Run;

use super::session::Session;
use super::simulation::Simulation;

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
    /// The run's, and then the baseline's in a comparison.
    recorders: Vec<Recorder>,
    /// Where the excerpt ends.
    until: Tick,
    comparison: Option<PendingComparison>,
    played_ms: i64,
    finding: Option<Sentence>,
}

/// Both clusters are played before they are recorded, because their terminals add to their scenarios on the way.
struct PendingComparison {
    /// Without the change, and with it.
    clusters: [Simulation; 2],
    changed_at: Tick,
    counted_at: Tick,
    fix: Option<Fix>,
}

#[derive(Clone)]
pub(super) struct Excerpt {
    /// An event's id counts from the start of the excerpt.
    pub inspection: Inspection,
    pub run: Arc<Run>,
    pub comparison: Option<Comparison>,
    /// What went wrong at the inspected event, and why.
    pub finding: Option<Sentence>,
    /// The metrics' counts when the excerpt starts.
    pub meter: Meter,
}

#[derive(Clone)]
pub(super) struct Comparison {
    pub baseline: Arc<Run>,
    pub changed_at: Tick,
    /// Without the change, and with it.
    pub counts: [Counts; 2],
    pub counted_at: Tick,
    /// If the change is a remedy.
    pub fix: Option<(Fix, Outcome)>,
}

impl Replay {
    pub(super) fn new(session: &Session, inspection: Inspection) -> Self {
        let live = session.live();
        let until = if let Inspection::Event(_, at, _) = inspection { at } else { live.now() };
        let finding =
            if let Inspection::Event(id, _, partition) = inspection { finding(live, id, partition) } else { None };
        let mut replay = Replay { inspection, finding, recorders: Vec::new(), until, comparison: None, played_ms: 0 };
        if inspection == Inspection::Comparison
            && let Some((clusters, changed_at)) = session.around_last_change()
        {
            let counted_at = until.max(changed_at.plus_ms(COMPARED_MS_MIN));
            replay.until = counted_at.min(changed_at.plus_ms(COMPARED_MS_MAX));
            replay.comparison = Some(PendingComparison { clusters, changed_at, counted_at, fix: None });
        } else {
            replay.recorders.push(live.recorder(until.plus_ms(-LOOK_BACK_MS)));
        }
        replay
    }

    /// Plays the whole run again with a remedy, and compares the two around the finding.
    pub(super) fn with_fix(session: &Session, fix: Fix) -> Self {
        let (counted_at, rules) = (session.live().now(), session.live().world().rules().cloned());
        let clusters = [session.simulation.fork(), Simulation::new(&fix.script, rules)];
        let (changed_at, until) = (fix.finding.tick, counted_at.min(fix.finding.tick.plus_ms(COMPARED_MS_MIN)));
        let comparison = Some(PendingComparison { clusters, changed_at, counted_at, fix: Some(fix) });
        Replay {
            inspection: Inspection::Comparison,
            finding: None,
            recorders: Vec::new(),
            until,
            comparison,
            played_ms: 0,
        }
    }

    pub(super) fn percent(&self) -> i64 {
        let remaining_ms: i64 = match &self.comparison {
            Some(pending) if self.recorders.is_empty() => {
                let recording_ms = self.until.0 - pending.changed_at.0 + LOOK_BACK_MS;
                pending.clusters.iter().map(|it| (pending.counted_at.0 - it.live.now().0).max(0) + recording_ms).sum()
            }
            _ => self.recorders.iter().map(|recorder| self.until.0 - recorder.now().0).sum(),
        };
        percent(Tick::ZERO, Tick(self.played_ms), Tick(self.played_ms + remaining_ms))
    }

    /// Plays one slice, and returns whether there was none left.
    pub(super) fn step(&mut self) -> bool {
        self.played_ms += SLICE_MS;
        if self.recorders.is_empty()
            && let Some(PendingComparison { clusters, changed_at, counted_at, .. }) = &mut self.comparison
        {
            match clusters.iter_mut().find(|it| it.live.now() != *counted_at && !it.live.is_at_limit()) {
                Some(cluster) => {
                    cluster.live.jump_towards(*counted_at);
                    cluster.seek(cluster.live.now().plus_ms(SLICE_MS).min(*counted_at));
                }
                None => self.recorders.extend(clusters.iter().rev().map(|it| it.live.recorder(changed_at.plus_ms(-1)))),
            }
            return false;
        }
        !self.recorders.iter_mut().any(|recorder| {
            let before = recorder.now();
            recorder.advance(self.until.min(before.plus_ms(SLICE_MS)));
            recorder.now() > before
        })
    }

    pub(super) fn finish(mut self) -> Excerpt {
        let meter = self.recorders[0].meter().clone();
        let (run, earlier) = self.recorders.remove(0).finish();
        if let Inspection::Event(id, ..) = &mut self.inspection {
            id.0 = id.0.saturating_sub(earlier as u32);
        }
        let comparison = self.comparison.zip(self.recorders.pop()).map(|(pending, baseline)| Comparison {
            baseline: Arc::new(baseline.finish().0),
            changed_at: pending.changed_at,
            fix: pending.fix.map(|fix| {
                let [before, after] = pending.clusters.each_ref().map(|cluster| &cluster.live);
                let summaries = [before, after].map(|live| live.summarizer().summary(live.world()));
                let outcome = Outcome::new(
                    &fix.finding,
                    &fix.remedy,
                    summaries.each_ref(),
                    after.world().names(),
                    after.now() < pending.counted_at,
                );
                (fix, outcome)
            }),
            counts: pending.clusters.map(|cluster| cluster.live.summarizer().counts()),
            counted_at: pending.counted_at,
        });
        Excerpt { inspection: self.inspection, run: Arc::new(run), comparison, finding: self.finding, meter }
    }
}

fn finding(live: &LiveCluster, event: EventId, partition: Option<PartitionId>) -> Option<Sentence> {
    let findings = live.summarizer().summary(live.world()).findings;
    let finding = findings.iter().find(|it| it.event == event && it.partitions.first() == partition.as_ref())?;
    let FindingText { label, text, settings, .. } = FindingText::new(finding, live.world().names());
    Some(
        Sentence::new()
            .noun(Noun::Danger, label)
            .say(format!(", as of {}: {text} ", duration(live.now().0)))
            .noun(Noun::Data, settings.unwrap_or_default()),
    )
}

pub(super) fn percent(start: Tick, now: Tick, end: Tick) -> i64 {
    (now.0 - start.0) * 100 / (end.0 - start.0).max(1)
}
