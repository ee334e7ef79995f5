//! A log: the track that its records lie on, the offsets above it, and the marks on it.

use std::ops::Range;

use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Role, Shape, TextStyle, grow, label, point, rect};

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

/// Adds the bar at a small log's high watermark, between these heights.
pub(crate) fn high_watermark(shape: Shape, x: f64, heights: Range<f64>) -> Shape {
    shape.rect(bar(x, &heights), 1.0, "high-watermark-fill")
}

/// The same for its last stable offset.
pub(crate) fn last_stable(shape: Shape, x: f64, heights: Range<f64>) -> Shape {
    shape.rect(bar(x, &heights), 1.0, "cv-marker")
}

fn bar(x: f64, heights: &Range<f64>) -> Bounds {
    rect(x - 1.25, heights.start, 2.5, heights.end - heights.start)
}

/// Adds a chevron at the start of a row, beyond which the log goes on.
pub(crate) fn older(shape: Shape, at: Point) -> Shape {
    shape.path(Path::at(at.x, at.y - 4.0).glyph("l-3 4l3 4"), "cv-older")
}
