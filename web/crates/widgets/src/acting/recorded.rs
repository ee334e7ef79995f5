//! The sandbox's menus on a challenge's cards, so that learners can do whatever their teacher did.

use kafka_lab_picture::cluster::Target;
use kafka_lab_picture::frame::TapeId;
use kafka_lab_play::actions::menu::{Item, Row, menu, parse_lines, possible_menu};
use kafka_lab_sim::world::World;
use leptos::prelude::*;

use super::Handling;
use super::controls::chooser;
use crate::menu::menu_row;
use crate::popover::{Anchor, close};
use web_drawing::pictures::cluster::Entity;
use web_drawing::pictures::stage::Subject;
use web_platform::late::chunk;
use web_playback::run::lab::Lab;

chunk! { sandbox:
pub(super) fn menus(handling: Handling, subject: Option<Subject>, anchor: Anchor) -> AnyView {
    let lab = handling.lab;
    let thing = |(target, title)| (title, ViewFn::from(move || rows(lab, target, anchor)));
    untrack(|| match subject.and_then(entity_of) {
        Some(entity) => rows(lab, Target::Entity(entity), anchor),
        None => chooser(targets(&lab.world()).into_iter().map(thing).collect()),
    })
}
}

fn rows(lab: Lab, target: Target, anchor: Anchor) -> AnyView {
    let choose = move |item: &Item| {
        close(anchor);
        let commands = parse_lines(&lab.run().script(), &lab.world(), &item.script);
        if let Some(commands) = commands.filter(|commands| item.is_current != Some(true) && lab.can(commands).is_ok()) {
            lab.act(&commands);
            lab.finish_act();
        }
    };
    let rows = possible_menu(&lab.run().script(), &lab.world(), target).rows;
    rows.into_iter().map(|row| menu_row(Row { note: None, ..row }, choose)).collect_view().into_any()
}

fn targets(world: &World) -> Vec<(Target, String)> {
    let entities = (world.brokers.keys().copied().map(Entity::Broker))
        .chain(world.controllers.keys().copied().map(Entity::Controller))
        .chain(world.producers.keys().copied().map(Entity::Producer))
        .chain(world.groups().into_iter().map(Entity::Group))
        .chain(world.consumers.keys().copied().map(Entity::Member))
        .chain(world.partitions_of_users().into_iter().map(Entity::Partition));
    let others = [Target::Cluster, Target::NewBroker, Target::NewTopic, Target::NewProducer, Target::NewGroup];
    entities.map(Target::Entity).chain(others).map(|target| (target, menu(world, target).title)).collect()
}

fn entity_of(subject: Subject) -> Option<Entity> {
    match subject {
        Subject::Actor(node) => Some(node.into()),
        Subject::Tape(TapeId::Partition(id)) => Some(Entity::Partition(id)),
        _ => None,
    }
}
