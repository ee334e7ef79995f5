//! Messages on their way. Each is on its wire as far along as its time says, and a record goes on through a lane inside
//! the broker to its slot.
//!
//! Where traffic flows, records travel small, and the layout keeps their way clear. In a step, a record is as large as
//! there is room for, and its lane is the gap above the log.

use kafka_lab_model::ids::{Endpoint, MessageKind};
use kafka_lab_picture::frame::{FlyingMessage, Frame, ReplicaRole, Tape, TapeId};

use super::{messages, tape_key};
use crate::kit::clearance::{self, Obstacles};
use crate::kit::machine::Band;
use crate::kit::record;
use crate::kit::wire::Route;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Role, Shape, point, rect};
use crate::pictures::stage::layout::Layout;
use crate::pictures::stage::routing;

/// A longer batch shows no more of its records.
const TRAIN_MAX: usize = 8;
/// How much of a wire that is cut a message gets along.
const SHORT_OF_CUT: f64 = 0.3;
/// In a step: how much of a flight has passed when a record reaches the lane, and the width of a batch's records.
const LANE_FROM: f64 = 0.75;
const BATCH_PX: f64 = 24.0;

/// The way from a broker's port to the end of one of its logs.
#[derive(Clone, Debug)]
struct Lane {
    entrance: Point,
    /// Where it turns towards the log.
    spine_x: f64,
    y: f64,
    /// Where it ends, on the scrolled plane: in the next free slot, or in a step above it, until the record is taken.
    slot: Point,
}

impl Lane {
    /// `port` is where the wire ends.
    fn of(tape: &Tape, port: Point, layout: &Layout) -> Option<Lane> {
        let (body, row) = (layout.body(holder(tape)?)?, layout.tape_row(&tape.id)?);
        let spine_x = layout.metrics.tape_x - layout.metrics.traveller_px() / 2.0 - 1.5;
        // It passes under the band.
        let corner = match body.heading {
            Band::Side(width) => point(body.bounds.x + width, body.bounds.y),
            Band::Top(height) => point(body.bounds.x, body.bounds.y + height),
        };
        let x = port.x.min(layout.log_window().right()).max(spine_x);
        let (entrance, spine_x) = match () {
            () if port.x <= body.bounds.x => (point(corner.x, port.y.max(corner.y)), spine_x),
            () if port.y <= body.bounds.y => (point(x, corner.y), x),
            () => (point(x, row.lane_y), x),
        };
        let slot = layout.ruler_of(&tape.id).cell_bounds(row, tape.log_end).center();
        let slot = if layout.flow.is_some() { slot } else { point(slot.x, row.lane_y) };
        Some(Lane { entrance, spine_x, y: row.lane_y, slot })
    }

    /// It ends at the window's edge if the slot is out of view.
    fn route(&self, scroll_px: f64, layout: &Layout) -> Route {
        let (window, half) = (layout.log_window(), layout.metrics.traveller_px() / 2.0);
        let x = (self.slot.x - scroll_px).min(window.right() - half).max(layout.metrics.tape_x - half - 1.5);
        let end = point(x, if x == self.slot.x - scroll_px { self.slot.y } else { self.y });
        let turn = [point(self.spine_x, self.entrance.y), point(self.spine_x, self.y)];
        let turn = if self.y == self.entrance.y { &[] } else { &turn[..] };
        Route::new(self.entrance, &[turn, &[point(x, self.y)]].concat(), end, 4.0)
    }

    fn line(&self, key: String, class: &'static str, scroll_px: f64, layout: &Layout) -> Shape {
        Shape::new(key, Point::default(), class).behind().path(self.route(scroll_px, layout).path(), "lane-line")
    }
}

fn holder(tape: &Tape) -> Option<Endpoint> {
    match tape.id {
        TapeId::Broker(id) => Some(id.into()),
        _ => tape.led_by.map(Endpoint::from),
    }
}

/// Where traffic flows, the lane of each log whose broker is running.
pub fn lanes(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let is_running = |tape: &&Tape| frame.unhealthy.iter().all(|(node, _)| Some(*node) != holder(tape));
    let lanes = frame.tapes.iter().filter(is_running).filter_map(|tape| {
        let body = layout.body(holder(tape)?)?;
        let lane = Lane::of(tape, point(body.bounds.x, body.lane_y?), layout)?;
        let class = lane_class(tape.role == ReplicaRole::Leader);
        Some(lane.line(format!("lane/{}", tape_key(&tape.id)), class, layout.scroll_px, layout))
    });
    lanes.collect()
}

/// That of the wire that leads to it.
fn lane_class(is_from_producer: bool) -> &'static str {
    if is_from_producer { "cv-producer" } else { "cv-leading" }
}

/// A message's way. It is worked out once for each picture.
#[derive(Clone, Debug)]
pub struct Trip {
    pub message: FlyingMessage,
    class: &'static str,
    wire: Route,
    lane: Option<Lane>,
    meets_cut: bool,
}

impl Trip {
    /// `None` if an end isn't in the picture.
    #[must_use]
    pub fn of(message: &FlyingMessage, frame: &Frame, layout: &Layout) -> Option<Trip> {
        let (from, to) = (message.id.from, message.id.to);
        let wire = routing::between(from, to, layout)?;
        let lands = !message.records.is_empty() && frame.unhealthy.iter().all(|(node, _)| *node != to);
        let lane =
            destination(message, frame).filter(|_| lands).and_then(|tape| Lane::of(tape, wire.ends()[1], layout));
        let (class, meets_cut) = (messages::role_class(frame, from), messages::meets_cut(message, frame));
        Some(Trip { message: message.clone(), class, wire, lane, meets_cut })
    }

    /// From 0 to 1. One that waits for a frozen machine has come all the way.
    #[must_use]
    pub fn progress(&self, clock_ms: f64) -> f64 {
        let (sent, Some(due)) = (self.message.sent.0 as f64, self.message.due) else { return 1.0 };
        ((clock_ms - sent) / (due.0 as f64 - sent).max(1.0)).clamp(0.0, 1.0)
    }

    /// Its records as a train, or else a sign. `scroll_px` is how far the logs have come: they may be moving too.
    pub(crate) fn shapes(&self, progress: f64, scroll_px: f64, layout: &Layout, obstacles: &Obstacles) -> Vec<Shape> {
        let (small, wire_px, key) = (small_px(layout), self.wire.length(), messages::key(&self.message));
        let margin = (small / 2.0 + 1.0).min(wire_px / 2.0);
        let lane = self.lane.as_ref().map(|lane| lane.route(scroll_px, layout));
        let place = |along: f64| match &lane {
            Some(lane) if along > wire_px => lane.at((along - wire_px).max(margin) / lane.length().max(1.0)),
            _ => self.wire.at(along.min(wire_px - margin) / wire_px),
        };
        let head = self.head(progress, margin, lane.as_ref().map(Route::length), layout);
        let shape = |key, along| Shape::new(key, place(along), self.class).with_role(Role::Message).fixed();
        let around = |width: f64, height: f64| rect(-width / 2.0, -height / 2.0, width, height);
        let whole = match self.message.records.len() {
            0 => return vec![sign(shape(key, head), &self.message, around(small + 2.0, small + 2.0))],
            _ if layout.flow.is_some() => around(small, small),
            1 => around(layout.metrics.cell_width, layout.metrics.cell_height),
            _ => around(BATCH_PX, BATCH_PX),
        };
        let mut shapes = Vec::new();
        // A step only shows a lane while it is in use.
        if let Some(lane) = self.lane.as_ref().filter(|_| layout.flow.is_none() && progress > 0.5) {
            let class = lane_class(matches!(self.message.id.from, Endpoint::Producer(_)));
            shapes.push(lane.line(format!("{key}/lane"), class, scroll_px, layout));
        }
        for (index, carried) in self.message.records.iter().take(TRAIN_MAX).enumerate() {
            let along = head - index as f64 * (whole.width + 1.0);
            // The others are still inside the sender.
            if along < margin {
                break;
            }
            let (shape, texts) = (shape(format!("{key}/{index}"), along), [&carried.key, &carried.value]);
            let face = record::face_in(&layout.key_colours, shape, whole, texts.map(Option::as_deref), false);
            // It grows as it leaves one port, and is small again at the next.
            let widest = small + 3.0 * (along.min(wire_px - along) - margin).max(0.0);
            let room = obstacles.room_for(whole.moved(face.at)).min(face.at.x.max(small) / (whole.width / 2.0));
            shapes.push(clearance::shrunk(&face, room.min(widest / whole.width.max(whole.height))));
        }
        shapes
    }

    /// How far along the wire and the lane its first record is.
    fn head(&self, progress: f64, margin: f64, lane_px: Option<f64>, layout: &Layout) -> f64 {
        let wire_px = self.wire.length();
        let towards = |end: f64, share: f64| margin + (end - margin) * share;
        match lane_px {
            _ if self.meets_cut => towards((SHORT_OF_CUT * wire_px).max(margin), progress),
            None => towards(wire_px - margin, progress),
            Some(lane_px) if layout.flow.is_some() => towards(wire_px + lane_px, progress),
            // One that is held waits halfway, which has to be the middle of its wire.
            Some(_) if progress <= 0.5 => towards(wire_px - margin, progress),
            Some(_) if progress <= LANE_FROM => {
                towards(wire_px - margin, 0.5 + (progress - 0.5) / (LANE_FROM - 0.5) / 2.0)
            }
            Some(lane_px) => wire_px + lane_px * (progress - LANE_FROM) / (1.0 - LANE_FROM),
        }
    }
}

/// The side of a record in a lane.
fn small_px(layout: &Layout) -> f64 {
    if layout.flow.is_some() { layout.metrics.traveller_px() } else { layout.metrics.gap_lane_px() }
}

/// The log that a message's records are for.
pub(in crate::pictures::stage) fn destination<'a>(message: &FlyingMessage, frame: &'a Frame) -> Option<&'a Tape> {
    frame.tapes.iter().find(|tape| {
        holder(tape) == Some(message.id.to)
            && message.lane.is_none_or(|lane| tape.id == TapeId::Partition(lane))
            && (tape.role == ReplicaRole::Leader) == matches!(message.id.from, Endpoint::Producer(_))
    })
}

/// A reply is solid. Whatever else has no records is an outline.
fn sign(shape: Shape, message: &FlyingMessage, area: Bounds) -> Shape {
    let solid = |class, glyph: &'static str| {
        Shape { class, ..shape.clone() }.rect(area, area.width / 2.0, "tone-fill").path(glyph, "badge-sign")
    };
    let glyph = match message.id.kind {
        MessageKind::ProduceResponse if message.is_refusal => return solid("tone-danger", "M-2.5 -2.5l5 5m0 -5l-5 5"),
        MessageKind::ProduceResponse => return solid("tone-good", "M-3 0l2 2.5l4 -5"),
        MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch => Path::at(-2.5, 1.5).glyph("l2.5 -3l2.5 3"),
        MessageKind::BrokerHeartbeat => Path::at(0.0, 0.0).glyph("h0.1"),
        _ => Path::at(0.0, -2.5).glyph("v5"),
    };
    shape.rect(area, area.width / 2.0, "message-capsule").path(glyph, "message-sign")
}
