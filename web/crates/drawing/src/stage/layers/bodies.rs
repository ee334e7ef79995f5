//! The boxes of machines, what is inside them, and the glow around the step's subject.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_view::frame::Frame;
use kafka_lab_view::frame::picture::{Focus, Host};

use super::readers_over_time;
use crate::stage::layout::{Layout, host_key};
use crate::stage::shape::{Point, Shape, grow, point, rect};
use crate::stage::{body, sight};

pub fn subject(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let areas = sight::subject(frame, layout);
    let shape = Shape::new("subject".into(), Point::default(), "is-subject").behind();
    // A verdict is loud enough, and a glow around everything would single out nothing.
    let is_plain = areas.len() > 1 || matches!(frame.picture.subject, Some(Focus::Verdict | Focus::Logs));
    let class = if is_plain { "hit" } else { "subject-glow" };
    let shape = areas.iter().fold(shape, |shape, area| shape.rect(grow(*area, 2.5), 8.0, class));
    if areas.is_empty() { Vec::new() } else { vec![shape] }
}

pub fn boxes(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let shapes = layout.bodies.iter().map(|placed| {
        let entity = if let Host::Node(node) = placed.host { Some(node.into()) } else { None };
        let key = format!("body/{}", host_key(&placed.host));
        let mut shape = body::outline(key, placed.bounds, placed.class, entity).behind();
        if let (Host::Node(Endpoint::Consumer(member)), false) = (&placed.host, frame.groups.is_empty()) {
            let tab = rect(body::PADDING, -5.0, 44.0, 9.0);
            shape = shape.rect(tab, 2.0, readers_over_time::member_fill(*member));
        }
        shape
    });
    shapes.collect()
}

/// A sign on the corner of each body that isn't running.
pub fn badges(_: &Frame, layout: &Layout) -> Vec<Shape> {
    let shapes = layout.bodies.iter().filter_map(|placed| {
        let sign = match placed.class {
            "cv-crashed" => "m-3.5 -3.5l7 7m0 -7l-7 7",
            "cv-frozen" => "m-2.5 -4v8m5 0v-8",
            "cv-stopped" => "m-4 0h8",
            _ => return None,
        };
        let corner = point(placed.bounds.right() - 3.0, placed.bounds.y + 3.0);
        let shape = Shape::new(format!("badge/{}", host_key(&placed.host)), corner, placed.class).behind();
        Some(shape.rect(rect(-8.5, -8.5, 17.0, 17.0), 8.5, "tone-fill").path(sign, "badge-sign"))
    });
    shapes.collect()
}

/// The layout has already drawn these, because it had to measure them.
pub fn contents(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes: Vec<Shape> = Vec::new();
    for mut shape in layout.contents.shapes.iter().filter(|shape| !shape.inks.is_empty()).cloned() {
        // A tray may hold a record twice, and two bodies may claim one chip.
        while shapes.iter().any(|other| other.key == shape.key) {
            shape.key.push('+');
        }
        shapes.push(shape.with_names(&frame.names));
    }
    shapes
}
