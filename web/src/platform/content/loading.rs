//! The notices that stand in for a content file until it has loaded.

use std::sync::Arc;

use leptos::prelude::*;
use serde::de::DeserializeOwned;

use super::Content;
use crate::platform::words::notices;

/// Shows a content file once it has loaded, and offers a retry if that fails.
pub(crate) fn with_file<T: DeserializeOwned + Send + Sync + 'static>(
    name: &'static str,
    show: impl Fn(Arc<T>) -> AnyView + Send + 'static,
) -> AnyView {
    let content = Content::use_context();
    let shown = move || match content.get::<T>(name) {
        Some(Ok(file)) => untrack(|| show(file)),
        None => view! { <p class="note" role="status">{notices::PART_LOADING}</p> }.into_any(),
        Some(Err(_)) => view! {
            <p class="note" role="alert">
                {notices::PART_NOT_LOADED}
                <button class="button" type="button" on:click=move |_| content.ask_again(name)>{notices::AGAIN}</button>
            </p>
        }
        .into_any(),
    };
    view! { {move || shown()} }.into_any()
}
