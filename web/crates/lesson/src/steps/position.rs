//! Where the reader is in a scene: the button that opens the list of steps, and the path.

use leptos::prelude::*;

use super::path::PathBar;
use super::{Step, Steps};
use web_platform::signals::on_change;
use web_platform::words::scene as words;

/// The button says "Scene 04 · step 5 of 9". On one screen, the path takes the place of all but the number.
#[component]
pub fn Position(steps: Steps, is_listing: RwSignal<bool>) -> impl IntoView {
    on_change(move || steps.current.get(), move |_| is_listing.set(false));
    let place = move || match steps.current.get() {
        Step::Opener => format!("{} {}", steps.text.read_value().minutes, words::MINUTES),
        Step::Beat(index) if index < steps.main_count() => words::step_of(index + 1, steps.main_count()),
        step @ Step::Part(_) if !steps.is_extra(step) => words::PRACTICE.to_owned(),
        _ => words::DEEPER.to_owned(),
    };
    let label = match steps.scene {
        _ if !steps.has_ending() => place.into_any(),
        scene => {
            let (prefix, name) = match scene.is_optional() {
                true => (words::OPTIONAL, words::LESSON),
                false => (words::SCENE, scene.name()),
            };
            view! {
                <span class="kicker-detail">{prefix}" "</span>{name}
                <span class="kicker-detail">" \u{b7} "{move || place()}</span>
            }
            .into_any()
        }
    };
    view! {
        <button class="kicker" type="button" aria-expanded=move || is_listing.get().to_string()
            title=words::ALL_STEPS on:click=move |_| is_listing.update(|is| *is = !*is)>{label}</button>
        {steps.has_ending().then(|| view! { <PathBar steps/> })}
    }
}
