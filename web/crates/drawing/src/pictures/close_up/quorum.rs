//! Draws the controllers' logs on one ruler, the brokers under them, each on its own wire, and then the producer.

use std::ops::Range;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_view::actions::{self, menu::Target};
use kafka_lab_view::close_up::{Observer, Quorum, Voter};
use kafka_lab_view::cluster::{Entity, Health};
use kafka_lab_view::record_card::{Log, RecordLocation};

use super::drawing::{BAND, Drawing, MARGIN, PADDING, STATUS, Status, around, cross};
use super::records::PlacedRecord;
use crate::kit::wire::Curve;
use crate::kit::{machine, record};
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::elide;

const GAP: f64 = 5.0;
const CELL_MIN: f64 = 82.0;

pub(super) fn draw(quorum: &Quorum, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;
    let (inner, extra) = (width - 2.0 * MARGIN, (spare / 8.0).min(14.0));
    let head = if width < 500.0 { 114.0 } else { 184.0 };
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
    let row = |index: usize| rect(MARGIN, 25.0 + index as f64 * (60.0 + extra + GAP), inner, 60.0 + extra);
    // A broker's wire leads to whichever controller is active, so it ends at a frame around them all.
    let frame = grow(row(0).union(row(quorum.voters.len().saturating_sub(1))), 4.0);
    let frame = Bounds { height: frame.height + GAP, ..frame };
    drawing.add(Shape::new("controllers".into(), Point::default(), "tone-quiet").rect(frame, 14.0, "cv-zone").rect(
        frame,
        14.0,
        "tone-outline",
    ));
    let active = quorum.voters.iter().position(|it| it.is_active).map(row);
    for (index, voter) in quorum.voters.iter().enumerate() {
        drawing.add_body(&voter.body, row(index), Status::Side(head - 10.0), "");
        add_records(&mut drawing, quorum, voter, &ruler, (row(index), active));
    }
    let (top, channel) = (frame.bottom(), 40.0 + extra);
    let pitch = (inner + GAP) / quorum.observers.len().max(1) as f64;
    let height = BAND + STATUS + 54.0 + drawing.foot(pitch - GAP);
    let column = |index: usize| rect(MARGIN + index as f64 * pitch, top + channel, pitch - GAP, height);
    let sender = rect(width / 2.0 - inner.min(400.0) / 2.0, column(0).bottom() + 24.0 + extra, inner.min(400.0), BAND);
    for (index, broker) in quorum.observers.iter().enumerate() {
        drawing.add_body(&broker.body, column(index), Status::Below, "");
        add_uplink(&mut drawing, broker, Bounds { y: top, height: channel, ..column(index) });
        add_metadata(&mut drawing, quorum, broker, column(index), |offset| active.map(|row| ruler.corner(offset, row)));
        add_orders(&mut drawing, broker, column(index), sender.center());
    }
    if let Some((body, leader)) = &quorum.producer {
        drawing.add_body(body, sender, Status::Beside, "");
        if let Some(index) = quorum.observers.iter().position(|it| Some(it.id) == *leader) {
            let (from, to) =
                (point(sender.center().x, sender.y), point(column(index).center().x, column(index).bottom()));
            let class = if quorum.observers[index].body.health == Health::Up { "cv-producer" } else { "wire stalled" };
            drawing.add(Curve::vertical(from, to).wire("connection".into(), class));
        }
    }
    Drawing { focus: Some(rect(MARGIN, 0.0, inner, top)), height: sender.bottom() + 4.0, ..drawing }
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
    let corner = ruler.corner(0, row);
    drawing.add_track(&voter.body.name, rect(corner.x, corner.y, row.right() - PADDING - 4.0 - corner.x, cell.height));
    let holder = if let Target::Entity(Entity::Controller(id)) = voter.body.target { Some(id.into()) } else { None };
    let shown = voter.records.iter().map(|it| it.0).filter(|offset| ruler.offsets.contains(offset));
    let placed = shown.map(|offset| metadata_at(holder, offset, cell.moved(ruler.corner(offset, row))));
    drawing.add_log_button(&format!("metadata records on {}", voter.body.full_name()), placed.collect());
    for (offset, about, says) in voter.records.iter().filter(|(offset, ..)| ruler.offsets.contains(offset)) {
        let key = format!("metadata/{}/{offset}", voter.body.name);
        let is_striped = *offset >= voter.committed;
        // The line above already says "controller".
        let says = drawing.cast.label_of(says).map_or(says.as_str(), machine::short_name);
        let mut shape = record::metadata(
            Shape::new(key, ruler.corner(*offset, row), class),
            cell,
            [&drawing.cast.label(about), says],
            is_striped,
        );
        let number = label(cell.center().x, 12.5, offset.to_string(), record::text_classes(is_striped)[0]);
        shape = shape.text(number.styled(TextStyle::Offset).centred());
        if *offset >= quorum.new_from {
            shape = shape.rect(cell, record::RADIUS, "tone-accent tone-line");
        }
        let origin = active.filter(|_| !voter.is_active).map(|row| ruler.corner(*offset, row));
        drawing.add_from(origin, shape);
    }
}

fn metadata_at(holder: Option<Endpoint>, offset: i64, bounds: Bounds) -> PlacedRecord {
    PlacedRecord::new(RecordLocation { log: Log::Metadata, holder, offset }, bounds)
}

fn add_uplink(drawing: &mut Drawing, broker: &Observer, area: Bounds) {
    let x = area.center().x;
    let class = match () {
        () if broker.is_cut_off => "wire cut",
        () if broker.body.health == Health::Up => "wire control",
        () => "wire stalled",
    };
    drawing.add(Curve::vertical(point(x, area.y), point(x, area.bottom())).wire(format!("wire/{}", broker.id), class));
    if broker.is_cut_off {
        let x = if drawing.has_slots { x - 48.0 } else { x };
        drawing.add(cross(Shape::new(format!("cut/{}", broker.id), point(x, area.center().y), "")));
    }
    drawing.add_slot(actions::Target::Uplink(broker.id), point(x - 38.0, area.center().y - 13.0), 76.0);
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
    let mut placed = Vec::new();
    for offset in first..quorum.committed {
        let (has_it, at) = (offset < read_to, point(left + 10.0 + (offset - first) as f64 * 24.0, y));
        let shape = Shape::new(format!("read/{}/{offset}/{has_it}", broker.id), at, "");
        placed.push(metadata_at(Some(broker.id.into()), offset, around(10.0).moved(at)));
        let shape = if has_it {
            record::chip(shape, around(10.0), None, false)
        } else {
            shape.rect(around(10.0), 4.0, "cell-lost")
        };
        let shape =
            shape.text(label(0.0, 4.0, offset.to_string(), if has_it { "on-key" } else { "cv-danger" }).centred());
        drawing.add_from(origin(offset).filter(|_| has_it), shape);
    }
    drawing.add_log_button(&format!("metadata records on broker {}", broker.id), placed);
}

fn add_orders(drawing: &mut Drawing, broker: &Observer, area: Bounds, producer: Point) {
    let (left, y) = row_start(drawing, area, (format!("orders/{}", broker.id), "orders"), 1);
    let hidden = broker.orders.len().saturating_sub(((area.right() - left - 2.0) / 22.0) as usize);
    let mut placed = Vec::new();
    for (index, (offset, key)) in broker.orders.iter().skip(hidden).enumerate() {
        let (at, is_waiting) = (point(left + 10.0 + index as f64 * 22.0, y), broker.uncommitted.contains(offset));
        let shape = Shape::new(format!("order/{}/{offset}", broker.id), at, "");
        drawing.add_from(is_waiting.then_some(producer), record::small(shape, around(10.0), Some(key), is_waiting));
        placed.push(drawing.record_at(Some(broker.id), *offset, around(10.0).moved(at)));
    }
    drawing.add_log_button(&format!("records on broker {}", broker.id), placed);
}

/// Adds a row's label if there is room. Returns where its squares start, and their middle.
fn row_start(drawing: &mut Drawing, area: Bounds, (key, text): (String, &str), row: u8) -> (f64, f64) {
    let at = point(area.x + PADDING, area.y + BAND + STATUS + 12.0 + 25.0 * f64::from(row));
    if area.width < 190.0 {
        return (at.x, at.y);
    }
    drawing.add(Shape::new(key, at, "").text(label(0.0, 4.0, text.into(), "quiet")));
    (at.x + 66.0, at.y)
}
