//! Verdicts: a card with a headline and a record, beside the wire that it is about.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::Frame;
use kafka_lab_picture::frame::picture::{Parcel, Verdict};

use crate::kit::record::{self, tone_class};
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::{width_px, wrap};
use crate::pictures::stage::instruments::Block;
use crate::pictures::stage::layout::{Layout, SizeClass};
use crate::pictures::stage::routing;

const PADDING: f64 = 12.0;

pub(in crate::pictures::stage) fn card(verdict: &Verdict, index: usize, layout: &Layout) -> Block {
    let (span, cell) = (layout.broker_span(), layout.metrics.cell());
    let left = PADDING + if verdict.record.is_some() { cell.width + 4.0 } else { 0.0 };
    let room = span.end - span.start - left - PADDING;
    let [headline, detail] = [&verdict.headline, &verdict.detail].map(|text| layout.naming().resolve(text));
    let mut ends = [verdict.to].into_iter().chain(verdict.from);
    let detail = match ends.find(|it| matches!(it, Endpoint::Producer(_)) && layout.writers > 1) {
        Some(writer) if detail.is_empty() => layout.naming().resolve(writer),
        Some(writer) => format!("{}: {detail}", layout.naming().resolve(writer)),
        None => detail,
    };
    // A question and its answer share one wire, so each says which way it goes.
    let headline = match (verdict.from, verdict.to) {
        (Some(Endpoint::Broker(from)), Endpoint::Broker(to)) => {
            format!("{} {headline}", if to < from { '↑' } else { '↓' })
        }
        _ => headline,
    };
    if layout.metrics.detail.is_some() {
        return compact_card(verdict, index, [headline, detail], layout);
    }
    let mut styles = [TextStyle::Large, TextStyle::Medium]
        .into_iter()
        .skip(usize::from(layout.size == SizeClass::Phone || layout.fit.is_dense()));
    let style = styles.find(|style| width_px(&headline, *style) <= room).unwrap_or(TextStyle::Bold);
    let (mut lines, mut width, mut bottom) = (Vec::new(), 0.0_f64, 0.0);
    for (text, style, class) in [(headline, style, "tone-fill"), (detail, TextStyle::Small, "quiet")] {
        for line in wrap(&text, style, room) {
            (width, bottom) = (width.max(width_px(&line, style)), bottom + style.size_px() + 3.0);
            lines.push(label(left, bottom - style.size_px() * 0.26, line, class).styled(style));
        }
    }
    let record_px = verdict.record.as_ref().map_or(0.0, |it| cell.height + if it.note.is_empty() { 2.0 } else { 17.0 });
    let (width, height) = (left + width + PADDING, bottom.max(record_px) + 10.0);
    lines.iter_mut().for_each(|line| line.at.y += (height - bottom) / 2.0);
    let shape = Shape::new(format!("verdict/{index}"), Point::default(), tone_class(verdict.tone));
    let shape = shape.rect(rect(0.0, 0.0, width, height), 12.0, "verdict-card");
    let mut block = Block::of(lines.into_iter().fold(shape, Shape::text), width, height);
    let at = point(7.0, (height - record_px) / 2.0 + 1.0);
    block.shapes.extend(
        verdict
            .record
            .iter()
            .map(|it| record::parcel(&layout.key_colours, format!("verdict-record/{index}"), at, it, cell).fixed()),
    );
    block
}

/// Its headline, and under that its detail unless the picture is brief. Its record only has a key.
fn compact_card(verdict: &Verdict, index: usize, [headline, detail]: [String; 2], layout: &Layout) -> Block {
    const LINE: f64 = 14.0;
    let (span, cell) = (layout.broker_span(), rect(0.0, 0.0, 28.0, 18.0));
    let left = if verdict.record.is_some() { cell.width + 10.0 } else { 9.0 };
    let room = span.end - span.start - left - 9.0;
    // With several writers, the detail says whose it is.
    let detail = match detail.split_once(": ") {
        _ if !layout.metrics.is_brief() => &detail,
        Some((writer, _)) if layout.writers > 1 => writer,
        _ => "",
    };
    let (mut lines, mut at, mut width) = (Vec::new(), point(left, 2.0), 0.0_f64);
    for (text, style, class) in [(&headline[..], TextStyle::Bold, "tone-fill"), (detail, TextStyle::Small, "quiet")] {
        for line in wrap(text, style, room) {
            let is_beside =
                layout.metrics.is_brief() && lines.len() == 1 && width + 6.0 + width_px(&line, style) <= left + room;
            at = if is_beside { point(width + 6.0, at.y) } else { point(left, at.y + LINE) };
            width = width.max(at.x + width_px(&line, style));
            lines.push(label(at.x, at.y, line, class).styled(style));
        }
    }
    let (width, height) = (width + 9.0, at.y + 8.0);
    let shape = Shape::new(format!("verdict/{index}"), Point::default(), tone_class(verdict.tone));
    let shape = shape.rect(rect(0.0, 0.0, width, height), 10.0, "verdict-card");
    let mut block = Block::of(lines.into_iter().fold(shape, Shape::text), width, height);
    if let Some(record) = &verdict.record {
        let (record, at) = (Parcel { note: String::new(), ..record.clone() }, point(6.0, (height - cell.height) / 2.0));
        block
            .shapes
            .push(record::parcel(&layout.key_colours, format!("verdict-record/{index}"), at, &record, cell).fixed());
    }
    block
}

#[must_use]
pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let (mut all, span) = (Block::default(), layout.broker_span());
    for place in &layout.verdicts {
        let verdict = &frame.picture.verdicts[place.index];
        let card = card(verdict, place.index, layout);
        let route = verdict.from.and_then(|from| routing::between(from, verdict.to, layout));
        let client =
            [verdict.to].into_iter().chain(verdict.from).filter_map(|it| layout.body(it)).find(|it| !it.has_logs);
        let wire_x = route.as_ref().map(|route| route.at(0.5).x).or(client.map(|it| it.bounds.center().x));
        let x = match wire_x {
            _ if layout.metrics.detail.is_some() => place.bounds.x,
            Some(_) if let Some(client) = client.filter(|it| it.is_in_flank) => {
                client.bounds.x.min(place.bounds.right() - card.width)
            }
            Some(x) if route.is_none() => (x - card.width / 2.0).min(span.end - card.width).max(span.start),
            Some(x) if x + 18.0 + card.width <= span.end => (x + 18.0).max(span.start),
            Some(x) if x - 18.0 - card.width >= span.start => x - 18.0 - card.width,
            _ => {
                // On a client's wire, it would seem to be about that client.
                let (wires, middle) = (super::wires::drawn(frame, layout), (span.start + span.end - card.width) / 2.0);
                let is_clear = |x: &f64| {
                    wires
                        .iter()
                        .all(|(_, it)| !it.crosses(Bounds { x: x - 4.0, width: card.width + 8.0, ..place.bounds }))
                };
                (0_u8..40)
                    .map(|step| middle - 8.0 * f64::from(step))
                    .take_while(|x| *x >= span.start)
                    .find(is_clear)
                    .unwrap_or(middle)
            }
        };
        if let Some(route) = route {
            let arrow =
                Shape::new(format!("verdict-arrow/{}", place.index), Point::default(), tone_class(verdict.tone));
            all.shapes
                .push(arrow.behind().path(route.path(), "wire-line").path(route.tip(verdict.blocked), "tone-fill"));
        }
        all.add(card, x, place.bounds.y + layout.metrics.pick(2.0, 0.0));
    }
    all.shapes
}
