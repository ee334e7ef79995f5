//! Marks that touch a tape: high watermark (bar with a tag), last stable offset (dashed), log end (bracket).

use kafka_lab_picture::frame::{Frame, Membership, ReplicaRole, Tape, TapeId, Term};

use super::{annotations, tape_key};
use crate::kit::mark;
use crate::paint::path::Path;
use crate::paint::shape::{Anchor, Bounds, Role, Shape, TextStyle, label, point};
use crate::paint::subject::{MarkName, Subject};
use crate::paint::text;
use crate::pictures::stage::labels;
use crate::pictures::stage::layout::{LOG_END_WORDS_X, Layout, TapeRow};
use kafka_lab_picture::frame::picture::{Annotation, Focus, Host};

const FLAG_HEIGHT: f64 = 16.0;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (tape, row) in layout.rows(frame) {
        if !has_marks(tape) {
            continue;
        }
        // Where traffic flows, a log's lane leads to its end.
        if layout.flow.is_none() {
            shapes.push(log_end(frame, tape, row, layout));
        } else if is_down(tape) {
            continue;
        }
        shapes.extend(last_stable(tape, row, layout));
        if has_high_watermark(tape) {
            shapes.push(high_watermark(tape, row, layout));
        }
    }
    shapes
}

/// Whether it is a log that Kafka keeps for itself. Nobody reads it, so how far one could is no matter.
pub(in crate::pictures::stage) fn is_kafkas_own(tape: &Tape) -> bool {
    matches!(tape.id, TapeId::Partition(partition) if partition.topic.is_internal())
}

fn is_down(tape: &Tape) -> bool {
    tape.standing.as_ref().is_some_and(|standing| standing.health.is_down())
}

fn has_marks(tape: &Tape) -> bool {
    tape.role != ReplicaRole::None && tape.standing.as_ref().is_none_or(|at| at.membership != Membership::NoReplica)
}

fn has_high_watermark(tape: &Tape) -> bool {
    has_marks(tape) && tape.terms.contains(Term::HighWatermark) && !is_kafkas_own(tape)
}

/// A lesson names the leader's bar, and a follower's only if the step is about it or if it is down.
pub(in crate::pictures::stage) fn has_tag(frame: &Frame, tape: &Tape, layout: &Layout) -> bool {
    if layout.flow.is_some() {
        return has_high_watermark(tape) && tape.role == ReplicaRole::Leader && !is_down(tape);
    }
    let leader = frame.tapes.iter().find(|tape| tape.role == ReplicaRole::Leader).or(frame.tapes.first());
    let is_subject =
        matches!(tape.id, TapeId::Broker(id) if frame.picture.subject == Some(Focus::Host(Host::from(id))));
    let is_annotated = frame.picture.annotations_of(&tape.id).any(|it| matches!(it, Annotation::Span { .. }));
    let is_first = tape.role == ReplicaRole::Leader || leader.is_some_and(|leader| leader.id == tape.id);
    has_high_watermark(tape)
        && (is_first
            || is_subject
            || !layout.metrics.is_brief() && (is_annotated || is_down(tape) || frame.picture.subject.is_none())
            || layout.answer_span(&tape.id).is_some())
}

/// The tag's text, and its area beside the bar at x = 0. It lies under the committed records, as far as there are any,
/// and stays in view when the bar is scrolled away.
pub(super) fn tag(tape: &Tape, top: f64, layout: &Layout) -> (String, Bounds) {
    // A broker that is down only has its last checkpoint.
    let text = format!("{} watermark {}", if is_down(tape) { "saved" } else { "high" }, tape.high_watermark);
    let text = layout.flow.as_ref().and_then(|flow| flow.watermark.clone()).unwrap_or(text);
    let area = mark::tag_area(0.0, top, &text);
    let room = layout.border_x(tape.high_watermark) - layout.scroll_px - layout.metrics.tape_x + 2.0;
    (text, Bounds { x: (1.5 - area.width).max(if room < -4.0 { -room } else { (-room).min(-1.5) }), ..area })
}

pub fn high_watermark(tape: &Tape, row: &TapeRow, layout: &Layout) -> Shape {
    let (at, height) = (point(layout.border_x(tape.high_watermark), row.cell_top), layout.metrics.cell_height);
    // Hollow, because this is what its disk has, not what a running broker knows.
    let class = if is_down(tape) { "high-watermark is-down" } else { "high-watermark" };
    let shape = Shape::new(format!("high-watermark/{}", tape_key(&tape.id)), at, class).with_role(Role::Mark);
    let (shape, hit) = match row.tag_top.map(|top| tag(tape, top - at.y, layout)) {
        Some((text, area)) => (mark::tag(mark::bar(shape, -6.0, area.y + 6.0), area, text), area),
        None => (mark::bar(shape, -6.0, height + 7.0), Bounds { x: -12.0, y: height - 6.0, width: 24.0, height: 24.0 }),
    };
    shape.target(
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
    // Before it, or else after it.
    let before = (Anchor::End, at.x - layout.scroll_px - layout.metrics.tape_x);
    let behind = (Anchor::Start, layout.log_window().right() + layout.scroll_px - at.x - 10.0);
    let mut places = [words.clone(), format!("stable {last_stable}")].into_iter().flat_map(|said| {
        let width = text::width_px(&said, TextStyle::Small);
        [before, behind].into_iter().filter(move |(_, room)| width <= *room).map(move |(at, _)| (at, said.clone()))
    });
    let (anchor, shown) = places.next().unwrap_or((Anchor::Start, String::new()));
    let is_first = anchor == Anchor::Start;
    let (words_x, width) = (if is_first { 5.0 } else { -5.0 }, text::width_px(&shown, TextStyle::Small).max(17.0));
    // Above the brackets of batches.
    let baseline = if layout.metrics.flag_row < 20.0 { -7.5 } else { -10.0 };
    let shape = Shape::new(format!("last-stable/{}", tape_key(&tape.id)), at, "last-stable")
        .path(Path::at(0.0, -FLAG_HEIGHT).vertical_to(layout.metrics.cell_height + 2.0), "last-stable-bar")
        .text(label(words_x, baseline, shown, "last-stable-words").anchored(anchor));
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
    let bracket = Path::at(if has_ghost { -6.0 } else { 3.0 }, 1.0).glyph("h6").vertical_to(height - 1.0).glyph("h-6");
    let shape = Shape::new(format!("log-end/{}", tape_key(&tape.id)), at, "log-end");
    let shape = shape.with_role(Role::Mark).path(bracket, "log-end-bracket");
    let has_words = tape.terms.contains(Term::LogEndOffset);
    let Some(gap_px) = layout.log_end_gap_px(frame, tape, width).filter(|_| has_words) else { return shape };
    let x = LOG_END_WORDS_X + gap_px;
    let baseline = match parted {
        // Two lines where there are two things to say.
        Some(_) => height / 2.0 - 5.0,
        None => height / 2.0 + 4.0,
    };
    let shape = shape.text(label(x, baseline, words, "log-end-words")).target(
        Subject::Mark { tape: tape.id.clone(), mark: MarkName::LogEnd },
        labels::log_end(tape),
        Bounds { x: x - 13.0, y: 0.0, width: width + 15.0, height },
    );
    match parted {
        None => shape,
        Some(text) => shape.text(label(x, baseline + 17.0, text, "danger-words").styled(TextStyle::SmallBold)),
    }
}
