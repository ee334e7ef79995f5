//! The frame of the glossary and of the last page. Their bodies are loaded on demand.

#[cfg(test)]
#[cfg(feature = "ssr")]
mod content_tests;
mod my_kafka;
mod review;

use leptos::prelude::*;

use crate::platform::course::words;
use crate::platform::late::{Late, chunk};
use crate::platform::route::Route;
use crate::widgets::glossary;

/// The glossary or the last page, depending on the route.
#[component]
pub fn ReferencePage(route: Route) -> impl IntoView {
    let (heading, lead) = match route {
        Route::Review { .. } => (words::REVIEW, words::REVIEW_LEAD),
        _ => (words::GLOSSARY, words::GLOSSARY_LEAD),
    };
    let body = match cfg!(feature = "ssr") {
        true => body(&route),
        false => view! { <Late class="reference-late" part=move || late_body(route.clone())/> }.into_any(),
    };
    view! {
        <article class="prose reference">
            <h1 tabindex="-1">{heading}</h1>
            <p class="lead">{lead}</p>
            {body}
        </article>
    }
}

fn body(route: &Route) -> AnyView {
    match route {
        Route::Glossary { query } => glossary::page(query),
        _ => review::page(route.query().cloned().unwrap_or_default()),
    }
}

chunk! { course:
fn late_body(route: Route) -> AnyView {
    body(&route)
}
}
