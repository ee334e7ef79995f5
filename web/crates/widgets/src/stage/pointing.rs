//! What mouse, finger and keys do on a stage: choose a thing, go from thing to thing, give an answer.

use kafka_lab_model::ids::Offset;
use web_sys::{KeyboardEvent, MouseEvent, PointerEvent, SvgElement};

use super::stagehand::Stagehand;
use leptos::prelude::*;
use web_drawing::paint::shape::{point, rect};
use web_drawing::paint::subject::{MarkName, Subject};
use web_drawing::pictures::stage::focus::{self, Direction};
use web_drawing::pictures::stage::layers::answer;
use web_platform::events::{closest, consume, has_modifier};
use web_platform::focus::{blur, focus_without_scrolling};

/// A consumer's position, from the moment that it is pressed.
pub(super) struct DraggedPosition {
    key: String,
    pressed_x: f64,
    /// `None` until the pointer has moved far enough to rule out a click.
    offset: Option<Offset>,
}

const DRAG_THRESHOLD_PX: f64 = 6.0;

impl Stagehand {
    /// A click or a tap: answers the question that is open on this tape, or chooses what was hit.
    pub(super) fn click(&mut self, event: &MouseEvent) {
        if self.dragged.take().is_some_and(|dragged| dragged.offset.is_some()) {
            return;
        }
        match key_of(event).or_else(|| self.focus_body(event)) {
            Some(key) if key == answer::KEY => {}
            Some(key) => self.choose(&key),
            None => self.playback.selected.set(None),
        }
    }

    /// A click anywhere in a machine's box stands for one on its name. Returns that name's key.
    fn focus_body(&self, event: &MouseEvent) -> Option<String> {
        let (x, y) = self.place(event).filter(|_| self.playback.on_seek.read_value().is_some())?;
        let x = x - f64::from(self.painter.scroller.scroll_left()) / self.layout.fit.scale();
        let body = self.layout.bodies.iter().find(|body| body.bounds.overlaps(rect(x, y, 1.0, 1.0)))?;
        let name = self
            .shapes
            .iter()
            .find(|shape| shape.target.is_some() && shape.at == point(body.bounds.x, body.bounds.y))?;
        focus_without_scrolling(self.painter.group(&name.key)?);
        Some(name.key.clone())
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
        let position =
            key_of(event).filter(|key| key.starts_with("position/") && self.playback.on_seek.read_value().is_some());
        self.dragged = position.map(|key| DraggedPosition { key, pressed_x: x, offset: None });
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

    /// A held answer or position follows the pointer.
    pub(super) fn drag(&mut self, event: &PointerEvent) -> Option<()> {
        if self.dragged.is_some() && event.buttons() == 1 {
            return self.drag_position(event);
        }
        let (held_px, (x, _)) = (self.held_px?, self.place(event)?);
        self.playback.set_candidate(self.answer_at(x - held_px, self.view.answer.as_ref()?.question.on_tape()?.1));
        Some(())
    }

    fn drag_position(&mut self, event: &PointerEvent) -> Option<()> {
        let ((x, _), dragged) = (self.place(event)?, self.dragged.as_mut()?);
        if dragged.offset.is_none() && (x - dragged.pressed_x).abs() < DRAG_THRESHOLD_PX {
            return None;
        }
        dragged.offset = Some(self.layout.offset_from_x(x));
        let y = self.painter.shape(&dragged.key)?.at.y;
        self.painter.place(&dragged.key, point(x, y)).ok()?;
        closest(event, ".stage-canvas")?.set_pointer_capture(event.pointer_id()).ok()
    }

    /// A dragged position returns to its place, because only the engine moves it.
    pub(super) fn let_go(&mut self, is_dropped: bool) -> Option<()> {
        self.held_px = None;
        let DraggedPosition { key, offset, .. } = self.dragged.as_ref()?;
        let shape = self.shapes.iter().find(|shape| shape.key == *key)?;
        self.painter.place(key, shape.at).ok()?;
        let Subject::Mark { tape, mark: MarkName::Position(consumer) } = &shape.target.as_ref()?.subject else {
            return None;
        };
        self.playback.on_seek.get_value()?.try_run((*consumer, tape.clone(), offset.filter(|_| is_dropped)?))
    }

    /// Where on the scrolled plane an event took place.
    fn place(&self, event: &MouseEvent) -> Option<(f64, f64)> {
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
