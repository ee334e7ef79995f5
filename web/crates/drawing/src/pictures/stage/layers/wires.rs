//! The wires between machines, what is amiss on them, and the slots for their buttons.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::picture::Host;
use kafka_lab_picture::frame::{Direction, Frame, ReplicaRole, TapeId, Wire, wire_words};
use kafka_lab_play::actions::Target;
use kafka_lab_sim::command::Link;

use super::{isr, verdicts};
use crate::kit::wire::{self, Fault, Route};
use crate::kit::{button, fault};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, grow, label, point, rect};
use crate::paint::subject::Subject;
use crate::paint::text;
use crate::pictures::stage::layout::Layout;
use crate::pictures::stage::{labels, routing};

/// Where along a wire its mark or its button may go, the best first.
const SPOTS: [f64; 13] = [0.5, 0.58, 0.42, 0.66, 0.34, 0.74, 0.26, 0.8, 0.2, 0.86, 0.14, 0.92, 0.08];

/// The wires in use: a leader's to its followers, each connection, and any that carries a message or is amiss.
pub fn drawn(frame: &Frame, layout: &Layout) -> Vec<(Wire, Route)> {
    let leaders = || frame.tapes.iter().filter(|tape| tape.role == ReplicaRole::Leader);
    let leads = |node| leaders().any(|tape| matches!(tape.id, TapeId::Broker(id) if node == Endpoint::Broker(id)));
    let follows = |Link { from, to }: Link| {
        let tape = frame.tapes.iter().find(|tape| matches!(tape.id, TapeId::Broker(id) if from == id.into()));
        tape.and_then(|tape| tape.standing.as_ref()?.belief).is_some_and(|belief| to == belief.leader.into())
    };
    // Without a leader, a step has all wires, because any may be cut.
    let is_left =
        |link: Link| leaders().count() == 0 && (layout.flow.is_none() || follows(link) || follows(link.back()));
    let replicates = |link: Link| is_between_brokers(link) && (leads(link.from) || leads(link.to) || is_left(link));
    // Where traffic flows, a wire that nothing uses would only be in the way, even if it is amiss.
    let is_noted = |wire: &Wire| !is_whole(wire) && layout.flow.is_none();
    let links = frame.wires.iter().filter(|wire| is_noted(wire) || replicates(wire.link)).map(|wire| wire.link);
    let busy = frame.messages.iter().filter(|it| !it.routine).map(|it| Link { from: it.id.from, to: it.id.to });
    let mut all: Vec<(Wire, Route)> = Vec::new();
    let is_folded = |node| layout.body(node).is_some_and(|body| body.is_folded);
    let connections = frame.connections.iter().filter(|link| !is_folded(link.from) && !is_folded(link.to));
    for link in connections.copied().chain(links).chain(busy).map(|link| link.min(link.back())) {
        if all.iter().all(|(wire, _)| wire.link != link) {
            let whole = Wire { link, there: Direction::default(), back: Direction::default() };
            let wire = frame.wires.iter().copied().find(|wire| wire.link == link).unwrap_or(whole);
            all.extend(routing::between(link.from, link.to, layout).map(|route| (wire, route)));
        }
    }
    // Where wires share a stretch, a working one is on top.
    all.sort_by_key(|(wire, _)| {
        (!has_end(wire, |node| matches!(node, Endpoint::Controller(_))), is_whole(wire), !is_passed_over(wire, frame))
    });
    all
}

pub(crate) fn is_between_brokers(link: Link) -> bool {
    matches!((link.from, link.to), (Endpoint::Broker(_), Endpoint::Broker(_)))
}

fn is_whole(wire: &Wire) -> bool {
    Fault::of(wire).is_none()
}

fn has_end(wire: &Wire, is: impl Fn(Endpoint) -> bool) -> bool {
    is(wire.link.from) || is(wire.link.to)
}

fn is_passed_over(wire: &Wire, frame: &Frame) -> bool {
    frame
        .picture
        .chosen_link
        .is_some_and(|link| has_end(wire, |end| end == link.from) && !has_end(wire, |end| end == link.to))
}

fn name(wire: &Wire) -> String {
    format!("{}-{}", wire.link.from, wire.link.to)
}

fn class_of(wire: &Wire, frame: &Frame) -> &'static str {
    let is_stalled = has_end(wire, |end| frame.unhealthy.iter().any(|(node, _)| *node == end));
    let fault = Fault::of(wire).or(is_stalled.then_some(Fault::Stalled));
    wire::Wire { link: wire.link, fault, is_in_use: !is_passed_over(wire, frame) }.class()
}

pub(super) fn lines_and_ports(frame: &Frame, layout: &Layout) -> (Vec<Shape>, Vec<Shape>) {
    let radius = layout.metrics.pick(wire::PORT, 2.75);
    let parts = drawn(frame, layout).into_iter().map(|(it, route)| {
        let (name, class) = (name(&it), class_of(&it, frame));
        (
            wire::line(format!("wire-line/{name}"), &route, class),
            wire::ports(format!("ports/{name}"), &route, class, radius),
        )
    });
    parts.unzip()
}

fn around(at: Point, width: f64, height: f64) -> Bounds {
    rect(at.x - width / 2.0, at.y - height / 2.0, width, height)
}

/// Each wire's mark and slot. Neither lies on another wire, so a press can only mean its own.
#[must_use]
pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut wires = drawn(frame, layout);
    wires.sort_by_key(|(wire, _)| is_whole(wire));
    let cards = [isr::layer(frame, layout), verdicts::layer(frame, layout)].concat();
    let cards =
        cards.iter().filter_map(|it| Some(it.target.as_ref().map(|it| it.hit).or(it.first_rect())?.moved(it.at)));
    let mut taken = Vec::from_iter(layout.bodies.iter().map(|body| grow(body.bounds, -2.0)).chain(cards));
    let is_free = |area: Bounds, own: &Wire, taken: &[Bounds]| {
        area.x >= 0.0
            && area.right() <= layout.width_px
            && taken.iter().all(|other| !other.overlaps(area))
            && wires.iter().all(|(other, route)| other.link == own.link || !route.crosses(area))
    };
    let mut shapes = Vec::new();
    for (wire, route) in &wires {
        let spot = SPOTS.iter().map(|t| route.at(*t)).find(|at| is_free(around(*at, 20.0, 24.0), wire, &taken));
        let at = spot.unwrap_or_else(|| route.at(0.5));
        let words = if wire.there.cut == wire.back.cut { wire_words(wire) } else { "cut one way".to_owned() };
        // Where traffic flows, nothing may be in its way, and it shows by itself that a wire is slow.
        let words = if layout.flow.is_some() { String::new() } else { layout.naming().resolve(words) };
        let short = words.split(' ').next().unwrap_or_default();
        let mut lines = [&words, short].into_iter().filter(|text| !text.is_empty()).flat_map(|text| {
            let line = |x, y| label(x, y, text.to_owned(), "wire-words");
            [line(-11.0, 4.0).right_aligned(), line(11.0, 4.0), line(0.0, -13.0).centred(), line(0.0, 22.0).centred()]
        });
        let line = lines.find(|line| is_free(text::bounds(line).moved(at), wire, &taken));
        taken.extend(line.iter().map(|line| text::bounds(line).moved(at)).chain([around(at, 24.0, 24.0)]));
        let sign = Fault::of(wire).filter(|_| layout.flow.is_none() || fault::is_cut(wire));
        shapes.push(line.into_iter().fold(mark(wire, route, at, sign, class_of(wire, frame)), Shape::text));
    }
    // A working wire has a slot for a story that cuts it. That would push a message off the wire, so it waits for them.
    let is_empty = frame.messages.iter().all(|it| it.routine);
    let has_slots = layout.has_buttons && layout.flow.is_none();
    let has_slot = |wire: &Wire| has_slots && (!is_whole(wire) || is_empty && is_between_brokers(wire.link));
    for (wire, route) in wires.iter().filter(|(wire, _)| has_slot(wire)) {
        let sizes = [
            (button::WIDTH - 6.0, button::HEIGHT),
            (52.0, 24.0),
            (36.0, button::HEIGHT),
            (button::HEIGHT, button::HEIGHT),
        ];
        let spots = SPOTS.map(|t| route.at(t));
        let mut areas = sizes.into_iter().flat_map(|(width, height)| {
            let shifts = [0.0, 6.0 - width / 2.0, width / 2.0 - 6.0].into_iter();
            shifts.flat_map(move |by| spots.map(|at| around(point((at.x + by).max(width / 2.0), at.y), width, height)))
        });
        let area = areas.find(|area| is_free(around(area.center(), area.width, button::TOUCH_HEIGHT), wire, &taken));
        // A short wire only has room for its sign, so the button that restores it goes beside that.
        let area = area.or_else(|| {
            let (width, height) = sizes[0];
            let shifts = [13.0, 40.0].into_iter().flat_map(|gap| [-gap - width / 2.0, gap + width / 2.0]);
            let mut beside = shifts.map(|by| around(route.at(0.5) + point(by, 0.0), width, height));
            beside.find(|area| {
                let touch = around(area.center(), width, button::TOUCH_HEIGHT);
                fault::is_cut(wire) && is_free(*area, wire, &taken) && is_free(touch, wire, &[])
            })
        });
        taken.extend(area);
        shapes.extend(area.map(|area| button::slot(Target::Link(wire.link), area, button::PLAIN)));
    }
    shapes.extend(badges(frame, layout, &wires));
    shapes
}

/// The faults that no wire shows.
fn badges(frame: &Frame, layout: &Layout, drawn: &[(Wire, Route)]) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for body in &layout.bodies {
        let Host::Node(node) = body.host else { continue };
        // Where traffic flows, each wire that a machine uses is drawn.
        let tells = |wire: &Wire| layout.flow.is_some() || fault::is_cut(wire);
        let is_shown = drawn.iter().any(|(wire, _)| tells(wire) && has_end(wire, |end| end == node));
        if !is_shown && fault::is_cut_off(node, &frame.wires) {
            shapes.push(fault::cut_off_badge(&node.to_string(), body.bounds).fixed());
        }
        if frame.slow_disks.iter().any(|id| node == Endpoint::Broker(*id)) {
            shapes.push(fault::slow_badge(&node.to_string(), body.bounds).fixed());
        }
    }
    shapes
}

fn mark(wire: &Wire, route: &Route, at: Point, sign: Option<Fault>, class: &'static str) -> Shape {
    let disc = |size| around(Point::default(), size, size);
    let key = format!("wire/{}", name(wire));
    let mut shape = match sign {
        Some(fault) => fault::sign(key, at, fault).fixed(),
        None => Shape::new(key, at, class).fixed().rect(disc(12.0), 6.0, "wire-port wire-grip"),
    };
    // A bar stands where nothing arrives.
    if wire.there.cut != wire.back.cut {
        let end = route.ends()[usize::from(wire.there.cut)] - at;
        shape = shape.path(Path::at(end.x, end.y).glyph("m-5 -7l10 14"), "tone-bar");
    }
    shape.target(Subject::Link(wire.link), labels::wire(wire), disc(24.0))
}
