//! "Do it for me": a goal's winning moves, made one after the other as the learner would make them.

use std::time::Duration;

use kafka_lab_content::step_goal::offered_move;
use leptos::prelude::*;

use web_playback::run::lab::Lab;

/// Time to read what came of a move.
const PAUSE: Duration = Duration::from_millis(1_500);

#[derive(Clone, Copy)]
pub(super) struct Demonstration {
    lab: Lab,
    moves: StoredValue<Vec<String>>,
    /// How many moves it has made. It is 0 again once the learner takes over.
    made: RwSignal<usize>,
}

impl Demonstration {
    pub(super) fn new(lab: Lab, moves: Vec<String>) -> Self {
        let this = Demonstration { lab, moves: StoredValue::new(moves), made: RwSignal::new(0) };
        Effect::new(move |_| {
            if !this.is_shown() {
                return;
            }
            if lab.forks().count() != this.made.get() {
                this.made.set(0);
            } else if lab.is_settled() && !lab.is_settling() {
                let timer = set_timeout_with_handle(move || _ = untrack(|| this.make_move()), PAUSE).ok();
                on_cleanup(move || timer.into_iter().for_each(|timer| timer.clear()));
            }
        });
        this
    }

    pub(super) fn is_shown(self) -> bool {
        self.made.get() > 0
    }

    pub(super) fn start(self) {
        self.lab.back_to_lesson();
        self.made.set(0);
        self.make_move();
    }

    fn make_move(self) -> Option<()> {
        let Demonstration { lab, moves, made } = self;
        let name = moves.read_value().get(made.get()).cloned()?;
        lab.experiment(&offered_move(&name, &lab.world(), &*lab.playback.picture()?, lab.playback.terms.get())?);
        made.update(|made| *made += 1);
        Some(())
    }

    /// The moves so far.
    pub(super) fn list(self) -> AnyView {
        let moves = self.moves.get_value().into_iter().take(self.made.get());
        view! { <ol class="step-goal-moves">{moves.map(|name| view! { <li>{name}</li> }).collect_view()}</ol> }
            .into_any()
    }
}
