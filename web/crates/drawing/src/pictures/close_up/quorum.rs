//! Draws the controllers' logs on one ruler, the brokers under them, each on its own wire, and then the producer.

use std::ops::Range;

use kafka_lab_view::close_up::{Observer, Quorum, Voter};
use kafka_lab_view::cluster::Health;

use super::drawing::{Curve, Drawing, MARGIN, PADDING, Status, around, cross, line};
use crate::kit::key_fill::{class_at, swatch};
use crate::paint::shape::{Bounds, Ink, Point, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::elide;

const GAP: f64 = 5.0;
const CELL_MIN: f64 = 84.0;

pub(super) fn draw(quorum: &Quorum, width: f64, spare: f64) -> Drawing {
    let (mut drawing, inner, extra) = (Drawing::new(width), width - 2.0 * MARGIN, (spare / 8.0).min(14.0));
    let head = if width < 500.0 { 96.0 } else { 170.0 };
    let count = ((inner - head - PADDING) / CELL_MIN).floor();
    // A wide picture keeps a slot free, so that the next record has somewhere to land.
    let first = (quorum.end + i64::from(count > 4.0) - count as i64).max(0);
    let ruler =
        Ruler { offsets: first..first + count as i64, left: MARGIN + head, pitch: (inner - head - PADDING) / count };
    let tone = if quorum.has_majority() { "tone-good loud" } else { "tone-danger loud" };
    drawing.add(
        Shape::new("title".into(), point(MARGIN, 16.0), "")
            .text(label(0.0, 0.0, "metadata log".into(), "").styled(TextStyle::Bold))
            .text(label(inner, 0.0, quorum.headline(), tone).styled(TextStyle::Medium).right_aligned()),
    );
    let row = |index: usize| rect(MARGIN, 25.0 + index as f64 * (53.0 + extra + GAP), inner, 53.0 + extra);
    let active = quorum.voters.iter().position(|it| it.is_active).map(row);
    for (index, voter) in quorum.voters.iter().enumerate() {
        drawing.add_body(&voter.body, row(index), Status::Beside, inner - head - PADDING);
        add_records(&mut drawing, quorum, voter, &ruler, (row(index), active));
    }
    let (top, channel) = (row(quorum.voters.len()).y - GAP, 36.0 + extra);
    let pitch = (inner + GAP) / quorum.observers.len().max(1) as f64;
    let column = |index: usize| rect(MARGIN + index as f64 * pitch, top + channel, pitch - GAP, 116.0 + extra);
    let sender = rect(width / 2.0 - inner.min(400.0) / 2.0, column(0).bottom() + 16.0 + extra, inner.min(400.0), 40.0);
    for (index, broker) in quorum.observers.iter().enumerate() {
        add_uplink(&mut drawing, broker, Bounds { y: top, height: channel, ..column(index) });
        drawing.add_body(&broker.body, column(index), Status::Below, -PADDING);
        add_metadata(&mut drawing, quorum, broker, column(index), |offset| active.map(|row| ruler.corner(offset, row)));
        add_orders(&mut drawing, broker, column(index), sender.center());
    }
    if let Some((body, leader)) = &quorum.producer {
        drawing.add_body(body, sender, Status::Beside, 0.0);
        if let Some(index) = quorum.observers.iter().position(|it| Some(it.id) == *leader) {
            let (from, to) =
                (point(sender.center().x, sender.y), point(column(index).center().x, column(index).bottom()));
            let class =
                if quorum.observers[index].body.health == Health::Up { "tone-line" } else { "connection stalled" };
            let path = Curve::via(from, (from.y + to.y) / 2.0, to).path();
            drawing.add(Shape::new("connection".into(), Point::default(), "cv-producer").path(path, class));
        }
    }
    Drawing { height: sender.bottom() + 4.0, ..drawing }
}

struct Ruler {
    offsets: Range<i64>,
    left: f64,
    pitch: f64,
}

impl Ruler {
    fn corner(&self, offset: i64, row: Bounds) -> Point {
        point(self.left + (offset - self.offsets.start).max(0) as f64 * self.pitch, row.center().y - 23.0)
    }
}

/// A record has the same colour in every copy, and in the brokers.
fn fill(offset: i64) -> &'static str {
    class_at(usize::try_from(offset).ok())
}

fn add_records(
    drawing: &mut Drawing,
    quorum: &Quorum,
    voter: &Voter,
    ruler: &Ruler,
    (row, active): (Bounds, Option<Bounds>),
) {
    let (cell, class) =
        (rect(0.0, 0.0, ruler.pitch - 4.0, 46.0), if voter.body.health == Health::Up { "" } else { "asleep" });
    if voter.end <= ruler.offsets.start {
        let note = label(4.0, 27.0, format!("only has records before {}", voter.end), "quiet");
        return drawing.add(Shape::new(format!("behind/{}", voter.body.name), ruler.corner(0, row), "").text(note));
    }
    for offset in ruler.offsets.clone() {
        let slot = Shape::new(format!("slot/{}/{offset}", voter.body.name), ruler.corner(offset, row), "");
        drawing.add(slot.rect(cell, 3.0, "cell-gap"));
    }
    for (offset, about, says) in voter.records.iter().filter(|(offset, ..)| ruler.offsets.contains(offset)) {
        let key = format!("metadata/{}/{offset}", voter.body.name);
        let mut shape = Shape::new(key, ruler.corner(*offset, row), class).rect(cell, 3.0, fill(*offset));
        if *offset >= quorum.committed {
            shape = shape.ink(Ink::Hatch { bounds: cell, radius: 3.0 });
        }
        if *offset >= quorum.new_from {
            shape = shape.rect(cell, 3.0, "tone-normal tone-line");
        }
        let text = |y, text: &str, style| label(4.0, y, elide(text, style, cell.width - 6.0), "cell-key").styled(style);
        let shape =
            shape.text(text(12.0, &offset.to_string(), TextStyle::Small)).text(text(26.0, about, TextStyle::Small));
        let origin = active.filter(|_| !voter.is_active).map(|row| ruler.corner(*offset, row));
        drawing.add_from(origin, shape.text(text(41.0, says, TextStyle::Bold)));
    }
}

/// The wire is at the left of its area, and the rest is for its button.
fn add_uplink(drawing: &mut Drawing, broker: &Observer, area: Bounds) {
    let (x, is_up) = (area.x + (area.width / 2.0 - 48.0).max(10.0), broker.body.health == Health::Up);
    let (tone, class) = match () {
        () if broker.is_cut_off => ("tone-danger", "tone-line verdict-path"),
        () if is_up => ("tone-accent", "tone-line"),
        () => ("tone-quiet", "tone-outline verdict-path"),
    };
    let path = line(point(0.0, -area.height / 2.0), point(0.0, area.height / 2.0));
    let wire = Shape::new(format!("wire/{}", broker.id), point(x, area.center().y), tone).path(path, class);
    drawing.add(if broker.is_cut_off { cross(wire) } else { wire });
    drawing.add_anchor(format!("uplink/{}", broker.id), rect(x + 4.0, area.center().y - 21.0, area.right() - x, 42.0));
}

fn add_metadata(
    drawing: &mut Drawing,
    quorum: &Quorum,
    broker: &Observer,
    area: Bounds,
    origin: impl Fn(i64) -> Option<Point>,
) {
    let name = if broker.fenced_in_s.is_none() && broker.read_to.is_some() { "has read" } else { "" };
    let (left, y) = row_start(drawing, area, (format!("read/{}", broker.id), name), 0);
    if let Some(left_s) = broker.fenced_in_s {
        let text = elide(&format!("fenced in {left_s} s"), TextStyle::Small, area.right() - left);
        return drawing.add(Shape::new(format!("timer/{}", broker.id), point(left, y + 4.0), "").text(label(
            0.0,
            0.0,
            text,
            "cv-danger",
        )));
    }
    let Some(read_to) = broker.read_to else { return };
    let first = (quorum.committed - ((area.right() - left - 2.0) / 24.0) as i64).max(0);
    for offset in first..quorum.committed {
        let (has_it, at) = (offset < read_to, point(left + 10.0 + (offset - first) as f64 * 24.0, y));
        let shape = Shape::new(format!("read/{}/{offset}/{has_it}", broker.id), at, "")
            .rect(around(10.0), 2.0, if has_it { fill(offset) } else { "cell-lost" })
            .text(label(0.0, 4.0, offset.to_string(), if has_it { "cell-key" } else { "cv-danger" }).centred());
        drawing.add_from(origin(offset).filter(|_| has_it), shape);
    }
}

fn add_orders(drawing: &mut Drawing, broker: &Observer, area: Bounds, producer: Point) {
    let (left, y) = row_start(drawing, area, (format!("orders/{}", broker.id), "orders"), 1);
    let hidden = broker.orders.len().saturating_sub(((area.right() - left - 2.0) / 17.0) as usize);
    for (index, (offset, key)) in broker.orders.iter().skip(hidden).enumerate() {
        let at = point(left + 7.0 + index as f64 * 17.0, y);
        let shape = Shape::new(format!("order/{}/{offset}", broker.id), at, "tone-danger").rect(
            around(7.0),
            2.0,
            swatch(Some(key)),
        );
        match broker.uncommitted.contains(offset) {
            true => {
                let hatched = shape.ink(Ink::Hatch { bounds: around(7.0), radius: 2.0 });
                drawing.add_from(Some(producer), hatched.rect(grow(around(7.0), 1.0), 2.0, "tone-line"));
            }
            false => drawing.add(shape),
        }
    }
}

/// Adds a row's label if there is room. Returns where its squares start, and their middle.
fn row_start(drawing: &mut Drawing, area: Bounds, (key, text): (String, &str), row: u8) -> (f64, f64) {
    if area.width < 190.0 {
        return (area.x + PADDING, area.y + 50.0 + 21.0 * f64::from(row));
    }
    let at = point(area.x + PADDING, area.bottom() - 50.0 + 30.0 * f64::from(row));
    drawing.add(Shape::new(key, at, "").text(label(0.0, 4.0, text.into(), "quiet")));
    (at.x + 66.0, at.y)
}
