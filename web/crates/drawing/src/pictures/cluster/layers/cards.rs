//! The boxes of zones and nodes, with their text and countdowns.

use kafka_lab_view::cluster::{ClusterState, Entity, Health, Node, Note};

use crate::kit::body;
use crate::paint::shape::{Point, Shape};
use crate::pictures::cluster::layout::{Card, Layout, rect};

pub(super) fn background(_: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let shape = Shape::new("background".into(), Point::default(), "cv-background");
    let shape = layout.zones.iter().fold(shape, |shape, zone| shape.rect(*zone, 9.0, "cv-zone"));
    vec![layout.heading.iter().cloned().fold(shape, Shape::text)]
}

pub(super) fn nodes(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    state.nodes().filter_map(|node| Some(node_shape(node, layout.card(node.entity)?))).collect()
}

fn node_shape(node: &Node, card: &Card) -> Shape {
    let class = match node.health {
        Health::Up if matches!(node.entity, Entity::Group(_)) && node.notes.contains(&Note::Rebalancing) => {
            "cv-group cv-rebalancing"
        }
        Health::Up if node.notes.contains(&Note::Standby) => "cv-standby",
        Health::Up if matches!(node.entity, Entity::Broker(_)) && node.notes.contains(&Note::Fenced) => "cv-fenced",
        health => body::class(node.entity, health),
    };
    let mut shape = body::outline(node.full_name(), card.bounds, class, Some(node.entity));
    if let Some(session) = node.session {
        let left = card.lines.first().map_or(body::PADDING, |name| name.at.x);
        let track = rect(left, card.button.height - 5.0, card.bounds.width - left - body::PADDING, 4.0);
        shape = body::meter(shape, track, (session.remaining_ms, session.timeout_ms), "cv-warning");
    }
    card.lines.iter().cloned().fold(shape, Shape::text)
}
