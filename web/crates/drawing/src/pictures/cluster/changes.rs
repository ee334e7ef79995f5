//! What a new picture asks of the view: whether to glide to it, and where to scroll.

use kafka_lab_picture::cluster::{ClusterState, Entity, Health, Node, Tone};

use super::layout::Layout;
use crate::paint::shape::{Bounds, Role, Shape};

/// Whether a machine, a replica or a badge has come, gone or moved, or a wire has other ends.
pub(super) fn is_rearranged([old, new]: [(&Layout, &[Shape]); 2]) -> bool {
    let [before, after] = [old.0, new.0].map(|layout| {
        let tiles = layout.cards.iter().flat_map(|card| &card.tiles).map(|tile| tile.bounds);
        let pins = layout.placed_pins().filter(|(pin, _)| pin.id.is_some()).map(|(_, bounds)| bounds);
        layout.cards.iter().map(|card| card.bounds).chain(tiles).chain(pins)
    });
    let [old, new] = [old.1, new.1].map(|all| Vec::from_iter(all.iter().filter(|it| it.role == Role::Wire)));
    let has_other_ports = |wire: &&Shape| old.iter().any(|it| it.key == wire.key && it.inks[1..] != wire.inks[1..]);
    before.ne(after) || old != new && new.iter().any(has_other_ports)
}

/// For a partition, the first broker that has it.
pub(super) fn bounds_of(entity: Entity, layout: &Layout) -> Option<Bounds> {
    match entity {
        Entity::Partition(id) => layout.cards.iter().find(|card| card.tile(id).is_some()).map(|card| card.bounds),
        _ => layout.card(entity).map(|card| card.bounds),
    }
}

/// A machine that has just come, or else a badge.
pub(super) fn arrival(old: &Layout, new: &Layout) -> Option<Bounds> {
    let card = new.cards.iter().find(|card| old.card(card.entity).is_none());
    let mut pins =
        new.placed_pins().filter(|(pin, _)| old.pins.iter().all(|it| (it.id, it.host) != (pin.id, pin.host)));
    card.map(|card| card.bounds).or_else(|| pins.next().map(|(_, bounds)| bounds))
}

/// The machine that is worst off, among those that are worse off than before.
pub(super) fn trouble(old: Option<&ClusterState>, new: &ClusterState) -> Option<Entity> {
    let before = |entity| Some(severity(old?.nodes().find(|it| it.entity == entity)?, old?));
    let worse = new.nodes().filter(|node| severity(node, new) > before(node.entity).unwrap_or(0));
    worse.max_by_key(|node| severity(node, new)).map(|node| node.entity)
}

fn severity(node: &Node, state: &ClusterState) -> u8 {
    let has = |tone| node.notes.iter().any(|note| note.tone() == tone);
    let lags = state.clients().any(|it| it.node.entity == node.entity && !it.backlog.delayed.is_empty());
    match () {
        () if node.health != Health::Up => 3,
        () if has(Tone::Danger) => 2,
        () => u8::from(has(Tone::Warning) || lags),
    }
}
