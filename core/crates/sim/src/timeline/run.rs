//! One run: its events, and every world on the way.

use crate::command::{Command, Line, Script};
use crate::event::{Event, EventKind, RoutineEvent};
use crate::seam::SharedRules;
use crate::world::{HISTORY_MIB_MAX, Recording, World};
use std::sync::Arc;

/// A place in a run: how many events have happened. 0 is before the first.
pub type Moment = usize;

/// No run grows beyond this many events; a script that asks for more is cut, and the run says so.
pub const EVENTS_MOST: usize = if cfg!(target_family = "wasm") { 500_000 } else { 2_000_000 };

/// A limit that stopped a run before the end of its script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// This many events.
    Events(usize),
    /// This many MiB of recorded history.
    HistoryMib(u64),
    /// A custom rule gave no usable answer.
    CodeError,
}

/// A script, played to its end.
#[derive(Clone, Debug)]
pub struct Run {
    seed: u64,
    pub(super) recording: Recording,
    pub(super) executed: Vec<Executed>,
    pub(super) end: World,
}

impl Run {
    /// Plays a script from nothing. The same script gives the same run, everywhere.
    #[must_use]
    pub fn play(script: &Script) -> Self {
        Run::play_with(script, None)
    }

    /// Plays with another limit on the number of events.
    #[must_use]
    pub fn play_at_most(script: &Script, events_max: usize) -> Self {
        Run::play_in(World::new(script.seed), script, events_max)
    }

    /// Plays with custom rules if there are any. The run's forks use them too.
    #[must_use]
    pub fn play_with(script: &Script, rules: Option<SharedRules>) -> Self {
        Run::play_in(rules.into_iter().fold(World::new(script.seed), World::with_rules), script, EVENTS_MOST)
    }

    /// Plays in a world in which nothing has happened yet.
    #[must_use]
    pub fn play_in(world: World, script: &Script, events_max: usize) -> Self {
        let mut run = Run::starting_at(world, &[]);
        run.recording.events_most = events_max;
        run.play_rest(script)
    }

    /// A run without events. The lines that led to `world` stay in its script.
    pub(super) fn starting_at(world: World, earlier: &[Line]) -> Self {
        let recording = Recording { snapshots: vec![world.clone()], ..Recording::at_most(EVENTS_MOST) };
        let executed = earlier.iter().map(|line| Executed { line: line.clone(), from: 0, to: 0 }).collect();
        Run { seed: world.seed, recording, executed, end: world }
    }

    /// The latest events of a live run, between the worlds before and after them. It can be read, but not forked.
    #[must_use]
    pub fn of_events(start: World, events: Vec<Arc<Event>>, end: World) -> Self {
        let recording = Recording { events, snapshots: vec![start], ..Recording::at_most(EVENTS_MOST) };
        Run { seed: end.seed, recording, executed: Vec::new(), end }
    }

    /// How many events its worlds had seen before its first. Only a run [`Run::of_events`] has any.
    fn earlier_events(&self) -> usize {
        self.end.event_count().saturating_sub(self.len())
    }

    fn play_rest(mut self, script: &Script) -> Self {
        for line in &script.lines[self.executed.len()..] {
            if self.is_cut() {
                break;
            }
            self.extend(line.clone());
        }
        self
    }

    /// Plays a script with this run's seed, without repeating the lines with which both begin.
    #[must_use]
    pub fn resume(&self, script: &Script) -> Self {
        let shared = self.executed.iter().zip(&script.lines).take_while(|(own, line)| own.line == **line).count();
        let executed = self.executed[..shared].to_vec();
        let moment = executed.last().map_or(0, |last| last.to);
        let Recording { events, steps, snapshots, events_most } = &self.recording;
        let recording = Recording {
            events: events[..moment].to_vec(),
            steps: steps.iter().copied().take_while(|step| *step as usize <= moment).collect(),
            snapshots: snapshots.iter().take_while(|world| world.event_count() <= moment).cloned().collect(),
            events_most: *events_most,
        };
        Run { seed: self.seed, recording, executed, end: self.world_at(moment) }.play_rest(script)
    }

    /// Plays a [`Run::forked_script`] from where this run starts.
    pub(super) fn play_fork(&self, script: &Script) -> Self {
        let earlier = self.executed.partition_point(|executed| executed.to == 0);
        Run::starting_at(self.world_at(0), &script.lines[..earlier]).play_rest(script)
    }

    /// Whether its events only start partway through its script.
    #[must_use]
    pub fn is_excerpt(&self) -> bool {
        self.executed.first().is_some_and(|executed| executed.to == 0)
    }

    /// Extends the run by one line.
    pub fn extend(&mut self, line: Line) {
        let from = self.len();
        self.end.execute(&line.command, &mut self.recording);
        self.executed.push(Executed { line, from, to: self.len() });
    }

    /// The number of events.
    #[must_use]
    pub fn len(&self) -> usize {
        self.recording.events.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.recording.events.is_empty()
    }

    /// Whether the script asked for more than a run may have.
    #[must_use]
    pub fn is_cut(&self) -> bool {
        self.limit_reached().is_some()
    }

    /// The limit at which the run stopped, if it did.
    #[must_use]
    pub fn limit_reached(&self) -> Option<Limit> {
        if self.end.failed_decision().is_some() {
            return Some(Limit::CodeError);
        }
        let events = (self.len() >= self.recording.events_most).then_some(Limit::Events(self.recording.events_most));
        events.or(self.end.is_history_too_large().then_some(Limit::HistoryMib(HISTORY_MIB_MAX)))
    }

    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    #[must_use]
    pub fn events(&self) -> &[Arc<Event>] {
        &self.recording.events
    }

    /// The event that happened as the `index + 1`st.
    #[must_use]
    pub fn event(&self, index: usize) -> Option<&Arc<Event>> {
        self.recording.events.get(index)
    }

    #[must_use]
    pub fn executed(&self) -> &[Executed] {
        &self.executed
    }

    /// The world at the end.
    #[must_use]
    pub fn end(&self) -> &World {
        &self.end
    }

    /// The world after the first `moment` events: the snapshot before it, and the events from there.
    #[must_use]
    pub fn world_at(&self, moment: Moment) -> World {
        let moment = moment.min(self.len());
        let earlier = self.earlier_events();
        let snapshot = self.recording.snapshot_before(earlier + moment).filter(|_| moment < self.len());
        let mut world = snapshot.unwrap_or(&self.end).clone();
        for event in &self.events()[world.event_count() - earlier..moment] {
            world.apply_event(event);
        }
        world
    }

    /// The moment that a `mark` names.
    #[must_use]
    pub fn moment_of_mark(&self, name: &str) -> Option<Moment> {
        let mark = Command::Mark { name: name.to_owned() };
        self.executed.iter().find(|executed| executed.line.command == mark).map(|executed| executed.to)
    }

    /// The line that was at work just before this moment.
    #[must_use]
    pub fn executed_at(&self, moment: Moment) -> Option<&Executed> {
        let after = self.executed.partition_point(|executed| executed.from < moment);
        after.checked_sub(1).and_then(|index| self.executed.get(index))
    }

    /// The script that this run was played from.
    #[must_use]
    pub fn script(&self) -> Script {
        Script { seed: self.seed, lines: self.executed.iter().map(|executed| executed.line.clone()).collect() }
    }

    /// The first moment at or after `moment` that lies between two handlers.
    #[must_use]
    pub fn next_boundary(&self, moment: Moment) -> Moment {
        if moment == 0 {
            return 0;
        }
        let steps = &self.recording.steps;
        let at = steps.partition_point(|step| usize::try_from(*step).unwrap_or(usize::MAX) < moment);
        steps.get(at).and_then(|step| usize::try_from(*step).ok()).unwrap_or(self.len())
    }

    /// The script of a run that is as this one up to `moment`, then does `commands`, then what this one still did;
    /// and the moment where the two part. A wait that is under way is split in two.
    #[must_use]
    pub fn forked_script(&self, moment: Moment, commands: &[Command]) -> (Script, Moment) {
        let (mut lines, rest, parted) = self.cut(moment);
        lines.extend(commands.iter().cloned().map(Line::unnumbered));
        lines.extend(rest);
        (Script { seed: self.seed, lines }, parted)
    }

    /// The script of what had been done at `moment`, or at the end of the handler that it lies in; and that moment.
    #[must_use]
    pub fn script_to(&self, moment: Moment) -> (Script, Moment) {
        let (lines, _, parted) = self.cut(moment);
        (Script { seed: self.seed, lines }, parted)
    }

    /// What had been done at the end of the handler that `moment` lies in, and what was still to come.
    fn cut(&self, moment: Moment) -> (Vec<Line>, Vec<Line>, Moment) {
        let parted = self.next_boundary(moment.min(self.len()));
        let done = self.executed.iter().take_while(|executed| executed.to <= parted);
        let mut before: Vec<Line> = done.map(|executed| executed.line.clone()).collect();
        let mut rest = self.executed.iter().skip(before.len());
        let mut after = Vec::new();
        if let Some(executed) = rest.clone().next().filter(|executed| executed.from < parted) {
            rest.next();
            let (done, to_come) = self.split(executed, parted);
            before.push(Line::unnumbered(done));
            after.extend(to_come.map(Line::unnumbered));
        }
        after.extend(rest.map(|executed| executed.line.clone()));
        (before, after, parted)
    }

    /// A command that takes time, as what had been done of it at `moment` and what had not.
    fn split(&self, executed: &Executed, moment: Moment) -> (Command, Option<Command>) {
        let inside = |step: &&u32| usize::try_from(**step).is_ok_and(|step| step > executed.from && step <= moment);
        let steps = u32::try_from(self.recording.steps.iter().filter(inside).count()).unwrap_or(u32::MAX);
        let command = &executed.line.command;
        let after = match *command {
            Command::Wait { ms } => {
                let elapsed = self.world_at(moment).tick.0 - self.world_at(executed.from).tick.0;
                let left = i64::from(ms) - elapsed;
                // Even nothing is waited for: what is due at this very tick has not happened yet.
                Some(Command::Wait { ms: u32::try_from(left).unwrap_or(0) })
            }
            Command::Step { count } => {
                Some(count.saturating_sub(steps)).filter(|count| *count > 0).map(|count| Command::Step { count })
            }
            Command::WaitSteps { .. } => {
                let left = self.world_at(executed.to).tick.0 - self.world_at(moment).tick.0;
                Some(Command::Wait { ms: u32::try_from(left).unwrap_or(0) })
            }
            _ => None,
        };
        let skips = |event: &Arc<Event>| matches!(event.kind, EventKind::Routine(RoutineEvent::Postponed(_)));
        match *command {
            Command::Wait { ms } | Command::WaitSteps { ms, .. }
                if self.events()[executed.from..moment].iter().any(skips) =>
            {
                (Command::WaitSteps { ms, steps }, after)
            }
            _ => (Command::Step { count: steps }, after),
        }
    }
}

/// A place in a run that moves: what is played forwards costs the events in between, and nothing else.
#[derive(Clone, Debug)]
pub struct Walk {
    run: Arc<Run>,
    at: Moment,
    world: World,
}

impl Walk {
    /// At the start of a run.
    #[must_use]
    pub fn along(run: Arc<Run>) -> Self {
        let world = run.world_at(0);
        Walk { run, at: 0, world }
    }

    /// The world after the first `moment` events, as [`Run::world_at`] has it.
    pub fn to(&mut self, moment: Moment) -> &World {
        let moment = moment.min(self.run.len());
        let earlier = self.run.earlier_events();
        let snapshot = self.run.recording.snapshot_before(earlier + moment);
        let nearest_snapshot = snapshot.map_or(0, |world| world.event_count() - earlier);
        if self.at > moment || self.at < nearest_snapshot {
            self.world = self.run.world_at(moment);
        } else {
            for event in &self.run.events()[self.at..moment] {
                self.world.apply_event(event);
            }
        }
        self.at = moment;
        &self.world
    }
}

/// A line of a run, with the moments just before and after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Executed {
    pub line: Line,
    pub from: Moment,
    pub to: Moment,
}
