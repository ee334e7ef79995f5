//! The actions as the sandbox's menus, together with the settings and the building that only it offers.

mod clients;
mod deploys;
mod handlers;
mod servers;
pub mod settings;
mod shares;
mod speed;
mod tiers;
mod topics;
pub mod words;
mod zones;

use std::fmt::Display;

use kafka_lab_sim::command::{Command, Script};

pub use self::clients::add_member;
pub use self::topics::unused_topic_name;
use super::Action;
use crate::cluster::{Entity, Target};
use crate::ids::{ConsumerIndex, ProducerIndex};
use crate::refusal::try_first_step;
use crate::words::sentence_case;
use crate::world::World;

#[derive(Clone, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Menu {
    pub title: String,
    pub rows: Vec<Row>,
}

/// Related actions, or the values of one setting. The label may be empty.
#[derive(Clone, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Row {
    pub label: String,
    pub items: Vec<Item>,
    pub note: Option<String>,
}

impl Row {
    fn with_note(self, note: &str) -> Self {
        Row { note: Some(note.to_owned()), ..self }
    }
}

#[derive(Clone, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Item {
    pub label: String,
    /// One command per line.
    pub script: String,
    /// For a setting's value, whether it is in effect.
    pub is_current: Option<bool>,
}

impl From<Action> for Item {
    fn from(Action { label, commands, .. }: Action) -> Self {
        action(sentence_case(label), lines(commands.iter().map(ToString::to_string)))
    }
}

/// The menu of a target. Its items haven't been tried, so the engine may still refuse one.
pub fn menu(world: &World, target: Target) -> Menu {
    let (title, mut rows) = match target {
        Target::Cluster => (words::CLUSTER.to_owned(), servers::cluster(world)),
        Target::Segment { partition, base, .. } => (format!("Segment {base} of {partition}"), Vec::new()),
        Target::RemoteStore => (words::REMOTE_STORE.to_owned(), tiers::store(world)),
        Target::NewBroker => (words::NEW_BROKER.to_owned(), servers::new_broker(world)),
        Target::NewTopic => (words::NEW_TOPIC.to_owned(), topics::new_topic(world)),
        Target::NewProducer => (words::NEW_PRODUCER.to_owned(), clients::new_producer(world)),
        Target::NewGroup => (words::NEW_GROUP.to_owned(), clients::new_group(world)),
        Target::Entity(entity) => match entity {
            Entity::Producer(ProducerIndex(id)) | Entity::Member(ConsumerIndex(id)) if entity.is_external() => {
                (ProducerIndex(id).to_string(), servers::real_client(world, ProducerIndex(id).into()))
            }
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
pub fn possible_menu(script: &Script, world: &World, target: Target) -> Menu {
    let mut menu = menu(world, target);
    let is_possible = |lines: &str| {
        parse_lines(script, world, lines).is_some_and(|commands| try_first_step(world, &commands).is_ok())
    };
    for row in &mut menu.rows {
        row.items.retain(|item| item.is_current == Some(true) || is_possible(&item.script));
    }
    menu.rows.retain(|row| !row.items.is_empty());
    menu
}

/// The commands of these lines, if all of them are valid.
pub fn parse_lines(script: &Script, world: &World, lines: &str) -> Option<Vec<Command>> {
    let parsed = script.parse_insertion(world.names(), lines);
    parsed.problems.is_empty().then(|| parsed.script.commands().cloned().collect())
}
