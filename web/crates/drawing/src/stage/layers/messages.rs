//! Messages on their way from one body to another: the records that they carry, or a capsule that says what they are.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_sim::command::Link;
use kafka_lab_view::frame::{FlyingMessage, Frame, ReplicaRole, TapeId};

use crate::stage::layout::Layout;
use crate::stage::route::Route;
use crate::stage::shape::{Bounds, Plane, Point, Shape, TextStyle, grow, label, point, rect};
use crate::stage::subject::Subject;
use crate::stage::{key_fill, labels, record, text};

const LINE_PX: f64 = 13.0;
const PADDING: f64 = 7.0;
/// How far a message gets on a link that is cut. The cross in the middle stays in view.
const SHORT_OF_CUT: f64 = 0.15;

pub fn ways(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let shapes = drawn(frame, layout).map(|(message, route)| {
        let shape = Shape::new(format!("way/{}", name(message)), Point::default(), role_class(frame, message.id.from));
        shape.behind().path(route.path(), "message-way").path(route.tip(), "message-tip")
    });
    shapes.collect()
}

/// The messages still have to be put in place by [`fly`].
pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    drawn(frame, layout).map(|(message, route)| draw(message, &route, frame, layout)).collect()
}

/// Moves each message among `shapes` to `progress` of its route, or to the nearest spot where it covers no text and no
/// other message.
pub fn fly(shapes: &mut [Shape], frame: &Frame, layout: &Layout, progress: &dyn Fn(&FlyingMessage) -> f64) {
    let mut taken: Option<Vec<Bounds>> = None;
    for (message, route) in drawn(frame, layout) {
        let taken = taken.get_or_insert_with(|| obstacles(shapes, layout));
        let key = key(message);
        let Some(shape) = shapes.iter_mut().rfind(|shape| shape.key == key) else { continue };
        let Some(area) = shape.target.as_ref().map(|target| target.hit) else { continue };
        let progress = progress(message).min(if meets_cut(message, frame) { SHORT_OF_CUT } else { 1.0 });
        let inside = |at: Point| {
            let x = at.x.min(layout.width_px - area.right() - 1.0).max(1.0 - area.x);
            point(x, at.y.min(layout.height_px - area.bottom()).max(-area.y))
        };
        let wanted = inside(route.clear_of_ends(area.width, area.height).at(progress));
        let directions =
            [(0.0, 1.0), (2.0, 0.0), (2.0, 0.3), (2.0, -0.3), (1.0, 0.5), (1.0, -0.5), (0.5, 0.8), (0.5, -0.8)];
        // A record that left the lane would seem to be in a log.
        let sideways = if wanted.x > layout.width_px - layout.metrics.lane { 0.1 } else { 1.0 };
        let mut nearby = (0..60).flat_map(|step| [step, -step]).flat_map(|step| {
            let by = f64::from(step) * 4.0;
            directions.map(|(dx, dy)| inside(point(wanted.x + dx * by * sideways, wanted.y + dy * by)))
        });
        shape.at = nearby.find(|at| taken.iter().all(|other| !other.overlaps(area.moved(*at)))).unwrap_or(wanted);
        taken.push(grow(area.moved(shape.at), 2.0));
    }
}

fn obstacles(shapes: &[Shape], layout: &Layout) -> Vec<Bounds> {
    let mut areas = Vec::new();
    for shape in shapes.iter().filter(|shape| !shape.key.starts_with(KEY)) {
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

/// Its link is cut in the direction that it travels.
fn meets_cut(message: &FlyingMessage, frame: &Frame) -> bool {
    let way = Link { from: message.id.from, to: message.id.to };
    frame.wires.iter().any(|wire| (wire.link == way && wire.there.cut) || (wire.link.back() == way && wire.back.cut))
}

/// The messages that are on the stage, each with its way.
fn drawn<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = (&'a FlyingMessage, Route)> {
    let seen = frame.messages.iter().filter(|message| !message.routine);
    seen.filter_map(|message| Some((message, Route::of(message, frame, layout)?)))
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

/// Records travel side by side in a channel, and as a stack in the lane. The shape's origin is its centre.
fn draw(message: &FlyingMessage, route: &Route, frame: &Frame, layout: &Layout) -> Shape {
    let metrics = layout.metrics;
    let in_lane = route.reaches(layout.width_px - metrics.lane) && metrics.lane > metrics.margin;
    let count = message.records.len();
    let faces = if in_lane || count > 4 { count.min(1) } else { count };
    // Between brokers, the label also says which high watermark comes with the records.
    let is_copy = matches!((message.id.from, message.id.to), (Endpoint::Broker(_), Endpoint::Broker(_)));
    let words =
        if count == 0 || faces < count || is_copy && message.label.contains('+') { message.label.as_str() } else { "" };
    let lines = if in_lane {
        let longest = words.split(' ').map(|word| text::width_px(word, TextStyle::SmallBold)).fold(0.0, f64::max);
        let third = text::width_px(words, TextStyle::SmallBold) / 2.2;
        text::wrap(words, TextStyle::SmallBold, longest.max(third).max(metrics.lane - 3.0 * PADDING).clamp(58.0, 130.0))
    } else {
        text::wrap(words, TextStyle::SmallBold, (layout.width_px / 4.0).max(102.0))
    };
    let text_width =
        lines.iter().map(|line| text::width_px(line, TextStyle::SmallBold) + 2.0 * PADDING).fold(0.0, f64::max);
    let text_height = if lines.is_empty() { 0.0 } else { lines.len() as f64 * LINE_PX + 9.0 };
    let cells_width = faces as f64 * metrics.pitch;
    let cells_height = if faces == 0 { 0.0 } else { metrics.cell_height };
    let (width, height) = match in_lane {
        true => (cells_width.max(text_width), cells_height + text_height),
        false => (cells_width + text_width, cells_height.max(text_height)),
    };
    let area = rect(-width / 2.0, -height / 2.0, width, height);
    let (left, capsule) = match in_lane {
        true => (-cells_width / 2.0, rect(-text_width / 2.0, area.y + cells_height, text_width, text_height)),
        false => (area.x, rect(area.x + cells_width, -text_height / 2.0, text_width, text_height)),
    };
    let mut shape = Shape::new(key(message), Point::default(), role_class(frame, message.id.from)).fixed();
    for (index, carried) in message.records.iter().enumerate().rev() {
        let x = left + 1.5 + index.min(faces - 1) as f64 * metrics.pitch;
        let (cell, key) = (rect(x, area.y, metrics.cell_width, metrics.cell_height), carried.key.as_deref());
        shape = shape.holding(Some(carried.record), point(cell.x, cell.y));
        if index < faces {
            shape = record::face(shape, cell, key, carried.value.as_deref(), false);
        } else if index < 3 {
            let depth = -3.0 * index as f64;
            shape = shape.rect(cell.moved(point(depth, depth)), record::RADIUS, key_fill::class(key));
        }
    }
    if !lines.is_empty() {
        shape = shape.rect(capsule, 11.0, "message-capsule");
    }
    for (row, line) in (1_u8..).zip(lines) {
        let line = label(capsule.center().x, capsule.y + 2.0 + f64::from(row) * LINE_PX, line, "message-words");
        shape = shape.text(line.styled(TextStyle::SmallBold).centred());
    }
    shape.target(Subject::Message(message.id), labels::message(message), area)
}

/// How far a message has come by virtual time alone: what a picture without a player shows.
pub(super) fn resting_progress(message: &FlyingMessage, now: kafka_lab_model::ids::Tick) -> f64 {
    let Some(due) = message.due else { return 0.5 };
    #[expect(clippy::cast_precision_loss, reason = "a share of a flight, for drawing only")]
    let (passed, flight) = ((now.0 - message.sent.0) as f64, (due.0 - message.sent.0) as f64);
    if flight > 0.0 { (passed / flight).clamp(0.0, 1.0) } else { 0.5 }
}
