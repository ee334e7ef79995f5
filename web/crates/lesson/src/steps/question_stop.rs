//! On one screen, a question or its verdict has to be in view together with the picture. The picture first gives up
//! its spare height. If the text and the question still don't both fit, each is a stop of its own.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::Steps;
use web_platform::dom::{bounds_of, find, observe_size, set_style_px};
use web_platform::signals::{on_change, set_if_changed};
use web_widgets::one_screen::{rewind_text, text_area};

/// `style/late/question_stop.css` reads these two from the screen.
const ATTRIBUTE: &str = "data-question";
const LACKING: &str = "--lacking";
/// Left free under the question.
const GAP_PX: f64 = 4.0;

/// What the text's area shows of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QuestionStop {
    WithText,
    /// Only the text that leads up to it.
    Waiting,
    Alone,
    /// The verdict, and the text that follows it.
    Verdict,
}

impl QuestionStop {
    fn name(self) -> &'static str {
        match self {
            QuestionStop::WithText => "with-text",
            QuestionStop::Waiting => "waiting",
            QuestionStop::Alone => "alone",
            QuestionStop::Verdict => "verdict",
        }
    }
}

impl Steps {
    /// Keeps the beat's question or verdict in view, until the current component is gone.
    pub(super) fn fit_question(self, beat: usize) {
        let reading = Memo::new(move |_| self.reading(beat));
        let stops = Memo::new(move |_| self.possible_stops(beat, reading.get()));
        let fit = move || {
            if let Some(stops) = stops.try_get_untracked() {
                set_if_changed(self.question_stop, show_first_that_fits(stops));
            }
        };
        Effect::new(move |_| {
            stops.track();
            fit();
        });
        // An observer may not resize what it observes, so this waits for the next frame.
        Effect::new(move |_| {
            for element in [".beat.open .ask", ".one-screen > .prose"].into_iter().filter_map(find) {
                observe_size(&element, Box::new(move || request_animation_frame(fit)));
            }
        });
        on_change(move || reading.get(), move |_| set_if_changed(self.is_past_text, false));
        // Beginning an answer in the picture leads to the question too, and so does trying to play on.
        Effect::new(move |_| {
            if self.lab.playback.candidate.read().is_some() {
                self.leave_text();
            }
        });
        on_change(move || self.lab.playback.held.get(), move |_| self.leave_text());
        on_cleanup(move || set_if_changed(self.question_stop, show_first_that_fits(&[])));
    }

    /// What may be shown while this piece is read, the best first.
    fn possible_stops(self, beat: usize, piece: usize) -> &'static [QuestionStop] {
        let before = self.stretch(beat, |stretch| stretch.before).unwrap_or_default();
        match (self.is_asking(beat), self.is_past_text.get()) {
            (false, _) if piece == before => &[QuestionStop::Verdict],
            _ if piece + 1 != before => &[],
            (true, false) => &[QuestionStop::WithText, QuestionStop::Waiting],
            (true, true) => &[QuestionStop::WithText, QuestionStop::Alone],
            // It has just been answered, and the next piece is about to start.
            (false, true) => &[QuestionStop::Alone],
            (false, false) => &[],
        }
    }

    pub(super) fn is_question_waiting(self) -> bool {
        self.question_stop.get() == Some(QuestionStop::Waiting)
    }

    /// Goes from the text before a question to the question.
    pub(super) fn leave_text(self) {
        if untrack(|| self.is_question_waiting()) {
            rewind_text();
        }
        set_if_changed(self.is_past_text, true);
    }
}

/// If none fits, the last is shown and its text scrolls. A wide window shows none of them.
fn show_first_that_fits(stops: &[QuestionStop]) -> Option<QuestionStop> {
    let screen: HtmlElement = find(".one-screen")?.unchecked_into();
    if stops.is_empty() || text_area().is_none() {
        _ = screen.remove_attribute(ATTRIBUTE);
        return None;
    }
    for stop in stops {
        _ = screen.set_attribute(ATTRIBUTE, stop.name());
        set_style_px(&screen, LACKING, 0.0);
        set_style_px(&screen, LACKING, lacking_px().ceil());
        if lacking_px() < 1.0 {
            return Some(*stop);
        }
    }
    stops.last().copied()
}

/// How much higher the text's area would have to be to show the question's end without scrolling.
fn lacking_px() -> f64 {
    let (Some(text), Some(question)) = (text_area(), bounds_of(".beat.open .ask")) else { return 0.0 };
    let end = question.bottom() + f64::from(text.scroll_top()) + GAP_PX;
    (end - text.get_bounding_client_rect().bottom()).max(0.0)
}
