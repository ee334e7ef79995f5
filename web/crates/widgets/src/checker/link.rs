//! A question in a link: every knob with its value stands in the address.

use kafka_lab_checker::worst_case::{Asked, Knob, NotUnderstood};
use leptos::prelude::*;

use super::search::Search;
use super::words;
use crate::share::{self, ShareButton, ShareTarget};
use web_platform::route::{Query, Route};

/// The question that a route holds, the rest as in `or`; and what of it is not understood. What else an address may
/// say, as the moment of a run, is not the question's.
pub(super) fn asked_in(route: &Route, or: &Asked) -> Option<(Asked, Vec<NotUnderstood>)> {
    let Query(pairs) = route.query()?;
    let is_of_question = pairs.iter().any(|(name, _)| Knob::ALL.into_iter().any(|knob| knob.name() == name));
    let pairs: Vec<_> = pairs.iter().filter(|(name, _)| !["run", "at"].contains(&name.as_str())).cloned().collect();
    is_of_question.then(|| Asked::read(&pairs, or))
}

#[component]
pub(super) fn LinkToQuestion(search: Search, base: Route) -> impl IntoView {
    let targets = move || {
        let route = base.clone().with_query(Query(search.asked.get().pairs()));
        let target = ShareTarget::new(share::words::SEARCH, words::HEADING, route);
        // An embedded scene takes no settings.
        vec![if matches!(base, Route::Checker { .. }) { target } else { target.link_only() }]
    };
    view! { <ShareButton label=words::SHARE targets/> }
}
