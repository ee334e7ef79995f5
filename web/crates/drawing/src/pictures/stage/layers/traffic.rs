//! The ways that messages take on the stage: their wires, and the lanes inside brokers.
//!
//! Where traffic flows, records travel small, and the layout keeps their way clear. In a step, a record is as large as
//! there is room for, and its lane is the gap above the log.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::{FlyingMessage, Frame, ReplicaRole, Tape, TapeId};

use super::{messages, tape_key};
use crate::kit::machine::Band;
use crate::kit::trip::{Lane, Trip};
use crate::paint::shape::{Point, Shape, point};
use crate::pictures::stage::layout::Layout;
use crate::pictures::stage::routing;

/// The width of a batch's records in a step.
const BATCH_PX: f64 = 24.0;

/// `port` is where the wire ends.
fn lane(tape: &Tape, port: Point, layout: &Layout) -> Option<Lane> {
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
    let half = layout.metrics.traveller_px() / 2.0;
    let window = layout.metrics.tape_x - half - 1.5..layout.log_window().right() - half;
    Some(Lane { entrance, spine_x, y: row.lane_y, slot, window })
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
        let lane = lane(tape, point(body.bounds.x, body.lane_y?), layout)?;
        Some(lane.line(format!("lane/{}", tape_key(&tape.id)), tape.role == ReplicaRole::Leader, layout.scroll_px))
    });
    lanes.collect()
}

/// `None` if an end isn't in the picture.
pub(crate) fn trip(message: &FlyingMessage, frame: &Frame, layout: &Layout) -> Option<Trip> {
    let (from, to) = (message.id.from, message.id.to);
    let wire = routing::between(from, to, layout)?;
    let lands = !message.records.is_empty() && frame.unhealthy.iter().all(|(node, _)| *node != to);
    let lane = destination(message, frame).filter(|_| lands).and_then(|tape| lane(tape, wire.ends()[1], layout));
    let small_px = small_px(layout);
    let size = match message.records.len() {
        _ if layout.flow.is_some() => point(small_px, small_px),
        1 => point(layout.metrics.cell_width, layout.metrics.cell_height),
        _ => point(BATCH_PX, BATCH_PX),
    };
    Some(Trip {
        message: message.clone(),
        class: messages::role_class(frame, from),
        wire,
        lane,
        meets_cut: message.meets_cut(&frame.wires),
        size,
        small_px,
        is_steady: layout.flow.is_some(),
        draws_lane: layout.flow.is_none(),
        colours: layout.key_colours.clone(),
    })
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
