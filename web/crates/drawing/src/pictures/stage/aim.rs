//! What a press means that has hit no target: the machine that it is in, or else the nearest wire or machine.

use kafka_lab_picture::frame::Frame;

use super::layers::wires;
use super::layout::Layout;
use crate::kit::button::TOUCH_HEIGHT;
use crate::kit::machine::CHIP_HEIGHT;
use crate::paint::shape::{Point, Shape, grow, point};
use crate::paint::subject::Subject;

/// The shape that selects it. This makes a wire and a chip large enough for a finger.
#[must_use]
pub fn nearest_target<'a>(at: Point, shapes: &'a [Shape], frame: &Frame, layout: &Layout) -> Option<&'a Shape> {
    let machine = |reach: f64| {
        let body = layout.bodies.iter().find(|body| grow(body.bounds, reach).contains(at))?;
        shapes.iter().find(|shape| shape.target.is_some() && shape.at == point(body.bounds.x, body.bounds.y))
    };
    let wire = || {
        let distances = wires::drawn(frame, layout).into_iter().map(|(wire, route)| (wire.link, route.distance(at)));
        let (link, _) = distances.filter(|it| it.1 <= TOUCH_HEIGHT / 2.0).min_by(|a, b| a.1.total_cmp(&b.1))?;
        shapes.iter().find(|shape| shape.target.as_ref().is_some_and(|target| target.subject == Subject::Link(link)))
    };
    machine(0.0).or_else(wire).or_else(|| machine((TOUCH_HEIGHT - CHIP_HEIGHT) / 2.0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pictures::stage::{View, layers, sample};

    #[test]
    fn a_finger_finds_each_machine_and_the_whole_length_of_a_wire_between_brokers() {
        let frame = sample::cluster();
        let layout = Layout::of(&frame, &View { height_px: Some(400.0), ..View::of_width(390.0) });
        let shapes = layers::draw(layers::STANDARD, &frame, &layout);
        let target = |at| nearest_target(at, &shapes, &frame, &layout);
        for body in &layout.bodies {
            let corner = point(body.bounds.x, body.bounds.y);
            assert_eq!(target(body.bounds.center()).map(|shape| shape.at), Some(corner), "{:?}", body.host);
        }
        let in_gutter =
            wires::drawn(&frame, &layout).into_iter().filter(|(wire, _)| wires::is_between_brokers(wire.link));
        let places: Vec<_> = in_gutter.flat_map(|(wire, route)| [0.3, 0.7].map(|t| (wire.link, route.at(t)))).collect();
        assert!(!places.is_empty());
        for (link, at) in places {
            assert_eq!(target(at).and_then(|shape| Some(shape.target.clone()?.subject)), Some(Subject::Link(link)));
        }
        assert_eq!(target(point(-100.0, -100.0)), None);
    }
}
