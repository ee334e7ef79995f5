//! The ruler: one axis of offsets for all tapes, and a faint column line at each.

use kafka_lab::frame::Frame;
use kafka_lab::ids::Offset;

use super::n;
use crate::drawing::stage::layout::Layout;
use crate::drawing::stage::shape::{Anchor, Line, Shape, TextStyle, point};
use crate::drawing::stage::text;

/// From the ruler's bottom up to the baseline of its numbers.
const BASELINE_UP: f64 = 3.0;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    if frame.tapes.is_empty() {
        return Vec::new();
    }
    let mut shapes = vec![columns(frame, layout)];
    shapes.extend(numbers(layout));
    shapes
}

fn drawn_offsets(layout: &Layout) -> impl Iterator<Item = Offset> {
    let right = layout.content_width_px - if layout.bodies.is_empty() { 0.0 } else { layout.metrics.lane };
    let last_column = layout.offset_from_x(right).0;
    (layout.visible.start..layout.visible.end.min(last_column)).map(Offset)
}

fn columns(frame: &Frame, layout: &Layout) -> Shape {
    let mut d = String::new();
    for (_, row) in layout.rows(frame) {
        let line = format!("{}V{}", n(row.cell_top), n(row.cell_bottom));
        d.extend(drawn_offsets(layout).map(|offset| format!("M{} {line}", n(layout.border_x(offset)))));
    }
    Shape::new("columns".to_owned(), point(0.0, 0.0), "ruler").path(d, "column-line")
}

/// Every offset has its number, or every second, fifth, tenth when they are too long for a column.
fn numbers(layout: &Layout) -> Vec<Shape> {
    let every = label_step(layout);
    let baseline = layout.ruler_y + layout.metrics.ruler - BASELINE_UP;
    drawn_offsets(layout)
        .filter(|offset| offset.0.rem_euclid(every) == 0)
        .map(|offset| {
            let at = point(layout.x_from_offset(offset) + layout.metrics.cell_width / 2.0, baseline);
            Shape::new(format!("offset/{offset}"), at, "ruler").text(Line {
                at: point(0.0, 0.0),
                anchor: Anchor::Middle,
                style: TextStyle::Small,
                class: "ruler-number",
                text: offset.to_string(),
            })
        })
        .collect()
}

fn label_step(layout: &Layout) -> i64 {
    let widest = text::width_px(&layout.visible.end.to_string(), TextStyle::Small) + 6.0;
    [1_u8, 2, 5, 10, 20, 50]
        .into_iter()
        .find(|step| f64::from(*step) * layout.metrics.pitch >= widest)
        .map_or(100, i64::from)
}

/// An arrow beside each log that continues to the left.
pub fn margin(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let rows = layout.rows(frame).filter(|(tape, _)| layout.scroll_px > 0.0 && !tape.cells.is_empty());
    let d: String =
        rows.map(|(_, row)| format!("M{} {}l5 -5v10z", n(layout.metrics.tape_x - 8.5), n(row.middle()))).collect();
    vec![Shape::new("earlier".to_owned(), point(0.0, 0.0), "ruler").fixed().path(d, "ruler-number")]
}
