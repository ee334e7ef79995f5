//! Messages: a capsule with its content in words, on a thin dotted way from sender to receiver.

use kafka_lab::command::Link;
use kafka_lab::frame::{FlyingMessage, Frame, ReplicaRole, TapeId};
use kafka_lab::ids::Endpoint;

use super::{answer, n};
use crate::stage::key_fill;
use crate::stage::labels;
use crate::stage::layout::Layout;
use crate::stage::question::Asks;
use crate::stage::route::Route;
use crate::stage::shape::{Anchor, Bounds, Line, Point, Shape, TextStyle, point};
use crate::stage::subject::Subject;
use crate::stage::text;

/// Of a capsule with one line; another line makes it higher.
const HEIGHT: f64 = 26.0;
const LINE_PX: f64 = 12.5;
/// From a capsule's ends to what is in it, and from it to the stage's edge.
const PADDING: f64 = 9.0;
const EDGE: f64 = 4.0;
/// A line says at most this much; the rest is in the label.
const WORDS_PX: f64 = 130.0;
/// Small squares for the records it carries; more are not told apart at this size.
const SWATCHES: usize = 4;
const SWATCH: f64 = 9.0;
/// How far a message gets on a link that is cut. The cross in the middle stays in view.
const SHORT_OF_CUT: f64 = 0.15;

/// What is said on a message's way, and where it has come to.
#[derive(Debug)]
pub struct Capsule {
    pub at: Point,
    width: f64,
    height: f64,
    swatches: usize,
    lines: Vec<String>,
}

impl Capsule {
    fn bounds(&self) -> Bounds {
        let Capsule { at, width, height, .. } = *self;
        Bounds { x: at.x - width / 2.0, y: at.y - height / 2.0, width, height }
    }
}

/// The ways of messages and what they end at lie under all names.
pub fn ways(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    drawn(frame, layout).map(|(message, route)| way(message, &route, role_class(frame, message.id.from))).collect()
}

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let placed = placed(frame, layout, |message| resting_progress(message, layout.tick));
    placed.iter().map(|(message, placed)| capsule(message, placed, role_class(frame, message.id.from))).collect()
}

/// The capsules of all messages, each after `progress` of its way, and none on another one.
pub fn placed<'a>(
    frame: &'a Frame,
    layout: &'a Layout,
    progress: impl Fn(&FlyingMessage) -> f64,
) -> Vec<(&'a FlyingMessage, Capsule)> {
    let mut placed: Vec<(&FlyingMessage, Capsule)> = Vec::new();
    for (message, route) in drawn(frame, layout) {
        let mut capsule = filled(message, layout);
        let furthest = if meets_cut(message, frame) { SHORT_OF_CUT } else { 1.0 };
        capsule.at = place(&route, progress(message).min(furthest), capsule.width, layout);
        placed.push((message, capsule));
    }
    let mut capsules: Vec<&mut Capsule> = placed.iter_mut().map(|(_, capsule)| capsule).collect();
    keep_off_answer(&mut capsules, layout);
    separate(&mut capsules, layout.height_px - 1.0);
    placed
}

/// Its link is cut in the direction that it travels.
pub fn meets_cut(message: &FlyingMessage, frame: &Frame) -> bool {
    let way = Link { from: message.id.from, to: message.id.to };
    frame.wires.iter().any(|wire| (wire.link == way && wire.there.cut) || (wire.link.back() == way && wire.back.cut))
}

/// The messages that are on the stage, each with its way.
fn drawn<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = (&'a FlyingMessage, Route)> {
    let seen = frame.messages.iter().filter(|message| !message.routine || layout.with_routine);
    seen.filter_map(|message| Some((message, Route::of(message, layout)?)))
}

/// What the keys of capsules begin with.
pub const KEY: &str = "message/";

/// The key of a message's capsule: its place is written once an animation frame.
#[must_use]
pub fn key(message: &FlyingMessage) -> String {
    format!("{KEY}{}", name(message))
}

/// One message may go to several lanes.
fn name(message: &FlyingMessage) -> String {
    let lane = message.lane.map_or_else(String::new, |lane| format!("/{lane}"));
    format!("{}{lane}", message.id)
}

/// A message wears the colour of its sender.
fn role_class(frame: &Frame, from: Endpoint) -> &'static str {
    match from {
        Endpoint::Producer(_) => "message producer",
        Endpoint::Consumer(_) => "message consumer",
        Endpoint::Controller(_) => "message controller",
        // Only who leads is on the stage.
        Endpoint::Broker(_) if frame.has_lanes() => "message leader",
        Endpoint::Broker(id) => {
            let leads =
                frame.tapes.iter().any(|tape| tape.id == TapeId::Broker(id) && tape.role == ReplicaRole::Leader);
            if leads { "message leader" } else { "message follower" }
        }
    }
}

fn way(message: &FlyingMessage, route: &Route, class: &'static str) -> Shape {
    let (from, to, bulge) = (route.from, route.to, n(route.bulge_x - route.from.x));
    let down = to.y - from.y;
    let d = format!("M0 0C{bulge} 0 {bulge} {0} 0 {0}", n(down));
    // The tip points to the left, into the tape.
    let tip = format!("M0 {}l9 -4.5v9z", n(down));
    let start = "M-2 0a2 2 0 1 0 4 0a2 2 0 1 0 -4 0z";
    let shape = Shape::new(format!("way/{}", name(message)), from, class).fixed();
    shape.path(d, "message-way").path(format!("{start}{tip}"), "message-tip")
}

fn capsule(message: &FlyingMessage, placed: &Capsule, class: &'static str) -> Shape {
    let Capsule { at, width, height, swatches, ref lines } = *placed;
    let area = Bounds { x: -width / 2.0, y: -height / 2.0, width, height };
    let mut shape = Shape::new(key(message), at, class).fixed().rect(area, HEIGHT / 2.0, "message-capsule");
    let first = 4.0 - (height - HEIGHT) / 2.0;
    let mut x = area.x + PADDING;
    for record in message.records.iter().take(swatches) {
        let square = Bounds { x, y: first - 4.0 - SWATCH / 2.0, width: SWATCH, height: SWATCH };
        shape = shape.rect(square, 1.5, key_fill::swatch(record.key.as_deref()));
        x += SWATCH + 2.0;
    }
    let of_first = area.x + PADDING + swatches_px(swatches);
    for (line, text) in lines.iter().enumerate() {
        let (x, y) = if line == 0 { (of_first, first) } else { (area.x + PADDING, first + LINE_PX) };
        shape = shape.text(Line {
            at: point(x, y),
            anchor: Anchor::Start,
            style: TextStyle::SmallBold,
            class: "message-words",
            text: text.clone(),
        });
    }
    shape.target(Subject::Message(message.id), labels::message(message), area)
}

fn swatches_px(swatches: usize) -> f64 {
    #[expect(clippy::cast_precision_loss, reason = "at most SWATCHES")]
    let squares = swatches as f64;
    if swatches == 0 { 0.0 } else { squares * (SWATCH + 2.0) + 3.0 }
}

/// The capsule of a message, wherever it is: as narrow as the lane, so that it covers nothing beside its way. What is
/// too long for one line stands on two, and a high watermark may be called the mark there, as on its flag.
fn filled(message: &FlyingMessage, layout: &Layout) -> Capsule {
    let most = layout.metrics.lane - EDGE - 2.0 * PADDING;
    let short = message.label.replace("high watermark", "mark");
    let labels = [&message.label, &short];
    // A narrow lane has room for one square.
    let records = message.records.len().min(SWATCHES);
    let mut forms = Vec::with_capacity(8);
    for swatches in [records, records.min(1)] {
        forms.extend(labels.map(|label| (swatches, vec![label.clone()])));
    }
    for swatches in [records, records.min(1)] {
        forms.extend(labels.map(|label| (swatches, halves(label, swatches_px(swatches)))));
    }
    // The first that fits, else the narrowest.
    let widths: Vec<f64> = forms.iter().map(|(swatches, lines)| inner_width(*swatches, lines).max(most)).collect();
    let narrowest = (1..forms.len()).fold(0, |best, form| if widths[form] < widths[best] { form } else { best });
    let (swatches, mut lines) = forms.swap_remove(narrowest);
    lines.iter_mut().for_each(|line| *line = text::elide(line, TextStyle::SmallBold, WORDS_PX));
    let width = inner_width(swatches, &lines) + 2.0 * PADDING;
    let height = if lines.len() > 1 { HEIGHT + LINE_PX - 2.0 } else { HEIGHT };
    Capsule { at: Point::default(), width, height, swatches, lines }
}

fn inner_width(swatches: usize, lines: &[String]) -> f64 {
    let widths = lines.iter().map(|line| text::width_px(line, TextStyle::SmallBold));
    widths.zip([swatches_px(swatches), 0.0]).map(|(words, beside)| words + beside).fold(0.0, f64::max)
}

/// A text on two lines, broken at the blank that makes them most alike, but not after a single digit; `beside_px` stand
/// before the first.
fn halves(text: &str, beside_px: f64) -> Vec<String> {
    let width_of = |part: &str| text::width_px(part, TextStyle::SmallBold);
    let longer = |at: &usize| (width_of(&text[..*at]) + beside_px).max(width_of(&text[at + 1..]));
    let blanks = text.match_indices(' ').map(|(at, _)| at).filter(|at| *at > 1);
    match blanks.min_by(|a, b| longer(a).total_cmp(&longer(b))) {
        Some(at) => vec![text[..at].to_owned(), text[at + 1..].to_owned()],
        None => vec![text.to_owned()],
    }
}

/// Where a capsule stands when it has come `progress` of its way: in the lane, and always whole on the stage.
fn place(route: &Route, progress: f64, width: f64, layout: &Layout) -> Point {
    // It never covers its sender or receiver: the ends of the way stay free.
    const FREE: f64 = 0.14;
    let on_way = route.at(FREE + (1.0 - 2.0 * FREE) * progress);
    let nearest = layout.width_px - layout.metrics.lane + width / 2.0;
    let furthest = layout.width_px - width / 2.0 - EDGE;
    point(on_way.x.max(nearest).min(furthest), on_way.y)
}

/// How far a message has come by virtual time alone: what a picture without a player shows.
fn resting_progress(message: &FlyingMessage, now: kafka_lab::ids::Tick) -> f64 {
    let Some(due) = message.due else { return 0.5 };
    #[expect(clippy::cast_precision_loss, reason = "a share of a flight, for drawing only")]
    let (passed, flight) = ((now.0 - message.sent.0) as f64, (due.0 - message.sent.0) as f64);
    if flight > 0.0 { (passed / flight).clamp(0.0, 1.0) } else { 0.5 }
}

/// Moves capsules that would lie on an answer that is being given away from it.
fn keep_off_answer(capsules: &mut [&mut Capsule], layout: &Layout) {
    let Some((answer, asks)) = answer::covered(layout) else { return };
    for capsule in capsules.iter_mut().filter(|capsule| capsule.bounds().overlaps(answer)) {
        // A cell has readers below it, a flag has names above.
        capsule.at.y = match asks {
            Asks::Cell => answer.y - GAP - capsule.height / 2.0,
            _ => answer.bottom() + GAP + capsule.height / 2.0,
        };
    }
}

const GAP: f64 = 4.0;

/// Moves capsules that would lie on each other apart, in the order they are given: downwards, but not past `floor`.
fn separate(capsules: &mut [&mut Capsule], floor: f64) {
    // From the highest to the lowest; there are few, and a library's sort is large.
    let mut order: Vec<usize> = Vec::with_capacity(capsules.len());
    for capsule in 0..capsules.len() {
        let y = capsules[capsule].at.y;
        let place = order.iter().position(|other| capsules[*other].at.y > y).unwrap_or(order.len());
        order.insert(place, capsule);
    }
    for position in 1..order.len() {
        for before in 0..position {
            let (here, there) = (capsules[order[position]].bounds(), capsules[order[before]].bounds());
            if !is_beside(here, there) && here.y < there.bottom() + GAP {
                capsules[order[position]].at.y = there.bottom() + GAP + here.height / 2.0;
            }
        }
    }
    for position in (0..order.len()).rev() {
        let here = capsules[order[position]].bounds();
        let below = order[position + 1..].iter().map(|other| capsules[*other].bounds());
        let lowest = below.filter(|there| !is_beside(here, *there)).fold(floor, |y, there| y.min(there.y - GAP));
        capsules[order[position]].at.y -= (here.bottom() - lowest).max(0.0);
    }
}

fn is_beside(here: Bounds, there: Bounds) -> bool {
    here.x >= there.right() + GAP || there.x >= here.right() + GAP
}

#[cfg(test)]
mod tests {
    use super::*;

    fn capsule(x: f64) -> Capsule {
        Capsule { at: point(x, 50.0), width: 80.0, height: HEIGHT, swatches: 0, lines: Vec::new() }
    }

    #[test]
    fn capsules_at_one_place_are_moved_apart() {
        let mut capsules = [capsule(10.0), capsule(12.0), capsule(400.0)];
        separate(&mut capsules.iter_mut().collect::<Vec<_>>(), 500.0);
        let at = capsules.map(|capsule| capsule.at);
        assert!((at[1].y - at[0].y).abs() >= HEIGHT, "{at:?}");
        assert_eq!(at[2], point(400.0, 50.0), "what lies beside stays");
    }

    #[test]
    fn at_the_bottom_of_the_stage_capsules_stack_upwards() {
        let mut capsules = [capsule(10.0), capsule(12.0), capsule(400.0)];
        separate(&mut capsules.iter_mut().collect::<Vec<_>>(), 70.0);
        let at = capsules.map(|capsule| capsule.at);
        assert_eq!(at, [point(10.0, 27.0), point(12.0, 57.0), point(400.0, 50.0)]);
    }

    #[test]
    fn a_long_text_stands_on_two_lines_that_are_alike() {
        assert_eq!(halves("not enough replicas", 0.0), ["not enough", "replicas"]);
        assert_eq!(halves("2 records + mark", 14.0), ["2 records", "+ mark"]);
        assert_eq!(halves("heartbeat", 0.0), ["heartbeat"]);
        assert_eq!(halves("4 records", 47.0), ["4 records"]);
    }
}
