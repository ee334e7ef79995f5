//! Menus for pausing a consumer, and for the services that handlers call. Their lines only parse in version 4.

use kafka_lab_sim::application::{DatabaseName, OutageKind};
use kafka_lab_sim::state::PauseReason;

use super::{Row, action, choice, row, words};
use crate::world::{Consumer, Process, World};

pub(super) fn pausing(world: &World, consumer: &Consumer) -> Option<Row> {
    let id = consumer.id;
    if consumer.process() != Process::Up || world.share_consumer(id).is_some() {
        return None;
    }
    let places = || world.places(id).map(|(_, place)| place).filter(|place| place.assigned);
    let mut items = Vec::new();
    if places().any(|place| place.paused != Some(PauseReason::Command)) {
        items.push(action(words::PAUSE, format!("pause {id}")));
    }
    if places().any(|place| place.paused == Some(PauseReason::Command)) {
        items.push(action(words::RESUME, format!("resume {id}")));
    }
    if items.is_empty() { None } else { Some(row("", items)) }
}

/// A row for each service that these consumers call.
pub(super) fn services(world: &World, consumers: &[&Consumer]) -> Vec<Row> {
    let is_called = |name: DatabaseName| {
        consumers.iter().filter_map(|it| it.handler()?.settings.service).any(|service| service.name == name)
    };
    let mut rows = Vec::new();
    for (name, state) in world.services().iter().filter(|(name, _)| is_called(**name)) {
        let current = state.outage_at(world.tick).map(|outage| outage.kind);
        let outage = |label, kind| choice(label, current == Some(kind), format!("service {name} {kind}"));
        let items = [
            choice(words::UP, current.is_none(), format!("service {name} up")),
            outage(words::DOWN, OutageKind::Down),
            outage(words::NO_REPLY, OutageKind::NoReply),
        ];
        rows.push(row(words::service(name), items).with_note(words::NO_REPLY_NOTE));
    }
    rows
}
