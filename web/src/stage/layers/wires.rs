//! Links: a faint line between two brokers; what is amiss on one is a mark in its middle, and bars where nothing
//! arrives.

use kafka_lab::frame::{Frame, Wire};
use kafka_lab::words::wire_words;

use super::messages::meets_cut;
use super::n;
use crate::stage::labels;
use crate::stage::layout::{Layout, SizeClass};
use crate::stage::route::Route;
use crate::stage::shape::{Anchor, Bounds, Line, Shape, TextStyle, point};
use crate::stage::subject::Subject;
use crate::stage::text;

/// From a link's mark to its words, and from them to the stage's edge.
const GAP: f64 = 8.0;
const EDGE: f64 = 6.0;

/// The lines, which lie under all words.
pub fn lines(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    drawn(frame, layout).filter_map(|wire| line(wire, layout)).collect()
}

/// What is amiss on them.
pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    // What is on its way there lies over the words.
    let is_covered = |wire: &Wire| {
        let ends = [(wire.link.from, wire.link.to), (wire.link.to, wire.link.from)];
        let seen = frame.messages.iter().filter(|message| !message.routine || layout.with_routine);
        let passing = seen.filter(|message| !meets_cut(message, frame));
        passing.map(|message| (message.id.from, message.id.to)).any(|way| ends.contains(&way))
    };
    drawn(frame, layout).filter_map(|wire| marks(wire, is_covered(wire), layout)).collect()
}

/// On a narrow stage an answer waits where the links are. Those that are whole make way for it.
fn drawn<'a>(frame: &'a Frame, layout: &Layout) -> impl Iterator<Item = &'a Wire> {
    let is_asked = layout.answer.as_ref().is_some_and(|answer| answer.question.on_tape().is_some());
    let make_way = is_asked && layout.size != SizeClass::Wide;
    frame.wires.iter().filter(move |wire| !(make_way && wire.there.is_whole() && wire.back.is_whole()))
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

fn line(wire: &Wire, layout: &Layout) -> Option<Shape> {
    let route = Route::of_link(wire.link, layout)?;
    let (bulge, down) = (n(route.bulge_x - route.from.x), n(route.to.y - route.from.y));
    let key = format!("wire-line/{}-{}", wire.link.from, wire.link.to);
    let shape = Shape::new(key, route.from, class_of(wire)).fixed();
    Some(shape.path(format!("M0 0C{bulge} 0 {bulge} {down} 0 {down}"), "wire-line"))
}

fn marks(wire: &Wire, is_covered: bool, layout: &Layout) -> Option<Shape> {
    let route = Route::of_link(wire.link, layout)?;
    let (middle, down) = (route.at(0.5), route.to.y - route.from.y);
    let key = format!("wire/{}-{}", wire.link.from, wire.link.to);
    let shape = Shape::new(key, route.from, class_of(wire)).fixed();
    let (x, y) = (middle.x - route.from.x, middle.y - route.from.y);
    let at = |d: &str| format!("M{} {}{d}", n(x), n(y));
    let mut shape = match (is_cut(wire), wire.there.held || wire.back.held) {
        (true, _) => shape.path(at("m-5 -5l10 10m0 -10l-10 10"), "wire-mark"),
        (false, true) => shape.path(at("m-2.5 -5v10m5 0v-10"), "wire-mark"),
        (false, false) => shape.path(at("m-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0 -5 0z"), "wire-dot"),
    };
    // Nothing arrives here.
    for (stops, end) in [(wire.there.cut, down), (wire.back.cut, 0.0)] {
        if stops {
            shape = shape.path(format!("M5 {}v12", n(end - 6.0)), "wire-mark");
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
    if !words.is_empty() && !is_covered {
        shape = shape.text(Line {
            at: point(x + GAP, y + 4.0),
            anchor: Anchor::Start,
            style: TextStyle::Small,
            class: "wire-words",
            text: text::elide(words, TextStyle::Small, room),
        });
    }
    let hit = Bounds { x: x - 12.0, y: y - 12.0, width: 24.0, height: 24.0 };
    Some(shape.target(Subject::Link(wire.link), labels::wire(wire), hit))
}
