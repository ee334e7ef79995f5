//! The two levels of an exercise whose scene doesn't teach the whole rule in its main steps.

use kafka_lab_parts::attack::Pass;
use leptos::prelude::*;

use super::state::Workshop;
use super::words;
use crate::prose::spans;
use web_drawing::sentence::with_code;
use web_platform::focus::focus;

#[component]
pub(super) fn Levels(shop: Workshop) -> impl IntoView {
    let tab = move |(level, name): (usize, &'static str)| {
        view! {
            <button class="button" type="button" aria-pressed=move || (shop.level.get() == level).to_string()
                on:click=move |_| shop.go_to_level(level)>
                {name} {move || shop.has_passed_level(level).then_some(words::LEVEL_PASSED)}
            </button>
        }
    };
    (shop.text.read_value().levels.len() > 1).then(|| {
        view! {
            <div class="workshop-levels" role="group" aria-label=words::LEVELS>
                {words::LEVEL_NAMES.into_iter().enumerate().map(tab).collect_view()}
            </div>
            <p class="workshop-level">{move || shop.with_level(|level| spans(&level.introduction))}</p>
        }
    })
}

/// A pass at level one, which only says what was tried.
pub(super) fn first_pass(shop: Workshop, pass: &Pass) -> AnyView {
    let go_on = move |_| {
        focus(".workshop-actions .primary");
        shop.go_to_level(1);
        shop.attack();
    };
    view! {
        <div class="workshop-pass is-level-one">
            <p class="outcome-first kept">{words::LEVEL_ONE_PASSED}</p>
            <div>{words::LEVEL_ONE_TRIED} {with_code(&pass.tried.join(" "))} {words::LEVEL_ONE_LIMIT}</div>
            <div><button class="button primary" type="button" on:click=go_on>{words::TO_LEVEL_TWO}</button></div>
        </div>
    }
    .into_any()
}
