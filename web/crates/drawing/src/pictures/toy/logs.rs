//! A toy's logs: their newest records, and the marks on them.

use std::ops::Range;

use kafka_lab_picture::cluster::Health;
use kafka_lab_play::toy::{Cell, CellState, Detail, Log, Toy, WorldFrame};

use super::places::Places;
use crate::kit::{log, mark, record};
use crate::paint::shape::{Bounds, Origin, Point, Role, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::width_px;

const RULER: f64 = 16.0;
const TAGS: f64 = 22.0;
const CELL_HEIGHT_MAX: f64 = 52.0;
/// A narrower record only has its key's initial.
const FACE_WIDTH_MIN: f64 = 28.0;

pub(super) fn cell(key: String, at: Point, cell: &Cell, (width, height): (f64, f64)) -> Shape {
    let class = match cell.state {
        CellState::Processed => "is-read",
        CellState::Harmed => "tone-danger",
        CellState::Plain | CellState::Unconfirmed => "",
    };
    let (shape, area) = (Shape::new(key, at, class), rect(0.0, 0.0, width, height));
    let is_striped = cell.state == CellState::Unconfirmed;
    let shape = match width < FACE_WIDTH_MIN {
        true => record::small(shape, area, cell.key.as_deref(), is_striped),
        false => record::face(shape, area, cell.key.as_deref(), cell.value.as_deref(), is_striped),
    };
    if cell.state == CellState::Harmed { shape.rect(grow(area, 0.5), record::RADIUS, "tone-bar") } else { shape }
}

/// The part of a log that is in view.
struct Track {
    /// What the keys of its shapes start with.
    name: String,
    records: Bounds,
    /// From one slot to the next.
    pitch: f64,
    slots: Range<i64>,
    has_ruler: bool,
    has_tags: bool,
}

impl Track {
    fn x(&self, slot: i64) -> f64 {
        self.records.x + self.pitch * (slot.clamp(self.slots.start, self.slots.end) - self.slots.start) as f64
    }

    fn gap(&self) -> f64 {
        if self.pitch < 16.0 { 1.5 } else { 3.0 }
    }

    /// A bar before a slot, with a tag under it if there is room.
    fn mark(&self, name: &str, slot: i64, class: &'static str, text: Option<String>) -> Shape {
        let at = point(self.x(slot) - self.gap() / 2.0, self.records.y);
        let shape = Shape::new(format!("{}/{name}", self.name), at, class).with_role(Role::Mark);
        let bottom = self.records.height + if self.has_tags { 5.0 } else { 2.0 };
        let shape = mark::bar(shape, -2.0, bottom);
        let Some(text) = text.filter(|_| self.has_tags) else { return shape };
        let area = mark::tag_area(0.0, bottom, &text);
        let left = (-area.width / 2.0).min(self.records.right() - at.x - area.width).max(self.records.x - 4.0 - at.x);
        mark::tag(shape, Bounds { x: left, ..area }, text)
    }
}

pub(super) fn draw(shapes: &mut Vec<Shape>, prefix: &str, toy: &Toy, world: &WorldFrame, places: &Places) {
    let is_narrow = places.logs.first().is_some_and(|place| place.width < 400.0);
    let title = |log: &Log| {
        let name = log.partition.as_deref().unwrap_or_default();
        name.strip_prefix("partition ").filter(|_| is_narrow).unwrap_or(name).to_owned()
    };
    let widest = world.logs.iter().map(|log| width_px(&title(log), TextStyle::Small)).fold(0.0, f64::max);
    let indent = if widest > 0.0 { widest + 6.0 } else { 0.0 };
    for (log, place) in world.logs.iter().zip(&places.logs) {
        let track =
            track(prefix, toy, world, log, Bounds { x: place.x + indent, width: place.width - indent, ..*place });
        let heading = Shape::new(format!("{}/title", track.name), point(place.x, track.records.center().y), "");
        shapes.extend((indent > 0.0).then(|| heading.text(label(0.0, 4.0, title(log), "tone-text"))));
        let ground = Shape::new(format!("{}/track", track.name), point(track.records.x, track.records.y), "log");
        shapes.push(log::narrow_track(ground, Bounds { x: 0.0, y: 0.0, ..track.records }));
        if track.has_ruler {
            shapes.extend(ruler(&track, log));
        }
        shapes.extend(cells(&track, log, source(world, places, log)));
        shapes.extend(out_of_view(&track, log));
        if toy.shows(Detail::Batches) {
            shapes.extend(batches(&track, log));
        }
        shapes.extend(marks(&track, toy, world, log));
    }
}

fn track(prefix: &str, toy: &Toy, world: &WorldFrame, log: &Log, place: Bounds) -> Track {
    let has_marks = toy.shows(Detail::HighWatermark) || toy.shows(Detail::Positions);
    let has_tags = has_marks && place.height >= 64.0;
    let foot = if has_tags { TAGS } else { 0.0 };
    let head = if place.height - foot >= 72.0 && !toy.shows(Detail::Packed) { RULER } else { 0.0 };
    let room = place.height - foot - head;
    let height = (room - if room < 40.0 { 6.0 } else { 10.0 }).min(CELL_HEIGHT_MAX);
    let count = (((place.width - 4.0) / (height + 3.0).max(36.0)) as i64).max(toy.picture.slots.into()).max(1);
    let height = height.min((1.6 * place.width / count as f64).max(24.0));
    let records = rect(place.x + 2.0, place.y + head + (room - height) / 2.0, place.width - 4.0, height);
    // Copies line up, so the longest decides what they show.
    let copies = world.logs.iter().filter(|other| other.partition == log.partition);
    let first = (copies.map(|copy| copy.slots.end).max().unwrap_or(0) - count).max(0);
    let name = format!("{prefix}log/{}/{}", log.broker.id, log.partition.as_deref().unwrap_or_default());
    Track {
        name,
        records,
        pitch: (records.width + 3.0) / count as f64,
        slots: first..first + count,
        has_ruler: head > 0.0,
        has_tags,
    }
}

fn ruler(track: &Track, log: &Log) -> impl Iterator<Item = Shape> {
    let every = if track.pitch < 30.0 { 5 } else { 1 };
    let slots = track.slots.clone().filter(move |slot| slot % every == 0 && log.slots.contains(slot));
    slots.map(|slot| {
        let at = point(track.x(slot) + (track.pitch - track.gap()) / 2.0, track.records.y - 7.0);
        log::offset(format!("{}/offset/{slot}", track.name), at, slot.to_string())
    })
}

/// A copy that is far behind would otherwise look empty.
fn out_of_view(track: &Track, log: &Log) -> Option<Shape> {
    let is_hidden = !log.slots.is_empty() && log.slots.end <= track.slots.start;
    let at = point(track.records.x + 8.0, track.records.center().y);
    let text = "only older records".to_owned();
    is_hidden.then(|| Shape::new(format!("{}/behind", track.name), at, "").text(label(0.0, 4.0, text, "quiet")))
}

/// Where a log's new records come from.
enum Source {
    Client(Point),
    /// A leader's log, so much higher or lower.
    Leader(f64),
}

fn source(world: &WorldFrame, places: &Places, log: &Log) -> Source {
    let top_of = |id| world.logs.iter().zip(&places.logs).find(|(it, _)| Some(it.broker.id) == id).map(|(_, it)| it.y);
    if let Some((leader, own)) = top_of(log.follows).zip(top_of(Some(log.broker.id))) {
        return Source::Leader(leader - own);
    }
    let feeder = world.readers.iter().zip(&places.readers).find(|(reader, _)| Some(reader.machine.id) == log.fed_by);
    let place = feeder.map_or(places.pending, |(_, place)| *place);
    Source::Client(point(place.x, place.y))
}

fn cells(track: &Track, log: &Log, source: Source) -> impl Iterator<Item = Shape> {
    /// A record further back than this that comes into view isn't new.
    const NEWEST: i64 = 6;
    let size = (track.pitch - track.gap(), track.records.height);
    log.cells.iter().filter(|it| track.slots.contains(&it.slot)).map(move |it| {
        let key = format!("{}/cell/{}", track.name, it.offset);
        let mut shape = cell(key, point(track.x(it.slot), track.records.y), it, size).with_role(Role::Cell);
        if log.broker.health != Health::Up && it.state != CellState::Harmed {
            shape.class = "asleep";
        }
        shape.origin = (it.slot >= log.slots.end - NEWEST).then_some(Origin::Offset(match source {
            Source::Client(at) => at - shape.at,
            Source::Leader(rise) => point(0.0, rise),
        }));
        shape
    })
}

fn batches(track: &Track, log: &Log) -> impl Iterator<Item = Shape> {
    let batches = log.cells.chunk_by(|_, next| next.continues_batch).filter(|batch| batch.len() > 1);
    batches.filter_map(|batch| {
        let (left, right) = (track.x(batch[0].slot), track.x(batch[0].slot + batch.len() as i64));
        let area = grow(rect(0.0, 0.0, right - left - track.gap(), track.records.height), track.gap() / 3.0);
        let shape = Shape::new(
            format!("{}/batch/{}", track.name, batch[0].offset),
            point(left, track.records.y),
            "tone-normal",
        );
        (right > left).then(|| shape.rect(area, record::RADIUS.min(track.pitch / 3.0), "tone-line"))
    })
}

fn marks(track: &Track, toy: &Toy, world: &WorldFrame, log: &Log) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if let Some(slot) = log.high_watermark {
        // The scene that introduces the in-sync set also introduces the term.
        let text = if toy.shows(Detail::InSync) { "readable so far" } else { "high watermark" };
        shapes.push(track.mark("high-watermark", slot, "high-watermark", log.is_leader.then(|| text.to_owned())));
    }
    if let Some(slot) = log.cut_at {
        shapes.push(track.mark("cut", slot, "tone-danger", Some("cut here".to_owned())));
    }
    let positions = log.positions.iter().filter(|_| toy.shows(Detail::Positions));
    let mut tagged: Vec<f64> = Vec::new();
    for (id, slot) in positions {
        let name = world.readers.iter().find(|it| it.machine.id == *id).map(|it| it.machine.name.clone());
        let hidden = track.slots.start.min(log.slots.end) - slot.max(&log.slots.start);
        let name = name.map(|name| if hidden > 0 { format!("{name}, {hidden} further back") } else { name });
        let is_clear = tagged.iter().all(|x| (x - track.x(*slot)).abs() > 180.0);
        tagged.push(track.x(*slot));
        shapes.push(track.mark(&format!("position/{id}"), *slot, "tone-good", name.filter(|_| is_clear)));
    }
    shapes
}
