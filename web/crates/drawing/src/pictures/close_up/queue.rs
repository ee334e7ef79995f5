//! Draws a queue: the records with a sign under each, the workers that hold them, and the totals.

use std::f64::consts::TAU;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_picture::close_up::{Body, Job, JobState, QUEUE_SLOTS, Queue, Timer, Worker};
use kafka_lab_picture::cluster::{Entity, KeyColours, Target, abbreviate};
use kafka_lab_play::toy::Site;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, STATUS, Status, around, owner, shorten};
use super::tight::{self, Tightness};
use super::ways::{Client, Landing};
use crate::kit::machine::{CHIP_HEIGHT, ROW_BAND};
use crate::kit::mark::meter;
use crate::kit::record::{RADIUS, Record};
use crate::kit::wire::Curve;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

/// A narrower picture has two rows of records.
pub(super) const ONE_ROW_WIDTH: f64 = 700.0;
const HEADING: f64 = BAND + 3.0;
const CELL_HEIGHT: f64 = 40.0;
/// Above and below each cell.
const RULER: f64 = 16.0;
const SIGNS: f64 = 56.0;
const RING: f64 = 12.0;
const GAP: f64 = 5.0;
/// Of records that have to share one row.
const PITCH_MIN: f64 = 40.0;
/// A worker's row has a name above two lines of status.
const ROW_HEIGHT: f64 = 48.0;
/// A worker's card of this width has its record beside its status.
const WIDE_WORKER: f64 = 180.0;

pub(super) fn draw(queue: &Queue, writer: Option<&Body>, mut drawing: Drawing, spare: f64) -> Drawing {
    let (inner, is_tight) = (drawing.width - 2.0 * MARGIN, drawing.tightness >= Tightness::Folded);
    if is_tight {
        // The totals share the first line with the producer, and the log has one row.
        let (line, gap) = (rect(MARGIN, 2.0, inner, CHIP_HEIGHT), 12.0 + (spare / 3.0).min(14.0).floor());
        let fitting = (((inner - 2.0 * PADDING + 4.0) / PITCH_MIN) as usize).min(QUEUE_SLOTS);
        let columns = fitting.min(queue.jobs.len().next_multiple_of(2).max(QUEUE_SLOTS / 2));
        let log = add_log(&mut drawing, queue, line.bottom() + gap, [columns, 1]);
        let height = add_workers(&mut drawing, queue, &log, log.bounds.bottom() + gap) + 2.0;
        let indent = writer.map_or(0.0, |_| inner * 0.34);
        if let Some(writer) = writer {
            let chip = Bounds { width: indent, ..line };
            drawing.add_chip(writer, chip, false);
            add_writers_wire(&mut drawing, writer, chip, log.bounds);
        }
        add_counters(&mut drawing, queue, Bounds { x: line.x + indent, width: inner - indent, ..line });
        return Drawing { focus: Some(log.bounds), height, ..drawing };
    }
    let columns = if drawing.width >= ONE_ROW_WIDTH { QUEUE_SLOTS } else { QUEUE_SLOTS / 2 };
    // A log that has moved on keeps both rows, so that the picture doesn't jump.
    let slots = if queue.jobs.last().is_some_and(|job| job.offset >= columns as i64) { QUEUE_SLOTS } else { columns };
    let log = add_log(&mut drawing, queue, MARGIN + writer.map_or(0.0, |_| BAND + 22.0), [columns, slots / columns]);
    let top = log.bounds.bottom() + if columns == QUEUE_SLOTS { 30.0 } else { 16.0 } + (spare / 2.0).min(24.0);
    let bottom = add_workers(&mut drawing, queue, &log, top) + (spare / 4.0).min(14.0);
    add_counters(&mut drawing, queue, rect(MARGIN, bottom + 4.0, inner, CHIP_HEIGHT));
    if let Some(writer) = writer {
        let band = rect(MARGIN, MARGIN, if drawing.is_flowing() { 190.0 } else { 270.0 }, BAND);
        drawing.add_body(writer, band, Status::Beside, "");
        add_writers_wire(&mut drawing, writer, band, log.bounds);
    }
    Drawing { focus: Some(log.bounds), height: bottom + if drawing.is_flowing() { 2.0 } else { 34.0 }, ..drawing }
}

fn add_writers_wire(drawing: &mut Drawing, writer: &Body, band: Bounds, log: Bounds) {
    let curve = Curve::vertical(point(52.0, band.bottom()), point(52.0, log.y));
    drawing.add_way(Client::AnyProducer, drawing.partition, curve.route(), None);
    drawing.add_seats_beside(Site::Writer, band, log.right());
    drawing.add_curve("wire/writer", curve, "cv-producer", (owner(writer), drawing.host()));
}

/// Where the log and its records are.
struct Log {
    bounds: Bounds,
    cells: Vec<(i64, Bounds)>,
}

impl Log {
    fn cell(&self, offset: i64) -> Option<Bounds> {
        self.cells.iter().find(|(at, _)| *at == offset).map(|(_, cell)| *cell)
    }

    /// The top of the gap before an offset.
    fn border(&self, offset: i64) -> Option<Point> {
        let after = || self.cell(offset - 1).map(|it| point(it.right() + 2.0, it.y));
        self.cell(offset).map(|it| point(it.x - 2.0, it.y)).or_else(after)
    }
}

/// The records that fit. The oldest finished ones are left out first, and then the newest.
fn visible_jobs(queue: &Queue, slots: usize) -> Vec<&Job> {
    let is_finished =
        |job: &&Job| matches!(job.state, JobState::Done | JobState::Passed | JobState::Rejected | JobState::AtLimit);
    let excess = queue.jobs.len().saturating_sub(slots);
    let hidden: Vec<i64> = queue.jobs.iter().filter(is_finished).take(excess).map(|job| job.offset).collect();
    queue.jobs.iter().filter(|job| !hidden.contains(&job.offset)).take(slots).collect()
}

fn add_log(drawing: &mut Drawing, queue: &Queue, top: f64, [columns, rows]: [usize; 2]) -> Log {
    let row_height = RULER + CELL_HEIGHT + SIGNS;
    let log = rect(MARGIN, top, drawing.width - 2.0 * MARGIN, HEADING + rows as f64 * row_height + 2.0);
    let pitch = (log.width - 2.0 * PADDING + 4.0) / columns as f64;
    let cell = |index: usize| {
        let (x, y) = ((index % columns) as f64 * pitch, (index / columns) as f64 * row_height);
        rect(log.x + PADDING + x, log.y + HEADING + RULER + y, pitch - 4.0, CELL_HEIGHT)
    };
    let start = queue.start_offset.map(|offset| format!("start offset {offset}")).unwrap_or_default();
    drawing.add_body(&queue.log, log, Status::Beside, &start);
    drawing.stand_for(&queue.log.full_name(), drawing.host());
    for first in (0..rows).map(|row| row * columns) {
        drawing.add_track(&first.to_string(), Bounds { width: log.width - 2.0 * PADDING, ..cell(first) });
    }
    let partition = if let Target::Entity(Entity::Partition(id)) = queue.log.target { Some(id) } else { None };
    let (jobs, limit) = (visible_jobs(queue, rows * columns), queue.limits.map_or(0, |it| it.delivery_count_limit));
    let slot = cell(jobs.len().min(rows * columns - 1));
    drawing.landings.push(Landing { partition, holder: None, log: Bounds { y: slot.y, ..log }, slot });
    for (index, job) in jobs.iter().enumerate() {
        let is_before_gap = match jobs.get(index + 1) {
            Some(next) => next.offset > job.offset + 1,
            None => queue.jobs.last().is_some_and(|last| last.offset > job.offset),
        };
        drawing.add_record_button(partition, job.offset, job.key.as_deref().unwrap_or("null"), cell(index));
        drawing.add(record(job, cell(index), is_before_gap));
        drawing.add(sign(job, cell(index), &drawing.cast, limit));
    }
    let log =
        Log { bounds: log, cells: jobs.iter().enumerate().map(|(index, job)| (job.offset, cell(index))).collect() };
    if let Some(at) = queue.start_offset.and_then(|offset| log.border(offset)) {
        drawing.add(Shape::new("start".into(), at, "tone-good").path("M-1 42V-15l9 5l-7 4V42z", "tone-fill"));
    }
    if let Some(at) = jobs.iter().find(|job| job.state == JobState::Blocked).and_then(|job| log.border(job.offset)) {
        drawing.add(Shape::new("barrier".into(), at, "tone-warning").path("M0 -8V78", "tone-bar barrier"));
    }
    log
}

fn face(shape: Shape, area: Bounds, job: &Job) -> Shape {
    Record::new(KeyColours::USUAL, job.key.as_deref(), job.value.as_deref()).draw(shape, area)
}

fn record(job: &Job, cell: Bounds, is_before_gap: bool) -> Shape {
    let (class, is_ringed) = match job.state {
        JobState::Locked(..) | JobState::InProgress(_) => ("tone-accent", true),
        JobState::Done | JobState::Passed => ("asleep", false),
        JobState::Rejected | JobState::AtLimit => ("asleep tone-danger", true),
        JobState::Available | JobState::Blocked => ("", false),
    };
    let area = rect(0.0, 0.0, cell.width, cell.height);
    let offset = format!("{}{}", job.offset, if is_before_gap { "…" } else { "" });
    let shape = Shape::new(format!("job/{}", job.offset), point(cell.x, cell.y), class)
        .text(label(cell.width / 2.0, -7.0, offset, "ruler-number").styled(TextStyle::Offset).centred());
    let shape = face(shape, area, job);
    if is_ringed { shape.rect(area, RADIUS, "tone-line") } else { shape }
}

/// What has become of a record, under one pip for each delivery that it may have.
fn sign(job: &Job, cell: Bounds, cast: &Cast, limit: u16) -> Shape {
    let new = |class| Shape::new(format!("sign/{}", job.offset), point(cell.center().x, cell.bottom() + 26.0), class);
    let badge =
        |class, sign: &'static str| new(class).rect(around(RING - 1.0), RING, "tone-fill").path(sign, "badge-sign");
    let cross = || badge("tone-danger loud", "M-4 -4l8 8m0 -8l-8 8");
    let (mut shape, words) = match &job.state {
        JobState::Locked(_, timer) => {
            let class = if timer.left_ms * 3 < timer.total_ms { "tone-warning loud" } else { "tone-accent loud" };
            (padlock(new(class), *timer), timer.label())
        }
        JobState::InProgress(worker) => (badge("tone-accent loud", "M-2 -5l5 5l-5 5"), cast.name(worker)),
        JobState::Blocked => (new("tone-warning").path("M-3 -6v12m6 0v-12", "tone-bar"), String::new()),
        JobState::Done => (badge("tone-good", "M-5 0l3.5 4l6.5 -8"), String::new()),
        JobState::Rejected => (cross(), "reject".into()),
        JobState::AtLimit => (cross(), "limit".into()),
        JobState::Available if job.deliveries > 0 => {
            let open = new("tone-warning loud").rect(rect(-7.0, -1.5, 10.0, 7.5), 1.5, "tone-fill");
            (open.path("M1 -1v-3a3 3 0 0 1 6 0v2", "tone-line"), "free".into())
        }
        JobState::Available => (new("").rect(around(RING - 1.0), RING, "cell-gap"), String::new()),
        JobState::Passed => return new("tone-quiet").path("M-5 0h10", "tone-line"),
    };
    let pips = limit.max(job.deliveries);
    let pitch = (cell.width / f64::from(pips.max(1))).min(8.5);
    for index in 0..pips {
        let at = point((f64::from(index) - f64::from(pips - 1) / 2.0) * pitch, -19.5);
        let class = if index < job.deliveries { "tone-fill" } else { "cv-track" };
        shape = shape.rect(around(pitch * 0.36).moved(at), pitch, class);
    }
    shape.text(label(0.0, RING + 14.0, shorten(&words, TextStyle::Small, cell.width), "tone-text").centred())
}

/// A padlock in a ring that runs out clockwise.
fn padlock(shape: Shape, timer: Timer) -> Shape {
    let left = (timer.left_ms as f64 / timer.total_ms.max(1) as f64).min(0.995);
    let (sin, cos) = (left * TAU).sin_cos();
    shape
        .rect(around(RING), RING, "guide-line")
        .path(Path::at(0.0, -RING).arc_to(RING, left > 0.5, point(-RING * sin, -RING * cos)), "tone-bar")
        .rect(rect(-5.0, -1.5, 10.0, 7.5), 1.5, "tone-fill")
        .path("M-3 -1v-2.5a3 3 0 0 1 6 0v2.5", "tone-line")
}

/// Returns the bottom of the group's box.
fn add_workers(drawing: &mut Drawing, queue: &Queue, log: &Log, top: f64) -> f64 {
    let (has_rows, Bounds { x: left, width, .. }) = (drawing.tightness >= Tightness::Rows, log.bounds);
    let narrowest = if drawing.tightness == Tightness::Least {
        ROW_BAND + GAP
    } else if has_rows {
        104.0
    } else {
        92.0
    };
    let rows = queue.workers.len().div_ceil(((width - GAP) / narrowest) as usize).max(1);
    let columns = queue.workers.len().div_ceil(rows).max(1);
    let pitch = ((width - GAP) / columns as f64).min(240.0);
    let body_px = if pitch - GAP >= WIDE_WORKER { 60.0 } else { STATUS + 56.0 };
    let height = if has_rows { ROW_HEIGHT } else { BAND + body_px + drawing.foot(pitch - GAP) };
    let group = rect(left, top, width, HEADING + rows as f64 * (height + GAP));
    let seats = drawing.seat_height(Site::Readers, width);
    let (foot, group) = (Bounds { y: group.bottom(), ..group }, Bounds { height: group.height + seats, ..group });
    drawing.add_seats(Site::Readers, foot, group);
    queue.group.iter().for_each(|body| drawing.add_body(body, group, Status::Beside, ""));
    // Under a narrow record, the wire's port would touch the words of its sign.
    let x = if drawing.tightness >= Tightness::Folded { group.center().x } else { left + 19.0 };
    let curve = Curve::vertical(point(x, log.bounds.bottom()), point(x, top));
    drawing.add(tight::wire("wire/group", curve, "cv-consumer"));
    for worker in queue.workers.iter().filter_map(|worker| owner(&worker.body)) {
        drawing.add_way(Client::Node(worker), drawing.partition, curve.route(), None);
    }
    let left = group.center().x - (pitch * columns as f64 - GAP) / 2.0;
    let mut held = Vec::new();
    for (index, worker) in queue.workers.iter().enumerate() {
        let (x, y) = ((index % columns) as f64 * pitch, (index / columns) as f64 * (height + GAP));
        let card = rect(left + x, top + HEADING + y, pitch - GAP, height);
        let slot =
            if has_rows { add_worker_row(drawing, worker, card) } else { Some(add_worker(drawing, worker, card)) };
        let Some((job, slot)) = worker.job.as_ref().zip(slot) else { continue };
        let (name, area) = (&worker.body.name, Bounds { x: 0.0, y: 0.0, ..slot });
        let (cell, class) = (log.cell(job.offset), if worker.has_lost_lock { "tone-danger" } else { "tone-accent" });
        let shape = Shape::new(format!("held/{name}/{}", job.offset), point(slot.x, slot.y), class);
        drawing.add_copy(drawing.partition, job.offset, slot);
        held.push((cell.map(|it| point(it.x, it.y)), face(shape, area, job).rect(area, RADIUS, "tone-line")));
        // With two rows of either, a line would run through other things.
        if let Some(cell) = cell.filter(|_| drawing.width >= ONE_ROW_WIDTH && rows == 1 && !worker.has_lost_lock) {
            let (from, x) = (point(cell.center().x, log.bounds.bottom()), slot.x + area.width / 2.0);
            let title = queue.group.as_ref().map_or(0.0, |it| width_px(&drawing.cast.label(&it.name), TextStyle::Name));
            let to = point(x, if x < group.x + title + 5.0 * PADDING { top } else { card.y });
            let (key, curve) = (format!("wire/{name}/{}", job.offset), Curve::via(from, from.y.midpoint(top), to));
            drawing.add_curve(&key, curve, "cv-consumer", (owner(&worker.body), drawing.host()));
        }
    }
    held.into_iter().for_each(|(origin, shape)| drawing.add_from(origin, shape));
    group.bottom()
}

/// Returns the place for its record.
fn add_worker(drawing: &mut Drawing, worker: &Worker, card: Bounds) -> Bounds {
    let slot = match card.width >= WIDE_WORKER {
        true => rect(card.right() - PADDING - 56.0, card.y + BAND + 5.0, 56.0, CELL_HEIGHT),
        false => rect(card.x + PADDING, card.y + BAND + STATUS, 56.0, CELL_HEIGHT),
    };
    let track =
        rect(card.x + PADDING, card.bottom() - drawing.foot(card.width) - 11.0, card.width - 2.0 * PADDING, 5.0);
    drawing.add_body(&worker.body, card, Status::Below, "");
    drawing.add(progress(worker, track).rect(slot, RADIUS, "log-track"));
    slot
}

/// Returns the place for its record, if it has one. Its status names the record's offset either way.
fn add_worker_row(drawing: &mut Drawing, worker: &Worker, row: Bounds) -> Option<Bounds> {
    const BAND_WIDTH: f64 = 66.0;
    let has_body = row.width >= BAND_WIDTH + 32.0;
    let body = drawing.add_row(&worker.body, row, if has_body { BAND_WIDTH } else { row.width });
    if !has_body {
        return None;
    }
    let width = (body.width - 6.0).min(56.0);
    let slot = rect(body.center().x - width / 2.0, body.y + 3.0, width, ROW_HEIGHT - 12.0);
    let track = rect(slot.x + 2.0, slot.bottom() + 3.0, slot.width - 6.0, 3.0);
    drawing.add(progress(worker, track).rect(slot, RADIUS, "log-track"));
    Some(slot)
}

fn progress(worker: &Worker, track: Bounds) -> Shape {
    let done = worker.work.map_or((0, 1), |it| (it.total_ms - it.left_ms, it.total_ms));
    meter(Shape::new(format!("work/{}", worker.body.name), Point::default(), "tone-good"), track, done, "tone-fill")
}

fn add_counters(drawing: &mut Drawing, queue: &Queue, line: Bounds) {
    // A toy has figures of its own.
    if drawing.is_flowing() {
        return;
    }
    let (pitch, baseline) = ((line.width / 3.0).min(170.0), line.y + 22.0);
    let mut middle = line.center().x - pitch * (queue.counters().count() - 1) as f64 / 2.0;
    let style = if pitch >= 90.0 { TextStyle::Large } else { TextStyle::Medium };
    for ((value, name), class) in queue.counters().zip(["tone-good loud", "tone-warning loud", "tone-danger loud"]) {
        let text = abbreviate(value);
        let x = middle + (width_px(&text, style) - width_px(name, TextStyle::Small)) / 2.0;
        let shape =
            Shape::new(format!("total/{name}"), point(x, baseline), if value > 0 { class } else { "tone-quiet" });
        let shape = shape.text(label(-2.5, 0.0, text, "tone-text").styled(style).right_aligned());
        drawing.add(shape.text(label(2.5, 0.0, name.into(), "quiet")));
        middle += pitch;
    }
}
