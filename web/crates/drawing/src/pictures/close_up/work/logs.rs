//! The topics: the input with its committed offset, and those where orders are set aside.

use kafka_lab_picture::close_up::{Order, OrderLog};
use kafka_lab_picture::cluster::KeyColours;
use kafka_lab_picture::record_card::RecordLocation;

use super::super::drawing::{BAND, Drawing};
use super::super::records::PlacedRecord;
use super::super::ways::Landing;
use super::layout::ROW_HEIGHT_MAX;
use crate::kit::machine::{self, Band, Machine};
use crate::kit::record::{Record, State};
use crate::kit::{log, mark};
use crate::paint::shape::{Bounds, Origin, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

/// Between two records.
const GAP: f64 = 6.0;
/// The input shows this many finished orders before the first that isn't.
const FINISHED_SHOWN: usize = 2;

/// The places for records on a track.
#[derive(Clone, Copy)]
pub(super) struct Slots {
    area: Bounds,
    pub count: usize,
}

impl Slots {
    /// As many as fill the area, and each about as wide as it is high.
    pub(super) fn new(area: Bounds) -> Slots {
        let count = ((area.width + GAP) / ((0.92 * area.height).max(34.0) + GAP)) as usize;
        Slots { area, count: count.max(1) }
    }

    pub(super) fn at(self, index: usize) -> Bounds {
        let pitch = ((self.area.width + GAP) / self.count as f64).floor();
        Bounds { x: self.area.x + pitch * index as f64, width: pitch - GAP, ..self.area }
    }
}

pub(super) fn order_shape(key: String, order: &Order, (class, state): (&'static str, State), cell: Bounds) -> Shape {
    let record = Record::new(KeyColours::USUAL, Some(&order.key), Some(&order.value)).with_state(state);
    record.draw(Shape::new(key, point(cell.x, cell.y), class), Bounds { x: 0.0, y: 0.0, ..cell })
}

/// Adds the topic's machine, and returns its records' slots. `notes` are for a card and a row, and `top` is the room
/// above a card's records.
fn add_topic(drawing: &mut Drawing, log: &OrderLog, bounds: Bounds, notes: [String; 2], top: f64) -> Slots {
    let (key, name) = (format!("topic/{}", log.name), drawing.cast.name(&log.name));
    let (class, icon) = Machine::LEADER.crashed_if(!log.has_leader).look();
    let [card_note, row_note] = notes.map(|note| if log.has_leader { note } else { "no leader".to_owned() });
    let area = if bounds.height <= ROW_HEIGHT_MAX {
        // It keeps its width while the committed offset grows.
        let note_px = if log.committed.is_some() && !row_note.is_empty() { 84.0 } else { 0.0 };
        let band = width_px(&name, TextStyle::Bold).max(note_px).max(56.0).ceil() + 2.0 * machine::ROW_PADDING;
        let chassis = machine::chassis(key.clone(), bounds, Band::Side(band), class);
        drawing.add(machine::row_nameplate(chassis, &name, &[row_note], (band, bounds.height)));
        let area = rect(bounds.x + band + 7.0, bounds.y + 5.0, bounds.width - band - 14.0, bounds.height - 10.0);
        drawing.add(log::narrow_track(Shape::new(format!("track/{}", log.name), Point::default(), "log"), area));
        area
    } else {
        drawing.add_machine(&key, bounds, (class, icon), [&name, &card_note]);
        let height = if bounds.height > 140.0 { 52.0 } else { 44.0 };
        let area = rect(bounds.x + 16.0, bounds.y + BAND + top, bounds.width - 32.0, height);
        drawing.add_track(&log.name, area);
        area
    };
    drawing.stand_for(&key, drawing.wiring.host(log.partition));
    Slots::new(area)
}

/// Gives the orders their button, and says where the next one lands.
fn add_places(drawing: &mut Drawing, log: &OrderLog, orders: &[Order], slots: Slots) {
    let place = |(index, order): (usize, &Order)| {
        PlacedRecord::new(RecordLocation::new(log.partition, None, order.offset), slots.at(index))
    };
    drawing.add_log_button(&format!("records of {}", log.name), orders.iter().enumerate().map(place).collect());
    let slot = slots.at(orders.len().min(slots.count - 1));
    drawing.landings.push(Landing { partition: Some(log.partition), holder: None, log: slots.area, slot });
}

fn state_of(order: &Order) -> State {
    if order.is_abandoned { State::Wrong } else { State::Plain }
}

/// The orders in view. Where traffic flows, the last slot stays free unless there is a backlog.
fn visible(log: &OrderLog, count: usize, is_flowing: bool) -> &[Order] {
    let next = log.orders.partition_point(|order| order.offset < log.next);
    let newest_fit = (log.orders.len() + usize::from(is_flowing)).saturating_sub(count);
    let first = next.saturating_sub(FINISHED_SHOWN).min(newest_fit);
    &log.orders[first..log.orders.len().min(first + count)]
}

/// `source` is where new orders come from.
pub(super) fn add_input(drawing: &mut Drawing, log: &OrderLog, bounds: Bounds, source: Point) {
    let is_card = bounds.height > ROW_HEIGHT_MAX;
    let committed = log.committed.map(|offset| format!("committed {offset}")).unwrap_or_default();
    let notes = [format!("partition {}", log.partition.index), committed.clone()];
    let slots = add_topic(drawing, log, bounds, notes, if bounds.height > 140.0 { 31.0 } else { 23.0 });
    let orders = visible(log, slots.count, drawing.is_flowing());
    add_places(drawing, log, orders, slots);
    for (index, order) in orders.iter().enumerate() {
        let (key, cell) = (format!("record/{}/{}", log.name, order.offset), slots.at(index));
        let class = if order.is_finished { "is-read" } else { "" };
        let offset = if is_card { order.offset.to_string() } else { String::new() };
        let offset = label(cell.width / 2.0, -9.0, offset, "ruler-number").styled(TextStyle::Offset).centred();
        let shape = order_shape(key, order, (class, state_of(order)), cell).text(offset);
        // It has landed in the free slot, and moves on with the tape.
        if drawing.is_flowing() && index + 1 == orders.len() && index + 2 == slots.count && orders[0] != log.orders[0] {
            let origin = Origin::Offset(point(slots.at(index + 1).x - cell.x, 0.0));
            drawing.add(Shape { origin: Some(origin), ..shape });
        } else {
            drawing.add_from(if order.is_new { Some(source) } else { None }, shape);
        }
    }
    let beyond = orders.last().map_or(0, |last| log.end - last.offset - 1);
    if beyond > 0 && is_card && log.has_leader && bounds.width >= 280.0 {
        let more = label(-machine::PADDING, 21.0, format!("+{beyond} more"), "on-band").right_aligned();
        drawing.add(Shape::new("more".into(), point(bounds.right(), bounds.y), "cv-leading").text(more));
    }
    if let Some(offset) = log.committed {
        let x = slots.at(orders.partition_point(|order| order.offset < offset)).x - GAP / 2.0;
        let (bar, height) = (Shape::new("committed".into(), point(x, slots.area.y), "tone-good"), slots.area.height);
        let tag = mark::tag_area(0.0, height + 8.0, &committed);
        let left = (-tag.width / 2.0).min(bounds.right() - GAP - x - tag.width).max(bounds.x + GAP - x);
        drawing.add(match is_card {
            true => mark::tag(mark::bar(bar, -6.0, height + 10.0), Bounds { x: left, ..tag }, committed),
            false => mark::bar(bar, -4.0, height + 4.0),
        });
    }
}

/// The newest orders of a dead-letter or retry topic.
pub(super) fn add_output(drawing: &mut Drawing, log: &OrderLog, bounds: Bounds) {
    let slots = add_topic(drawing, log, bounds, Default::default(), 10.0);
    let orders = visible(log, slots.count, false);
    add_places(drawing, log, orders, slots);
    for (index, order) in orders.iter().enumerate() {
        let key = format!("record/{}/{}", log.name, order.offset);
        let class = if order.is_finished && log.committed.is_some() { "is-read" } else { "" };
        let shape = order_shape(key, order, (class, state_of(order)), slots.at(index));
        drawing.add_from(None, shape.holding(Some(order.origin), Point::default()));
    }
}
