//! Ways to take a text away.

use js_sys::encode_uri_component;
use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::words;
use web_widgets::share::copy;

/// Where the clipboard is closed to the page, the text is shown instead.
pub(super) fn copy_button(label: String, text: Signal<String>) -> AnyView {
    // The text that was tried last, and whether that worked.
    let tried = RwSignal::new(None::<(String, bool)>);
    let press = move |_| {
        let text = text.get_untracked();
        spawn_local(async move {
            let is_copied = copy(&text).await;
            // The reader may have moved on.
            tried.try_set(Some((text, is_copied)));
        });
    };
    let outcome = move || {
        Some(match tried.get().filter(|(tried, _)| *tried == text.get())? {
            (_, true) => words::COPIED.into_any(),
            (text, false) => view! { {words::NOT_COPIED} <pre translate="no">{text}</pre> }.into_any(),
        })
    };
    view! {
        <button class="button" type="button" on:click=press>{label}</button>
        <div class="note" role="status">{move || outcome()}</div>
    }
    .into_any()
}

pub(super) fn save_link(label: String, file: String, text: Signal<String>) -> AnyView {
    let address = move || format!("data:application/octet-stream,{}", encode_uri_component(&text.get()));
    view! { <a class="button" href=move || address() download=file>{label}</a> }.into_any()
}
