//! The list of incidents, with its search and a preview.

use std::sync::Arc;

use kafka_lab_analysis::words::count;
use kafka_lab_content::incidents::{CommonError, ERRORS_FILE, Incident, Severity, errors_in, is_weak_match, search};
use leptos::prelude::*;

use super::{outcome, route, words};
use web_drawing::pictures::cluster::ClusterView;
use web_drawing::sentence::code_spans;
use web_platform::content::with_file;
use web_platform::links::href;
use web_platform::work::in_memory;

const PREVIEW_SIZES: [(f64, f64); 3] = [(460.0, 460.0), (630.0, 485.0), (880.0, 485.0)];

/// Survives a visit to an incident. A pasted log doesn't belong in the address or in storage.
#[derive(Clone, Copy, Default)]
struct Search(RwSignal<String>);

pub(super) fn gallery(incidents: Arc<Vec<Incident>>) -> AnyView {
    let (incidents, query) = (StoredValue::new(incidents), in_memory::<Search>().0);
    let found =
        Memo::new(move |_| search(&incidents.get_value(), &query.read()).into_iter().cloned().collect::<Vec<_>>());
    let pointed_at = RwSignal::new(None::<Incident>);
    let on_input = move |event| {
        query.set(event_target_value(&event));
        pointed_at.set(None);
    };
    let status = move || match found.read().len() {
        0 => words::NO_MATCH.to_owned(),
        matches => format!("{}. {}", count(matches, "incident"), words::PRIVATE),
    };
    let list = move || {
        let (found, all) = (found.get(), incidents.get_value());
        if !found.is_empty() && found != *all {
            return rows(&found, &query.read(), pointed_at);
        }
        let categories = all.chunk_by(|a, b| a.category == b.category);
        let section = |group: &[Incident]| view! { <h2>{group[0].category.clone()}</h2> {rows(group, "", pointed_at)} };
        categories.map(section).collect_view().into_any()
    };
    let previewed = Memo::new(move |_| pointed_at.get().or_else(|| found.read().first().cloned()));
    view! {
        <div class="incidents">
            <div>
                <h1 tabindex="-1">{words::HEADING}</h1>
                <p class="incident-lead">{words::LEAD}</p>
                <div class="incident-search" role="search">
                    <label for="incident-query">{words::SEARCH}</label>
                    <textarea id="incident-query" rows="2" spellcheck="false" placeholder=words::EXAMPLES
                        prop:value=query.get_untracked() on:input=on_input></textarea>
                    <div aria-live="polite">
                        <Show when=move || !query.read().is_empty()>{meanings(query)}</Show>
                    </div>
                    <p class="note" role="status">{move || status()}</p>
                </div>
                {move || list()}
            </div>
            // It repeats what the incident's own page says.
            <div class="incident-preview" inert>{move || previewed.get().map(preview)}</div>
        </div>
    }
    .into_any()
}

fn meanings(query: RwSignal<String>) -> AnyView {
    let meaning = |error: &CommonError| {
        let (class, severity) = match error.severity {
            Severity::NeedsAction => ("error-meaning tone-danger", words::NEEDS_ACTION),
            Severity::IfItLasts => ("error-meaning tone-warning", words::IF_IT_LASTS),
            Severity::Routine => ("error-meaning tone-good", words::ROUTINE),
        };
        view! { <p class=class><span>{severity}</span><b>{error.title.clone()}". "</b>{code_spans(&error.meaning)}</p> }
    };
    with_file(ERRORS_FILE, move |errors: Arc<Vec<CommonError>>| {
        (move || errors_in(&errors, &query.read()).into_iter().map(meaning).collect_view()).into_any()
    })
}

fn rows(incidents: &[Incident], query: &str, pointed_at: RwSignal<Option<Incident>>) -> AnyView {
    let rows = incidents.iter().map(|incident| {
        let stored = StoredValue::new(incident.clone());
        let point = move || pointed_at.set(stored.try_get_value());
        view! {
            <li on:mouseenter=move |_| point() on:focusin=move |_| point()>
                <a href=href(&route(incident))>{incident.title.clone()}</a>
                {is_weak_match(incident, query).then(|| view! { <p class="incident-weak">{words::WEAK}</p> })}
                <p>{incident.symptom.clone()}</p>
                <code translate="no">{incident.errors.first().cloned()}</code>
            </li>
        }
    });
    view! { <ul class="incident-list">{rows.collect_view()}</ul> }.into_any()
}

fn preview(incident: Incident) -> AnyView {
    let frame = Signal::stored(outcome(&incident.broken).frame);
    view! { <p>{incident.title}</p> <ClusterView frame playing=false still_sizes=PREVIEW_SIZES/> }.into_any()
}
