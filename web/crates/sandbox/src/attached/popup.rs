//! What the popups contain. Their facts are those of the time that is shown, and their menus come from the server.

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_picture::cluster::{Entity, Series, Target};
use kafka_lab_play::actions::menu::{Item, Menu, words as menu_words};
use kafka_lab_play::served::recording::{Details, Sample, Table};
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::state::{Source, Viewer};
use super::{remote, words};
use crate::details::table;
use crate::words::{counters, graphs};
use web_drawing::paint::shape::Bounds;
use web_widgets::dropdown::mirror_open;
use web_widgets::menu::menu_row;
use web_widgets::record_viewer::record_viewer;

#[derive(Clone)]
pub(super) enum Popup {
    /// There is no menu without a server.
    Target(Target, Option<Menu>),
    Clients,
    Counter(Counter),
    Metric(Series),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Counter {
    Acknowledged,
    Fetched,
    Lost,
}

impl Counter {
    /// Its name and definition.
    pub(super) fn words(self) -> [&'static str; 2] {
        [counters::ACKNOWLEDGED, words::FETCHED, words::LOST][self as usize]
    }

    pub(super) fn value(self, sample: &Sample) -> usize {
        [sample.acknowledged, sample.fetched, sample.lost][self as usize]
    }
}

pub(super) fn select(viewer: Viewer, target: Target, anchor: Bounds) {
    let is_connected = viewer.source.get_untracked() == Source::Connected;
    spawn_local(async move {
        let menu = if is_connected { remote::menu(target).await } else { None };
        viewer.popup.try_set(Some((Popup::Target(target, menu), anchor)));
    });
}

pub(super) fn content(viewer: Viewer, popup: Popup) -> (String, AnyView) {
    let sample = viewer.sample.get().unwrap_or_default();
    match popup {
        Popup::Target(target, menu) => {
            let facts = if let Target::Entity(entity) = target { facts_about(entity, &sample) } else { None };
            let title = facts.as_ref().map(|it| &it.title).or(menu.as_ref().map(|it| &it.title)).cloned();
            let Details { text, tables, .. } = facts.unwrap_or_default();
            let text = (!text.is_empty()).then(|| view! { <p>{text}</p> });
            let read = Callback::new(move |at| viewer.sample.get().unwrap_or_default().frame.state.record_card(at));
            let record =
                matches!(target, Target::Entity(Entity::Partition(_))).then(|| record_viewer(viewer.record, read));
            let body = view! { {text} {record} {actions(viewer, menu)} {table_list(tables)} };
            (title.unwrap_or_else(|| menu_words::CLUSTER.to_owned()), body.into_any())
        }
        Popup::Clients => {
            let none = sample.clients.is_empty().then(|| view! { <p class="note">{words::NO_CLIENTS}</p> });
            (words::CLIENTS.to_owned(), view! { {none} {list(&sample.clients)} }.into_any())
        }
        Popup::Counter(counter) => {
            let ([name, definition], losses) =
                (counter.words(), (counter == Counter::Lost).then(|| list(&sample.losses)));
            (format!("{} {name}", counter.value(&sample)), view! { <p>{definition}</p> {losses} }.into_any())
        }
        Popup::Metric(series) => {
            let (text, groups) =
                (graphs::metric(series), (series == Series::CommittedLag).then(|| list(&sample.groups)));
            let body = view! { <p>{text.definition}</p> {groups} <p class="note">{graphs::METHOD}</p> };
            (sentence_case(text.name.to_owned()), body.into_any())
        }
    }
}

fn facts_about(entity: Entity, Sample { clients, groups, frame, .. }: &Sample) -> Option<Details> {
    if let Some(details) = clients.iter().chain(groups).find(|it| it.entities.contains(&entity)) {
        return Some(details.clone());
    }
    let (title, text) = match entity {
        Entity::Partition(id) => {
            let replicas = frame.state.brokers.iter().filter_map(|broker| {
                Some(broker.replicas.iter().find(|row| row.partition == id)?.status(&broker.node))
            });
            (format!("{} {id}", menu_words::PARTITION), replicas.collect::<Vec<_>>().join("; "))
        }
        _ => frame.state.nodes().find(|node| node.entity == entity).map(|node| (node.full_name(), node.status()))?,
    };
    Some(Details { title: sentence_case(title), text: sentence_case(text), ..Details::default() })
}

fn actions(viewer: Viewer, menu: Option<Menu>) -> AnyView {
    let choose = move |item: &Item| {
        if item.is_current != Some(true) {
            viewer.execute(item.script.clone());
        }
        viewer.popup.set(None);
    };
    let note = match menu {
        Some(Menu { rows, .. }) if !rows.is_empty() => {
            return rows.into_iter().map(|row| menu_row(row, choose)).collect_view().into_any();
        }
        _ if viewer.source.get() == Source::File => words::READ_ONLY,
        _ => menu_words::NOTHING,
    };
    view! { <p class="note">{note}</p> }.into_any()
}

fn table_list(tables: Vec<Table>) -> Option<AnyView> {
    let tables = Some(tables).filter(|all| !all.is_empty())?.into_iter().map(table);
    Some(view! { <div class="live-facts">{tables.collect_view()}</div> }.into_any())
}

/// The first one starts open.
fn list(all: &[Details]) -> AnyView {
    let entries = all.iter().cloned().enumerate().map(|(index, Details { title, text, tables, .. })| {
        view! {
            <details open=index == 0 on:toggle=mirror_open>
                <summary>{title}</summary><p>{text}</p>{table_list(tables)}
            </details>
        }
    });
    entries.collect_view().into_any()
}
