//! Draws a topic's partitions as lanes, wired to the members that read them. A chart underneath keeps the score.

use std::ops::Range;

use kafka_lab_model::ids::ConsumerIndex;
use kafka_lab_view::close_up::{GroupLane, READ_SLOTS, Rebalance};
use kafka_lab_view::cluster::Health;

use super::drawing::{Curve, Drawing, MARGIN, PADDING, Status, around, line};
use crate::kit::body::outline;
use crate::kit::key_fill::{class_at, swatch};
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

const GAP: f64 = 5.0;
/// The chart is this long until the step outlasts it.
const PERIOD_MS_MIN: i64 = 15_000;
/// However short a gap was, it can be seen.
const GAP_WIDTH_MIN: f64 = 5.0;

pub(super) fn draw(group: &Rebalance, width: f64, spare: f64) -> Drawing {
    let (mut drawing, inner) = (Drawing::new(width), width - 2.0 * MARGIN);
    let (slots, member_width) = (group.members.len().max(3) as f64, (inner * 0.3).max(126.0));
    let height = (180.0 + spare.min(90.0)).max(slots * 60.0).max(group.lanes.len() as f64 * 20.0 + 22.0);
    let topic = rect(MARGIN, 48.0, inner * 0.87 - member_width, height);
    let slot = |index: usize| {
        let pitch = (height + GAP) / slots;
        rect(width - MARGIN - member_width, topic.y + index as f64 * pitch, member_width, pitch - GAP)
    };
    let sender = rect(MARGIN, 3.0, topic.width.min(230.0), 40.0);
    group.producer.iter().for_each(|body| drawing.add_body(body, sender, Status::Beside, 0.0));
    let vacancy =
        if group.members.len() < 3 { slot(group.members.len()) } else { Bounds { y: 2.0, height: 44.0, ..slot(0) } };
    drawing.add_anchor("vacancy".into(), vacancy);
    let state =
        if group.is_rebalancing { ("rebalancing".into(), "cv-warning") } else { (group.state.clone(), "quiet") };
    let title = if topic.width < 220.0 { "" } else { "partitions" };
    drawing.add(
        outline("topic".into(), topic, "cv-server", None)
            .text(label(PADDING, 16.0, title.into(), "").styled(TextStyle::Bold))
            .text(label(topic.width - PADDING, 16.0, state.0, state.1).right_aligned()),
    );
    let pitch = (height - 24.0) / group.lanes.len().max(1) as f64;
    let row = |index: usize| rect(topic.x, topic.y + 21.0 + index as f64 * pitch, topic.width, pitch);
    for (index, lane) in group.lanes.iter().enumerate() {
        add_lane(&mut drawing, lane, row(index), sender.center());
        add_wires(&mut drawing, group, lane, point(topic.right(), row(index).center().y), slot);
    }
    for (index, member) in group.members.iter().enumerate() {
        let area = slot(index);
        drawing.add_body(&member.body, area, Status::Bottom, 0.0);
        let tab = Shape::new(format!("colour/{}", member.id), point(area.x, area.center().y), "");
        drawing.add(tab.rect(rect(-4.0, -9.0, 8.0, 18.0), 2.0, fill(member.id)));
        let Some((partition, offset)) = member.latest else { continue };
        let Some(lane) = group.lanes.iter().position(|it| it.partition == partition) else { continue };
        let key = group.lanes[lane].records.iter().find(|(at, _)| *at == offset).map(|(_, key)| key.as_str());
        let at = point(area.x + PADDING + width_px(&member.body.name, TextStyle::Bold) + 12.0, area.y + 14.0);
        let shape =
            Shape::new(format!("taken/{}/{partition}/{offset}", member.id), at, "").rect(around(7.0), 2.0, swatch(key));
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
    Drawing { height: chart.bottom() + 58.0, ..drawing }
}

fn fill(member: ConsumerIndex) -> &'static str {
    class_at(Some(usize::from(member.0).saturating_sub(1)))
}

/// The position stays where it is, and the log moves past it.
fn add_lane(drawing: &mut Drawing, lane: &GroupLane, row: Bounds, producer: Point) {
    let (index, pitch) = (lane.partition.index, (row.width / 14.0).min(row.height).max(12.0));
    let (bar, half) = (row.x + 22.0 + READ_SLOTS as f64 * pitch, (row.height / 2.0 - 3.0).min(13.0));
    let shown_to = lane.waiting.start + ((row.right() - bar - 32.0) / pitch) as i64;
    for (offset, key) in lane.records.iter().filter(|(offset, _)| *offset < shown_to) {
        let at = point(bar + (offset - lane.waiting.start) as f64 * pitch, row.center().y);
        let shape = Shape::new(
            format!("order/{index}/{offset}"),
            at,
            if *offset < lane.waiting.start { "is-read" } else { "" },
        );
        let origin = Some(producer).filter(|_| offset + 1 == lane.waiting.end);
        drawing.add_from(origin, shape.rect(rect(1.5, -half, pitch - 3.0, 2.0 * half), 2.0, swatch(Some(key))));
    }
    let more = Some(lane.waiting.end - shown_to).filter(|more| *more > 0).map(|more| format!("+{more}"));
    let tone = if lane.reader.is_some() { "tone-good" } else { "tone-danger" };
    drawing.add(
        Shape::new(format!("lane/{index}"), point(row.x, row.center().y), tone)
            .text(label(PADDING, 4.0, index.to_string(), "quiet"))
            .text(label(row.width - 3.0, 4.0, more.unwrap_or_default(), "cv-danger").right_aligned())
            .rect(rect(bar - row.x - 1.5, -half - 2.0, 3.0, 2.0 * half + 4.0), 0.0, "tone-fill"),
    );
}

fn add_wires(drawing: &mut Drawing, group: &Rebalance, lane: &GroupLane, from: Point, slot: impl Fn(usize) -> Bounds) {
    let index = lane.partition.index;
    for (place, member) in group.members.iter().enumerate() {
        let (tone, class) = match lane.reader == Some(member.id) {
            true if member.body.health == Health::Up => ("tone-good", "tone-line"),
            false if !lane.claimants.contains(&member.id) => continue,
            _ => ("tone-danger", "tone-line verdict-path"),
        };
        let to = point(slot(place).x, slot(place).center().y);
        let middle = (from.x + to.x) / 2.0;
        let path = Curve([from, point(middle, from.y), point(middle, to.y), to]).path();
        drawing.add(Shape::new(format!("wire/{index}/{}", member.id), Point::default(), tone).path(path, class));
    }
    if lane.reader.is_none() && lane.claimants.is_empty() {
        let end = Shape::new(format!("loose/{index}"), point(from.x + 22.0, from.y), "tone-danger");
        drawing.add(end.path(line(point(-22.0, 0.0), point(-5.0, 0.0)), "tone-line").rect(
            around(5.0),
            5.0,
            "tone-line",
        ));
    }
}

fn add_chart(drawing: &mut Drawing, group: &Rebalance, area: Bounds) {
    let length_ms = (group.period.end - group.period.start).max(PERIOD_MS_MIN) as f64;
    let x = |ms: i64| (ms - group.period.start) as f64 / length_ms * area.width;
    let mut chart = Shape::new("chart".into(), point(area.x, area.y), "tone-danger");
    for (row, lane) in group.lanes.iter().enumerate() {
        let y = 14.0 * row as f64;
        let bar = |period: &Range<i64>| rect(x(period.start), y + 1.0, x(period.end) - x(period.start), 12.0);
        chart = chart.rect(rect(0.0, y + 1.0, area.width, 12.0), 0.0, "cell-gap");
        for (id, period) in &lane.spans {
            chart = chart.rect(bar(period), 0.0, fill(*id));
            let busy = group.members.iter().filter(|it| it.id == *id).flat_map(|it| &it.busy);
            let busy = busy.map(|it| it.start.max(period.start)..it.end.min(period.end)).filter(|it| !it.is_empty());
            chart = busy.fold(chart, |chart, it| chart.rect(bar(&it), 0.0, "lane-busy"));
            let is_last = lane
                .spans
                .iter()
                .all(|(_, other)| other.start <= period.start || x(other.start) > x(period.start) + 26.0);
            if bar(period).width > 26.0 && is_last {
                chart = chart.text(label(x(period.start) + 7.0, y + 11.0, id.to_string(), "cell-key"));
            }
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
            let width = width_px(&text, TextStyle::Small);
            let left = (x(at) - width / 2.0).max(0.0);
            chart = chart.path(line(point(x(at), -2.0), point(x(at), area.height + 2.0)), "now-line");
            if left > free {
                (chart, free) = (chart.text(label(left, baseline, text, "quiet")), left + width + 3.0);
            }
        }
    }
    drawing.add(chart);
}
