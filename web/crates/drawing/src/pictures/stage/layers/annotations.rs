//! What a step draws on a log: spans, regions, cuts, stamps, rings and the ghosts of removed records.

use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::picture::{Annotation, Tone};
use kafka_lab_picture::frame::{CellKind, CellState, Frame, Tape};

use super::marks;
use super::tape_key;
use crate::kit::key_fill;
use crate::kit::record::{self, tone_class};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Role, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::{elide, width_px};
use crate::pictures::stage::layout::{Layout, TapeRow};
use crate::pictures::stage::naming::Naming;

const STAMP_LINE: f64 = 13.0;

fn label_row_px(layout: &Layout) -> f64 {
    layout.metrics.pick(26.0, 20.0)
}

/// For the arrows from replaced records, and their label.
fn arrow_row_px(layout: &Layout) -> f64 {
    layout.metrics.pick(48.0, 36.0)
}

/// An annotation with a label under the log.
struct Labelled<'a> {
    annotation: &'a Annotation,
    tone: Tone,
    left: f64,
    right: f64,
    text: String,
    text_x: f64,
    /// The annotation together with its label, below the top of the first row.
    area: Bounds,
}

/// Puts each label in view, and in the first row where it touches no other.
fn labelled<'a>(frame: &'a Frame, tape: &'a Tape, layout: &Layout) -> Vec<Labelled<'a>> {
    let window = grow(layout.log_window().moved(point(layout.scroll_px, 0.0)), -2.0);
    let mut placed: Vec<Labelled<'a>> = Vec::new();
    let mark = point(layout.border_x(tape.high_watermark) - 1.0, 0.0);
    let tag = marks::has_tag(frame, tape, layout).then(|| marks::tag(tape, 0.0, layout).1.moved(mark));
    for annotation in frame.picture.annotations_of(&tape.id) {
        let (left, right, text, tone) = match annotation {
            Annotation::Span { offsets, label, tone } | Annotation::Region { offsets, label, tone }
                if !offsets.is_empty() =>
            {
                (layout.border_x(offsets.start) + 1.0, layout.border_x(offsets.end) - 1.0, label, *tone)
            }
            Annotation::Cut { at, label, tone } => (layout.border_x(*at), layout.border_x(*at), label, *tone),
            _ => continue,
        };
        if right < window.x || left > window.right() {
            continue;
        }
        let text = elide(&Naming::of(frame).resolve(text), TextStyle::Small, window.width - 4.0);
        let width = width_px(&text, TextStyle::Small);
        let middle = f64::midpoint(left.max(window.x), right.min(window.right()));
        // A label that is too wide sticks out on the right, away from the annotations before it.
        let start = if left < right { left + 6.0 } else { f64::MIN };
        let text_x = (middle - width / 2.0).max(start).min(window.right() - width).max(window.x + 2.0);
        let x = left.min(text_x - 2.0);
        let mut area = rect(x, 0.0, right.max(text_x + width + 2.0) - x, label_row_px(layout));
        // In a compact picture, a bracket fits between the records and the tag, so only its label has to make way.
        let is_span = matches!(annotation, Annotation::Span { .. }) && layout.metrics.detail.is_some();
        let beside_tag = tag.filter(|tag| is_span && tag.overlaps(area)).map(|tag| tag.right() + 5.0);
        let beside_tag = beside_tag.filter(|x| *x < right + 24.0 && x + width <= window.right());
        let (text_x, tag) = beside_tag.map_or((text_x, tag), |x| (x, None));
        area = area.union(Bounds { x: text_x - 2.0, width: width + 4.0, ..area });
        while placed.iter().map(|other| other.area).chain(tag).any(|other| other.overlaps(area)) {
            area.y += layout.metrics.pick(26.0, 25.0);
        }
        placed.push(Labelled { annotation, tone, left, right, text, text_x, area });
    }
    placed
}

/// The height of the stamps directly under the cells.
pub(in crate::pictures::stage) fn stamps_px(frame: &Frame, tape: &Tape) -> f64 {
    let heights = frame.picture.annotations_of(&tape.id).map(|annotation| match annotation {
        Annotation::Stamp { lines, .. } => lines.len() as f64 * STAMP_LINE + 4.0,
        _ => 0.0,
    });
    heights.fold(0.0, f64::max)
}

/// The height of the labels under everything else.
pub(in crate::pictures::stage) fn labels_px(frame: &Frame, tape: &Tape, layout: &Layout) -> f64 {
    let least = if layout.flow.as_ref().is_some_and(|flow| flow.has_label_row) { label_row_px(layout) } else { 0.0 };
    labelled(frame, tape, layout).iter().map(|placed| placed.area.bottom()).fold(least, f64::max)
}

/// The height of the ghosts and arrows above the labels.
pub(in crate::pictures::stage) fn ghosts_px(frame: &Frame, tape: &Tape, layout: &Layout) -> f64 {
    if layout.flow.is_some() {
        return 0.0;
    }
    let heights = frame.picture.annotations_of(&tape.id).map(|annotation| match annotation {
        Annotation::Replacement { .. } => arrow_row_px(layout),
        Annotation::Ghost { at, record } => {
            let note = if record.note.is_empty() { 0.0 } else { STAMP_LINE + 2.0 };
            note + if is_taken(tape, *at) { layout.metrics.cell_height + 6.0 } else { 0.0 }
        }
        // A bracket keeps clear of the readers' words.
        Annotation::Span { .. } if !tape.marks.is_empty() => layout.metrics.pick(0.0, 4.0),
        _ => 0.0,
    });
    heights.fold(0.0, f64::max)
}

fn is_taken(tape: &Tape, at: Offset) -> bool {
    tape.cells.iter().any(|cell| cell.offset == at && cell.kind != CellKind::Gap && cell.state != CellState::Lost)
}

/// The offsets of a log's ghosts.
pub(in crate::pictures::stage) fn ghosts<'a>(frame: &'a Frame, tape: &'a Tape) -> impl Iterator<Item = Offset> {
    frame.picture.annotations_of(&tape.id).filter_map(|annotation| match annotation {
        Annotation::Ghost { at, .. } => Some(*at),
        _ => None,
    })
}

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (tape, row) in layout.rows(frame) {
        let top = row.notes_top + ghosts_px(frame, tape, layout) - row.cell_top;
        for (index, placed) in labelled(frame, tape, layout).into_iter().filter(|_| row.has_details).enumerate() {
            let key = format!("annotation/{}/{index}", tape_key(&tape.id));
            let shape = Shape::new(key, point(placed.left, row.cell_top), tone_class(placed.tone));
            let (y, width) = (top + placed.area.y, placed.right - placed.left);
            let shape = match placed.annotation {
                Annotation::Region { .. } if width_px(&placed.text, TextStyle::Small) + 4.0 > width => {
                    shape.rect(rect(0.0, -4.0, width, y + 9.0), 9.0, "tone-region")
                }
                Annotation::Region { .. } => shape.rect(
                    rect(0.0, -4.0, width, y + label_row_px(layout) + layout.metrics.pick(3.0, 4.0)),
                    9.0,
                    "tone-region",
                ),
                Annotation::Cut { .. } => {
                    shape.with_role(Role::Cursor).path(Path::at(0.0, -4.0).vertical_to(y + 8.0), "tone-bar")
                }
                _ => {
                    let (top, bottom) = layout.metrics.pick((y + 2.0, y + 7.0), (y - 2.0, y + 1.0));
                    let bracket = Path::at(1.0, top).vertical_to(bottom).horizontal_to(width - 1.0).vertical_to(top);
                    shape.path(bracket, "tone-line")
                }
            };
            shapes.push(shape.text(label(
                placed.text_x - placed.left,
                y + layout.metrics.pick(19.5, 15.5),
                placed.text,
                "tone-text haloed",
            )));
        }
        shapes.extend(replacements(frame, tape, row, layout));
        for shape in frame.picture.annotations_of(&tape.id).filter_map(|one| on_cell(one, tape, row, layout)) {
            shapes.retain(|other| other.key != shape.key);
            shapes.push(shape);
        }
    }
    shapes
}

/// An arrow in the key's colour from each removed record to its replacement. The latest says what they mean.
fn replacements(frame: &Frame, tape: &Tape, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let (mut shapes, mut middle) = (Vec::new(), None);
    for annotation in frame.picture.annotations_of(&tape.id) {
        let Annotation::Replacement { old, new, key } = annotation else { continue };
        let [from, to] = [old, new].map(|offset| layout.cell_bounds(row, *offset).center().x);
        let (width, depth) = (
            to - from,
            (18.0 + (to - from) / 10.0).min(arrow_row_px(layout) * 5.0 / 6.0 - layout.metrics.pick(0.0, 10.0)),
        );
        let arrow = Path::at(0.0, 0.0).cubic_to([point(0.0, depth), point(width - 4.0, depth), point(width, 0.0)]);
        let shape =
            Shape::new(format!("replacement/{}/{old}", tape_key(&tape.id)), point(from, row.notes_top + 3.0), "");
        shapes.push(shape.path(arrow.glyph("m-6 5l6 -5l3 7"), key_fill::hue_in(&layout.key_colours, Some(key)).arrow));
        middle = Some(from + width / 2.0);
    }
    // The cleaner's own line would cross the label.
    for annotation in frame.picture.annotations_of(&tape.id) {
        if let Annotation::Cut { at, .. } = annotation {
            let cut = layout.border_x(*at);
            middle = middle.map(|x| if (x - cut).abs() < 40.0 { cut + 40.0 } else { x });
        }
    }
    let text = label(0.0, 0.0, "replaced by".to_owned(), "haloed").styled(TextStyle::SmallBold).centred();
    let key = format!("replacement/{}", tape_key(&tape.id));
    shapes.extend(middle.map(|x| {
        Shape::new(key, point(x, row.notes_top + arrow_row_px(layout) - layout.metrics.pick(3.0, 6.0)), "").text(text)
    }));
    shapes
}

fn on_cell(annotation: &Annotation, tape: &Tape, row: &TapeRow, layout: &Layout) -> Option<Shape> {
    let (Annotation::Stamp { at, .. } | Annotation::Ring { at, .. } | Annotation::Ghost { at, .. }) = annotation else {
        return None;
    };
    let cell = layout.shows(*at).then(|| layout.cell_bounds(row, *at))?;
    let key = |kind: &str| format!("{kind}/{}/{at}", tape_key(&tape.id));
    Some(match annotation {
        Annotation::Stamp { lines, tone, .. } => {
            let shape = Shape::new(key("stamp"), point(cell.center().x, cell.bottom()), tone_class(*tone));
            lines.iter().zip(1_u32..).fold(shape, |shape, (text, line)| {
                let text = elide(text, TextStyle::Small, layout.metrics.pitch);
                shape.text(label(0.0, f64::from(line) * STAMP_LINE + 1.0, text, "tone-text").centred())
            })
        }
        Annotation::Ring { tone, .. } => Shape::new(key("ring"), point(cell.x, cell.y), tone_class(*tone)).rect(
            rect(0.0, 0.0, cell.width, cell.height),
            record::RADIUS,
            "tone-bar",
        ),
        // Where traffic flows, a log has no row for it.
        Annotation::Ghost { .. } if layout.flow.is_some() && is_taken(tape, *at) => return None,
        Annotation::Ghost { record, .. } => {
            let y = if is_taken(tape, *at) { row.notes_top + 4.0 } else { cell.y };
            let mut shape =
                record::parcel(&layout.key_colours, key("ghost"), point(cell.x, y), record, layout.metrics.cell());
            // Epochs and readers are directly under the cells, so the note goes below them.
            if let Some(note) = shape.lines_mut().last().filter(|_| !record.note.is_empty()) {
                note.at.y = note.at.y.max(row.notes_top + 12.0 - y);
                // Under a narrow cell, it would reach across a bar at its left.
                note.at.x = layout.metrics.pick(note.at.x, note.at.x.max(width_px(&note.text, note.style) / 2.0 + 2.0));
            }
            shape
        }
        _ => return None,
    })
}
