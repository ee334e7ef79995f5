//! Messages on their way from one body to another: the records that they carry, or a capsule that says what they are.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::{FlyingMessage, Frame, ReplicaRole, TapeId};
use kafka_lab_play::actions::Target;

use crate::kit::button;
use crate::kit::key_fill;
use crate::kit::record::{self, Record};
use crate::kit::trip::key;
use crate::kit::wire::Route;
use crate::paint::key::Key;
use crate::paint::shape::{Bounds, Plane, Point, Role, Shape, TextStyle, grow, label, point, rect};
use crate::paint::subject::Subject;
use crate::paint::text;
use crate::pictures::stage::labels;
use crate::pictures::stage::layout::Layout;
use crate::pictures::stage::routing;

const LINE_PX: f64 = 13.0;
const PADDING: f64 = 7.0;
/// How far a message gets on a link that is cut. The cross in the middle stays in view.
const SHORT_OF_CUT: f64 = 0.15;

/// The messages still have to be put in place by [`place`].
pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    drawn(frame, layout).map(|(message, _)| draw(message, frame, layout)).collect()
}

/// A message's way along its wire. It is worked out once for each picture.
pub struct Flight {
    pub key: Key,
    pub message: FlyingMessage,
    route: Route,
    /// The part of the route that it covers.
    span: [f64; 2],
    /// Where its centre can be without any of it leaving the picture.
    limits: Bounds,
}

impl Flight {
    pub fn at(&self, progress: f64) -> Point {
        self.inside(self.route.at(self.span[0] + (self.span[1] - self.span[0]) * progress))
    }

    fn inside(&self, at: Point) -> Point {
        point(at.x.min(self.limits.right()).max(self.limits.x), at.y.min(self.limits.bottom()).max(self.limits.y))
    }
}

/// Puts each message among `shapes` at `progress` of its flight.
pub fn place(
    shapes: &mut [Shape],
    frame: &Frame,
    layout: &Layout,
    progress: &dyn Fn(&FlyingMessage) -> f64,
) -> Vec<Flight> {
    let flights = drawn(frame, layout).filter_map(|(message, route)| {
        let key = Key::from(key(message));
        let shape = shapes.iter_mut().rfind(|shape| shape.key == key)?;
        let area = shape.target.as_ref()?.hit;
        let limits = rect(1.0 - area.x, -area.y, layout.width_px - area.width - 2.0, layout.height_px - area.height);
        let margin = (20.0 / route.length()).min(0.3);
        let span = [margin, if message.meets_cut(&frame.wires) { SHORT_OF_CUT.max(margin) } else { 1.0 - margin }];
        let flight = Flight { key, message: message.clone(), route, span, limits };
        shape.at = flight.at(progress(message));
        Some(flight)
    });
    flights.collect()
}

/// For a picture at rest: moves each message to the nearest spot where it covers no text, button or other message.
pub fn park(shapes: &mut Vec<Shape>, flights: &[Flight], layout: &Layout) {
    let mut taken = if flights.is_empty() { Vec::new() } else { obstacles(shapes, layout) };
    // A record that rested on a track would seem to be in that log.
    let tracks = Vec::from_iter(
        shapes.iter().filter(|it| it.role == Role::Track).filter_map(|it| Some(it.first_rect()?.moved(it.at))),
    );
    let mut waiting = Vec::new();
    for flight in flights {
        let Some(shape) = shapes.iter_mut().rfind(|shape| shape.key == flight.key) else { continue };
        let (wanted, area) = (shape.at, shape.target.as_ref().map(|target| target.hit).unwrap_or_default());
        let nearby = diamonds().map(|by| flight.inside(wanted + by));
        let avoids = |areas: &[Bounds], at: Point| areas.iter().all(|other| !other.overlaps(area.moved(at)));
        let mut free = nearby.filter(|at| avoids(&taken, *at));
        let off_tracks = free.clone().take_while(|at| at.distance(wanted) < 120.0).find(|at| avoids(&tracks, *at));
        shape.at = off_tracks.or_else(|| free.next()).unwrap_or(wanted);
        taken.push(grow(area.moved(shape.at), 2.0));
        if layout.has_buttons && flight.message.due.is_none() {
            waiting.push((flight.message.id, area.moved(shape.at)));
        }
    }
    // A message that waits has a slot under it, or as near as there is room.
    waiting.dedup_by_key(|(id, _)| *id);
    for (id, message) in waiting {
        let wanted = rect(message.center().x - 28.0, message.bottom() + 2.0, 56.0, button::HEIGHT);
        let is_inside = |it: &Bounds| {
            it.x >= 0.0 && it.y >= 0.0 && it.right() <= layout.width_px && it.bottom() <= layout.height_px
        };
        let area = diamonds()
            .map(|by| wanted.moved(by))
            .filter(is_inside)
            .find(|it| taken.iter().all(|other| !other.overlaps(*it)));
        taken.extend(area);
        shapes.extend(area.map(|area| button::slot(Target::Message(id), area, button::PLAIN)));
    }
}

/// Offsets in diamonds of growing size.
fn diamonds() -> impl Iterator<Item = Point> + Clone {
    let steps = (0..140_i32)
        .flat_map(|size| (-size..=size).flat_map(move |x| [1, -1].map(|sign| (x, sign * (size - x.abs())))));
    steps.map(|(x, y)| point(f64::from(x) * 6.0, f64::from(y) * 5.0))
}

fn obstacles(shapes: &[Shape], layout: &Layout) -> Vec<Bounds> {
    let mut areas = Vec::new();
    for shape in shapes.iter().filter(|shape| shape.role != Role::Message) {
        let kept_free = shape.first_rect().filter(|_| matches!(shape.role, Role::Slot(_)));
        areas.extend(kept_free.map(|area| area.moved(shape.at)));
        let texts = shape.text_bounds().map(|(_, area)| area);
        if shape.plane == Plane::Scrolled {
            let texts = texts.map(|area| area.moved(point(-layout.scroll_px, 0.0)));
            areas.extend(texts.filter(|area| area.overlaps(layout.log_window())));
        } else {
            areas.extend(texts);
        }
    }
    areas
}

/// The messages that are on the stage, each with its way.
fn drawn<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = (&'a FlyingMessage, Route)> {
    // Traffic that flows is drawn for each instant.
    let seen = frame.messages.iter().filter(|message| !message.routine && layout.flow.is_none());
    seen.filter_map(|message| Some((message, routing::between(message.id.from, message.id.to, layout)?)))
}

/// A message wears the colour of its sender.
pub(super) fn role_class(frame: &Frame, from: Endpoint) -> &'static str {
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

/// Records travel side by side in a channel, and as a stack in a gutter. The shape's origin is its centre.
fn draw(message: &FlyingMessage, frame: &Frame, layout: &Layout) -> Shape {
    let metrics = layout.metrics;
    let cell_height = if metrics.is_brief() { metrics.cell_height.min(24.0) } else { metrics.cell_height };
    let ends = layout.body(message.id.from).zip(layout.body(message.id.to));
    let in_gutter = ends.is_some_and(|(a, b)| {
        a.is_in_flank || b.is_in_flank || a.has_logs && b.has_logs || a.band.abs_diff(b.band) > 1
    });
    let count = message.records.len();
    let faces = if in_gutter || count > 4 { count.min(1) } else { count };
    // Between brokers, the label also says which high watermark comes with the records.
    let is_copy = matches!((message.id.from, message.id.to), (Endpoint::Broker(_), Endpoint::Broker(_)));
    let has_words = count == 0 || faces < count || is_copy && message.label.contains('+') && !metrics.is_brief();
    let words = if has_words { message.label.as_str() } else { "" };
    let words = &layout.naming().resolve(words);
    let lines = if in_gutter {
        let longest = words.split(' ').map(|word| text::width_px(word, TextStyle::SmallBold)).fold(0.0, f64::max);
        let third = text::width_px(words, TextStyle::SmallBold) / 2.2;
        text::wrap(
            words,
            TextStyle::SmallBold,
            longest.max(third).max(metrics.gutters[0] - 3.0 * PADDING).clamp(metrics.pick(58.0, 92.0), 130.0),
        )
    } else {
        text::wrap(words, TextStyle::SmallBold, (layout.width_px / 4.0).max(102.0))
    };
    let text_width =
        lines.iter().map(|line| text::width_px(line, TextStyle::SmallBold) + 2.0 * PADDING).fold(0.0, f64::max);
    let text_height = if lines.is_empty() { 0.0 } else { lines.len() as f64 * LINE_PX + 9.0 };
    let cells_width = faces as f64 * metrics.pitch;
    let cells_height = if faces == 0 { 0.0 } else { cell_height };
    let (width, height) = match in_gutter {
        true => (cells_width.max(text_width), cells_height + text_height),
        false => (cells_width + text_width, cells_height.max(text_height)),
    };
    let area = rect(-width / 2.0, -height / 2.0, width, height);
    let (left, capsule) = match in_gutter {
        true => (-cells_width / 2.0, rect(-text_width / 2.0, area.y + cells_height, text_width, text_height)),
        false => (area.x, rect(area.x + cells_width, -text_height / 2.0, text_width, text_height)),
    };
    let mut shape = Shape::new(key(message), Point::default(), role_class(frame, message.id.from)).fixed();
    for (index, carried) in message.records.iter().enumerate().rev() {
        let x = left + 1.5 + index.min(faces - 1) as f64 * metrics.pitch;
        let (cell, key) = (rect(x, area.y, metrics.cell_width, cell_height), carried.key.as_deref());
        shape = shape.holding(Some(carried.record), point(cell.x, cell.y));
        if index < faces {
            shape = Record::new(&layout.key_colours, key, carried.value.as_deref()).draw(shape, cell);
        } else if index < 3 {
            let depth = -3.0 * index as f64;
            shape = shape.rect(
                cell.moved(point(depth, depth)),
                record::RADIUS,
                key_fill::hue_in(&layout.key_colours, key).face,
            );
        }
    }
    if !lines.is_empty() {
        shape = shape.rect(capsule, 11.0, "message-capsule");
    }
    for (row, line) in (1_u8..).zip(lines) {
        let line = label(capsule.center().x, capsule.y + 2.0 + f64::from(row) * LINE_PX, line, "message-words");
        shape = shape.text(line.styled(TextStyle::SmallBold).centred());
    }
    shape.with_role(Role::Message).target(Subject::Message(message.id), labels::message(message), area)
}

/// How far a message has come by virtual time alone: what a picture without a player shows.
pub(super) fn resting_progress(message: &FlyingMessage, now: kafka_lab_model::ids::Tick) -> f64 {
    let Some(due) = message.due else { return 0.5 };
    #[expect(clippy::cast_precision_loss, reason = "a share of a flight, for drawing only")]
    let (passed, flight) = ((now.0 - message.sent.0) as f64, (due.0 - message.sent.0) as f64);
    if flight > 0.0 { (passed / flight).clamp(0.0, 1.0) } else { 0.5 }
}
