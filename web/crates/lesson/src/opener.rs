//! What opens a scene: a toy on the stage, and its goal in the column.

mod controls;
mod faults;
mod goal;
mod introduction;
mod play;
mod toy;
pub mod wires;

use std::sync::Arc;

use kafka_lab_play::toy::GoalState;
use leptos::prelude::*;

pub use self::goal::goal_card;
pub use self::introduction::Introduction;
use web_platform::animation::wants_motion;
use web_platform::build::IS_PRERENDER;
use web_platform::content::OpenerText;

/// What an opener's stage shares with the rest of its page. A handle that is copied freely.
#[derive(Clone, Copy)]
pub struct Opener {
    /// `None` until the stage has started.
    pub goal: RwSignal<Option<GoalState>>,
    pub is_playing: RwSignal<bool>,
    pub effort: StoredValue<Effort>,
    /// How often a demonstration has been asked for.
    demonstrations: RwSignal<u32>,
    /// How often the goal's card has been used to start over.
    restarts: RwSignal<u32>,
    /// A figure waits to be played. It has no goal that could lead up to a control, so all are there from the start.
    is_figure: bool,
}

/// Who has worked on the goal since the toy last started over.
#[derive(Clone, Copy, Debug, Default)]
pub struct Effort {
    /// The reader's.
    pub moves: usize,
    pub is_demonstrated: bool,
}

impl Effort {
    const DEMONSTRATION: Effort = Effort { moves: 0, is_demonstrated: true };
}

impl Opener {
    #[must_use]
    pub fn new(is_figure: bool) -> Opener {
        let is_playing = RwSignal::new(!is_figure && (IS_PRERENDER || wants_motion()));
        let (demonstrations, restarts) = (RwSignal::new(0), RwSignal::new(0));
        Opener {
            goal: RwSignal::new(None),
            is_playing,
            effort: StoredValue::default(),
            demonstrations,
            restarts,
            is_figure,
        }
    }

    pub fn stage(self, text: &OpenerText) -> AnyView {
        on_cleanup(move || _ = self.goal.try_set(None));
        match text {
            OpenerText::Wires => wires::stage(self),
            OpenerText::Toy(toy) => {
                let toy = Arc::new((**toy).clone());
                let fresh = move || {
                    self.restarts.track();
                    untrack(|| toy::stage(self, &toy))
                };
                fresh.into_any()
            }
        }
    }
}
