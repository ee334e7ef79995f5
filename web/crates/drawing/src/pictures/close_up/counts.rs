//! Draws, from top to bottom: a partition's records, the counter with its totals, and its changelog. Wires show where
//! the totals came from.

use kafka_lab_model::ids::Tick;
use kafka_lab_view::close_up::{Change, CountInput, Counts, Fate, StreamClock, Total, minutes};

use super::drawing::{BAND, Drawing, MARGIN, PADDING, Status, around};
use crate::kit::key_fill::hue_at;
use crate::kit::machine::Icon;
use crate::kit::mark;
use crate::kit::record;
use crate::kit::wire::Curve;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px};

const GAP: f64 = 4.0;
const HEADING: f64 = 40.0;
const CELL_HEIGHT: f64 = 40.0;
const PANE_HEIGHT: f64 = 84.0;
const CLOCK_HEIGHT: f64 = 42.0;
const DOT: f64 = 7.0;

/// A log's newest records, as far as they fit.
#[derive(Clone, Copy)]
struct Row {
    area: Bounds,
    pitch: f64,
    hidden: usize,
}

impl Row {
    fn new(area: Bounds, records: usize) -> Row {
        let pitch = (area.width / records.max(1) as f64).clamp(42.0, 56.0);
        Row { area, pitch, hidden: records.saturating_sub((area.width / pitch + 0.01) as usize) }
    }

    fn cell(self, index: usize) -> Option<Bounds> {
        let x = self.area.x + index.checked_sub(self.hidden)? as f64 * self.pitch;
        Some(rect(x, self.area.y, self.pitch - GAP, CELL_HEIGHT))
    }
}

struct Layout<'a> {
    counts: &'a Counts,
    inputs: Row,
    counter: Bounds,
    /// Of all totals together.
    panes: Bounds,
    changelog: Row,
}

impl Layout<'_> {
    fn pane(&self, id: usize) -> Option<Bounds> {
        let totals = &self.counts.totals;
        let (index, pitch) = (totals.iter().position(|it| it.id == id)?, self.panes.width / totals.len().max(3) as f64);
        Some(Bounds { x: self.panes.x + index as f64 * pitch + GAP / 2.0, width: pitch - GAP, ..self.panes })
    }

    /// Where a time is along the windows.
    fn x_of(&self, clock: StreamClock, time: Tick) -> f64 {
        let (totals, window) = (&self.counts.totals, clock.window_of(time));
        // Windows without records may be left out.
        let before = totals.iter().filter(|total| total.id < window).count() as f64;
        let passed = (time.0 - clock.start_of(window).0).max(0) as f64 / f64::from(clock.windows.size_ms);
        let passed = if self.pane(window).is_some() { passed } else { 0.0 };
        self.panes.x + self.panes.width * (before + passed) / totals.len().max(1) as f64
    }

    /// A record's place in its pane: by its time, or else by its turn.
    fn dot(&self, index: usize) -> Option<Point> {
        let input = &self.counts.inputs[index];
        let (pane, before) = (self.pane(input.total)?, &self.counts.inputs[..index]);
        let turn = before.iter().filter(|other| other.total == input.total).count() as f64;
        let x = self.counts.clock.map_or(pane.x + 14.0 + 16.0 * turn, |clock| self.x_of(clock, input.timestamp));
        Some(point(x.max(pane.x + DOT + 3.0).min(pane.right() - DOT - 3.0), pane.y + 14.0))
    }
}

pub(super) fn draw(counts: &Counts, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;
    let (inner, channel) = (width - 2.0 * MARGIN, 30.0 + (spare / 2.0).min(30.0));
    let source = rect(MARGIN, 2.0, inner.min(260.0), BAND);
    let topic = rect(MARGIN, source.bottom() + 18.0, inner, HEADING + CELL_HEIGHT + PADDING);
    let inputs =
        Row::new(rect(MARGIN + PADDING, topic.y + HEADING, inner - 2.0 * PADDING, CELL_HEIGHT), counts.inputs.len());
    let height = HEADING + PANE_HEIGHT + counts.clock.map_or(PADDING, |_| CLOCK_HEIGHT);
    let counter = rect(MARGIN, topic.bottom() + channel, inner, height);
    let panes = rect(counter.x + PADDING, counter.y + HEADING, inner - 2.0 * PADDING, PANE_HEIGHT);
    // The results, if there are any, share a row with the changelog.
    let results_px = counts.results.as_ref().map_or(0.0, |_| (inner * 0.35).max(136.0));
    let lower = Bounds { y: counter.bottom() + channel + HEADING, ..inputs.area };
    let changelog = Row::new(Bounds { width: lower.width - results_px, ..lower }, counts.changelog.len());
    let layout = Layout { counts, inputs, counter, panes, changelog };

    add_topic(&mut drawing, counts.partition.topic.as_str(), inputs);
    add_topic(&mut drawing, Counts::CHANGELOG_LABEL, changelog);
    add_results(
        &mut drawing,
        &layout,
        Bounds { x: lower.right() - results_px + 24.0, width: results_px - 24.0, ..lower },
    );
    if let Some(body) = &counts.source {
        drawing.add_body(body, source, Status::Beside, "");
        drawing.add(
            Curve::vertical(point(52.0, source.bottom()), point(52.0, topic.y))
                .wire("wire/writer".into(), "cv-producer"),
        );
    }
    counts.counter.iter().for_each(|body| drawing.add_body(body, counter, Status::Beside, ""));
    counts.totals.iter().for_each(|total| _ = add_total(&mut drawing, &layout, total));
    counts.clock.into_iter().for_each(|clock| _ = add_clock(&mut drawing, &layout, clock));
    (0..counts.inputs.len()).for_each(|index| _ = add_input(&mut drawing, &layout, index, source.center()));
    (0..counts.changelog.len()).for_each(|index| _ = add_change(&mut drawing, &layout, index));
    add_committed(&mut drawing, &layout);
    Drawing {
        height: changelog.area.bottom() + PADDING + GAP,
        focus: Some(Bounds { height: counter.bottom() - topic.y, ..topic }),
        ..drawing
    }
}

fn add_topic(drawing: &mut Drawing, name: &str, Row { area, .. }: Row) {
    let bounds = rect(area.x - PADDING, area.y - HEADING, area.width + 2.0 * PADDING, HEADING + area.height + PADDING);
    drawing.add_machine(&format!("topic/{name}"), bounds, ("cv-leading", Icon::Broker), [name, ""]);
    drawing.add_track(name, area);
}

fn add_committed(drawing: &mut Drawing, Layout { counts, inputs, .. }: &Layout<'_>) -> Option<()> {
    let (offset, words) = counts.committed.map(|offset| (offset, format!("committed {offset}")))?;
    let cell = inputs.cell(counts.inputs.iter().filter(|it| it.offset < offset).count())?;
    let shape = mark::bar(
        Shape::new("committed".into(), point(cell.x - GAP / 2.0, cell.y), "tone-good"),
        -5.0,
        CELL_HEIGHT + 8.0,
    );
    let tag = mark::tag_area(-1.5, CELL_HEIGHT + 5.0, &words);
    drawing.add(mark::tag(
        shape,
        Bounds { x: tag.x.min(inputs.area.right() + GAP - cell.x - tag.width), ..tag },
        words,
    ));
    Some(())
}

/// A closed window's total leaves its pane for the output topic.
fn add_results(drawing: &mut Drawing, layout: &Layout<'_>, area: Bounds) -> Option<()> {
    let (partition, results) = layout.counts.results.as_ref()?;
    let (row, x) = (Row::new(area, results.len()), area.center().x);
    add_topic(drawing, partition.topic.as_str(), row);
    drawing.add(
        Curve::vertical(point(x, layout.counter.bottom()), point(x, area.y - HEADING))
            .wire("wire/results".into(), "cv-producer"),
    );
    for (cell, it) in results.iter().enumerate().filter_map(|(index, it)| Some((row.cell(index)?, it))) {
        drawing.add_record_button(Some(*partition), it.offset, &format!("{} {}", it.label, it.value), cell);
        drawing.add_from(layout.pane(it.total).map(Bounds::center), total_record("result", it, cell));
    }
    Some(())
}

fn total_record(kind: &str, it: &Change, cell: Bounds) -> Shape {
    let face = rect(0.0, 0.0, cell.width, cell.height);
    let shape = Shape::new(format!("{kind}/{}", it.offset), corner(cell), if it.is_latest { "" } else { "asleep" });
    record::texts(
        record::blank(shape, face, hue_at(it.total), false),
        face,
        Some(&it.label),
        Some(&it.value),
        record::text_classes(false),
    )
}

fn corner(bounds: Bounds) -> Point {
    point(bounds.x, bounds.y)
}

/// Leads from one row to the edge of the counter's box.
fn wire(key: String, from: Point, to: Point, tone: &'static str, class: &'static str) -> Shape {
    Shape::new(key, Point::default(), tone).path(Curve::via(from, (from.y + to.y) / 2.0, to).path(), class)
}

fn add_input(drawing: &mut Drawing, layout: &Layout<'_>, index: usize, source: Point) -> Option<()> {
    let (counts, cell) = (layout.counts, layout.inputs.cell(index));
    let CountInput { offset, label: text, total, fate, .. } = &counts.inputs[index];
    let is_wrong = matches!(fate, Fate::Dropped | Fate::CountedTwice);
    if let Some(cell) = cell {
        drawing.add_record_button(Some(counts.partition), *offset, text, cell);
        let face = rect(0.0, 0.0, cell.width, cell.height);
        let text = label(face.center().x, 23.0, elide(text, TextStyle::SmallBold, cell.width), "cell-key on-key");
        let shape = record::blank(Shape::new(format!("input/{offset}"), corner(cell), ""), face, hue_at(*total), false);
        let shape = if is_wrong { shape.rect(face, record::RADIUS, "tone-danger tone-bar") } else { shape };
        drawing.add_from(Some(source), shape.text(text.styled(TextStyle::SmallBold).centred()));
    }
    // A restored total doesn't come from these records, and a lost one from nothing.
    let has_total = counts.totals.iter().any(|it| it.id == *total && it.value.is_some()) && !counts.is_restored;
    let at = layout.dot(index).filter(|_| *fate == Fate::Dropped || *fate != Fate::Waiting && has_total)?;
    let (tone, line_class) = if is_wrong { ("tone-danger", "tone-line") } else { ("cv-consumer", "wire-line cv-wire") };
    drawing.add_copy(Some(counts.partition), *offset, around(DOT).moved(at));
    if let Some(cell) = cell {
        let ends = (point(cell.center().x, cell.bottom()), point(at.x, layout.counter.y));
        drawing.add(wire(format!("wire/input/{offset}"), ends.0, ends.1, tone, line_class));
    }
    let dot = Shape::new(format!("dot/{offset}"), at, tone);
    let mut dot = match fate {
        Fate::Dropped => dot.rect(around(DOT), 2.0, "cell-lost"),
        _ => record::blank(dot, around(DOT), hue_at(*total), false),
    };
    if counts.inputs.iter().rposition(|input| !matches!(input.fate, Fate::Waiting | Fate::Counted)) == Some(index) {
        let word = if *fate == Fate::Dropped { "dropped" } else { "twice" };
        let (pane, half) = (layout.pane(*total)?, width_px(word, TextStyle::Small) / 2.0 + GAP);
        let x = at.x.max(pane.x + half).min(pane.right() - half) - at.x;
        dot = dot.text(label(x, 20.0, word.into(), "tone-danger loud").centred());
    }
    drawing.add_from(cell.map(Bounds::center), dot);
    Some(())
}

fn add_total(drawing: &mut Drawing, layout: &Layout<'_>, total: &Total) -> Option<()> {
    let (counts, pane) = (layout.counts, layout.pane(total.id)?);
    let (tone, class) = match total {
        Total { is_closed: true, .. } => ("tone-quiet", "tone-box"),
        Total { value: None, .. } => ("tone-quiet", "cell-gap"),
        _ => ("tone-accent loud", "tone-box"),
    };
    let value = total.value.map(|value| value.to_string()).unwrap_or_default();
    let room = pane.width - 2.0 * GAP;
    let name = elide(&total.label, TextStyle::Small, room);
    let beside_value = room - width_px(&value, TextStyle::Large) - GAP;
    let mut states = counts.clock.into_iter().flat_map(|clock| clock.state_of(total));
    let state = states.find(|state| width_px(state, TextStyle::Small) <= beside_value).unwrap_or_default();
    drawing.add(
        Shape::new(format!("total/{}", total.id), corner(pane), tone)
            .rect(rect(0.0, 0.0, pane.width, pane.height), 5.0, class)
            .text(label(GAP, pane.height - 8.0, name, "tone-text"))
            .text(label(GAP, pane.height - 25.0, state, "tone-text")),
    );
    let latest = counts.changelog.iter().rposition(|change| change.total == total.id).filter(|_| counts.is_restored);
    let origin = latest.and_then(|index| layout.changelog.cell(index)).map(Bounds::center);
    let at = point(pane.right() - GAP - 2.0, pane.bottom() - 25.0);
    let text = label(0.0, 0.0, elide(&value, TextStyle::Large, room), "").styled(TextStyle::Large).right_aligned();
    drawing.add_from(origin, Shape::new(format!("value/{}/{value}", total.id), at, "").text(text));
    Some(())
}

/// A window closes when the grace bar's left end has passed its right edge.
fn add_clock(drawing: &mut Drawing, layout: &Layout<'_>, clock: StreamClock) -> Option<()> {
    let (stream_time, panes) = (clock.stream_time?, layout.panes);
    let [from, to] = [-i64::from(clock.windows.grace_ms), 0].map(|ms| layout.x_of(clock, stream_time.plus_ms(ms)));
    let bar = Path::at(from - to, 10.0).glyph("H0M0 -4V16");
    let marker = Shape::new("stream-time".into(), point(to, panes.bottom()), "tone-warning");
    drawing.add(marker.path(bar, "tone-bar"));
    let mut words = format!("{} \u{b7} stream time {}", clock.grace(), minutes(stream_time));
    let idle = clock.idle_until().map(|now| format!("clock {} \u{2192}", minutes(now)));
    let room = panes.width - idle.as_ref().map_or(0.0, |text| width_px(text, TextStyle::Small) + 2.0 * PADDING);
    if width_px(&words, TextStyle::Small) > room {
        words = format!("stream time {}", minutes(stream_time));
    }
    let half = width_px(&words, TextStyle::Small) / 2.0;
    let at = point(to.min(panes.x + room - half).max(panes.x + half), panes.bottom() + 32.0);
    drawing.add(Shape::new("clock".into(), at, "").text(label(0.0, 0.0, words, "tone-warning loud").centred()));
    let idle = label(0.0, 0.0, idle?, "quiet").right_aligned();
    drawing.add(Shape::new("wall-clock".into(), point(panes.right(), at.y), "").text(idle));
    Some(())
}

fn add_change(drawing: &mut Drawing, layout: &Layout<'_>, index: usize) -> Option<()> {
    let (counts, cell) = (layout.counts, layout.changelog.cell(index)?);
    let Change { offset, label: key, total, value, is_latest } = &counts.changelog[index];
    let pane = layout.pane(*total);
    drawing.add_record_button(counts.changelog_partition, *offset, &format!("{key} {value}"), cell);
    drawing.add_from(pane.map(Bounds::center), total_record("change", &counts.changelog[index], cell));
    let is_open = counts.totals.iter().any(|it| it.id == *total && it.value.is_some() && !it.is_closed);
    let (low, high) = (
        point(cell.center().x, cell.y - HEADING),
        point(pane.filter(|_| is_open)?.center().x, layout.counter.bottom()),
    );
    let (key, tip) =
        (format!("wire/change/{offset}"), |at: Point, head| Path::at(at.x.trunc(), at.y.trunc()).glyph(head));
    if counts.is_restored && *is_latest {
        drawing.add(wire(key, low, high, "tone-good", "wire-line").path(tip(high, "l-5 8h10z"), "tone-fill"));
    } else if !counts.is_restored && index + 1 == counts.changelog.len() {
        drawing.add(wire(key, high, low, "cv-producer", "wire-line").path(tip(low, "l-5 -8h10z"), "tone-fill"));
    }
    Some(())
}
