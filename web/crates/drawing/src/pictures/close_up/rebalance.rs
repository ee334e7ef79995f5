//! Draws a topic's partitions as lanes, wired to the members that read them. A chart underneath keeps the score.

use std::ops::Range;

use kafka_lab_model::ids::ConsumerIndex;
use kafka_lab_view::actions::Target;
use kafka_lab_view::close_up::{GroupLane, READ_SLOTS, Rebalance};
use kafka_lab_view::cluster::Health;
use kafka_lab_view::record_card::RecordLocation;

use super::drawing::{BAND, Drawing, MARGIN, PADDING, STATUS, Status, around};
use super::records::PlacedRecord;
use crate::kit::key_fill::class_at;
use crate::kit::machine::Icon;
use crate::kit::wire::Curve;
use crate::kit::wire::{self, Route};
use crate::kit::{machine, record};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

const GAP: f64 = 5.0;
/// Right of the members, for their heartbeats.
const RAIL: f64 = 22.0;
const HEARTBEAT_MS: i64 = 600;
/// The chart is this long until the step outlasts it.
const PERIOD_MS_MIN: i64 = 15_000;
/// However short a gap was, it can be seen.
const GAP_WIDTH_MIN: f64 = 5.0;

pub(super) fn draw(group: &Rebalance, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;
    let inner = width - 2.0 * MARGIN;
    let (slots, member_width) = (group.members.len().max(3) as f64, (inner * 0.3).max(118.0));
    let least = slots * (BAND + STATUS + GAP + 2.0 + drawing.foot(member_width));
    let vacancy = if drawing.has_slots { 31.0 } else { 0.0 };
    let height = (180.0 + spare.min(70.0)).max(least + vacancy).max(group.lanes.len() as f64 * 24.0 + BAND + 8.0);
    let topic = rect(MARGIN, BAND + 22.0, inner * 0.9 - member_width - RAIL, height);
    let slot = |index: usize| {
        let pitch = (height - vacancy + GAP) / slots;
        rect(width - MARGIN - RAIL - member_width, topic.y + index as f64 * pitch, member_width, pitch - GAP)
    };
    drawing.add_machine("topic", topic, ("cv-leading", Icon::Broker), ["partitions", ""]);
    let sender = rect(MARGIN, 3.0, (inner * 0.47).min(270.0), BAND);
    if let Some(body) = &group.producer {
        drawing.add_body(body, sender, Status::Beside, "");
        drawing.add(
            Curve::vertical(point(52.0, sender.bottom()), point(52.0, topic.y))
                .wire("wire/writer".into(), "cv-producer"),
        );
    }
    let next = slot(group.members.len());
    drawing.add_slot(Target::Group, point(next.x, next.y), next.width);
    let left = (width - MARGIN - 290.0).max(sender.right() + GAP);
    add_coordinator(&mut drawing, group, rect(left, 3.0, width - MARGIN - left, BAND), slot);
    let pitch = (height - BAND - 8.0) / group.lanes.len().max(1) as f64;
    let row = |index: usize| rect(topic.x, topic.y + BAND + 4.0 + index as f64 * pitch, topic.width, pitch);
    for (index, lane) in group.lanes.iter().enumerate() {
        add_lane(&mut drawing, lane, row(index), sender.center());
        add_wires(&mut drawing, group, lane, point(topic.right(), row(index).center().y), slot);
    }
    for (index, member) in group.members.iter().enumerate() {
        let area = slot(index);
        drawing.add_body(&member.body, area, Status::Below, "");
        let Some((partition, offset)) = member.latest else { continue };
        let Some(lane) = group.lanes.iter().position(|it| it.partition == partition) else { continue };
        let key = group.lanes[lane].records.iter().find(|(at, _)| *at == offset).map(|(_, key)| key.as_str());
        let is_marked = drawing.marks.iter().any(|(client, _)| *client == member.id.into());
        if is_marked || width_px(&member.body.status, TextStyle::Small) + 36.0 > area.width {
            continue;
        }
        let at = point(area.right() - 16.0, area.y + BAND + 11.5);
        let shape = record::small(
            Shape::new(format!("taken/{}/{partition}/{offset}", member.id), at, ""),
            around(9.0),
            key,
            false,
        );
        drawing.add_copy(Some(partition), offset, around(9.0).moved(at));
        drawing.add_from(Some(point(topic.right(), row(lane).center().y)), shape);
    }
    let chart = rect(MARGIN + 16.0, topic.bottom() + 22.0, inner - 74.0, 14.0 * group.lanes.len() as f64);
    add_chart(&mut drawing, group, chart);
    for (index, (value, name)) in group.figures().into_iter().enumerate() {
        let at = point(MARGIN + inner * (index as f64 + 0.5) / 3.0, chart.bottom() + 36.0);
        let is_zero = value == "0" || value.starts_with("0 ") || value.starts_with("0.0");
        let value = label(0.0, 0.0, value, if is_zero { "tone-good loud" } else { "tone-danger loud" });
        let shape = Shape::new(format!("figure/{name}"), at, "").text(value.styled(TextStyle::Large).centred());
        drawing.add(shape.text(label(0.0, 17.0, name.into(), "quiet").centred()));
    }
    Drawing { focus: Some(topic), height: chart.bottom() + 58.0, ..drawing }
}

/// Each member's wire runs up the right edge. Its heartbeats are replayed on it in slow motion.
fn add_coordinator(drawing: &mut Drawing, group: &Rebalance, area: Bounds, slot: impl Fn(usize) -> Bounds) {
    let (class, state) =
        if group.is_rebalancing { ("cv-lagging", "rebalancing") } else { ("cv-server", group.state.as_str()) };
    let is_narrow = area.width < 230.0;
    drawing.add_machine("coordinator", area, (class, Icon::Group), ["coordinator", if is_narrow { "" } else { state }]);
    let top = point(area.right() - 8.0, area.bottom());
    let note = label(-10.0, 12.5, if is_narrow { state } else { "heartbeats" }.into(), "quiet").right_aligned();
    drawing.add(Shape::new("heartbeats".into(), top, "").text(note));
    for (index, member) in group.members.iter().enumerate().rev() {
        let start = point(slot(index).right(), slot(index).y + BAND / 2.0);
        let route = Route::new(start, &[point(top.x, start.y)], top, 10.0);
        drawing.add(wire::line(
            format!("session/{}", member.id),
            &route,
            if member.is_silent { "wire cut" } else { "wire control" },
        ));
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

/// The position stays where it is, and the log moves past it.
fn add_lane(drawing: &mut Drawing, lane: &GroupLane, row: Bounds, producer: Point) {
    let (index, pitch) = (lane.partition.index, (row.width / 14.0).min(row.height).max(12.0));
    let (bar, half) = (row.x + 22.0 + READ_SLOTS as f64 * pitch, (row.height / 2.0 - 3.0).min(13.0));
    drawing.add_track(
        &index.to_string(),
        rect(row.x + 25.0, row.center().y - half + 2.0, row.width - 38.0, 2.0 * half - 4.0),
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
        let origin = Some(producer).filter(|_| offset + 1 == lane.waiting.end);
        drawing.add_from(origin, record::small(shape, cell, Some(key), false));
        placed.push(PlacedRecord::new(RecordLocation::new(lane.partition, None, *offset), cell.moved(at)));
    }
    drawing.add_log_button(&format!("records of {}", lane.partition), placed);
    let more = Some(lane.waiting.end - shown_to).filter(|more| *more > 0).map(|more| format!("+{more}"));
    let tone = if lane.reader.is_some() { "tone-good" } else { "tone-danger" };
    drawing.add(
        Shape::new(format!("lane/{index}"), point(row.x, row.center().y), tone)
            .text(label(PADDING, 4.0, index.to_string(), "quiet"))
            .text(label(row.width - 9.0, 4.0, more.unwrap_or_default(), "cv-danger").right_aligned())
            .rect(rect(bar - row.x - 1.5, -half - 2.0, 3.0, 2.0 * half + 4.0), 0.0, "tone-fill"),
    );
}

fn add_wires(drawing: &mut Drawing, group: &Rebalance, lane: &GroupLane, from: Point, slot: impl Fn(usize) -> Bounds) {
    let index = lane.partition.index;
    for (place, member) in group.members.iter().enumerate() {
        let class = match lane.reader == Some(member.id) {
            true if member.body.health == Health::Up => "cv-consumer",
            false if !lane.claimants.contains(&member.id) => continue,
            _ => "wire cut",
        };
        let to = point(slot(place).x, slot(place).center().y);
        drawing.add(Curve::horizontal(from, to).wire(format!("wire/{index}/{}", member.id), class));
    }
    if lane.reader.is_none() && lane.claimants.is_empty() {
        let end = Shape::new(format!("loose/{index}"), point(from.x + 22.0, from.y), "tone-danger");
        drawing.add(end.path("M-22 0H-5", "tone-line").rect(around(5.0), 5.0, "tone-line"));
    }
}

fn add_chart(drawing: &mut Drawing, group: &Rebalance, area: Bounds) {
    let length_ms = (group.period.end - group.period.start).max(PERIOD_MS_MIN) as f64;
    let x = |ms: i64| (ms - group.period.start) as f64 / length_ms * area.width;
    let mut chart = Shape::new("chart".into(), point(area.x, area.y), "tone-danger");
    for (row, lane) in group.lanes.iter().enumerate() {
        let y = 14.0 * row as f64;
        let bar = |period: &Range<i64>| rect(x(period.start), y + 1.0, x(period.end) - x(period.start), 12.0);
        chart = chart.rect(rect(0.0, y + 1.0, area.width, 12.0), 3.0, "cv-track");
        for (id, period) in &lane.spans {
            chart = chart.rect(bar(period), 0.0, fill(*id));
            let busy = group.members.iter().filter(|it| it.id == *id).flat_map(|it| &it.busy);
            let busy = busy.map(|it| it.start.max(period.start)..it.end.min(period.end)).filter(|it| !it.is_empty());
            chart = busy.fold(chart, |chart, it| chart.rect(bar(&it), 0.0, "lane-busy"));
            let later = lane.spans.iter().map(|(_, other)| x(other.start) - x(period.start)).filter(|px| *px > 0.0);
            let (room, name) = (later.fold(bar(period).width, f64::min) - 9.0, drawing.cast.name(&id.to_string()));
            let name =
                [&name, machine::short_name(&name)].into_iter().find(|it| width_px(it, TextStyle::Small) <= room);
            chart = chart.text(label(x(period.start) + 7.0, y + 11.0, name.unwrap_or_default().into(), "cell-key"));
        }
        for gap in lane.gaps.iter().map(bar) {
            chart = chart.rect(Bounds { width: gap.width.max(GAP_WIDTH_MIN), ..gap }, 0.0, "tone-fill");
        }
        chart = chart
            .text(label(-6.0, y + 11.0, lane.partition.index.to_string(), "quiet").right_aligned())
            .text(label(area.width + 58.0, y + 11.0, lane.unread().unwrap_or_default(), "cv-danger").right_aligned());
    }
    let title = group.changes.is_empty().then(|| (group.period.start, "who was reading, over time".to_owned()));
    // Each change begins a new count.
    let round = |at: &i64| {
        let change = group.changes.iter().map(|(at, _)| *at).rfind(|change| change <= at).unwrap_or(0);
        (*at, format!("round {}", group.rounds.iter().filter(|other| (change..=*at).contains(other)).count()))
    };
    let rounds = group.rounds.iter().map(round).collect();
    for (marks, baseline) in
        [(group.changes.iter().cloned().chain(title).collect::<Vec<_>>(), -6.0), (rounds, area.height + 13.0)]
    {
        let mut free = f64::MIN;
        for (at, text) in marks {
            let text = drawing.cast.label(text);
            let width = width_px(&text, TextStyle::Small);
            let left = (x(at) - width / 2.0).max(0.0);
            chart = chart.path(Path::at(x(at), -2.0).vertical_to(area.height + 2.0), "now-line");
            if left > free {
                (chart, free) = (chart.text(label(left, baseline, text, "quiet")), left + width + 3.0);
            }
        }
    }
    drawing.add(chart);
}
