//! Carries the machines from one picture to another that takes its place, such as from a stage to the cluster view.

use kafka_lab_picture::cluster::Entity;

use crate::kit::machine::{Band, chassis};
use crate::paint::shape::{Bounds, Role, Shape, point};
use crate::paint::viewport::Viewport;

/// Where the machines of the picture that is being replaced were, in units of its width.
#[derive(Default)]
pub(super) struct Origins(Vec<(Entity, Bounds)>);

impl Origins {
    pub(super) fn of(shapes: &[Shape], viewport: Viewport, scroll_top: f64) -> Origins {
        let origins = shapes.iter().filter_map(|shape| {
            let Role::Machine(entity) = shape.role else { return None };
            let body = Bounds { x: shape.at.x, y: shape.at.y, ..shape.first_rect()? };
            let seen = body.scaled(viewport.scale).moved(point(0.0, -scroll_top));
            Some((entity, seen.scaled(1.0 / viewport.width.max(1.0))))
        });
        Origins(origins.collect())
    }

    /// The empty boxes of those of these machines that were there too, each where it was.
    pub(super) fn bodies(&self, shapes: &[Shape], viewport: Viewport) -> Vec<Shape> {
        let bodies = self.0.iter().filter_map(|(entity, was)| {
            let shape = shapes.iter().find(|shape| shape.role == Role::Machine(*entity))?;
            let bounds = was.scaled(viewport.width / viewport.scale);
            Some(Shape { plane: shape.plane, ..chassis(shape.key.to_string(), bounds, Band::Top(30.0), shape.class) })
        });
        bodies.collect()
    }
}
