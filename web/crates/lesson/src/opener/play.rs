//! Runs a toy's game on the page, and keeps what is shown up to date.

use std::hint::black_box;
use std::sync::Arc;

use kafka_lab_play::toy::{ControlState, Detail, Game, TellOutcome, Toy, ToyFrame};
use leptos::prelude::*;

use super::{Effort, Opener};
use web_platform::animation::use_animation_frames;
use web_platform::late::{chunk, use_late_value};
use web_platform::signals::{on_change, set_if_changed};

/// Traffic moves with the clock, and its news is drawn at once. The rest needs no more than this, except for
/// the cleaner, which passes record after record.
const REDRAW_MS: f64 = 200.0;
const SWEEP_REDRAW_MS: f64 = 100.0;
/// A longer gap between two frames is dropped, so that a slow device doesn't fall further and further behind.
const FRAME_MS_MAX: f64 = 100.0;

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Play {
    pub(super) opener: Opener,
    game: StoredValue<Game>,
    pub(super) frame: RwSignal<Arc<ToyFrame>>,
    /// The simulated time.
    pub(super) clock_ms: RwSignal<f64>,
    pub(super) controls: RwSignal<Vec<ControlState>>,
    /// `None` until its code has arrived.
    tell_outcome: RwSignal<Option<TellOutcome>>,
}

chunk! { outcomes:
fn outcome_teller() -> TellOutcome {
    // Otherwise the compiler calls it directly, which moves it into the toy's chunk.
    black_box(Game::tell_outcome as TellOutcome)
}
}

impl Play {
    pub(super) fn start(opener: Opener, toy: &Arc<Toy>, is_on_screen: RwSignal<bool>) -> Play {
        let game = Game::new(Arc::clone(toy));
        let tell_outcome = use_late_value(outcome_teller());
        let frame = RwSignal::new(Arc::new(frame_of(&game, opener, tell_outcome.get_untracked())));
        let controls = RwSignal::new(game.controls());
        opener.goal.set(Some(game.goal()));
        opener.effort.set_value(Effort::default());
        let clock_ms = RwSignal::new(game.clock_ms());
        let play = Play { opener, clock_ms, game: StoredValue::new(game), frame, controls, tell_outcome };
        on_change(move || tell_outcome.read().is_some(), move |_| play.redraw());
        // A paused picture shows one instant.
        on_change(move || opener.is_playing.get(), move |_| play.redraw());
        on_change(move || opener.demonstrations.get(), move |_| play.demonstrate());
        let redraw_ms = if toy.shows(Detail::Sweep) { SWEEP_REDRAW_MS } else { REDRAW_MS };
        let since_redraw_ms = StoredValue::new(0.0);
        use_animation_frames(Signal::derive(move || opener.is_playing.get() && is_on_screen.get()), move |ms| {
            let (before_ms, now_ms) = (since_redraw_ms.get_value(), since_redraw_ms.get_value() + ms.min(FRAME_MS_MAX));
            let has_news = play.game.write_value().advance(now_ms as i64 - before_ms as i64);
            if has_news || now_ms >= redraw_ms {
                since_redraw_ms.set_value(now_ms.fract());
                play.redraw();
            } else {
                since_redraw_ms.set_value(now_ms);
                set_if_changed(play.clock_ms, play.read(Game::clock_ms));
            }
        });
        play
    }

    pub(super) fn read<T>(self, read: impl FnOnce(&Game) -> T) -> T {
        read(&self.game.read_value())
    }

    /// A toy that was waiting plays on, so that the effect can be seen.
    pub(super) fn act(self, action: impl FnOnce(&mut Game)) {
        action(&mut self.game.write_value());
        self.opener.effort.write_value().moves += 1;
        set_if_changed(self.opener.is_playing, true);
        self.redraw();
    }

    fn demonstrate(self) {
        self.act(Game::demonstrate);
        self.opener.effort.set_value(Effort::DEMONSTRATION);
    }

    pub(super) fn start_over(self) {
        self.opener.effort.set_value(Effort::default());
        self.game.write_value().start_over();
        self.redraw();
    }

    fn redraw(self) {
        let frame = self.read(|game| frame_of(game, self.opener, self.tell_outcome.get_untracked()));
        let (controls, goal) = self.read(|game| (game.controls(), game.goal()));
        self.frame.set(Arc::new(frame));
        set_if_changed(self.clock_ms, self.read(Game::clock_ms));
        set_if_changed(self.controls, controls);
        set_if_changed(self.opener.goal, Some(goal));
    }
}

fn frame_of(game: &Game, opener: Opener, tell_outcome: Option<TellOutcome>) -> ToyFrame {
    let mut frame = game.frame_with(tell_outcome);
    if opener.is_figure {
        frame.hidden_controls.clear();
    }
    frame
}
