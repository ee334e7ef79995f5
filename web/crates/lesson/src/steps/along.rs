//! Reading along: playing stops where a piece ends, and goes on when the reader does.

use std::sync::Arc;

use leptos::prelude::*;

use super::reading::Stretch;
use super::{Step, Steps};
use web_platform::links::href;
use web_playback::player::Moment;

impl Steps {
    /// From now on playing stops where a piece ends, and opens the beat that it comes to.
    pub fn read_along(self) {
        self.reads_along.set_value(true);
        self.stop_for(self.current.get_untracked());
        self.open_what_is_played();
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
}
