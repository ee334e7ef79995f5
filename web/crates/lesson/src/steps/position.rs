//! Where the reader is in a scene. It is also the button that opens the list of steps.

use leptos::prelude::*;

use super::{Step, Steps};
use web_platform::signals::on_change;
use web_platform::words::scene as words;

/// Such as "Scene 04 · step 5 of 9". A phone leaves out the prefix.
#[component]
pub fn Position(steps: Steps, is_listing: RwSignal<bool>) -> impl IntoView {
    on_change(move || steps.current.get(), move |_| is_listing.set(false));
    let (prefix, number) = match steps.scene {
        scene if scene.offset().is_some() => (format!("{} ", words::SCENE), format!("{scene} \u{b7} ")),
        scene if scene.is_optional() => (format!("{} \u{b7} ", words::OPTIONAL), String::new()),
        _ => (String::new(), String::new()),
    };
    let place = move || match steps.current.get() {
        Step::Hook => format!("{} {}", steps.text.read_value().minutes, words::MINUTES),
        Step::Beat(index) if index < steps.main_count() => words::step_of(index + 1, steps.main_count()),
        Step::Beat(_) => words::DEEPER.to_owned(),
        Step::Part(_) => words::PRACTICE.to_owned(),
    };
    view! {
        <button class="kicker" type="button" aria-expanded=move || is_listing.get().to_string()
            title=words::ALL_STEPS on:click=move |_| is_listing.update(|is| *is = !*is)>
            <span class="kicker-prefix">{prefix}</span>{move || format!("{number}{}", place())}
        </button>
    }
}
