//! A message on its way. It is on its wire as far along as its time says, and a record goes on through a lane inside
//! the broker to its slot.

use std::ops::Range;

use kafka_lab_model::ids::{Endpoint, MessageKind};
use kafka_lab_picture::cluster::KeyColours;
use kafka_lab_picture::frame::FlyingMessage;

use super::clearance::{self, Obstacles};
use super::record::Record;
use super::wire::Route;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Role, Shape, point, rect};

/// A longer batch shows no more of its records.
const TRAIN_MAX: usize = 8;
/// How much of a wire that is cut a message gets along.
const SHORT_OF_CUT: f64 = 0.3;
/// In a step: how much of a flight has passed when a record reaches the lane.
const LANE_FROM: f64 = 0.75;

/// The way from a broker's port to the end of one of its logs.
#[derive(Clone, Debug)]
pub(crate) struct Lane {
    pub entrance: Point,
    /// Where it turns towards the log.
    pub spine_x: f64,
    pub y: f64,
    /// Where it ends, on the scrolled plane: in the next free slot, or in a step above it, until the record is taken.
    pub slot: Point,
    /// How far left and right it may end.
    pub window: Range<f64>,
}

impl Lane {
    /// It ends at the window's edge if the slot is out of view.
    fn route(&self, scroll_px: f64) -> Route {
        let x = (self.slot.x - scroll_px).min(self.window.end).max(self.window.start);
        let end = point(x, if x == self.slot.x - scroll_px { self.slot.y } else { self.y });
        let turn = [point(self.spine_x, self.entrance.y), point(self.spine_x, self.y)];
        let turn = if self.y == self.entrance.y { &[] } else { &turn[..] };
        Route::new(self.entrance, &[turn, &[point(x, self.y)]].concat(), end, 4.0)
    }

    /// It has the colour of the wire that leads to it.
    pub(crate) fn line(&self, key: String, is_from_producer: bool, scroll_px: f64) -> Shape {
        let class = if is_from_producer { "cv-producer" } else { "cv-leading" };
        Shape::new(key, Point::default(), class).behind().path(self.route(scroll_px).path(), "lane-line")
    }

    pub(crate) fn moved(self, by: Point) -> Lane {
        Lane {
            entrance: self.entrance + by,
            spine_x: self.spine_x + by.x,
            y: self.y + by.y,
            slot: self.slot + by,
            window: self.window.start + by.x..self.window.end + by.x,
        }
    }
}

/// A message's way. It is worked out once for each picture.
#[derive(Clone, Debug)]
pub(crate) struct Trip {
    pub message: FlyingMessage,
    pub class: &'static str,
    pub wire: Route,
    pub lane: Option<Lane>,
    pub meets_cut: bool,
    /// Of a record, where it has the room.
    pub size: Point,
    /// The side of a record at a port and in a lane.
    pub small_px: f64,
    /// It has one speed all the way. In a step, it spends most of its time on the wire.
    pub is_steady: bool,
    /// Its lane is only drawn while it is in use.
    pub draws_lane: bool,
    pub colours: KeyColours,
}

impl Trip {
    /// From 0 to 1. One that waits for a frozen machine has come all the way.
    pub(crate) fn progress(&self, clock_ms: f64) -> f64 {
        let (sent, Some(due)) = (self.message.sent.0 as f64, self.message.due) else { return 1.0 };
        ((clock_ms - sent) / (due.0 as f64 - sent).max(1.0)).clamp(0.0, 1.0)
    }

    /// Its records as a train, or else a sign. `scroll_px` is how far the logs have come: they may be moving too.
    pub(crate) fn shapes(&self, progress: f64, scroll_px: f64, obstacles: &Obstacles) -> Vec<Shape> {
        let (small, wire_px, key) = (self.small_px, self.wire.length(), key(&self.message));
        let margin = (small / 2.0 + 1.0).min(wire_px / 2.0);
        let lane = self.lane.as_ref().map(|lane| lane.route(scroll_px));
        let place = |along: f64| match &lane {
            Some(lane) if along > wire_px => lane.at((along - wire_px).max(margin) / lane.length().max(1.0)),
            _ => self.wire.at(along.min(wire_px - margin) / wire_px),
        };
        let head = self.head(progress, margin, lane.as_ref().map(Route::length));
        let shape = |key, along| Shape::new(key, place(along), self.class).with_role(Role::Message).fixed();
        let around = |width: f64, height: f64| rect(-width / 2.0, -height / 2.0, width, height);
        if self.message.records.is_empty() {
            let (shape, area) = (shape(key, head), around(small + 2.0, small + 2.0));
            let is_under_something = obstacles.room_for(area.moved(shape.at)) < 1.0;
            return if is_under_something { Vec::new() } else { vec![sign(shape, &self.message, area)] };
        }
        let (mut shapes, whole) = (Vec::new(), around(self.size.x, self.size.y));
        if let Some(lane) = self.lane.as_ref().filter(|_| self.draws_lane && (self.is_steady || progress > 0.5)) {
            let is_from_producer = matches!(self.message.id.from, Endpoint::Producer(_));
            shapes.push(lane.line(format!("{key}/lane"), is_from_producer, scroll_px));
        }
        for (index, carried) in self.message.records.iter().take(TRAIN_MAX).enumerate() {
            let along = head - index as f64 * (whole.width + 1.0);
            // The others are still inside the sender.
            if along < margin {
                break;
            }
            let record = Record::new(&self.colours, carried.key.as_deref(), carried.value.as_deref());
            let face = record.draw(shape(format!("{key}/{index}"), along), whole);
            // It grows as it leaves one port, and is small again at the next.
            let widest = small + 3.0 * (along.min(wire_px - along) - margin).max(0.0);
            let room = obstacles.room_for(whole.moved(face.at)).min(face.at.x.max(small) / (whole.width / 2.0));
            shapes.push(clearance::shrunk(&face, room.min(widest / whole.width.max(whole.height))));
        }
        shapes
    }

    /// How far along the wire and the lane its first record is.
    fn head(&self, progress: f64, margin: f64, lane_px: Option<f64>) -> f64 {
        let wire_px = self.wire.length();
        let towards = |end: f64, share: f64| margin + (end - margin) * share;
        match lane_px {
            _ if self.meets_cut => towards((SHORT_OF_CUT * wire_px).max(margin), progress),
            None => towards(wire_px - margin, progress),
            Some(lane_px) if self.is_steady => towards(wire_px + lane_px, progress),
            // One that is held waits halfway, which has to be the middle of its wire.
            Some(_) if progress <= 0.5 => towards(wire_px - margin, progress),
            Some(_) if progress <= LANE_FROM => {
                towards(wire_px - margin, 0.5 + (progress - 0.5) / (LANE_FROM - 0.5) / 2.0)
            }
            Some(lane_px) => wire_px + lane_px * (progress - LANE_FROM) / (1.0 - LANE_FROM),
        }
    }
}

/// One message may go to several lanes.
pub(crate) fn key(message: &FlyingMessage) -> String {
    let lane = message.lane.map_or_else(String::new, |lane| format!("/{lane}"));
    format!("message/{}{lane}", message.id)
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
