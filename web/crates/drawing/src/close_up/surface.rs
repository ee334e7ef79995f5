//! Paints a drawing, and lets each shape glide from where it was. A glide takes the same time at any playback speed.

use std::sync::atomic::{AtomicU32, Ordering};

use wasm_bindgen::JsValue;
use web_sys::HtmlElement;

use super::drawing::Drawing;
use crate::stage::motion::{Fade, Move};
use crate::stage::painter::Painter;
use crate::stage::shape::{Plane, Shape};

const GLIDE_MS: f64 = 500.0;

pub(super) struct Surface {
    painter: Painter,
    size: [f64; 3],
    /// Including those that are fading out.
    shapes: Vec<Shape>,
    /// Each with how far it has come, from 0 to 1.
    moves: Vec<(Move, f64)>,
}

impl Surface {
    pub(super) fn new(host: &HtmlElement) -> Result<Self, JsValue> {
        // Stages count up from 0, and cluster views down from the maximum.
        static NEXT_ID: AtomicU32 = AtomicU32::new(u32::MAX / 2);
        let painter = Painter::new(host, NEXT_ID.fetch_add(1, Ordering::Relaxed))?;
        Ok(Surface { painter, size: [0.0; 3], shapes: Vec::new(), moves: Vec::new() })
    }

    pub(super) fn is_moving(&self) -> bool {
        !self.moves.is_empty()
    }

    pub(super) fn show(&mut self, drawing: Drawing, glides: bool) -> Result<(), JsValue> {
        let size = [drawing.width, drawing.height, drawing.scale];
        if std::mem::replace(&mut self.size, size) != size {
            self.painter.set_scaled_size(drawing.width, drawing.height, drawing.scale)?;
        }
        let before = std::mem::take(&mut self.shapes);
        if glides && !before.is_empty() {
            self.plan(before, &drawing);
        } else {
            self.moves.drain(..).try_for_each(|(it, _)| self.painter.fade(&it.key, 1.0))?;
        }
        self.shapes.splice(..0, drawing.shapes);
        self.painter.show(Plane::Scrolled, &self.shapes)?;
        self.painter.show(Plane::Fixed, &self.shapes)?;
        self.advance(0.0)
    }

    /// Starts a move for each difference, and keeps the shapes that are leaving.
    fn plan(&mut self, mut before: Vec<Shape>, drawing: &Drawing) {
        for shape in drawing.shapes.iter().filter(|shape| shape.plane == Plane::Scrolled) {
            let old = before.iter().position(|old| old.key == shape.key).map(|index| before.remove(index).at);
            let origin = || drawing.origins.iter().find(|(key, _)| *key == shape.key).map(|(_, at)| *at);
            if old != Some(shape.at) || self.is_leaving(shape) {
                let (from, fade) = old.or_else(origin).map_or((shape.at, Fade::In), |from| (from, Fade::Stays));
                self.start(Move { key: shape.key.clone(), from, to: shape.at, fade });
            }
        }
        for shape in before.into_iter().filter(|shape| shape.plane == Plane::Scrolled) {
            if !self.is_leaving(&shape) {
                self.start(Move { key: shape.key.clone(), from: shape.at, to: shape.at, fade: Fade::Out });
            }
            self.shapes.push(shape);
        }
    }

    fn is_leaving(&self, shape: &Shape) -> bool {
        self.moves.iter().any(|(it, _)| it.fade == Fade::Out && it.key == shape.key)
    }

    /// A shape that is already on its way goes on from where it is.
    fn start(&mut self, new: Move) {
        let here = self.moves.extract_if(.., |(it, _)| it.key == new.key).last().map(|(it, t)| it.at(t));
        self.moves.push((Move { from: here.unwrap_or(new.from), ..new }, 0.0));
    }

    pub(super) fn advance(&mut self, elapsed_ms: f64) -> Result<(), JsValue> {
        for (it, t) in &mut self.moves {
            *t += elapsed_ms / GLIDE_MS;
            self.painter.place(&it.key, it.at(*t))?;
            self.painter.fade(&it.key, it.opacity(*t))?;
        }
        let count = self.shapes.len();
        for (it, _) in self.moves.extract_if(.., |(_, t)| *t >= 1.0).filter(|(it, _)| it.fade == Fade::Out) {
            self.shapes.retain(|shape| shape.key != it.key);
        }
        if self.shapes.len() < count {
            self.painter.forget_others(&self.shapes);
        }
        Ok(())
    }
}
