//! Links: a faint line between two brokers; what is amiss on one is a mark in its middle, and bars where nothing
//! arrives.

use kafka_lab_sim::command::Link;
use kafka_lab_view::frame::{Direction, Frame, Wire};
use kafka_lab_view::words::wire_words;

use super::{isr, n};
use crate::stage::layout::Layout;
use crate::stage::route::Route;
use crate::stage::shape::{Bounds, Point, Shape, TextStyle, grow, label, rect};
use crate::stage::subject::Subject;
use crate::stage::{labels, text};

/// From a link's mark to its words, and from them to the stage's edge.
const GAP: f64 = 8.0;
const EDGE: f64 = 2.0;

/// The lines, which lie under all words.
pub fn lines(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    drawn(frame, layout).filter_map(|wire| Some(line(wire, &route(wire, frame, layout)?))).collect()
}

/// Healthy links are only drawn in the lane, where they are out of the way.
fn drawn<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = &'a Wire> {
    let in_lane = |wire: &Wire| layout.body(wire.link.from).is_some_and(|body| body.has_logs);
    frame.wires.iter().filter(move |wire| in_lane(wire) || !wire.there.is_whole() || !wire.back.is_whole())
}

/// The connections that get a line. It gives way to a message or verdict.
fn connected<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = Link> {
    frame.picture.connections.iter().filter_map(|link| {
        let (from, ends) = (layout.body(link.from)?, [link.from, link.to]);
        let is_busy = frame
            .messages
            .iter()
            .any(|sent| !sent.routine && ends.contains(&sent.id.from) && ends.contains(&sent.id.to));
        let channel = from.band + usize::from(layout.body(link.to)?.band > from.band);
        (!is_busy && !from.has_logs && layout.verdicts.iter().all(|place| place.channel != channel)).then_some(*link)
    })
}

/// Who talks to whom. A line is broken if either end isn't running.
pub fn connections(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let shapes = connected(frame, layout).filter_map(|link| {
        let is_broken = frame.picture.unhealthy.iter().any(|(node, _)| [link.from, link.to].contains(node));
        let (key, class) = (format!("connection/{}-{}", link.from, link.to), layout.body(link.from)?.class);
        let line = if is_broken { "connection stalled" } else { "connection" };
        Some(Shape::new(key, Point::default(), class).behind().path(Route::of_link(link, layout)?.path(), line))
    });
    shapes.collect()
}

/// The clients' connections on which nothing is amiss.
fn client_wires<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = Wire> {
    let links = connected(frame, layout).map(|link| link.min(link.back()));
    let whole = links.filter(|link| frame.wires.iter().all(|wire| wire.link != *link));
    whole.map(|link| Wire { link, there: Direction::default(), back: Direction::default() })
}

/// A wire's route, without the stretches that it shares with a working one, so that a cut can only be its own.
fn own_route(wire: &Wire, frame: &Frame, layout: &Layout) -> Option<Route> {
    let all = drawn(frame, layout).copied().chain(client_wires(frame, layout));
    let working = all.filter(|other| other.link != wire.link && !is_cut(other));
    let others: Vec<_> = working.filter_map(|other| Route::of_link(other.link, layout)).collect();
    Route::of_link(wire.link, layout)?.apart_from(&others)
}

fn route(wire: &Wire, frame: &Frame, layout: &Layout) -> Option<Route> {
    if is_cut(wire) { own_route(wire, frame, layout) } else { Route::of_link(wire.link, layout) }
}

/// What is amiss on them.
pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut taken: Vec<Bounds> =
        isr::layer(frame, layout).iter().flat_map(Shape::text_bounds).map(|(_, area)| area).collect();
    let links = drawn(frame, layout).filter_map(|wire| Some((*wire, route(wire, frame, layout)?)));
    // A client's wire needs room for a finger.
    let clients = client_wires(frame, layout).filter_map(|wire| Some((wire, own_route(&wire, frame, layout)?)));
    let clients = clients.filter(|(_, route)| (route.at(0.0).y - route.at(1.0).y).abs() >= 24.0);
    links.chain(clients).map(|(wire, route)| marks(&wire, &route, &mut taken, layout)).collect()
}

fn is_cut(wire: &Wire) -> bool {
    wire.there.cut || wire.back.cut
}

fn class_of(wire: &Wire) -> &'static str {
    match (is_cut(wire), wire.there.is_whole() && wire.back.is_whole()) {
        (true, _) => "wire cut",
        (false, false) => "wire amiss",
        (false, true) => "wire",
    }
}

fn line(wire: &Wire, route: &Route) -> Shape {
    let key = format!("wire-line/{}-{}", wire.link.from, wire.link.to);
    Shape::new(key, Point::default(), class_of(wire)).behind().path(route.path(), "wire-line")
}

/// Leaves out words that would overlap those in `taken`.
fn marks(wire: &Wire, route: &Route, taken: &mut Vec<Bounds>, layout: &Layout) -> Shape {
    let middle = route.at(0.5);
    let shape = Shape::new(format!("wire/{}-{}", wire.link.from, wire.link.to), middle, class_of(wire)).fixed();
    let around = |radius| grow(rect(0.0, 0.0, 0.0, 0.0), radius);
    let at = |d: &str| format!("M0 0{d}");
    let mut shape = match (is_cut(wire), wire.there.held || wire.back.held) {
        (true, _) => shape.rect(around(7.5), 7.5, "danger-words").path(at("m-3 -3l6 6m0 -6l-6 6"), "badge-sign"),
        (false, true) => shape.path(at("m-2.5 -5v10m5 0v-10"), "wire-mark"),
        (false, false) => shape.path(at("m-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0 -5 0z"), "wire-dot"),
    };
    // Nothing arrives here.
    for (stops, end) in [(wire.there.cut, route.at(1.0)), (wire.back.cut, route.at(0.0))] {
        if stops {
            shape = shape.path(format!("M{} {}m-3 -5l6 10", n(end.x - middle.x), n(end.y - middle.y)), "wire-mark");
        }
    }
    // The bars say which way it is cut.
    let words = if wire.there.cut == wire.back.cut { wire_words(wire) } else { "cut one way".to_owned() };
    let room = layout.width_px - middle.x - GAP - EDGE;
    let short = words.split(' ').next().unwrap_or_default();
    // The mark is halfway along the link, which may be next to a third machine: "held k1→2" still says whose it is.
    let arrowed = words.replace(" from ", " ").replace(" to ", "\u{2192}");
    let fits = |words: &&str| text::width_px(words, TextStyle::Small) <= room;
    let words = [words.as_str(), &arrowed].into_iter().find(fits).unwrap_or(short);
    let line = label(GAP + 1.0, 4.0, text::elide(words, TextStyle::Small, room), "wire-words");
    let area = text::bounds(&line).moved(middle);
    if !words.is_empty() && room > 20.0 && taken.iter().all(|other| !other.overlaps(area)) {
        taken.push(area);
        shape = shape.text(line);
    }
    shape.target(Subject::Link(wire.link), labels::wire(wire), around(12.0))
}
