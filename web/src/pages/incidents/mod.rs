//! Incidents: a searchable gallery of real problems, and a page that plays each one beside its fix.

mod gallery;
mod page;
#[cfg(all(test, feature = "ssr"))]
mod tests;
#[path = "../../../content/incidents.rs"]
pub(crate) mod words;

use std::sync::Arc;

use kafka_lab_content::incidents::{FILE, Incident, Variant};
use kafka_lab_sim::scenario::Scenario;
use leptos::prelude::*;

use crate::platform::content::{Content, with_file};
use crate::platform::focus::focus_soon;
use crate::platform::late::{chunk, late_or_prerendered};
use crate::platform::route::Route;
use crate::playback::synced::{Side, Snapshot, SyncedRuns};
use crate::widgets::not_found::NotFound;

/// One incident, or the gallery if there is no `slug`.
#[component]
pub(crate) fn IncidentsPage(slug: Option<String>) -> impl IntoView {
    late_or_prerendered("incidents-late", move || late_body(slug.clone()))
}

chunk! { incidents:
fn late_body(slug: Option<String>) -> AnyView {
    body(slug)
}
}

#[cfg(feature = "csr")]
chunk! { incidents:
/// Starts to fetch the incidents.
pub(crate) fn request(content: Content) -> () {
    untrack(|| content.get::<Vec<Incident>>(FILE));
}
}

fn body(slug: Option<String>) -> AnyView {
    let is_late = untrack(|| Content::use_context().get::<Vec<Incident>>(FILE)).is_none();
    with_file(FILE, move |incidents: Arc<Vec<Incident>>| {
        // The heading wasn't there yet when the app tried to focus it.
        if is_late && use_context::<crate::platform::links::Frame>().is_none() {
            focus_soon("#main h1");
        }
        let Some(slug) = &slug else { return gallery::gallery(incidents) };
        match incidents.iter().find(|incident| incident.slug == *slug) {
            Some(incident) => page::page(incident),
            None => view! { <NotFound wanted=format!("/{}/{slug}", crate::platform::route::INCIDENTS)/> }.into_any(),
        }
    })
}

#[cfg(feature = "ssr")]
pub(crate) fn all() -> Vec<Incident> {
    let bytes = crate::platform::content::packed::file(FILE).unwrap_or_default();
    crate::platform::fetch::read(FILE, bytes).expect("the packer writes this file")
}

pub(crate) fn route(incident: &Incident) -> Route {
    Route::Incidents { slug: Some(incident.slug.clone()) }
}

pub(crate) fn title(incident: &Incident) -> String {
    format!("{} \u{b7} {}", incident.title, crate::platform::words::LAB)
}

fn script(variant: &Variant) -> Scenario {
    Scenario::parse(&variant.script).scenario
}

/// A variant's last picture.
fn outcome(variant: &Variant) -> Snapshot {
    let mut playback = SyncedRuns::new(&[Side::new("", &script(variant))], "", &[]);
    playback.snapshot(0, playback.duration_ms())
}
