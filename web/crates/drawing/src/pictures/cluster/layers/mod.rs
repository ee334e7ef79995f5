//! A frame and its layout as shapes. Moving records have the front plane to themselves, so they repaint nothing else.

mod backlogs;
mod bars;
mod cards;
mod records;
mod replicas;
mod subjects;
mod wires;

pub(super) use records::moving;
pub(super) use subjects::subject_bounds;

use kafka_lab_picture::cluster::ClusterState;

use super::layout::Layout;
use crate::paint::shape::{Plane, Shape};

/// Everything that doesn't move, back to front.
pub(super) fn still(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let layers = [
        cards::background,
        cards::nodes,
        wires::rails,
        wires::connections,
        backlogs::records,
        backlogs::trends,
        replicas::rows,
        bars::bars,
        wires::broken,
        cards::badges,
    ];
    let shapes = layers.into_iter().flat_map(|layer| layer(state, layout)).chain(subjects::highlights(state, layout));
    shapes.map(|shape| Shape { plane: Plane::Scrolled, ..shape }).collect()
}
