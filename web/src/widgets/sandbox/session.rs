//! A live cluster with its undo history. Nothing here depends on the browser.

use kafka_lab::cluster::LiveCluster;
use kafka_lab::event::Refusal;
use kafka_lab::ids::Tick;
use kafka_lab::seam::SharedRules;
use kafka_lab_sim::scenario::{Scenario, Statement};

use crate::playback::run::refusal::try_statements;
use crate::widgets::menu::{Menu, Target, parse_lines, possible_menu};

pub(super) struct Session {
    live: LiveCluster,
    /// The latest time that the clock has shown.
    horizon: Tick,
    changes: Vec<Change>,
}

struct Change {
    at: Tick,
    /// As text, so that saving doesn't print every version again.
    script_before: String,
}

impl Session {
    /// Starts a script at time 0.
    pub(super) fn new(script: &Scenario, rules: Option<SharedRules>) -> Self {
        let live = LiveCluster::start(script, rules);
        Session { live, horizon: Tick::ZERO, changes: Vec::new() }
    }

    /// Plays a starting point to its end.
    pub(super) fn start(text: &str, rules: Option<SharedRules>) -> Self {
        let script = Scenario::parse(text).scenario;
        let mut session = Session::new(&script, rules);
        session.seek(Tick(script.duration_ms()));
        session
    }

    pub(super) fn live(&self) -> &LiveCluster {
        &self.live
    }

    /// The script before each change with that change's time, and then the current script with the horizon.
    pub(super) fn versions(&self) -> Vec<(usize, String)> {
        let earlier = self.changes.iter().map(|change| (change.at.0 as usize, change.script_before.clone()));
        earlier.chain([(self.horizon.0 as usize, self.live.scenario().to_string())]).collect()
    }

    /// The inverse of [`Session::versions`], at time 0.
    pub(super) fn restore(versions: &[(usize, String)], rules: Option<SharedRules>) -> Option<Self> {
        let ((horizon_ms, script), earlier) = versions.split_last()?;
        let mut session = Session::new(&parse_saved(script)?, rules);
        session.horizon = Tick(*horizon_ms as i64);
        let changes = earlier.iter().cloned().map(|(ms, script_before)| Change { at: Tick(ms as i64), script_before });
        session.changes = changes.collect();
        Some(session)
    }

    pub(super) fn horizon(&self) -> Tick {
        self.horizon
    }

    pub(super) fn change_times(&self) -> impl Iterator<Item = Tick> {
        self.changes.iter().map(|change| change.at)
    }

    pub(super) fn jump_towards(&mut self, to: Tick) {
        self.live.jump_towards(to);
    }

    pub(super) fn seek(&mut self, to: Tick) {
        self.live.seek(to);
        self.horizon = self.horizon.max(self.live.now());
    }

    pub(super) fn menu(&self, target: Target) -> Menu {
        possible_menu(self.live.scenario(), self.live.world(), target)
    }

    pub(super) fn parse(&self, lines: &str) -> Option<Vec<Statement>> {
        parse_lines(self.live.scenario(), self.live.world(), lines)
    }

    /// Keeps the changes so far from being undone.
    pub(super) fn forget_changes(&mut self) {
        self.changes.clear();
    }

    /// Applies all of the statements as one change, or none of them.
    pub(super) fn act(&mut self, statements: &[Statement]) -> Result<(), Refusal> {
        try_statements(self.live.world().clone(), statements)?;
        self.changes.push(Change { at: self.live.now(), script_before: self.live.scenario().to_string() });
        self.live.execute(statements);
        Ok(())
    }

    /// Removes the last change, and returns when it was made. The clock ends up at or before that time.
    pub(super) fn undo(&mut self) -> Option<Tick> {
        let change = self.changes.pop()?;
        self.live.revert_to(parse_saved(&change.script_before)?, change.at);
        Some(change.at)
    }

    /// The cluster as it would be without the last change, and the time of that change.
    pub(super) fn without_last_change(&self) -> Option<(LiveCluster, Tick)> {
        let (change, mut other) = (self.changes.last()?, self.live.clone());
        other.revert_to(parse_saved(&change.script_before)?, change.at);
        Some((other, change.at))
    }
}

fn parse_saved(text: &str) -> Option<Scenario> {
    let parsed = Scenario::parse_saved(text);
    parsed.problems.is_empty().then_some(parsed.scenario)
}
