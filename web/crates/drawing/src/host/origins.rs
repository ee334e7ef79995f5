//! Carries the machines from one picture to another that takes its place, such as from a toy to the first step.

use kafka_lab_picture::cluster::Entity;

use crate::kit::machine::{Band, chassis};
use crate::paint::shape::{Bounds, Point, Role, Shape, point};
use crate::paint::viewport::Viewport;

/// Where the machines of the picture that is being replaced were.
#[derive(Default)]
pub(super) struct Origins {
    /// From its box's corner, in units of its width.
    machines: Vec<(Entity, Bounds)>,
    /// Of its box, in the window.
    corner: Point,
}

impl Origins {
    pub(super) fn of(shapes: &[Shape], viewport: Viewport, scroll_top: f64, corner: Point) -> Origins {
        let machines = shapes.iter().filter_map(|shape| {
            let Role::Machine(entity) = shape.role else { return None };
            let body = Bounds { x: shape.at.x, y: shape.at.y, ..shape.first_rect()? };
            let seen = body.scaled(viewport.scale).moved(point(0.0, -scroll_top));
            Some((entity, seen.scaled(1.0 / viewport.width.max(1.0))))
        });
        Origins { machines: machines.collect(), corner }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.machines.is_empty()
    }

    /// The empty boxes of those of these machines that were there too, each where it was. `corner` is that of the new
    /// picture's box.
    pub(super) fn bodies(&self, shapes: &[Shape], viewport: Viewport, corner: Point) -> Vec<Shape> {
        let bodies = self.machines.iter().filter_map(|(entity, was)| {
            let shape = shapes.iter().find(|shape| shape.role == Role::Machine(*entity))?;
            let bounds = was.scaled(viewport.width).moved(self.corner - corner).scaled(1.0 / viewport.scale);
            Some(Shape { plane: shape.plane, ..chassis(shape.key.to_string(), bounds, Band::Top(30.0), shape.class) })
        });
        bodies.collect()
    }
}
