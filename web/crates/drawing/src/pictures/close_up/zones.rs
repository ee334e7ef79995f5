//! Draws zones as columns, with the routes between their machines and meters of what crosses a border.

use kafka_lab_content::pacing::clock::ease;
use kafka_lab_model::ids::{Endpoint, Tick};
use kafka_lab_picture::close_up::{Flow, Resident, Tail, Zones, size};
use kafka_lab_picture::cluster::{HOP_MS, KeyColours, REPLAY_NOTE, abbreviate};
use kafka_lab_play::toy::Site;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, STATUS, Status, around};
use super::seats::SEAT_GAP;
use super::tight::Tightness;
use super::ways::{Client, Landing};
use crate::kit::log;
use crate::kit::machine::CHIP_HEIGHT;
use crate::kit::mark::meter;
use crate::kit::record::Record;
use crate::kit::wire::Curve;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};

const COLUMN_MIN: f64 = 103.0;
const GAP: f64 = 6.0;
const SLIM_BAND: f64 = 24.0;

/// The heights of the picture's parts.
struct Spacing {
    margin: f64,
    heading: f64,
    producer: f64,
    /// From the top of a broker or a consumer to its records.
    tail: f64,
    /// Between two levels of machines, for the wires.
    channel: f64,
    /// Below the consumers, in their zone.
    foot: f64,
}

const ROOMY: Spacing =
    Spacing { margin: MARGIN, heading: 24.0, producer: BAND, tail: BAND + STATUS + 2.0, channel: 40.0, foot: GAP };
const TIGHT: Spacing =
    Spacing { margin: 2.0, heading: 19.0, producer: CHIP_HEIGHT, tail: SLIM_BAND + 20.0, channel: 22.0, foot: 4.0 };

fn rank(id: Endpoint) -> usize {
    match id {
        Endpoint::Producer(_) => 0,
        Endpoint::Consumer(_) => 2,
        _ => 1,
    }
}

type Places<'a> = Vec<(&'a Resident, Bounds)>;

pub(super) fn draw(zones: &Zones, now: Tick, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;
    let count = zones.zones.len().max(1) as f64;
    let pitch = ((width - 2.0 * MARGIN + GAP) / count).max(COLUMN_MIN);
    drawing.width = pitch * count + 2.0 * MARGIN - GAP;
    let is_tight = drawing.tightness >= Tightness::Folded;
    let spacing = if is_tight { TIGHT } else { ROOMY };
    let (margin, channel) = (spacing.margin, spacing.channel + (spare / 2.0).min(40.0));
    let (places, bottom) = place(zones, &drawing, pitch, &Spacing { channel, ..spacing });
    for (index, zone) in zones.zones.iter().enumerate() {
        let column = Shape::new(zone.name(), point(MARGIN + index as f64 * pitch, margin), "").rect(
            rect(0.0, 0.0, pitch - GAP, bottom - margin),
            8.0,
            "cv-zone",
        );
        drawing.add(
            column.text(
                label((pitch - GAP) / 2.0, spacing.heading / 2.0 + 4.0, zone.name(), "")
                    .styled(TextStyle::SmallBold)
                    .centred(),
            ),
        );
    }
    let curve = |flow: &Flow| route(&places, (flow.link.from, flow.link.to), channel);
    for (flow, curve) in zones.flows.iter().filter_map(|flow| Some((flow, curve(flow)?))) {
        let ends = match (flow.link.from, flow.link.to) {
            (other, Endpoint::Broker(broker)) | (Endpoint::Broker(broker), other) => (Some(other), Some(broker)),
            _ => (None, None),
        };
        drawing.add_wire(wire(flow, curve), |t| curve.at(t), ends);
        let client = if matches!(flow.link.from, Endpoint::Producer(_)) { flow.link.from } else { flow.link.to };
        drawing.add_way(Client::Node(client), drawing.partition, curve.route(), None);
    }
    for (resident, bounds) in &places {
        match (is_tight, bounds.height <= BAND) {
            (true, true) => drawing.add_chip(&resident.body, *bounds, false),
            (true, false) => drawing.add_small_card(&resident.body, *bounds, SLIM_BAND),
            (false, true) => drawing.add_body(&resident.body, *bounds, Status::Beside, ""),
            (false, false) => drawing.add_body(&resident.body, *bounds, Status::Below, ""),
        }
        resident.tail.iter().for_each(|it| add_tail(&mut drawing, resident, it, *bounds, spacing.tail));
    }
    // After the machines, so that the subject's outline doesn't hide them.
    drawing.shapes.extend(zones.flows.iter().filter_map(|flow| Some(tip(flow, curve(flow)?))));
    for transfer in zones.transfers.iter().filter(|it| it.start <= now) {
        let ends = (transfer.from, transfer.to);
        let flow = zones.flows.iter().find(|flow| (flow.link.from, flow.link.to) == ends);
        let Some((flow, curve)) = flow.zip(route(&places, ends, channel)) else { continue };
        let at = curve.at(ease((now.0 - transfer.start.0) as f64 / HOP_MS as f64));
        let shape = Shape::new(format!("transfer/{}", transfer.id), at, tone(flow)).fixed();
        drawing
            .add(Record::hashed(KeyColours::USUAL, transfer.keys.first().copied().flatten()).draw(shape, around(8.0)));
    }
    let bottom = add_seats(&mut drawing, &places, bottom);
    let height = match is_tight {
        false => add_meters(&mut drawing, zones, bottom + 20.0),
        true => add_meters_abreast(&mut drawing, zones, bottom + 14.0),
    };
    let brokers = places.iter().filter(|(it, _)| matches!(it.id, Endpoint::Broker(_))).map(|(_, bounds)| *bounds);
    Drawing { focus: brokers.reduce(Bounds::union), height, ..drawing }
}

/// A toy's controls are in a broker's foot, or hang under the consumers. Returns the new bottom of the columns.
fn add_seats(drawing: &mut Drawing, places: &Places<'_>, bottom: f64) -> f64 {
    for (resident, bounds) in places {
        if let Endpoint::Broker(id) = resident.id {
            let foot = drawing.seat_height(Site::Broker(id.0), bounds.width) - SEAT_GAP / 2.0;
            let area = rect(bounds.x + 2.0, bounds.bottom() - foot, bounds.width - 4.0, 0.0);
            drawing.add_seats(Site::Broker(id.0), area, *bounds);
        }
    }
    let consumers = places.iter().filter(|(it, _)| matches!(it.id, Endpoint::Consumer(_))).map(|(_, bounds)| *bounds);
    let Some(consumers) = consumers.reduce(Bounds::union) else { return bottom };
    let line = rect(MARGIN, bottom + SEAT_GAP / 2.0, drawing.width - 2.0 * MARGIN, 0.0);
    let height = drawing.seat_height(Site::Readers, line.width);
    drawing.add_seats(Site::Readers, line, consumers);
    bottom + height
}

/// Each machine's box, and the bottom of the columns.
fn place<'a>(zones: &'a Zones, drawing: &Drawing, pitch: f64, spacing: &Spacing) -> (Places<'a>, f64) {
    let (mut places, mut top) = (Vec::new(), spacing.margin + spacing.heading);
    // Brokers stay level if one has a toy's control, so that no wire runs under it.
    let mut seat = 0.0_f64;
    for resident in zones.zones.iter().flat_map(|zone| &zone.residents) {
        if let Endpoint::Broker(id) = resident.id {
            seat = seat.max(drawing.seat_height(Site::Broker(id.0), pitch));
        }
    }
    for (level, height) in [spacing.producer, spacing.tail + 39.0 + seat, spacing.tail + 25.0].into_iter().enumerate() {
        let mut bottom = top;
        for (column, zone) in zones.zones.iter().enumerate() {
            let here: Vec<_> = zone.residents.iter().filter(|it| rank(it.id) == level).collect();
            let abreast = ((pitch / COLUMN_MIN) as usize).min(here.len()).max(1);
            let step = ((pitch - GAP - 2.0) / abreast as f64).min(200.0);
            let foot = drawing.foot(step - 4.0);
            let height = if foot > 0.0 { height.max(BAND + STATUS) + foot } else { height };
            let left = MARGIN + column as f64 * pitch + (pitch - GAP - step * abreast as f64) / 2.0 + 2.0;
            for (index, resident) in here.into_iter().enumerate() {
                let y = top + (index / abreast) as f64 * (height + 2.0 * GAP);
                places.push((resident, rect(left + (index % abreast) as f64 * step, y, step - 4.0, height)));
                bottom = bottom.max(y + height);
            }
        }
        top = bottom + spacing.channel;
    }
    (places, top - spacing.channel + spacing.foot)
}

/// Copies arch over the brokers, and everything else flows down.
fn route(places: &Places<'_>, (from, to): (Endpoint, Endpoint), channel: f64) -> Option<Curve> {
    let bounds = |id| places.iter().find(|(it, _)| it.id == id).map(|(_, bounds)| *bounds);
    let (source, target) = (bounds(from)?, bounds(to)?);
    let distance = target.center().x - source.center().x;
    // With variable bounds, `clamp` would add float formatting to the front page for its panic message.
    let lean = (distance / 8.0).max(-source.width / 2.5).min(source.width / 2.5);
    let (x, end) = (source.center().x + lean, point(target.center().x, target.y - 6.0));
    Some(if rank(from) == rank(to) {
        let rise = channel * (0.45 + distance.abs() / source.width / 5.0).min(1.05);
        Curve::via(point(x, source.y), source.y.min(target.y) - rise, point(end.x - lean / 2.0, end.y))
    } else {
        Curve::via(point(x, source.bottom()), source.bottom() + channel / 2.0 - lean.abs() / 6.0, end)
    })
}

fn tone(flow: &Flow) -> &'static str {
    match flow.crosses {
        _ if flow.is_broken => "tone-danger",
        Some(true) => "tone-warning",
        Some(false) => "tone-good",
        None => "tone-quiet",
    }
}

fn wire(flow: &Flow, curve: Curve) -> Shape {
    let class = match flow.link.to {
        _ if flow.is_broken => "tone-line verdict-path",
        Endpoint::Consumer(_) => "wire-line",
        _ => "wire-line cv-wire",
    };
    Shape::new(format!("wire/{}", flow.link), Point::default(), tone(flow)).path(curve.path(), class)
}

fn tip(flow: &Flow, curve: Curve) -> Shape {
    Shape::new(format!("tip/{}", flow.link), curve.0[3], tone(flow)).path("M-5 -2h10l-5 8z", "tone-fill")
}

/// Its records are `top` below the top of `bounds`.
fn add_tail(drawing: &mut Drawing, owner: &Resident, tail: &Tail, bounds: Bounds, top: f64) {
    let (broker, mut placed) = (if let Endpoint::Broker(id) = owner.id { Some(id) } else { None }, Vec::new());
    let pitch = (bounds.width - 2.0 * PADDING) / Tail::SLOTS as f64;
    let x = |offset: i64| (offset - tail.first).clamp(0, Tail::SLOTS) as f64 * pitch;
    let mut shape = Shape::new(format!("tail/{}", owner.id), point(bounds.x + PADDING, bounds.y + top), "");
    shape = log::narrow_track(shape, rect(1.0, 0.0, bounds.width - 2.0 * PADDING - 2.0, 17.0));
    for (offset, key) in tail.records.iter().filter(|it| (tail.first..tail.first + Tail::SLOTS).contains(&it.0)) {
        let cell = rect(x(*offset) + 1.0, 0.0, pitch - 2.0, 17.0);
        placed.push(drawing.record_at(broker, *offset, cell.moved(shape.at)));
        shape = Record::hashed(KeyColours::USUAL, *key).striped(*offset >= tail.mark).draw(shape, cell);
    }
    drawing.add_log_button(&format!("records on {}", owner.body.full_name()), placed);
    if broker.is_none() {
        return drawing.add(shape);
    }
    let log = rect(0.0, 0.0, bounds.width - 2.0 * PADDING, 17.0).moved(shape.at);
    let end = tail.records.last().map_or(tail.first, |(offset, _)| offset + 1);
    let slot = Bounds { x: log.x + x(end), width: pitch, ..log };
    drawing.landings.push(Landing { partition: drawing.partition, holder: broker, log, slot });
    let words = label(0.0, 33.0, format!("mark {}", abbreviate(tail.mark)), "high-watermark-fill");
    drawing.add(log::high_watermark(shape, x(tail.mark), -3.0..20.0).text(words));
}

/// Adds the meters' title, and returns their width and the bytes that fill one.
fn add_meters_title(drawing: &mut Drawing, zones: &Zones, top: f64) -> (f64, i64) {
    let width = drawing.width - 2.0 * (MARGIN + GAP);
    let title = label(0.0, 0.0, Zones::METERS_LABEL.into(), "").styled(TextStyle::SmallBold);
    let note = if width >= 540.0 && !drawing.is_flowing() { REPLAY_NOTE } else { "" };
    drawing.add(
        Shape::new("meters".into(), point(MARGIN + GAP, top), "")
            .text(title)
            .text(label(width, 0.0, note.into(), "quiet").right_aligned()),
    );
    // Replication is the same with and without follower reads, so two pictures get the same scale.
    let longest = zones.meters().iter().map(|(_, bytes)| *bytes).fold(2 * zones.crossed.replication, u64::max);
    (width, (longest + 1_000) as i64)
}

/// The first meter, of reads, is the point of the picture.
fn meter_class(index: usize, bytes: u64) -> &'static str {
    match (index, bytes) {
        (0, 0) => "tone-good loud",
        (0, _) => "tone-warning loud",
        _ => "tone-warning",
    }
}

/// Returns where the picture ends.
fn add_meters(drawing: &mut Drawing, zones: &Zones, top: f64) -> f64 {
    let (width, max) = add_meters_title(drawing, zones, top);
    for (index, (name, bytes)) in zones.meters().into_iter().enumerate() {
        let (style, height) = if index == 0 { (TextStyle::Medium, 14.0) } else { (TextStyle::Small, 4.0) };
        let class = meter_class(index, bytes);
        let shape = Shape::new(format!("meter/{name}"), point(MARGIN + GAP, top + 21.0 + 18.0 * index as f64), class)
            .text(label(0.0, 0.0, name.into(), "tone-text"))
            .text(label(width, 1.0, size(bytes), "tone-text").styled(style).right_aligned());
        let track = rect(88.0, -4.0 - height / 2.0, width - 170.0, height);
        drawing.add(meter(shape, track, (bytes as i64, max), "tone-fill"));
    }
    top + 66.0
}

/// Returns where the picture ends.
fn add_meters_abreast(drawing: &mut Drawing, zones: &Zones, top: f64) -> f64 {
    const SPACE: f64 = 10.0;
    let ((width, max), meters) = (add_meters_title(drawing, zones, top), zones.meters());
    let pitch = (width + SPACE) / meters.len() as f64;
    for (index, (name, bytes)) in meters.into_iter().enumerate() {
        let style = if index == 0 { TextStyle::Medium } else { TextStyle::Small };
        let at = point(MARGIN + GAP + index as f64 * pitch, top + 17.0);
        let shape = Shape::new(format!("meter/{name}"), at, meter_class(index, bytes))
            .text(label(0.0, 0.0, name.into(), "tone-text"))
            .text(label(pitch - SPACE, 0.0, size(bytes), "tone-text").styled(style).right_aligned());
        drawing.add(meter(shape, rect(0.0, 5.0, pitch - SPACE, 5.0), (bytes as i64, max), "tone-fill"));
    }
    top + 30.0
}
