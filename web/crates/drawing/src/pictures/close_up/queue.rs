//! Draws a queue: the records with a sign under each, the workers that hold them, and the totals.

use std::f64::consts::TAU;

use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::cast::Cast;
use kafka_lab_view::close_up::{Body, Job, JobState, QUEUE_SLOTS, Queue, Timer, Worker};
use kafka_lab_view::cluster::Entity;
use kafka_lab_view::cluster::abbreviate;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, STATUS, Status, around, shorten};
use crate::kit::mark::meter;
use crate::kit::record::{RADIUS, face};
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

pub(super) fn draw(queue: &Queue, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;

    let columns = if width >= ONE_ROW_WIDTH { QUEUE_SLOTS } else { QUEUE_SLOTS / 2 };
    // A log that has moved on keeps both rows, so that the picture doesn't jump.
    let slots = if queue.jobs.last().is_some_and(|job| job.offset >= columns as i64) { QUEUE_SLOTS } else { columns };
    let row_height = RULER + CELL_HEIGHT + SIGNS;
    let log = rect(MARGIN, MARGIN, width - 2.0 * MARGIN, HEADING + (slots / columns) as f64 * row_height + 2.0);
    let pitch = (log.width - 2.0 * PADDING + 4.0) / columns as f64;
    let cell = |index: usize| {
        let (x, y) = ((index % columns) as f64 * pitch, (index / columns) as f64 * row_height);
        rect(log.x + PADDING + x, log.y + HEADING + RULER + y, pitch - 4.0, CELL_HEIGHT)
    };
    let start = queue.start_offset.map(|offset| format!("start offset {offset}")).unwrap_or_default();
    drawing.add_body(&queue.log, log, Status::Beside, &start);
    for first in (0..slots).step_by(columns) {
        drawing.add_track(&first.to_string(), Bounds { width: log.width - 2.0 * PADDING, ..cell(first) });
    }
    let partition = if let Target::Entity(Entity::Partition(id)) = queue.log.target { Some(id) } else { None };
    for (index, job) in queue.jobs.iter().enumerate() {
        let is_before_gap = queue.jobs.get(index + 1).is_some_and(|next| next.offset > job.offset + 1);
        drawing.add_record_button(partition, job.offset, job.key.as_deref().unwrap_or("null"), cell(index));
        drawing.add(record(job, cell(index), is_before_gap));
        drawing.add(sign(
            job,
            cell(index),
            &drawing.cast,
            queue.limits.map_or(0, |limits| limits.delivery_count_limit),
        ));
    }
    let cell_of = |offset: i64| queue.jobs.iter().position(|job| job.offset == offset).map(cell);
    let border = |offset| {
        let after = || cell_of(offset - 1).map(|it| point(it.right() + 2.0, it.y));
        cell_of(offset).map(|it| point(it.x - 2.0, it.y)).or_else(after)
    };
    if let Some(at) = queue.start_offset.and_then(border) {
        drawing.add(Shape::new("start".into(), at, "tone-good").path("M-1 42V-15l9 5l-7 4V42z", "tone-fill"));
    }
    if let Some(at) = queue.jobs.iter().find(|job| job.state == JobState::Blocked).and_then(|job| border(job.offset)) {
        drawing.add(Shape::new("barrier".into(), at, "tone-warning").path("M0 -8V78", "tone-bar barrier"));
    }
    let top = log.bottom() + if columns == QUEUE_SLOTS { 30.0 } else { 16.0 } + (spare / 2.0).min(24.0);
    let bottom = add_workers(&mut drawing, queue, (log, top), &cell_of) + (spare / 4.0).min(14.0);
    add_counters(&mut drawing, queue, bottom + 26.0);
    Drawing { focus: Some(log), height: bottom + 34.0, ..drawing }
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
    let shape = face(shape, area, job.key.as_deref(), job.value.as_deref(), false);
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
fn add_workers(
    drawing: &mut Drawing,
    queue: &Queue,
    (log, top): (Bounds, f64),
    cell_of: &dyn Fn(i64) -> Option<Bounds>,
) -> f64 {
    let rows = queue.workers.len().div_ceil(((log.width - GAP) / 92.0) as usize).max(1);
    let columns = queue.workers.len().div_ceil(rows).max(1);
    let pitch = ((log.width - GAP) / columns as f64).min(240.0);
    let is_wide = pitch >= 185.0;
    let height = BAND + if is_wide { 60.0 } else { STATUS + 56.0 } + drawing.foot(pitch - GAP);
    let group = rect(log.x, top, log.width, HEADING + rows as f64 * (height + GAP));
    queue.group.iter().for_each(|body| drawing.add_body(body, group, Status::Beside, ""));
    drawing.add(
        Curve::vertical(point(log.x + 19.0, log.bottom()), point(log.x + 19.0, top))
            .wire("wire/group".into(), "cv-consumer"),
    );
    let left = log.center().x - (pitch * columns as f64 - GAP) / 2.0;
    let mut held = Vec::new();
    for (index, worker) in queue.workers.iter().enumerate() {
        let (x, y) = ((index % columns) as f64 * pitch, (index / columns) as f64 * (height + GAP));
        let card = rect(left + x, top + HEADING + y, pitch - GAP, height);
        let slot = if is_wide {
            point(card.right() - PADDING - 56.0, card.y + BAND + 5.0)
        } else {
            point(card.x + PADDING, card.y + BAND + STATUS)
        };
        let (name, area) = (&worker.body.name, rect(0.0, 0.0, 56.0, CELL_HEIGHT));
        drawing.add_body(&worker.body, card, Status::Below, "");
        drawing.add(progress(worker, Bounds { height: height - drawing.foot(card.width), ..card }).rect(
            area.moved(slot),
            RADIUS,
            "log-track",
        ));
        let Some(job) = &worker.job else { continue };
        let (cell, class) = (cell_of(job.offset), if worker.has_lost_lock { "tone-danger" } else { "tone-accent" });
        let shape = Shape::new(format!("held/{name}/{}", job.offset), slot, class);
        let shape = face(shape, area, job.key.as_deref(), job.value.as_deref(), false).rect(area, RADIUS, "tone-line");
        drawing.add_copy(drawing.partition, job.offset, area.moved(slot));
        held.push((cell.map(|it| point(it.x, it.y)), shape));
        // With two rows of either, a line would run through other things.
        if let Some(cell) = cell.filter(|_| drawing.width >= ONE_ROW_WIDTH && rows == 1 && !worker.has_lost_lock) {
            let (from, x) = (point(cell.center().x, log.bottom()), slot.x + area.width / 2.0);
            let title = queue.group.as_ref().map_or(0.0, |it| width_px(&drawing.cast.label(&it.name), TextStyle::Name));
            let to = point(x, if x < group.x + title + 5.0 * PADDING { top } else { card.y });
            drawing.add(
                Curve::via(from, f64::midpoint(from.y, top), to)
                    .wire(format!("wire/{name}/{}", job.offset), "cv-consumer"),
            );
        }
    }
    held.into_iter().for_each(|(origin, shape)| drawing.add_from(origin, shape));
    group.bottom()
}

fn progress(worker: &Worker, card: Bounds) -> Shape {
    let track = rect(card.x + PADDING, card.bottom() - 11.0, card.width - 2.0 * PADDING, 5.0);
    let done = worker.work.map_or((0, 1), |it| (it.total_ms - it.left_ms, it.total_ms));
    meter(Shape::new(format!("work/{}", worker.body.name), Point::default(), "tone-good"), track, done, "tone-fill")
}

fn add_counters(drawing: &mut Drawing, queue: &Queue, baseline: f64) {
    let pitch = ((drawing.width - 2.0 * MARGIN) / 3.0).min(170.0);
    let mut middle = (drawing.width - pitch * (queue.counters().count() - 1) as f64) / 2.0;
    for ((value, name), class) in queue.counters().zip(["tone-good loud", "tone-warning loud", "tone-danger loud"]) {
        let text = abbreviate(value);
        let x = middle + (width_px(&text, TextStyle::Large) - width_px(name, TextStyle::Small)) / 2.0;
        let shape =
            Shape::new(format!("total/{name}"), point(x, baseline), if value > 0 { class } else { "tone-quiet" });
        let shape = shape.text(label(-2.5, 0.0, text, "tone-text").styled(TextStyle::Large).right_aligned());
        drawing.add(shape.text(label(2.5, 0.0, name.into(), "quiet")));
        middle += pitch;
    }
}

/// Puts a producer above the picture.
pub(super) fn with_writer(mut drawing: Drawing, writer: Option<&Body>) -> Drawing {
    let Some(writer) = writer else { return drawing };
    let (band, shift) = (rect(MARGIN, MARGIN, 270.0, BAND), BAND + 22.0);
    drawing.move_by(point(0.0, shift));
    drawing.add_body(writer, band, Status::Beside, "");
    drawing.add(
        Curve::vertical(point(52.0, band.bottom()), point(52.0, MARGIN + shift))
            .wire("wire/writer".into(), "cv-producer"),
    );
    drawing
}
