//! An answer that is given on a tape: where it waits, and what room it needs.

use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::{Frame, Tape, TapeId, Term};

use super::{Layout, SizeClass};
use crate::paint::shape::TextStyle;
use crate::paint::text;
use crate::pictures::stage::question::{Asks, Question};

/// An answer that is being given on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub question: Question,
    /// While nothing is chosen: where that which is moved waits.
    pub candidate: i64,
    pub is_chosen: bool,
}

impl Answer {
    /// The answer to a question as the learner has it now. Nothing is chosen at first: what is dragged on a tape waits
    /// behind the log's end.
    #[must_use]
    pub fn of(question: Question, chosen: Option<i64>, frame: &Frame) -> Self {
        let waits_at = waits_at(&question, frame).map_or(question.start, |(offset, _)| offset.0);
        Answer { question, candidate: chosen.unwrap_or(waits_at), is_chosen: chosen.is_some() }
    }

    /// The number, or that there is none yet.
    #[must_use]
    pub fn said(&self) -> String {
        if self.is_chosen { self.candidate.to_string() } else { NOT_CHOSEN.to_owned() }
    }
}

const NOT_CHOSEN: &str = "?";
/// What a frame takes beside its cell, and what stays free beside it.
const FRAME_PX: f64 = 4.0;
const EDGE_PX: f64 = 4.0;

/// Where on its tape that which is dragged waits until the learner takes it, and what it is.
fn waits_at(question: &Question, frame: &Frame) -> Option<(Offset, Asks)> {
    let (id, asks) = question.on_tape()?;
    let tape = frame.tapes.iter().find(|tape| tape.id == *id)?;
    Some((tape.log_end.plus(waits_behind(tape)), asks))
}

/// So far behind the log's end an answer waits that the words there stay with their own bracket, and that nobody takes
/// it for an answer: the log's end often is one.
fn waits_behind(tape: &Tape) -> i64 {
    if tape.terms.contains(Term::LogEndOffset) { 2 } else { 1 }
}

impl Layout {
    /// How far behind the last log end an answer reaches while it waits. The room stays when it is taken, so that
    /// nothing scrolls under the hand.
    pub(super) fn answer_tail_px(&self, frame: &Frame) -> f64 {
        let waits = self.answer.as_ref().and_then(|answer| waits_at(&answer.question, frame));
        let Some((offset, asks)) = waits else { return 0.0 };
        let width = match asks {
            Asks::Cell => self.metrics.cell_width + FRAME_PX,
            _ => text::width_px(&self.answer_words(NOT_CHOSEN), TextStyle::SmallBold) + 26.0,
        };
        let behind = self.x_from_offset(offset) - self.x_from_offset(self.live_end) + width;
        behind + EDGE_PX + self.metrics.log_inset
    }

    /// What stands beside an answer's bar.
    #[must_use]
    pub fn answer_words(&self, said: &str) -> String {
        match self.size {
            SizeClass::Phone => said.to_owned(),
            _ => format!("your answer {said}"),
        }
    }

    /// From which border to which one the answer about this tape reaches: a bar stands on one, a frame fills a column.
    pub(in crate::pictures::stage) fn answer_span(&self, tape: &TapeId) -> Option<(Offset, Offset)> {
        let answer = self.answer.as_ref()?;
        let (asked, asks) = answer.question.on_tape()?;
        let at = Offset(answer.candidate);
        (asked == tape).then(|| (at, if asks == Asks::Cell { at.plus(1) } else { at }))
    }
}
