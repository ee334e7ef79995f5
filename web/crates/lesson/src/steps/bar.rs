//! What the bar of one screen does that a wide page's buttons don't: it goes back and replays stop by stop.

use leptos::prelude::*;

use super::question_stop::QuestionStop;
use super::{Step, Steps};
use web_platform::links::navigate;
use web_platform::words::scene as words;
use web_widgets::controls::guarded_button;
use web_widgets::transport::StopReplay;

impl Steps {
    /// The solid button goes on, so at a stop the play button is free to replay it.
    pub fn offer_replay(self) {
        let beat = move || if let Step::Beat(beat) = self.opened.get() { Some(beat) } else { None };
        let is_at_stop = move |beat| {
            let (piece, moment) = (self.reading(beat), self.lab.lesson_moment());
            self.stretch(beat, |stretch| stretch.piece(piece)).is_some_and(|(from, to)| from < to && moment == to)
        };
        let is_offered = Memo::new(move |_| {
            let is_resting = || !self.lab.playback.playing.get() && !self.lab.is_forked();
            self.is_one_screen.get() && is_resting() && beat().is_some_and(is_at_stop)
        });
        let replay = Callback::new(move |()| untrack(|| beat().into_iter().for_each(|beat| self.replay(beat))));
        provide_context(StopReplay { is_offered: is_offered.into(), replay });
    }

    pub(super) fn replay(self, beat: usize) {
        if !(untrack(|| self.shows_rerun()) && self.play_choice(beat)) {
            self.read(beat, untrack(move || self.reading(beat)));
        }
    }

    /// Only one stop's text is shown, so this is the way to the earlier ones.
    pub(super) fn back_button(self, step: Step) -> AnyView {
        let earlier_stop = move || {
            let Step::Beat(beat) = step else { return None };
            let piece = self.reading(beat).checked_sub(1)?;
            self.stretch(beat, |stretch| stretch.stop(piece))
        };
        let earlier_step = move || self.route_of(self.beside(step).0?);
        let is_at_question_stop = move || {
            let is_asking = matches!(step, Step::Beat(beat) if self.is_asking(beat));
            is_asking && self.question_stop.get() == Some(QuestionStop::Alone)
        };
        let go_back = move || {
            if untrack(is_at_question_stop) {
                self.is_past_text.set(false);
            } else if let Some(stop) = untrack(earlier_stop) {
                self.lab.back_to_lesson();
                self.hold_for_question();
                self.lab.playback.seek(stop);
            } else if let Some(route) = earlier_step() {
                self.opens_at_end.set_value(true);
                navigate(&route);
            }
        };
        let is_enabled = move || is_at_question_stop() || earlier_stop().is_some() || earlier_step().is_some();
        let button = move || guarded_button("button bar-back", words::STOP_BACK, is_enabled, go_back);
        (move || self.is_one_screen.get().then(button)).into_any()
    }
}
