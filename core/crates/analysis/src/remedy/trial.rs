//! Plays a changed script in small steps, so that its caller can show progress and stop.

use crate::command::{Command, Line, Script};
use crate::timeline::Run;

/// A wait with traffic is played in this many steps, unless that makes them shorter than the minimum.
const STEPS_PER_WAIT: u32 = 100;
const STEP_MS_MIN: u32 = 250;

#[derive(Debug)]
pub struct Trial {
    run: Run,
    /// The next one is last.
    remaining: Vec<Line>,
    duration_ms: i64,
    /// For the rest of a wait that has begun.
    step_ms: Option<u32>,
}

impl Trial {
    /// It uses any custom rules of the `original` run, and shares its memory limit.
    #[must_use]
    pub fn new(script: &Script, original: &Run) -> Self {
        let run = Run::play_in(original.end().sibling(), &Script::of(script.seed, []), crate::timeline::EVENTS_MOST);
        let remaining = script.lines.iter().rev().cloned().collect();
        Trial { run, remaining, duration_ms: script.duration_ms(), step_ms: None }
    }

    /// Returns whether there was anything left to play.
    pub fn step(&mut self) -> bool {
        let Some(mut line) = self.remaining.pop().filter(|_| !self.run.is_cut()) else { return false };
        let has_traffic = self.run.end().producers.values().any(|producer| producer.traffic().is_some());
        let begun = self.step_ms.take();
        // An idle wait stays whole, because the engine then skips most of it.
        if let Some(ms) = line.command.wait_ms().filter(|_| has_traffic) {
            let step_ms = begun.unwrap_or(STEP_MS_MIN.max(ms / STEPS_PER_WAIT));
            if ms > step_ms {
                self.remaining.push(Line::unnumbered(Command::Wait { ms: ms - step_ms }));
                (line, self.step_ms) = (Line::unnumbered(Command::Wait { ms: step_ms }), Some(step_ms));
            }
        }
        self.run.extend(line);
        true
    }

    #[must_use]
    pub fn percent(&self) -> i64 {
        (self.run.end().tick.0 * 100 / self.duration_ms.max(1)).min(100)
    }

    /// Plays whatever is left.
    #[must_use]
    pub fn finish(mut self) -> Run {
        while self.step() {}
        self.run
    }
}
