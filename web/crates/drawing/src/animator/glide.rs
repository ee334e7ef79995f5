//! The animator for a live picture. Machines move when they come or go, but logs change too often for that.

use wasm_bindgen::JsValue;

use super::{Animator, CHANGE_MS};
use crate::paint::painter::Painter;
use crate::paint::shape::{Plane, Shape};
use crate::paint::viewport::Viewport;

#[derive(Default)]
pub struct Glide {
    /// What is on screen, or on its way there.
    pub shapes: Vec<Shape>,
    pub(super) animator: Option<Animator>,
    /// A picture that came during the move. Records would slide into each other's places if it were blended.
    is_stale: bool,
}

impl Glide {
    pub fn show(&mut self, painter: &mut Painter, shapes: Vec<Shape>, moves: bool) -> Result<(), JsValue> {
        self.retarget(shapes, moves);
        self.advance(painter, 0.0)
    }

    pub(super) fn retarget(&mut self, shapes: Vec<Shape>, moves: bool) {
        let before = std::mem::replace(&mut self.shapes, shapes);
        if moves {
            let animator = self.animator.get_or_insert_with(|| {
                let mut animator = Animator::default();
                animator.retarget(&before, Viewport::default(), 0.0);
                animator
            });
            animator.retarget(&self.shapes, Viewport::default(), CHANGE_MS);
        }
        self.is_stale = true;
    }

    pub fn is_moving(&self) -> bool {
        self.animator.is_some()
    }

    pub fn advance(&mut self, painter: &mut Painter, delta_ms: f64) -> Result<(), JsValue> {
        if let Some(animator) = &mut self.animator {
            animator.advance(delta_ms);
            painter.show(Plane::Scrolled, &Vec::from_iter(animator.shapes().map(|(shape, _)| shape.clone())))?;
            animator.shapes().try_for_each(|(shape, opacity)| painter.fade(&shape.key, opacity))?;
        }
        self.animator.take_if(|animator| !animator.is_moving());
        if !self.is_moving() && std::mem::take(&mut self.is_stale) {
            painter.show(Plane::Scrolled, &self.shapes)?;
        }
        Ok(())
    }
}
