//! How a scene's steps stand, for who tells others of it.

use std::ops::Range;

use super::{Step, Steps, linked_place};
use leptos::prelude::*;
use web_platform::progress::Answer;
use web_platform::route::Route;
use web_playback::player::Moment;

impl Steps {
    /// The moment that the address names. It lies in the step that is open: an older engine may have counted its events
    /// otherwise.
    pub fn linked(self) -> Option<Moment> {
        Some(self.within_open_step(Moment(self.route.with(linked_place)?.moment(&self.lab.lesson()))))
    }

    pub fn were_reordered(self) -> bool {
        self.text.read_value().beats.iter().enumerate().any(|(index, beat)| beat.saved_index != index)
    }

    /// The nearest moment that belongs to the open step.
    pub fn within_open_step(self, moment: Moment) -> Moment {
        match self.current.get() {
            Step::Beat(beat) => moment.clamp(self.border(beat), self.border(beat + 1)),
            Step::Opener | Step::Part(_) | Step::More => moment,
        }
    }

    /// The address of the step that is open.
    pub(crate) fn here(self) -> Option<Route> {
        self.route_of(self.current.get())
    }

    /// The open beat, once its last piece is being read.
    pub fn beat_at_last_piece(self) -> Option<usize> {
        let Step::Beat(beat) = self.opened.get() else { return None };
        (!self.is_to_come(beat)).then_some(beat)
    }

    /// Whether the stage has reached the end of the beat's last piece.
    pub fn has_played(self, beat: usize) -> bool {
        self.stretch(beat, |stretch| stretch.stop(stretch.len())).is_some_and(|end| self.lab.lesson_moment() >= end)
    }

    /// The open beat and its answer.
    pub fn current_answer(self) -> Option<(usize, Option<Answer>)> {
        let Step::Beat(beat) = self.opened.get() else { return None };
        Some((beat, self.answer(beat)))
    }

    /// The name of the beat or the part that is open.
    pub fn current_name(self) -> Option<String> {
        match self.current.get() {
            Step::Opener | Step::More => None,
            Step::Beat(beat) => self.beat(beat, |beat| beat.id.clone()),
            Step::Part(part) => self.part(part, |part| part.id.clone()),
        }
    }

    /// Where the open step begins in the run. A part of the practice begins at the summary.
    pub fn current_begins(self) -> Moment {
        match self.current.get_untracked() {
            Step::Opener => Moment::START,
            Step::Beat(beat) => self.border(beat),
            Step::Part(_) | Step::More => self.summary_moment(),
        }
    }

    /// How many questions these beats ask, how many of them are answered, and how many correctly at the first
    /// try. Guesses are left out.
    pub fn score(self, beats: Range<usize>) -> (usize, usize, usize) {
        let is_guess = |beat| self.beat(beat, |beat| beat.ask.as_ref().is_some_and(|ask| ask.is_guess)) == Some(true);
        let beats = beats.filter(|beat| !is_guess(*beat));
        let asked = beats.clone().filter(|beat| self.asks(*beat)).count();
        let answers = || beats.clone().filter_map(|beat| self.first_answer(beat));
        (asked, answers().count(), answers().filter(|answer| answer.is_right()).count())
    }
}
