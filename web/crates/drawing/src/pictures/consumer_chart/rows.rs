//! What is in a card's rows. The width limits the number of inks, however many spans there are.

use std::collections::BTreeMap;
use std::ops::Range;

use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::KeyColours;
use kafka_lab_picture::consumer_chart::{ChartLane, ChartSpan, Holding, MemberChart, SpanKind};

use super::TimeScale;
use crate::kit::record::{Face, Record};
use crate::kit::wire::Fault;
use crate::kit::{fault, key_fill, log};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Line, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

/// Narrower spans are added up in columns of this width.
const COLUMN_PX: f64 = 3.0;
/// A narrower record is a plain bar.
const CHIP_PX_MIN: f64 = 14.0;
/// Failures that are closer together have no room for their signs.
const SIGN_PX: f64 = 18.0;
/// In a lower lane, a full-sized sign would cover its record's name.
const SIGN_LANE_PX_MIN: f64 = 32.0;
const LABEL_PADDING: f64 = 8.0;

pub(super) fn lane(key: &str, lane: &ChartLane, row: Bounds, scale: TimeScale) -> Vec<Shape> {
    let Some(first) = lane.spans.first() else { return Vec::new() };
    let left = scale.x(first.time.start);
    let track = Shape::new(format!("{key}/track"), Point::default(), "");
    let mut shapes = vec![log::slot(track, Bounds { x: left, width: row.right() - left, ..row })];
    let (wide, brief): (Vec<_>, Vec<_>) =
        lane.spans.iter().partition(|span| scale.slice(row, &span.time).width >= COLUMN_PX);
    shapes.push(columns(format!("{key}/columns"), &brief, row, scale));
    for span in wide {
        let shape = Shape::new(format!("{key}/{}", span.since.0), Point::default(), tone(span.kind));
        shapes.push(draw_span(shape, span, scale.slice(row, &span.time)));
    }
    shapes.extend(failures(key, lane, row, scale));
    shapes.retain(|shape| !shape.inks.is_empty());
    shapes
}

fn tone(kind: SpanKind) -> &'static str {
    match kind {
        SpanKind::Working | SpanKind::Failed | SpanKind::Busy | SpanKind::Committing => "tone-good",
        SpanKind::Backoff | SpanKind::PausedBackoff | SpanKind::Delayed => "tone-warning",
        SpanKind::Writing => "cv-producer",
        SpanKind::Rejoining => "tone-accent",
        SpanKind::Waiting | SpanKind::NotPolling | SpanKind::Frozen | SpanKind::Stopped => "tone-quiet",
        SpanKind::Crashed => "tone-danger",
    }
}

/// The first of these texts that fits, in the middle of the area.
fn fitting(texts: Vec<String>, area: Bounds, padding: f64, class: &'static str) -> Line {
    let text = texts.into_iter().find(|text| width_px(text, TextStyle::Small) + padding <= area.width);
    let text = text.unwrap_or_default().replace(char::is_control, "·");
    label(area.center().x, area.center().y + 4.0, text, class).centred()
}

fn draw_span(shape: Shape, span: &ChartSpan, area: Bounds) -> Shape {
    let inset = Bounds { x: area.x + 0.5, width: area.width - 1.0, ..area };
    let words = |area, padding, class| fitting(span.labels(), area, padding, class);
    match span.kind {
        SpanKind::Waiting => shape.text(words(area, 4.0 * LABEL_PADDING, "quiet")),
        SpanKind::Working | SpanKind::Failed => {
            let key = span.record.as_ref().and_then(|record| record.key.as_deref());
            if area.width < CHIP_PX_MIN {
                return Record::coloured(key_fill::hue(key), Face::Swatch(None)).draw(shape, inset);
            }
            let line = words(Bounds { height: area.height - 2.0, ..area }, 3.0, "cell-key on-key");
            match line.text.is_empty() {
                true => Record::small(KeyColours::USUAL, key).draw(shape, inset),
                false => Record::coloured(key_fill::hue(key), Face::Blank).draw(shape, inset).text(line),
            }
        }
        SpanKind::Backoff | SpanKind::PausedBackoff | SpanKind::Delayed => {
            let (y, margin) = (area.bottom() - area.height / 5.0, (area.width / 4.0).min(5.0));
            let dots = Path::at(area.x + margin, y).horizontal_to(area.right() - margin);
            let above = Bounds { height: y - area.y, ..area };
            shape.path(dots, "chart-wait").text(words(above, LABEL_PADDING + SIGN_PX / 2.0, "tone-fill"))
        }
        kind => {
            let is_away = matches!(kind, SpanKind::Frozen | SpanKind::Stopped | SpanKind::Crashed);
            let class = if is_away { "chart-state is-away" } else { "chart-state" };
            shape.rect(inset, (area.width / 4.0).min(5.0), class).text(words(area, 4.0, "tone-fill"))
        }
    }
}

/// Each column is as high as the share of its time that brief spans took, with work at the bottom.
fn columns(key: String, spans: &[&ChartSpan], row: Bounds, scale: TimeScale) -> Shape {
    const CLASSES: [&str; 3] = ["chart-work", "chart-waits", "chart-other"];
    const HEIGHT_PX_MIN: f64 = 2.0;
    // Columns are counted from the run's start, so that they keep their heights while the window moves.
    let origin = scale.x(Tick::ZERO);
    let mut shares = BTreeMap::<i64, [f64; 3]>::new();
    for span in spans {
        let layer = match span.kind {
            SpanKind::Waiting => continue,
            SpanKind::Working | SpanKind::Failed | SpanKind::Busy => 0,
            SpanKind::Backoff | SpanKind::PausedBackoff | SpanKind::Delayed => 1,
            _ => 2,
        };
        let [from, to] = [span.time.start, span.time.end].map(|time| (scale.x(time) - origin) / COLUMN_PX);
        for column in from.floor() as i64..to.ceil() as i64 {
            shares.entry(column).or_default()[layer] += to.min(column as f64 + 1.0) - from.max(column as f64);
        }
    }
    let mut paths = [(); 3].map(|()| Path::default());
    for (column, shares) in shares {
        let left = origin + column as f64 * COLUMN_PX;
        let (left, right, mut bottom) = (left.max(row.x), (left + COLUMN_PX).min(row.right()), row.bottom());
        for (path, share) in paths.iter_mut().zip(shares).filter(|(_, share)| *share > 0.0) {
            let top = (bottom - (share * row.height).max(HEIGHT_PX_MIN)).max(row.y);
            *path = add_box(std::mem::take(path), rect(left, top, right - left, bottom - top));
            bottom = top;
        }
    }
    paths.into_iter().zip(CLASSES).fold(Shape::new(key, Point::default(), ""), add_path)
}

fn add_box(path: Path, area: Bounds) -> Path {
    path.move_to(area.x, area.y).horizontal_to(area.right()).vertical_to(area.bottom()).horizontal_to(area.x).close()
}

fn add_path(shape: Shape, (path, class): (Path, &'static str)) -> Shape {
    if path.is_empty() { shape } else { shape.path(path, class) }
}

/// A sign on the lane's upper edge where an attempt failed, or a tick where there are too many.
fn failures(key: &str, lane: &ChartLane, row: Bounds, scale: TimeScale) -> Vec<Shape> {
    let failed: Vec<_> = lane.spans.iter().filter(|it| it.kind == SpanKind::Failed).map(|it| it.time.end).collect();
    let is_near =
        |one: Tick, other: Option<&Tick>| other.is_some_and(|it| (scale.x(one) - scale.x(*it)).abs() < SIGN_PX);
    let (mut shapes, mut crowded) = (Vec::new(), Vec::new());
    for (index, &at) in failed.iter().enumerate() {
        if is_near(at, failed[..index].last()) || is_near(at, failed.get(index + 1)) {
            crowded.push(at);
        } else if row.height < SIGN_LANE_PX_MIN {
            shapes.push(fault::small_cross(format!("{key}/failure/{}", at.0), point(scale.x(at), row.y - 1.0)));
        } else {
            shapes.push(fault::sign(format!("{key}/failure/{}", at.0), point(scale.x(at), row.y + 1.0), Fault::Cut));
        }
    }
    let edge = Bounds { y: row.y - 4.0, height: 8.0, ..row };
    let shape = Shape::new(format!("{key}/failures"), Point::default(), "");
    shapes.push(add_path(shape, (ticks(&crowded, edge, scale), "chart-overdue")));
    shapes
}

/// A box for each time, at least `width_min` wide. Those that touch become one.
fn boxes(times: impl Iterator<Item = Range<Tick>>, row: Bounds, scale: TimeScale, width_min: f64) -> Path {
    let mut joined: Vec<Bounds> = Vec::new();
    for time in times {
        let area = scale.slice(row, &time);
        let extra = (width_min - area.width).max(0.0);
        let area = Bounds { x: area.x - extra / 2.0, width: area.width + extra, ..area };
        match joined.last_mut() {
            Some(last) if area.x < last.right() + 0.5 => *last = last.union(area),
            _ => joined.push(area),
        }
    }
    joined.into_iter().fold(Path::default(), add_box)
}

fn ticks(times: &[Tick], row: Bounds, scale: TimeScale) -> Path {
    boxes(times.iter().map(|at| *at..*at), row, scale, 2.0)
}

pub(super) fn polls(key: String, member: &MemberChart, row: Bounds, scale: TimeScale) -> Shape {
    let line = |height: f64| Bounds { y: row.center().y - height / 2.0, height, ..row };
    let paths = [
        (boxes(member.polling.iter().cloned(), line(2.0), scale, 1.0), "chart-work"),
        (boxes(member.overdue.iter().cloned(), line(6.0), scale, 2.0), "chart-overdue"),
        (ticks(&member.polls, row, scale), "chart-work"),
    ];
    paths.into_iter().fold(Shape::new(key, Point::default(), ""), add_path)
}

pub(super) fn holdings(key: String, holdings: &[Holding], row: Bounds, scale: TimeScale) -> Shape {
    let class = |is_paused| if is_paused { "chart-owned is-paused" } else { "chart-owned" };
    let (wide, brief): (Vec<_>, Vec<_>) = holdings.iter().partition(|it| scale.slice(row, &it.time).width >= COLUMN_PX);
    let mut shape = Shape::new(key, Point::default(), "");
    for is_paused in [false, true] {
        let times = brief.iter().filter(|it| it.paused.is_some() == is_paused).map(|it| it.time.clone());
        shape = add_path(shape, (boxes(times, row, scale, 1.0), class(is_paused)));
    }
    for holding in wide {
        let area = scale.slice(row, &holding.time);
        let inset = Bounds { x: area.x + 0.5, width: area.width - 1.0, ..area };
        shape = shape.rect(inset, (area.width / 4.0).min(4.0), class(holding.paused.is_some()));
        shape = shape.text(fitting(holding.labels(), area, LABEL_PADDING, ""));
    }
    shape
}
