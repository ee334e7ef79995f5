//! Draws a topic's partitions as lanes, wired to the members that read them. A chart underneath keeps the score.

use std::ops::Range;

use kafka_lab_model::ids::ConsumerIndex;
use kafka_lab_picture::close_up::{GroupLane, READ_SLOTS, Rebalance};
use kafka_lab_picture::cluster::{Health, KeyColours};
use kafka_lab_picture::record_card::RecordLocation;
use kafka_lab_play::actions::Target;
use kafka_lab_play::toy::Site;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, STATUS, Status, around, owner};
use super::records::PlacedRecord;
use super::seats::SEAT_GAP;
use super::tight::{Tightness, share, stretch};
use super::ways::{self, Client};
use crate::kit::key_fill::class_at;
use crate::kit::machine;
use crate::kit::machine::{Band, CHIP_HEIGHT, Icon, Machine};
use crate::kit::record::Record;
use crate::kit::wire::{Curve, Fault, Route};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

const GAP: f64 = 5.0;
/// From the topic's edge to the lane in which records come down, and the room that they need between two rows.
const SPINE: f64 = 23.0;
const LANE: f64 = 10.0;
/// Right of the members, for their heartbeats.
const RAIL: f64 = 22.0;
const HEARTBEAT_MS: i64 = 600;
/// The chart is this long until the step outlasts it.
const PERIOD_MS_MIN: i64 = 15_000;
/// However short a gap was, it can be seen.
const GAP_WIDTH_MIN: f64 = 5.0;
/// The height of the figures with their names under them.
const FIGURES: f64 = 40.0;
/// In their place, a toy only has room for the descenders of the chart's labels.
const NO_FIGURES: f64 = 4.0;
const SECOND_ROUND: &str = "for round 2";

struct Layout {
    sender: Bounds,
    coordinator: Bounds,
    topic: Bounds,
    /// The height of the topic's band, and of a member's.
    band: f64,
    /// The first member's, and from there to the next.
    member: Bounds,
    member_pitch: f64,
    /// For the button that starts another member.
    vacancy: Bounds,
    chart: Option<Bounds>,
    /// One line, or two if it is high enough. A toy has figures of its own.
    figures: Bounds,
    is_tight: bool,
}

impl Layout {
    fn full(group: &Rebalance, drawing: &Drawing, spare: f64) -> Self {
        let (width, inner) = (drawing.width, drawing.width - 2.0 * MARGIN);
        let (slots, member_width) = (group.members.len().max(3) as f64, (inner * 0.3).max(118.0));
        let least = slots * (BAND + STATUS + GAP + 2.0 + drawing.foot(member_width));
        let vacancy = if drawing.is_lesson { 31.0 } else { 0.0 };
        let height = (180.0 + spare.min(70.0)).max(least + vacancy).max(group.lanes.len() as f64 * 24.0 + BAND + 8.0);
        let topic = rect(MARGIN, BAND + 22.0, inner * 0.9 - member_width - RAIL, height);
        let member_pitch = (height - vacancy + GAP) / slots;
        let member = rect(width - MARGIN - RAIL - member_width, topic.y, member_width, member_pitch - GAP);
        let sender = rect(MARGIN, 3.0, if drawing.is_flowing() { 160.0 } else { (inner * 0.47).min(270.0) }, BAND);
        let has_seat = drawing.seat_height(Site::Writer, inner) > 0.0;
        let left = if has_seat { member.x - 40.0 } else { (width - MARGIN - 290.0).max(sender.right() + GAP) };
        let seats = drawing.seat_height(Site::Readers, inner);
        let chart = rect(MARGIN + 16.0, topic.bottom() + seats + 22.0, inner - 74.0, 14.0 * group.lanes.len() as f64);
        Layout {
            sender,
            coordinator: rect(left, 3.0, width - MARGIN - left, BAND),
            topic,
            band: BAND,
            member,
            member_pitch,
            vacancy: member.moved(point(0.0, group.members.len() as f64 * member_pitch)),
            chart: Some(chart),
            figures: rect(
                MARGIN,
                chart.bottom() + 18.0,
                inner,
                if drawing.is_flowing() { NO_FIGURES } else { FIGURES },
            ),
            is_tight: false,
        }
    }

    /// The members are small cards, and the lanes are thin. The chart is the last thing to go.
    fn tight(group: &Rebalance, drawing: &Drawing) -> Self {
        const EDGE: f64 = 5.0;
        let (inner, lanes) = (drawing.width - 2.0 * EDGE, group.lanes.len() as f64);
        let (slots, has_chart) = (group.members.len().max(3) as f64, drawing.tightness < Tightness::Least);
        let topic_min = (slots * 42.0 - 4.0).max(26.0 + lanes * 16.0);
        let rows = if has_chart { lanes } else { 0.0 };
        let around_chart = if has_chart { 33.0 } else { 6.0 };
        let seats = drawing.seat_height(Site::Readers, inner);
        let spare = drawing.room - (43.0 + topic_min + seats + rows * 13.0 + around_chart + 18.0);
        let figures = match () {
            () if drawing.is_flowing() => NO_FIGURES,
            () if spare >= 50.0 => FIGURES,
            () => 18.0,
        };
        let [top, height, chart_height, air] = stretch(
            spare - (figures - 18.0),
            [(43.0, 52.0), (topic_min, topic_min + 70.0), (rows * 13.0, rows * 15.0), (0.0, 8.0)],
        );
        let (member_width, member_pitch) = ((inner * 0.28).clamp(110.0, 170.0), (height + 4.0) / slots);
        let member = rect(EDGE + inner - 14.0 - member_width, top, member_width, (member_pitch - 4.0).min(52.0));
        let topic = rect(EDGE, top, member.x - EDGE - (inner * 0.13).max(50.0), height);
        let sender = rect(EDGE, 4.0, (topic.width / 2.0).clamp(98.0, 170.0), CHIP_HEIGHT);
        let chart = rect(EDGE + 16.0, topic.bottom() + seats + 19.0 + air, inner - 64.0, chart_height);
        let vacancy_width = (member.x - sender.right() - 2.0 * GAP).min(130.0);
        Layout {
            sender,
            coordinator: rect(member.x, 2.0, EDGE + inner - member.x, 34.0),
            topic,
            band: if member.height < 44.0 { 20.0 } else { 24.0 },
            member,
            member_pitch,
            vacancy: rect(member.x - GAP - vacancy_width, 6.0, vacancy_width, 0.0),
            chart: has_chart.then_some(chart),
            figures: rect(EDGE, topic.bottom() + seats + air + chart_height + around_chart, inner, figures),
            is_tight: true,
        }
    }

    fn member(&self, index: usize) -> Bounds {
        self.member.moved(point(0.0, index as f64 * self.member_pitch))
    }

    fn lane(&self, index: usize, count: usize) -> Bounds {
        let padding = if self.is_tight { 3.0 } else { 4.0 };
        let pitch = (self.topic.height - self.band - 2.0 * padding) / count as f64;
        Bounds { y: self.topic.y + self.band + padding + index as f64 * pitch, height: pitch, ..self.topic }
    }
}

pub(super) fn draw(group: &Rebalance, mut drawing: Drawing, spare: f64) -> Drawing {
    // A narrow toy needs the room beside its producer for a control.
    let is_tight = drawing.tightness > Tightness::Bare || drawing.is_flowing() && drawing.width < 600.0;
    let layout = if is_tight { Layout::tight(group, &drawing) } else { Layout::full(group, &drawing, spare) };
    let Layout { sender, topic, vacancy, .. } = layout;
    if is_tight {
        drawing.add_slim("topic", (topic, layout.band), "cv-leading", ["partitions", ""]);
    } else {
        drawing.add_machine("topic", topic, Machine::LEADER.look(), ["partitions", ""]);
    }
    drawing.stand_for("topic", drawing.host());
    let wire = Curve::vertical(point(52.0, sender.bottom()), point(52.0, topic.y));
    if let Some(body) = &group.producer {
        let is_folded = is_tight && drawing.is_idle(body);
        if is_tight {
            drawing.add_chip(body, sender, is_folded);
        } else {
            drawing.add_body(body, sender, Status::Beside, "");
        }
        if !is_folded {
            drawing.add_curve("wire/writer", wire, "cv-producer", (owner(body), drawing.host()));
        }
    }
    drawing.add_slot(Target::Group, point(vacancy.x, vacancy.y), vacancy.width);
    add_coordinator(&mut drawing, group, &layout);
    let mut all = Vec::new();
    for (index, lane) in group.lanes.iter().enumerate() {
        let row = layout.lane(index, group.lanes.len());
        let (placed, slot) = add_lane(&mut drawing, lane, row, sender.center());
        let way_in = ways::lane(point(topic.x + SPINE, topic.y + layout.band), row.y, slot);
        drawing.add_way(Client::AnyProducer, Some(lane.partition), wire.route(), Some(way_in));
        // A thin lane is too low for a button of its own.
        if row.height < 24.0 {
            all.extend(placed);
        } else {
            drawing.add_log_button(&format!("records of {}", lane.partition), placed);
        }
        add_wires(&mut drawing, group, lane, point(topic.right(), row.center().y), &layout);
    }
    drawing.add_log_button("records of the partitions", all);
    for index in 0..group.members.len() {
        add_member(&mut drawing, group, index, &layout);
    }
    if let Some(chart) = layout.chart {
        add_chart(&mut drawing, group, chart);
    }
    if !drawing.is_flowing() {
        add_figures(&mut drawing, group, layout.figures);
    }
    add_seats(&mut drawing, group, &layout);
    Drawing { focus: Some(topic), height: layout.figures.bottom(), ..drawing }
}

/// A toy's controls are beside the producer, and under the members.
fn add_seats(drawing: &mut Drawing, group: &Rebalance, layout: &Layout) {
    let topic = layout.topic;
    drawing.add_seats_beside(Site::Writer, layout.sender, layout.coordinator.x - 2.0);
    let last = layout.member(group.members.len().saturating_sub(1));
    let line = rect(topic.x, topic.bottom() + SEAT_GAP, drawing.width - 2.0 * topic.x, 0.0);
    drawing.add_seats(Site::Readers, line, last);
}

/// With the record that it took last, if that fits beside its status.
fn add_member(drawing: &mut Drawing, group: &Rebalance, index: usize, layout: &Layout) {
    let (member, area) = (&group.members[index], layout.member(index));
    if layout.is_tight {
        drawing.add_small_card(&member.body, area, layout.band);
    } else {
        drawing.add_body(&member.body, area, Status::Below, "");
    }
    let Some((partition, offset)) = member.latest else { return };
    let Some(lane) = group.lanes.iter().position(|it| it.partition == partition) else { return };
    let key = group.lanes[lane].records.iter().find(|(at, _)| *at == offset).map(|(_, key)| key.as_str());
    let is_marked = drawing.marks.iter().any(|(client, _)| *client == member.id.into());
    if is_marked || width_px(&member.body.status, TextStyle::Small) + 36.0 > area.width {
        return;
    }
    let (radius, below) = if layout.is_tight { (7.0, 9.0) } else { (9.0, 11.5) };
    let at = point(area.right() - radius - 7.0, area.y + layout.band + below);
    let shape = Shape::new(format!("taken/{}/{partition}/{offset}", member.id), at, "");
    drawing.add_copy(Some(partition), offset, around(radius).moved(at));
    let origin = point(layout.topic.right(), layout.lane(lane, group.lanes.len()).center().y);
    drawing.add_from(Some(origin), Record::small(KeyColours::USUAL, key).draw(shape, around(radius)));
}

fn add_figures(drawing: &mut Drawing, group: &Rebalance, area: Bounds) {
    let mut figures = group.figures().to_vec();
    // One line only has room for it in a wide picture.
    let has_room = area.height >= FIGURES || area.width >= 480.0;
    figures.extend(group.second_round().filter(|_| has_room).map(|time| (time, SECOND_ROUND)));
    let count = figures.len() as f64;
    let value_width = |value: &str| width_px(value, TextStyle::Bold) + 3.0;
    let widths = figures.iter().map(|(value, name)| value_width(value) + width_px(name, TextStyle::Small));
    let places = share(area, &Vec::from_iter(widths));
    for (index, (value, name)) in figures.into_iter().enumerate() {
        let is_zero = value == "0" || value.starts_with("0 ") || value.starts_with("0.0");
        // On one line, the value ends where the name starts.
        let joint = places[index].center().x + (value_width(&value) - width_px(name, TextStyle::Small)) / 2.0;
        let tone = match () {
            () if name == SECOND_ROUND => "tone-transaction loud",
            () if is_zero => "tone-good loud",
            () => "tone-warning loud",
        };
        let (key, value) = (format!("figure/{name}"), label(0.0, 0.0, value, tone));
        drawing.add(if area.height < FIGURES {
            Shape::new(key, point(joint - 3.0, area.y + 13.0), "")
                .text(value.styled(TextStyle::Bold).right_aligned())
                .text(label(3.0, 0.0, name.into(), "quiet"))
        } else {
            Shape::new(key, point(area.x + area.width * (index as f64 + 0.5) / count, area.y + 18.0), "")
                .text(value.styled(TextStyle::Large).centred())
                .text(label(0.0, 17.0, name.into(), "quiet").centred())
        });
    }
}

/// Each member's wire runs up the right edge. Its heartbeats are replayed on it in slow motion.
fn add_coordinator(drawing: &mut Drawing, group: &Rebalance, layout: &Layout) {
    let (area, is_narrow) = (layout.coordinator, layout.coordinator.width < 230.0);
    let (class, state) =
        if group.is_rebalancing { ("cv-lagging", "rebalancing") } else { ("cv-server", group.state.as_str()) };
    let top = point(area.right() - if layout.is_tight { 6.0 } else { 8.0 }, area.bottom());
    if layout.is_tight {
        let chassis = machine::chassis("coordinator".into(), area, Band::Top(area.height), class);
        drawing.add(machine::row_nameplate(chassis, "coordinator", &[state.to_owned()], (area.width, area.height)));
    } else {
        let note = if is_narrow { "" } else { state };
        drawing.add_machine("coordinator", area, (class, Icon::Group), ["coordinator", note]);
        let note = label(
            -10.0,
            12.5,
            if is_narrow {
                state
            } else if drawing.is_flowing() {
                ""
            } else {
                "heartbeats"
            }
            .into(),
            "quiet",
        )
        .right_aligned();
        drawing.add(Shape::new("heartbeats".into(), top, "").text(note));
    }
    let broker = drawing.wiring.group_coordinator;
    drawing.stand_for("coordinator", broker);
    for (index, member) in group.members.iter().enumerate().rev() {
        let start = point(layout.member.right(), layout.member(index).y + layout.band / 2.0);
        let route = Route::new(start, &[point(top.x, start.y)], top, 10.0);
        let class = if member.is_silent { Fault::Cut.class() } else { "wire control" };
        drawing.add_route(&format!("session/{}", member.id), &route, class, (Some(member.id.into()), broker));
        if let Some(at) = member.heard_at.filter(|at| group.period.end - at < HEARTBEAT_MS) {
            let place = route.at((group.period.end - at) as f64 / HEARTBEAT_MS as f64);
            drawing.add(
                Shape::new(format!("heartbeat/{}/{at}", member.id), place, "tone-good")
                    .rect(around(4.5), 4.5, "tone-fill")
                    .fixed(),
            );
        }
    }
}

fn fill(member: ConsumerIndex) -> &'static str {
    class_at(Some(usize::from(member.0).saturating_sub(1)))
}

/// The position stays where it is, and the log moves past it. Also returns where the next record lands.
fn add_lane(drawing: &mut Drawing, lane: &GroupLane, row: Bounds, producer: Point) -> (Vec<PlacedRecord>, Point) {
    let lane_px = if drawing.is_flowing() { LANE } else { 0.0 };
    let (index, pitch) = (lane.partition.index, (row.width / 14.0).min(row.height).max(12.0));
    let half = ((row.height - lane_px.max(6.0)) / 2.0).clamp(row.height.min(16.0) / 2.0 - 2.0, 13.0);
    let bar = row.x + 22.0 + lane_px + READ_SLOTS as f64 * pitch;
    // The tracks of thin lanes stay apart.
    let track = (2.0 * half - 4.0).min(row.height - 10.0);
    drawing.add_track(
        &index.to_string(),
        rect(row.x + 25.0 + lane_px, row.center().y - track / 2.0, row.width - 38.0 - lane_px, track),
    );
    let shown_to = lane.waiting.start + ((row.right() - bar - 32.0) / pitch) as i64;
    let (cell, mut placed) = (rect(1.5, -half, pitch - 3.0, 2.0 * half), Vec::new());
    for (offset, key) in lane.records.iter().filter(|(offset, _)| *offset < shown_to) {
        let at = point(bar + (offset - lane.waiting.start) as f64 * pitch, row.center().y);
        let shape = Shape::new(
            format!("order/{index}/{offset}"),
            at,
            if *offset < lane.waiting.start { "is-read" } else { "" },
        );
        let origin = (offset + 1 == lane.waiting.end).then_some(producer);
        drawing.add_from(origin, Record::small(KeyColours::USUAL, Some(key)).draw(shape, cell));
        placed.push(PlacedRecord::new(RecordLocation::new(lane.partition, None, *offset), cell.moved(at)));
    }
    let more = Some(lane.waiting.end - shown_to).filter(|more| *more > 0).map(|more| format!("+{more}"));
    let tone = if lane.reader.is_some() { "tone-good" } else { "tone-danger" };
    drawing.add(
        Shape::new(format!("lane/{index}"), point(row.x, row.center().y), tone)
            .text(label(PADDING, 4.0, index.to_string(), "quiet"))
            .text(label(row.width - 9.0, 4.0, more.unwrap_or_default(), "cv-danger").right_aligned())
            .rect(rect(bar - row.x - 1.5, -half - 2.0, 3.0, 2.0 * half + 4.0), 0.0, "tone-fill"),
    );
    let slot = (lane.waiting.end.min(shown_to) - lane.waiting.start) as f64 + 0.5;
    (placed, point(bar + slot * pitch, row.center().y))
}

fn add_wires(drawing: &mut Drawing, group: &Rebalance, lane: &GroupLane, from: Point, layout: &Layout) {
    let index = lane.partition.index;
    for (place, member) in group.members.iter().enumerate() {
        let to = point(layout.member.x, layout.member(place).center().y);
        let curve = Curve::horizontal(from, to);
        let class = match lane.reader == Some(member.id) {
            true if member.body.health == Health::Up => "cv-consumer",
            false if !lane.claimants.contains(&member.id) => continue,
            _ => Fault::Cut.class(),
        };
        drawing.add_way(Client::Node(member.id.into()), Some(lane.partition), curve.route(), None);
        let ends = (Some(member.id.into()), drawing.wiring.host(lane.partition));
        drawing.add_curve(&format!("wire/{index}/{}", member.id), curve, class, ends);
    }
    if lane.reader.is_none() && lane.claimants.is_empty() {
        let end = Shape::new(format!("loose/{index}"), point(from.x + 22.0, from.y), "tone-danger");
        drawing.add(end.path("M-22 0H-5", "tone-line").rect(around(5.0), 5.0, "tone-line"));
    }
}

fn add_chart(drawing: &mut Drawing, group: &Rebalance, area: Bounds) {
    let length_ms = (group.period.end - group.period.start).max(PERIOD_MS_MIN) as f64;
    let x = |ms: i64| (ms - group.period.start) as f64 / length_ms * area.width;
    let (pitch, right) = (area.height / group.lanes.len() as f64, drawing.width - MARGIN - area.x);
    // In a tight box, the lines lie so close together that they would strike out the names.
    let lines = group.changes.iter().map(|(at, _)| *at).chain(group.rounds.iter().copied());
    let lines: Vec<i64> = lines.filter(|_| drawing.tightness > Tightness::Bare).collect();
    let mut chart = Shape::new("chart".into(), point(area.x, area.y), "tone-danger");
    for (row, lane) in group.lanes.iter().enumerate() {
        let y = pitch * (row as f64 + 0.5) - 7.0;
        let bar = |period: &Range<i64>| rect(x(period.start), y + 1.0, x(period.end) - x(period.start), 12.0);
        chart = chart.rect(rect(0.0, y + 1.0, area.width, 12.0), 3.0, "cv-track");
        for (index, (id, period)) in lane.spans.iter().enumerate() {
            chart = chart.rect(bar(period), 0.0, fill(*id));
            let busy = group.members.iter().filter(|it| it.id == *id).flat_map(|it| &it.busy);
            let busy = busy.map(|it| it.start.max(period.start)..it.end.min(period.end)).filter(|it| !it.is_empty());
            chart = busy.fold(chart, |chart, it| chart.rect(bar(&it), 0.0, "lane-busy"));
            // Of two spans that start together, the later one is on top and gets the name.
            let others =
                lane.spans.iter().enumerate().filter(|(other, it)| (it.1.start, *other) > (period.start, index));
            let later = others.map(|(_, (_, other))| x(other.start) - x(period.start));
            let later = later.chain(lines.iter().map(|at| x(*at) - x(period.start)).filter(|px| *px > 16.0));
            let (room, name) = (later.fold(bar(period).width, f64::min) - 9.0, drawing.cast.name(&id.to_string()));
            let name =
                [&name, machine::short_name(&name)].into_iter().find(|it| width_px(it, TextStyle::Small) <= room);
            chart = chart.text(label(x(period.start) + 7.0, y + 11.0, name.unwrap_or_default().into(), "cell-key"));
        }
        for gap in &lane.gaps {
            let (area, is_second) = (bar(gap), lane.second_rounds.contains(gap));
            let fill = if is_second { "tone-transaction tone-fill" } else { "tone-fill" };
            chart = chart.rect(Bounds { width: area.width.max(GAP_WIDTH_MIN), ..area }, 0.0, fill);
            let fits = |text: &&str| is_second && width_px(text, TextStyle::Small) + 6.0 <= area.width;
            let words = ["waits for round 2", SECOND_ROUND].into_iter().find(fits).unwrap_or_default();
            chart = chart.text(label(area.center().x, y + 11.0, words.into(), "tag-text").centred());
        }
        chart = chart
            .text(label(-6.0, y + 11.0, lane.partition.index.to_string(), "quiet").right_aligned())
            .text(label(right, y + 11.0, lane.unread().unwrap_or_default(), "cv-warning").right_aligned());
    }
    let title = group.changes.is_empty().then(|| (group.period.start, "who was reading, over time".to_owned()));
    // Each change begins a new count.
    let round = |at: &i64| {
        let change = group.changes.iter().map(|(at, _)| *at).rfind(|change| change <= at).unwrap_or(0);
        let count = group.rounds.iter().filter(|other| (change..=*at).contains(other)).count();
        let mut waits = group.lanes.iter().flat_map(|lane| &lane.second_rounds);
        let is_second = waits.any(|wait| wait.start < *at && *at <= wait.end);
        (*at, format!("round {}", if is_second { count.max(2) } else { count }))
    };
    let rounds = group.rounds.iter().map(round).collect();
    for (marks, baseline) in
        [(group.changes.iter().cloned().chain(title).collect::<Vec<_>>(), -6.0), (rounds, area.height + 13.0)]
    {
        let mut free = f64::MIN;
        for (at, text) in marks {
            let text = drawing.cast.label(text);
            let width = width_px(&text, TextStyle::Small);
            let left = (x(at) - width / 2.0).min(right - width).max(0.0);
            chart = chart.path(Path::at(x(at), -2.0).vertical_to(area.height + 2.0), "now-line");
            if left > free {
                (chart, free) = (chart.text(label(left, baseline, text, "quiet")), left + width + 3.0);
            }
        }
    }
    drawing.add(chart);
}
