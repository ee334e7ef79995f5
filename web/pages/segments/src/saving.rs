//! Taking away what was found: as text, as JSON.

use js_sys::encode_uri_component;
use leptos::prelude::*;

use super::reading::Reading;
use super::words;
use web_widgets::controls::guarded_button;

/// Two buttons; what is written down becomes a link to a file, which the browser saves.
#[component]
pub(super) fn Saving(reading: Reading) -> impl IntoView {
    let file = move || {
        let (content, is_json) = reading.exported.get().filter(|(content, _)| !content.is_empty())?;
        Some(written(&content, is_json))
    };
    view! {
        <p class="segments-open">
            {guarded_button("button", words::SAVE_TEXT, move || reading.is_over(), move || reading.export(false))}
            {guarded_button("button", words::SAVE_JSON, move || reading.is_over(), move || reading.export(true))}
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
