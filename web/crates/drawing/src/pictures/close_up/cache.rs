//! Draws a leader's page cache above its disk, with each consumer's place and where its bytes have come from.

use kafka_lab_analysis::byte_flow::ReadBytes;
use kafka_lab_picture::close_up::{Cache, CacheReader, CacheState};
use kafka_lab_picture::cluster::abbreviate;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, STATUS, Status, owner, shorten};
use super::records::PlacedRecord;
use super::tight::Tightness;
use crate::kit::wire::Curve;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};

const GAP: f64 = 6.0;
const READER_HEIGHT: f64 = BAND + STATUS + 17.0;
const READER_WIDTH_MIN: f64 = 96.0;
const NAME_WIDTH: f64 = 72.0;
/// Room for this many batches is added at a time, so that the others rarely move.
const SLOTS_STEP: usize = 16;

/// The heights of the picture's parts, from the top.
struct Spacing {
    margin: f64,
    wires: f64,
    batch: f64,
    /// From the cache's batches to the disk's, and from those to the broker's lower edge.
    below_cache: f64,
    below_disk: f64,
    /// Down to the baseline of the meters' heading, and from there to the first meter's.
    heading: f64,
    first_meter: f64,
    meter: f64,
    bar: f64,
}

const ROOMY: Spacing = Spacing {
    margin: MARGIN,
    wires: 26.0,
    batch: 22.0,
    below_cache: 36.0,
    below_disk: 26.0,
    heading: 20.0,
    first_meter: 19.0,
    meter: 30.0,
    bar: 7.0,
};
const TIGHT: Spacing = Spacing {
    margin: 2.0,
    wires: 13.0,
    batch: 14.0,
    below_cache: 33.0,
    below_disk: 21.0,
    heading: 14.0,
    first_meter: 14.0,
    meter: 20.0,
    bar: 4.0,
};

/// Where the batches are drawn.
#[derive(Clone, Copy)]
struct Rows {
    left: f64,
    pitch: f64,
    height: f64,
    cache_y: f64,
    disk_y: f64,
}

impl Rows {
    fn x(self, column: usize) -> f64 {
        self.left + column as f64 * self.pitch
    }

    fn cell(self) -> Bounds {
        let inset = (self.pitch / 8.0).min(1.5);
        rect(inset, 0.0, self.pitch - 2.0 * inset, self.height)
    }
}

pub(super) fn draw(cache: &Cache, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;
    let inner = width - 2.0 * MARGIN;
    let readers = &cache.readers[..cache.readers.len().min((inner / READER_WIDTH_MIN) as usize)];
    let pitch = (inner + GAP) / readers.len().max(2) as f64;
    let reader_height = READER_HEIGHT + drawing.foot(pitch - GAP);
    let spacing = if drawing.tightness >= Tightness::Rows { &TIGHT } else { &ROOMY };
    let (extra, margin) = ((spare / 5.0).min(14.0), spacing.margin);
    let top = margin + reader_height + (spacing.wires + extra).min(ROOMY.wires);
    let slots = (cache.columns.len() + 1).next_multiple_of(SLOTS_STEP).max(3 * SLOTS_STEP);
    let (height, cache_y) = (spacing.batch + extra, top + BAND + 16.0);
    let disk_y = cache_y + height + spacing.below_cache + extra;
    let rows = Rows { left: MARGIN + PADDING, pitch: (inner - 2.0 * PADDING) / slots as f64, height, cache_y, disk_y };
    let broker = rect(MARGIN, top, inner, disk_y + height + spacing.below_disk - top);
    add_broker(&mut drawing, cache, broker, rows);
    add_batches(&mut drawing, cache, rows);
    for (index, reader) in readers.iter().enumerate() {
        add_reader(&mut drawing, reader, rect(MARGIN + index as f64 * pitch, margin, pitch - GAP, reader_height), rows);
    }
    let bottom = add_meters(&mut drawing, readers, broker.bottom() + spacing.heading + extra, spacing);
    Drawing {
        focus: Some(Bounds { y: margin, height: broker.bottom() - margin, ..broker }),
        height: bottom + margin,
        ..drawing
    }
}

fn add_broker(drawing: &mut Drawing, cache: &Cache, bounds: Bounds, rows: Rows) {
    let (right, baseline) = (bounds.right() - PADDING, |y: f64| y + rows.height + 17.0);
    let memory = rect(bounds.x + 4.0, rows.cache_y - 6.0, bounds.width - 8.0, rows.height + 29.0);
    drawing.add_body(&cache.broker, bounds, Status::Beside, "");
    drawing.add(
        Shape::new("broker".into(), Point::default(), "cv-server")
            .rect(memory, 9.0, "log-track")
            .text(label(rows.left, baseline(rows.cache_y), cache.cache_label.clone(), "").styled(TextStyle::SmallBold))
            .text(label(rows.left, baseline(rows.disk_y), Cache::DISK_LABEL.into(), "").styled(TextStyle::SmallBold)),
    );
    if cache.columns.iter().any(|it| matches!(it.state, CacheState::Loading | CacheState::Loaded)) {
        let words = label(right, baseline(rows.cache_y), Cache::LOADED_LABEL.into(), "tone-text").right_aligned();
        drawing.add(Shape::new("loaded".into(), Point::default(), "tone-danger loud").text(words));
    }
}

fn add_batches(drawing: &mut Drawing, cache: &Cache, rows: Rows) {
    let (cell, radius) = (rows.cell(), (rows.pitch / 6.0).min(2.0));
    let mut disk = Shape::new("disk".into(), point(0.0, rows.disk_y), "tone-quiet");
    let (mut arrows, mut placed) = (Path::default(), Vec::new());
    for (index, column) in cache.columns.iter().enumerate() {
        let x = rows.x(index);
        let count = cache.columns.get(index + 1).map_or(i64::MAX, |next| next.base - column.base);
        let tops = [rows.disk_y].into_iter().chain((column.state != CacheState::Absent).then_some(rows.cache_y));
        placed.extend(
            tops.map(|y| PlacedRecord { count, ..drawing.record_at(None, column.base, cell.moved(point(x, y))) }),
        );
        disk = disk.rect(cell.moved(point(x, 0.0)), radius, if column.is_flushed { "load-bar" } else { "cell-gap" });
        if column.starts_segment && rows.pitch >= 4.0 {
            disk = disk.path(Path::at(x, -4.0).vertical_to(rows.height + 4.0), "tone-outline");
        }
        let (class, fill, origin) = match column.state {
            CacheState::Absent => continue,
            CacheState::Written => ("tone-good", "tone-fill", None),
            CacheState::Loading => ("tone-danger", "tone-region", None),
            CacheState::Loaded => ("tone-danger", "tone-fill", Some(point(x, rows.disk_y))),
        };
        if column.state == CacheState::Loading {
            arrows = arrows.move_to(x + rows.pitch / 2.0, rows.disk_y - 2.0).glyph("v-10m-2.5 3.5l2.5 -3.5l2.5 3.5");
        }
        let shape = Shape::new(format!("cache/{}/{fill}", column.base), point(x, rows.cache_y), class);
        drawing.add_from(origin, shape.rect(cell, radius, fill));
    }
    drawing.add_log_button(&format!("records on {}", cache.broker.name), placed);
    drawing.add(disk);
    drawing.add(Shape::new("reads".into(), Point::default(), "tone-danger").path(arrows, "tone-outline"));
}

fn add_reader(drawing: &mut Drawing, reader: &CacheReader, bounds: Bounds, rows: Rows) {
    let (name, class) = (&reader.body.name, if reader.needs_disk { "tone-danger" } else { "tone-good" });
    drawing.add_body(&reader.body, bounds, Status::Below, "");
    let Some((column, lag)) = reader.column.zip(reader.lag) else { return };
    let (from, to) = (point(bounds.center().x, bounds.bottom()), point(rows.x(column), rows.cache_y - BAND - 16.0));
    let lag =
        label(bounds.x + PADDING, bounds.y + READER_HEIGHT - 7.0, format!("{} to read", abbreviate(lag)), "quiet");
    let (curve, ends) = (Curve::vertical(from, to), (owner(&reader.body), drawing.host()));
    drawing.add_wire(curve.wire(format!("wire/{name}"), class).text(lag), |t| curve.at(t), ends);
    drawing.add(
        Shape::new(format!("pin/{name}"), point(to.x, rows.cache_y - 2.0), class).path("M0 0l-6 -11h12z", "tone-fill"),
    );
}

/// Returns where they end.
fn add_meters(drawing: &mut Drawing, readers: &[CacheReader], top: f64, spacing: &Spacing) -> f64 {
    let (left, has_before) = (MARGIN + PADDING, readers.iter().any(|it| it.before_seek.is_some()));
    let names = if has_before { &Cache::METER_COLUMNS[..] } else { &[Cache::METERS_LABEL] };
    let pitch = (drawing.width - MARGIN - left - NAME_WIDTH) / names.len() as f64;
    let x = |column: usize| NAME_WIDTH + column as f64 * pitch;
    let mut heading = Shape::new("meters".into(), point(left, top), "");
    for (column, name) in names.iter().enumerate() {
        heading = heading.text(label(x(column), 0.0, (*name).into(), "").styled(TextStyle::SmallBold));
    }
    drawing.add(heading);
    let values = |it: &CacheReader| it.before_seek.into_iter().chain([it.recent]);
    let max_bytes = readers.iter().flat_map(values).map(ReadBytes::total).max().unwrap_or(0).max(1);
    for (index, reader) in readers.iter().enumerate() {
        let (name, y) = (&reader.body.name, top + spacing.first_meter + index as f64 * spacing.meter);
        let short = label(0.0, 6.0, shorten(&drawing.cast.name(name), TextStyle::SmallBold, NAME_WIDTH - GAP), "");
        drawing.add(Shape::new(format!("meter/{name}"), point(left, y), "").text(short.styled(TextStyle::SmallBold)));
        for (column, bytes) in values(reader).enumerate() {
            let new = |part, class| Shape::new(format!("{part}/{column}/{name}"), point(left + x(column), y), class);
            let track = rect(0.0, (spacing.bar - 2.0).max(3.5), pitch - GAP, spacing.bar);
            let [memory, disk] = [bytes.memory, bytes.disk].map(|it| track.width * it as f64 / max_bytes as f64);
            let bar = new("memory", "tone-good").rect(track, 2.0, "cv-track");
            drawing.add(bar.rect(Bounds { width: memory, ..track }, 0.0, "tone-fill"));
            let bar = new("disk", if bytes.disk > 0 { "tone-danger loud" } else { "tone-quiet" });
            let words = label(0.0, 0.0, bytes.source(), "tone-text");
            drawing.add(bar.rect(Bounds { x: memory, width: disk, ..track }, 0.0, "tone-fill").text(words));
        }
    }
    top + spacing.first_meter + (readers.len() as f64 - 0.5) * spacing.meter
}
