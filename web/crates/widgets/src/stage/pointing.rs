//! What mouse, finger and keys do on a stage: choose a thing, go from thing to thing, give an answer.

use web_sys::{KeyboardEvent, MouseEvent, PointerEvent, SvgElement};

use super::stagehand::Stagehand;
use leptos::prelude::*;
use web_drawing::stage::focus::{self, Direction};
use web_drawing::stage::layers::answer;
use web_drawing::stage::subject::Subject;
use web_platform::events::{closest, consume, has_modifier};
use web_platform::focus::blur;

impl Stagehand {
    /// A click or a tap: answers the question that is open on this tape, or chooses what was hit.
    pub(super) fn click(&mut self, event: &MouseEvent) {
        match key_of(event) {
            Some(key) if key == answer::KEY => {}
            Some(key) => self.choose(&key),
            None => self.playback.selected.set(None),
        }
    }

    fn choose(&mut self, key: &str) {
        // A stop that the document refuses is only a stop that Tab does not reach.
        let _ = self.painter.set_stop(Some(key.to_owned()));
        let subject = self.painter.shape(key).and_then(|shape| Some(shape.target.as_ref()?.subject.clone()));
        match self.answered_by(subject.as_ref()) {
            Some(number) => self.playback.set_candidate(number),
            None => self.playback.selected.set(subject),
        }
    }

    /// The answer to an open question about brokers or a record, once this was pointed at.
    fn answered_by(&self, subject: Option<&Subject>) -> Option<i64> {
        let question = self.playback.question().get_untracked()?;
        question.with(self.playback.candidate.get_untracked().unwrap_or(question.start), subject?)
    }

    /// A press on the tape that is asked about takes hold of the answer: where it was pressed, or of its handle, which
    /// stays where it is.
    pub(super) fn take_hold(&mut self, event: &PointerEvent) -> Option<()> {
        let (x, y) = self.place(event).filter(|_| event.button() == 0)?;
        let answer = self.view.answer.as_ref()?;
        let (tape, asks) = answer.question.on_tape()?;
        let (number, held_px) = if key_of(event).as_deref() == Some(answer::KEY) {
            (answer.candidate, x - self.answer_x(answer.candidate, asks))
        } else {
            self.is_on_tape(tape, y).then(|| (self.answer_at(x, asks), 0.0))?
        };
        self.playback.set_candidate(number);
        self.held_px = Some(held_px);
        // Gives all that the pointer does next to the canvas, so that a drag may leave the tape.
        closest(event, ".stage-canvas")?.set_pointer_capture(event.pointer_id()).ok()
    }

    /// A held answer follows the pointer.
    pub(super) fn drag(&self, event: &PointerEvent) -> Option<()> {
        let (held_px, (x, _)) = (self.held_px?, self.place(event)?);
        self.playback.set_candidate(self.answer_at(x - held_px, self.view.answer.as_ref()?.question.on_tape()?.1));
        Some(())
    }

    /// Where on the scrolled plane an event took place.
    fn place(&self, event: &PointerEvent) -> Option<(f64, f64)> {
        let bounds = self.painter.scroller.get_bounding_client_rect();
        let x = f64::from(event.client_x()) - bounds.left() + f64::from(self.painter.scroller.scroll_left());
        let y = f64::from(event.client_y()) - bounds.top();
        let scale = self.layout.fit.scale();
        (bounds.width() > 0.0).then_some((x / scale, y / scale))
    }

    /// Keys while something on the stage has the focus.
    pub(super) fn key(&mut self, event: &KeyboardEvent) {
        let Some(key) = key_of(event).filter(|_| !has_modifier(event)) else { return };
        match event.key().as_str() {
            _ if key == answer::KEY => return self.move_answer(event),
            "ArrowLeft" => self.move_focus(&key, Direction::Left),
            "ArrowRight" => self.move_focus(&key, Direction::Right),
            "ArrowUp" => self.move_focus(&key, Direction::Up),
            "ArrowDown" => self.move_focus(&key, Direction::Down),
            "Enter" | " " => self.choose(&key),
            "Escape" => blur(event),
            _ => return,
        }
        consume(event);
    }

    fn move_focus(&mut self, from: &str, direction: Direction) {
        if let Some(next) = focus::neighbour(&self.shapes, &self.layout, from, direction) {
            // What can't have the focus leaves it where it is.
            let _ = self.painter.set_stop(Some(next.to_owned()));
            let _ = self.painter.group(next).map(SvgElement::focus);
        }
    }

    fn move_answer(&self, event: &KeyboardEvent) {
        let Some(question) = self.playback.question().get_untracked() else { return };
        let (chosen, (first, last)) = (self.playback.candidate.get_untracked(), self.answers());
        let step = |by| self.playback.set_candidate(question.stepped(chosen, by).clamp(first, last));
        match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => step(-1),
            "ArrowRight" | "ArrowUp" => step(1),
            "PageDown" => step(-10),
            "PageUp" => step(10),
            "Home" => self.playback.set_candidate(first),
            "End" => self.playback.set_candidate(last),
            "Enter" => self.playback.commit_answer(),
            _ => return,
        }
        consume(event);
    }
}

/// The key of the shape around an event's target.
pub fn key_of(event: &web_sys::Event) -> Option<String> {
    closest(event, "g[data-key][role]")?.get_attribute("data-key")
}
