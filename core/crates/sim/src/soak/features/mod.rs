//! Random runs with share groups, tiered storage and reads from followers, checked after every step.

mod invariants;
mod random;

pub use random::script;

use invariants::Invariants;

use crate::command::{Command, Script};
use crate::ids::{ConsumerIndex, Offset};
use crate::world::{Premise, Recording, Watch, World};
use std::collections::BTreeMap;

struct Checked {
    world: World,
    recording: Recording,
    watch: Watch,
    invariants: Invariants,
    steps: u64,
}

impl Checked {
    fn step(&mut self, command: &Command) -> Result<(), String> {
        self.recording.forget();
        self.world.execute(command, &mut self.recording);
        self.steps += 1;
        for event in &self.recording.events {
            self.invariants.check(&self.world, event)?;
        }
        let violations = self.watch.judge_step(&mut self.world, &self.recording.events);
        match violations.into_iter().find(|(violation, given_up)| violation.because(*given_up).is_empty()) {
            Some((violation, _)) => Err(format!("{violation:?}")),
            None if self.steps > 200_000 => Err("the run ends".into()),
            None => Ok(()),
        }
    }

    fn wait(&mut self, ms: u32) -> Result<(), String> {
        let until = self.world.tick.plus_ms(ms.into());
        while self.world.next_due_at().is_some_and(|at| at <= until) {
            self.step(&Command::Step { count: 1 })?;
        }
        self.step(&Command::Wait { ms: (until.0 - self.world.tick.0) as u32 })
    }

    /// Whether the share group and the plain consumer have reached the end of every partition that has a leader.
    fn is_drained(&self) -> bool {
        self.world.partitions_of_users().into_iter().map(|id| self.world.partition(id)).all(|view| {
            let Some((leader, _)) = view.leader() else { return true };
            let end =
                leader.first_unstable.map_or(leader.high_watermark, |(first, _)| first.min(leader.high_watermark));
            let window = self.world.share_progress("g1", view.id).map(|progress| &progress.window);
            let is_shared = window.is_some_and(|it| it.next_fetch_offset() >= end && it.next_expiry().is_none());
            let is_read = view.place(ConsumerIndex(4)).is_none_or(|it| !it.assigned || it.position >= end);
            end == Offset::ZERO || is_shared && is_read || view.state.ledger.given_up.contains(Premise::CleanElections)
        })
    }

    fn play(&mut self, script: &Script) -> Result<(), String> {
        for command in script.commands() {
            match command.wait_ms() {
                Some(ms) => self.wait(ms)?,
                None => self.step(command)?,
            }
        }
        while !self.is_drained() {
            self.wait(250)?;
            // A `stop` or a `close` can take until now.
            let workers = [1, 2].map(|id| ConsumerIndex(id).into());
            for at in self.world.brokers.keys().map(|id| (*id).into()).chain(workers).collect::<Vec<_>>() {
                self.step(&Command::Start { at })?;
            }
            if self.world.tick.0 > 400_000 {
                return Err("once the faults end, every record is dealt with".into());
            }
        }
        Ok(())
    }
}

/// How often each thing that is checked has happened.
pub type Reached = BTreeMap<&'static str, u64>;

/// Plays a seed's script, and then waits for its consumers to finish.
///
/// # Errors
/// What didn't hold, and when.
pub fn soak(seed: u64, reached: &mut Reached) -> Result<(), String> {
    let (world, recording) = (World::without_causes(seed), Recording::at_most(usize::MAX));
    let mut run = Checked { world, recording, watch: Watch::default(), invariants: Invariants::default(), steps: 0 };
    let result = run.play(&Script::parse(&script(seed)).script);
    for (what, count) in run.invariants.reached.into_iter().chain([("steps", run.steps)]) {
        *reached.entry(what).or_default() += count;
    }
    result.map_err(|promise| format!("seed {seed} breaks this at {}: {promise}", run.world.tick))
}
