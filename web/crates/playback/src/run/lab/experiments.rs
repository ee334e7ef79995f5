//! Forks that drop whatever was still to come.

use kafka_lab_sim::scenario::Scenario;
use kafka_lab_sim::timeline::BranchId;
use kafka_lab_view::actions::{Action, Experiment};
use leptos::prelude::*;

use super::Lab;
use crate::player::Moment;

/// However much an action causes, it is shown within this time.
const PLAYBACK_MS_MAX: f64 = 6_000.0;

impl Lab {
    /// Where the next action is taken: after the last one, even while that is still playing.
    pub fn action_moment(self) -> Moment {
        let pending = self.act_ends.get_value().filter(|_| self.playback.playing.get());
        pending.unwrap_or_else(|| Moment(self.run().next_boundary(self.playback.moment.get().0)))
    }

    /// Leaves the story with this action, and plays what comes of it.
    pub fn experiment(self, action: &Action) {
        let experiment = untrack(|| Experiment::plan(&self.run(), self.action_moment().0, action));
        let branch = self.branch_off(&experiment.scenario, Moment(experiment.forked_at));
        let caption = experiment.caption(&self.run_of(branch), self.playback.terms.get_untracked());
        self.experiments.write_value().push((branch, caption));
    }

    /// What happened, if the run that is shown is an experiment.
    pub fn experiment_caption(self) -> Option<String> {
        let shown = self.branch.get();
        self.experiments.read_value().iter().find(|(branch, _)| *branch == shown).map(|(_, caption)| caption.clone())
    }

    /// Plays a scenario to its end, from the moment at which it leaves the run that is shown.
    pub fn branch_off(self, scenario: &Scenario, forked_at: Moment) -> BranchId {
        self.leave_lesson();
        let branch = self.timeline.write_value().branch_off(self.branch.get_untracked(), forked_at.0, scenario);
        let end = Moment(self.run_of(branch).len());
        self.show(branch, forked_at);
        self.playback.play_within(end, PLAYBACK_MS_MAX);
        self.act_ends.set_value(Some(end));
        self.finish_act_out_of_sight();
        branch
    }
}
