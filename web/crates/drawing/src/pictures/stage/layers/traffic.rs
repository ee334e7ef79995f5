//! Traffic that flows: each message is on its wire as far along as its time says, and a record goes on through a lane
//! inside the broker to its slot.

use kafka_lab_model::ids::{Endpoint, MessageKind};
use kafka_lab_picture::frame::{FlyingMessage, Frame, ReplicaRole, Tape, TapeId};

use super::{messages, tape_key};
use crate::kit::machine::Band;
use crate::kit::wire::Route;
use crate::kit::{key_fill, record};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Role, Shape, grow, point, rect};
use crate::pictures::stage::layout::Layout;
use crate::pictures::stage::routing;

/// A longer batch shows no more of its records.
const TRAIN_MAX: usize = 8;
/// How much of a wire that is cut a message gets along.
const SHORT_OF_CUT: f64 = 0.3;

/// The way from a broker's port to the end of one of its logs.
#[derive(Clone, Debug)]
struct Lane {
    entrance: Point,
    /// Where it turns towards a later log.
    spine_x: f64,
    y: f64,
    /// The middle of the next free slot, on the scrolled plane.
    slot: Point,
}

impl Lane {
    fn of(tape: &Tape, layout: &Layout) -> Option<Lane> {
        let (body, row) = (layout.body(holder(tape)?)?, layout.tape_row(&tape.id)?);
        // It passes under a band that is beside the log.
        let x = body.bounds.x + if let Band::Side(width) = body.heading { width } else { 0.0 };
        Some(Lane {
            entrance: point(x, body.lane_y?),
            spine_x: layout.metrics.tape_x - layout.metrics.traveller_px() / 2.0 - 1.5,
            y: row.lane_y,
            slot: layout.ruler_of(&tape.id).cell_bounds(row, tape.log_end).center(),
        })
    }

    /// It ends at the window's edge if the slot is out of view.
    fn route(&self, scroll_px: f64, layout: &Layout) -> Route {
        let right = layout.log_window().right() - layout.metrics.traveller_px() / 2.0;
        let x = (self.slot.x - scroll_px).clamp(self.spine_x, right);
        let end = point(x, if x == self.slot.x - scroll_px { self.slot.y } else { self.y });
        let turn = [point(self.spine_x, self.entrance.y), point(self.spine_x, self.y)];
        let turn = if self.y == self.entrance.y { &[] } else { &turn[..] };
        Route::new(self.entrance, &[turn, &[point(x, self.y)]].concat(), end, 4.0)
    }
}

fn holder(tape: &Tape) -> Option<Endpoint> {
    match tape.id {
        TapeId::Broker(id) => Some(id.into()),
        _ => tape.led_by.map(Endpoint::from),
    }
}

/// The lane of each log whose broker is running.
pub fn lanes(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let is_running = |tape: &&Tape| frame.unhealthy.iter().all(|(node, _)| Some(*node) != holder(tape));
    let lanes = frame.tapes.iter().filter(|_| layout.flow.is_some()).filter(is_running).filter_map(|tape| {
        let path = Lane::of(tape, layout)?.route(layout.scroll_px, layout).path();
        let class = if tape.role == ReplicaRole::Leader { "cv-producer" } else { "cv-leading" };
        let shape = Shape::new(format!("lane/{}", tape_key(&tape.id)), Point::default(), class);
        Some(shape.behind().path(path, "lane-line"))
    });
    lanes.collect()
}

/// A message's way. It is worked out once for each picture.
#[derive(Clone, Debug)]
pub struct Trip {
    message: FlyingMessage,
    class: &'static str,
    wire: Route,
    lane: Option<Lane>,
    meets_cut: bool,
}

#[must_use]
pub fn trips(frame: &Frame, layout: &Layout) -> Vec<Trip> {
    let trip = |message: &FlyingMessage| {
        let (from, to) = (message.id.from, message.id.to);
        let takes_it = |tape: &&Tape| {
            holder(tape) == Some(to)
                && message.lane.is_none_or(|lane| tape.id == TapeId::Partition(lane))
                && (tape.role == ReplicaRole::Leader) == matches!(from, Endpoint::Producer(_))
        };
        let lands = !message.records.is_empty() && frame.unhealthy.iter().all(|(node, _)| *node != to);
        Some(Trip {
            message: message.clone(),
            class: messages::role_class(frame, from),
            wire: routing::between(from, to, layout)?,
            lane: frame.tapes.iter().find(takes_it).filter(|_| lands).and_then(|tape| Lane::of(tape, layout)),
            meets_cut: messages::meets_cut(message, frame),
        })
    };
    frame.messages.iter().filter_map(trip).collect()
}

impl Trip {
    /// From 0 to 1. One that waits for a frozen machine has come all the way.
    #[must_use]
    pub fn progress(&self, clock_ms: f64) -> f64 {
        let (sent, Some(due)) = (self.message.sent.0 as f64, self.message.due) else { return 1.0 };
        ((clock_ms - sent) / (due.0 as f64 - sent).max(1.0)).clamp(0.0, 1.0)
    }

    /// Its records as a train, or else a sign. `scroll_px` is how far the logs have come, which may be on their way too.
    #[must_use]
    pub fn shapes(&self, progress: f64, scroll_px: f64, layout: &Layout) -> Vec<Shape> {
        let size = layout.metrics.traveller_px();
        let (wire_px, margin) = (self.wire.length(), (size / 2.0 + 1.0).min(self.wire.length() / 2.0));
        let lane = self.lane.as_ref().map(|lane| lane.route(scroll_px, layout));
        let end = match &lane {
            _ if self.meets_cut => (SHORT_OF_CUT * wire_px).max(margin),
            Some(lane) => wire_px + lane.length(),
            None => wire_px - margin,
        };
        let place = |along: f64| match &lane {
            Some(lane) if along > wire_px => lane.at((along - wire_px).max(margin) / lane.length()),
            Some(_) => self.wire.at(along.min(wire_px - margin) / wire_px),
            None => self.wire.at(along / wire_px),
        };
        let (head, key) = (margin + (end - margin) * progress, messages::key(&self.message));
        let shape = |key, along| Shape::new(key, place(along), self.class).with_role(Role::Message).fixed();
        let area = grow(rect(0.0, 0.0, 0.0, 0.0), size / 2.0);
        if self.message.records.is_empty() {
            return vec![sign(shape(key, head), &self.message, grow(area, 1.0))];
        }
        let mut train = Vec::new();
        for (index, carried) in self.message.records.iter().take(TRAIN_MAX).enumerate() {
            // The others are still inside the sender.
            let along = head - index as f64 * (size + 1.0);
            if along >= margin {
                let shape = shape(format!("{key}/{index}"), along).holding(Some(carried.record), Point::default());
                train.push(record::blank(
                    shape,
                    area,
                    key_fill::hue_in(&layout.key_colours, carried.key.as_deref()),
                    false,
                ));
            }
        }
        train
    }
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
