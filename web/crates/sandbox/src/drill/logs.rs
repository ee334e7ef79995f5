//! The clients' and brokers' logs, up to the clock's time.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::cluster::Level;
use kafka_lab_play::live::LiveCluster;
use leptos::prelude::*;

use super::words;
use crate::state::Sandbox;
use crate::words::time;
use web_drawing::pictures::cluster::{Turn, Turns};

const ROWS_MAX: usize = 200;

/// It outlives the pane.
#[derive(Clone, Copy, Default)]
pub(super) struct Filter {
    /// Empty for all processes.
    source: RwSignal<String>,
    text: RwSignal<String>,
    only_warnings: RwSignal<bool>,
}

#[derive(Clone, PartialEq)]
struct Row {
    number: u64,
    source: Endpoint,
    level: Level,
    text: String,
}

fn name(live: &LiveCluster, source: Endpoint) -> String {
    let prefix = match source {
        Endpoint::Broker(_) => "broker-",
        Endpoint::Controller(_) => "controller-",
        Endpoint::Producer(_) | Endpoint::Consumer(_) => "",
    };
    live.world().names().resolve(format!("{prefix}{source}"))
}

fn sources(live: &LiveCluster) -> Vec<String> {
    let world = live.world();
    let producers = world.producers.keys().map(|id| Endpoint::from(*id));
    let clients = producers.chain(world.consumers.keys().map(|id| (*id).into()));
    let servers = world.brokers.keys().map(|id| (*id).into()).chain(world.controllers.keys().map(|id| (*id).into()));
    clients.chain(servers).map(|source| name(live, source)).collect()
}

fn matching(live: &LiveCluster, filter: Filter) -> Vec<Row> {
    let (source, wanted) = (filter.source.get(), filter.text.read().trim().to_lowercase());
    let lowest = if filter.only_warnings.get() { Level::Warn } else { Level::Info };
    let newest_first = live.logs().lines().into_iter().rev().filter(|line| line.level >= lowest).filter_map(|line| {
        let name = Some(name(live, line.source)).filter(|name| source.is_empty() || *name == source)?;
        let text = format!("{} {} {name}: {}", time(line.at), line.level.name(), line.message);
        let row = Row { number: line.number, source: line.source, level: line.level, text };
        row.text.to_lowercase().contains(&wanted).then_some(row)
    });
    let mut rows: Vec<_> = newest_first.take(ROWS_MAX).collect();
    rows.reverse();
    rows
}

pub(super) fn view(sandbox: Sandbox, filter: Filter) -> AnyView {
    let (session, pointed) = (sandbox.session, sandbox.shell.pointed);
    let written = Turns::from_context().memo(Turn::Text, move || session.read().live().logs().written());
    let shown = Memo::new(move |_| {
        _ = written.get();
        session.with_untracked(|session| (sources(session.live()), matching(session.live(), filter)))
    });
    let option = move |name: String| {
        view! { <option value=name.clone() selected=filter.source.get_untracked() == name>{name.clone()}</option> }
    };
    let row = move |Row { source, level, text, .. }| {
        view! { <div data-level=level.name() on:mouseenter=move |_| pointed.set(Some(source.into()))>{text}</div> }
    };
    view! {
        <div class="drill-filter">
            <select aria-label=words::SOURCE on:change=move |event| filter.source.set(event_target_value(&event))>
                <option value="">{words::EVERY_SOURCE}</option>
                <For each=move || shown.read().0.clone() key=String::clone children=option/>
            </select>
            <input type="search" aria-label=words::FILTER placeholder=words::FILTER value=filter.text.get_untracked()
                on:input=move |event| filter.text.set(event_target_value(&event))/>
            <label>
                <input type="checkbox" checked=filter.only_warnings.get_untracked()
                    on:change=move |event| filter.only_warnings.set(event_target_checked(&event))/>
                {words::ONLY_WARNINGS}
            </label>
        </div>
        <div class="shell-screen" role="group" aria-label=words::LOGS tabindex="0">
            <div class="drill-log" translate="no" on:mouseleave=move |_| pointed.set(None)>
                <For each=move || shown.read().1.clone() key=|row| (row.number, row.text.clone()) children=row/>
                {move || shown.read().1.is_empty().then_some(words::NO_LINES)}
            </div>
        </div>
        <div class="shell-footer"><p>{words::ABRIDGED}</p></div>
    }
    .into_any()
}
