//! Draws one batch at each machine that it passes, in columns, so that what changes on the way stands out.

use kafka_lab_picture::close_up::{Body, Route, Stamp};

use super::drawing::{BAND, Drawing, MARGIN, PADDING, Status};
use super::records::PlacedRecord;
use super::tight::Tightness;
use crate::kit::button;
use crate::kit::machine::{NAME_X, SPACE};
use crate::kit::record::{Face, Record};
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

const GAP: f64 = 7.0;
const HEADING: f64 = BAND + 6.0;
const LOG_HEIGHT: f64 = 32.0;
/// Of the offset and of the epoch.
const FIELD_WIDTH: f64 = 56.0;
/// What the size and the checksum need, for which the other two make way.
const CHECKSUM_WIDTH: f64 = 116.0;
/// Wider than usual, because a machine says what it does with the batch.
const ROW_BAND: f64 = 100.0;

/// The boxes of a batch's three parts.
fn fields(Bounds { width, height, .. }: Bounds) -> [Bounds; 3] {
    let short = ((width - CHECKSUM_WIDTH) / 2.0 - 2.0).min(FIELD_WIDTH);
    let field = |index: f64, width| rect(index * (short + 2.0), 0.0, width, height);
    [field(0.0, short), field(1.0, short), field(2.0, width - 2.0 * (short + 2.0))]
}

pub(super) fn draw(route: &Route, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;
    let inner = width - 2.0 * MARGIN;
    let extra = (spare / (route.hops.len() + 1) as f64).min(10.0);
    // What a machine does with the batch matters more than its button.
    let band_px = |it: &Body| {
        let name_px = width_px(&drawing.cast.name(&it.name), TextStyle::Name);
        NAME_X + name_px + width_px(&it.status, TextStyle::Small) + button::WIDTH + 3.0 * SPACE
    };
    drawing.has_slots &= route.hops.iter().all(|hop| band_px(&hop.body) <= inner);
    let has_rows = drawing.tightness >= Tightness::Rows;
    let (left, heading_px) = if has_rows { (ROW_BAND + GAP, GAP) } else { (PADDING, HEADING) };
    let strip = rect(MARGIN + left, 0.0, inner - left - PADDING, 22.0 + extra);
    let mut heading = Shape::new("heading".into(), point(strip.x, 17.0), "");
    for (field, name) in fields(strip).into_iter().zip(Stamp::LABELS) {
        heading = heading.text(label(field.center().x, 0.0, name.into(), "quiet").centred());
    }
    drawing.add(heading);
    let (mut top, mut places) = (24.0, Vec::new());
    for (index, hop) in route.hops.iter().enumerate() {
        let log_height = if Some(index) == route.leader { LOG_HEIGHT } else { 0.0 };
        let bounds = rect(MARGIN, top, inner, heading_px + strip.height + log_height + GAP);
        if has_rows {
            drawing.add_row(&hop.body, bounds, ROW_BAND);
        } else {
            drawing.add_body(&hop.body, bounds, Status::Beside, "");
        }
        places.push(point(strip.x, top + heading_px));
        if Some(index) == route.leader {
            let area = Bounds { y: top + heading_px + strip.height + 8.0, height: LOG_HEIGHT - 8.0, ..strip };
            drawing.focus = Some(bounds);
            add_log(&mut drawing, route, hop.batch, area);
        }
        top = bounds.bottom() + GAP;
    }
    // Last, so that a batch passes over the boxes on its way.
    for index in 0..route.hops.len() {
        add_batch(&mut drawing, route, index, &places, strip);
    }
    Drawing { height: top - GAP + MARGIN, ..drawing }
}

fn add_batch(drawing: &mut Drawing, route: &Route, index: usize, places: &[Point], strip: Bounds) {
    let (hop, is_leader) = (&route.hops[index], Some(index) == route.leader);
    let Some(batch) = hop.batch else {
        let empty = Shape::new(format!("empty/{}", hop.body.name), places[index], "");
        return drawing.add(empty.rect(rect(0.0, 0.0, strip.width, strip.height), 6.0, "log-track"));
    };
    // The producer's copy has no offset yet.
    let stored = route.leader.and_then(|leader| route.hops[leader].batch).filter(|it| it.crc == batch.crc);
    let first = stored.map(|it| drawing.record_at(None, it.base_offset, Bounds { y: places[index].y, ..strip }));
    drawing.records.extend(first.map(|first| PlacedRecord { count: i64::MAX, ..first }));
    let source = if is_leader { Some(0) } else { route.leader.filter(|leader| index > *leader) };
    for (part, (field, text)) in fields(strip).into_iter().zip(batch.texts()).enumerate() {
        let class = match part {
            2 => "cv-producer loud",
            _ if is_leader => "tone-accent loud",
            _ => "tone-quiet",
        };
        let text = label(field.center().x, field.center().y + 4.0, text, "tone-text").styled(TextStyle::SmallBold);
        let shape = Shape::new(format!("{:x}/{part}/{}", batch.crc, hop.body.name), places[index], class);
        drawing.add_from(source.map(|it| places[it]), shape.rect(field, 6.0, "tone-box").text(text.centred()));
    }
}

fn add_log(drawing: &mut Drawing, route: &Route, newest: Option<Stamp>, area: Bounds) {
    let (indent, baseline) = (30.0, area.height / 2.0 + 4.0);
    let name = label(0.0, baseline, Route::LOG_LABEL.into(), "quiet");
    drawing.add(Shape::new("log".into(), point(area.x, area.y), "").text(name));
    let pitch = (area.width - indent) / Route::LOG_SLOTS as f64;
    let (face, mut placed) = (rect(0.0, 0.0, pitch - 2.0, area.height), Vec::new());
    for (index, base) in route.log.iter().enumerate() {
        let at = point(area.x + indent + index as f64 * pitch, area.y);
        let mut cell = Record::grey(Face::Blank).draw(Shape::new(format!("log/{base}"), at, "tone-accent"), face);
        if newest.is_some_and(|it| it.base_offset == *base) {
            cell = cell.rect(face, 6.0, "tone-line");
        }
        let text = Some(base.to_string()).filter(|text| text.len() as f64 * 7.5 < pitch).unwrap_or_default();
        drawing.add(cell.text(label(pitch / 2.0 - 1.0, baseline, text, "on-key").centred()));
        let count = route.log.get(index + 1).map_or(i64::MAX, |next| next - base);
        placed.push(PlacedRecord { count, ..drawing.record_at(None, *base, face.moved(at)) });
    }
    drawing.add_log_button("records in the leader's log", placed);
}
