//! Close-ups of one partition, for lessons and the sandbox: as a `queue`, across storage `tiers` or `zones`, by its
//! producers' `batches`, along one batch's `route`, in the page `cache`, or as `counts`. Lessons also have the
//! controllers' `quorum`, a group's `rebalance` and the `fences` of exactly-once.
//!
//! Each turns its frame into a `drawing` that is made of the kit's parts.

mod batches;
mod cache;
mod counts;
mod drawing;
mod fences;
#[cfg(not(target_family = "wasm"))]
mod legibility;
mod queue;
mod quorum;
mod rebalance;
mod records;
mod route;
#[cfg(test)]
mod tests;
mod tiers;
mod view;
mod zones;

#[cfg(not(target_family = "wasm"))]
pub use legibility::{assert_legible, lesson_picture};
pub use view::{CloseUpView, Press};

use kafka_lab_view::close_up::{Body, CloseUp, Content};

use self::drawing::{BAND, Drawing, MARGIN, Status};
use crate::kit::wire::Curve;
use crate::paint::shape::{point, rect};
use crate::paint::svg_text;

/// The narrowest and the widest that a picture is laid out, before it is scaled up.
const WIDTH_MIN: f64 = 320.0;
const WIDTH_MAX: f64 = 900.0;

/// `spare` is height that the picture may use beyond what it needs.
fn draw(close_up: &CloseUp, width: f64, spare: f64, has_slots: bool) -> Drawing {
    let blank = Drawing {
        width,
        scale: 1.0,
        cast: close_up.cast.clone(),
        has_slots,
        partition: Some(close_up.partition),
        marks: close_up.marks.clone(),
        ..Drawing::default()
    };
    let writer = close_up.writer.as_ref().filter(|_| has_slots);
    let drawing = match &close_up.content {
        Content::Queue(queue) => with_writer(queue::draw(queue, blank, spare), writer),
        Content::Tiers(tiers) => tiers::draw(tiers, writer, blank, spare),
        Content::Zones(zones) => zones::draw(zones, close_up.now, blank, spare),
        Content::Batches(batches) => batches::draw(batches, blank, spare),
        Content::Route(route) => route::draw(route, blank, spare),
        Content::Cache(cache) => cache::draw(cache, blank, spare),
        Content::Quorum(quorum) => quorum::draw(quorum, blank, spare),
        Content::Rebalance(group) => rebalance::draw(group, blank, spare),
        Content::Fences(fences) => fences::draw(fences, blank),
        Content::Counts(counts) => counts::draw(counts, blank, spare),
    };
    if has_slots { drawing.with_subject(close_up.subject) } else { drawing }
}

/// Puts a producer above a picture that starts with its log.
fn with_writer(mut drawing: Drawing, writer: Option<&Body>) -> Drawing {
    let Some(writer) = writer else { return drawing };
    let (band, shift) = (rect(MARGIN, MARGIN, 270.0, BAND), BAND + 22.0);
    drawing.move_by(point(0.0, shift));
    drawing.add_body(writer, band, Status::Beside, "");
    drawing.add(
        Curve::vertical(point(52.0, band.bottom()), point(52.0, MARGIN + shift))
            .wire("wire/writer".into(), "cv-producer"),
    );
    drawing
}

/// The picture at the largest scale that fits, in the middle of its box. It is never scaled down.
fn fit(close_up: &CloseUp, (width_px, height_px): (f64, Option<f64>), has_slots: bool) -> Drawing {
    let width_px = width_px.max(WIDTH_MIN);
    let draw = |width, spare| draw(close_up, width, spare, has_slots);
    let natural = draw(width_px.min(WIDTH_MAX), 0.0);
    let Some(height_px) = height_px else { return natural.centred(point(width_px, 0.0)) };
    let wide =
        if let Content::Fences(it) = &close_up.content { fences::width_wanted(it) } else { queue::ONE_ROW_WIDTH };
    let narrowest = if width_px >= queue::ONE_ROW_WIDTH { wide } else { 400.0 };
    let scale = (((width_px / narrowest).min(height_px / natural.height) * 10.0).floor() / 10.0).max(1.0);
    let (room, width) = (point(width_px / scale, height_px / scale), (width_px / scale + 0.001).min(WIDTH_MAX));
    let spare = (room.y - draw(width, 0.0).height).max(0.0);
    // Two pictures side by side differ in height, and must still start level.
    let room = if narrowest < queue::ONE_ROW_WIDTH { point(room.x, 0.0) } else { room };
    Drawing { scale, ..draw(width, spare).centred(room) }
}

/// The picture as SVG, for a box of this width and, if it has one, height.
#[must_use]
pub fn picture(close_up: &CloseUp, size_px: (f64, Option<f64>)) -> String {
    let drawing = fit(close_up, size_px, false);
    svg_text::of_shapes(&drawing.shapes, rect(0.0, 0.0, drawing.width, drawing.height), &close_up.describe())
}
