//! The buttons that lie over the picture, as plain data.

use kafka_lab_picture::cluster::{ClusterState, Entity, ReplicaRole, Target, zone_label};

use super::layout::Layout;
use crate::host::Button;
use crate::paint::shape::{Bounds, grow};

/// In reading order.
pub(super) fn buttons(state: &ClusterState, layout: &Layout) -> Vec<Button> {
    let replicas = state.brokers.iter().flat_map(|broker| &broker.replicas);
    let leaders = replicas.filter(|row| row.role == ReplicaRole::Leader);
    let mut reachable: Vec<_> = leaders.map(|row| Entity::Partition(row.partition)).collect();
    let mut buttons = Vec::new();
    for card in &layout.cards {
        let Some(node) = state.nodes().find(|node| node.entity == card.entity) else { continue };
        let mut add = |entity, name, status, bounds: Bounds, is_primary: bool| {
            let is_first = !is_primary && !reachable.contains(&entity);
            reachable.extend(is_first.then_some(entity));
            let (bounds, is_tab_stop) = (bounds.moved(card.origin()), is_primary || is_first);
            let button = Button::new(Some(Target::Entity(entity)), name, bounds);
            buttons.push(Button { machine: Some(card.entity), status, is_tab_stop, ..button });
        };
        add(node.entity, node.full_name(), node.status(), card.button_beside_pins(), true);
        let Some(broker) = state.brokers.iter().find(|broker| broker.node.entity == card.entity) else { continue };
        if let Some((zone, bounds)) = broker.zone.zip(card.zone_button) {
            let brokers = state.brokers.iter().filter(|other| other.zone == broker.zone);
            let names: Vec<_> = brokers.map(|other| other.node.name.as_str()).collect();
            add(Entity::Zone(zone), zone_label(zone), names.join(", "), bounds, false);
        }
        for (row, tile) in broker.replicas.iter().zip(&card.tiles) {
            let leads = row.role == ReplicaRole::Leader;
            add(Entity::Partition(row.partition), state.label(row.full_name()), row.status(node), tile.bounds, leads);
        }
    }
    buttons.extend(layout.placed_pins().filter_map(|(pin, bounds)| {
        let entity = pin.host.or(state.brokers.first().map(|broker| broker.node.entity))?;
        let button = Button::new(Some(Target::Entity(entity)), pin.badge.text.clone(), grow(bounds, 1.0));
        Some(Button { machine: Some(entity), pin: Some(pin.id?), ..button })
    }));
    buttons
}
