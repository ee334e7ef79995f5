//! Plays one case in slices.

use super::Case;
use super::metered::Metered;
use kafka_lab_model::seam::SharedRules;
use kafka_lab_sim::command::{Line, Script};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;
use std::sync::Arc;

/// No new line starts after this many events in one slice.
const SLICE_EVENTS: usize = 200;

/// Stops a run that wrong code keeps busy.
const RUN_EVENTS_MAX: usize = 300_000;

pub(super) struct Trial {
    lines: Vec<Line>,
    run: Run,
    meter: Option<Arc<Metered>>,
}

impl Trial {
    pub(super) fn with_code(case: &Case, rules: &Arc<Metered>) -> Self {
        Trial::metered(case, rules.clone(), rules)
    }

    /// `rules` must get their answers from `meter`.
    pub(super) fn metered(case: &Case, rules: SharedRules, meter: &Arc<Metered>) -> Self {
        let trial = Trial::new(case, |seed| World::without_causes(seed).with_rules(rules));
        Trial { meter: Some(Arc::clone(meter)), ..trial }
    }

    pub(super) fn with_kafka(case: &Case) -> Self {
        Trial::new(case, World::without_causes)
    }

    /// Keeps causes and snapshots. The case has been played before, so its answers are cached.
    pub(super) fn recorded(case: &Case, rules: &Metered) -> Self {
        Trial::new(case, |seed| World::new(seed).with_rules(rules.unmetered()))
    }

    /// Keeps causes and snapshots. `rules` must get their answers from `meter`.
    pub(super) fn of_script(script: &Script, rules: SharedRules, meter: Arc<Metered>) -> Self {
        Trial { meter: Some(meter), ..Trial::start(script.clone(), |seed| World::new(seed).with_rules(rules)) }
    }

    fn new(case: &Case, world: impl FnOnce(u64) -> World) -> Self {
        Trial::start(case.script(), world)
    }

    fn start(mut script: Script, world: impl FnOnce(u64) -> World) -> Self {
        let lines = std::mem::take(&mut script.lines);
        Trial { lines, run: Run::play_in(world(script.seed), &script, RUN_EVENTS_MAX), meter: None }
    }

    /// Plays a slice, or returns the finished run. It never does both, so judging gets a slice of its own.
    pub(super) fn step(&mut self) -> Option<&Run> {
        let remaining = &self.lines[self.run.executed().len()..];
        if remaining.is_empty() || self.run.is_cut() {
            return Some(&self.run);
        }
        if let Some(meter) = &self.meter {
            let mut attempt = self.run.clone();
            meter.within_budget(|| play_slice(&mut attempt, remaining))?;
            self.run = attempt;
        } else {
            play_slice(&mut self.run, remaining);
        }
        None
    }
}

fn play_slice(run: &mut Run, lines: &[Line]) {
    let limit = run.len() + SLICE_EVENTS;
    for line in lines {
        run.extend(line.clone());
        if run.len() >= limit || run.is_cut() {
            break;
        }
    }
}
