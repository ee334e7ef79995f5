//! Finished runs on one playback clock, as cluster frames. Nothing here depends on the browser.

mod schedule;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use kafka_lab_analysis::cleanup::Removals;
use kafka_lab_analysis::summary::Counts;
use kafka_lab_analysis::words::{FindingText, describe_finding};
use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::{ClusterFrame, Lesson, Node, Note};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::Terms;
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::event::{
    BrokerEvent, ConsumerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent, ProcessEvent, ProducerEvent,
    ReplicaEvent,
};
use kafka_lab_sim::timeline::{Moment, Run};
use kafka_lab_sim::world::World;

use self::schedule::{Beat, Position, Schedule};

/// Consecutive events of one kind count as one beat if they are this close together.
const BURST_MS: i64 = 50;
/// The playback time of the setup, early enough that none of its records are still moving.
const SETUP_TIME: Tick = Tick(-60_000);

/// A script and its heading, which may be empty if it plays alone.
#[derive(Clone, Debug)]
pub struct Side {
    pub title: String,
    script: Script,
}

impl Side {
    #[must_use]
    pub fn new(title: impl Into<String>, script: &Script) -> Self {
        Side { title: title.into(), script: script.clone() }
    }
}

pub struct SyncedRuns {
    tracks: Vec<Track>,
    schedule: Schedule,
}

/// What one side shows.
#[derive(Clone, Debug, PartialEq)]
pub struct Snapshot {
    pub frame: Arc<ClusterFrame>,
    /// The simulated time. The frame has the playback time instead.
    pub now: Tick,
    pub counts: Counts,
    pub findings: Vec<FindingText>,
}

impl SyncedRuns {
    /// Starts at the mark `start_at`, or else just before the first record or fault. Slows down at the `cues` marks.
    pub fn new(sides: &[Side], start_at: &str, cues: &[&str]) -> Self {
        SyncedRuns::of_runs(sides.iter().map(|side| Arc::new(Run::play(&side.script))).collect(), start_at, cues)
    }

    pub fn of_runs(runs: Vec<Arc<Run>>, start_at: &str, cues: &[&str]) -> Self {
        let tracks: Vec<_> = runs.into_iter().map(|run| Track::new(run, start_at, cues)).collect();
        let mut beats: Vec<(Position, Beat)> = Vec::new();
        for step in tracks.iter().flat_map(|track| &track.steps) {
            let Some(beat) = step.beat else { continue };
            match beats.binary_search_by_key(&step.position, |(position, _)| *position) {
                Ok(index) => beats[index].1 = beats[index].1.max(beat),
                Err(index) => beats.insert(index, (step.position, beat)),
            }
        }
        let start = tracks.iter().map(|track| track.start).min().unwrap_or(Tick::ZERO);
        let end = tracks.iter().map(|track| track.folded.run().end().tick).max().unwrap_or(start);
        SyncedRuns { schedule: Schedule::new(start, &beats, end), tracks }
    }

    pub fn duration_ms(&self) -> i64 {
        self.schedule.duration_ms()
    }

    /// The simulated time since playback started.
    pub fn elapsed_ms(&self, ms: i64) -> i64 {
        self.schedule.position_at(ms).tick.0 - self.schedule.position_at(0).tick.0
    }

    pub fn brokers(&self) -> usize {
        self.tracks.iter().map(|track| track.folded.run().end().brokers.len()).max().unwrap_or(0)
    }

    /// When the first side reaches a mark.
    pub fn time_of_mark(&self, mark: &str) -> Option<i64> {
        let track = self.tracks.first()?;
        let moment = track.folded.run().moment_of_mark(mark)?;
        let step = track.steps.iter().rfind(|step| step.end <= moment);
        Some(step.map_or(0, |step| self.schedule.time_of(step.position)))
    }

    /// When the first side shows the handler that is at work after `moment`. `None` during the setup.
    pub fn time_after(&self, moment: Moment) -> Option<i64> {
        let track = self.tracks.first().filter(|track| moment >= track.setup)?;
        let step = track.steps.get(track.steps.partition_point(|step| step.end <= moment)).or(track.steps.last())?;
        Some(self.schedule.time_of(step.position))
    }

    /// As of the side's last snapshot.
    pub fn logs(&mut self, side: usize) -> (World, Removals) {
        let (world, removals) = self.tracks[side].folded.logs();
        (world.clone(), removals.clone())
    }

    pub fn snapshot(&mut self, side: usize, ms: i64) -> Snapshot {
        self.tracks[side].snapshot(&self.schedule, ms)
    }
}

struct Track {
    folded: FoldedRun,
    setup: Moment,
    start: Tick,
    /// Those after the setup.
    steps: Vec<Step>,
}

/// The events of one handler, which are shown together.
struct Step {
    end: Moment,
    position: Position,
    beat: Option<Beat>,
}

impl Track {
    fn new(run: Arc<Run>, start_at: &str, cues: &[&str]) -> Self {
        let setup = run.moment_of_mark(start_at).unwrap_or_else(|| end_of_setup(&run));
        Track { setup, start: run.world_at(setup).tick, steps: steps(&run, setup, cues), folded: FoldedRun::new(run) }
    }

    fn snapshot(&mut self, schedule: &Schedule, ms: i64) -> Snapshot {
        let (position, run) = (schedule.position_at(ms), Arc::clone(self.folded.run()));
        let shown = &self.steps[..self.steps.partition_point(|step| step.position <= position)];
        self.folded.seek(shown.last().map_or(self.setup, |step| step.end), |event| {
            let step = shown.get(shown.partition_point(|step| step.end <= event)).filter(|_| event >= self.setup);
            Some(step.map_or(SETUP_TIME, |step| Tick(schedule.time_of(step.position))))
        });
        let summary = self.folded.summary();
        let now = position.tick.min(run.end().tick);
        let mut frame = self.folded.frame(now, Some(Tick(ms)));
        frame.state.add_findings(&summary.findings);
        let is_harmed = |node: &&Node| node.notes.iter().any(|note| matches!(note, Note::Finding(_)));
        let subjects = frame.state.nodes().filter(is_harmed).map(|node| node.entity).collect();
        // Unlike a lesson, this shows each group's lag, as monitoring would.
        let groups = std::mem::take(&mut frame.state.groups);
        frame.adapt_to(Lesson::new(Terms::ALL, subjects));
        frame.state.groups = groups;
        let findings = summary.findings.iter().map(|finding| describe_finding(&run, finding)).collect();
        Snapshot { frame: Arc::new(frame), now, counts: summary.counts, findings }
    }
}

fn end_of_setup(run: &Run) -> Moment {
    let is_action = |event: &Arc<Event>| {
        !matches!(
            event.kind,
            EventKind::Replica(ReplicaEvent::BecameLeader { .. })
                | EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. })
        ) && beat_of(event, &[]).is_some()
    };
    let first = run.events().iter().position(is_action).and_then(|index| run.executed_at(index + 1));
    first.map(|command| command.from).or(run.executed().first().map(|cluster| cluster.to)).unwrap_or(0)
}

fn steps(run: &Run, mut from: Moment, cues: &[&str]) -> Vec<Step> {
    let (mut steps, mut position) = (Vec::new(), Position { tick: Tick::ZERO, beats: 0 });
    let mut previous: Option<&Event> = None;
    while from < run.len() {
        let end = run.next_boundary(from + 1);
        let events = &run.events()[from..end];
        position = position.max(Position { tick: events[events.len() - 1].over_at(), beats: 0 });
        let beats = events.iter().filter_map(|event| Some((beat_of(event, cues)?, event.as_ref())));
        let strongest = beats.max_by_key(|(beat, _)| *beat).filter(|(_, event)| {
            let is_alike = |other: &Event| other.kind.is_same_variant(&event.kind);
            !previous.is_some_and(|other| is_alike(other) && event.tick < other.tick.plus_ms(BURST_MS))
        });
        if let Some((_, event)) = strongest {
            previous = Some(event);
            position.beats += 1;
        }
        steps.push(Step { end, position, beat: strongest.map(|(beat, _)| beat) });
        from = end;
    }
    steps
}

fn beat_of(event: &Event, cues: &[&str]) -> Option<Beat> {
    match &event.kind {
        EventKind::Commanded(Command::Mark { name }) if cues.contains(&name.as_str()) => Some(Beat::Cue),
        EventKind::Process(
            ProcessEvent::Crashed { .. }
            | ProcessEvent::Stopped { .. }
            | ProcessEvent::Started { .. }
            | ProcessEvent::Froze { .. }
            | ProcessEvent::Thawed { .. },
        )
        | EventKind::Producer(_, ProducerEvent::ProducerEnded { .. })
        | EventKind::Network(
            NetworkEvent::LinkCut { .. }
            | NetworkEvent::LinkHealed { .. }
            | NetworkEvent::LinkHeld { .. }
            | NetworkEvent::LinkReleased { .. },
        ) => Some(Beat::Change),
        _ if event.partition.is_some_and(|partition| partition.topic.is_internal()) => None,
        EventKind::Log(LogEvent::LogTruncated { from, to, .. }) if to < from => Some(Beat::Change),
        EventKind::Replica(ReplicaEvent::BecameLeader { .. } | ReplicaEvent::IsrCommitted { .. })
        | EventKind::Broker(BrokerEvent::DiskWiped { .. })
        | EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. } | ConsumerEvent::PartitionRevoked { .. })
        | EventKind::Group(GroupEvent::OffsetExpired { .. })
        | EventKind::Log(LogEvent::SegmentsDeleted { .. } | LogEvent::LogCleaned { .. }) => Some(Beat::Change),
        EventKind::Producer(_, ProducerEvent::RecordAccumulated { .. })
        | EventKind::Log(LogEvent::BatchAppended { .. } | LogEvent::BatchCopied { .. })
        | EventKind::Producer(_, ProducerEvent::Acknowledged { .. } | ProducerEvent::SendFailed { .. })
        | EventKind::Consumer(_, ConsumerEvent::RecordsRead { .. }) => Some(Beat::Record),
        _ => None,
    }
}
