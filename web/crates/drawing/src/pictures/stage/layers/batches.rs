//! Batches: a thin bracket above the cells that were written together. Segment borders: a line with a file name.

use kafka_lab_picture::frame::{Frame, Tape, TapeId};

use super::tape_key;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Shape, label, point};
use crate::paint::subject::Subject;
use crate::pictures::stage::labels;
use crate::pictures::stage::layout::{Layout, SizeClass, TapeRow};

/// How far the bracket stands above the cells.
const LIFT: f64 = 5.0;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (tape, row) in layout.rows(frame) {
        shapes.extend(brackets(tape, row, layout));
        shapes.extend(borders(tape, row, layout));
    }
    shapes
}

fn brackets(tape: &Tape, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let seen = tape.batches.iter().filter(|batch| layout.shows(batch.base) || layout.shows(batch.last));
    seen.map(|batch| {
        let left = layout.x_from_offset(batch.base);
        let width = layout.x_from_offset(batch.last) + layout.metrics.cell_width - left;
        let key = format!("batch/{}/{}", tape_key(&tape.id), batch.base);
        let inner = width - 2.0;
        Shape::new(key, point(left + 1.0, row.cell_top), "batch")
            .path(Path::at(0.0, -2.0).vertical_to(-LIFT).horizontal_to(inner).vertical_to(-2.0), "batch-bracket")
            .target(
                Subject::Batch { tape: tape.id.clone(), base: batch.base },
                labels::batch(&tape.id, batch),
                Bounds { x: 0.0, y: -24.0, width: inner, height: 24.0 },
            )
    })
    .collect()
}

/// Where a segment file begins, and what it is called. The first one begins the log, which is no border in a world.
fn borders(tape: &Tape, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let is_file = matches!(tape.id, TapeId::File(_));
    // Where replicas are shown, flags stand above the tapes, and on a phone the tapes' names.
    let has_room = matches!(tape.id, TapeId::Partition(_)) && layout.size != SizeClass::Phone;
    let is_named = is_file || has_room && tape.segments.len() > 1;
    let seen = tape.segments.iter().enumerate().filter(|(_, segment)| layout.shows(segment.base));
    seen.filter(|(index, _)| *index > 0 || is_named)
        .map(|(index, segment)| {
            let at = point(layout.border_x(segment.base), row.cell_top);
            let key = format!("segment/{}/{}", tape_key(&tape.id), segment.base);
            let down = row.clean_top - row.cell_top;
            let mut shape = Shape::new(key, at, "segment");
            if index > 0 || is_file {
                let up = if is_named && !is_file { NAME_LIFT } else { layout.metrics.flag_row };
                shape = shape.path(Path::at(0.0, -up).vertical_to(down), "segment-border");
            }
            if !is_file {
                let name = format!("segment {} on {}", short_name(&segment.file_name), labels::tape(&tape.id));
                let area = Bounds { x: -12.0, y: -24.0, width: 24.0, height: 24.0 };
                shape = shape.target(Subject::Segment { tape: tape.id.clone(), base: segment.base }, name, area);
            }
            if !is_named || !is_file && at.x + NAME_PX > layout.content_width_px - layout.metrics.log_inset {
                return shape;
            }
            shape.text(label(
                5.0,
                -9.0,
                if is_file { segment.file_name.clone() } else { short_name(&segment.file_name) },
                "quiet",
            ))
        })
        .collect()
}

/// The room that a shortened file name needs.
const NAME_PX: f64 = 72.0;
/// How far a border reaches up beside the name of its file.
const NAME_LIFT: f64 = 18.0;

/// The end of the name, which tells one file of a log from another: "\u{2026}0009.log".
fn short_name(file_name: &str) -> String {
    const KEPT: usize = "0009.log".len();
    let end = file_name.len().checked_sub(KEPT).and_then(|from| file_name.get(from..));
    end.map_or_else(|| file_name.to_owned(), |end| format!("\u{2026}{end}"))
}
