//! The ruler: an axis of offsets for a layout's tapes, and the track of each.

use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::{Frame, Tape, TapeId};

use super::tape_key;
use crate::kit::log;
use crate::paint::path::Path;
use crate::paint::shape::{Shape, TextStyle, label, point, rect};
use crate::paint::text;
use crate::pictures::stage::layout::Layout;

/// From the ruler's bottom up to the baseline of its numbers.
const BASELINE_UP: f64 = 3.0;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    if frame.tapes.is_empty() {
        return Vec::new();
    }
    let mut shapes = tracks(frame, layout);
    shapes.extend(numbers(frame, layout));
    shapes
}

/// Keeps the shapes of several rulers apart.
fn key(frame: &Frame, layout: &Layout, name: &str) -> String {
    match &layout.tapes[..] {
        [row] if frame.tapes.len() > 1 => format!("{name}/{}", tape_key(&row.id)),
        _ => name.to_owned(),
    }
}

fn drawn_offsets(layout: &Layout) -> impl Iterator<Item = Offset> {
    let right = layout.content_width_px - if layout.bodies.is_empty() { 0.0 } else { layout.metrics.log_inset };
    let last_column = layout.offset_from_x(right).0;
    let starts_column = |offset: &Offset| layout.fold_at(*offset).is_none_or(|fold| fold.start == *offset);
    (layout.visible.start..layout.visible.end.min(last_column)).map(Offset).filter(starts_column)
}

fn tracks(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let (left, right) = (layout.metrics.tape_x, layout.log_window().right() - log::PADDING);
    let rows = layout.rows(frame).filter(|(_, row)| row.cell_bottom > row.cell_top && !layout.bodies.is_empty());
    let track = |id, top| {
        log::track(format!("track/{}", tape_key(id)), rect(left, top, right - left, layout.metrics.cell_height))
    };
    rows.map(|(tape, row)| track(&tape.id, row.cell_top)).collect()
}

/// Every offset has its number, or every second, fifth, tenth when they are too long for a column.
fn numbers(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let every = label_step(layout);
    let Some(row) = layout.tapes.first().filter(|row| row.flag_top > row.top) else { return Vec::new() };
    let baseline = row.flag_top - BASELINE_UP;
    // Where traffic flows, a record comes down to its slot through the place of its number.
    let is_free = |offset: &Offset| layout.flow.is_none() || row.has_ruler && *offset < frame.tapes[0].log_end;
    drawn_offsets(layout)
        .filter(is_free)
        .filter(|offset| offset.0.rem_euclid(every) == 0)
        .map(|offset| {
            let at = point(layout.x_from_offset(offset) + layout.metrics.cell_width / 2.0, baseline);
            log::offset(key(frame, layout, &format!("offset/{offset}")), at, number(offset, layout))
        })
        .collect()
}

/// A run of gaps has its range, if that fits.
fn number(offset: Offset, layout: &Layout) -> String {
    let range = layout.fold_at(offset).map(|fold| format!("{offset}–{}", fold.end.plus(-1)));
    range.filter(|range| text::width_px(range, TextStyle::Offset) < layout.metrics.pitch).unwrap_or(offset.to_string())
}

fn label_step(layout: &Layout) -> i64 {
    let widest = text::width_px(&layout.visible.end.to_string(), TextStyle::Offset) + 6.0;
    [1_u8, 2, 5, 10, 20, 50]
        .into_iter()
        .find(|step| f64::from(*step) * layout.metrics.pitch >= widest)
        .map_or(100, i64::from)
}

/// An arrow at each end of a log that continues out of view.
pub fn margin(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let hides_start =
        layout.x_from_offset(Offset(layout.visible.start)) - layout.metrics.tape_x + 0.01 < layout.scroll_px;
    let (left, right) = (layout.metrics.tape_x - layout.metrics.pick(11.0, 8.5), layout.log_window().right());
    let hides_end = |tape: &Tape| layout.border_x(tape.log_end) - layout.scroll_px > right + 1.0;
    let rows = || layout.rows(frame).filter(|(tape, _)| !tape.cells.is_empty());
    let earlier = rows().filter(|_| hides_start).map(|(_, row)| Path::at(left, row.middle()).glyph("l5 -5v10z"));
    let later = rows().filter(|(tape, _)| hides_end(tape));
    let later = later.map(|(_, row)| Path::at(right + 4.5, row.middle()).glyph("l-4 -5v10z"));
    let arrows: Path = earlier.chain(later).collect();
    let mut shape =
        Shape::new(key(frame, layout, "earlier"), point(0.0, 0.0), "ruler").fixed().path(arrows, "ruler-number");
    // Where traffic flows, nobody can scroll back to a copy that is far behind, and it would look empty.
    let is_awaiting = |tape: &Tape| {
        let mut records = frame.messages.iter().filter(|it| !it.records.is_empty());
        matches!(tape.id, TapeId::Broker(id) if records.any(|it| it.id.to == id.into()))
    };
    let is_hidden = |tape: &Tape| {
        layout.x_from_offset(tape.log_end) < layout.scroll_px + layout.metrics.tape_x + 1.0 && !is_awaiting(tape)
    };
    for (_, row) in layout.rows(frame).filter(|(tape, _)| layout.flow.is_some() && hides_start && is_hidden(tape)) {
        shape = shape.text(label(
            layout.metrics.tape_x + layout.metrics.pitch + 4.0,
            row.middle() + 4.0,
            "far behind".into(),
            "quiet",
        ));
    }
    vec![shape]
}
