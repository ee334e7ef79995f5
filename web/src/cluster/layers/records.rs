//! Records on the move. Their positions depend only on the frame, so they pause and rewind with the run.

use kafka_lab::cluster::{ClusterFrame, HOP_MS, Transfer};
use kafka_lab::ids::Endpoint;

use super::cross;
use super::wires::{Curve, lerp};
use crate::cluster::layout::{Card, Layout, Tile, rect};
use crate::stage::key_fill::swatch_of_hash;
use crate::stage::shape::{Point, Shape, point};

/// The share of a client's hop that is spent on the wire. The rest is inside the broker.
const ON_WIRE: f64 = 0.6;

/// Without `motion`, a record rests halfway along its wire for as long as its hop lasts.
pub(crate) fn moving(frame: &ClusterFrame, layout: &Layout, motion: bool) -> Vec<Shape> {
    let (mut shapes, mut records) = (Vec::new(), Vec::new());
    for transfer in &frame.transfers {
        let (Some(from), Some(to)) = (layout.card(transfer.from.into()), layout.card(transfer.to.into())) else {
            continue;
        };
        if motion && !transfer.dropped {
            shapes.extend(destination(transfer, to));
        }
        if frame.now < transfer.start {
            continue;
        }
        let elapsed = (frame.now.0 - transfer.start.0) as f64 / HOP_MS as f64;
        let (source, target) = (cell_centre(transfer, from), cell_centre(transfer, to));
        let wire = Curve::between(layout, from, to, Some(transfer.partition));
        let at = match (source, target) {
            (None, None) => continue,
            (Some(_), Some(_)) if !motion => {
                shapes.push(trail(transfer, wire));
                wire.at(0.5)
            }
            _ if !motion => wire.at(0.5),
            _ if transfer.dropped => wire.at(elapsed.min(0.5)),
            (Some(source), Some(target)) => {
                let bend = |at: Point| point(at.x + 30.0, at.y);
                let arc = Curve([source, bend(source), bend(target), target]);
                shapes.push(trail(transfer, arc));
                arc.at(elapsed)
            }
            (None, Some(_)) if elapsed < ON_WIRE => wire.at(elapsed / ON_WIRE),
            (None, Some(target)) => lerp(wire.at(1.0), target, (elapsed - ON_WIRE) / (1.0 - ON_WIRE)),
            (Some(source), None) if elapsed < 1.0 - ON_WIRE => lerp(source, wire.at(0.0), elapsed / (1.0 - ON_WIRE)),
            (Some(_), None) => wire.at(1.0 - (1.0 - elapsed) / ON_WIRE),
        };
        let cell = tile(transfer, from).or(tile(transfer, to)).and_then(|tile| tile.cell(tile.window.start));
        records.push(record(transfer, at, cell.map_or(10.0, |cell| cell.width.clamp(10.0, 22.0))));
    }
    shapes.append(&mut records);
    shapes
}

/// Brokers have no permanent wires between them, so a copy brings its own.
fn trail(transfer: &Transfer, curve: Curve) -> Shape {
    Shape::new(format!("trail/{}", transfer.id), Point::default(), "cv-copy").fixed().path(curve.path(), "cv-trail")
}

fn tile<'a>(transfer: &Transfer, card: &'a Card) -> Option<&'a Tile> {
    card.tiles.iter().find(|tile| tile.partition == transfer.partition)
}

fn cell_centre(transfer: &Transfer, card: &Card) -> Option<Point> {
    let tile = tile(transfer, card)?;
    Some(tile.cell(transfer.offsets.end - 1).unwrap_or(tile.chip).moved(card.origin()).center())
}

/// The records are already in the log, but they stay pale until their replay lands on them.
fn destination(transfer: &Transfer, card: &Card) -> Option<Shape> {
    let tile = tile(transfer, card)?;
    let offsets = tile.window.clone().filter(|offset| transfer.offsets.contains(offset));
    let shape = Shape::new(format!("destination/{}", transfer.id), card.origin(), "cv-destination").fixed();
    let shape = offsets.filter_map(|at| tile.cell(at)).fold(shape, |shape, cell| shape.rect(cell, 2.0, "cv-cover"));
    (!shape.inks.is_empty()).then_some(shape)
}

/// Several records travel as a small stack.
fn record(transfer: &Transfer, at: Point, size: f64) -> Shape {
    let class = match (transfer.from, transfer.to) {
        (Endpoint::Producer(_), _) => "cv-record cv-producer",
        (_, Endpoint::Consumer(_)) => "cv-record cv-consumer",
        _ => "cv-record cv-copy",
    };
    let mut shape = Shape::new(format!("record/{}", transfer.id), at, class).fixed();
    for (depth, key) in transfer.keys.iter().enumerate().rev() {
        let corner = -size / 2.0 - 3.0 * depth as f64;
        shape = shape.rect(rect(corner, corner, size, size), 2.0, swatch_of_hash(*key));
    }
    if transfer.dropped { shape.path(cross(Point::default(), 4), "cv-cross") } else { shape }
}
