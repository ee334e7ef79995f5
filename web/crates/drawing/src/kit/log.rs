//! A log: the track that its records lie on, and the offsets above it.

use crate::paint::shape::{Bounds, Point, Role, Shape, TextStyle, grow, label, point};

/// Between the records and the track's edge.
pub(crate) const PADDING: f64 = 4.0;

/// `records` is the area that records can take.
pub(crate) fn track(key: String, records: Bounds) -> Shape {
    let area = grow(Bounds { x: 0.0, y: 0.0, ..records }, PADDING);
    Shape::new(key, point(records.x, records.y), "log").with_role(Role::Track).behind().rect(area, 9.0, "log-track")
}

/// `at` is the middle of its baseline.
pub(crate) fn offset(key: String, at: Point, text: String) -> Shape {
    Shape::new(key, at, "ruler").text(label(0.0, 0.0, text, "ruler-number").styled(TextStyle::Offset).centred())
}

/// Adds a track for small records.
pub(crate) fn narrow_track(shape: Shape, records: Bounds) -> Shape {
    slot(shape, grow(records, PADDING / 2.0))
}

/// Adds a track that is no larger than its records, where rows lie close together.
pub fn slot(shape: Shape, records: Bounds) -> Shape {
    shape.rect(records, 5.0, "log-track")
}
