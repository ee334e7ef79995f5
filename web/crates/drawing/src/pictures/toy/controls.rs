//! How much room each of a toy's controls needs, and how several share a line.

use kafka_lab_picture::frame::picture::Size;
use kafka_lab_play::toy::{Control, ControlKind, Site};

use super::GAP;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, rect};
use crate::paint::text::width_px;

pub(crate) const LINE: u16 = 30;
/// A label above its slider or its choices.
const TWO_LINES: u16 = 48;
const SLIDER_PX: f64 = 96.0;
/// Around a choice's text, and the least that a finger can press.
const CHOICE_PADDING: f64 = 14.0;
const CHOICE_PX_MIN: f64 = 26.0;

/// The lowest first, and the narrowest last.
pub(super) fn sizes(control: &Control) -> Vec<Size> {
    let width = |text: &String| width_px(text, TextStyle::Bold);
    let size = |width: f64, height| Size { width: width.ceil() as u16, height };
    let label = control.otherwise.iter().map(|it| width(&it.name)).fold(width(&control.label), f64::max) + 18.0;
    match control.kind {
        ControlKind::Button => vec![size(label, LINE)],
        ControlKind::Key => vec![size(160.0, LINE), size(126.0, LINE)],
        _ if control.is_choice() => {
            let choices: f64 = control.values.iter().map(|it| (width(it) + CHOICE_PADDING).max(CHOICE_PX_MIN)).sum();
            vec![size(label + choices + 2.0, LINE), size(label.max(choices + 8.0), TWO_LINES)]
        }
        _ => {
            let texts = label + control.values.iter().map(width).fold(0.0, f64::max) + 5.0;
            vec![size(texts + SLIDER_PX, LINE), size(texts.max(126.0), TWO_LINES)]
        }
    }
}

/// Fills centred rows from the top of the area. A control has two lines if that saves a row.
pub(crate) fn rows(controls: &[(usize, &Control)], area: Bounds) -> Vec<(usize, Bounds)> {
    let low = fill(controls, area, &|sizes| sizes.iter().find(|it| f64::from(it.width) <= area.width).copied());
    let narrow = fill(controls, area, &|_| None);
    if bottom(&narrow, area) < bottom(&low, area) { narrow } else { low }
}

/// Where the last row ends.
fn bottom(slots: &[(usize, Bounds)], area: Bounds) -> f64 {
    slots.iter().map(|(_, bounds)| bounds.bottom()).fold(area.y, f64::max)
}

/// A control for which `pick` has no size gets its narrowest.
fn fill(controls: &[(usize, &Control)], area: Bounds, pick: &dyn Fn(&[Size]) -> Option<Size>) -> Vec<(usize, Bounds)> {
    let (mut slots, mut row_start): (Vec<(usize, Bounds)>, _) = (Vec::new(), 0);
    let (mut x, mut y) = (area.x, area.y);
    for (index, control) in controls {
        let sizes = sizes(control);
        let size = pick(&sizes).unwrap_or(sizes[sizes.len() - 1]);
        let width = f64::from(size.width).min(area.width);
        if x + width > area.right() && row_start < slots.len() {
            centre(&mut slots[row_start..], area);
            (row_start, x, y) = (slots.len(), area.x, bottom(&slots, area) + 4.0);
        }
        slots.push((*index, rect(x, y, width, size.height.into())));
        x += width + GAP;
    }
    centre(&mut slots[row_start..], area);
    slots
}

fn centre(row: &mut [(usize, Bounds)], area: Bounds) {
    let Some(all) = row.iter().map(|(_, bounds)| *bounds).reduce(Bounds::union) else { return };
    for (_, bounds) in row {
        bounds.x += (area.right() - all.right()) / 2.0;
        bounds.y += (all.height - bounds.height) / 2.0;
    }
}

/// Whether a control in a slot of this height has its label above the rest.
#[must_use]
pub fn has_two_lines(control: &Control, slot: Bounds) -> bool {
    let distance = |size: &Size| (f64::from(size.width) / f64::from(size.height) - slot.width / slot.height).abs();
    sizes(control).iter().min_by(|a, b| distance(a).total_cmp(&distance(b))).is_some_and(|it| it.height == TWO_LINES)
}

/// Whether a seat is too narrow for its control, even without most of its padding.
pub(crate) fn is_cramped(control: &Control, seat: Bounds) -> bool {
    sizes(control).iter().all(|size| f64::from(size.width) > seat.width + GAP)
}

/// A line from a machine to the middle of a row of controls, and along the row to one of them.
pub(crate) fn tether((index, seat): (usize, Bounds), site: Site, host: Bounds, row: Bounds) -> Shape {
    const INSET: f64 = 16.0;
    let class = match site {
        Site::Writer | Site::Link => "cv-producer",
        Site::Readers => "cv-consumer",
        Site::Service => "cv-server",
        Site::Logs | Site::Leader | Site::Follower | Site::Broker(_) => "cv-leading",
    };
    let (shape, y) = (Shape::new(format!("control-line/{index}"), Point::default(), class), row.center().y);
    if (host.y..host.bottom()).contains(&y) {
        return shape.path(Path::at(host.center().x, y).horizontal_to(seat.center().x), "wire-line");
    }
    let x = row.center().x.min(host.right() - INSET).max(host.x + INSET);
    let start = Path::at(x, if y < host.y { host.y } else { host.bottom() });
    shape.path(start.vertical_to(y).horizontal_to(seat.center().x), "wire-line")
}
