//! Buttons that load a tool on demand and show it over the page.

use leptos::portal::Portal;
use leptos::prelude::*;

use web_platform::late::{Late, NotLoaded};

/// `tool` is called on each press. It closes itself by clearing the signal that it is given.
#[component]
pub fn OverlayButton<F>(
    label: &'static str,
    class: &'static str,
    tool: impl Fn(RwSignal<bool>) -> F + Copy + Send + Sync + 'static,
) -> impl IntoView
where
    F: Future<Output = Result<AnyView, NotLoaded>> + 'static,
{
    let is_open = RwSignal::new(false);
    button(label, class, is_open, ViewFn::from(move || view! { <Late class="overlay" part=move || tool(is_open)/> }))
}

/// Compiled once for all tools.
fn button(label: &'static str, class: &'static str, is_open: RwSignal<bool>, tool: ViewFn) -> AnyView {
    view! {
        <button class=class type="button" on:click=move |_| is_open.set(true)>{label}</button>
        {move || is_open.get().then(|| tool.run())}
    }
    .into_any()
}

/// Moves a tool to the end of the document, out of reach of the styles and forms around its button.
pub(crate) fn over_page(tool: impl Into<ViewFn>) -> AnyView {
    let tool = tool.into();
    view! { <Portal>{tool.run()}</Portal> }.into_any()
}
