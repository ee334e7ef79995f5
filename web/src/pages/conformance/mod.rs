//! The page on which the lab is held against a running Kafka. It shows results and decides nothing.

mod page;
#[path = "../../../content/conformance.rs"]
pub(crate) mod words;

use leptos::prelude::*;

use self::page::Page;
use crate::platform::late::{Late, chunk};

#[component]
pub fn Conformance() -> impl IntoView {
    let inside = if cfg!(feature = "ssr") {
        view! { <Page/> }.into_any()
    } else {
        view! { <Late class="conformance-late" part=late_page/> }.into_any()
    };
    view! {
        <article class="prose conformance">
            <h1 tabindex="-1">{words::HEADING}</h1>
            <p class="lead">{words::LEAD}</p>
            {inside}
        </article>
    }
}

chunk! { conformance:
fn late_page() -> AnyView {
    view! { <Page/> }.into_any()
}
}
