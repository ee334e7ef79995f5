//! The service, with its state and its latest charges.

use kafka_lab_picture::close_up::{Charge, WorkService};
use kafka_lab_picture::cluster::Health;
use kafka_lab_sim::application::OutageKind;

use super::super::drawing::{BAND, Drawing};
use super::layout::{CARD_HEIGHT_MIN, SLIM_BAND};
use super::logs::{Slots, order_shape};
use crate::kit::machine::{self, Kind, Machine};
use crate::kit::mark;
use crate::kit::record::State;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

const CELL_HEIGHT: f64 = 36.0;
/// Above each row of charges, for their tags.
const TAG_PX: f64 = 11.0;
const PADDING: f64 = 8.0;
/// A narrower band has its name in a smaller type, which leaves room for its status.
const FULL_NAME_WIDTH: f64 = 170.0;

pub(super) fn add(drawing: &mut Drawing, service: &WorkService, bounds: Bounds) {
    let key = format!("service/{}", service.name);
    let is_down = service.outage == Some(OutageKind::Down);
    let (class, icon) = Machine::new(Kind::Service, Health::Up).crashed_if(is_down).look();
    let is_slim = bounds.height < CARD_HEIGHT_MIN;
    let band = if is_slim { SLIM_BAND } else { BAND };
    let chassis = machine::chassis(key.clone(), bounds, machine::Band::Top(band), class);
    let status = label(bounds.width - machine::SPACE, band / 2.0 + 4.5, service.status().into(), "on-band is-alert");
    let (name, status_px) = (service.name.as_str(), width_px(service.status(), TextStyle::Small));
    let shape = if is_slim || bounds.width < FULL_NAME_WIDTH {
        let room = bounds.width - if status_px > 0.0 { status_px + machine::SPACE } else { 0.0 };
        machine::band_nameplate(chassis, icon, [name, ""], (room, band))
    } else {
        machine::nameplate(chassis, icon, name, (bounds.width, band)).0
    };
    drawing.add(shape.text(status.right_aligned()));
    let mut top = bounds.y + band - 1.0;
    if !is_slim {
        let words = if service.charges.is_empty() { "nothing charged" } else { "charged" };
        let line = Shape::new(format!("{key}/heading"), point(bounds.x + PADDING + 2.0, top + 18.0), "");
        drawing.add(line.text(label(0.0, 0.0, words.to_owned(), "quiet")));
        top += 22.0;
    }
    add_charges(drawing, service, rect(bounds.x + PADDING, top, bounds.width - 2.0 * PADDING, bounds.bottom() - top));
}

/// One row moves to the left when it is full. Several move up, a row at a time.
fn add_charges(drawing: &mut Drawing, service: &WorkService, area: Bounds) {
    let pitch = TAG_PX + CELL_HEIGHT;
    let rows = (((area.height - 3.0) / pitch) as usize).max(1);
    let slots = Slots::new(Bounds { y: area.y + TAG_PX, height: CELL_HEIGHT, ..area });
    let excess = service.charges_total.saturating_sub(rows * slots.count);
    let shown = service.charges_total - if rows > 1 { excess.next_multiple_of(slots.count) } else { excess };
    for (index, charge) in service.charges.iter().skip(service.charges.len().saturating_sub(shown)).enumerate() {
        let cell = slots.at(index % slots.count).moved(point(0.0, pitch * (index / slots.count) as f64));
        drawing.add(charge_shape(charge, cell));
    }
}

/// A new one comes from the hand that had its order.
fn charge_shape(charge: &Charge, cell: Bounds) -> Shape {
    let key = format!("charge/{}/{}", charge.order.offset, charge.number);
    let state = if charge.fault.is_some() { State::Wrong } else { State::Plain };
    let shape = order_shape(key, &charge.order, ("tone-danger", state), cell);
    let shape = shape.holding(Some(charge.order.origin), Point::default());
    let Some(note) = charge.note() else { return shape };
    let width = (mark::tag_area(0.0, 0.0, &note).width - 8.0).min(cell.width);
    mark::tag(shape, rect(cell.width - width + 2.0, -TAG_PX - 1.5, width, 16.5), note)
}
