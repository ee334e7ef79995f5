//! The lab in somebody else's page, a stage at a time: `#/embed/v1/02?beat=fold` in a frame, and messages both ways.
//!
//! Version 1 only grows: docs/embedding.md is its contract. The state of a frame is its address; a message that
//! changes it goes there. Everything here but [`Embed`] is loaded late.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

mod address;
mod attempt;
mod canvas;
mod colors;
mod drill;
mod earlier_work;
mod figure;
mod follow;
mod gradebook;
mod host;
mod input;
mod lesson;
mod message;
mod mistake;
mod opener;
mod options;
mod page;
mod platform;
mod problem;
mod received;
mod report;
mod results;
mod scenario;
mod seen;
mod session;
mod statement;
#[cfg(test)]
mod tests;
#[path = "../../../content/embed.rs"]
mod words;

use leptos::html::Main;
use leptos::prelude::*;

use self::page::Page;
use web_platform::late::{Late, chunk};
use web_platform::route::Route;

/// All that the frame shows.
#[component]
pub fn Embed(route: Signal<Route>) -> impl IntoView {
    // Provided outside the late part, so that the links in a term's definition see it too.
    provide_context(web_platform::links::Frame { shown: route, follow_link: StoredValue::new(None) });
    let content: NodeRef<Main> = NodeRef::new();
    view! {
        <main id="main" class="embed" node_ref=content>
            <Late class="embed-page" part=move || page(route, content)/>
        </main>
    }
}

chunk! { embed:
fn page(route: Signal<Route>, content: NodeRef<Main>) -> AnyView {
    view! { <Page route content/> }.into_any()
}
}
