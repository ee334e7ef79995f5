//! Records on the move. Their positions depend only on the time, so they pause and rewind with the run.

use kafka_lab_model::ids::{Endpoint, Tick};
use kafka_lab_picture::cluster::{ClusterFrame, HOP_MS, KeyColours, Transfer};

use super::wires::Course;
use crate::kit::record::{Record, cross};
use crate::paint::shape::{Point, Shape};
use crate::pictures::cluster::layout::{Card, Layout, rect};

/// Half of it fits in a card's padding.
const RECORD_PX_MAX: f64 = 19.0;

/// Without `motion`, a record rests halfway along its wire for as long as its hop lasts.
pub(crate) fn moving(frame: &ClusterFrame, now: Tick, layout: &Layout, motion: bool) -> Vec<Shape> {
    let (mut shapes, mut records) = (Vec::new(), Vec::new());
    for transfer in frame.transfers.iter().filter(|transfer| now < transfer.start.plus_ms(HOP_MS)) {
        let (Some(from), Some(to)) = (layout.card(transfer.from.into()), layout.card(transfer.to.into())) else {
            continue;
        };
        if motion && !transfer.dropped {
            shapes.extend(destination(transfer, to));
        }
        if now < transfer.start {
            continue;
        }
        let tile = from.tile(transfer.partition).or(to.tile(transfer.partition));
        if tile.is_none() && from.bar.or(to.bar).is_none() && !from.is_folded && !to.is_folded {
            continue;
        }
        let elapsed = if motion { (now.0 - transfer.start.0) as f64 / HOP_MS as f64 } else { 0.5 };
        let at = position(layout, transfer, (from, to), if transfer.dropped { elapsed.min(0.5) } else { elapsed });
        let size_max = if layout.is_stacked { 12.0 } else { RECORD_PX_MAX };
        let size =
            tile.and_then(|tile| tile.cell(tile.window.start)).map_or(10.0, |cell| cell.width.clamp(10.0, size_max));
        records.push(record(transfer, at, size, &frame.state.key_colours));
    }
    shapes.append(&mut records);
    shapes
}

/// A record keeps to wires and rails, where it covers no text.
fn position(layout: &Layout, transfer: &Transfer, (from, to): (&Card, &Card), elapsed: f64) -> Point {
    let partition = transfer.partition;
    match (transfer.from, transfer.to) {
        (Endpoint::Broker(_), Endpoint::Broker(_)) => {
            layout.rails.route(from.left_port(Some(partition)), to.left_port(Some(partition)), partition).at(elapsed)
        }
        (Endpoint::Broker(_), _) => Course::new(layout, to, from, partition).at(1.0 - elapsed),
        _ => Course::new(layout, from, to, partition).at(elapsed),
    }
}

/// The records are already in the log, but in a full row they stay pale until their replay arrives.
fn destination(transfer: &Transfer, card: &Card) -> Option<Shape> {
    let tile = card.tile(transfer.partition).filter(|tile| tile.has_full_name())?;
    let offsets = tile.window.clone().filter(|offset| transfer.offsets.contains(offset));
    let shape = Shape::new(format!("destination/{}", transfer.id), card.origin(), "cv-destination").fixed();
    let shape = offsets.filter_map(|at| tile.cell(at)).fold(shape, |shape, cell| shape.rect(cell, 2.0, "cv-cover"));
    (!shape.inks.is_empty()).then_some(shape)
}

/// Several records travel as a small stack.
fn record(transfer: &Transfer, at: Point, size: f64, colours: &KeyColours) -> Shape {
    let class = match (transfer.from, transfer.to) {
        (Endpoint::Producer(_), _) => "cv-record cv-producer",
        (_, Endpoint::Consumer(_)) => "cv-record cv-consumer",
        _ => "cv-record cv-copy",
    };
    let mut shape = Shape::new(format!("record/{}", transfer.id), at, class).fixed();
    for (depth, key) in transfer.keys.iter().enumerate().rev() {
        let top = -size / 2.0 - 3.0 * depth as f64;
        shape = Record::hashed(colours, *key).draw(shape, rect(-size / 2.0, top, size, size));
    }
    if transfer.dropped { shape.path(cross(Point::default(), 4.0), "cv-cross") } else { shape }
}
