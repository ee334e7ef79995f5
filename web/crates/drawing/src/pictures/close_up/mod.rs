//! Close-ups of one partition, for lessons and the sandbox: as a `queue`, across storage `tiers` or `zones`, by its
//! producers' `batches`, along one batch's `route`, in the page `cache`, or as `counts`. Lessons also have the
//! controllers' `quorum`, a group's `rebalance` and the `fences` of exactly-once.
//!
//! Each turns its frame into a `drawing` that is made of the kit's parts. In a box that is too low for it, it is
//! laid out again: see `tight`.

mod batches;
mod cache;
mod counts;
mod drawing;
mod election;
mod faults;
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
mod tight;
mod view;
mod zones;

#[cfg(not(target_family = "wasm"))]
pub use legibility::{assert_legible, lesson_picture, problems_in_box};
pub use view::{CloseUpView, Press};

use kafka_lab_picture::close_up::{CloseUp, Content};

use self::drawing::Drawing;
use self::tight::Tightness;
use crate::paint::shape::{Point, point, rect};
use crate::paint::svg_text;

/// The narrowest and the widest that a picture is laid out, before it is scaled up.
const WIDTH_MIN: f64 = 320.0;
const WIDTH_MAX: f64 = 900.0;

/// `spare` is height that the picture may use beyond what it needs.
fn draw(close_up: &CloseUp, blank: Drawing, spare: f64) -> Drawing {
    let writer = close_up.writer.as_ref().filter(|_| blank.is_lesson);
    let drawing = match &close_up.content {
        Content::Queue(queue) => queue::draw(queue, writer, blank, spare),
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
    let drawing = drawing.with_faults();
    if drawing.is_lesson { drawing.with_subject() } else { drawing }
}

/// The richest layout that fits the box, starting at `richest`, in the middle of the box. If none fits, the tightest
/// scrolls. A full layout is enlarged as far as it fits, and none is ever scaled down.
fn fit(close_up: &CloseUp, (width_px, height_px): (f64, Option<f64>), is_lesson: bool, richest: Tightness) -> Drawing {
    let width_px = width_px.max(WIDTH_MIN);
    let draw = |tightness, room: Point, spare| {
        draw(close_up, Drawing::blank(close_up, point(room.x.min(WIDTH_MAX), room.y), tightness, is_lesson), spare)
    };
    let Some(height_px) = height_px else {
        return draw(Tightness::Full, point(width_px, f64::INFINITY), 0.0).centred(point(width_px, 0.0));
    };
    let size = point(width_px, height_px);
    let mut natural = draw(richest, size, 0.0);
    for tightness in Tightness::ALL.into_iter().filter(|it| *it > richest) {
        if natural.height > height_px {
            natural = draw(tightness, size, 0.0);
        }
    }
    let tightness = natural.tightness;
    let wide =
        if let Content::Fences(it) = &close_up.content { fences::width_wanted(it) } else { queue::ONE_ROW_WIDTH };
    let narrowest = if width_px >= queue::ONE_ROW_WIDTH { wide } else { 400.0 };
    let largest =
        if tightness == Tightness::Full { (width_px / narrowest).min(height_px / natural.height) } else { 1.0 };
    let room_at = |scale: f64| point(width_px / scale + 0.001, height_px / scale);
    // An enlarged picture is laid out narrower, which can make it higher.
    let scales = (11..=(largest * 10.0) as u16).rev().map(|tenths| f64::from(tenths) / 10.0);
    let mut enlarged = scales.map(|scale| (scale, draw(tightness, room_at(scale), 0.0).height));
    let (scale, height) =
        enlarged.find(|(scale, height)| height * scale <= height_px + 0.001).unwrap_or((1.0, natural.height));
    let room = room_at(scale);
    let drawing = draw(tightness, room, (room.y - height).max(0.0));
    // Two pictures side by side differ in height, and must still start level.
    let is_level = !is_lesson && narrowest < queue::ONE_ROW_WIDTH;
    Drawing { scale, ..drawing.centred(point(width_px / scale, if is_level { 0.0 } else { room.y })) }
}

/// The picture as SVG, for a box of this width and, if it has one, height.
#[must_use]
pub fn picture(close_up: &CloseUp, size_px: (f64, Option<f64>)) -> String {
    let drawing = fit(close_up, size_px, false, Tightness::Full);
    svg_text::of_shapes(&drawing.shapes, rect(0.0, 0.0, drawing.width, drawing.height), &close_up.describe())
}

/// The picture as a lesson draws it in this box, and whether it has room there for all its detail.
#[must_use]
pub fn figure_picture(close_up: &CloseUp, width_px: f64, height_px: f64) -> (String, bool) {
    let drawing = fit(close_up, (width_px, Some(height_px)), true, Tightness::Full);
    let has_room = drawing.tightness <= Tightness::Bare && drawing.height * drawing.scale <= height_px + 1.0;
    (svg_text::of_shapes(&drawing.shapes, rect(0.0, 0.0, drawing.width, drawing.height), ""), has_room)
}
