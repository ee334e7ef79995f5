//! Tables that scroll sideways where they are too wide.

use leptos::prelude::*;

/// Scrolls sideways, also by keyboard. `is_long`: it scrolls up and down by itself, so that what follows stays near.
#[component]
pub(super) fn Wide(
    #[prop(into)] label: String,
    #[prop(optional, into)] is_unseen: Signal<bool>,
    #[prop(optional)] is_long: bool,
    children: Children,
) -> impl IntoView {
    view! {
        <div class="segments-wide" class:unseen=move || is_unseen.get() class:long=is_long tabindex="0" role="group"
            aria-label=label>
            {children()}
        </div>
    }
}

/// The names of a table's columns.
#[component]
pub(super) fn Heads(columns: &'static [&'static str]) -> impl IntoView {
    let heads = columns.iter().map(|name| view! { <th scope="col">{*name}</th> });
    view! { <thead><tr>{heads.collect_view()}</tr></thead> }
}

/// Everything in a row but its head.
pub(super) fn cells(cells: impl IntoIterator<Item = String>) -> impl IntoView {
    cells.into_iter().map(|cell| view! { <td>{cell}</td> }).collect_view()
}
