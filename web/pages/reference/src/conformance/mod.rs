//! The page on which the lab is held against a running Kafka. It shows results and decides nothing.

mod page;
#[path = "../../../../content/conformance.rs"]
pub mod words;

use leptos::prelude::*;

use self::page::Page;
use web_platform::late::{chunk, late_or_prerendered};

#[component]
pub fn Conformance() -> impl IntoView {
    view! {
        <article class="prose conformance">
            <h1 tabindex="-1">{words::HEADING}</h1>
            <p class="lead">{words::LEAD}</p>
            {late_or_prerendered("conformance-late", late_page)}
        </article>
    }
}

chunk! { conformance:
fn late_page() -> AnyView {
    view! { <Page/> }.into_any()
}
}
