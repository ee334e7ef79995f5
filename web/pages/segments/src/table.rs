//! Tables that scroll sideways where they are too wide.

use leptos::prelude::*;

/// Scrolls sideways, also by keyboard. `is_long`: it scrolls up and down by itself, so that what follows stays near.
#[component]
pub(super) fn Wide(
    #[prop(into)] label: String,
    columns: &'static [&'static str],
    #[prop(optional, into)] is_unseen: Signal<bool>,
    #[prop(optional)] is_long: bool,
    children: Children,
) -> impl IntoView {
    let heads = columns.iter().map(|name| view! { <th scope="col">{*name}</th> }).collect_view();
    view! {
        <div class="segments-wide" class:unseen=move || is_unseen.get() class:long=is_long tabindex="0" role="group"
            aria-label=label>
            <table class="fields data"><thead><tr>{heads}</tr></thead><tbody>{children()}</tbody></table>
        </div>
    }
}

/// Leads to a place in the files.
pub(super) fn place_button(
    name: String,
    is_here: impl Fn() -> bool + Send + 'static,
    go: impl Fn() + 'static,
) -> AnyView {
    view! {
        <button class="segments-place" type="button" aria-current=move || is_here().then_some("true")
            on:click=move |_| go()>{name}</button>
    }
    .into_any()
}

/// Everything in a row but its head.
pub(super) fn cells(cells: impl IntoIterator<Item = String>) -> impl IntoView {
    cells.into_iter().map(|cell| view! { <td>{cell}</td> }).collect_view()
}
