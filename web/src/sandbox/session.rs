//! A live run with its undo history and running totals. Nothing here depends on the browser.

use kafka_lab::cluster::{Activity, ClusterFrame};
use kafka_lab::command::{Command, Script};
use kafka_lab::event::Refusal;
use kafka_lab::ids::Tick;
use kafka_lab::summary::Summarizer;
use kafka_lab::timeline::{LiveRun, Moment, Run};

use super::menu::{Menu, Target, menu};
use crate::scene::try_commands;

/// Rewinding adds up at most this many events again.
const CHECKPOINT_EVENTS: usize = 20_000;

pub(super) struct Session {
    live: LiveRun,
    /// The latest time that the clock has shown.
    horizon: Tick,
    changes: Vec<Change>,
    totals: Totals,
    checkpoints: Vec<Totals>,
}

struct Change {
    at: Tick,
    moment: Moment,
    script_before: Script,
}

#[derive(Clone, Default)]
struct Totals {
    moment: Moment,
    summarizer: Summarizer,
    activity: Activity,
}

impl Session {
    /// Starts a script at time 0.
    pub(super) fn new(script: &Script) -> Self {
        let (live, totals) = (LiveRun::new(script), Totals::default());
        let mut session = Session { live, horizon: Tick::ZERO, changes: Vec::new(), totals, checkpoints: Vec::new() };
        session.update_totals();
        session
    }

    /// Plays a starting point to its end.
    pub(super) fn start(text: &str) -> Self {
        let script = Script::parse(text).script;
        let mut session = Session::new(&script);
        session.seek(Tick(script.commands().map(duration_ms).sum()));
        session
    }

    pub(super) fn live(&self) -> &LiveRun {
        &self.live
    }

    pub(super) fn horizon(&self) -> Tick {
        self.horizon
    }

    pub(super) fn summarizer(&self) -> &Summarizer {
        &self.totals.summarizer
    }

    pub(super) fn frame(&self) -> ClusterFrame {
        ClusterFrame::new(self.live.world(), &self.totals.activity, &self.totals.summarizer, self.live.now())
    }

    pub(super) fn change_times(&self) -> impl Iterator<Item = Tick> {
        self.changes.iter().map(|change| change.at)
    }

    /// Whether the clock is where the run reached its size limit.
    pub(super) fn is_at_limit(&self) -> bool {
        self.live.history().is_cut() && self.live.now() == self.live.head()
    }

    pub(super) fn seek(&mut self, to: Tick) {
        self.live.seek(to);
        self.horizon = self.horizon.max(self.live.now());
        self.update_totals();
    }

    /// A target's menu, without the items that the engine would refuse now.
    pub(super) fn menu(&self, target: Target) -> Menu {
        let mut menu = menu(self.live.world(), target);
        let is_possible = |script: &str| self.parse(script).is_some_and(|commands| self.check(&commands).is_ok());
        for row in &mut menu.rows {
            row.items.retain(|item| item.is_current == Some(true) || is_possible(&item.script));
        }
        menu.rows.retain(|row| !row.items.is_empty());
        menu
    }

    /// The commands of these lines, if all of them are valid.
    pub(super) fn parse(&self, lines: &str) -> Option<Vec<Command>> {
        let parsed = self.live.script().parse_insertion(self.live.world().names(), lines);
        parsed.problems.is_empty().then(|| parsed.script.commands().cloned().collect())
    }

    fn check(&self, commands: &[Command]) -> Result<(), Refusal> {
        try_commands(self.live.world().clone(), commands)
    }

    /// Applies all of the commands as one change, or none of them.
    pub(super) fn act(&mut self, commands: &[Command]) -> Result<(), Refusal> {
        self.check(commands)?;
        let moment = self.live.moment();
        self.changes.push(Change { at: self.live.now(), moment, script_before: self.live.script() });
        self.live.insert(commands);
        self.discard_totals_after(moment);
        self.update_totals();
        Ok(())
    }

    /// Removes the last change, and returns when it was made. The clock ends up at or before that time.
    pub(super) fn undo(&mut self) -> Option<Tick> {
        let change = self.changes.pop()?;
        let kept = self.live.replace_script(&change.script_before);
        self.discard_totals_after(kept);
        self.update_totals();
        Some(change.at)
    }

    /// The run as it would be without the last change, and the moment of that change.
    pub(super) fn without_last_change(&self) -> Option<(Run, Moment)> {
        let (change, mut other) = (self.changes.last()?, self.live.clone());
        other.replace_script(&change.script_before);
        other.seek(self.live.head());
        Some((other.to_run(), change.moment))
    }

    fn discard_totals_after(&mut self, moment: Moment) {
        self.checkpoints.retain(|checkpoint| checkpoint.moment <= moment);
        if self.totals.moment > moment {
            self.totals = Totals::default();
        }
    }

    fn update_totals(&mut self) {
        let moment = self.live.moment();
        let checkpoint = self.checkpoints.iter().rfind(|checkpoint| checkpoint.moment <= moment);
        if !(checkpoint.map_or(0, |checkpoint| checkpoint.moment)..=moment).contains(&self.totals.moment) {
            self.totals = checkpoint.cloned().unwrap_or_default();
        }
        for event in &self.live.history().events()[self.totals.moment..moment] {
            self.totals.summarizer.push(event);
            self.totals.activity.push(event);
            self.totals.moment += 1;
            if self.totals.moment == (self.checkpoints.len() + 1) * CHECKPOINT_EVENTS {
                self.checkpoints.push(self.totals.clone());
            }
        }
    }
}

fn duration_ms(command: &Command) -> i64 {
    if let Command::Wait { ms } = command { i64::from(*ms) } else { 0 }
}
