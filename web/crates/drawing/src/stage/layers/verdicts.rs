//! Verdicts: an arrow from one body to another, with a record on it and a headline beside it.

use kafka_lab_view::frame::Frame;
use kafka_lab_view::frame::picture::Verdict;

use super::n;
use crate::stage::layout::{Layout, VerdictPlace};
use crate::stage::record::{self, tone_class};
use crate::stage::route::Route;
use crate::stage::shape::{Anchor, Line, Point, Shape, TextStyle, label, point};
use crate::stage::text::{elide, width_px, wrap};

pub(in crate::stage) fn height_px(verdict: &Verdict) -> f64 {
    match &verdict.record {
        Some(record) if !record.note.is_empty() => 80.0,
        Some(_) => 68.0,
        None if verdict.detail.is_empty() => 34.0,
        None => 50.0,
    }
}

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for places in layout.verdicts.chunk_by(|a, b| a.channel == b.channel) {
        let verdict_of = |place: &VerdictPlace| &frame.picture.verdicts[place.index];
        // Each arrow's position, and how far it reaches to either side.
        let mut arrows: Vec<(f64, f64)> = Vec::new();
        for verdict in places.iter().map(verdict_of) {
            let reach =
                if verdict.record.is_some() || verdict.blocked { layout.metrics.pitch / 2.0 + 8.0 } else { 14.0 };
            let mut x = arrow_x(verdict, reach, layout);
            while arrows.iter().any(|(other, its_reach)| (other - x).abs() < reach.max(*its_reach) + 6.0) {
                x += 4.0;
            }
            arrows.push((x, reach));
        }
        let drawn = places
            .iter()
            .map(verdict_of)
            .zip(&arrows)
            .filter(|(verdict, _)| verdict.from.is_some() || verdict.record.is_some());
        let drawn: Vec<(f64, f64)> = drawn.map(|(_, arrow)| *arrow).collect();
        for (place, (x, _)) in places.iter().zip(&arrows) {
            let verdict = verdict_of(place);
            shapes.extend(arrow(verdict, place, *x, layout));
            if let Some(parcel) = &verdict.record {
                let points_up = layout.body(verdict.to).is_some_and(|to| to.band < place.channel);
                let at =
                    point(x - layout.metrics.cell_width / 2.0, place.bounds.y + if points_up { 16.0 } else { 6.0 });
                shapes.push(
                    record::parcel(format!("verdict-record/{}", place.index), at, parcel, &layout.metrics).fixed(),
                );
            }
            shapes.push(headline(verdict, place, *x, &drawn, frame, layout).with_names(&frame.names));
        }
    }
    shapes
}

/// Under or above the client, on the side that leaves most room for the headline.
fn arrow_x(verdict: &Verdict, reach: f64, layout: &Layout) -> f64 {
    let to = layout.body(verdict.to);
    let from = verdict.from.and_then(|node| layout.body(node));
    let from = from.filter(|from| to.is_some_and(|to| to.band.abs_diff(from.band) == 1));
    let right = layout.width_px - layout.metrics.lane - reach;
    match to.into_iter().chain(from).find(|body| !body.has_logs).map(|body| body.bounds) {
        Some(client) if client.x > layout.width_px * 0.4 => {
            (client.right() - reach - 8.0).min(right).max(client.x + 14.0)
        }
        // The arrow comes out of the lane.
        None if from.is_none() && verdict.from.and_then(|node| layout.body(node)).is_some() => right - 10.0,
        client => client.map_or(layout.metrics.margin, |client| client.x) + reach + 6.0,
    }
}

fn arrow(verdict: &Verdict, place: &VerdictPlace, x: f64, layout: &Layout) -> Option<Shape> {
    let (from, to) = (layout.body(verdict.from?)?, layout.body(verdict.to)?);
    let mut in_channel = layout
        .verdicts
        .iter()
        .filter(|other| if verdict.blocked { *other == place } else { other.channel == place.channel });
    let y = if to.band < place.channel {
        in_channel.next()?.bounds.y + 5.0
    } else {
        in_channel.next_back()?.bounds.bottom() - 5.0
    };
    let route = Route::into_channel(from, place.channel, point(x, y), layout);
    let shape = Shape::new(format!("verdict-arrow/{}", place.index), Point::default(), tone_class(verdict.tone));
    let shape = shape.behind().path(route.path(), "tone-line verdict-path");
    Some(match verdict.blocked {
        true => shape.path(format!("M{} {}h60", n(x - 30.0), n(y)), "tone-bar barrier"),
        false => shape.path(route.tip(), "tone-fill"),
    })
}

fn headline(
    verdict: &Verdict,
    place: &VerdictPlace,
    x: f64,
    arrows: &[(f64, f64)],
    frame: &Frame,
    layout: &Layout,
) -> Shape {
    const LINE: f64 = 14.0;
    // A broken link has a mark in the lane. Beside a record, there is enough height to wrap the text before it.
    let has_mark = frame.wires.iter().any(|wire| !wire.there.is_whole() || !wire.back.is_whole());
    let lane = layout.metrics.lane * if has_mark && verdict.record.is_some() { 1.0 } else { 0.6 };
    let (left, right) = (place.bounds.x, layout.width_px - lane.max(layout.metrics.margin));
    let near = || arrows.iter().filter(|(other, _)| (other - x).abs() < 170.0);
    let before = near().map(|(x, reach)| x - reach).fold(x, f64::min);
    let after = near().map(|(x, reach)| x + reach).fold(x, f64::max);
    let left = arrows.iter().map(|(x, _)| x + 6.0).filter(|x| *x + 12.0 < before).fold(left, f64::max);
    let right = arrows.iter().map(|(x, _)| x - 6.0).filter(|x| *x - 12.0 > after).fold(right, f64::min);
    let (x, anchor, room) = match () {
        () if verdict.from.is_none() && verdict.record.is_none() => {
            (left.midpoint(right), Anchor::Middle, right - left)
        }
        () if before - left > right - after => (before, Anchor::End, before - left),
        () => (after, Anchor::Start, right - after),
    };
    let mut styles = [TextStyle::Large, TextStyle::Medium].into_iter();
    let style = styles.find(|style| width_px(&verdict.headline, *style) <= room).unwrap_or(TextStyle::Bold);
    let (mut lines, mut y) = (Vec::new(), 0.0);
    for text in wrap(&verdict.headline, style, room) {
        y += style.size_px() + 2.0;
        lines.push(label(0.0, y - 5.0, text, "tone-fill").styled(style));
    }
    let mut detail = wrap(&verdict.detail, TextStyle::Small, room);
    if y + detail.len() as f64 * LINE > place.bounds.height + 2.0 {
        detail = vec![elide(&verdict.detail, TextStyle::Small, room)];
    }
    for text in detail {
        y += LINE;
        lines.push(label(0.0, y - 2.0, text, "quiet"));
    }
    let at = point(x, place.bounds.center().y - y / 2.0);
    let shape = Shape::new(format!("verdict/{}", place.index), at, tone_class(verdict.tone)).fixed();
    lines.into_iter().fold(shape, |shape, line| shape.text(Line { anchor, ..line }))
}
