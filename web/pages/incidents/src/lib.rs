//! Common problems: a searchable list, and for each a page with its incident, its drill and what else bears on it.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

mod gallery;
mod page;
#[cfg(test)]
mod tests;
pub mod thumbnails;
#[path = "../../../content/incidents.rs"]
pub mod words;

use std::sync::Arc;

use kafka_lab_content::incidents::{FILE, Incident, Variant};
use kafka_lab_sim::command::Script;
use leptos::prelude::*;

use web_platform::content::{Content, with_file};
use web_platform::focus::focus_soon;
use web_platform::late::{chunk, install_features, late_or_prerendered};
use web_platform::links::is_reachable;
use web_platform::route::{Query, Route};
use web_playback::synced::{Side, Snapshot, SyncedRuns};
use web_widgets::not_found::NotFound;

/// One problem, or their list if there is no `slug`.
#[component]
pub fn IncidentsPage(slug: Option<String>, query: Query) -> impl IntoView {
    late_or_prerendered("incidents-late", move || {
        let body = late_body(slug.clone(), query.clone());
        async move {
            install_features().await?;
            body.await
        }
    })
}

chunk! { incidents:
fn late_body(slug: Option<String>, query: Query) -> AnyView {
    body(slug, query)
}
}

chunk! { incidents:
/// Starts to fetch the incidents.
pub fn request(content: Content) -> () {
    untrack(|| content.get::<Vec<Incident>>(FILE));
}
}

fn body(slug: Option<String>, query: Query) -> AnyView {
    let is_late = untrack(|| Content::use_context().get::<Vec<Incident>>(FILE)).is_none();
    with_file(FILE, move |incidents: Arc<Vec<Incident>>| {
        // The heading wasn't there yet when the app tried to focus it.
        if is_late && use_context::<web_platform::links::Frame>().is_none() {
            focus_soon("#main h1");
        }
        let Some(slug) = &slug else { return gallery::gallery(incidents, &query) };
        match incidents.iter().find(|incident| incident.slug == *slug) {
            Some(incident) => page::page(incident),
            None => view! { <NotFound wanted=format!("/{}/{slug}", web_platform::route::INCIDENTS)/> }.into_any(),
        }
    })
}

#[cfg(not(target_family = "wasm"))]
pub fn all() -> Vec<Incident> {
    let bytes = web_platform::content::packed::file(FILE).unwrap_or_default();
    web_platform::fetch::read(FILE, bytes).expect("the packer writes this file")
}

pub fn route(incident: &Incident) -> Route {
    Route::problem(&incident.slug)
}

/// `None` if it has no drill, or if an embed can't go there.
fn drill_route(incident: &Incident) -> Option<Route> {
    let slug = incident.drill.as_ref()?.slug.clone();
    Some(Route::Drills { slug: Some(slug), query: Query::default() }).filter(is_reachable)
}

pub fn title(incident: &Incident) -> String {
    format!("{} \u{b7} {}", incident.title, web_platform::words::LAB)
}

fn script(variant: &Variant) -> Script {
    Script::parse(&variant.script).script
}

/// A variant's last picture.
fn outcome(variant: &Variant) -> Snapshot {
    let mut playback = SyncedRuns::new(&[Side::new("", &script(variant))], "", &[]);
    playback.snapshot(0, playback.duration_ms())
}
