//! Marks: a bar that touches a log, and a tag that carries a name.

use crate::paint::shape::{Bounds, Shape, TextStyle, label, rect};
use crate::paint::text::width_px;

pub(crate) const TAG_HEIGHT: f64 = 19.0;

/// The area of a tag with its top left corner here.
pub(crate) fn tag_area(x: f64, y: f64, text: &str) -> Bounds {
    rect(x, y, (width_px(text, TextStyle::SmallBold) + 16.0).ceil(), TAG_HEIGHT)
}

/// Adds a tag in the shape's tone.
pub(crate) fn tag(shape: Shape, area: Bounds, text: String) -> Shape {
    let line = label(area.center().x, area.y + 13.5, text, "tag-text");
    shape.rect(area, 4.0, "tag").text(line.styled(TextStyle::SmallBold).centred())
}

/// Adds a bar at the shape's own x.
pub(crate) fn bar(shape: Shape, top: f64, bottom: f64) -> Shape {
    shape.rect(rect(-1.5, top, 3.0, bottom - top), 1.5, "tone-fill mark-bar")
}

/// Adds a bar that is `value / max` full.
pub fn meter(shape: Shape, track: Bounds, (value, max): (i64, i64), class: &'static str) -> Shape {
    let width = track.width * (value as f64 / max.max(1) as f64).clamp(0.0, 1.0);
    shape.rect(track, track.height / 2.0, "cv-track").rect(Bounds { width, ..track }, track.height / 2.0, class)
}

/// Adds a check that requests have to pass, centred on the shape's place. One that is switched off is hollow.
pub(crate) fn wall(shape: Shape, height: f64, is_on: bool) -> Shape {
    shape.rect(rect(-4.5, -height / 2.0, 9.0, height), 4.5, if is_on { "tone-fill" } else { "tone-line verdict-path" })
}
