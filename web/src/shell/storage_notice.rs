//! The one place that says that the browser's storage is full or blocked.

use leptos::prelude::*;

use web_platform::storage::Keep;
use web_platform::words::notices;
use web_platform::work;

#[component]
pub(crate) fn StorageNotice(is_embedded: bool) -> impl IntoView {
    let keep = Keep::use_context();
    // Many browsers block a frame's storage, which doesn't matter to someone who only reads.
    let prefixes: &[&str] = if is_embedded { &[work::PREFIX, "part.", "canvas."] } else { &[""] };
    let is_shown = Memo::new(move |_| prefixes.iter().any(|prefix| keep.has_unsaved(prefix)));
    move || match is_shown.get() {
        true => view! { <p class="storage-notice" role="alert">{notices::NOT_SAVED}</p> }.into_any(),
        false => ().into_any(),
    }
}
