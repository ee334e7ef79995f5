//! Chooses the picture that belongs to the open step, the run and the moment.

use kafka_lab_sim::timeline::Timeline;
use leptos::prelude::*;

use super::{Step, Steps};
use web_platform::content::{ChallengeText, PartKind, PictureText, PracticeText};
use web_playback::player::Moment;

impl Steps {
    /// Tells the player which terms and picture to use.
    pub(super) fn update_picture(self) {
        self.lab.playback.keep_to(self.terms());
        self.lab.playback.set_picture(self.picture());
    }

    /// `None` for a script of the reader's own.
    fn picture(self) -> Option<PictureText> {
        let root = self.lab.root();
        let mut picture = match self.current.get() {
            Step::More => self.summary()?,
            Step::Part(_) if root == Timeline::TRUNK => self.summary_in_lesson().or_else(|| self.lesson_picture())?,
            Step::Part(_) if Some(root) == self.summary_branch.get() => self.summary()?,
            Step::Part(part) => self.exercise_picture(part)?,
            Step::Beat(beat) if self.shows_rerun() => self.choice_picture(beat).or_else(|| self.rerun_picture(beat))?,
            Step::Opener | Step::Beat(_) => self.lesson_picture().filter(|_| root == Timeline::TRUNK)?,
        };
        if self.lab.branch() != root {
            picture.caption = None;
        }
        if let Some(report) = self.lab.report() {
            picture = picture.of_experiment(report, self.lab.run().len());
        }
        Some(picture)
    }

    /// The step's last picture, without what is only true of the lesson's run.
    fn rerun_picture(self, beat: usize) -> Option<PictureText> {
        let run = self.lab.run_of(self.lab.root());
        let (picture, step_start) =
            self.beat(beat, |it| it.pictures.last().cloned().zip(run.moment_of_mark(&it.id)))??;
        Some(PictureText { step_start, moments: step_start..run.len(), caption: None, ..picture })
    }

    fn lesson_picture(self) -> Option<PictureText> {
        self.picture_in(self.beat_on_stage())
    }

    /// The picture of the piece that is being read.
    pub(super) fn picture_in(self, beat: usize) -> Option<PictureText> {
        let piece = self.reading(beat);
        self.beat(beat, |beat| beat.pictures.get(piece).cloned())?
    }

    fn summary(self) -> Option<PictureText> {
        self.text.with_value(|text| Some(text.summary.as_ref()?.picture.clone()))
    }

    /// The summary, if it is taken from the lesson's run and the reader hasn't scrubbed away from it.
    fn summary_in_lesson(self) -> Option<PictureText> {
        let moment = self.lab.lesson_moment().0;
        let picture = self.summary().filter(|_| self.summary_script().is_none())?;
        (picture.moments.start..=picture.moments.end).contains(&moment).then_some(picture)
    }

    fn summary_script(self) -> Option<String> {
        self.text.with_value(|text| text.summary.as_ref()?.script.clone())
    }

    fn exercise_picture(self, part: usize) -> Option<PictureText> {
        let wanted = self.part(part, |part| match part.kind {
            PartKind::Myths => format!("myth-{}", self.lab.myth.get()),
            _ => part.id.clone(),
        })?;
        let found = self.text.with_value(|text| text.exercise_pictures.iter().find(|(id, _)| *id == wanted).cloned());
        let run = self.lab.run_of(self.lab.root());
        let start = run.moment_of_mark(PracticeText::SHOW).or_else(|| run.moment_of_mark(ChallengeText::HERE));
        Some(PictureText { step_start: start.unwrap_or_default(), ..found?.1 })
    }

    /// It stays on the stage until an exercise puts its own run there.
    pub(super) fn show_summary(self) {
        if let Some(script) = self.summary_script() {
            self.summary_branch.set(Some(self.lab.open(&script, false)));
        }
        self.lab.playback.seek(self.summary_moment());
    }

    pub(super) fn summary_moment(self) -> Moment {
        self.summary().map_or_else(|| self.border(self.main_count()), |summary| Moment(summary.moments.end))
    }
}
