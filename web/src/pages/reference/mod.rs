//! The frame of the glossary, the client programs and the last page. Their bodies are loaded on demand.

mod clients;
#[cfg(test)]
#[cfg(feature = "ssr")]
mod content_tests;
mod my_kafka;
mod review;

use leptos::prelude::*;

use crate::platform::course::words;
use crate::platform::late::{chunk, late_or_prerendered};
use crate::platform::route::Route;
use crate::widgets::glossary;

/// One of those pages, depending on the route.
#[component]
pub fn ReferencePage(route: Route) -> impl IntoView {
    let (heading, lead) = match route {
        Route::Review { .. } => (words::REVIEW, words::REVIEW_LEAD),
        Route::Clients => (words::CLIENTS, words::CLIENTS_LEAD),
        _ => (words::GLOSSARY, words::GLOSSARY_LEAD),
    };
    view! {
        <article class="prose reference">
            <h1 tabindex="-1">{heading}</h1>
            <p class="lead">{lead}</p>
            {late_or_prerendered("reference-late", move || late_body(route.clone()))}
        </article>
    }
}

chunk! { course:
fn late_body(route: Route) -> AnyView {
    match &route {
        Route::Glossary { query } => glossary::page(query),
        Route::Clients => clients::page(),
        _ => review::page(route.query().cloned().unwrap_or_default()),
    }
}
}
