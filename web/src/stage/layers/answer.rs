//! The answer that is being given: a flag, a bracket or a frame around a cell that the learner moves, a row of a
//! table whose number the learner gives, or frames around the names of brokers.

use kafka_lab::frame::{Frame, GroupLane, Tape, TapeId};
use kafka_lab::goal::Fate;
use kafka_lab::ids::{ConsumerIndex, Endpoint, Offset, PartitionId, ProducerIndex};

use super::marks::{self, Flag, Flies};
use super::{n, names, readers_over_time, tables, tape_key};
use crate::stage::labels;
use crate::stage::layout::{ActorRow, Answer, Layout, SizeClass, TapeRow};
use crate::stage::question::{Asks, Place};
use crate::stage::shape::{Anchor, Bounds, Line, Shape, TextStyle, point};
use crate::stage::subject::Subject;
use crate::stage::text;

/// The key of the shape that is dragged.
pub const KEY: &str = "answer";

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let Some(answer) = &layout.answer else { return Vec::new() };
    let shape = match &answer.question.place {
        Place::OnTape { tape, asks } => on_tape(answer, tape, *asks, frame, layout),
        Place::InTable { consumer, key } => in_table(answer, *consumer, key, frame, layout),
        Place::AtBrokers { .. } | Place::AtPartitions => return at_brokers(answer, frame, layout),
        Place::OfRecord { producer } => of_record(answer, *producer, layout),
        Place::OneOf(_) => at_member(answer, layout),
        Place::Count => None,
    };
    shape.into_iter().collect()
}

fn on_tape(answer: &Answer, id: &TapeId, asks: Asks, frame: &Frame, layout: &Layout) -> Option<Shape> {
    let (tape, row) = layout.rows(frame).find(|(tape, _)| tape.id == *id)?;
    let shape = match asks {
        Asks::Cell => around_cell(answer, row, layout),
        Asks::HighWatermark => flag(answer, row, layout),
        Asks::LogEnd | Asks::Border => bracket(answer, tape, row, layout),
    };
    Some(shape.target(Subject::Tape(id.clone()), labels::answer(answer), hit(asks, row, layout)))
}

/// A frame around the row; the number itself stands in it, beside what the row says now.
fn in_table(answer: &Answer, consumer: ConsumerIndex, key: &str, frame: &Frame, layout: &Layout) -> Option<Shape> {
    let row = tables::row_bounds(consumer, key, frame, layout)?;
    let area = Bounds { x: 2.0, y: 1.0, width: row.width - 4.0, height: row.height - 2.0 };
    let shape = Shape::new(KEY.to_owned(), point(row.x, row.y), "answer").fixed().rect(area, 3.0, "answer-outline");
    Some(shape.target(Subject::Table(consumer), labels::answer(answer), area))
}

/// A frame around the producer's name, once an answer is chosen. The name itself is what is clicked.
fn of_record(answer: &Answer, producer: ProducerIndex, layout: &Layout) -> Option<Shape> {
    let row = layout.actors.iter().find(|row| row.id == producer.into())?;
    let named = super::actors::title(row.id, layout);
    let width = text::width_px(&named, TextStyle::Bold);
    let area = Bounds { x: -5.0, y: -15.0, width: width + 10.0, height: 21.0 };
    let at = point(layout.metrics.name_x, row.top + 17.0);
    let is_chosen = Fate::ALL.into_iter().any(|fate| fate.number() == answer.candidate);
    let shape = Shape::new(format!("{KEY}/{producer}"), at, "answer-name").fixed();
    is_chosen.then(|| shape.rect(area, 4.0, "answer-outline"))
}

/// A frame around the name of the member that the answer names.
fn at_member(answer: &Answer, layout: &Layout) -> Option<Shape> {
    let is_named = |row: &&ActorRow| match row.id {
        Endpoint::Consumer(member) => answer.question.names_member(answer.candidate, member),
        _ => false,
    };
    let row = layout.actors.iter().find(is_named)?;
    let width = text::width_px(&super::actors::title(row.id, layout), TextStyle::Bold);
    let area = Bounds { x: -5.0, y: -15.0, width: width + 10.0, height: 21.0 };
    let at = point(layout.metrics.name_x, row.top + 17.0);
    Some(Shape::new(format!("{KEY}/{}", row.id), at, "answer-name").fixed().rect(area, 4.0, "answer-outline"))
}

/// A frame around the name of each broker, or of the partition, that the answer names. The names themselves are what is
/// clicked.
fn at_brokers(answer: &Answer, frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let named = layout.rows(frame).filter(|(tape, _)| match tape.id {
        TapeId::Broker(id) => answer.question.names(answer.candidate, id),
        TapeId::Partition(id) => answer.question.names_partition(answer.candidate, id),
        TapeId::File(_) => false,
    });
    let lanes = frame.groups.iter().flat_map(|group| &group.lanes).zip(layout.groups.iter().flat_map(|at| &at.lanes));
    let lanes = lanes.filter(|(lane, _)| answer.question.names_partition(answer.candidate, lane.partition));
    let around_lane = |(lane, (_, top)): (&GroupLane, &(PartitionId, f64))| {
        let at = point(layout.metrics.name_x, top + 15.0);
        let shape = Shape::new(format!("{KEY}/{}", lane.partition), at, "answer-name").fixed();
        shape.rect(readers_over_time::name_bounds(lane, layout), 4.0, "answer-outline")
    };
    named.map(|(tape, row)| around_name(tape, row, layout)).chain(lanes.map(around_lane)).collect()
}

fn around_name(tape: &Tape, row: &TapeRow, layout: &Layout) -> Shape {
    let (at, hit) = names::place_and_hit(tape, row, layout);
    let narrow = layout.size == SizeClass::Phone;
    // Where the name stands in one row with much else, around it alone.
    let width = text::width_px(&labels::tape(&tape.id), TextStyle::Bold);
    let area = if narrow { Bounds { x: -4.0, y: -13.0, width: width + 8.0, height: 18.0 } } else { hit };
    Shape::new(format!("{KEY}/{}", tape_key(&tape.id)), at, "answer-name").fixed().rect(area, 4.0, "answer-outline")
}

/// What an answer on a tape covers of the stage, where messages keep clear of it.
pub(super) fn covered(layout: &Layout) -> Option<(Bounds, Asks)> {
    let answer = layout.answer.as_ref()?;
    let (id, asks) = answer.question.on_tape()?;
    let (row, at) = (layout.tape_row(id)?, Offset(answer.candidate));
    if asks == Asks::Cell {
        let cell = layout.cell_bounds(row, at);
        return Some((Bounds { x: cell.x - layout.scroll_px, ..cell }, asks));
    }
    let width = marks::flag_width(&layout.answer_words(&answer.said()));
    let height = row.cell_top - row.flag_top;
    Some((Bounds { x: layout.border_x(at) - layout.scroll_px, y: row.flag_top, width, height }, asks))
}

/// Where the answer is taken hold of: its bar and its flag.
fn hit(asks: Asks, row: &TapeRow, layout: &Layout) -> Bounds {
    if asks == Asks::Cell {
        let Bounds { width, height, .. } = layout.cell_bounds(row, Offset::ZERO);
        return Bounds { x: -6.0, y: -6.0, width: width + 12.0, height: height + 12.0 };
    }
    let bar = Bounds { x: -14.0, y: -24.0, width: 28.0, height: layout.metrics.cell_height + 32.0 };
    if asks == Asks::HighWatermark { Bounds { width: HANDLE, ..bar } } else { bar }
}

/// As wide as a flag with its words.
const HANDLE: f64 = 130.0;

fn around_cell(answer: &Answer, row: &TapeRow, layout: &Layout) -> Shape {
    let cell = layout.cell_bounds(row, Offset(answer.candidate));
    // On a phone the readers' words are right under the cells.
    let below = if layout.size == SizeClass::Phone { 0.0 } else { 3.0 };
    let area = Bounds { x: -3.0, y: -3.0, width: cell.width + 6.0, height: cell.height + 3.0 + below };
    let shape = Shape::new(KEY.to_owned(), point(cell.x, cell.y), "answer").rect(area, 4.0, "answer-outline");
    if answer.is_chosen {
        return shape;
    }
    shape.text(Line {
        at: point(cell.width / 2.0, cell.height / 2.0 + 4.0),
        anchor: Anchor::Middle,
        style: TextStyle::Bold,
        class: "answer-words",
        text: answer.said(),
    })
}

/// Hollow, so that it is never taken for the mark itself.
fn flag(answer: &Answer, row: &TapeRow, layout: &Layout) -> Shape {
    let words = layout.answer_words(&answer.said());
    let Flag { path, line, .. } = marks::flag(words, "answer-words", Flies::Right);
    let at = point(layout.border_x(Offset(answer.candidate)), row.cell_top);
    Shape::new(KEY.to_owned(), at, "answer")
        .path(format!("M0 0V{}", n(layout.metrics.cell_height + 3.0)), "answer-bar")
        .path(path, "answer-flag")
        .text(line)
}

/// Less has no room for words.
const FLAG_ROW: f64 = 12.0;

/// Its words keep clear of the mark's flag, which flies to the left if the answer is to its right: they stand to the
/// left, or to the right, or behind the flag. Just before the flag there is only room for the number.
fn bracket(answer: &Answer, tape: &Tape, row: &TapeRow, layout: &Layout) -> Shape {
    let height = layout.metrics.cell_height;
    let text = layout.answer_words(&answer.said());
    let border = layout.border_x(Offset(answer.candidate));
    let room = border - layout.scroll_px - layout.metrics.tape_x;
    let width = text::width_px(&text, TextStyle::SmallBold);
    let mark_at = layout.border_x(tape.high_watermark) - border;
    let (mark_words, flies) = marks::own_flag(tape, layout);
    let is_before_mark = answer.candidate < tape.high_watermark.0;
    let (x, anchor, text) = if is_before_mark && width + 8.0 < room {
        (-8.0, Anchor::End, text)
    } else if flies != Flies::Right || mark_at >= 12.0 + width + 4.0 {
        (12.0, Anchor::Start, text)
    } else if is_before_mark {
        (8.0, Anchor::Start, answer.said())
    } else {
        (12.0_f64.max(mark_at + marks::flag_width(&mark_words) + 6.0), Anchor::Start, text)
    };
    // Above the cells, if there is a row for flags.
    let y = if row.cell_top - row.flag_top < FLAG_ROW { height / 2.0 + 4.0 } else { -4.0 };
    Shape::new(KEY.to_owned(), point(border, row.cell_top), "answer")
        .path(format!("M-4 -4H5V{}H-4", n(height + 4.0)), "answer-bar")
        .text(Line { at: point(x, y), anchor, style: TextStyle::SmallBold, class: "answer-words", text })
}
