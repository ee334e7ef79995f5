//! The glossary's page and its entries.

use std::sync::Arc;

use kafka_lab_analysis::words::count;
use kafka_lab_content::glossary::{Body, Entry, GlossaryText, StepLink};
use leptos::prelude::*;

use web_drawing::sentence::code_spans;
use web_drawing::sentence::with_identifiers;
use web_platform::content::with_file;
use web_platform::course::{SceneId, words};
use web_platform::links::{href, is_reachable};
use web_platform::route::{Query, Route};

const SEARCH: &str = "q";

pub(crate) fn search_route(text: &str) -> Route {
    Route::Glossary { query: Query(vec![(SEARCH.to_owned(), text.to_owned())]) }
}

pub fn page(query: &Query) -> AnyView {
    let search = RwSignal::new(query.get(SEARCH).unwrap_or_default().to_owned());
    with_file(GlossaryText::FILE, move |glossary: Arc<GlossaryText>| {
        let glossary = StoredValue::new(glossary);
        let status = move || match glossary.get_value().search(&search.get()).len() {
            0 => words::NO_MATCH.to_owned(),
            found => count(found, "term"),
        };
        let entries = move || {
            let glossary = glossary.get_value();
            glossary.search(&search.get()).into_iter().map(|found| entry(&glossary, found)).collect_view()
        };
        view! {
            <div class="glossary-search" role="search">
                <label for="glossary-search">{words::SEARCH}</label>
                <input id="glossary-search" type="search" autocomplete="off" placeholder=words::SEARCH_EXAMPLES
                    prop:value=search.get_untracked() on:input=move |event| search.set(event_target_value(&event))/>
                <p class="note" role="status">{move || status()}</p>
            </div>
            <dl class="glossary">{move || entries()}</dl>
        }
        .into_any()
    })
}

/// An item of a description list.
pub(crate) fn entry(glossary: &GlossaryText, Entry { name, body, .. }: &Entry) -> AnyView {
    let body = match body {
        Body::Definition(text, link) => view! { <p>{code_spans(text)}</p> {step_link(link)} }.into_any(),
        Body::Meanings(ids) => {
            let meanings = ids.iter().filter_map(|id| glossary.get(id)).map(|meaning| entry(glossary, meaning));
            view! { <p>{words::AMBIGUOUS}</p> <dl>{meanings.collect_view()}</dl> }.into_any()
        }
    };
    view! { <div class="glossary-entry"><dt>{with_identifiers(name)}</dt><dd>{body}</dd></div> }.into_any()
}

/// An embed stays in the scene that its host chose, so there a step of another scene is only named.
pub fn step_link(link: &StepLink) -> AnyView {
    let route = SceneId::from_slug(&link.scene).map(|scene| Route::beat(scene, &link.step));
    let address = route.filter(is_reachable).map(|route| href(&route));
    view! { <a class="step-link" href=address>{words::step(&link.scene, &link.title)}</a> }.into_any()
}
