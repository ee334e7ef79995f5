//! A run that grows as its clock advances, and that can be rewound and changed.

use super::run::own;
use super::{Moment, Performed, Run};
use crate::command::{Command, Script};
use crate::ids::Tick;
use crate::world::{OpenWait, World};
use std::collections::VecDeque;

/// Time is recorded as waits of at most this length. A change to the past replays only the wait that it falls in.
const WAIT_MS_MAX: u32 = 10_000;

/// Invariant: [`LiveRun::to_run`] equals [`Run::play`] of its script.
#[derive(Clone, Debug)]
pub struct LiveRun {
    run: Run,
    /// The wait in progress, and its planned length.
    wait: Option<(OpenWait, u32)>,
    /// The commands that follow it.
    pending: VecDeque<Command>,
    /// How far the run has been simulated.
    head: Tick,
    now: Tick,
    /// The world at `now`, if that is before `head`.
    past: Option<World>,
}

impl LiveRun {
    /// Starts a script at time 0. Commands that it doesn't [accept](LiveRun::accepts) are left out.
    #[must_use]
    pub fn new(script: &Script) -> Self {
        let run = Run::play(&Script::of(script.seed, Vec::new()));
        let mut live =
            LiveRun { run, wait: None, pending: VecDeque::new(), head: Tick::ZERO, now: Tick::ZERO, past: None };
        live.replace_script(script);
        live
    }

    /// Commands that count steps have no known duration, so they can't be placed on the clock.
    #[must_use]
    pub fn accepts(command: &Command) -> bool {
        !matches!(command.unscoped(), Command::Step { .. } | Command::WaitSteps { .. })
    }

    #[must_use]
    pub fn now(&self) -> Tick {
        self.now
    }

    /// Seeking up to this time simulates nothing.
    #[must_use]
    pub fn head(&self) -> Tick {
        self.head
    }

    /// The world after everything up to and including `now`. Its own tick is that of its last event.
    #[must_use]
    pub fn world(&self) -> &World {
        self.past.as_ref().unwrap_or(self.run.end())
    }

    #[must_use]
    pub fn moment(&self) -> Moment {
        self.world().event_count()
    }

    /// The events and worlds so far. Its script lacks the wait in progress.
    #[must_use]
    pub fn history(&self) -> &Run {
        &self.run
    }

    /// A finished copy of everything that has been simulated. It shares its events with this run.
    #[must_use]
    pub fn to_run(&self) -> Run {
        let mut copy = self.clone();
        copy.end_wait();
        copy.run
    }

    /// The whole script, including what is still to come.
    #[must_use]
    pub fn script(&self) -> Script {
        Script::of(self.run.seed(), self.commands_from(0).collect())
    }

    /// Moves the clock in either direction. It stops early if the run reaches its limit.
    pub fn seek(&mut self, to: Tick) {
        if to > self.head {
            self.simulate(to);
        }
        self.now = to.clamp(Tick::ZERO, self.head);
        let previous = self.past.take();
        if self.now == self.head {
            return;
        }
        let moment = self.run.events().partition_point(|event| event.over_at() <= self.now);
        let snapshot = self.run.recording.snapshot_before(moment).map_or(0, World::event_count);
        self.past = Some(match previous.filter(|world| (snapshot..=moment).contains(&world.event_count())) {
            Some(mut world) => {
                world.apply_events(&self.run.events()[world.event_count()..moment]);
                world
            }
            None => self.run.world_at(moment),
        });
    }

    /// Inserts commands at `now`. Later commands stay in the script, and happen again when the clock reaches them.
    pub fn insert(&mut self, commands: &[Command]) {
        let (now, moment) = (self.now, self.moment());
        if now < self.head {
            self.truncate(self.run.performed.partition_point(|performed| performed.to < moment));
            self.simulate(now);
        }
        self.end_wait();
        for command in commands.iter().rev().filter(|command| Self::accepts(command)) {
            self.pending.push_front(command.clone());
        }
        self.simulate(now);
    }

    /// Switches to another script with the same seed, and moves the clock to where the two diverge. Returns how many
    /// events were kept.
    pub fn replace_script(&mut self, script: &Script) -> Moment {
        let pairs = self.run.performed.iter().zip(script.commands());
        let shared = pairs.take_while(|(performed, command)| performed.line.command == **command).count();
        self.truncate(shared);
        let kept = self.run.len();
        self.pending = script.commands().skip(shared).filter(|command| Self::accepts(command)).cloned().collect();
        self.simulate(self.head);
        kept
    }

    fn commands_from(&self, index: usize) -> impl Iterator<Item = Command> {
        let performed = self.run.performed[index..].iter().map(|performed| performed.line.command.clone());
        performed.chain(self.wait.map(|(_, ms)| Command::Wait { ms })).chain(self.pending.iter().cloned())
    }

    /// Keeps the first `count` commands, and makes the others pending again.
    fn truncate(&mut self, count: usize) {
        self.pending = self.commands_from(count).collect();
        self.run.truncate(count);
        (self.wait, self.past, self.head) = (None, None, self.run.end.tick);
    }

    fn simulate(&mut self, to: Tick) {
        while !self.run.is_cut() {
            let Some((wait, ms)) = self.wait else {
                self.begin_next_command();
                continue;
            };
            let ends = wait.started.plus_ms(ms.into());
            OpenWait::advance(&mut self.run.end, &mut self.run.recording, to.min(ends));
            self.head = if self.run.is_cut() { self.run.end.tick } else { to.min(ends) };
            if self.head < ends {
                break;
            }
            self.end_wait();
        }
        self.now = self.head;
    }

    fn begin_next_command(&mut self) {
        match self.pending.pop_front().unwrap_or(Command::Wait { ms: WAIT_MS_MAX }) {
            Command::Wait { ms } => {
                if ms > WAIT_MS_MAX {
                    self.pending.push_front(Command::Wait { ms: ms - WAIT_MS_MAX });
                }
                self.wait = Some((OpenWait::begin(&mut self.run.end, &mut self.run.recording), ms.min(WAIT_MS_MAX)));
            }
            command => self.run.perform(own(command)),
        }
    }

    /// Ends the wait in progress at `head`. Pending commands keep their times.
    fn end_wait(&mut self) {
        let Some((wait, ms)) = self.wait.take() else { return };
        let command = wait.end(&mut self.run.end, &mut self.run.recording, self.head);
        self.run.performed.push(Performed { line: own(command), from: wait.from, to: self.run.len() });
        let remaining_ms = u32::try_from(wait.started.plus_ms(ms.into()).0 - self.head.0).unwrap_or(0);
        if remaining_ms > 0 && !self.pending.is_empty() {
            self.pending.push_front(Command::Wait { ms: remaining_ms });
        }
    }

    /// Lowers the limit on the number of events.
    #[must_use]
    pub fn with_event_limit(mut self, events: usize) -> Self {
        self.run.recording.events_most = events;
        self
    }
}
