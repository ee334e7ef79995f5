//! Draws, from top to bottom: a partition's records, the counter with its totals, and its changelog. Wires show where
//! the totals came from.

use kafka_lab_model::ids::Tick;
use kafka_lab_view::close_up::{Change, CountInput, Counts, Fate, StreamClock, Total, minutes};

use super::drawing::{Curve, Drawing, MARGIN, PADDING, Status, around, line};
use crate::kit::key_fill::class_at;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px};

const GAP: f64 = 4.0;
const HEADING: f64 = 40.0;
const CELL_HEIGHT: f64 = 36.0;
const PANE_HEIGHT: f64 = 84.0;
const CLOCK_HEIGHT: f64 = 42.0;
const DOT: f64 = 6.0;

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

pub(super) fn draw(counts: &Counts, width: f64, spare: f64) -> Drawing {
    let (mut drawing, inner, channel) = (Drawing::new(width), width - 2.0 * MARGIN, 36.0 + (spare / 2.0).min(30.0));
    let inputs = Row::new(rect(MARGIN, HEADING + GAP, inner, CELL_HEIGHT), counts.inputs.len());
    let height = HEADING + PANE_HEIGHT + counts.clock.map_or(PADDING, |_| CLOCK_HEIGHT);
    let counter = rect(MARGIN, inputs.area.bottom() + channel, inner, height);
    let panes = rect(counter.x + PADDING, counter.y + HEADING, inner - 2.0 * PADDING, PANE_HEIGHT);
    let changelog = Row::new(Bounds { y: counter.bottom() + channel, ..inputs.area }, counts.changelog.len());
    let layout = Layout { counts, inputs, counter, panes, changelog };

    let source = rect(MARGIN + inner - (inner * 0.6).min(250.0), 2.0, (inner * 0.6).min(250.0), HEADING - 4.0);
    let title = |text: &str, at: Point, room| {
        let text = label(0.0, 0.0, elide(text, TextStyle::Bold, room), "").styled(TextStyle::Bold);
        Shape::new(format!("title/{}", text.text), at, "").text(text)
    };
    drawing.add(title(&counts.topic, point(MARGIN, HEADING - GAP), source.x - 2.0 * MARGIN));
    drawing.add(title(Counts::CHANGELOG_LABEL, point(MARGIN, changelog.area.bottom() + 16.0), inner));
    counts.source.iter().for_each(|body| drawing.add_body(body, source, Status::Beside, 0.0));
    counts.counter.iter().for_each(|body| drawing.add_body(body, counter, Status::Beside, 0.0));
    counts.totals.iter().for_each(|total| _ = add_total(&mut drawing, &layout, total));
    counts.clock.into_iter().for_each(|clock| _ = add_clock(&mut drawing, &layout, clock));
    (0..counts.inputs.len()).for_each(|index| _ = add_input(&mut drawing, &layout, index, source.center()));
    (0..counts.changelog.len()).for_each(|index| _ = add_change(&mut drawing, &layout, index));
    Drawing { height: changelog.area.bottom() + 24.0, ..drawing }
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
        let face = rect(0.0, 0.0, cell.width, cell.height);
        let text = label(face.center().x, 22.0, elide(text, TextStyle::SmallBold, cell.width), "cell-key");
        let shape = Shape::new(format!("input/{offset}"), corner(cell), "").rect(face, 3.0, class_at(Some(*total)));
        let shape = if is_wrong { shape.rect(face, 3.0, "tone-danger tone-bar") } else { shape };
        drawing.add_from(Some(source), shape.text(text.styled(TextStyle::SmallBold).centred()));
    }
    // A restored total doesn't come from these records, and a lost one from nothing.
    let has_total = counts.totals.iter().any(|it| it.id == *total && it.value.is_some()) && !counts.is_restored;
    let at = layout.dot(index).filter(|_| *fate == Fate::Dropped || *fate != Fate::Waiting && has_total)?;
    let (tone, line_class, dot_class) = match fate {
        Fate::Dropped => ("tone-danger", "tone-line", "cell-lost"),
        Fate::CountedTwice => ("tone-danger", "tone-line", class_at(Some(*total))),
        _ => ("tone-quiet", "tone-outline", class_at(Some(*total))),
    };
    if let Some(cell) = cell {
        let ends = (point(cell.center().x, cell.bottom()), point(at.x, layout.counter.y));
        drawing.add(wire(format!("wire/input/{offset}"), ends.0, ends.1, tone, line_class));
    }
    let mut dot = Shape::new(format!("dot/{offset}"), at, tone).rect(around(DOT), 2.0, dot_class);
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
    let bar = format!("{}{}", line(point(from - to, 10.0), point(0.0, 10.0)), line(point(0.0, -4.0), point(0.0, 16.0)));
    let end = rect(from - to - 4.0, 6.0, 8.0, 8.0);
    let marker = Shape::new("stream-time".into(), point(to, panes.bottom()), "tone-warning");
    drawing.add(marker.path(bar, "tone-bar").rect(end, 4.0, "tone-fill"));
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
    let (face, pane) = (rect(0.0, 0.0, cell.width, cell.height), layout.pane(*total));
    let [key, value] = [(key, TextStyle::Small, 14.0), (value, TextStyle::Bold, 30.0)].map(|(text, style, y)| {
        label(face.center().x, y, elide(text, style, cell.width), "cell-key").styled(style).centred()
    });
    let shape = Shape::new(format!("change/{offset}"), corner(cell), if *is_latest { "" } else { "asleep" });
    drawing.add_from(pane.map(Bounds::center), shape.rect(face, 3.0, class_at(Some(*total))).text(key).text(value));

    let is_open = counts.totals.iter().any(|it| it.id == *total && it.value.is_some() && !it.is_closed);
    let (low, high) =
        (point(cell.center().x, cell.y), point(pane.filter(|_| is_open)?.center().x, layout.counter.bottom()));
    let (key, tip) =
        (format!("wire/change/{offset}"), |at: Point, dy: f64| format!("M{} {}l-5 {dy}h10z", at.x as i64, at.y as i64));
    if counts.is_restored && *is_latest {
        drawing.add(wire(key, low, high, "tone-good", "tone-line").path(tip(high, 8.0), "tone-fill"));
    } else if !counts.is_restored && index + 1 == counts.changelog.len() {
        drawing.add(wire(key, high, low, "tone-quiet", "tone-outline").path(tip(low, -8.0), "tone-fill"));
    }
    Some(())
}
