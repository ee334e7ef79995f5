//! Draws storage tiers: a row of segments for each broker and for the remote store, and each consumer's place.

use std::ops::Range;

use kafka_lab_picture::close_up::{Body, Reader, Segment, Shelf, Tiers};
use kafka_lab_picture::cluster::{Entity, Health, KeyColours, Target};
use kafka_lab_play::toy::Site;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, Status, around, owner};
use super::seats::SEAT_GAP;
use super::tight::{self, Tightness};
use super::ways::{Client, Landing};
use crate::host::Button;
use crate::kit::key_fill;
use crate::kit::machine::{CHIP_HEIGHT, ROW_BAND};
use crate::kit::record::Record;
use crate::kit::wire::Route;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px};

const HEADING: f64 = BAND + 7.0;
const TARGET_PX_MIN: f64 = 24.0;
const GAP: f64 = 6.0;
/// At the right of a row, for its bytes or its position.
const FIGURE_PX: f64 = 50.0;
/// Enough for a name above two lines of status.
const READER_ROW_PX: f64 = 46.0;

/// Where offsets are drawn, and how high a segment is.
#[derive(Clone, Copy)]
struct Ruler {
    first: i64,
    left: f64,
    width: f64,
    pitch: f64,
    height: f64,
    /// From the top of a machine to its segments.
    top: f64,
    /// Machines are rows, not cards.
    has_rows: bool,
}

impl Ruler {
    /// A segment is `extra` higher than it has to be.
    fn new(tiers: &Tiers, drawing: &Drawing, extra: f64) -> Ruler {
        let has_rows = drawing.tightness >= Tightness::Rows;
        let (left, right, top) = if has_rows { (ROW_BAND + 6.0, FIGURE_PX, 6.0) } else { (PADDING, PADDING, HEADING) };
        let width = drawing.width - 2.0 * MARGIN - left - right;
        let pitch = width / (tiers.ruler.end - tiers.ruler.start) as f64;
        Ruler { first: tiers.ruler.start, left: MARGIN + left, width, pitch, height: 22.0 + extra, top, has_rows }
    }

    fn x(self, offset: i64) -> f64 {
        self.left + (offset - self.first).max(0) as f64 * self.pitch
    }

    /// Leaves a little room to its neighbours.
    fn span(self, offsets: &Range<i64>, y: f64) -> Bounds {
        let (x, inset) = (self.x(offsets.start), (self.pitch / 4.0).min(2.0));
        rect(x + inset, y, self.x(offsets.end) - x - 2.0 * inset, self.height)
    }
}

pub(super) fn draw(tiers: &Tiers, writer: Option<&Body>, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;
    let inner = width - 2.0 * MARGIN;
    let extra = (spare / (tiers.brokers.len() + 2) as f64).min(26.0);
    let extra = if drawing.tightness >= Tightness::Rows { extra.min(18.0) } else { extra };
    let ruler = Ruler::new(tiers, &drawing, extra);
    // Above rows, the producer shares a line with the partition's name.
    let (top, gap, height, reader_px) = match ruler.has_rows {
        true => (54.0, tight::GAP, 2.0 * ruler.top + ruler.height, READER_ROW_PX),
        false => (44.0, GAP, ruler.top + ruler.height + 8.0, BAND + 20.0),
    };
    let row = |index: usize| rect(MARGIN, top + index as f64 * (height + gap), inner, height);
    add_name(&mut drawing, tiers, ruler);
    add_ruler(&mut drawing, tiers, ruler, top - 6.0);
    let mut shelves: Vec<_> = tiers.brokers.iter().enumerate().map(|(index, shelf)| (shelf, row(index))).collect();
    let (last, seats) = (row(shelves.len().saturating_sub(1)), drawing.seat_height(Site::Logs, inner));
    drawing.add_seats(Site::Logs, Bounds { y: last.bottom() + SEAT_GAP, ..last }, last);
    add_ways(&mut drawing, &shelves, tiers.leader.map(row), ruler);
    let store = row(shelves.len()).moved(point(0.0, gap + extra + seats));
    shelves.extend(tiers.store.as_ref().map(|shelf| (shelf, store)));
    let mut bottom = shelves.last().map_or(top, |(_, bounds)| bounds.bottom());
    shelves.iter().for_each(|(shelf, bounds)| add_shelf(&mut drawing, shelf, *bounds, ruler));
    drawing.focus = shelves.iter().map(|(_, bounds)| *bounds).reduce(Bounds::union);
    for reader in &tiers.readers {
        let area = rect(MARGIN, bottom + gap, inner, reader_px);
        add_reader(&mut drawing, reader, area, ruler, tiers.ruler.end);
        // A consumer only ever talks to a broker, which reads from the store for it.
        if let Some(leader) = tiers.leader.map(row) {
            let [from, to] = [leader, area].map(|it| point(it.right(), it.y + BAND / 2.0));
            let route = Route::new(from, &[point(width - 2.0, from.y), point(width - 2.0, to.y)], to, 6.0);
            let ends = (owner(&reader.body), drawing.host());
            drawing.add_route(&format!("wire/{}", reader.body.name), &route, "cv-consumer", ends);
        }
        bottom = area.bottom();
    }
    // Last, so that a segment passes over the boxes on its way from the leader.
    for (index, (shelf, bounds)) in shelves.into_iter().enumerate() {
        let is_store = index == tiers.brokers.len();
        add_buttons(&mut drawing, shelf, ruler, bounds.y + ruler.top);
        for it in &shelf.segments {
            let is_read = tiers
                .readers
                .iter()
                .any(|reader| reader.is_remote && reader.position.is_some_and(|at| it.offsets.contains(&at)));
            let class = match () {
                () if shelf.body.health != Health::Up => "tone-quiet goes",
                () if is_store && is_read => "tone-warning",
                () if is_store => "tone-transaction",
                () => "tone-quiet",
            };
            let area = ruler.span(&it.offsets, bounds.y + ruler.top);
            let shape = Shape::new(format!("{}/{}", shelf.body.name, it.offsets.start), point(area.x, area.y), class);
            let origin = tiers.leader.filter(|leader| *leader != index).map(|it| point(area.x, row(it).y + ruler.top));
            drawing.add_from(origin, segment(shape, it, area, is_store));
        }
    }
    drawing.height = bottom + MARGIN;
    if let Some(writer) = writer {
        add_writer(&mut drawing, writer, tiers.leader.map(row), ruler.has_rows);
    }
    drawing
}

/// In a toy, copies travel down the left edge, from the leader to each broker that has a replica.
fn add_ways(drawing: &mut Drawing, brokers: &[(&Shelf, Bounds)], leader: Option<Bounds>, ruler: Ruler) {
    let Some(leader) = leader.filter(|_| drawing.is_flowing()) else { return };
    for (shelf, bounds) in brokers {
        let Target::Entity(Entity::Broker(id)) = shelf.body.target else { continue };
        let end = shelf.segments.last().map_or(shelf.missing.start, |newest| newest.offsets.end);
        let y = bounds.y + ruler.top;
        let (log, slot) = (rect(ruler.left, y, ruler.width, ruler.height), ruler.span(&(end..end + 1), y));
        drawing.landings.push(Landing { partition: drawing.partition, holder: Some(id), log, slot });
        if *bounds != leader && !(shelf.segments.is_empty() && shelf.missing.is_empty()) {
            let [from, to] = [leader, *bounds].map(|it| point(MARGIN, it.bottom() - 2.0 * PADDING));
            let route = Route::new(from, &[point(2.0, from.y), point(2.0, to.y)], to, 6.0);
            drawing.add_route(&format!("wire/copy/{id}"), &route, "cv-leading", (Some(id.into()), drawing.host()));
            drawing.add_way(Client::Node(id.into()), drawing.partition, route, None);
        }
    }
}

/// Makes room above cards. Its wire runs down the left edge to the leader.
fn add_writer(drawing: &mut Drawing, writer: &Body, leader: Option<Bounds>, has_rows: bool) {
    let (band, shift) = match has_rows {
        true => (rect(MARGIN, 2.0, drawing.width / 2.0 - MARGIN - GAP, CHIP_HEIGHT), 0.0),
        false => (rect(MARGIN, 2.0, 270.0, BAND), BAND + 6.0),
    };
    drawing.move_by(point(0.0, shift));
    if has_rows {
        drawing.add_chip(writer, band, false);
    } else {
        drawing.add_body(writer, band, Status::Beside, "");
    }
    let Some(leader) = leader else { return };
    let [from, to] = [band.y, leader.y + shift].map(|y| point(MARGIN, y + BAND / 2.0));
    let route = Route::new(from, &[point(2.0, from.y), point(2.0, to.y)], to, 6.0);
    drawing.add_route("wire/writer", &route, "cv-producer", (owner(writer), drawing.host()));
    drawing.add_way(Client::AnyProducer, drawing.partition, route, None);
}

/// One for each segment if all are wide enough, or else one for the row.
fn add_buttons(drawing: &mut Drawing, shelf: &Shelf, ruler: Ruler, y: f64) {
    let Some(partition) = drawing.partition else { return };
    let broker = if let Target::Entity(Entity::Broker(id)) = shelf.body.target { Some(id) } else { None };
    let offsets = shelf.segments.iter().flat_map(|it| &it.records).map(|(offset, _)| *offset);
    let placed =
        Vec::from_iter(offsets.map(|offset| drawing.record_at(broker, offset, ruler.span(&(offset..offset + 1), y))));
    let spans = Vec::from_iter(shelf.segments.iter().map(|it| (it.offsets.start, ruler.span(&it.offsets, y))));
    // The last one can borrow room at its right.
    let fits = spans.last().is_some_and(|(_, it)| it.x + TARGET_PX_MIN <= drawing.width);
    if !fits || spans.iter().rev().skip(1).any(|(_, it)| it.width < TARGET_PX_MIN) {
        return drawing.add_log_button(&format!("records on {}", shelf.body.name), placed);
    }
    drawing.records.extend(placed);
    drawing.buttons.extend(spans.into_iter().map(|(base, it)| {
        Button::new(
            Some(Target::Segment { partition, broker, base }),
            format!("segment {base}, {}", shelf.body.name),
            rect(it.x, it.y, it.width.max(TARGET_PX_MIN), it.height.max(TARGET_PX_MIN)),
        )
    }));
}

fn add_name(drawing: &mut Drawing, tiers: &Tiers, ruler: Ruler) {
    let room = if ruler.has_rows { drawing.width / 2.0 } else { drawing.width - MARGIN - PADDING } - MARGIN - PADDING;
    let name = elide(&tiers.log.full_name(), TextStyle::Bold, room);
    let width = width_px(&name, TextStyle::Bold) + 2.0 * PADDING;
    let (x, y) = if ruler.has_rows { (drawing.width - MARGIN - width, 4.0) } else { (MARGIN, 1.0) };
    drawing.add_button(&tiers.log, rect(x, y, width, 24.0));
    let shape = Shape::new("name".into(), point(x + PADDING, y + 17.0), "");
    drawing.add(shape.text(label(0.0, 0.0, name, "").styled(TextStyle::Bold)));
}

fn add_ruler(drawing: &mut Drawing, tiers: &Tiers, ruler: Ruler, baseline: f64) {
    let room = width_px(&tiers.ruler.end.to_string(), TextStyle::Small) + 6.0;
    let step = [4, 8, 20].into_iter().find(|step| *step as f64 * ruler.pitch >= 1.5 * room).unwrap_or(40);
    let end = drawing.width - room;
    for offset in tiers.ruler.clone().filter(|offset| offset % step == 0 && ruler.x(*offset) <= end) {
        let tick = Shape::new(format!("offset/{offset}"), point(ruler.x(offset), baseline), "");
        drawing.add(tick.path("M0 -9V4", "batch-bracket").text(label(4.0, 0.0, offset.to_string(), "quiet")));
    }
}

/// `figure` goes at the right, in a card's band or a row's body.
fn add_machine(drawing: &mut Drawing, it: &Body, bounds: Bounds, ruler: Ruler, figure: &str) {
    if !ruler.has_rows {
        return drawing.add_body(it, bounds, Status::Beside, figure);
    }
    drawing.add_row(it, bounds, ROW_BAND);
    let shape = Shape::new(format!("figure/{}", it.name), point(bounds.right() - 5.0, bounds.center().y + 4.0), "");
    drawing.add(shape.text(label(0.0, 0.0, figure.into(), "").styled(TextStyle::SmallBold).right_aligned()));
}

fn add_shelf(drawing: &mut Drawing, shelf: &Shelf, bounds: Bounds, ruler: Ruler) {
    add_machine(drawing, &shelf.body, bounds, ruler, &shelf.usage);
    // Its segments have buttons of their own.
    if let Some(button) = drawing.buttons.last_mut() {
        button.bounds = if ruler.has_rows {
            Bounds { width: ROW_BAND - 6.0, ..bounds }
        } else {
            Bounds { height: HEADING, ..bounds }
        };
    }
    let new = |part: &str, class| Shape::new(format!("{}/{part}", shelf.body.name), Point::default(), class);
    drawing.add_track(
        &shelf.body.name,
        rect(ruler.x(0) + 2.0, bounds.y + ruler.top + 1.0, ruler.width - 4.0, ruler.height - 2.0),
    );
    let spans = [
        (&shelf.offloaded, "in the store", "tone-quiet", "cell-gap"),
        (&shelf.missing, "to copy", "tone-warning loud", "tone-region verdict-path"),
    ];
    for (offsets, words, class, outline) in spans.into_iter().filter(|(offsets, ..)| !offsets.is_empty()) {
        let area = ruler.span(offsets, bounds.y + ruler.top);
        let text = if width_px(words, TextStyle::Small) + 4.0 <= area.width { words } else { "" };
        let text = label(area.center().x, area.center().y + 4.0, text.into(), "tone-text").centred();
        drawing.add(new(words, class).rect(area, 3.0, outline).text(text));
    }
}

fn segment(shape: Shape, it: &Segment, Bounds { width, height, .. }: Bounds, is_remote: bool) -> Shape {
    let (area, inset) = (rect(0.0, 0.0, width, height), (width / 8.0).min(2.5));
    let pitch = (width - 2.0 * inset) / (it.offsets.end - it.offsets.start) as f64;
    let mut shape = shape.rect(area, 3.0, "cv-cover");
    for (offset, key) in &it.records {
        let x = inset + (offset - it.offsets.start) as f64 * pitch;
        shape = match pitch {
            5.0.. => {
                Record::hashed(KeyColours::USUAL, *key).draw(shape, rect(x + 0.75, 3.0, pitch - 1.5, height - 6.0))
            }
            _ => {
                shape.rect(rect(x, 3.0, pitch, height - 6.0), 0.0, key_fill::hue_of_hash(KeyColours::USUAL, *key).face)
            }
        };
    }
    let outline = match (it.is_open, is_remote) {
        (true, _) => "tone-outline verdict-path",
        (false, true) => "tone-line",
        (false, false) => "tone-outline",
    };
    shape.rect(area, 3.0, outline)
}

fn add_reader(drawing: &mut Drawing, reader: &Reader, bounds: Bounds, ruler: Ruler, end: i64) {
    let (name, y) = (&reader.body.name, if ruler.has_rows { bounds.center().y } else { bounds.y + BAND + 10.0 });
    add_machine(
        drawing,
        &reader.body,
        bounds,
        ruler,
        &reader.position.map(|at| format!("at {at}")).unwrap_or_default(),
    );
    let track = Shape::new(format!("track/{name}"), point(ruler.x(0), y), "")
        .path(Path::at(0.0, 0.0).horizontal_to(ruler.width), "cv-slots");
    drawing.add(track);
    let Some(position) = reader.position else { return };
    let (at, class) =
        (point(ruler.x(position.min(end)), y), if reader.is_remote { "tone-warning" } else { "tone-good" });
    drawing.add(Shape::new(format!("pin/{name}"), at, class).rect(around(5.5), 5.5, "tone-fill"));
}
