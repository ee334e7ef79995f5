//! The answer that is being given: a flag, a bracket or a frame around a cell that the learner moves, a row of a
//! table whose number the learner gives, or frames around the names of brokers.

use kafka_lab_analysis::goal::Fate;
use kafka_lab_model::ids::{ConsumerIndex, Endpoint, Offset, PartitionId, ProducerIndex};
use kafka_lab_picture::frame::picture::Host;
use kafka_lab_picture::frame::{Frame, GroupLane, TapeId};

use super::{readers_over_time, tape_key};
use crate::kit::mark;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Role, Shape, TextStyle, grow, label, point};
use crate::paint::subject::Subject;
use crate::pictures::stage::layout::{Answer, Layout, SizeClass, TapeRow};
use crate::pictures::stage::question::{Asks, Place};
use crate::pictures::stage::{instruments, labels};

const KEY: &str = "answer";

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let Some(answer) = &layout.answer else { return Vec::new() };
    let shape = match &answer.question.place {
        Place::OnTape { tape, asks } => on_tape(answer, tape, *asks, frame, layout),
        Place::InTable { consumer, key } => in_table(answer, *consumer, key, layout),
        Place::AtBrokers { .. } | Place::AtPartitions => return at_brokers(answer, frame, layout),
        Place::OfRecord { producer } => of_record(answer, *producer, layout),
        Place::OneOf(_) => at_member(answer, frame, layout),
        Place::Count => None,
    };
    shape.into_iter().collect()
}

fn on_tape(answer: &Answer, id: &TapeId, asks: Asks, frame: &Frame, layout: &Layout) -> Option<Shape> {
    let (_, row) = layout.rows(frame).find(|(tape, _)| tape.id == *id)?;
    let shape = match asks {
        Asks::Cell => around_cell(answer, row, layout),
        Asks::HighWatermark => flag(answer, row, layout),
        Asks::LogEnd | Asks::Border => bracket(answer, row, layout),
    };
    Some(shape.with_role(Role::Slider).target(
        Subject::Tape(id.clone()),
        labels::answer(answer),
        hit(asks, row, layout),
    ))
}

/// A frame around the row; the number itself stands in it, beside what the row says now.
fn in_table(answer: &Answer, consumer: ConsumerIndex, key: &str, layout: &Layout) -> Option<Shape> {
    let key = instruments::row_key(&consumer.into(), key);
    let row = layout.contents.shapes.iter().find(|shape| shape.key == key.as_str())?;
    let area = row.first_rect()?;
    let shape = Shape::new(KEY.to_owned(), row.at, "answer").fixed().rect(area, 3.0, "answer-outline");
    Some(shape.with_role(Role::Slider).target(Subject::Table(consumer), labels::answer(answer), area))
}

/// A frame around the producer, once an answer is chosen.
fn of_record(answer: &Answer, producer: ProducerIndex, layout: &Layout) -> Option<Shape> {
    let body = layout.body(producer.into())?;
    let is_chosen = Fate::ALL.into_iter().any(|fate| fate.number() == answer.candidate);
    is_chosen.then(|| around(&producer.to_string(), body.bounds))
}

/// A frame around the member that the answer names.
fn at_member(answer: &Answer, frame: &Frame, layout: &Layout) -> Option<Shape> {
    let is_named =
        |id: &Endpoint| matches!(id, Endpoint::Consumer(id) if answer.question.names_member(answer.candidate, *id));
    let member = frame.actors.iter().map(|actor| actor.id).find(is_named)?;
    Some(around(&member.to_string(), layout.body(member)?.bounds))
}

fn around(name: &str, area: Bounds) -> Shape {
    Shape::new(format!("{KEY}/{name}"), point(0.0, 0.0), "answer-name").fixed().rect(
        grow(area, 3.0),
        14.0,
        "answer-outline",
    )
}

/// A frame around each broker or partition that the answer names.
fn at_brokers(answer: &Answer, frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let brokers = layout.bodies.iter().filter_map(|body| match body.host {
        Host::Node(Endpoint::Broker(id)) if answer.question.names(answer.candidate, id) => {
            Some(around(&format!("b{id}"), body.bounds))
        }
        _ => None,
    });
    let is_named = |row: &&TapeRow| match row.id {
        TapeId::Partition(id) => answer.question.names_partition(answer.candidate, id),
        _ => false,
    };
    let logs = layout.tapes.iter().filter(is_named).map(|row| around(&tape_key(&row.id), layout.log_bounds(row)));
    let lanes = frame.groups.iter().flat_map(|group| &group.lanes).zip(layout.groups.iter().flat_map(|at| &at.lanes));
    let lanes = lanes.filter(|(lane, _)| answer.question.names_partition(answer.candidate, lane.partition));
    let around_lane = |(lane, (_, top)): (&GroupLane, &(PartitionId, f64))| {
        let at = point(layout.metrics.margin, top + layout.lane_height() / 2.0 + 4.0);
        let shape = Shape::new(format!("{KEY}/{}", lane.partition), at, "answer-name").fixed();
        shape.rect(readers_over_time::name_bounds(lane, layout), 4.0, "answer-outline")
    };
    brokers.chain(logs).chain(lanes.map(around_lane)).collect()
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
    let shape = Shape::new(KEY.to_owned(), point(cell.x, cell.y), "answer").rect(area, 9.0, "answer-outline");
    if answer.is_chosen {
        return shape;
    }
    shape.text(
        label(cell.width / 2.0, cell.height / 2.0 + 4.0, answer.said(), "answer-words")
            .styled(TextStyle::Bold)
            .centred(),
    )
}

fn flag(answer: &Answer, row: &TapeRow, layout: &Layout) -> Shape {
    tagged(Path::at(0.0, -2.0).vertical_to(layout.metrics.cell_height + 5.0), answer, row, layout)
}

fn bracket(answer: &Answer, row: &TapeRow, layout: &Layout) -> Shape {
    let bar = Path::from("M-4 -2H5").vertical_to(layout.metrics.cell_height + 4.0).horizontal_to(-4.0);
    tagged(bar, answer, row, layout)
}

/// Its tag is hollow and above the log, so that it is never taken for the mark itself.
fn tagged(bar: Path, answer: &Answer, row: &TapeRow, layout: &Layout) -> Shape {
    let (text, x) = (layout.answer_words(&answer.said()), layout.border_x(Offset(answer.candidate)));
    let area = mark::tag_area(-1.0, -mark::TAG_HEIGHT, &text);
    mark::tag(Shape::new(KEY.to_owned(), point(x, row.cell_top), "answer").path(bar, "answer-bar"), area, text)
}
