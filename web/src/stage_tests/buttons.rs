//! Every machine has a slot for its button. A slot lies on the thing that it acts on, and on nothing else.

use kafka_lab_view::frame::Frame;
use kafka_lab_view::frame::picture::Host;
use web_drawing::kit::button::{SLOT_PREFIX, TOUCH_HEIGHT};
use web_drawing::paint::shape::{Bounds, Ink, Shape};
use web_drawing::pictures::stage::Layout;
use web_drawing::pictures::stage::layers::{messages, wires};

fn slot(shape: &Shape) -> Option<(&str, Bounds)> {
    let Ink::Rect { bounds, .. } = shape.inks.first()? else { return None };
    Some((shape.key.strip_prefix(SLOT_PREFIX)?, bounds.moved(shape.at)))
}

fn is_on_wire(owner: &str) -> bool {
    owner.contains('-') && !owner.starts_with(messages::KEY)
}

fn touch_target(slot: Bounds) -> Bounds {
    Bounds { y: slot.center().y - TOUCH_HEIGHT / 2.0, height: TOUCH_HEIGHT, ..slot }
}

pub(super) fn problems(shapes: &[Shape], texts: &[(String, Bounds)], frame: &Frame, layout: &Layout) -> Vec<String> {
    let (slots, mut problems) = (Vec::from_iter(shapes.iter().filter_map(slot)), Vec::new());
    let slot_of = |name: &str| slots.iter().find(|(owner, _)| *owner == name).map(|(_, area)| *area);
    for body in &layout.bodies {
        let (Host::Node(node), outer) = (&body.host, body.bounds) else { continue };
        let is_inside = |it: Bounds| {
            outer.x <= it.x && it.right() <= outer.right() && outer.y <= it.y && it.bottom() <= outer.bottom()
        };
        problems.extend((!slot_of(&node.to_string()).is_some_and(is_inside)).then(|| format!("{node} lacks its slot")));
    }
    for (wire, route) in wires::drawn(frame, layout) {
        let name = format!("{}-{}", wire.link.from, wire.link.to);
        let misplaced = slots.iter().filter(|(owner, area)| {
            is_on_wire(owner)
                && route.crosses(if *owner == name { *area } else { touch_target(*area) }) != (*owner == name)
        });
        problems.extend(misplaced.map(|(owner, _)| format!("the slot of {owner} is wrong for the wire {name}")));
    }
    for (owner, area) in &slots {
        let others = slots.iter().copied().chain(texts.iter().map(|(text, area)| (text.as_str(), *area)));
        let covered = others.filter(|(other, its_area)| other != owner && its_area.overlaps(*area));
        problems.extend(covered.map(|(other, _)| format!("the slot of {owner} covers {other}")));
    }
    problems
}
