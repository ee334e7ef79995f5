//! A highlight around whatever a lesson's step is about.

use kafka_lab_picture::cluster::{ClusterState, Entity};

use crate::paint::shape::{Bounds, Point, Shape};
use crate::pictures::cluster::layout::{Layout, grow};

/// A partition has a box on each broker with a replica of it.
pub(crate) fn subject_bounds(state: &ClusterState, layout: &Layout) -> Vec<Bounds> {
    let is_subject = |entity| state.lesson.as_ref().is_some_and(|lesson| lesson.subjects.contains(&entity));
    let mut all = Vec::new();
    for card in &layout.cards {
        all.extend(is_subject(card.entity).then(|| grow(card.bounds, 3.0)));
        let tiles = card.tiles.iter().filter(|tile| is_subject(Entity::Partition(tile.partition)));
        all.extend(tiles.map(|tile| {
            Bounds { x: tile.bounds.x - 4.0, width: tile.bounds.width + 5.0, ..tile.bounds }.moved(card.origin())
        }));
    }
    all
}

pub(super) fn highlights(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let Some(lesson) = &state.lesson else { return Vec::new() };
    let shape = Shape::new("subject".into(), Point::default(), "is-subject");
    if lesson.subjects.is_empty() {
        return vec![shape.rect(layout.bounds, 0.0, "cv-whole")];
    }
    vec![
        subject_bounds(state, layout).into_iter().fold(shape, |shape, bounds| shape.rect(bounds, 12.0, "subject-glow")),
    ]
}
