//! Leaves room for a toy's controls: on the cards of what they change, or in rows under the machines.

use kafka_lab_play::toy::{Control, ControlKind, Site, Toy};

use super::places::Places;
use super::{Drawing, GAP, Slot};
use crate::kit::machine::PADDING;
use crate::paint::shape::{Bounds, TextStyle, rect};
use crate::paint::text::width_px;

const DIAL_HEIGHT: f64 = 48.0;
const BUTTON_HEIGHT: f64 = 36.0;
/// In a wide row, a dial is no longer than this.
const DIAL_WIDTH_MAX: f64 = 280.0;

fn height(control: &Control) -> f64 {
    if control.kind.is_dial() { DIAL_HEIGHT } else { BUTTON_HEIGHT }
}

fn least_width(control: &Control) -> f64 {
    let width = |text: &String| width_px(text, TextStyle::Bold);
    let label = control.otherwise.iter().map(|it| width(&it.name)).fold(width(&control.label), f64::max);
    match control.kind {
        ControlKind::Button => label + 16.0,
        ControlKind::Key => 140.0,
        _ => (label + control.values.iter().map(width).fold(0.0, f64::max) + 28.0).max(104.0),
    }
}

/// With their indices. `None` stands for every site.
fn at(toy: &Toy, site: Option<Site>) -> impl Iterator<Item = (usize, &Control)> {
    toy.controls.iter().enumerate().filter(move |(_, control)| site.is_none_or(|site| site == control.on))
}

pub(super) fn has_any(toy: &Toy, site: Site) -> bool {
    at(toy, Some(site)).next().is_some()
}

/// Fills centred rows from the top of the area. Dials share the width that is left over.
fn arrange(toy: &Toy, site: Option<Site>, area: Bounds) -> Vec<(Slot, Bounds)> {
    let mut rows: Vec<(f64, Vec<(usize, &Control)>)> = Vec::new();
    for (index, control) in at(toy, site) {
        let width = least_width(control);
        match rows.last_mut().filter(|(used, _)| used + GAP + width <= area.width) {
            Some((used, row)) => {
                *used += GAP + width;
                row.push((index, control));
            }
            None => rows.push((width, vec![(index, control)])),
        }
    }
    let (mut slots, mut y) = (Vec::new(), area.y);
    for (used, row) in rows {
        let dials = row.iter().filter(|(_, control)| control.kind.is_dial()).count();
        let spare = area.width - used;
        let width = |control: &Control| match control.kind.is_dial() {
            true => (least_width(control) + spare / dials as f64).min(DIAL_WIDTH_MAX),
            false if dials == 0 => least_width(control) + (spare / row.len() as f64).min(64.0),
            false => least_width(control),
        };
        let row_height = row.iter().map(|(_, control)| height(control)).fold(0.0, f64::max);
        let mut x = area.center().x - (row.iter().map(|(_, control)| width(control) + GAP).sum::<f64>() - GAP) / 2.0;
        for (index, control) in &row {
            let top = y + (row_height - height(control)) / 2.0;
            slots.push((Slot::Control(*index), rect(x, top, width(control), height(control))));
            x += width(control) + GAP;
        }
        y += row_height + 6.0;
    }
    slots
}

pub(super) fn flow_height(toy: &Toy, site: Option<Site>, width: f64) -> f64 {
    arrange(toy, site, rect(0.0, 0.0, width, 0.0)).iter().map(|(_, bounds)| bounds.bottom()).fold(0.0, f64::max)
}

impl Drawing {
    /// Returns the height that they take.
    pub(super) fn flow(&mut self, toy: &Toy, site: Option<Site>, area: Bounds) -> f64 {
        self.slots.extend(arrange(toy, site, area));
        flow_height(toy, site, area.width)
    }

    pub(super) fn controls_on_cards(&mut self, toy: &Toy, places: &Places) {
        let under = |above: Bounds| Bounds { y: above.bottom() + PADDING, ..above };
        let last_broker = places.brokers.last().copied().unwrap_or_default();
        self.flow(toy, Some(Site::Writer), under(places.pending));
        self.flow(toy, Some(Site::Logs), places.log_controls);
        self.flow(toy, Some(Site::Readers), under(places.reader_column));
        // It hangs on the wire that leads to the last broker.
        let x = places.writer.x + 20.0;
        self.flow(toy, Some(Site::Link), rect(x, last_broker.y - 14.0, last_broker.x - x - 44.0, 0.0));
    }
}
