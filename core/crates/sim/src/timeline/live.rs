//! Plays a script by the clock, without keeping its events. A clone is a cheap checkpoint.

use super::Run;
use super::run::Executed;
use crate::command::{Command, Line, Script};
use crate::event::Event;
use crate::ids::Tick;
use crate::seam::SharedRules;
use crate::world::{OpenWait, World};
use std::sync::Arc;

/// A position in a script. The caller owns the script, and may change whatever comes after that position.
///
/// Invariant: it emits the same events as [`Script::play`], apart from their causes.
#[derive(Clone, Debug)]
pub struct LiveRun {
    /// Has no events unless it is recording.
    run: Run,
    /// The index of the script line in progress.
    line: usize,
    wait: Option<OpenWait>,
    now: Tick,
    mode: Mode,
    is_cut: bool,
}

#[derive(Clone, Copy, Debug)]
enum Mode {
    Discarding,
    /// Recording starts with the wait that contains this time.
    Armed(Tick),
    Recording {
        discarded: usize,
    },
}

impl LiveRun {
    /// Longer waits are split, so that they never skip idle time and a recording can start near any time.
    pub const WAIT_MS_MAX: u32 = 10_000;

    /// Before the first line.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        LiveRun::with_rules(seed, None)
    }

    /// Like [`LiveRun::new`], with custom rules if there are any.
    #[must_use]
    pub fn with_rules(seed: u64, rules: Option<SharedRules>) -> Self {
        LiveRun::of(World::live(seed), rules)
    }

    pub(crate) fn of(world: World, rules: Option<SharedRules>) -> Self {
        let run = Run::starting_at(rules.into_iter().fold(world, World::with_rules), &[]);
        LiveRun { run, line: 0, wait: None, now: Tick::ZERO, mode: Mode::Discarding, is_cut: false }
    }

    #[must_use]
    pub fn now(&self) -> Tick {
        self.now
    }

    /// The index of the script line in progress.
    #[must_use]
    pub fn line(&self) -> usize {
        self.line
    }

    /// The world after everything up to and including `now`. Its own tick is that of its last event.
    #[must_use]
    pub fn world(&self) -> &World {
        self.run.end()
    }

    /// Whether it has stopped for lack of memory, or because a custom rule failed.
    #[must_use]
    pub fn is_cut(&self) -> bool {
        self.is_cut
    }

    /// Plays up to and including `to`, appending waits to a script that ends earlier.
    pub fn play_to(&mut self, script: &mut Script, to: Tick, on_discard: &mut dyn FnMut(&Event)) {
        self.play_sharing_events(script, to, &mut |event| on_discard(event));
    }

    /// The same for a caller that keeps some of the events.
    pub fn play_sharing_events(&mut self, script: &mut Script, to: Tick, on_discard: &mut dyn FnMut(&Arc<Event>)) {
        let mut has_arrived = false;
        while !has_arrived && !self.is_cut {
            match self.wait {
                None => self.begin_line(script),
                Some(wait) => {
                    let ends = wait.started.plus_ms(self.wait_ms(script).into());
                    OpenWait::advance(&mut self.run.end, &mut self.run.recording, to.min(ends));
                    self.now = self.now.max(if self.run.is_cut() { self.run.end.tick } else { to.min(ends) });
                    has_arrived = self.now < ends;
                    if !has_arrived {
                        self.end_wait();
                    }
                }
            }
            self.is_cut = self.run.is_cut();
            if !matches!(self.mode, Mode::Recording { .. }) {
                self.run.recording.events.iter().for_each(&mut *on_discard);
                self.run.recording.forget();
                self.run.executed.clear();
            }
        }
    }

    /// Inserts commands into the script at `now`. Later commands keep their times.
    pub fn insert(&self, script: &mut Script, commands: &[Command]) {
        let Some(wait) = self.wait else { return };
        self.split_wait(script, u32::try_from(self.now.0 - wait.started.0).unwrap_or(0));
        for command in commands.iter().rev().filter(|command| !command.counts_steps()) {
            script.lines.insert(self.line + 1, Line::unnumbered(command.clone()));
        }
    }

    /// When the script's next line runs.
    pub(crate) fn next_line_at(&self, script: &Script) -> Option<Tick> {
        Some(self.wait?.started.plus_ms(self.wait_ms(script).into()))
    }

    /// Removes the lines that have been played, including the part of a wait that has passed.
    pub(crate) fn take_played(&mut self, script: &mut Script, on_discard: &mut dyn FnMut(&Event)) -> Vec<Line> {
        self.insert(script, &[]);
        self.play_to(script, self.now, on_discard);
        self.take_finished(script)
    }

    /// Removes the lines before the one in progress.
    pub(crate) fn take_finished(&mut self, script: &mut Script) -> Vec<Line> {
        script.lines.drain(..std::mem::take(&mut self.line)).collect()
    }

    /// Keeps events and their causes, starting with the wait that contains `from`. That wait must not have begun.
    pub fn arm_recording(&mut self, script: &Script, from: Tick) {
        self.mode = Mode::Armed(from);
        if self.world().event_count() == 0 && from.0 < Self::WAIT_MS_MAX.into() {
            self.start_recording(script);
        }
    }

    /// The recording, and the number of events before it. Its own events are numbered from 0.
    #[must_use]
    pub fn finish_recording(mut self, script: &Script) -> (Run, usize) {
        self.end_wait();
        let discarded = match self.mode {
            Mode::Recording { discarded } => discarded,
            _ => self.start_recording(script),
        };
        (self.run, discarded)
    }

    fn start_recording(&mut self, script: &Script) -> usize {
        let discarded = self.world().event_count();
        self.run = Run::starting_at(self.world().with_new_history(), &script.lines[..self.line]);
        self.mode = Mode::Recording { discarded };
        discarded
    }

    fn wait_ms(&self, script: &Script) -> u32 {
        script.lines[self.line].command.wait_ms().unwrap_or(0)
    }

    fn split_wait(&self, script: &mut Script, after_ms: u32) {
        let rest = Command::Wait { ms: self.wait_ms(script) - after_ms };
        script.lines[self.line] = Line::unnumbered(Command::Wait { ms: after_ms });
        script.lines.insert(self.line + 1, Line::unnumbered(rest));
    }

    fn begin_line(&mut self, script: &mut Script) {
        if self.line == script.lines.len() {
            script.lines.push(Line::unnumbered(Command::Wait { ms: Self::WAIT_MS_MAX }));
        }
        let Some(ms) = script.lines[self.line].command.wait_ms() else {
            self.run.extend(script.lines[self.line].clone());
            self.now = self.now.max(self.world().tick);
            self.line += 1;
            return;
        };
        if ms > Self::WAIT_MS_MAX {
            self.split_wait(script, Self::WAIT_MS_MAX);
        }
        if matches!(self.mode, Mode::Armed(from) if from < self.now.plus_ms(self.wait_ms(script).into())) {
            self.start_recording(script);
        }
        self.wait = Some(OpenWait::begin(&mut self.run.end, &mut self.run.recording));
    }

    fn end_wait(&mut self) {
        let Some(wait) = self.wait.take() else { return };
        let command = wait.end(&mut self.run.end, &mut self.run.recording, self.now);
        self.run.executed.push(Executed { line: Line::unnumbered(command), from: wait.from, to: self.run.len() });
        self.line += 1;
    }
}
