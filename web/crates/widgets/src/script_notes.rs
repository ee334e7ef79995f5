//! The notes at the top of a linked script, such as how it differs from the cluster that was pasted.

use kafka_lab_play::link;
use leptos::prelude::*;

use web_platform::route::Query;

const PREFIX: &str = "# note: ";

pub fn prepend(notes: &[String], script: &str) -> String {
    notes.iter().flat_map(|note| [PREFIX, note, "\n"]).chain([script]).collect()
}

pub fn of_link(query: &Query) -> Vec<String> {
    let document = query.get(link::LIVE_SCRIPT).and_then(|it| link::read_document(it).ok()).unwrap_or_default();
    document.lines().map_while(|line| line.strip_prefix(PREFIX)).map(str::to_owned).collect()
}

/// The first note is the heading of the others.
pub fn view(notes: &[String]) -> Option<AnyView> {
    let mut notes = notes.iter().cloned();
    let (first, others) = (notes.next()?, notes.map(|note| view! { <li>{note}</li> }).collect_view());
    Some(view! { <details class="live-notes"><summary>{first}</summary><ul>{others}</ul></details> }.into_any())
}
