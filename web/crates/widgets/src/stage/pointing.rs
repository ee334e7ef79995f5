//! What mouse, finger and keys do on a stage: choose a thing, go from thing to thing, give an answer.

use kafka_lab_model::ids::{ConsumerIndex, Offset};
use kafka_lab_picture::frame::TapeId;
use leptos::prelude::*;
use web_drawing::host::{Surface, Transition};
use web_drawing::paint::key::Key;
use web_drawing::paint::shape::{Plane, Role, Shape, point};
use web_drawing::paint::subject::{MarkName, Subject};
use web_drawing::pictures::stage::aim;
use web_drawing::pictures::stage::focus::{self, Direction};
use web_drawing::pictures::stage::question::Asks;
use web_platform::events::{closest, consume, has_modifier};
use web_platform::focus::{blur, focus_element, focus_without_scrolling};
use web_playback::player::words::stage::NOT_CHOSEN;
use web_sys::{KeyboardEvent, MouseEvent, PointerEvent};

use super::controller::StageController;

pub(super) enum Drag {
    /// The pointer holds the answer this far from its place.
    Answer { held_px: f64 },
    /// A consumer's position, from the moment that it is pressed. It has no `offset` until the pointer has moved far
    /// enough to rule out a click.
    Position { key: Key, reader: (ConsumerIndex, TapeId), pressed_x: f64, offset: Option<Offset> },
}

const DRAG_THRESHOLD_PX: f64 = 6.0;

fn subject_of(shape: &Shape) -> Option<&Subject> {
    shape.target.as_ref().map(|target| &target.subject)
}

/// Gives all that the pointer does next to the box, so that a drag may leave the tape.
fn capture(event: &PointerEvent) -> Option<()> {
    closest(event, ".stage-canvas")?.set_pointer_capture(event.pointer_id()).ok()
}

impl StageController {
    /// A click or a tap: answers the question that is open on this tape, or chooses what was hit.
    pub(super) fn click(&mut self, surface: &mut Surface, event: &MouseEvent) {
        if let Some(Drag::Position { offset: Some(_), .. }) = self.drag.take() {
            return;
        }
        match surface.shape_at(event).or_else(|| self.focus_nearest(surface, event)).cloned() {
            Some(shape) if shape.role == Role::Slider => {}
            Some(shape) => self.choose(surface, &shape),
            None => self.playback.selected.set(None),
        }
    }

    /// A click in a machine's box, or near a wire, stands for one on its name or its mark, which it returns.
    fn focus_nearest<'a>(&self, surface: &'a Surface, event: &MouseEvent) -> Option<&'a Shape> {
        self.playback.on_seek.get_value()?;
        let at = surface.locate(event, Plane::Fixed);
        let name = aim::nearest_target(at, surface.shapes(), &self.frame, &self.layout)?;
        focus_without_scrolling(surface.painter.group(&name.key)?);
        Some(name)
    }

    fn choose(&self, surface: &mut Surface, shape: &Shape) {
        surface.painter.set_stop(Some(shape.key.clone()));
        match self.answered_by(subject_of(shape)) {
            Some(number) => self.playback.set_candidate(number),
            None => self.playback.selected.set(subject_of(shape).cloned()),
        }
    }

    /// The answer to an open question about brokers or a record, once this was pointed at.
    fn answered_by(&self, subject: Option<&Subject>) -> Option<i64> {
        let question = self.playback.question().get_untracked()?;
        question.with(self.playback.candidate.get_untracked().unwrap_or(question.start), subject?)
    }

    /// A press on the tape that is asked about takes hold of the answer: where it was pressed, or of its handle, which
    /// stays where it is.
    pub(super) fn take_hold(&mut self, surface: &Surface, event: &PointerEvent) -> Option<()> {
        self.drag = None;
        if event.button() != 0 {
            return None;
        }
        let (at, pressed) = (surface.locate(event, Plane::Scrolled), surface.shape_at(event));
        if let Some(shape) = pressed.filter(|_| self.playback.on_seek.read_value().is_some())
            && let Some(Subject::Mark { tape, mark: MarkName::Position(consumer) }) = subject_of(shape)
        {
            let reader = (*consumer, tape.clone());
            self.drag = Some(Drag::Position { key: shape.key.clone(), reader, pressed_x: at.x, offset: None });
            return None;
        }
        let answer = self.view.answer.as_ref()?;
        let (tape, asks) = answer.question.on_tape()?;
        let (number, held_px) = if pressed.is_some_and(|shape| shape.role == Role::Slider) {
            (answer.candidate, at.x - self.answer_x(answer.candidate, asks))
        } else {
            self.layout.tape_row(tape).filter(|row| (row.top..=row.bottom).contains(&at.y))?;
            (self.answer_at(at.x, asks), 0.0)
        };
        self.playback.set_candidate(number);
        self.drag = Some(Drag::Answer { held_px });
        capture(event)
    }

    /// A held answer or position follows the pointer.
    pub(super) fn drag(&mut self, surface: &mut Surface, event: &PointerEvent) -> Option<()> {
        let drag = self.drag.as_mut().filter(|_| event.buttons() == 1)?;
        let x = surface.locate(event, Plane::Scrolled).x;
        match drag {
            &mut Drag::Answer { held_px } => {
                let (_, asks) = self.view.answer.as_ref()?.question.on_tape()?;
                self.playback.set_candidate(self.answer_at(x - held_px, asks));
                Some(())
            }
            Drag::Position { pressed_x, offset: None, .. } if (x - *pressed_x).abs() < DRAG_THRESHOLD_PX => None,
            Drag::Position { key, offset, .. } => {
                *offset = Some(self.layout.offset_from_x(x));
                let y = surface.shapes().iter().find(|shape| shape.key == *key)?.at.y;
                surface.steer(key, point(x, y));
                capture(event)
            }
        }
    }

    /// A dragged position returns to its place, because only the engine moves it.
    pub(super) fn let_go(&mut self, is_dropped: bool) -> Option<()> {
        self.drag.take_if(|drag| matches!(drag, Drag::Answer { .. }));
        let Some(Drag::Position { reader: (consumer, tape), offset: Some(offset), .. }) = &self.drag else {
            return None;
        };
        self.redraw.get_or_insert(Transition::Glide);
        self.playback.on_seek.get_value().filter(|_| is_dropped)?.try_run((*consumer, tape.clone(), *offset))
    }

    /// Keys while something on the stage has the focus.
    pub(super) fn key(&self, surface: &mut Surface, event: &KeyboardEvent) {
        let Some(shape) = surface.shape_at(event).filter(|_| !has_modifier(event)).cloned() else { return };
        match event.key().as_str() {
            _ if shape.role == Role::Slider => return self.move_answer(event),
            key if let Some(direction) = Direction::of_key(key) => self.move_focus(surface, &shape, direction),
            "Enter" | " " => self.choose(surface, &shape),
            "Escape" => blur(event),
            _ => return,
        }
        consume(event);
    }

    fn move_focus(&self, surface: &mut Surface, from: &Shape, direction: Direction) {
        let Some(next) = focus::neighbour(surface.shapes(), &self.layout, from.key.as_str(), direction) else { return };
        let next = Key::from(next.to_owned());
        surface.painter.group(&next).inspect(|element| focus_element(element));
        surface.painter.set_stop(Some(next));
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

    /// The slider's numbers, for a reader who does not see it.
    pub(super) fn describe_answer(&self, surface: &Surface) -> Option<()> {
        let (answer, (first, last)) = (self.view.answer.as_ref()?, self.answers());
        let slider = surface.painter.group(&surface.shapes().iter().find(|shape| shape.role == Role::Slider)?.key)?;
        let unit = if answer.question.on_tape().is_some() { "offset " } else { "" };
        let said = if answer.is_chosen { format!("{unit}{}", answer.candidate) } else { NOT_CHOSEN.to_owned() };
        let values = [first.to_string(), last.to_string(), answer.candidate.to_string(), said];
        for (name, value) in
            ["aria-valuemin", "aria-valuemax", "aria-valuenow", "aria-valuetext"].into_iter().zip(values)
        {
            if slider.get_attribute(name).as_ref() != Some(&value) {
                slider.set_attribute(name, &value).ok()?;
            }
        }
        Some(())
    }

    /// The least and the largest answer. Some columns past the live end may be the answer, too.
    fn answers(&self) -> (i64, i64) {
        const BEYOND: i64 = 8;
        const FAR: i64 = 1_000;
        match self.view.answer.as_ref().filter(|answer| answer.question.on_tape().is_none()) {
            Some(answer) => (answer.question.start.saturating_sub(FAR), answer.question.start.saturating_add(FAR)),
            None => (self.layout.origin.0, self.layout.live_end.plus(BEYOND).0),
        }
    }

    /// The offset that a place on the scrolled plane answers with.
    fn answer_at(&self, x: f64, asks: Asks) -> i64 {
        let offset = match asks {
            Asks::Cell => self.layout.offset_from_x(x),
            Asks::HighWatermark | Asks::LogEnd | Asks::Border => self.layout.border_from_x(x),
        };
        let (first, last) = self.answers();
        offset.0.clamp(first, last)
    }

    /// Where an answer stands on the scrolled plane: a bar on a border, a frame in the middle of its column.
    fn answer_x(&self, number: i64, asks: Asks) -> f64 {
        let border = self.layout.x_from_offset(Offset(number));
        if asks == Asks::Cell { border + self.layout.metrics.pitch / 2.0 } else { border }
    }
}
