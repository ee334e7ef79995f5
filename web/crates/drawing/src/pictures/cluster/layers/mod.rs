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
pub(super) use wires::WIRE_PREFIX;

use kafka_lab_view::cluster::ClusterState;

use super::layout::Layout;
use crate::paint::element::number;
use crate::paint::shape::{Plane, Point, Shape};

/// Everything that doesn't move, back to front.
pub(super) fn still(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let layers = [
        cards::background,
        cards::nodes,
        wires::connections,
        backlogs::records,
        backlogs::trends,
        wires::rails,
        replicas::rows,
        bars::bars,
        wires::broken,
        cards::badges,
    ];
    let shapes = layers.into_iter().flat_map(|layer| layer(state, layout)).chain(subjects::highlights(state, layout));
    shapes.map(|shape| Shape { plane: Plane::Scrolled, ..shape }).collect()
}

/// A point in a path.
fn xy(at: Point) -> String {
    format!("{} {}", number(at.x), number(at.y))
}

fn cross(centre: Point, radius: u8) -> String {
    let size = 2 * radius;
    format!("M{}m-{radius} -{radius}l{size} {size}m0 -{size}l-{size} {size}", xy(centre))
}
