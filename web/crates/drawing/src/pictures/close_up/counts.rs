//! Draws, from top to bottom: a partition's records, the counter with its totals, and its changelog. Wires show where
//! the totals came from.

use kafka_lab_model::ids::{PartitionId, Tick};
use kafka_lab_picture::close_up::{Change, CountInput, Counts, Fate, StreamClock, Total, minutes};
use kafka_lab_play::toy::Site;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, Status, around, owner};
use super::tight::Tightness;
use super::ways::{Client, Landing};
use crate::kit::key_fill::hue_at;
use crate::kit::machine::{self, Band, CHIP_HEIGHT, Duty, Machine, ROW_PADDING};
use crate::kit::record::{Face, Record, State};
use crate::kit::wire::Curve;
use crate::kit::{log, mark};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::{elide, width_px};

const GAP: f64 = 4.0;
const HEADING: f64 = 40.0;
const CELL_HEIGHT: f64 = 40.0;
const PANE_HEIGHT: f64 = 84.0;
const CLOCK_HEIGHT: f64 = 42.0;
const DOT: f64 = 7.0;
/// Around the records in a topic's row.
const INSET: f64 = 6.0;
/// Two topics share a line as rows if each has room for this many records.
const CELLS_MIN: f64 = 2.0;
const PITCH_MIN: f64 = 42.0;

/// A log's newest records, as far as they fit.
#[derive(Clone, Copy)]
struct Row {
    /// Of the topic.
    bounds: Bounds,
    /// Of its records.
    area: Bounds,
    pitch: f64,
    records: usize,
    hidden: usize,
}

impl Row {
    /// In a card, with the band above the records.
    fn in_card(bounds: Bounds, records: usize) -> Row {
        let area = rect(bounds.x + PADDING, bounds.y + HEADING, bounds.width - 2.0 * PADDING, CELL_HEIGHT);
        Row::new(bounds, area, PITCH_MIN, records)
    }

    /// Beside a band with the topic's name.
    fn beside(name: &str, bounds: Bounds, records: usize) -> Row {
        let left = band_width(name).min(bounds.width / 2.0) + INSET + 2.0;
        let area = rect(bounds.x + left, bounds.y + INSET, bounds.width - left - INSET, bounds.height - 2.0 * INSET);
        Row::new(bounds, area, PITCH_MIN - GAP / 2.0, records)
    }

    fn new(bounds: Bounds, area: Bounds, pitch_min: f64, records: usize) -> Row {
        let pitch = (area.width / records.max(1) as f64).max(pitch_min).min(56.0);
        Row { bounds, area, pitch, records, hidden: records.saturating_sub((area.width / pitch + 0.01) as usize) }
    }

    fn cell(self, index: usize) -> Option<Bounds> {
        let x = self.area.x + index.checked_sub(self.hidden)? as f64 * self.pitch;
        Some(rect(x, self.area.y, self.pitch - GAP, self.area.height))
    }
}

fn band_width(name: &str) -> f64 {
    (width_px(name, TextStyle::Bold) + 2.0 * ROW_PADDING).ceil()
}

/// A toy has a control beside it.
fn source_width(drawing: &Drawing) -> f64 {
    (drawing.width - 2.0 * MARGIN).min(if drawing.is_flowing() { 130.0 } else { 260.0 })
}

struct Layout<'a> {
    counts: &'a Counts,
    has_rows: bool,
    source: Bounds,
    inputs: Row,
    counter: Bounds,
    /// Of all totals together.
    panes: Bounds,
    changelog: Row,
    /// The changelog is only a chip, to leave its line to the results.
    is_changelog_folded: bool,
    results: Option<Row>,
}

impl<'a> Layout<'a> {
    fn with_cards(counts: &'a Counts, drawing: &Drawing, spare: f64) -> Self {
        let inner = drawing.width - 2.0 * MARGIN;
        let (gap, channel) = if drawing.tightness >= Tightness::Folded { (12.0, 22.0) } else { (18.0, 30.0) };
        let channel = channel + (spare / 2.0).min(30.0);
        let source = rect(MARGIN, 2.0, source_width(drawing), BAND);
        let topic = rect(MARGIN, source.bottom() + gap, inner, HEADING + CELL_HEIGHT + PADDING);
        let height = HEADING + PANE_HEIGHT + counts.clock.map_or(PADDING, |_| CLOCK_HEIGHT);
        let height = height + drawing.seat_height(Site::Readers, inner);
        let counter = rect(MARGIN, topic.bottom() + channel, inner, height);
        let panes = rect(counter.x + PADDING, counter.y + HEADING, inner - 2.0 * PADDING, PANE_HEIGHT);
        // The results, if there are any, share a line with the changelog.
        let results_px = counts.results.as_ref().map_or(0.0, |_| (inner * 0.35).max(136.0));
        let line = Bounds { y: counter.bottom() + channel, ..topic };
        let right = Bounds { x: line.right() - results_px + 6.0, width: results_px - 6.0, ..line };
        Layout {
            counts,
            has_rows: false,
            source,
            inputs: Row::in_card(topic, counts.inputs.len()),
            counter,
            panes,
            changelog: Row::in_card(Bounds { width: inner - results_px, ..line }, counts.changelog.len()),
            is_changelog_folded: false,
            results: counts.results.as_ref().map(|(_, results)| Row::in_card(right, results.len())),
        }
    }

    fn with_rows(counts: &'a Counts, drawing: &Drawing, spare: f64) -> Self {
        let (inner, extra) = (drawing.width - 2.0 * MARGIN, (spare / 3.0).min(20.0).floor());
        let source = rect(MARGIN, 1.0, source_width(drawing), CHIP_HEIGHT);
        let topic = rect(MARGIN, source.bottom() + 8.0 + extra / 2.0, inner, 24.0 + 2.0 * INSET);
        let panes = rect(MARGIN + INSET, topic.bottom() + 22.0 + extra + BAND + GAP, inner - 2.0 * INSET, 63.0);
        let height = BAND + GAP + panes.height + counts.clock.map_or(INSET, |_| 35.0);
        let height = height + drawing.seat_height(Site::Readers, inner);
        let counter = rect(MARGIN, panes.y - BAND - GAP, inner, height);
        let line = rect(MARGIN, counter.bottom() + 14.0 + extra, inner, 35.0 + 2.0 * INSET);
        let needed = |name: &str| band_width(name) + 2.0 * INSET + 2.0 + CELLS_MIN * PITCH_MIN;
        let name_of = |partition: &PartitionId| drawing.cast.name(partition.topic.as_str());
        let results = counts.results.as_ref().map(|(partition, results)| (name_of(partition), results.len()));
        let results_px = results.as_ref().map_or(0.0, |(name, _)| (needed(name) + INSET).min(inner * 0.6));
        let is_folded =
            results_px + needed(Counts::CHANGELOG_LABEL) > inner && !drawing.mentions.includes(Counts::CHANGELOG_LABEL);
        let left = match is_folded {
            true => Bounds { width: machine::chip_width(Counts::CHANGELOG_LABEL, ""), height: CHIP_HEIGHT, ..line },
            false => Bounds { width: inner - results_px, ..line },
        };
        let right = Bounds { x: left.right() + INSET, width: inner - left.width - INSET, ..line };
        Layout {
            counts,
            has_rows: true,
            source,
            inputs: Row::beside(&name_of(&counts.partition), topic, counts.inputs.len()),
            counter,
            panes,
            changelog: Row::beside(Counts::CHANGELOG_LABEL, left, counts.changelog.len()),
            is_changelog_folded: is_folded,
            results: results.map(|(name, records)| Row::beside(&name, right, records)),
        }
    }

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
        Some(point(
            x.max(pane.x + DOT + 3.0).min(pane.right() - DOT - 3.0),
            pane.y + if self.has_rows { 11.0 } else { 14.0 },
        ))
    }
}

pub(super) fn draw(counts: &Counts, mut drawing: Drawing, spare: f64) -> Drawing {
    let layout = match drawing.tightness >= Tightness::Rows {
        true => Layout::with_rows(counts, &drawing, spare),
        false => Layout::with_cards(counts, &drawing, spare),
    };
    let Layout { source, inputs: Row { bounds: topic, .. }, counter, changelog, .. } = layout;
    add_topic(&mut drawing, &layout, (counts.partition.topic.as_str(), Some(counts.partition)), layout.inputs);
    if layout.is_changelog_folded {
        let (name, bounds) = (Counts::CHANGELOG_LABEL, changelog.bounds);
        drawing.add(machine::chip(
            format!("topic/{name}"),
            bounds,
            Machine::LEADER.on_duty(Duty::Folded).look(),
            [name, ""],
        ));
        let [from, to] = [counter.bottom(), bounds.y].map(|y| point(bounds.center().x, y));
        let host = drawing.wiring.host(counts.changelog_partition).or(drawing.host());
        drawing.stand_for(&format!("topic/{name}"), host);
        let ends = (counts.counter.as_ref().and_then(owner), host);
        drawing.add_curve("wire/changelog", Curve::vertical(from, to), "cv-producer", ends);
    } else {
        add_topic(&mut drawing, &layout, (Counts::CHANGELOG_LABEL, counts.changelog_partition), changelog);
    }
    add_results(&mut drawing, &layout);
    if let Some(body) = &counts.source {
        if layout.has_rows {
            drawing.add_chip(body, source, false);
        } else {
            drawing.add_body(body, source, Status::Beside, "");
        }
        let curve = Curve::vertical(point(52.0, source.bottom()), point(52.0, topic.y));
        drawing.add_curve("wire/writer", curve, "cv-producer", (owner(body), drawing.host()));
        drawing.add_way(Client::AnyProducer, Some(counts.partition), curve.route(), None);
        drawing.add_seats_beside(Site::Writer, source, topic.right());
    }
    add_ways(&mut drawing, &layout);
    let foot = drawing.seat_height(Site::Readers, counter.width);
    drawing.add_seats(Site::Readers, Bounds { y: counter.bottom() - foot, ..counter }, counter);
    counts.counter.iter().for_each(|body| drawing.add_body(body, counter, Status::Beside, ""));
    counts.totals.iter().for_each(|total| _ = add_total(&mut drawing, &layout, total));
    counts.clock.into_iter().for_each(|clock| _ = add_clock(&mut drawing, &layout, clock));
    (0..counts.inputs.len()).for_each(|index| _ = add_input(&mut drawing, &layout, index, source.center()));
    (0..counts.changelog.len()).for_each(|index| _ = add_change(&mut drawing, &layout, index));
    add_committed(&mut drawing, &layout);
    Drawing {
        height: layout.results.unwrap_or(changelog).bounds.bottom() + if layout.has_rows { 2.0 } else { GAP },
        focus: Some(Bounds { height: counter.bottom() - topic.y, ..topic }),
        ..drawing
    }
}

/// In a toy, records come to the counter and go to its changelog on wires of their own.
fn add_ways(drawing: &mut Drawing, Layout { counts, inputs, counter, changelog, .. }: &Layout<'_>) {
    let Some(reader) = counts.counter.as_ref().and_then(owner).filter(|_| drawing.is_flowing()) else { return };
    let down = |from: f64, to: f64| Curve::vertical(point(counter.x + 16.0, from), point(counter.x + 16.0, to));
    let (reads, writes) = (down(inputs.bounds.bottom(), counter.y), down(counter.bottom(), changelog.bounds.y));
    drawing.add_curve("wire/reads", reads, "cv-consumer", (Some(reader), drawing.host()));
    drawing.add_way(Client::Node(reader), Some(counts.partition), reads.route(), None);
    drawing.add_curve("wire/writes", writes, "cv-producer", (Some(reader), drawing.host()));
    drawing.add_way(Client::AnyProducer, counts.changelog_partition, writes.route(), None);
}

fn add_topic(drawing: &mut Drawing, layout: &Layout<'_>, (name, partition): (&str, Option<PartitionId>), row: Row) {
    let (key, Row { bounds, area, hidden, .. }) = (format!("topic/{name}"), row);
    drawing.stand_for(&key, drawing.wiring.host(partition).or(drawing.host()));
    let shown = drawing.cast.name(name);
    if layout.has_rows {
        let band = area.x - bounds.x - INSET - 2.0;
        let chassis = machine::chassis(key, bounds, Band::Side(band), "cv-leading");
        drawing.add(machine::row_nameplate(chassis, &shown, &[], (band, bounds.height)));
    } else {
        drawing.add_machine(&key, bounds, Machine::LEADER.look(), [&shown, ""]);
    }
    drawing.add_track(name, area);
    if let Some(slot) = row.cell(row.records) {
        drawing.landings.push(Landing { partition, holder: None, log: area, slot });
    }
    if hidden > 0 {
        let older = Shape::new(format!("older/{name}"), point(area.x - 2.0, area.center().y), "");
        drawing.add(log::older(older, Point::default()));
    }
}

fn add_committed(drawing: &mut Drawing, Layout { counts, inputs, .. }: &Layout<'_>) -> Option<()> {
    let (offset, words) = counts.committed.map(|offset| (offset, format!("committed {offset}")))?;
    let cell = inputs.cell(counts.inputs.iter().filter(|it| it.offset < offset).count())?;
    let shape = mark::bar(
        Shape::new("committed".into(), point(cell.x - GAP / 2.0, cell.y), "tone-good"),
        -5.0,
        cell.height + 8.0,
    );
    let tag = mark::tag_area(-1.5, cell.height + 5.0, &words);
    drawing.add(mark::tag(
        shape,
        Bounds { x: tag.x.min(inputs.area.right() + GAP - cell.x - tag.width), ..tag },
        words,
    ));
    Some(())
}

/// A closed window's total leaves its pane for the output topic.
fn add_results(drawing: &mut Drawing, layout: &Layout<'_>) -> Option<()> {
    let (partition, results) = layout.counts.results.as_ref()?;
    let row = layout.results?;
    let x = row.area.center().x;
    add_topic(drawing, layout, (partition.topic.as_str(), Some(*partition)), row);
    let curve = Curve::vertical(point(x, layout.counter.bottom()), point(x, row.bounds.y));
    let ends = (layout.counts.counter.as_ref().and_then(owner), drawing.wiring.host(*partition));
    drawing.add_curve("wire/results", curve, "cv-producer", ends);
    drawing.add_way(Client::AnyProducer, Some(*partition), curve.route(), None);
    for (cell, it) in results.iter().enumerate().filter_map(|(index, it)| Some((row.cell(index)?, it))) {
        drawing.add_record_button(Some(*partition), it.offset, &format!("{} {}", it.label, it.value), cell);
        drawing.add_from(layout.pane(it.total).map(Bounds::center), total_record("result", it, cell));
    }
    Some(())
}

fn total_record(kind: &str, it: &Change, cell: Bounds) -> Shape {
    let face = rect(0.0, 0.0, cell.width, cell.height);
    let shape = Shape::new(format!("{kind}/{}", it.offset), corner(cell), if it.is_latest { "" } else { "asleep" });
    Record::coloured(hue_at(it.total), Face::Full { key: Some(&it.label), value: Some(&it.value) }).draw(shape, face)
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
        let record = Record::coloured(hue_at(*total), Face::Line(text));
        let shape = Shape::new(format!("input/{offset}"), corner(cell), "");
        drawing.add_from(
            Some(source),
            record.with_state(if is_wrong { State::Wrong } else { State::Plain }).draw(shape, face),
        );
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
    let state = if *fate == Fate::Dropped { State::Lost } else { State::Plain };
    let mut dot = Record::coloured(hue_at(*total), Face::Blank).with_state(state).draw(dot, around(DOT));
    if counts.inputs.iter().rposition(|input| !matches!(input.fate, Fate::Waiting | Fate::Counted)) == Some(index) {
        let word = if *fate == Fate::Dropped { "dropped" } else { "twice" };
        let (pane, half) = (layout.pane(*total)?, width_px(word, TextStyle::Small) / 2.0 + GAP);
        let x = at.x.max(pane.x + half).min(pane.right() - half) - at.x;
        dot = dot.text(label(x, if layout.has_rows { 18.0 } else { 20.0 }, word.into(), "tone-danger loud").centred());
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
    let beside_value = room - width_px(&value, TextStyle::Large) - GAP;
    // In a low pane the value reaches both lines, and in a high one only the state.
    let (name_px, state_px) =
        if layout.has_rows { (beside_value, beside_value + GAP - 2.0) } else { (room, beside_value) };
    let [name_y, state_y, value_y] = if layout.has_rows { [6.0, 21.0, 6.0] } else { [8.0, 25.0, 25.0] };
    let name = elide(&total.label, TextStyle::Small, name_px);
    let mut states = counts.clock.into_iter().flat_map(|clock| clock.state_of(total));
    let state = states.find(|state| width_px(state, TextStyle::Small) <= state_px).unwrap_or_default();
    drawing.add(
        Shape::new(format!("total/{}", total.id), corner(pane), tone)
            .rect(rect(0.0, 0.0, pane.width, pane.height), 5.0, class)
            .text(label(GAP, pane.height - name_y, name, "tone-text"))
            .text(label(GAP, pane.height - state_y, state, "tone-text")),
    );
    let latest = counts.changelog.iter().rposition(|change| change.total == total.id).filter(|_| counts.is_restored);
    let origin = latest.and_then(|index| layout.changelog.cell(index)).map(Bounds::center);
    let at = point(pane.right() - GAP - 2.0, pane.bottom() - value_y);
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
    let at = point(
        to.min(panes.x + room - half).max(panes.x + half),
        panes.bottom() + if layout.has_rows { 29.0 } else { 32.0 },
    );
    drawing.add(Shape::new("clock".into(), at, "").text(label(0.0, 0.0, words, "tone-warning loud").centred()));
    let idle = label(0.0, 0.0, idle?, "quiet").right_aligned();
    drawing.add(Shape::new("wall-clock".into(), point(panes.right(), at.y), "").text(idle));
    Some(())
}

fn add_change(drawing: &mut Drawing, layout: &Layout<'_>, index: usize) -> Option<()> {
    let (counts, cell) = (layout.counts, layout.changelog.cell(index).filter(|_| !layout.is_changelog_folded)?);
    let Change { offset, label: key, total, value, is_latest } = &counts.changelog[index];
    let pane = layout.pane(*total);
    drawing.add_record_button(counts.changelog_partition, *offset, &format!("{key} {value}"), cell);
    drawing.add_from(pane.map(Bounds::center), total_record("change", &counts.changelog[index], cell));
    let is_open = counts.totals.iter().any(|it| it.id == *total && it.value.is_some() && !it.is_closed);
    let (low, high) = (
        point(cell.center().x, layout.changelog.bounds.y),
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
