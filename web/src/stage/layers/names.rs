//! Whose tape it is, what it does, and who is in sync: the bracket at the left holds the ISR together.

use kafka_lab::frame::{Frame, Membership, Tape, TapeId};
use kafka_lab::words::{Noun, Sentence, Span, in_sync_floor, in_sync_set, standing_lines};

use super::{n, ruler, tape_key};
use crate::stage::labels;
use crate::stage::layout::{Layout, Metrics, SizeClass, TapeRow};
use crate::stage::shape::{Anchor, Bounds, Line, Point, Shape, TextStyle, point};
use crate::stage::subject::Subject;
use crate::stage::text;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes: Vec<Shape> = ruler::gutter(layout).into_iter().collect();
    let mut taken = 0.0;
    if let Some(set) = in_sync_set(frame) {
        let said = in_sync_floor(frame).map_or_else(|| set.clone(), |floor| format!("{set}, {floor}"));
        // While the set changes there may be no room for its floor beside the tapes; the label has it.
        let room = layout.metrics.tape_x - bracket_x(layout) - 2.0;
        let fits = |words: &&String| layout.size == SizeClass::Phone || text::width_px(words, TextStyle::Small) <= room;
        let tight = said.replacen(&set, &set.replace(", ", ","), 1);
        let words = [&said, &tight].into_iter().find(fits).unwrap_or(&set);
        taken = text::width_px(words, TextStyle::Small);
        shapes.extend(bracket(words, &said, frame, layout));
    }
    for (tape, row) in layout.rows(frame) {
        shapes.push(if layout.size == SizeClass::Phone {
            name_above(tape, row, std::mem::take(&mut taken), layout)
        } else {
            name_beside(tape, row, layout)
        });
    }
    shapes
}

/// From one line under a name to the next.
const LINE_PX: f64 = 15.0;
/// More would run into the next tape; the label says all.
const LINES_MOST: usize = 4;

/// Lines under each other, in the column at the left.
fn name_beside(tape: &Tape, row: &TapeRow, layout: &Layout) -> Shape {
    let room = layout.metrics.tape_x - layout.metrics.name_x - 6.0;
    let (at, hit) = place_and_hit(tape, row, layout);
    let mut shape = named(tape, at);
    let name = labels::tape(&tape.id);
    let (first, rest) = text::broken(&name, TextStyle::Bold, room);
    let mut y = 0.0;
    for part in [first, rest].into_iter().filter(|part| !part.is_empty()) {
        let shown = text::elide(part, TextStyle::Bold, room);
        shape = shape.text(line(point(0.0, y), TextStyle::Bold, "name-words", shown));
        y += LINE_PX;
    }
    y += 3.0;
    let taken = usize::from(!rest.is_empty());
    for words in standing_lines(tape).iter().take(LINES_MOST - taken) {
        let shown = text::elide(&words.to_string(), TextStyle::Small, room);
        shape = shape.text(line(point(0.0, y), TextStyle::Small, class_of(words), shown));
        y += LINE_PX;
    }
    shape.target(Subject::Tape(tape.id.clone()), labels::standing(tape), hit)
}

/// One row over the tape, with commas between what is said. What has no room is said in the label. At the right end of
/// the first row so much is `taken`: the set stands there.
fn name_above(tape: &Tape, row: &TapeRow, taken: f64, layout: &Layout) -> Shape {
    const GAP: f64 = 9.0;
    let left = layout.metrics.name_x;
    let (at, hit) = place_and_hit(tape, row, layout);
    let mut shape = named(tape, at);
    // Links begin where the lane does.
    let mut right = layout.width_px - layout.metrics.lane - left - 4.0;
    if taken > 0.0 {
        right = right.min(layout.width_px - 2.0 * left - taken - GAP);
    }
    let shown = text::elide(&labels::tape(&tape.id), TextStyle::Bold, right);
    let mut x = text::width_px(&shown, TextStyle::Bold) + GAP;
    shape = shape.text(line(point(0.0, 0.0), TextStyle::Bold, "name-words", shown));
    let mut said: Vec<Line> = Vec::new();
    // That it may still lead matters more than that it is fenced.
    let is_eligible = tape.standing.as_ref().is_some_and(|standing| standing.membership == Membership::Eligible);
    let mut lines = standing_lines(tape);
    lines.retain(|words| !is_eligible || class_of(words) != "follower-words");
    for words in urgent_first(lines) {
        let short = if is_eligible { words.to_string().replace(", fenced", "") } else { words.to_string() };
        let part = line(point(x, 0.0), TextStyle::Small, class_of(&words), short);
        let width = text::width_px(&part.text, TextStyle::Small);
        if x + width <= right {
            said.iter_mut().last().into_iter().for_each(|before| before.text.push(','));
            x += width + text::width_px(", ", TextStyle::Small);
            said.push(part);
        }
    }
    // The outline of what is chosen mustn't run through the words.
    let hit = Bounds { x: hit.x - 3.0, width: hit.width.max(x), ..hit };
    said.into_iter().fold(shape, Shape::text).target(Subject::Tape(tape.id.clone()), labels::standing(tape), hit)
}

/// Where there is no room for all, what is amiss is said before what is usual.
pub(super) fn urgent_first(said: Vec<Sentence>) -> Vec<Sentence> {
    // Not the library's sort, which is large.
    let is_amiss = |words: &Sentence| words.spans.iter().any(|span| matches!(span, Span::Noun(Noun::Danger, _)));
    let (mut urgent, mut usual): (Vec<_>, Vec<_>) = said.into_iter().partition(is_amiss);
    urgent.append(&mut usual);
    urgent
}

/// Where a tape's name stands, and what around it is its own.
pub(super) fn place_and_hit(tape: &Tape, row: &TapeRow, layout: &Layout) -> (Point, Bounds) {
    let Metrics { name_x, tape_x, .. } = *layout.metrics;
    if layout.size == SizeClass::Phone {
        let width = text::width_px(&labels::tape(&tape.id), TextStyle::Bold);
        let hit = Bounds { x: 0.0, y: -16.0, width: width + 70.0, height: 24.0 };
        return (point(name_x, baseline_above(row)), hit);
    }
    let lines = standing_lines(tape).len().clamp(1, LINES_MOST);
    let height = 27.0 + LINE_PX * f64::from(u8::try_from(lines).unwrap_or(u8::MAX));
    let hit = Bounds { x: -4.0, y: -16.0, width: tape_x - name_x - 6.0, height };
    (point(name_x, row.cell_top + 18.0), hit)
}

/// Of words in the row above a tape, clear of the flags under it.
fn baseline_above(row: &TapeRow) -> f64 {
    const CLEAR: f64 = 5.0;
    row.flag_top - CLEAR
}

fn named(tape: &Tape, at: Point) -> Shape {
    Shape::new(format!("name/{}", tape_key(&tape.id)), at, "name").fixed()
}

fn line(at: Point, style: TextStyle, class: &'static str, text: String) -> Line {
    Line { at, anchor: Anchor::Start, style, class, text }
}

/// The colour of what a line says.
fn class_of(words: &Sentence) -> &'static str {
    match words.spans.first() {
        Some(Span::Noun(Noun::Leader, _)) => "leader-words",
        Some(Span::Noun(Noun::Follower, _)) => "follower-words",
        Some(Span::Noun(Noun::Danger, _)) => "danger-words",
        _ => "quiet",
    }
}

/// How a replica is held by the bracket.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Hold {
    Whole,
    /// It is about to be taken in or left out.
    Dashed,
}

/// A run of neighbours that are held alike, from the first one's top to the last one's bottom.
struct Arm {
    hold: Hold,
    top: f64,
    bottom: f64,
    next_row: usize,
}

fn bracket_x(layout: &Layout) -> f64 {
    if layout.size == SizeClass::Phone { 4.5 } else { layout.metrics.name_x - 18.0 }
}

/// Around the replicas in sync, with a dotted line past those that stand outside; dashed around who comes or goes.
/// `words` stand over it, `said` is what is said of it.
fn bracket(words: &str, said: &str, frame: &Frame, layout: &Layout) -> Option<Shape> {
    let is_phone = layout.size == SizeClass::Phone;
    let mut arms: Vec<Arm> = Vec::new();
    let mut eligible = String::new();
    // On a phone the bracket is at the screen's edge.
    let ring_x = if is_phone { -0.5 } else { -3.5 };
    for (place, (tape, row)) in frame.tapes.iter().zip(&layout.tapes).enumerate() {
        let replica = tape.standing.as_ref().filter(|_| !matches!(tape.id, TapeId::Partition(_)));
        let Some(standing) = replica else { continue };
        let hold = match standing.membership {
            Membership::InSync => Hold::Whole,
            Membership::Joining | Membership::Leaving => Hold::Dashed,
            Membership::Eligible => {
                eligible.push_str(&format!("M{} {}a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0", n(ring_x), n(row.middle())));
                continue;
            }
            Membership::Outside | Membership::NoReplica => continue,
        };
        let reach = if is_phone { 2.0 } else { 8.0 };
        let (top, bottom) = (row.cell_top - reach, row.cell_bottom + reach);
        match arms.last_mut().filter(|arm| arm.hold == hold && arm.next_row == place) {
            Some(arm) => (arm.bottom, arm.next_row) = (bottom, place + 1),
            None => arms.push(Arm { hold, top, bottom, next_row: place + 1 }),
        }
    }
    let top = layout.tapes.first()?;
    let first = arms.first().map_or(top.cell_top - 8.0, |arm| arm.top);
    let x = bracket_x(layout);
    let mut shape = Shape::new("isr".to_owned(), point(x, 0.0), "isr").fixed();
    let hook = if is_phone { 5 } else { 7 };
    let of = |wanted: Hold| -> String {
        let held = arms.iter().filter(|arm| arm.hold == wanted);
        held.map(|arm| format!("M{hook} {}H0V{}H{hook}", n(arm.top), n(arm.bottom))).collect()
    };
    let past = arms.windows(2).map(|pair| format!("M0 {}V{}", n(pair[0].bottom), n(pair[1].top)));
    for (d, class) in [
        (of(Hold::Whole), "isr-bracket"),
        (of(Hold::Dashed), "isr-bracket changing"),
        (past.collect(), "isr-past"),
        (eligible, "isr-eligible"),
    ] {
        if !d.is_empty() {
            shape = shape.path(d, class);
        }
    }
    let width = text::width_px(words, TextStyle::Small);
    let (words_at, anchor, left) = if is_phone {
        let edge = layout.width_px - layout.metrics.name_x - x;
        (point(edge, baseline_above(top)), Anchor::End, edge - width)
    } else {
        (point(0.0, first - 4.0), Anchor::Start, 0.0)
    };
    if is_phone {
        // Without a box, it would read as part of the first broker's line.
        let tag = Bounds { x: left - 3.5, y: words_at.y - 12.5, width: width + 7.0, height: 17.0 };
        shape = shape.rect(tag, 3.0, "isr-tag");
    }
    let shape = shape.text(Line { anchor, ..line(words_at, TextStyle::Small, "isr-words", words.to_owned()) });
    let hit = Bounds { x: left - 6.0, y: words_at.y - 16.0, width: words_at.x - left + width + 12.0, height: 24.0 };
    let hit = if is_phone { Bounds { width: width + 12.0, ..hit } } else { hit };
    Some(shape.target(Subject::Isr, labels::in_sync(said), hit))
}
