//! Forks that drop whatever was still to come.

use kafka_lab_sim::command::{Command, Schedule};
use kafka_lab_sim::scenario::Scenario;
use kafka_lab_sim::timeline::BranchId;
use kafka_lab_view::actions::{Action, Experiment, WHAT_COMES};
use kafka_lab_view::close_up::{Switch, with_receipts};
use kafka_lab_view::fold::FoldedRun;
use leptos::prelude::*;

use super::Lab;
use crate::player::Moment;
use web_platform::content::View;

/// However much an action causes, it is shown within this time.
const PLAYBACK_MS_MAX: f64 = 6_000.0;
const REPLAY_MS_MAX: f64 = 10_000.0;

impl Lab {
    /// Time for what comes of a command, where messages arrive by themselves.
    pub fn what_comes(self) -> Option<Command> {
        (untrack(|| self.world()).schedule == Schedule::Automatic).then_some(WHAT_COMES)
    }

    /// Where the next action is taken: after the last one, even while that is still playing.
    pub fn action_moment(self) -> Moment {
        let pending = self.act_ends.get_value().filter(|_| self.playback.playing.get());
        pending.unwrap_or_else(|| Moment(self.run().next_boundary(self.playback.moment.get().0)))
    }

    /// Leaves the story with this action, and plays what comes of it.
    pub fn experiment(self, action: &Action) {
        let completed = untrack(|| {
            let picture = self.playback.picture().filter(|it| it.view == View::Fences)?;
            let world = self.run().world_at(self.action_moment().0);
            with_receipts(action, &world, picture.partition_in(&world)?)
        });
        let action = completed.as_ref().unwrap_or(action);
        let experiment = untrack(|| Experiment::plan(&self.run(), self.action_moment().0, action));
        let branch = self.branch_off(&experiment.scenario, Moment(experiment.forked_at));
        let caption = experiment.caption(&self.run_of(branch), self.playback.terms.get_untracked());
        self.experiments.write_value().push((branch, self.playback.cast().caption(caption)));
    }

    /// Plays what the picture covers again, as an experiment.
    pub fn replay(self, switch: Switch) {
        let Some(picture) = self.playback.picture() else { return };
        let end = Moment(picture.moments.end);
        self.playback.seek(end);
        let branch = self.branch_off(&switch.replay(&self.run(), end.0), end);
        let run = self.run_of(branch);
        self.playback.seek(Moment(picture.start_in(&run)));
        self.playback.play_within(Moment(run.len()), REPLAY_MS_MAX);
        let outcome = picture.close_up(&mut FoldedRun::new(run), usize::MAX, None);
        self.experiments.write_value().push((branch, outcome.map(|it| it.caption).unwrap_or_default()));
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
