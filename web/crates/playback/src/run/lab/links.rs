//! Writes the lab's state as a link, and restores it from one.

use std::sync::Arc;

use kafka_lab_model::seam::SharedRules;
use kafka_lab_play::link::{self, At, Baseline, SharedRun};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::{Run, Timeline};
use leptos::prelude::*;

use super::{Lab, LinkNote};
use crate::player::Moment;
use crate::run::pair;

impl Lab {
    /// The text of a link to a run that has come to the moment that is shown, with nothing after it.
    #[must_use]
    pub fn link_to_here(self) -> String {
        let run = untrack(|| self.run());
        let (script, moment) = run.script_to(self.playback.moment.get_untracked().0);
        link::write(&play(&script, run.end().rules()), moment)
    }

    /// Plays what a link holds beside the lesson, and stands at its moment; says what is wrong with the link.
    pub fn play_link(self, text: &str, rules: Option<&SharedRules>) -> Vec<LinkNote> {
        let read = link::read(text);
        let mut notes: Vec<LinkNote> = read.problems.into_iter().map(LinkNote::Problem).collect();
        let Some(shared) = read.shared else { return notes };
        let differs = match &shared.beside {
            Some(beside) => self.play_beside(&shared, beside, rules),
            None => self.play_alone(&shared, rules),
        };
        // A damaged link may end before its moment: that it shows something else then says nothing of the engine.
        if differs && notes.is_empty() {
            notes.push(LinkNote::Differs);
        }
        notes
    }

    /// Says whether something else is seen than when the link was made.
    fn play_alone(self, shared: &SharedRun, rules: Option<&SharedRules>) -> bool {
        let run = play(&shared.script, rules);
        self.outcome.set(None);
        self.open_run(Arc::clone(&run));
        if rules.is_none() {
            self.beside.set(Timeline::TRUNK);
        }
        let opened = shared.open(&run);
        self.playback.seek(Moment(opened.moment));
        opened.differs
    }

    /// Plays a run and the one that it is compared with, and shows both; the lesson itself, if that is the one. Says
    /// whether something else is seen than when the link was made.
    fn play_beside(self, shared: &SharedRun, beside: &Baseline, rules: Option<&SharedRules>) -> bool {
        self.leave_lesson();
        let (lesson, other) = (self.lesson().script(), &beside.shared.script);
        let is_lesson = other.seed == lesson.seed && other.commands().eq(lesson.commands());
        let from = if is_lesson { Timeline::TRUNK } else { self.timeline.write_value().add_run(play(other, rules)) };
        let other = self.run_of(from);
        let branch = match beside.parted {
            Some(at) => self.timeline.write_value().add_script(&shared.script, Some((from, at.moment(&other)))),
            None => self.timeline.write_value().add_run(play(&shared.script, rules)),
        };
        let (here, there) = (shared.open(&self.run_of(branch)), beside.shared.open(&other));
        self.beside.set(from);
        self.show(branch, Moment(here.moment));
        self.beside_begins.set_value(Some(Moment(there.moment)));
        self.comparing.set(true);
        here.differs || there.differs
    }

    /// The text of a link to the moment that is shown, with the run that it is compared with, if there is one.
    #[must_use]
    pub fn link(self) -> String {
        untrack(|| {
            let (run, moment) = (self.run(), self.playback.moment.get().0);
            let Some(beside) = self.compared_with() else { return link::write(&run, moment) };
            let parted = self.forked_at().filter(|_| self.root() == self.beside.get());
            let at = At { run: &beside, moment: pair::moment_beside(self, &beside, &run).0 };
            link::write_beside(At { run: &run, moment }, at, parted.map(|parted| parted.0))
        })
    }
}

fn play(script: &Script, rules: Option<&SharedRules>) -> Arc<Run> {
    Arc::new(Run::play_with(script, rules.cloned()))
}
