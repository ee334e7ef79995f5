//! How many records each partition has, and how many of them a reader still has to read: a bar at its name, as long
//! as its log beside the longest one.

use kafka_lab_picture::frame::picture::Host;
use kafka_lab_picture::frame::{Frame, ReaderMarkKind, Tape, Term};

use super::marks::is_kafkas_own;
use super::tape_key;
use crate::paint::element::number;
use crate::paint::shape::{Point, Shape, label, rect};
use crate::pictures::stage::instruments::Block;

const LENGTH: f64 = 60.0;

pub(in crate::pictures::stage) fn bar(frame: &Frame, tape: &Tape) -> Block {
    let compared = || frame.tapes.iter().filter(|tape| !is_kafkas_own(tape));
    let has_instruments = frame.picture.instruments.iter().any(|(host, _)| matches!(host, Host::Log(_)));
    if has_instruments || !tape.terms.contains(Term::Lag) || is_kafkas_own(tape) || compared().count() < 2 {
        return Block::default();
    }
    let longest = compared().map(records).fold(1.0, f64::max);
    let (all, unread) = (records(tape) / longest * LENGTH, unread(tape) / longest * LENGTH);
    let shape = Shape::new(format!("load/{}", tape_key(&tape.id)), Point::default(), "load")
        .rect(rect(0.0, 3.0, all, 6.0), 0.0, "load-bar")
        .rect(rect(all - unread, 3.0, unread, 6.0), 0.0, "lag-bar")
        .text(label(all + 5.0, 10.0, number(records(tape)), "quiet"));
    Block::of(shape, LENGTH + 28.0, 12.0)
}

/// Between its start and its end.
fn records(tape: &Tape) -> f64 {
    offsets(tape.log_end.0 - tape.log_start.0)
}

/// Behind the position of its slowest reader.
fn unread(tape: &Tape) -> f64 {
    let positions = tape.marks.iter().filter(|mark| mark.kind == ReaderMarkKind::Position).map(|mark| mark.offset.0);
    positions.min().map_or(0.0, |position| offsets(tape.log_end.0 - position.max(tape.log_start.0)))
}

#[expect(clippy::cast_precision_loss, reason = "a length on the screen")]
fn offsets(count: i64) -> f64 {
    count.max(0) as f64
}
