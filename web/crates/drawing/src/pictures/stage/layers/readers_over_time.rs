//! A consumer group over time: who reads each partition, when nobody does, and who came and went.

use std::ops::Range;

use kafka_lab_analysis::words;
use kafka_lab_model::ids::{ConsumerIndex, Tick};
use kafka_lab_picture::frame::{Frame, GroupLane, GroupView, TapeId};
use kafka_lab_sim::groups::Span;

use super::tape_key;
use crate::paint::path::Path;
use crate::paint::shape::{Anchor, Bounds, Shape, TextStyle, label, point};
use crate::paint::subject::Subject;
use crate::paint::text;
use crate::pictures::stage::labels;
use crate::pictures::stage::layout::{GroupPlace, Layout, SizeClass, TimeAxis};
use crate::pictures::stage::naming::Naming;

/// The total includes gaps that have scrolled out of view.
const TOTAL: &str = "in all";

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if frame.groups.is_empty() {
        return shapes;
    }
    let axis = layout.time_axis();
    for (group, place) in frame.groups.iter().zip(&layout.groups) {
        shapes.push(seconds(group, place, &axis));
        shapes.extend(turns(group, place, &axis, layout));
        for (lane, (_, top)) in group.lanes.iter().zip(&place.lanes) {
            shapes.push(name(group, lane, *top, layout));
            shapes.push(reads(group, lane, *top, &axis, frame));
        }
        let is_seen = stops_in_view(group, &axis, frame.tick);
        shapes.push(total(group, place, layout, is_seen));
        shapes.push(now(group, place, axis.x(frame.tick)));
    }
    shapes
}

fn key(group: &GroupView, what: &str) -> String {
    format!("group/{}/{what}", group.group)
}

/// A phone only has room for the number, or for two letters of the topic where a new one begins.
fn name(group: &GroupView, lane: &GroupLane, top: f64, layout: &Layout) -> Shape {
    let id = TapeId::Partition(lane.partition);
    let has_others = group.lanes.iter().any(|other| other.partition.topic != lane.partition.topic);
    let topic = lane.partition.topic.as_str();
    // An id such as t2 stays, because the course's labels are too long here, and begin alike.
    let topic = layout.naming().cast.label_of(topic).filter(|_| topic.len() > 2).unwrap_or(topic);
    let words = match layout.size {
        SizeClass::Phone if has_others && lane.partition.index == 0 => topic.chars().take(2).collect(),
        SizeClass::Phone => lane.partition.index.to_string(),
        _ if has_others => format!("{topic}-{}", lane.partition.index),
        _ => labels::tape(&id),
    };
    let at = point(layout.metrics.margin, top + layout.lane_height() / 2.0 + 4.0);
    let shape = Shape::new(format!("name/{}", tape_key(&id)), at, "name").fixed();
    let hit = name_bounds(lane, layout);
    shape.text(label(0.0, 0.0, words, "name-words")).target(Subject::Tape(id), labels::lane(lane), hit)
}

/// Around a partition's name, relative to it.
pub(super) fn name_bounds(lane: &GroupLane, layout: &Layout) -> Bounds {
    let words = match layout.size {
        SizeClass::Phone => lane.partition.index.to_string(),
        _ => labels::tape(&TapeId::Partition(lane.partition)),
    };
    Bounds { x: -4.0, y: -14.0, width: text::width_px(&words, TextStyle::Small) + 8.0, height: 19.0 }
}

/// Who has read it: a box in the member's colour for each time, and hatching where nobody did.
fn reads(group: &GroupView, lane: &GroupLane, top: f64, axis: &TimeAxis, frame: &Frame) -> Shape {
    let now = frame.tick;
    let key = key(group, &format!("lane/{}", lane.partition));
    let mut shape = Shape::new(key, point(0.0, top), "lane").fixed();
    let Some(first) = lane.lane.spans.first() else { return shape };
    // While a new group shares its partitions out, nothing that was running stops.
    let counts_since = group.counts_since.unwrap_or(now);
    for (from, until, classes) in [
        (first.from, counts_since, ["lane-gap early", "lane-gap-lines early"]),
        (first.from.max(counts_since), now, ["lane-gap", "lane-gap-lines"]),
    ] {
        for (from, until) in lane.lane.gaps(from, until) {
            let (left, right) = (axis.x(from), axis.x(until));
            if right - left > 0.5 {
                let area = Bounds { x: left, y: 1.0, width: right - left, height: axis.lane_height - 2.0 };
                shape = shape.rect(area, 0.0, classes[0]).path(hatching(area), classes[1]);
            }
        }
    }
    for (place, span) in lane.lane.spans.iter().enumerate() {
        let ends = span.until.unwrap_or(now);
        // Whoever gets the partition next is its reader, even if this one doesn't know it yet.
        let next = lane.lane.spans.get(place + 1).map_or(ends, |next| next.from).min(ends);
        shape = reader(shape, span, axis, next, frame);
        let (left, right) = (axis.x(next), axis.x(ends));
        if right - left > 0.5 {
            let strip = Bounds { x: left, y: axis.lane_height - 6.0, width: right - left, height: 6.0 };
            shape = shape.rect(strip, 0.0, "lane-behind");
        }
    }
    shape
}

/// One member's time on a lane, with the stretches in which it was too busy to read.
fn reader(mut shape: Shape, span: &Span, axis: &TimeAxis, until: Tick, frame: &Frame) -> Shape {
    let (name, fill) = (Naming::of(frame).resolve(span.member), member_fill(span.member));
    let mut from = span.from;
    for (_, busy) in frame.picture.busy.iter().filter(|(member, _)| *member == span.member) {
        let (start, end) = (busy.start.max(from), busy.end.min(until));
        if start < end {
            shape = bar(shape, axis, from..start, fill, &[&name]);
            shape = bar(shape, axis, start..end, "lane-busy", &[&format!("{name} busy"), "busy"]);
            from = end;
        }
    }
    bar(shape, axis, from..until, fill, &[&name])
}

/// A box with the first of `labels` that fits.
fn bar(shape: Shape, axis: &TimeAxis, time: Range<Tick>, class: &'static str, labels: &[&str]) -> Shape {
    let (left, right) = (axis.x(time.start), axis.x(time.end));
    if right - left < 1.0 {
        return shape;
    }
    let area = Bounds { x: left + 0.5, y: 0.5, width: right - left - 1.0, height: axis.lane_height - 1.0 };
    let shape = shape.rect(area, 2.0, class);
    let Some(&fitting) = labels.iter().find(|label| text::width_px(label, TextStyle::Small) + 8.0 <= right - left)
    else {
        return shape;
    };
    shape.text(label(left + 6.0, axis.lane_height / 2.0 + 4.0, fitting.into(), "cell-key"))
}

/// Members that are next to each other have different fills.
pub(super) fn member_fill(member: ConsumerIndex) -> &'static str {
    const FILLS: [&str; 5] = ["tinted tint-1", "tinted tint-2", "tinted tint-3", "tinted tint-4", "tinted tint-5"];
    FILLS[usize::from(member.0.saturating_sub(1)) % FILLS.len()]
}

/// Lines from the lower left to the upper right, cut at the box.
fn hatching(area: Bounds) -> Path {
    const STEP: f64 = 6.0;
    let mut path = Path::default();
    let mut x = area.x - area.height + STEP;
    while x < area.right() {
        let (from, to) = (x.max(area.x), (x + area.height).min(area.right()));
        if to > from {
            path = path.move_to(from, area.bottom() - (from - x)).line_to(to, area.bottom() - (to - x));
        }
        x += STEP;
    }
    path
}

/// Every ten seconds, under the rows.
fn seconds(group: &GroupView, place: &GroupPlace, axis: &TimeAxis) -> Shape {
    const EVERY_MS: i64 = 10_000;
    let top = place.lanes.first().map_or(place.top, |(_, top)| *top);
    let bottom = place.bottom - top - GroupPlace::FOOT;
    let mut shape = Shape::new(key(group, "seconds"), point(0.0, top), "ruler").fixed();
    let mut path = Path::default();
    let mut at = Tick((axis.from.0 + EVERY_MS - 1) / EVERY_MS * EVERY_MS);
    while at <= axis.until {
        let x = axis.x(at);
        path = path.move_to(x, 0.0).vertical_to(bottom);
        let words = format!("{} s", at.0 / 1_000);
        // The last one must not be cut off.
        let anchor = if x + 18.0 > axis.right { Anchor::End } else { Anchor::Middle };
        shape = shape.text(label(x, bottom + 13.0, words, "ruler-number").anchored(anchor));
        at = at.plus_ms(EVERY_MS);
    }
    shape.path(path, "column-line")
}

/// A dotted line for each time that members came or went, with words where there is room.
fn turns(group: &GroupView, place: &GroupPlace, axis: &TimeAxis, layout: &Layout) -> Vec<Shape> {
    const TOGETHER_MS: i64 = 500;
    let mut moments: Vec<(Tick, Vec<ConsumerIndex>, kafka_lab_sim::world::Turn)> = Vec::new();
    // Who starts before anybody reads is there from the first.
    let first = group.lanes.iter().filter_map(|lane| lane.lane.spans.first()).map(|span| span.from).min();
    let is_told = |at: Tick| axis.shows(at) && first.is_some_and(|first| at >= first);
    for (at, member, turn) in group.turns.iter().filter(|(at, ..)| is_told(*at)) {
        match moments.last_mut() {
            Some((first, members, same)) if same == turn && at.0 - first.0 <= TOGETHER_MS => members.push(*member),
            _ => moments.push((*at, vec![*member], *turn)),
        }
    }
    let said =
        moments.into_iter().map(|(at, members, turn)| (at, layout.naming().resolve(words::turn_words(&members, turn))));
    let top = place.lanes.first().map_or(place.top, |(_, top)| *top);
    let height = place.bottom - top - GroupPlace::FOOT;
    // The latest is said first; what would run into it is not said.
    let mut free_to = layout.width_px;
    let mut shapes: Vec<Shape> = Vec::new();
    for (at, words) in said.rev() {
        let x = axis.x(at);
        let width = text::width_px(&words, TextStyle::Small);
        let left = (x - 2.0).min(axis.right - width).max(axis.left);
        let shape = Shape::new(key(group, &format!("turn/{}", at.0)), point(x, top), "turn").fixed();
        let shape = shape.path(Path::at(0.0, -5.0).vertical_to(height), "turn-line");
        shapes.push(if left + width <= free_to {
            free_to = left - 8.0;
            shape.text(label(left - x, -9.0, words, "quiet"))
        } else {
            shape
        });
    }
    shapes
}

/// Whether the picture shows something of what is added up.
fn stops_in_view(group: &GroupView, axis: &TimeAxis, now: Tick) -> bool {
    let Some(since) = group.counts_since else { return false };
    let of_lane = |lane: &GroupLane| {
        let first = lane.lane.spans.first()?;
        Some(lane.lane.stopped_ms(first.from.max(since).max(axis.from), now))
    };
    group.lanes.iter().filter_map(of_lane).any(|stopped_ms| stopped_ms > 0)
}

/// For how long partitions had no reader, added up.
fn total(group: &GroupView, place: &GroupPlace, layout: &Layout, is_seen: bool) -> Shape {
    let shape = Shape::new(key(group, "total"), point(0.0, place.top), "group-total").fixed();
    let name =
        format!("group {}", text::elide(&layout.naming().resolve(group.group), TextStyle::Bold, layout.width_px / 5.0));
    let name_at = point(layout.metrics.margin, 15.0);
    let shape = shape.text(label(name_at.x, name_at.y, name, "name-words").styled(TextStyle::Bold));
    if !is_seen {
        return shape;
    }
    let (stopped, rest) = words::stopped_words(group.stopped_ms);
    let style = if layout.size == SizeClass::Phone { TextStyle::Bold } else { TextStyle::Large };
    let at = point(layout.width_px - layout.metrics.margin, 15.0);
    let rest = label(at.x, at.y, format!("{rest} {TOTAL}"), "danger-words").right_aligned();
    let at = point(text::bounds(&rest).x - 7.0, at.y);
    shape.text(label(at.x, at.y, stopped, "danger-words").styled(style).right_aligned()).text(rest)
}

fn now(group: &GroupView, place: &GroupPlace, x: f64) -> Shape {
    let top = place.lanes.first().map_or(place.top, |(_, top)| *top) - 5.0;
    // Drawn where it is, not moved there: what was read until now doesn't move either.
    let path = Path::at(x, 0.0).vertical_to(place.bottom - top - GroupPlace::FOOT);
    Shape::new(key(group, "now"), point(0.0, top), "now").fixed().path(path, "now-line")
}
