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

const CELL_HEIGHT: f64 = 36.0;
/// Above each row of charges, for their tags.
const TAG_PX: f64 = 11.0;
const PADDING: f64 = 8.0;

pub(super) fn add(drawing: &mut Drawing, service: &WorkService, bounds: Bounds) {
    let key = format!("service/{}", service.name);
    let is_down = service.outage == Some(OutageKind::Down);
    let (class, icon) = Machine::new(Kind::Service, Health::Up).crashed_if(is_down).look();
    let top = if bounds.height >= CARD_HEIGHT_MIN {
        drawing.add_machine(&key, bounds, (class, icon), [&service.name, ""]);
        let status = label(bounds.width - PADDING - 2.0, 0.0, service.status().to_owned(), "tone-fill");
        let line = Shape::new(format!("{key}/status"), point(bounds.x, bounds.y + BAND + 17.0), tone(is_down))
            .text(label(PADDING + 2.0, 0.0, "charged".to_owned(), "quiet"))
            .text(status.styled(TextStyle::Bold).right_aligned());
        drawing.add(line);
        bounds.y + BAND + 21.0
    } else {
        let chassis = machine::chassis(key, bounds, machine::Band::Top(SLIM_BAND), class);
        let texts = [service.name.as_str(), service.status()];
        let mut band = machine::band_nameplate(chassis, icon, texts, (bounds.width, SLIM_BAND));
        for note in band.lines_mut().filter(|line| line.style == TextStyle::Small) {
            note.class = "on-band is-alert";
        }
        drawing.add(band);
        bounds.y + SLIM_BAND - 1.0
    };
    let pitch = TAG_PX + CELL_HEIGHT;
    let rows = (((bounds.bottom() - top - 3.0) / pitch) as usize).max(1);
    let slots = Slots::new(rect(bounds.x + PADDING, top + TAG_PX, bounds.width - 2.0 * PADDING, CELL_HEIGHT));
    let older = service.charges.len().saturating_sub(rows * slots.count);
    for (index, charge) in service.charges.iter().skip(older).enumerate() {
        let cell = slots.at(index % slots.count).moved(point(0.0, pitch * (index / slots.count) as f64));
        drawing.add(charge_shape(charge, cell));
    }
}

fn tone(is_down: bool) -> &'static str {
    if is_down { "tone-danger" } else { "tone-warning" }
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
