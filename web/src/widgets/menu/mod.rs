//! What can be done to each part of a cluster: a pure function from a world to script lines.

mod clients;
mod deploys;
mod servers;
mod topics;
#[path = "../../../content/menu.rs"]
pub(crate) mod words;

use std::fmt::Display;

use kafka_lab::world::World;
use kafka_lab_sim::scenario::{Scenario, Statement};
use leptos::prelude::*;

pub(crate) use self::topics::unused_topic_name;
use crate::drawing::cluster::Entity;
use crate::playback::run::refusal::try_first_step;

/// What a menu belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    Cluster,
    NewBroker,
    NewTopic,
    NewProducer,
    NewGroup,
    Entity(Entity),
}

#[derive(Clone, Debug)]
pub(crate) struct Menu {
    pub title: String,
    pub rows: Vec<Row>,
}

/// Related actions, or the values of one setting. The label may be empty.
#[derive(Clone, Debug)]
pub(crate) struct Row {
    pub label: String,
    pub items: Vec<Item>,
    pub note: Option<&'static str>,
}

impl Row {
    fn with_note(self, note: &'static str) -> Self {
        Row { note: Some(note), ..self }
    }

    pub(crate) fn view(self, choose: impl Fn(&Item) + Copy + 'static) -> AnyView {
        let buttons = self.items.into_iter().map(|item| {
            let Item { label, script, is_current } = item.clone();
            view! {
                <button class="button" type="button" title=script aria-pressed=is_current.map(|it| it.to_string())
                    on:click=move |_| choose(&item)>{label}</button>
            }
        });
        let legend = (!self.label.is_empty()).then(|| view! { <legend>{self.label}</legend> });
        let note = self.note.map(|note| view! { <p class="note">{note}</p> });
        view! { <fieldset>{legend} {buttons.collect_view()} {note}</fieldset> }.into_any()
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Item {
    pub label: String,
    /// One command per line.
    pub script: String,
    /// For a setting's value, whether it is in effect.
    pub is_current: Option<bool>,
}

/// The menu of a target. It can include items that the engine would refuse, such as starting a running broker.
pub(crate) fn menu(world: &World, target: Target) -> Menu {
    let (title, mut rows) = match target {
        Target::Cluster => (words::CLUSTER.to_owned(), servers::cluster(world)),
        Target::NewBroker => (words::NEW_BROKER.to_owned(), servers::new_broker(world)),
        Target::NewTopic => (words::NEW_TOPIC.to_owned(), topics::new_topic(world)),
        Target::NewProducer => (words::NEW_PRODUCER.to_owned(), clients::new_producer(world)),
        Target::NewGroup => (words::NEW_GROUP.to_owned(), clients::new_group(world)),
        Target::Entity(entity) => match entity {
            Entity::Zone(id) => (format!("{} {id}", words::ZONE), vec![row("", servers::zone(world, id).items)]),
            Entity::Broker(id) => (format!("{} {id}", words::BROKER), servers::broker(world, id)),
            Entity::Controller(id) => (format!("{} {id}", words::CONTROLLER), servers::controller(world, id)),
            Entity::Partition(id) => (format!("{} {id}", words::PARTITION), topics::partition(world, id)),
            Entity::Producer(id) => (format!("{} {id}", words::PRODUCER), clients::producer(world, id)),
            Entity::Group(id) => (format!("{} {id}", words::GROUP), clients::group(world, id)),
            Entity::Member(id) => (format!("{} {id}", words::CONSUMER), clients::consumer(world, id)),
        },
    };
    for row in &mut rows {
        row.items.retain(|item| !item.script.is_empty());
        row.items.iter_mut().for_each(|item| world.names().resolve_in(&mut item.script));
    }
    Menu { title: world.names().resolve(title), rows }
}

fn row(label: impl Display, items: impl IntoIterator<Item = Item>) -> Row {
    Row { label: label.to_string(), items: items.into_iter().collect(), note: None }
}

fn action(label: impl Display, script: String) -> Item {
    Item { label: label.to_string(), script, is_current: None }
}

fn choice(label: impl Display, is_current: bool, script: String) -> Item {
    Item { is_current: Some(is_current), ..action(label, script) }
}

fn lines(lines: impl IntoIterator<Item = String>) -> String {
    lines.into_iter().filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

fn duration(ms: u32) -> String {
    if ms < 1_000 { format!("{ms} ms") } else { format!("{} s", ms / 1_000) }
}

/// A target's menu, without the items that the engine would refuse now.
pub(crate) fn possible_menu(script: &Scenario, world: &World, target: Target) -> Menu {
    let mut menu = menu(world, target);
    let is_possible = |lines: &str| {
        parse_lines(script, world, lines).is_some_and(|statements| try_first_step(world, &statements).is_ok())
    };
    for row in &mut menu.rows {
        row.items.retain(|item| item.is_current == Some(true) || is_possible(&item.script));
    }
    menu.rows.retain(|row| !row.items.is_empty());
    menu
}

/// The statements of these lines, if all of them are valid.
pub(crate) fn parse_lines(script: &Scenario, world: &World, lines: &str) -> Option<Vec<Statement>> {
    let parsed = script.parse_insertion(world.names(), lines);
    parsed.problems.is_empty().then(|| parsed.scenario.statements().cloned().collect())
}
