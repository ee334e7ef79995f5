//! Forks that drop whatever was still to come.

use std::sync::Arc;

use kafka_lab_picture::close_up::Switch;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_play::actions::{Action, WHAT_COMES};
use kafka_lab_play::experiment::Experiment;
use kafka_lab_play::outcome::Report;
use kafka_lab_sim::command::{Command, Schedule};
use kafka_lab_sim::timeline::{BranchId, Run};
use leptos::prelude::*;

use super::Lab;
use crate::player::Moment;
use web_platform::animation::after_paint;

/// However much an action causes, it is shown within this time.
const PLAYBACK_MS_MAX: f64 = 6_000.0;
const REPLAY_MS_MAX: f64 = 10_000.0;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Experiments {
    /// The branches that are experiments, and what happened in each.
    reports: RwSignal<Vec<(BranchId, Report)>>,
    /// One whose first moments are on screen, and whose rest has yet to be played.
    begun: RwSignal<Option<(BranchId, Experiment)>>,
    folded: StoredValue<Option<FoldedRun>>,
}

impl Lab {
    /// Time for what comes of a command, where messages arrive by themselves.
    pub fn what_comes(self) -> Option<Command> {
        (untrack(|| self.world()).schedule == Schedule::Automatic).then_some(WHAT_COMES)
    }

    /// Where the next action is taken: at the moment shown, also while a record is in flight. Only the commands of an
    /// experiment that is playing come first, so that none of them is lost. A challenge's move comes after all of the
    /// last one, which its score counts on.
    pub fn action_moment(self) -> Moment {
        let run = self.run();
        let shown = Moment(run.next_boundary(self.playback.moment.get().0));
        match self.act_ends.get_value().filter(|_| self.playback.playing.get()) {
            Some(_) if self.report().is_some() => {
                let last = run.executed().iter().rfind(|executed| executed.line.command.wait_ms().is_none());
                shown.max(Moment(last.map_or(0, |executed| executed.to)))
            }
            pending => pending.unwrap_or(shown),
        }
    }

    /// Pauses where the next action will be taken.
    pub fn pause_for_action(self) {
        if self.playback.playing.get_untracked() && self.act_ends.get_value().is_some() {
            self.playback.seek(untrack(|| self.action_moment()));
        } else {
            self.finish_act();
        }
        self.playback.pause();
    }

    /// Leaves the story with this action, and plays what comes of it.
    pub fn experiment(self, action: &Action) {
        untrack(|| self.settle());
        let experiment = untrack(|| Experiment::begin(&self.run(), self.action_moment().0, action));
        let branch = self.branch_off(Arc::clone(&experiment.run), Moment(experiment.forked_at));
        self.experiments.reports.write().push((branch, Report::default()));
        self.experiments.begun.set(Some((branch, experiment)));
        after_paint(move || _ = self.settle());
    }

    /// Plays the rest of an experiment that has begun, unless it was left meanwhile.
    pub fn settle(self) -> Option<()> {
        let (mut branch, begun) = self.experiments.begun.try_update(Option::take)??;
        let (parent, forked_at) = self.parent_of(branch).filter(|_| self.branch.get_untracked() == branch)?;
        let experiment = begun.settle();
        if !Arc::ptr_eq(&experiment.run, &self.run_of(branch)) {
            branch = self.timeline.write_value().add_resumed(parent, forked_at, Arc::clone(&experiment.run));
            self.play_branch(branch, self.playback.moment.get_untracked());
        }
        let mut folded = self.experiments.folded.write_value();
        let outcome = experiment.outcome(folded.get_or_insert_with(|| FoldedRun::new(self.lesson())));
        let hidden = untrack(|| self.playback.picture()).map(|picture| picture.hidden(experiment.run.end()));
        let outcome = outcome.without(&hidden.unwrap_or_default());
        let (mut report, cast) =
            (experiment.report(&outcome, self.playback.terms.get_untracked()), self.playback.cast());
        report.list.iter_mut().chain([&mut report.caption]).for_each(|text| *text = cast.caption(&text));
        self.experiments.reports.write().push((branch, report));
        Some(())
    }

    pub fn is_settling(self) -> bool {
        self.experiments.begun.read().is_some()
    }

    /// Plays what the picture covers again, as an experiment.
    pub fn replay(self, switch: Switch) {
        let Some(picture) = self.playback.picture() else { return };
        let end = Moment(picture.moments.end);
        self.playback.seek(end);
        let branch = self.branch_off(Arc::new(self.run().resume(&switch.replay(&self.run(), end.0))), end);
        let run = self.run_of(branch);
        self.playback.seek(Moment(picture.start_in(&run)));
        self.playback.play_within(Moment(run.len()), REPLAY_MS_MAX);
        let outcome = picture.close_up(&mut FoldedRun::new(run), usize::MAX, None);
        let caption = outcome.map(|it| it.caption).unwrap_or_default();
        self.experiments.reports.write().push((branch, Report { caption, ..Report::default() }));
    }

    /// What happened, if the run that is shown is an experiment.
    pub fn report(self) -> Option<Report> {
        let shown = self.branch.get();
        self.experiments.reports.read().iter().rfind(|(branch, _)| *branch == shown).map(|(_, report)| report.clone())
    }

    pub fn experiment_caption(self) -> Option<String> {
        self.report().map(|report| report.caption)
    }

    /// Shows a run to its end, from the moment at which it leaves the one that is shown.
    pub fn branch_off(self, run: Arc<Run>, forked_at: Moment) -> BranchId {
        self.leave_lesson();
        let branch = self.timeline.write_value().add_resumed(self.branch.get_untracked(), forked_at.0, run);
        self.play_branch(branch, forked_at);
        branch
    }

    fn play_branch(self, branch: BranchId, from: Moment) {
        let end = Moment(self.run_of(branch).len());
        self.show(branch, from);
        self.playback.play_within(end, PLAYBACK_MS_MAX);
        self.act_ends.set_value(Some(end));
        self.finish_act_out_of_sight();
    }
}
