//! Draws each producer's batches end to end, as long as their bytes, with its figures under them.

use kafka_lab_model::bytes::HEADER_BYTES;
use kafka_lab_picture::close_up::{Batches, Sender};

use super::drawing::{BAND, Drawing, MARGIN, PADDING, Status};
use super::records::PlacedRecord;
use super::tight::{self, Tightness};
use crate::kit::record::{Face, Record};
use crate::paint::shape::{Bounds, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

const GAP: f64 = 8.0;
const HEADING: f64 = BAND + 10.0;
/// The height of the figures above their names, and beside them.
const FIGURES: f64 = 44.0;
const FIGURES_INLINE: f64 = 25.0;
/// The scale starts here and doubles, so that it rarely changes while batches arrive.
const SCALE_BYTES_MIN: u64 = 10_000;
/// The shape's class and its box's, for each entry of the legend.
const STYLES: [(&str, &str); 3] =
    [("tone-normal", "tone-fill"), ("", "cell-box key-none"), ("tone-good loud", "tone-region verdict-path")];

pub(super) fn draw(batches: &Batches, mut drawing: Drawing, spare: f64) -> Drawing {
    let width = drawing.width;
    let inner = width - 2.0 * MARGIN;
    let is_tight = drawing.tightness >= Tightness::Rows;
    let (margin, gap, heading, figures) =
        if is_tight { (3.0, tight::GAP, BAND + 7.0, FIGURES_INLINE) } else { (MARGIN, GAP, HEADING, FIGURES) };
    let strip_height = if is_tight { 20.0 } else { 22.0 } + (spare / (batches.senders.len() + 1) as f64).min(26.0);
    let longest = batches.senders.iter().map(|it| it.total.bytes.max(it.total.uncompressed_bytes)).max().unwrap_or(0);
    let scale_bytes = longest.div_ceil(SCALE_BYTES_MIN).next_power_of_two() * SCALE_BYTES_MIN;
    let mut top = margin;
    for sender in &batches.senders {
        let bounds = rect(MARGIN, top, inner, heading + strip_height + figures);
        let strip = rect(MARGIN + PADDING, top + heading, inner - 2.0 * PADDING, strip_height);
        drawing.add_body(&sender.body, bounds, Status::Beside, "");
        drawing.add_track(&sender.body.name, strip);
        add_strip(&mut drawing, sender, strip, strip.width / scale_bytes as f64);
        add_figures(&mut drawing, sender, strip, is_tight);
        top = bounds.bottom() + gap;
    }
    let (mut x, entries) = (MARGIN + PADDING, 2 + usize::from(batches.senders.iter().any(|it| it.is_compressed)));
    for (name, (class, fill)) in Batches::LEGEND.into_iter().zip(STYLES).take(entries) {
        let entry = Shape::new(format!("legend/{name}"), point(x, top + 2.0), class);
        drawing.add(entry.rect(rect(0.0, 0.0, 11.0, 11.0), 1.0, fill).text(label(15.0, 10.0, name.into(), "quiet")));
        x += 28.0 + width_px(name, TextStyle::Small);
    }
    Drawing {
        focus: Some(rect(MARGIN, margin, inner, (top - margin - gap).max(BAND))),
        height: top + 18.0 + margin,
        ..drawing
    }
}

fn add_strip(drawing: &mut Drawing, sender: &Sender, strip: Bounds, px_per_byte: f64) {
    let part = |name: &str, style: usize| {
        Shape::new(format!("{name}/{}", sender.body.name), point(strip.x, strip.y), STYLES[style].0)
    };
    let (mut headers, mut records, mut x) = (part("headers", 0), part("records", 1), 0.0);
    let mut placed = Vec::new();
    for (batch, offsets) in sender.batches.iter().zip(&sender.offsets) {
        let (header, whole) = (HEADER_BYTES as f64 * px_per_byte, batch.bytes as f64 * px_per_byte);
        headers = headers.rect(rect(x, 0.0, header, strip.height), 0.0, STYLES[0].1);
        records = Record::grey(Face::Swatch(None)).draw(records, rect(x + header, 0.0, whole - header, strip.height));
        let first = drawing.record_at(None, offsets.start, Bounds { x: strip.x + x, width: whole, ..strip });
        placed.push(PlacedRecord { count: offsets.end - offsets.start, ..first });
        x += whole;
    }
    drawing.add_log_button(&format!("records from {}", sender.body.name), placed);
    drawing.add(records);
    drawing.add(headers);
    let saved = rect(x, 0.0, sender.total.uncompressed_bytes as f64 * px_per_byte - x, strip.height);
    if saved.width >= 1.0 {
        let word = if saved.width > 60.0 { Batches::LEGEND[2] } else { "" };
        let word = label(saved.center().x, saved.center().y + 4.0, word.into(), "tone-text").centred();
        drawing.add(part("saved", 2).rect(saved, 0.0, STYLES[2].1).text(word));
    }
}

fn add_figures(drawing: &mut Drawing, sender: &Sender, strip: Bounds, is_inline: bool) {
    let mut shape = Shape::new(format!("figures/{}", sender.body.name), point(strip.x, strip.bottom()), "");
    for (index, (value, name)) in sender.figures().into_iter().enumerate() {
        if is_inline {
            // The last name is the longest.
            let x = index as f64 * strip.width * 0.29;
            let name = label(x + width_px(&value, TextStyle::Bold) + 4.0, 19.0, name.into(), "quiet");
            shape = shape.text(label(x, 19.0, value, "").styled(TextStyle::Bold)).text(name);
            continue;
        }
        let x = index as f64 * strip.width / 3.0;
        shape = shape.text(label(x, 21.0, value, "").styled(TextStyle::Medium));
        shape = shape.text(label(x, 37.0, name.into(), "quiet"));
    }
    drawing.add(shape);
}
