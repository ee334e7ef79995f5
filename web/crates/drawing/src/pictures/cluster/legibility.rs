//! The check that tests apply to a cluster's picture.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_picture::cluster::{ClusterFrame, Entity};

use super::buttons::buttons;
use super::layers;
use super::layout::{Layout, Pin, grow};
use crate::paint::shape::{Bounds, Shape, collisions};

pub(super) fn contains(outer: Bounds, inner: Bounds) -> bool {
    let outer = grow(outer, 0.01);
    outer.x <= inner.x && outer.y <= inner.y && inner.right() <= outer.right() && inner.bottom() <= outer.bottom()
}

fn assert_apart(things: &[(&str, Bounds)], picture: Bounds) {
    assert_eq!(things.iter().find(|(_, bounds)| !contains(picture, *bounds)), None, "clipped in {picture:?}");
    assert_eq!(collisions(things), [""; 0], "in {picture:?}");
}

/// What a lesson draws in a box of this size, without the records that are on their way.
#[must_use]
pub fn lesson_picture(frame: &ClusterFrame, size: (f64, f64)) -> Vec<Shape> {
    layers::still(&frame.state, &Layout::with_pins(&frame.state, size, true, &[]))
}

/// # Panics
/// At one of these sizes, texts or buttons collide, or leave their boxes.
pub fn assert_legible_at(frame: &ClusterFrame, pins: &[Pin], sizes: &[(f64, f64)]) {
    sizes.iter().for_each(|size| assert_legible(frame, &Layout::with_pins(&frame.state, *size, false, pins)));
}

/// Each topic that is drawn in a box of this size, with the fewest records that one of its replicas has room for. It is
/// empty if the picture is higher than the box.
#[must_use]
pub fn records_in_view(frame: &ClusterFrame, pins: &[Pin], size: (f64, f64)) -> BTreeMap<String, i64> {
    let (layout, mut topics) = (Layout::with_pins(&frame.state, size, false, pins), BTreeMap::new());
    for broker in frame.state.brokers.iter().filter(|_| layout.bounds.height <= size.1) {
        for row in &broker.replicas {
            let tile = layout.card(broker.node.entity).and_then(|card| card.tile(row.partition));
            let records = tile.map_or(0, |tile| tile.window.end - tile.window.start);
            let fewest = topics.entry(row.partition.topic.as_str().to_owned()).or_insert(records);
            *fewest = records.min(*fewest);
        }
    }
    topics
}

/// # Panics
/// A lesson's picture isn't legible or is higher than its box, it has lost a machine, or it has folded something that
/// the stop is about.
pub fn assert_whole(frame: &ClusterFrame, size: (f64, f64), place: &str) {
    let (state, layout) = (&frame.state, Layout::with_pins(&frame.state, size, true, &[]));
    assert!(layout.bounds.height <= size.1, "{place} is {} px high in {size:?}", layout.bounds.height);
    assert_legible(frame, &layout);
    assert!(state.nodes().all(|node| layout.card(node.entity).is_some()), "{place} in {size:?}");
    let is_about = |entity, name: &str| state.lesson.as_ref().is_some_and(|lesson| lesson.is_about(entity, name));
    for broker in &state.brokers {
        for row in &broker.replicas {
            let tile = layout.card(broker.node.entity).and_then(|card| card.tile(row.partition));
            let is_needed = is_about(broker.node.entity, &broker.node.name)
                || is_about(Entity::Partition(row.partition), &row.partition.to_string());
            let has_records = tile.is_some_and(|tile| tile.window.end - tile.window.start >= 4);
            assert!(!is_needed || has_records, "{place} folds {} in {size:?}", row.partition);
        }
    }
}

fn assert_legible(frame: &ClusterFrame, layout: &Layout) {
    let width = layout.bounds.width;
    let shapes = layers::still(&frame.state, layout);
    assert_eq!(shapes.iter().map(|shape| &shape.key).collect::<BTreeSet<_>>().len(), shapes.len());
    assert_apart(&shapes.iter().flat_map(Shape::text_bounds).collect::<Vec<_>>(), layout.bounds);
    for card in &layout.cards {
        for (text, bounds) in shapes.iter().filter(|shape| shape.at == card.origin()).flat_map(Shape::text_bounds) {
            assert!(contains(card.bounds, bounds), "{text} leaves its box at {width}");
        }
    }
    let buttons = buttons(&frame.state, layout);
    assert_apart(&buttons.iter().map(|at| (at.name.as_str(), at.bounds)).collect::<Vec<_>>(), layout.bounds);
    assert!(buttons.iter().all(|button| button.bounds.width >= 24.0 && button.bounds.height >= 24.0));
    let buttons = Vec::from_iter(buttons.iter().filter(|at| at.pin.is_none()));
    let mut stops: Vec<Entity> = buttons.iter().filter(|at| at.is_tab_stop).filter_map(|at| at.entity()).collect();
    stops.sort();
    assert_eq!(stops, Vec::from_iter(buttons.iter().filter_map(|at| at.entity()).collect::<BTreeSet<_>>()));
}
