//! A question in a link: every knob with its value stands in the address.

use kafka_lab::worst_case::{Asked, Knob, NotUnderstood};
use leptos::prelude::*;

use super::search::Search;
use super::words;
use crate::links::whole_address;
use crate::route::{Query, Route};
use crate::scene::MadeLink;

/// The question that a route holds, the rest as in `or`; and what of it is not understood. What else an address may
/// say, as the moment of a run, is not the question's.
pub(super) fn asked_in(route: &Route, or: &Asked) -> Option<(Asked, Vec<NotUnderstood>)> {
    let Query(pairs) = route.query()?;
    let is_of_question = pairs.iter().any(|(name, _)| Knob::ALL.into_iter().any(|knob| knob.name() == name));
    let pairs: Vec<_> = pairs.iter().filter(|(name, _)| !["run", "at"].contains(&name.as_str())).cloned().collect();
    is_of_question.then(|| Asked::read(&pairs, or))
}

/// The button that makes a link, and the link.
#[component]
pub(super) fn LinkToQuestion(search: Search, base: Route) -> impl IntoView {
    let address = RwSignal::new(None::<String>);
    let make = move |_| {
        let route = base.clone().with_query(Query(search.asked.get_untracked().pairs()));
        address.set(Some(whole_address(&route)));
    };
    view! {
        <div class="checker-link">
            <button class="button-plain" type="button" on:click=make>{words::LINK_TO_IT}</button>
            {move || address.get().map(|address| view! { <MadeLink address/> })}
        </div>
    }
}
