//! The boxes of machines, what is inside them, and the glow around the step's subject.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::Frame;
use kafka_lab_picture::frame::picture::{Focus, Host};

use super::readers_over_time;
use crate::kit::machine;
use crate::paint::shape::{Point, Role, Shape, grow, rect};
use crate::pictures::stage::layout::{Layout, host_key};
use crate::pictures::stage::sight;

pub fn subject(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let areas = sight::subject(frame, layout);
    let shape = Shape::new("subject".into(), Point::default(), "is-subject").behind();
    // A verdict is loud enough, and a glow around everything would single out nothing.
    let is_plain = areas.len() > 1 || matches!(frame.picture.subject, Some(Focus::Verdict | Focus::Logs));
    let class = if is_plain { "hit" } else { "subject-glow" };
    let shape = areas.iter().fold(shape, |shape, area| shape.rect(grow(*area, 3.0), machine::RADIUS + 3.0, class));
    if areas.is_empty() { Vec::new() } else { vec![shape] }
}

pub fn boxes(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let shapes = layout.bodies.iter().map(|placed| {
        let key = format!("body/{}", host_key(&placed.host));
        let mut shape = machine::chassis(key, placed.bounds, placed.heading, placed.class);
        if let Host::Node(node) = placed.host {
            shape.role = Role::Machine(node.into());
        }
        if let (Host::Node(Endpoint::Consumer(member)), false) = (&placed.host, frame.groups.is_empty()) {
            let tab = rect(machine::PADDING, -5.0, 44.0, 9.0);
            shape = shape.rect(tab, 2.0, readers_over_time::member_fill(*member));
        }
        shape
    });
    shapes.collect()
}

/// The layout has already drawn these, because it had to measure them.
pub fn contents(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes: Vec<Shape> = Vec::new();
    for mut shape in layout.contents.shapes.iter().filter(|shape| !shape.inks.is_empty()).cloned() {
        // A tray may hold a record twice, and two bodies may claim one chip.
        while shapes.iter().any(|other| other.key == shape.key) {
            shape.key = format!("{}+", shape.key).into();
        }
        shapes.push(shape.with_names(&frame.names));
    }
    shapes
}
