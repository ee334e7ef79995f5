//! Marks that touch a tape: high watermark (bar with a flag), last stable offset (dashed), log end (bracket).

use kafka_lab_view::frame::{Frame, Membership, ReplicaRole, Tape, TapeId, Term};

use super::{annotations, n, tape_key};
use crate::stage::layout::{LOG_END_WORDS_X, Layout, SizeClass, TapeRow};
use crate::stage::shape::{Anchor, Bounds, Line, Shape, TextStyle, point};
use crate::stage::subject::{MarkName, Subject};
use crate::stage::{labels, text};

const FLAG_HEIGHT: f64 = 16.0;
const SWALLOWTAIL: f64 = 5.0;
/// From the foot of the flag up to the baseline of its words.
const FLAG_BASELINE: f64 = 4.0;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (tape, row) in layout.rows(frame) {
        let is_elsewhere = tape.standing.as_ref().is_some_and(|at| at.membership == Membership::NoReplica);
        if tape.role == ReplicaRole::None || is_elsewhere {
            continue;
        }
        shapes.push(log_end(frame, tape, row, layout));
        shapes.extend(last_stable(tape, row, layout));
        if tape.terms.contains(Term::HighWatermark) && !is_kafkas_own(tape) {
            shapes.push(high_watermark(tape, row, layout));
        }
    }
    shapes
}

/// Whether it is a log that Kafka keeps for itself. Nobody reads it, so how far one could is no matter.
pub(super) fn is_kafkas_own(tape: &Tape) -> bool {
    matches!(tape.id, TapeId::Partition(partition) if partition.topic.is_internal())
}

/// To which side of its bar a flag flies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Flies {
    Left,
    Right,
}

/// A flag at the top of the cells, relative to the border that it marks.
pub(super) struct Flag {
    pub(super) path: String,
    pub(super) line: Line,
    pub(super) hit: Bounds,
}

pub(super) fn flag(words: String, class: &'static str, flies: Flies) -> Flag {
    let width = flag_width(&words);
    let (top, tail, half) = (n(FLAG_HEIGHT), n(SWALLOWTAIL), n(FLAG_HEIGHT / 2.0));
    let hit = Bounds { x: -6.0, y: -24.0, width: width + 6.0, height: 24.0 };
    let line =
        Line { at: point(5.5, -FLAG_BASELINE), anchor: Anchor::Start, style: TextStyle::SmallBold, class, text: words };
    match flies {
        Flies::Right => {
            Flag { path: format!("M-1.5 -{top}H{}l-{tail} {half}l{tail} {half}H-1.5z", n(width)), line, hit }
        }
        Flies::Left => Flag {
            path: format!("M1.5 -{top}H-{}l{tail} {half}l-{tail} {half}H1.5z", n(width)),
            line: Line { at: point(-5.5, -FLAG_BASELINE), anchor: Anchor::End, ..line },
            hit: Bounds { x: -width, ..hit },
        },
    }
}

pub(in crate::stage) fn flag_width(words: &str) -> f64 {
    text::width_px(words, TextStyle::SmallBold) + 12.0 + SWALLOWTAIL
}

/// What the mark's own flag says, and where it flies: it makes room for an answer that is being given to its right, and
/// says only its number where there is room for no more.
pub(super) fn own_flag(tape: &Tape, layout: &Layout) -> (String, Flies) {
    const CLEAR: f64 = 6.0;
    let (words, mark) = (Layout::flag_words(tape), tape.high_watermark);
    let usual = if layout.flag_flies_left(tape) { Flies::Left } else { Flies::Right };
    let Some((answer, _)) = layout.answer_span(&tape.id) else { return (words, usual) };
    if answer < mark {
        return (if usual == Flies::Left { mark.to_string() } else { words }, Flies::Right);
    }
    let at = layout.border_x(mark);
    let before = (Flies::Right, layout.border_x(answer) - at - CLEAR);
    let behind = (Flies::Left, at - layout.scroll_px - layout.metrics.tape_x);
    let sides = if usual == Flies::Left { [behind, before] } else { [before, behind] };
    for said in [words.clone(), mark.to_string()] {
        if let Some((flies, _)) = sides.into_iter().find(|(_, room)| flag_width(&said) <= *room) {
            return (said, flies);
        }
    }
    (words, Flies::Right)
}

/// The bar below a flag, through the cells.
pub(super) fn bar(layout: &Layout) -> Bounds {
    Bounds { x: -1.5, y: -FLAG_HEIGHT, width: 3.0, height: FLAG_HEIGHT + layout.metrics.cell_height + 2.0 }
}

pub fn high_watermark(tape: &Tape, row: &TapeRow, layout: &Layout) -> Shape {
    let (words, flies) = own_flag(tape, layout);
    let Flag { path, line, hit } = flag(words, "flag-words", flies);
    let at = point(layout.border_x(tape.high_watermark), row.cell_top);
    // Hollow, because this is what its disk has, not what a running broker knows.
    let is_down = tape.standing.as_ref().is_some_and(|standing| standing.health.is_down());
    let class = if is_down { "high-watermark is-down" } else { "high-watermark" };
    Shape::new(format!("high-watermark/{}", tape_key(&tape.id)), at, class)
        .rect(bar(layout), 0.0, "high-watermark-fill")
        .path(path, "high-watermark-fill")
        .text(line)
        .target(
            Subject::Mark { tape: tape.id.clone(), mark: MarkName::HighWatermark },
            labels::high_watermark(tape),
            hit,
        )
}

/// Drawn only while an open transaction keeps it below the high watermark.
pub fn last_stable(tape: &Tape, row: &TapeRow, layout: &Layout) -> Option<Shape> {
    let last_stable = tape.last_stable.filter(|offset| *offset < tape.high_watermark)?;
    let words = format!("last stable {last_stable}");
    let at = point(layout.border_x(last_stable), row.cell_top);
    // Before it, or else between it and the flag.
    let before = (Anchor::End, at.x - layout.scroll_px - layout.metrics.tape_x);
    let behind = (Anchor::Start, layout.border_x(tape.high_watermark) - at.x - 10.0);
    let mut places = [words.clone(), format!("stable {last_stable}")].into_iter().flat_map(|said| {
        let width = text::width_px(&said, TextStyle::Small);
        [before, behind].into_iter().filter(move |(_, room)| width <= *room).map(move |(at, _)| (at, said.clone()))
    });
    let (anchor, shown) = places.next().unwrap_or((Anchor::Start, String::new()));
    let is_first = anchor == Anchor::Start;
    let (words_x, width) = (if is_first { 5.0 } else { -5.0 }, text::width_px(&shown, TextStyle::Small).max(17.0));
    let shape = Shape::new(format!("last-stable/{}", tape_key(&tape.id)), at, "last-stable")
        .path(format!("M0 -{}V{}", n(FLAG_HEIGHT), n(layout.metrics.cell_height + 2.0)), "last-stable-bar")
        .text(Line {
            // Above the brackets of batches.
            at: point(words_x, if layout.size == SizeClass::Phone { -8.0 } else { -10.0 }),
            anchor,
            style: TextStyle::Small,
            class: "last-stable-words",
            text: shown,
        });
    Some(shape.target(
        Subject::Mark { tape: tape.id.clone(), mark: MarkName::LastStable },
        format!("{words} of {}", labels::tape(&tape.id)),
        Bounds { x: if is_first { -2.0 } else { -width - 5.0 }, y: -24.0, width: width + 7.0, height: 24.0 },
    ))
}

/// An open bracket: the log goes on here.
fn log_end(frame: &Frame, tape: &Tape, row: &TapeRow, layout: &Layout) -> Shape {
    let height = layout.metrics.cell_height;
    let words = layout.log_end_words(tape.log_end);
    let parted = tape.parts_at.map(Layout::parted_words);
    let longest = parted.as_ref().map_or(0.0, |words| text::width_px(words, TextStyle::SmallBold));
    let width = text::width_px(&words, TextStyle::Small).max(longest);
    let at = point(layout.border_x(tape.log_end), row.cell_top);
    // No higher than the cells: flags stand on them, and readers under them.
    let has_ghost = annotations::ghosts(frame, tape).any(|offset| offset == tape.log_end);
    let bracket = format!("M{} 1h6V{}h-6", if has_ghost { -6 } else { 3 }, n(height - 1.0));
    let shape = Shape::new(format!("log-end/{}", tape_key(&tape.id)), at, "log-end").path(bracket, "log-end-bracket");
    let has_words = tape.terms.contains(Term::LogEndOffset);
    let Some(gap_px) = layout.log_end_gap_px(frame, tape, width).filter(|_| has_words) else { return shape };
    let x = LOG_END_WORDS_X + gap_px;
    let baseline = match parted {
        // Two lines where there are two things to say.
        Some(_) => height / 2.0 - 5.0,
        None => height / 2.0 + 4.0,
    };
    let shape = shape
        .text(Line {
            at: point(x, baseline),
            anchor: Anchor::Start,
            style: TextStyle::Small,
            class: "log-end-words",
            text: words,
        })
        .target(
            Subject::Mark { tape: tape.id.clone(), mark: MarkName::LogEnd },
            labels::log_end(tape),
            Bounds { x: x - 13.0, y: 0.0, width: width + 15.0, height },
        );
    match parted {
        None => shape,
        Some(text) => shape.text(Line {
            at: point(x, baseline + 17.0),
            anchor: Anchor::Start,
            style: TextStyle::SmallBold,
            class: "danger-words",
            text,
        }),
    }
}
