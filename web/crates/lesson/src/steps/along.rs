//! Reading along: playing stops where a piece ends, and goes on when the reader does, by "Continue", by "Play" or by
//! scrolling to the next sentence.

use std::sync::Arc;

use leptos::ev;
use leptos::prelude::*;

use super::reading::Stretch;
use super::{Step, Steps};
use web_platform::dom::{bounds_of, window_height};
use web_platform::events::use_window_event;
use web_platform::links::href;
use web_playback::player::Moment;
use web_widgets::scroll::covered_px;

/// A sentence that is scrolled up to here, as a share of what is seen of the prose, is being read.
const READ_AT: f64 = 0.45;
/// A picture stands at least this long before scrolling leads on: who scrolls fast is looking for something.
const STANDS_MS: f64 = 600.0;

impl Steps {
    /// From now on playing stops where a piece ends, and opens the beat that it comes to.
    pub fn read_along(self) {
        self.reads_along.set_value(true);
        self.stop_for(self.current.get_untracked());
        self.open_what_is_played();
        self.read_by_scrolling();
    }

    /// Playing goes on from the last beat to what goes deeper only for who has opened that.
    pub(super) fn stop_for(self, step: Step) {
        if !self.reads_along.get_value() {
            return;
        }
        let is_deeper = matches!(step, Step::Beat(beat) if self.is_deeper(beat));
        let read = if is_deeper { self.count() } else { self.main_count() };
        let stops: Arc<[Moment]> =
            self.stretches.with_value(|stretches| stretches.iter().take(read).flat_map(Stretch::stops).collect());
        self.lab.stop_at(stops);
    }

    fn open_what_is_played(self) {
        let playback = self.lab.playback;
        Effect::new(move |_| {
            let (moment, step) = (playback.moment.get(), self.current.get_untracked());
            let Step::Beat(beat) = step else { return };
            // The reader has gone to another step, for which the stage is not ready yet.
            if self.opened.get_untracked() != step {
                return;
            }
            if !playback.playing.get_untracked() || self.lab.left_lesson_at().is_some() {
                return;
            }
            let holds = |beat: usize| self.border(beat) <= moment && moment <= self.border(beat + 1);
            let next = (0..self.count()).find(|beat| holds(*beat)).filter(|_| !holds(beat));
            if let Some(route) = next.and_then(|next| self.route_of(Step::Beat(next))) {
                // A fragment is no other page: nothing forbids it.
                let _ = window().location().set_hash(&href(&route));
            }
        });
    }

    /// Only what the reader scrolls counts, not what the page or a click brings into view.
    fn read_by_scrolling(self) {
        let played_at_ms = StoredValue::new(0.0);
        let scrolled = move |down: bool, now_ms: f64| {
            if self.lab.playback.playing.get_untracked() {
                played_at_ms.set_value(now_ms);
            } else if down && now_ms - played_at_ms.get_value() > STANDS_MS && next_is_read() {
                played_at_ms.set_value(now_ms);
                if let Step::Beat(beat) = self.current.get_untracked() {
                    self.read_on(beat);
                }
            }
        };
        use_window_event(ev::wheel, move |event| scrolled(event.delta_y() > 0.0, event.time_stamp()));
        use_window_event(ev::touchmove, move |event| scrolled(true, event.time_stamp()));
    }
}

/// Whether the next sentences have come up to where one reads.
fn next_is_read() -> bool {
    let (next, covered) = (bounds_of(".beat.open .piece.to-come:not([hidden])"), covered_px());
    next.is_some_and(|next| next.top() < covered + (window_height() - covered) * READ_AT)
}
