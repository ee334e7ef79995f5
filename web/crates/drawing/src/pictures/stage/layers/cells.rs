//! Cells: one an offset. The kind is told by shape, the key by colour and text, the state by filling.

use std::ops::Range;

use kafka_lab_model::ids::{Offset, PartitionId, TopicName};
use kafka_lab_picture::frame::picture::Annotation;
use kafka_lab_picture::frame::{Cell, CellKind, CellState, Frame, Health, ReplicaRole, Tape, TapeId};

use super::{annotations, tape_key};
use crate::kit::record::{self, Face, RADIUS, Record, State};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Role, Shape, TextStyle, label, point};
use crate::paint::subject::Subject;
use crate::paint::text;
use crate::pictures::stage::labels;
use crate::pictures::stage::layout::{Layout, TapeRow};

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (tape, row) in layout.rows(frame) {
        let seen = tape.cells.iter().filter(|cell| layout.shows(cell.offset));
        // A ghost says which record was lost.
        let has_ghost = |cell: &Cell| annotations::ghosts(frame, tape).any(|offset| offset == cell.offset);
        let seen = seen.filter(|cell| cell.state != CellState::Lost || !has_ghost(cell));
        shapes.extend(seen.filter_map(|cell| match layout.fold_at(cell.offset) {
            Some(fold) => (fold.start == cell.offset).then(|| folded_gaps(tape, fold, row, layout)),
            None if is_known_by_value(frame, tape, cell, layout) => Some(draw_value(tape, cell, row, layout)),
            None => Some(draw(tape, cell, row, layout)),
        }));
        // Where a file's log begins is not known.
        let is_known = tape.role != ReplicaRole::None;
        if is_known && tape.log_start > Offset::ZERO && layout.shows(tape.log_start) {
            shapes.push(torn_edge(tape, row, layout));
        }
    }
    shapes
}

/// A small record has one line. If a verdict tells it from others by its value, that is the one to show.
fn is_known_by_value(frame: &Frame, tape: &Tape, cell: &Cell, layout: &Layout) -> bool {
    let is_ringed = |it: &Annotation| matches!(it, Annotation::Ring { at, .. } if *at == cell.offset);
    let is_told = |value: &String| frame.picture.verdicts.iter().any(|verdict| verdict.headline.contains(value));
    layout.metrics.cell_height < record::TWO_LINES
        && cell.kind == CellKind::Record
        && cell.value.as_ref().is_some_and(is_told)
        && frame.picture.annotations_of(&tape.id).any(is_ringed)
}

fn draw_value(tape: &Tape, cell: &Cell, row: &TapeRow, layout: &Layout) -> Shape {
    let mut shape = draw(tape, cell, row, layout);
    let value =
        text::elide(cell.value.as_deref().unwrap_or_default(), TextStyle::Small, layout.metrics.cell_width - 2.0);
    shape
        .lines_mut()
        .filter(|line| Some(&line.text) == cell.key.as_ref())
        .for_each(|line| line.text.clone_from(&value));
    shape
}

pub(super) fn key(tape: &Tape, offset: Offset) -> String {
    format!("cell/{}/{offset}", tape_key(&tape.id))
}

/// One column for a run of gaps, with their number.
fn folded_gaps(tape: &Tape, fold: &Range<Offset>, row: &TapeRow, layout: &Layout) -> Shape {
    let bounds = layout.cell_bounds(row, fold.start);
    let area = Bounds { x: 0.0, y: 0.0, ..bounds };
    let line = |y, text| label(area.width / 2.0, area.height / 2.0 + y, text, "quiet").centred();
    let count = text::elide(&(fold.end.0 - fold.start.0).to_string(), TextStyle::Small, area.width);
    let name = format!(
        "gaps left by compaction at offsets {} to {} on {}",
        fold.start,
        fold.end.plus(-1),
        labels::tape(&tape.id)
    );
    let shape = Shape::new(key(tape, fold.start), point(bounds.x, bounds.y), "cell").with_role(Role::Cell);
    let mut shape = shape.rect(inset(area), RADIUS, "cell-gap");
    if area.width >= record::FACE_PX_MIN {
        shape = shape.text(line(-3.0, count)).text(line(11.0, "gone".to_owned()));
    }
    shape.target(Subject::Cell { tape: tape.id.clone(), offset: fold.start }, name, area)
}

fn draw(tape: &Tape, cell: &Cell, row: &TapeRow, layout: &Layout) -> Shape {
    let bounds = layout.cell_bounds(row, cell.offset);
    let key = key(tape, cell.offset);
    let class = match cell.state {
        // The cleaning that is under way leaves it out.
        _ if tape.compaction.as_ref().is_some_and(|view| view.gone.contains(&cell.offset)) => "cell goes",
        CellState::Committed if is_asleep(tape) => "cell asleep",
        CellState::Committed => "cell",
        CellState::NotCommitted if is_asleep(tape) => "cell uncommitted asleep",
        CellState::NotCommitted => "cell uncommitted",
        CellState::BelowLogStart => "cell below-start",
        CellState::Lost => "cell is-lost",
    };
    let area = if cell.state == CellState::Lost && cell.offset >= tape.log_end { behind_end(bounds) } else { bounds };
    let shape = Shape::new(key, point(area.x, area.y), class)
        .with_role(Role::Cell)
        .holding(cell.record, point(0.0, 0.0))
        .target(
            Subject::Cell { tape: tape.id.clone(), offset: cell.offset },
            labels::cell(tape, cell),
            Bounds { x: 0.0, y: 0.0, ..area },
        );
    let area = Bounds { x: 0.0, y: 0.0, ..area };
    // The keys of Kafka's own topics are ids.
    let is_internal = matches!(tape.id, TapeId::Partition(id) if id.topic.is_internal());
    let id = cell
        .key
        .as_ref()
        .filter(|_| is_internal && cell.kind == CellKind::Record)
        .map(|key| labelled_key(key, area, layout));
    let value = cell.value.as_deref().map(|value| short_state(tape, value));
    let record = Record::new(&layout.key_colours, id.as_deref().or(cell.key.as_deref()), value);
    let state = match cell.kind {
        _ if cell.state == CellState::Lost => {
            let face = if area.width < record::FACE_PX_MIN { Face::Swatch(None) } else { Face::Line("lost") };
            return Record::grey(face).with_state(State::Lost).draw(shape, area);
        }
        CellKind::Record => State::Plain,
        CellKind::Tombstone => State::Tombstone,
        CellKind::Aborted => State::Aborted,
        CellKind::CommitMarker => State::Marker { aborts: false },
        CellKind::AbortMarker => State::Marker { aborts: true },
        CellKind::OtherControl => return shape.path(record::diamond(area), "marker-diamond"),
        CellKind::EmptyBatch => return shape.rect(inset(area), RADIUS, "cell-outline"),
        CellKind::Gap => return shape.rect(inset(area), RADIUS, "cell-gap"),
    };
    record.with_state(state).striped(cell.state == CellState::NotCommitted).draw(shape, area)
}

/// Such as "pac…/0" for `c1/0`.
fn labelled_key(key: &str, area: Bounds, layout: &Layout) -> String {
    let (id, rest) = key.split_at(key.find('/').unwrap_or(key.len()));
    let room = area.width - 4.0 - text::width_px(rest, TextStyle::Small);
    layout
        .naming()
        .cast
        .label_of(id)
        .map_or_else(|| key.to_owned(), |label| text::elide(label, TextStyle::Small, room) + rest)
}

/// Its broker does not work: the records are paler, but as easy to read.
fn is_asleep(tape: &Tape) -> bool {
    tape.standing.as_ref().is_some_and(|standing| !matches!(standing.health, Health::Running | Health::Stopping))
}

/// The place of what is lost behind a log's end: beside the end's bracket.
fn behind_end(cell: Bounds) -> Bounds {
    const BRACKET: f64 = 10.5;
    const LEAST: f64 = 36.0;
    Bounds { x: cell.x + BRACKET, width: (cell.width - BRACKET).max(LEAST.min(cell.width - 5.0).max(26.0)), ..cell }
}

/// Half a pixel in, so that a hairline lies on whole pixels.
fn inset(area: Bounds) -> Bounds {
    Bounds { x: 0.5, y: 0.5, width: area.width - 1.0, height: area.height - 1.0 }
}

/// Kafka's names of a transaction's states are too long for a cell, and begin alike.
fn short_state<'a>(tape: &Tape, value: &'a str) -> &'a str {
    match (&tape.id, value) {
        (TapeId::Partition(PartitionId { topic: TopicName::TRANSACTIONS, .. }), value) => match value {
            "Empty" => "idle",
            "Ongoing" => "open",
            "PrepareCommit" => "C",
            "PrepareAbort" => "A",
            "CompleteCommit" | "CompleteAbort" => "done",
            other => other,
        },
        _ => value,
    }
}

/// The log start: what lies left of it is torn off, though it may still be on disk.
fn torn_edge(tape: &Tape, row: &TapeRow, layout: &Layout) -> Shape {
    const TEETH: u8 = 6;
    let tooth = (layout.metrics.cell_height + 8.0) / f64::from(TEETH);
    let corner = |index| point(if index % 2 == 0 { -2.0 } else { 2.0 }, f64::from(index) * tooth - 4.0);
    let zigzag = Path::through(&(0..=TEETH).map(corner).collect::<Vec<_>>());
    let key = format!("log-start/{}", tape_key(&tape.id));
    let at = point(layout.border_x(tape.log_start), row.cell_top);
    let (shape, offset) = (Shape::new(key, at, "log-start").path(zigzag, "torn-edge"), tape.log_start.plus(-1));
    if tape.cells.iter().any(|cell| cell.offset == offset && layout.shows(offset)) {
        return shape;
    }
    let name = format!("deleted offset {offset} on {}", labels::tape(&tape.id));
    let area = Bounds { x: -22.0, y: 0.0, width: 24.0, height: layout.metrics.cell_height };
    shape.target(Subject::Cell { tape: tape.id.clone(), offset }, name, area)
}
