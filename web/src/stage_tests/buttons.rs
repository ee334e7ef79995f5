//! Every machine has a slot for its button, where there is room for slots. A slot lies on the thing that it acts
//! on, and on nothing else.

use kafka_lab_picture::frame::Frame;
use kafka_lab_picture::frame::picture::Host;
use kafka_lab_play::actions::Target;
use web_drawing::kit::button::TOUCH_HEIGHT;
use web_drawing::paint::shape::{Bounds, Role, Shape};
use web_drawing::pictures::stage::Layout;
use web_drawing::pictures::stage::layers::wires;

fn slot(shape: &Shape) -> Option<(Target, Bounds)> {
    let Role::Slot(target) = shape.role else { return None };
    Some((target, shape.first_rect()?.moved(shape.at)))
}

fn touch_target(slot: Bounds) -> Bounds {
    Bounds { y: slot.center().y - TOUCH_HEIGHT / 2.0, height: TOUCH_HEIGHT, ..slot }
}

pub(super) fn problems(shapes: &[Shape], texts: &[(String, Bounds)], frame: &Frame, layout: &Layout) -> Vec<String> {
    let (slots, mut problems) = (Vec::from_iter(shapes.iter().filter_map(slot)), Vec::new());
    let slot_of = |target: Target| slots.iter().find(|(owner, _)| *owner == target).map(|(_, area)| *area);
    for body in layout.bodies.iter().filter(|_| layout.has_buttons) {
        let (Host::Node(node), outer) = (&body.host, body.bounds) else { continue };
        let is_inside = |it: Bounds| {
            outer.x <= it.x && it.right() <= outer.right() && outer.y <= it.y && it.bottom() <= outer.bottom()
        };
        problems.extend((!slot_of((*node).into()).is_some_and(is_inside)).then(|| format!("{node} lacks its slot")));
    }
    for (wire, route) in wires::drawn(frame, layout) {
        let name = Target::Link(wire.link);
        let misplaced = slots.iter().filter(|(owner, area)| {
            matches!(owner, Target::Link(_))
                && route.crosses(if *owner == name { *area } else { touch_target(*area) }) != (*owner == name)
        });
        problems.extend(misplaced.map(|(owner, _)| format!("the slot of {owner:?} is wrong for {name:?}")));
    }
    for (owner, area) in &slots {
        let others =
            slots.iter().filter(|(other, _)| other != owner).map(|(other, area)| (format!("{other:?}"), *area));
        let covered = others.chain(texts.iter().cloned()).filter(|(_, its_area)| its_area.overlaps(*area));
        problems.extend(covered.map(|(other, _)| format!("the slot of {owner:?} covers {other}")));
    }
    problems
}
