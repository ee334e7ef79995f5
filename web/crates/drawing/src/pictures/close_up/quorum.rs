//! Draws the controllers' logs on one ruler, the brokers under them, each on its own wire, and then the producer.

use std::ops::Range;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::close_up::{Observer, Quorum, Voter};
use kafka_lab_picture::cluster::{Entity, Health, KeyColours, Target};
use kafka_lab_picture::record_card::{Log, RecordLocation};
use kafka_lab_play::actions;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, STATUS, Status, around, owner};
use super::election;
use super::records::PlacedRecord;
use super::tight::{Tightness, share, stretch};
use crate::kit::machine::CHIP_HEIGHT;
use crate::kit::record::{self, Face, Record};
use crate::kit::wire::Curve;
use crate::kit::{log, machine};
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::{elide, width_px};

const GAP: f64 = 5.0;
const CELL_MIN: f64 = 82.0;
/// From a broker's row of squares to the next.
const SQUARES: f64 = 24.0;

struct Layout {
    /// Of the controllers' bands.
    head: f64,
    /// The first controller's, and from there to the next.
    row: Bounds,
    row_pitch: f64,
    /// Around the controllers.
    frame: Bounds,
    brokers: Vec<Bounds>,
    /// The height of a broker's band, and from its top to the middle of each row of squares.
    band: f64,
    squares: [f64; 2],
    sender: Bounds,
    ruler: Ruler,
}

impl Layout {
    fn full(quorum: &Quorum, drawing: &Drawing, spare: f64) -> Self {
        let (inner, extra) = (drawing.width - 2.0 * MARGIN, (spare / 8.0).min(14.0));
        let head = if drawing.width < 500.0 { 114.0 } else { 184.0 };
        let row = rect(MARGIN, 25.0, inner, 60.0 + extra);
        let frame = grow(Bounds { height: quorum.voters.len().max(1) as f64 * (row.height + GAP), ..row }, 4.0);
        let width = (inner + GAP) / quorum.observers.len().max(1) as f64 - GAP;
        let line = rect(MARGIN, frame.bottom() + 40.0 + extra, inner, BAND + STATUS + 54.0 + drawing.foot(width));
        let sender_width = inner.min(400.0);
        // The logs stay in place when an election starts.
        let votes = election::width(false) - 6.0;
        Layout {
            head: head - 10.0,
            row,
            row_pitch: row.height + GAP,
            frame,
            brokers: share(line, &vec![0.0; quorum.observers.len()]),
            band: BAND,
            squares: [12.0, 37.0].map(|y| BAND + STATUS + y),
            sender: rect((drawing.width - sender_width) / 2.0, line.bottom() + 24.0 + extra, sender_width, BAND),
            ruler: Ruler::new(quorum, rect(MARGIN + head + votes, 0.0, inner - head - votes - PADDING, 46.0), CELL_MIN),
        }
    }

    /// The offsets are on one line above the logs, and the brokers are small cards.
    fn tight(quorum: &Quorum, drawing: &Drawing) -> Self {
        const EDGE: f64 = 6.0;
        let (inner, count, head) = (drawing.width - 2.0 * EDGE, quorum.voters.len().max(1) as f64, 84.0);
        let least = 181.0 + count * 38.0;
        let [top, rows, channel, band, wire] = stretch(
            drawing.room - least,
            [(31.0, 42.0), (count * 38.0, count * 52.0), (24.0, 40.0), (20.0, 28.0), (8.0, 24.0)],
        );
        let row_pitch = (rows / count).floor();
        let row = rect(EDGE, top, inner, row_pitch - 3.0);
        let frame = rect(EDGE - 3.0, top - 16.0, inner + 6.0, count * row_pitch + 17.0);
        let line = rect(EDGE, frame.bottom() + channel, inner, band + machine::LINE + 2.0 * SQUARES);
        // It reaches under the middle of every broker, so that its short wire is straight.
        let sender_width = (inner + 48.0 - inner / quorum.observers.len().max(1) as f64).clamp(240.0, inner);
        let left = head + if quorum.election.is_some() { election::width(true) } else { 4.0 };
        let cells = rect(EDGE + left, 0.0, inner - left, (row.height - 4.0).clamp(32.0, 38.0));
        Layout {
            head,
            row,
            row_pitch,
            frame,
            brokers: share(line, &vec![0.0; quorum.observers.len()]),
            band,
            squares: [0.5, 1.5].map(|row| band + machine::LINE + row * SQUARES - 1.0),
            sender: rect((drawing.width - sender_width) / 2.0, line.bottom() + wire, sender_width, CHIP_HEIGHT),
            ruler: Ruler::new(quorum, cells, 65.0),
        }
    }

    fn row(&self, index: usize) -> Bounds {
        self.row.moved(point(0.0, index as f64 * self.row_pitch))
    }
}

pub(super) fn draw(quorum: &Quorum, mut drawing: Drawing, spare: f64) -> Drawing {
    let is_tight = drawing.tightness > Tightness::Bare;
    let layout = if is_tight { Layout::tight(quorum, &drawing) } else { Layout::full(quorum, &drawing, spare) };
    let Layout { frame, sender, ruler, .. } = &layout;
    add_heading(&mut drawing, quorum, &layout, is_tight);
    let active = quorum.voters.iter().position(|it| it.is_active).map(|index| layout.row(index));
    for (index, voter) in quorum.voters.iter().enumerate() {
        if is_tight {
            drawing.add_row(&voter.body, layout.row(index), layout.head);
        } else {
            drawing.add_body(&voter.body, layout.row(index), Status::Side(layout.head), "");
        }
        add_records(&mut drawing, quorum, voter, ruler, (layout.row(index), active));
    }
    if let Some(it) = &quorum.election {
        election::add(&mut drawing, it, |id| {
            let row = layout.row(quorum.voters.iter().position(|voter| owner(&voter.body) == Some(id.into()))?);
            Some(Bounds { x: row.x + layout.head, width: election::width(is_tight), ..row })
        });
    }
    for (broker, &area) in quorum.observers.iter().zip(&layout.brokers) {
        if is_tight {
            drawing.add_small_card(&broker.body, area, layout.band);
        } else {
            drawing.add_body(&broker.body, area, Status::Below, "");
        }
        add_uplink(&mut drawing, broker, Bounds { y: frame.bottom(), height: area.y - frame.bottom(), ..area });
        let [metadata, orders] = layout.squares.map(|y| Bounds { y: area.y + y, height: 0.0, ..area });
        add_metadata(&mut drawing, quorum, broker, metadata, |offset| active.map(|row| ruler.corner(offset, row)));
        add_orders(&mut drawing, broker, orders, sender.center());
    }
    if let Some((body, leader)) = &quorum.producer {
        if is_tight {
            drawing.add_chip(body, *sender, false);
        } else {
            drawing.add_body(body, *sender, Status::Beside, "");
        }
        if let Some((broker, area)) = quorum.observers.iter().zip(&layout.brokers).find(|it| Some(it.0.id) == *leader) {
            let to = point(area.center().x, area.bottom());
            let x = if is_tight { to.x } else { sender.center().x };
            let curve = Curve::vertical(point(x, sender.y), to);
            drawing.add_curve("connection", curve, "cv-producer", (owner(body), Some(broker.id)));
        }
    }
    let focus = Some(Bounds { y: 0.0, height: frame.bottom(), ..layout.row });
    Drawing { focus, height: sender.bottom() + if is_tight { 3.0 } else { 4.0 }, ..drawing }
}

fn add_heading(drawing: &mut Drawing, quorum: &Quorum, layout: &Layout, is_tight: bool) {
    let Layout { row, frame, ruler, .. } = layout;
    let tone = if quorum.has_majority() { "tone-good loud" } else { "tone-danger loud" };
    let (baseline, style) = if is_tight { (frame.y - 4.0, TextStyle::Bold) } else { (16.0, TextStyle::Medium) };
    drawing.add(
        Shape::new("title".into(), point(row.x, baseline), "")
            .text(label(0.0, 0.0, "metadata log".into(), "").styled(TextStyle::Bold))
            .text(label(row.width, 0.0, quorum.headline(), tone).styled(style).right_aligned()),
    );
    // A broker's wire leads to whichever controller is active, so it ends at a frame around them all.
    let shape = Shape::new("controllers".into(), Point::default(), "tone-quiet");
    // Rows that lie close together would merge with a fill.
    let shape = if is_tight { shape } else { shape.rect(*frame, 14.0, "cv-zone") };
    drawing.add(shape.rect(*frame, 14.0, "tone-outline"));
    for offset in ruler.offsets.clone().filter(|_| !ruler.has_offsets_in_cells()) {
        let at = point(ruler.corner(offset, *row).x + ruler.pitch / 2.0 - 2.0, row.y - 3.5);
        drawing.add(log::offset(format!("ruler/{offset}"), at, offset.to_string()));
    }
}

struct Ruler {
    offsets: Range<i64>,
    left: f64,
    pitch: f64,
    /// Of a record.
    height: f64,
}

impl Ruler {
    /// The newest records that fit this area.
    fn new(quorum: &Quorum, area: Bounds, pitch_min: f64) -> Self {
        let count = (area.width / pitch_min).floor();
        // A wide picture keeps a slot free, so that the next record has somewhere to land.
        let first = (quorum.end + i64::from(count > 4.0) - count as i64).max(0);
        Ruler { offsets: first..first + count as i64, left: area.x, pitch: area.width / count, height: area.height }
    }

    fn has_offsets_in_cells(&self) -> bool {
        self.height >= 46.0
    }

    fn corner(&self, offset: i64, row: Bounds) -> Point {
        point(self.left + (offset - self.offsets.start).max(0) as f64 * self.pitch, row.center().y - self.height / 2.0)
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
        (rect(0.0, 0.0, ruler.pitch - 4.0, ruler.height), if voter.body.health == Health::Up { "" } else { "asleep" });
    if voter.end <= ruler.offsets.start {
        let note = label(4.0, cell.center().y + 4.0, format!("only has records before {}", voter.end), "quiet");
        return drawing.add(Shape::new(format!("behind/{}", voter.body.name), ruler.corner(0, row), "").text(note));
    }
    let corner = ruler.corner(0, row);
    // In a low row, the records fill the body.
    if ruler.has_offsets_in_cells() {
        let width = row.right() - PADDING - 4.0 - corner.x;
        drawing.add_track(&voter.body.name, rect(corner.x, corner.y, width, cell.height));
    }
    let holder = if let Target::Entity(Entity::Controller(id)) = voter.body.target { Some(id.into()) } else { None };
    let shown = voter.records.iter().map(|it| it.0).filter(|offset| ruler.offsets.contains(offset));
    let placed = shown.map(|offset| metadata_at(holder, offset, cell.moved(ruler.corner(offset, row))));
    drawing.add_log_button(&format!("metadata records on {}", voter.body.full_name()), placed.collect());
    for (offset, about, says) in voter.records.iter().filter(|(offset, ..)| ruler.offsets.contains(offset)) {
        let key = format!("metadata/{}/{offset}", voter.body.name);
        let is_striped = *offset >= voter.committed;
        // The line above already says "controller".
        let says = drawing.cast.label_of(says).map_or(says.as_str(), machine::short_name);
        let about = drawing.cast.label(about);
        let about =
            if width_px(&about, TextStyle::Small) <= cell.width - 2.0 { &about } else { machine::short_name(&about) };
        let record = Record::grey(Face::Metadata { about, says }).striped(is_striped);
        let mut shape = record.draw(Shape::new(key, ruler.corner(*offset, row), class), cell);
        let number = label(cell.center().x, 12.5, offset.to_string(), record.inks()[0]);
        if ruler.has_offsets_in_cells() {
            shape = shape.text(number.styled(TextStyle::Offset).centred());
        }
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
    const SLOT: f64 = 76.0;
    // The button would hide all of a short wire, so there the two are side by side.
    let is_beside = drawing.is_lesson && drawing.tightness > Tightness::Bare;
    let slot = area.center() - point(SLOT / 2.0 - if is_beside { 10.0 } else { 0.0 }, 13.0);
    let x = if is_beside { slot.x - 12.0 } else { area.center().x };
    let curve = Curve::vertical(point(x, area.y), point(x, area.bottom()));
    // The sign of a cut stays clear of the button.
    let sign = point(if drawing.is_lesson { x.min(slot.x - 10.0) } else { x }, area.center().y);
    let ends = (drawing.wiring.controller, Some(broker.id));
    drawing.add_wire(curve.wire(format!("wire/{}", broker.id), "wire control"), |_| sign, ends);
    drawing.add_slot(actions::Target::Uplink(broker.id), slot, SLOT);
}

fn add_metadata(
    drawing: &mut Drawing,
    quorum: &Quorum,
    broker: &Observer,
    area: Bounds,
    origin: impl Fn(i64) -> Option<Point>,
) {
    let name = if broker.fenced_in_s.is_none() && broker.read_to.is_some() { "has read" } else { "" };
    let (left, y) = row_start(drawing, area, (format!("read/{}", broker.id), name));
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
            Record::grey(Face::Swatch(None)).draw(shape, around(10.0))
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
    let topic = drawing.cast.name("orders");
    let (left, y) = row_start(drawing, area, (format!("orders/{}", broker.id), &topic));
    let hidden = broker.orders.len().saturating_sub(((area.right() - left - 2.0) / 22.0) as usize);
    let mut placed = Vec::new();
    for (index, (offset, key)) in broker.orders.iter().skip(hidden).enumerate() {
        let (at, is_waiting) = (point(left + 10.0 + index as f64 * 22.0, y), broker.uncommitted.contains(offset));
        let shape = Shape::new(format!("order/{}/{offset}", broker.id), at, "");
        drawing.add_from(
            is_waiting.then_some(producer),
            Record::small(KeyColours::USUAL, Some(key)).striped(is_waiting).draw(shape, around(10.0)),
        );
        placed.push(drawing.record_at(Some(broker.id), *offset, around(10.0).moved(at)));
    }
    drawing.add_log_button(&format!("records on broker {}", broker.id), placed);
}

/// Adds a row's label if there is room. Returns where its squares start, and their middle.
fn row_start(drawing: &mut Drawing, area: Bounds, (key, text): (String, &str)) -> (f64, f64) {
    let at = point(area.x + PADDING, area.y);
    if area.width < 190.0 {
        return (at.x, at.y);
    }
    drawing.add(Shape::new(key, at, "").text(label(0.0, 4.0, text.into(), "quiet")));
    (at.x + 66.0, at.y)
}
