//! A decision that is made by hand, in a round or on opening day: its `board`, and the `clip` of what comes of it.

mod board;
mod clip;
#[path = "../../../../content/by_hand.rs"]
pub mod words;

pub use board::{board_stage, offset_stepper};
pub use clip::{Clip, clip_stage, clip_still};

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use web_platform::animation::wants_motion;

const READY_MS: u32 = 350;

/// The page's side for a board or a clip.
pub fn stage_column(
    heading: impl Fn() -> String + Send + 'static,
    stage: impl Fn() -> AnyView + Send + 'static,
) -> AnyView {
    view! {
        <section class="stage-column lesson-column is-simple" aria-label=web_platform::words::scene::STAGE>
            <div class="stage-top by-hand"><p class="by-hand-heading">{move || heading()}</p> {move || stage()}</div>
        </section>
    }
    .into_any()
}

/// The solid button. In `.workshop-actions`, a phone puts it in its bar.
pub fn next_button(label: impl Fn() -> String + Send + 'static, press: impl Fn() + 'static) -> AnyView {
    // A press that was meant for what stood here a moment ago mustn't make a decision, or skip its result.
    let (is_ready, timer) = (RwSignal::new(true), StoredValue::new_local(None));
    let rest = move || {
        is_ready.set(!wants_motion());
        timer.set_value(Some(Timeout::new(READY_MS, move || _ = is_ready.try_set(true))));
    };
    rest();
    let click = move |_| {
        if is_ready.get_untracked() {
            rest();
            press();
        }
    };
    view! {
        <button class="button primary is-next" type="button" aria-disabled=move || (!is_ready.get()).to_string()
            on:click=click>{move || label()}</button>
    }
    .into_any()
}
