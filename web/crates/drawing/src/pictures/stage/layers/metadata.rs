//! The metadata log: named records, and under them who has read how far.

use kafka_lab_model::ids::{Endpoint, Offset};
use kafka_lab_picture::frame::{Frame, MetadataCell, MetadataView};

use crate::kit::machine::{self, Band, Icon};
use crate::kit::record::{self, Face, Record};
use crate::paint::shape::{Bounds, Shape, TextStyle, label, point, rect};
use crate::paint::subject::Subject;
use crate::paint::text;
use crate::pictures::stage::layout::Layout;
use crate::pictures::stage::naming::Naming;

/// A record's box, and the way from one to the next.
const WIDTH: f64 = 92.0;
const PITCH: f64 = 96.0;
const HEIGHT: f64 = 38.0;
/// Above the boxes: their offsets.
const OFFSETS_PX: f64 = 16.0;
const LINE_PX: f64 = 14.0;

const NAME_PX: f64 = 30.0;
pub(crate) const HEIGHT_PX: f64 = NAME_PX + OFFSETS_PX + HEIGHT + 2.0 * LINE_PX + 6.0;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let (Some(view), Some(area)) = (&frame.metadata, layout.metadata) else { return Vec::new() };
    let (left, top) = (area.x + machine::PADDING, area.y + NAME_PX + OFFSETS_PX);
    let fits = ((area.width - 2.0 * machine::PADDING + PITCH - WIDTH) / PITCH).max(1.0) as usize;
    let is_highlighted = |record: &MetadataCell| Some(record.offset) == frame.picture.metadata_highlight;
    let newest = view.records.len().saturating_sub(fits);
    let first = view.records.iter().position(is_highlighted).map_or(newest, |index| index.min(newest));
    let shown = &view.records[first..view.records.len().min(first + fits)];
    let mut outline = machine::chassis("body/metadata".into(), area, Band::Top(NAME_PX - 2.0), "cv-server");
    if let Some(owner) = layout.body(view.of.into()).filter(|owner| owner.bounds.y < area.bottom() + 20.0) {
        let stem = rect(owner.bounds.center().x - area.x - 2.0, area.height, 4.0, owner.bounds.y - area.bottom());
        outline = outline.rect(stem, 0.0, "tone-fill");
    }
    let mut shapes = vec![outline, name(view, area, layout.naming())];
    for (column, record) in (0_u8..).zip(shown) {
        let cell = draw(record, left + f64::from(column) * PITCH, top);
        let ring = rect(0.0, 0.0, WIDTH, HEIGHT);
        shapes.push(if is_highlighted(record) {
            cell.rect(ring, record::RADIUS, "tone-accent tone-bar")
        } else {
            cell
        });
    }
    shapes.extend(readers(view, layout.naming(), shown, left, top + HEIGHT));
    shapes
}

fn name(view: &MetadataView, area: Bounds, naming: Naming<'_>) -> Shape {
    let of = format!("of {}", naming.machine(view.of.into()));
    let said: Vec<String> =
        view.records.iter().map(|record| format!("{}: {} {}", record.offset, record.about, record.says)).collect();
    let name = format!("metadata log {of}: {}", said.join(", "));
    let shape = Shape::new("metadata/name".to_owned(), point(area.x, area.y), "cv-server").fixed();
    let (shape, end) = machine::nameplate(shape, Icon::Controller, "metadata log", (area.width, NAME_PX - 2.0));
    let shape = shape.text(label(end + machine::SPACE, 19.0, of, "on-band"));
    shape.target(Subject::Actor(view.of.into()), name, rect(0.0, 0.0, area.width, area.height))
}

fn draw(record: &MetadataCell, x: f64, y: f64) -> Shape {
    let class = if record.is_committed { "cell" } else { "cell uncommitted" };
    let shape = Shape::new(format!("metadata/{}", record.offset), point(x, y), class).fixed();
    let shape = Record::grey(Face::Metadata { about: &record.about, says: &record.says })
        .striped(!record.is_committed)
        .draw(shape, rect(0.0, 0.0, WIDTH, HEIGHT));
    shape.text(label(WIDTH / 2.0, -5.0, record.offset.to_string(), "ruler-number").centred())
}

/// Under the last record that they have, who has come so far: brokers in the first line, controllers in the second.
fn readers(view: &MetadataView, names: Naming<'_>, shown: &[MetadataCell], left: f64, top: f64) -> Vec<Shape> {
    let first = shown.first().map_or(Offset::ZERO, |record| record.offset);
    let mut shapes = Vec::new();
    for (row, is_broker) in [(1, true), (2, false)] {
        let of_kind = |end: &Endpoint| matches!(end, Endpoint::Broker(_)) == is_broker;
        let mut free_from = left - 6.0;
        for (place, record) in (0_u8..).zip(shown) {
            let has_all_to = |at: Offset| at == record.offset.plus(1) || record.offset == first && at <= first;
            let here = view.readers.iter().filter(|(end, at)| of_kind(end) && has_all_to(*at));
            let here: Vec<String> = here.map(|(end, _)| names.resolve(end)).collect();
            if here.is_empty() {
                continue;
            }
            let short = format!("{} \u{25b4}", here.join(", "));
            let words = match (is_broker, here.len()) {
                (true, 1) => format!("broker {} \u{25b4}", here.join("")),
                (true, _) => format!("brokers {} \u{25b4}", here.join(", ")),
                (false, _) => short.clone(),
            };
            let key = format!("metadata-readers/{row}/{}", here.join("."));
            let at = point(left + f64::from(place) * PITCH + WIDTH, top + f64::from(row) * LINE_PX);
            let has_room = at.x - text::width_px(&words, TextStyle::Small) >= free_from;
            let words = if has_room { words } else { short };
            free_from = at.x + 4.0;
            // They end under their record: what lies right of it they don't have.
            let line = label(0.0, 0.0, words, "follower-words").right_aligned();
            shapes.push(Shape::new(key, at, "reader").fixed().text(line));
        }
    }
    shapes
}
