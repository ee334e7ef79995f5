//! Taking away what was found: as text, as JSON.

use js_sys::encode_uri_component;
use leptos::prelude::*;

use super::reading::Reading;
use super::words;

/// Two buttons; what is written down becomes a link to a file, which the browser saves.
#[component]
pub(super) fn Saving(reading: Reading) -> impl IntoView {
    let file = move || {
        let (content, is_json) = reading.exported.get().filter(|(content, _)| !content.is_empty())?;
        Some(written(&content, is_json))
    };
    view! {
        <p class="segments-open">
            <Save reading label=words::SAVE_TEXT as_json=false/>
            <Save reading label=words::SAVE_JSON as_json=true/>
            {move || file()}
            <span class="note">{words::SAVE_NOTE}</span>
        </p>
    }
}

/// A link to a file that is in its address.
pub(super) fn written(content: &str, is_json: bool) -> impl IntoView + use<> {
    let (kind, name) = if is_json { ("application/json", "kafka-lab.json") } else { ("text/plain", "kafka-lab.txt") };
    let address = format!("data:{kind};charset=utf-8,{}", encode_uri_component(content));
    view! { <a class="button primary" href=address download=name>{name}</a> }
}

#[component]
fn Save(reading: Reading, label: &'static str, as_json: bool) -> impl IntoView {
    let save = move |_| {
        if untrack(|| reading.is_over()) {
            reading.export(as_json);
        }
    };
    view! {
        <button class="button" type="button" aria-disabled=move || (!reading.is_over()).to_string() on:click=save>
            {label}
        </button>
    }
}
