//! The boxes of zones and nodes, with their text and countdowns.

use kafka_lab_picture::cluster::{ClusterState, Entity, Node, Note};

use crate::kit::machine::{self, Band, Density, Duty, Machine};
use crate::kit::{button, fault, mark};
use crate::paint::shape::{Point, Role, Shape, point};
use crate::paint::subject::endpoint;
use crate::pictures::cluster::layout::{Card, Layout, rect};

pub(super) fn background(_: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let shape = Shape::new("background".into(), Point::default(), "cv-background");
    vec![layout.zones.iter().fold(shape, |shape, zone| shape.rect(*zone, 14.0, "cv-zone"))]
}

pub(super) fn nodes(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    state.nodes().filter_map(|node| Some(node_shapes(node, layout.card(node.entity)?))).flatten().collect()
}

pub(super) fn badges(_: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let badges = layout.placed_pins().enumerate().map(|(index, (pin, bounds))| {
        pin.badge.shape(pin.id.map_or_else(|| format!("value/{index}"), |id| format!("badge/{id}")), bounds)
    });
    let label = layout.shared_pins.label.clone();
    badges.chain(label.map(|label| Shape::new("badges".into(), Point::default(), "cv-badges").text(label))).collect()
}

fn node_shapes(node: &Node, card: &Card) -> Vec<Shape> {
    let duty = match node.entity {
        Entity::Group(_) if node.notes.contains(&Note::Rebalancing) => Duty::Rebalancing,
        _ if card.is_folded => Duty::Folded,
        _ if node.notes.contains(&Note::Standby) => Duty::Standby,
        Entity::Broker(_) if node.notes.contains(&Note::Fenced) => Duty::Fenced,
        _ => Duty::Usual,
    };
    let (class, icon) = Machine::new(node.entity, node.health).on_duty(duty).look();
    let plate = card.nameplate.moved(card.origin());
    let band = if card.density == Density::Row { Band::Side(plate.width) } else { Band::Top(plate.height) };
    let mut shape = machine::chassis(node.full_name(), card.bounds, band, class);
    shape.role = Role::Machine(node.entity);
    if let Some(session) = node.session {
        let width = if card.density == Density::Row { plate.width } else { card.bounds.width };
        let track = rect(machine::PADDING, card.button.height - 5.0, width - 2.0 * machine::PADDING, 4.0);
        shape = mark::meter(shape, track, (session.remaining_ms, session.timeout_ms), "cv-warning");
    }
    let name = Shape::new(format!("name/{}", node.full_name()), point(plate.x, plate.y), class);
    let size = (plate.width, plate.height);
    let name = match card.density {
        Density::Card => machine::nameplate(name, icon, &card.name, size).0,
        Density::Row => machine::row_nameplate(name, &card.name, &card.band_notes, size),
        Density::Chip => machine::chip_nameplate(name, icon, [&card.name, &card.band_notes.concat()], plate.width),
    };
    let slot = card.slot.zip(endpoint(node.entity)).map(|(area, owner)| {
        button::slot(owner.into(), area.moved(card.origin()), if area.y < plate.height { class } else { button::PLAIN })
    });
    let is_slow = node.notes.iter().any(|note| matches!(note, Note::SlowDisk(_) | Note::SlowLink(_)));
    let badge = is_slow.then(|| fault::slow_badge(&node.full_name(), card.bounds));
    [card.lines.iter().cloned().fold(shape, Shape::text), name].into_iter().chain(slot).chain(badge).collect()
}
