//! Moves the picture when machines or replicas come or go. Logs change too often for that, and are painted at once.

use kafka_lab_view::cluster::ClusterState;
use wasm_bindgen::JsValue;
use web_platform::dom::{find, find_all};

use super::layers;
use super::layout::Layout;
use super::surface::node_key;
use crate::animator::{Animator, CHANGE_MS};
use crate::paint::painter::Painter;
use crate::paint::shape::{Bounds, Plane, Shape, rect};
use crate::paint::viewport::Viewport;

/// Where the machines of the stage that a cluster view replaces were, in units of that stage's width.
#[derive(Clone, Debug, Default)]
pub struct Origins(Vec<(String, Bounds)>);

impl Origins {
    #[must_use]
    pub fn of_stage() -> Self {
        let Some(stage) = find(".stage-area .stage-canvas") else { return Origins::default() };
        let whole = stage.get_bounding_client_rect();
        let origins = find_all(&stage, ".machine-body").into_iter().filter_map(|body| {
            let (key, at) = (body.parent_element()?.get_attribute("data-key")?, body.get_bounding_client_rect());
            let [x, y, width, height] =
                [at.x() - whole.x(), at.y() - whole.y(), at.width(), at.height()].map(|px| px / whole.width().max(1.0));
            Some((key.strip_prefix("body/")?.to_owned(), rect(x, y, width, height)))
        });
        Origins(origins.collect())
    }

    /// The cluster's picture with only those machines, each where it was.
    pub(super) fn picture(&self, state: &ClusterState, mut layout: Layout) -> Vec<Shape> {
        let unit = layout.bounds.width;
        layout.zones.clear();
        layout.cards.retain_mut(|card| {
            let origin = self.0.iter().find(|(key, _)| *key == node_key(card.entity));
            origin
                .map(|(_, it)| card.bounds = rect(it.x * unit, it.y * unit, it.width * unit, it.height * unit))
                .is_some()
        });
        layers::still(state, &layout)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

#[derive(Default)]
pub(super) struct Glide {
    /// What is on screen, or on its way there.
    pub shapes: Vec<Shape>,
    animator: Option<Animator>,
    /// A picture that came during the move. Records would slide into each other's places if it were blended.
    is_stale: bool,
}

impl Glide {
    pub(super) fn show(&mut self, painter: &mut Painter, shapes: Vec<Shape>, moves: bool) -> Result<(), JsValue> {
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
        self.advance(painter, 0.0)
    }

    pub(super) fn is_moving(&self) -> bool {
        self.animator.is_some()
    }

    pub(super) fn advance(&mut self, painter: &mut Painter, delta_ms: f64) -> Result<(), JsValue> {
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
