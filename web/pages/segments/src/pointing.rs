//! A tape is gone through with the arrow keys, and a click chooses what is on it.

use std::sync::Arc;

use kafka_lab_inspect::inspect::{Place, Window};
use leptos::prelude::*;
use web_sys::{KeyboardEvent, MouseEvent, SvgElement};

use super::picture::part_of;
use super::reading::Reading;
use web_drawing::host::key_of;
use web_drawing::paint::shape::Shape;
use web_drawing::pictures::stage::focus::{Direction, neighbour};
use web_drawing::pictures::stage::{Layout, Subject};
use web_platform::events::{consume, has_modifier};
use web_platform::focus::{focus, focus_element};

/// What was drawn, for what is done on it.
pub(super) struct Pointing {
    pub(super) shapes: Vec<Shape>,
    pub(super) layout: Layout,
    pub(super) window: Arc<Window>,
    /// The one thing that Tab reaches.
    pub(super) stop: RwSignal<String>,
    pub(super) reading: Reading,
}

impl Pointing {
    pub(super) fn click(&self, event: &MouseEvent) {
        key_of(event).inspect(|key| self.choose(key));
    }

    pub(super) fn key(&self, event: &KeyboardEvent) {
        let Some(key) = key_of(event).filter(|_| !has_modifier(event)) else { return };
        match event.key().as_str() {
            name if let Some(direction) = Direction::of_key(name) => self.step(&key, direction),
            "PageUp" => self.turn(Reading::earlier),
            "PageDown" => self.turn(Reading::later),
            "Enter" | " " => self.choose(&key),
            _ => return,
        }
        consume(event);
    }

    fn choose(&self, key: &str) {
        let target = self.shapes.iter().find(|shape| shape.key == key).and_then(|shape| shape.target.as_ref());
        let (tape, offset) = match target.map(|target| &target.subject) {
            Some(Subject::Cell { tape, offset } | Subject::Batch { tape, base: offset, .. }) => (tape, *offset),
            _ => return,
        };
        self.stop.set(key.to_owned());
        let batches = part_of(&self.window, tape).map(|part| part.batches.as_slice()).unwrap_or_default();
        if let Some(row) = batches.iter().find(|row| row.place.offset <= offset && offset <= row.last) {
            self.reading.choose(Place { offset, ..row.place });
        }
    }

    /// To the next thing that way; at either end of a tape to another window.
    fn step(&self, key: &str, direction: Direction) {
        match (neighbour(&self.shapes, &self.layout, key, direction), direction) {
            (Some(next), _) => {
                self.stop.set(next.to_owned());
                focus(&format!(".segments-tape g[role][data-key='{next}']"));
            }
            (None, Direction::Left) => self.turn(Reading::earlier),
            (None, Direction::Right) => self.turn(Reading::later),
            (None, Direction::Up | Direction::Down) => {}
        }
    }

    /// To another window; the focus stays on the tape.
    fn turn(&self, step: fn(Reading) -> bool) {
        self.reading.takes_focus.set_value(step(self.reading));
    }
}

/// The thing that Tab reaches is scrolled to; after a step to another window the focus goes along.
pub(super) fn show_stop(picture: &SvgElement, reading: Reading) {
    let Ok(Some(stop)) = picture.query_selector("g[tabindex='0']") else { return };
    if let Ok(Some(scroller)) = picture.closest(".stage-scroll") {
        let (cell, all) = (stop.get_bounding_client_rect(), scroller.get_bounding_client_rect());
        if cell.left() < all.left() || cell.left() + cell.width() > all.left() + all.width() {
            #[expect(clippy::cast_possible_truncation, reason = "a place on a screen; `as` saturates")]
            scroller.set_scroll_left(scroller.scroll_left() + (cell.left() - all.left() - all.width() / 2.0) as i32);
        }
    }
    if reading.takes_focus.get_value() {
        reading.takes_focus.set_value(false);
        focus_element(&stop);
    }
}
