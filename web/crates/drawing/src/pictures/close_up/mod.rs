//! Close-ups of one partition, for lessons and the sandbox: as a `queue`, across storage `tiers` or `zones`, by its
//! producers' `batches`, along one batch's `route`, in the page `cache`, or as `counts`. Lessons also have the
//! controllers' `quorum`, a group's `rebalance`, the `fences` of exactly-once and `work` that fails.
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
mod seats;
#[cfg(test)]
mod tests;
mod tiers;
mod tight;
mod toy;
mod view;
mod ways;
mod work;
mod zones;

#[cfg(not(target_family = "wasm"))]
pub use legibility::{assert_legible, lesson_picture, problems_in_box};
pub use toy::toy_stage;
pub use view::{CloseUpView, Press};

use std::sync::Arc;

use kafka_lab_picture::close_up::{CloseUp, Content};
use kafka_lab_play::toy::Toy;

use self::drawing::Drawing;
use self::tight::Tightness;
use crate::paint::shape::{Point, point, rect};
use crate::paint::svg_text;

/// The narrowest and the widest that a picture is laid out, before it is scaled up.
const WIDTH_MIN: f64 = 320.0;
const WIDTH_MAX: f64 = 900.0;

/// `spare` is height that the picture may use beyond what it needs.
fn draw(close_up: &CloseUp, blank: Drawing, spare: f64) -> Drawing {
    let writer = close_up.writer.as_ref().filter(|_| blank.is_lesson || blank.is_flowing());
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
        Content::Work(work) => work::draw(work, blank, spare),
    };
    let drawing = drawing.with_other_seats().with_faults();
    if drawing.is_lesson { drawing.with_subject() } else { drawing }
}

/// How a close-up fills its box.
#[derive(Clone, Copy, Debug)]
pub struct Fit {
    tightness: Tightness,
    scale: f64,
    /// The height that it may use beyond what it needs.
    spare: f64,
}

/// A close-up that is to be drawn in a box.
#[derive(Clone, Copy)]
struct Boxed<'a> {
    close_up: &'a CloseUp,
    /// The box. Its height is infinite if it grows with the picture.
    size: Point,
    is_lesson: bool,
    toy: Option<&'a Arc<Toy>>,
    hidden_controls: &'a [usize],
}

impl Boxed<'_> {
    fn room(self, scale: f64) -> Point {
        point(self.size.x / scale + if scale > 1.0 { 0.001 } else { 0.0 }, self.size.y / scale)
    }

    fn draw(self, Fit { tightness, scale, spare }: Fit) -> Drawing {
        let room = self.room(scale);
        let widest = if matches!(self.close_up.content, Content::Work(_)) { work::WIDTH_MAX } else { WIDTH_MAX };
        let blank = Drawing::blank(self.close_up, point(room.x.min(widest), room.y), tightness, self.is_lesson);
        Drawing {
            scale,
            ..draw(
                self.close_up,
                Drawing { toy: self.toy.cloned(), hidden_controls: self.hidden_controls.to_vec(), ..blank },
                spare,
            )
        }
    }

    /// The richest layout that fits the box, starting at `richest`. If none fits, the tightest scrolls. A full layout
    /// is enlarged as far as it fits, and none is ever scaled down.
    fn fit(self, richest: Tightness) -> Fit {
        let Point { x: width_px, y: height_px } = self.size;
        let natural_at = |tightness, scale| self.draw(Fit { tightness, scale, spare: 0.0 }).height;
        let (mut tightness, mut natural) = (richest, natural_at(richest, 1.0));
        for tighter in Tightness::ALL.into_iter().filter(|it| *it > richest) {
            if natural > height_px {
                (tightness, natural) = (tighter, natural_at(tighter, 1.0));
            }
        }
        let narrowest = match &self.close_up.content {
            _ if width_px < queue::ONE_ROW_WIDTH => 400.0,
            Content::Fences(fences) => fences::width_wanted(fences),
            Content::Work(_) => work::WIDTH_WANTED,
            _ => queue::ONE_ROW_WIDTH,
        };
        let largest = if tightness == Tightness::Full { (width_px / narrowest).min(height_px / natural) } else { 1.0 };
        // An enlarged picture is laid out narrower, which can make it higher.
        let scales = (11..=(largest * 10.0) as u16).rev().map(|tenths| f64::from(tenths) / 10.0);
        let mut enlarged = scales.map(|scale| (scale, natural_at(tightness, scale)));
        let (scale, height) =
            enlarged.find(|(scale, height)| height * scale <= height_px + 0.001).unwrap_or((1.0, natural));
        Fit { tightness, scale, spare: (height_px / scale - height).max(0.0) }
    }
}

/// The picture in the middle of its box.
fn fit(close_up: &CloseUp, (width_px, height_px): (f64, Option<f64>), is_lesson: bool, richest: Tightness) -> Drawing {
    let size = point(width_px.max(WIDTH_MIN), height_px.unwrap_or(f64::INFINITY));
    let boxed = Boxed { close_up, size, is_lesson, toy: None, hidden_controls: &[] };
    if height_px.is_none() {
        return boxed.draw(Fit { tightness: Tightness::Full, scale: 1.0, spare: 0.0 }).centred(point(size.x, 0.0));
    }
    let fit = boxed.fit(richest);
    // Two pictures side by side differ in height, and must still start level.
    let is_level = !is_lesson && size.x < queue::ONE_ROW_WIDTH;
    boxed.draw(fit).centred(point(size.x / fit.scale, if is_level { 0.0 } else { size.y / fit.scale }))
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
