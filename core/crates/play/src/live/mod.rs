//! A running cluster that can be rewound and changed.
//!
//! It keeps checkpoints instead of events, densely near its clock and sparsely elsewhere. Any other time is reached by
//! simulating again from the checkpoint before it.
//!
//! So an hour fits in memory. The inspector gets an excerpt, which is an ordinary `Run`. A hop is shorter than an
//! animation frame, so the cluster view replays each delivery slowly after it has happened.

use crate::close_up::{CloseUp, Focus};
use crate::cluster::{ClusterFrame, Fold, Logger, ProcessLogs, SAMPLE_INTERVAL_MS, Sample, TREND_INTERVAL_MS};
use crate::command::{Command, Script};
use crate::event::Event;
use crate::ids::Tick;
use crate::metrics::Meter;
use crate::seam::SharedRules;
use crate::summary::Summarizer;
use crate::timeline::{LiveRun, Run};
use crate::world::World;
use std::sync::Arc;

/// A multiple of [`TREND_INTERVAL_MS`].
const CHECKPOINT_MS: i64 = 1_000;
/// How much of the memory that retention has freed may stay in use by checkpoints.
const PINNED_BYTES_MAX: u64 = 128 << 20;

/// A script and a clock. The clock can run past the end of the script, which then grows.
#[derive(Clone, Debug)]
pub struct LiveCluster {
    script: Script,
    state: State,
    /// Oldest first.
    checkpoints: Vec<Arc<State>>,
}

#[derive(Clone, Debug)]
struct State {
    run: LiveRun,
    fold: Fold,
    meter: Meter,
}

impl State {
    fn new(script: &mut Script, rules: Option<SharedRules>, logger: Option<Logger>) -> Self {
        let fold = Fold { logs: ProcessLogs::new(logger), ..Fold::default() };
        let mut state = State { run: LiveRun::with_rules(script.seed, rules), fold, meter: Meter::default() };
        state.playhead(script).play_to(Tick::ZERO);
        state
    }

    fn playhead<'a>(&'a mut self, script: &'a mut Script) -> Playhead<'a> {
        Playhead { run: &mut self.run, script, fold: &mut self.fold, meter: &mut self.meter }
    }
}

/// A cluster's run and script, for a caller that inserts commands while the clock advances.
#[derive(Debug)]
pub struct Playhead<'a> {
    pub run: &'a mut LiveRun,
    pub script: &'a mut Script,
    fold: &'a mut Fold,
    meter: &'a mut Meter,
}

impl Playhead<'_> {
    pub fn play_to(&mut self, to: Tick) {
        self.play_observing(to, &mut |_| {});
    }

    pub(crate) fn play_observing(&mut self, to: Tick, observe: &mut dyn FnMut(&Arc<Event>)) {
        self.run.play_sharing_events(self.script, to, &mut |event| {
            self.fold.push(event);
            self.meter.note_counts(event);
            observe(event);
        });
    }

    /// A caller that plays the run itself must pass on every event.
    pub fn observe(&mut self, event: &Event) {
        self.fold.push(event);
        self.meter.note_counts(event);
    }
}

impl LiveCluster {
    /// Starts at time 0, with custom rules if there are any. Statements that count steps are left out.
    #[must_use]
    pub fn start(script: &Script, rules: Option<SharedRules>) -> Self {
        let mut script = Script::of(script.seed, script.commands().filter(|it| !it.counts_steps()).cloned());
        LiveCluster { state: State::new(&mut script, rules, None), script, checkpoints: Vec::new() }
    }

    #[must_use]
    pub fn now(&self) -> Tick {
        self.state.run.now()
    }

    #[must_use]
    pub fn world(&self) -> &World {
        self.state.run.world()
    }

    #[must_use]
    pub fn run(&self) -> &LiveRun {
        &self.state.run
    }

    /// Includes what is still to come.
    #[must_use]
    pub fn script(&self) -> &Script {
        &self.script
    }

    #[must_use]
    pub fn summarizer(&self) -> &Summarizer {
        &self.state.fold.summarizer
    }

    pub(crate) fn fold(&self) -> &Fold {
        &self.state.fold
    }

    #[must_use]
    pub fn frame(&self) -> ClusterFrame {
        self.state.fold.frame(self.world(), self.now())
    }

    #[must_use]
    pub fn close_up(&self, focus: Focus) -> CloseUp {
        self.close_up_after(focus, &[])
    }

    /// For a caller that has kept the latest events.
    pub(crate) fn close_up_after(&self, focus: Focus, events: &[Arc<Event>]) -> CloseUp {
        let mut close_up = CloseUp::new(focus, self.world(), &self.state.fold, self.now(), (events, 0));
        if let Some(danger) = self.state.fold.danger(self.world()) {
            close_up.caption = format!("{} {danger}", close_up.caption);
        }
        close_up
    }

    /// Returns to time 0, and keeps the logs of its processes from there on.
    pub fn enable_logs(&mut self, logger: Logger) {
        self.state.fold.logs.logger = Some(logger);
        self.checkpoints.clear();
        self.restore(Tick::ZERO);
    }

    /// Empty without [`LiveCluster::enable_logs`].
    #[must_use]
    pub fn logs(&self) -> &ProcessLogs {
        &self.state.fold.logs
    }

    /// The metrics from time 0 until now.
    #[must_use]
    pub fn samples(&self) -> Vec<Sample> {
        self.state.fold.activity.samples(self.world(), self.now())
    }

    /// Whether the clock can't advance, for lack of memory or because a custom rule failed.
    #[must_use]
    pub fn is_at_limit(&self) -> bool {
        self.state.run.is_cut()
    }

    /// Moves the clock as close to `to` as it can get without simulating, and never past it.
    pub fn jump_towards(&mut self, to: Tick) {
        if to < self.now() || self.checkpoint_before(to).is_some_and(|state| state.run.now() > self.now()) {
            self.restore(to);
        }
    }

    /// Moves the clock in either direction.
    pub fn seek(&mut self, to: Tick) {
        self.seek_with(to, &mut |head, to| head.play_to(to));
    }

    /// Like [`LiveCluster::seek`], but `play` plays each stretch. It may only insert after the last checkpoint.
    pub fn seek_with(&mut self, to: Tick, play: &mut dyn FnMut(&mut Playhead<'_>, Tick)) {
        self.jump_towards(to);
        while self.now() < to && !self.is_at_limit() {
            let now = self.now();
            // These wait until the clock leaves a time, because commands can be inserted there until then.
            if now.0 % CHECKPOINT_MS == 0 {
                self.save_checkpoint();
            }
            if now.0 % TREND_INTERVAL_MS == 0 {
                self.state.fold.activity.sample_backlogs(self.state.run.world(), &self.state.fold.summarizer, now);
            }
            if now.0 % SAMPLE_INTERVAL_MS == 0 {
                self.state.fold.activity.sample_metrics(self.state.run.world(), now);
            }
            let next = to.min(now.plus_ms(TREND_INTERVAL_MS - now.0 % TREND_INTERVAL_MS));
            play(&mut self.state.playhead(&mut self.script), next);
            self.state.fold.summarizer.explain_waits(self.state.run.world());
        }
    }

    /// Executes commands now, or after the waits that precede them. Those already in the script keep their times.
    pub fn execute(&mut self, commands: &[Command]) {
        let mut head = self.edit();
        let (immediate, later) = commands.split_at(commands.iter().take_while(|it| it.wait_ms().is_none()).count());
        head.run.insert(head.script, immediate);
        let mut at = head.run.now();
        for command in later {
            match command.wait_ms() {
                Some(ms) => at = at.plus_ms(ms.into()),
                None => head.script.schedule(at, command),
            }
        }
        head.play_to(head.run.now());
    }

    /// Prepares for insertions at the current time, by dropping the checkpoints that they would invalidate.
    pub fn edit(&mut self) -> Playhead<'_> {
        let now = self.now();
        self.checkpoints.retain(|state| state.run.now() < now);
        self.state.playhead(&mut self.script)
    }

    /// Goes back to the script that it had before an insertion. The clock ends up at or before that insertion.
    pub fn revert_to(&mut self, script: Script, inserted_at: Tick) {
        self.script = script;
        self.checkpoints.retain(|state| state.run.now() < inserted_at);
        self.restore(inserted_at);
    }

    /// Prepares to play part of the run again, this time keeping its events. They start up to one wait before `from`.
    #[must_use]
    pub fn recorder(&self, from: Tick) -> Recorder {
        let checkpoint = self.checkpoint_before(from.plus_ms(-i64::from(LiveRun::WAIT_MS_MAX)));
        let from_start = || LiveRun::with_rules(self.script.seed, self.world().rules().cloned());
        let mut run = checkpoint.map_or_else(from_start, |state| state.run.clone());
        run.arm_recording(&self.script, from);
        let meter = checkpoint.map(|state| state.meter.clone()).unwrap_or_default();
        Recorder { run, script: self.script.clone(), meter }
    }

    fn checkpoint_before(&self, at: Tick) -> Option<&State> {
        self.checkpoints.iter().rfind(|state| state.run.now() <= at).map(Arc::as_ref)
    }

    fn restore(&mut self, at: Tick) {
        let (rules, logger) = (self.world().rules().cloned(), self.logs().logger);
        self.state = self.checkpoint_before(at).cloned().unwrap_or_else(|| State::new(&mut self.script, rules, logger));
    }

    fn save_checkpoint(&mut self) {
        let number = |state: &State| (state.run.now().0 / CHECKPOINT_MS).unsigned_abs();
        let current = number(&self.state);
        if let Err(index) = self.checkpoints.binary_search_by_key(&current, |state| number(state)) {
            self.checkpoints.insert(index, Arc::new(self.state.clone()));
        }
        let last = self.checkpoints.last().map_or(0, |state| number(state));
        // Each checkpoint ends up with its own copy of every partition, so large clusters get fewer.
        let sparseness = 1 + self.world().partitions().len() as u64 / 256;
        self.checkpoints.retain(|state| is_kept(number(state), current, last, sparseness));
        let freed_bytes = self.world().freed_bytes();
        self.checkpoints.retain(|state| state.run.world().freed_bytes().abs_diff(freed_bytes) <= PINNED_BYTES_MAX);
    }
}

/// The gaps between checkpoints double with their distance from the clock, up to a twelfth of the run.
fn is_kept(checkpoint: u64, current: u64, last: u64, sparseness: u64) -> bool {
    let gap = (checkpoint.abs_diff(current) * sparseness / 4).min(last * sparseness / 12);
    checkpoint.trailing_zeros() >= gap.max(1).ilog2()
}

/// Records an excerpt of a [`LiveCluster`], in as many slices as its caller likes.
#[derive(Debug)]
pub struct Recorder {
    run: LiveRun,
    script: Script,
    meter: Meter,
}

impl Recorder {
    #[must_use]
    pub fn now(&self) -> Tick {
        self.run.now()
    }

    pub fn advance(&mut self, to: Tick) {
        self.run.play_to(&mut self.script, to, &mut |event| self.meter.note(event));
    }

    /// The metrics' counts from before the excerpt.
    #[must_use]
    pub fn meter(&self) -> &Meter {
        &self.meter
    }

    /// The excerpt, and the number of events before it.
    #[must_use]
    pub fn finish(self) -> (Run, usize) {
        self.run.finish_recording(&self.script)
    }
}

#[cfg(test)]
mod tests {
    use super::is_kept;

    #[test]
    fn a_day_keeps_few_checkpoints_and_leaves_no_large_gap() {
        let mut kept = Vec::new();
        for second in 0..86_400 {
            kept.push(second);
            kept.retain(|checkpoint| is_kept(*checkpoint, second, second, 1));
            assert!(kept.len() <= 80, "{} at {second}", kept.len());
        }
        assert!(kept.windows(2).all(|pair| pair[1] - pair[0] <= (86_400 / 12).min(1 + (86_400 - pair[0]) / 4)));
    }
}
