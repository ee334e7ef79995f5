//! The notices that stand in for a content file until it has loaded.

use std::sync::Arc;

use leptos::prelude::*;
use serde::de::DeserializeOwned;

use super::Content;
use crate::content::NotFetched;
use crate::late::retry_note;
use crate::words::notices;

/// Shows a content file once it has loaded, and offers a retry if that fails.
pub fn with_file<T: DeserializeOwned + Send + Sync + 'static>(
    name: &'static str,
    show: impl Fn(Arc<T>) -> AnyView + Send + 'static,
) -> AnyView {
    let content = Content::use_context();
    let shown = move || match content.get::<T>(name) {
        Some(Ok(file)) => untrack(|| show(file)),
        None => view! { <p class="note" role="status">{notices::PART_LOADING}</p> }.into_any(),
        Some(Err(_)) => retry_note("note", notices::PART_NOT_LOADED.into(), Box::new(move || content.ask_again(name))),
    };
    view! { {move || shown()} }.into_any()
}

/// Says why a file is missing, and offers to fetch it again.
pub fn fetch_error(content: Content, file: String, problem: NotFetched) -> AnyView {
    view! {
        <p role="alert">{notices::NOT_LOADED} " " <code translate="no">{problem.0}</code></p>
        <button class="button" type="button" on:click=move |_| content.ask_again(&file)>{notices::AGAIN}</button>
    }
    .into_any()
}
