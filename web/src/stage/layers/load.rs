//! How many records each partition has, and how many of them a reader still has to read: a bar at its name, as long
//! as its log beside the longest one.

use kafka_lab::frame::{Frame, ReaderMarkKind, Tape, TapeId, Term};
use kafka_lab::words::standing_lines;

use super::marks::is_kafkas_own;
use super::{n, tape_key};
use crate::stage::layout::{Layout, SizeClass};
use crate::stage::shape::{Anchor, Bounds, Line, Shape, TextStyle, point};

const HEIGHT: f64 = 5.0;
const PHONE_ROOM: f64 = 56.0;
/// From one line under the name to the next.
const LINE_PX: f64 = 15.0;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let is_explained = frame.tapes.iter().all(|tape| tape.terms.contains(Term::Lag));
    if !frame.has_lanes() || !is_explained {
        return Vec::new();
    }
    // What Kafka notes for itself is no load to compare.
    let is_compared = |tape: &Tape| matches!(tape.id, TapeId::Partition(_)) && !is_kafkas_own(tape);
    let longest = frame.tapes.iter().filter(|tape| is_compared(tape)).map(records).fold(0.0, f64::max);
    if longest < 1.0 || frame.tapes.iter().filter(|tape| is_compared(tape)).count() < 2 {
        return Vec::new();
    }
    let is_phone = layout.size == SizeClass::Phone;
    let room = if is_phone { PHONE_ROOM } else { layout.metrics.tape_x - layout.metrics.name_x - 24.0 };
    let bars = layout.rows(frame).filter(|(tape, _)| is_compared(tape)).map(|(tape, row)| {
        let lines = f64::from(u8::try_from(standing_lines(tape).len()).unwrap_or(u8::MAX));
        // On a phone the names stand over the tapes, and the bar at the end of their row.
        let at = match is_phone {
            true => point(layout.width_px - layout.metrics.lane - room - 24.0, row.flag_top - 11.0),
            false => point(layout.metrics.name_x, row.cell_top + 31.0 + LINE_PX * lines.max(1.0)),
        };
        let (all, unread) = (records(tape) / longest * room, unread(tape) / longest * room);
        let shape = Shape::new(format!("load/{}", tape_key(&tape.id)), at, "load").fixed();
        let shape = shape.rect(Bounds { x: 0.0, y: 0.0, width: all, height: HEIGHT }, 0.0, "load-bar");
        let shape = shape.rect(Bounds { x: all - unread, y: 0.0, width: unread, height: HEIGHT }, 0.0, "lag-bar");
        let count = Line {
            at: point(all + 5.0, HEIGHT + 1.0),
            anchor: Anchor::Start,
            style: TextStyle::Small,
            class: "quiet",
            text: n(records(tape)),
        };
        shape.text(count)
    });
    bars.collect()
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
