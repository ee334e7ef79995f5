//! The lesson editor. Its state is the lesson's text, which the forms, the source view and the recorder all edit.

mod challenge;
mod editor;
mod fields;
mod library;
mod outline;
mod page;
mod preview;
mod quantities;
mod recording;
mod source;
mod step;
#[path = "../../../content/author.rs"]
pub(crate) mod words;

use leptos::prelude::*;

use crate::platform::late::{Late, chunk};
use crate::platform::route::Route;

#[component]
pub(crate) fn AuthorPage(route: Signal<Route>) -> impl IntoView {
    view! {
        <div class="author-page">
            <div class="page">
                <h1 tabindex="-1">{words::HEADING}</h1>
                {cfg!(feature = "ssr").then(|| view! { <p class="lead">{words::LEAD}</p> {outline::how_to()} })}
            </div>
            <Late class="author-late" part=move || editor_page(route)/>
        </div>
    }
}

chunk! { author:
fn editor_page(route: Signal<Route>) -> AnyView {
    kafka_lab_view::words::install_features();
    view! { <page::EditorPage route/> }.into_any()
}
}
