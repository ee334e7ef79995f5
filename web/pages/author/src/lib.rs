//! The lesson editor. Its state is the lesson's text, which the forms, the source view and the recorder all edit.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

mod challenge;
mod editor;
mod fields;
mod library;
mod outline;
mod package;
mod page;
mod preview;
mod quantities;
mod recording;
mod source;
mod step;
pub mod teachers;
#[path = "../../../content/author.rs"]
pub mod words;

use leptos::prelude::*;

use web_platform::build::IS_PRERENDER;
use web_platform::late::{Late, chunk};
use web_platform::route::Route;

#[component]
pub fn AuthorPage(route: Signal<Route>) -> impl IntoView {
    view! {
        <div class="author-page">
            <div class="page">
                <h1 tabindex="-1">{words::HEADING}</h1>
                {IS_PRERENDER.then(|| view! { <p class="lead">{words::LEAD}</p> {outline::how_to()} })}
            </div>
            <Late class="author-late" part=move || editor_page(route)/>
        </div>
    }
}

chunk! { author:
fn editor_page(route: Signal<Route>) -> AnyView {
    view! { <page::EditorPage route/> }.into_any()
}
}
