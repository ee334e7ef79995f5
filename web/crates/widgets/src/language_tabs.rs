//! The choice of a programming language, which is remembered across pages.

use leptos::prelude::*;

use web_platform::storage::Keep;
use web_platform::words::program as words;

const STORAGE_KEY: &str = "language";
const DEFAULT: &str = "Java";

/// The tabs, and the index of the chosen name.
pub fn language_tabs(names: Vec<String>) -> (AnyView, RwSignal<usize>) {
    let keep = Keep::use_context();
    let kept = keep.read(STORAGE_KEY).unwrap_or_else(|| DEFAULT.to_owned());
    let chosen = RwSignal::new(names.iter().position(|name| *name == kept).unwrap_or_default());
    let option = |(index, name): (usize, String)| {
        let label = name.clone();
        let choose = move |_| {
            chosen.set(index);
            keep.write(STORAGE_KEY, &name);
        };
        view! {
            <label>
                <input type="radio" name="language" prop:checked=move || chosen.get() == index on:change=choose/>
                {label}
            </label>
        }
    };
    let options = names.into_iter().enumerate().map(option).collect_view();
    let tabs =
        view! { <fieldset class="languages"><legend class="unseen">{words::LANGUAGE}</legend>{options}</fieldset> };
    (tabs.into_any(), chosen)
}
