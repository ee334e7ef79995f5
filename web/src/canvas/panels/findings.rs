//! What was made of a real cluster: its worst settings, its topics, and what wasn't understood.

use kafka_lab::audit::{Cluster, Finding};
use leptos::prelude::*;

use super::paste::Pasting;
use crate::canvas::board::focus_soon;
use crate::canvas::promises::watch_button;
use crate::canvas::words;

const TOPICS_NAMED: usize = 4;

#[component]
pub(super) fn Findings(pasting: Pasting) -> impl IntoView {
    let status = move || {
        let (topics, (done, all)) = (pasting.cluster.get()?.topics.len(), pasting.progress.get());
        Some(if topics == 0 { words::NO_TOPIC.to_owned() } else { words::checked(done, all, topics) })
    };
    let found = move || {
        let (cluster, findings) =
            (pasting.cluster.get().filter(|cluster| !cluster.topics.is_empty())?, pasting.findings.get()?);
        let heading = if findings.is_empty() { words::NO_FINDINGS } else { words::WORST_FIRST };
        let items = findings.into_iter().enumerate().map(|(place, found)| finding(pasting, &cluster, place, found));
        Some(view! {
            <h3>{heading}</h3>
            <ol class="canvas-findings">{items.collect_view()}</ol>
            {move || listed(words::UNJUDGED, pasting.unjudged.get())}
            {topics(pasting, &cluster)}
        })
    };
    let notes =
        move || listed(words::NOT_UNDERSTOOD, pasting.cluster.get()?.notes.iter().map(ToString::to_string).collect());
    let health = move || {
        let cluster = pasting.cluster.get()?;
        let ill = cluster.topics.iter().filter(|topic| !topic.health.is_empty());
        let lines = ill.map(|topic| format!("{}: {}", topic.design.topic.name, topic.health.join(" ")));
        listed(words::HEALTH, lines.collect())
    };
    view! { <p role="status">{move || status()}</p> {move || health()} {move || found()} {move || notes()} }
}

fn finding(pasting: Pasting, cluster: &Cluster, place: usize, found: Finding) -> AnyView {
    let Finding { topics, setting, promise, verdict } = found;
    let named = topics.iter().take(TOPICS_NAMED).filter_map(|topic| cluster.topics.get(*topic));
    let named: Vec<&str> = named.map(|topic| topic.design.topic.name.as_str()).collect();
    let (id, first) = (format!("finding-{place}"), topics.first().copied().unwrap_or(0));
    let show = move |_| {
        pasting.show(first);
        focus_soon(".design-zones");
    };
    view! {
        <li>
            <p id=id.clone()><code><b>{setting}</b></code>{words::in_topics(&named, topics.len() - named.len())}</p>
            <p class="canvas-bad">{verdict.says.clone()}</p>
            <p class="canvas-row">
                {watch_button(pasting.board, &promise, verdict, &id)}
                <button class="canvas-link" type="button" aria-describedby=id.clone() on:click=show>
                    {words::SHOW_TOPIC}
                </button>
            </p>
        </li>
    }
    .into_any()
}

fn topics(pasting: Pasting, cluster: &Cluster) -> AnyView {
    let options = cluster.topics.iter().enumerate().map(|(place, topic)| {
        let name = topic.design.topic.name.clone();
        view! { <option value=place.to_string() prop:selected=move || pasting.shown.get() == place>{name}</option> }
    });
    let about = move || {
        let topic = pasting.cluster.get()?.topics.get(pasting.shown.get())?.clone();
        listed(words::ASSUMED, topic.assumed)
    };
    view! {
        <label class="canvas-row">
            <b>{words::ON_CANVAS}</b>
            <select on:change=move |event| pasting.show(event_target_value(&event).parse().unwrap_or(0))>
                {options.collect_view()}
            </select>
        </label>
        {move || about()}
    }
    .into_any()
}

fn listed(heading: &'static str, lines: Vec<String>) -> Option<AnyView> {
    lines.first()?;
    let items = lines.into_iter().map(|line| view! { <li>{line}</li> }).collect_view();
    Some(view! { <h3>{heading}</h3><ul class="canvas-notes" tabindex="0">{items}</ul> }.into_any())
}
