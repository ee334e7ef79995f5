//! A scene's toy: its machines, a place for each of its controls, and its readout, all in one box.
//!
//! The controls are HTML, so the picture only leaves a [`Slot`] for each.

mod controls;
mod logs;
mod machines;
mod places;
mod readout;
mod wires;

use std::sync::Arc;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_play::toy::{Toy, ToyFrame, WorldFrame};
use kafka_lab_sim::command::Link;
use leptos::prelude::*;

use self::places::Places;
use crate::host::{Host, Picture};
use crate::paint::shape::{Bounds, Plane, Shape, grow, rect};
use crate::paint::viewport::Viewport;
use web_platform::signals::set_if_changed;

/// From this width on, machines can be cards, and have their controls on them.
const CARDS_WIDTH_MIN: f64 = 820.0;
/// What a picture of cards needs for its margins and its readout.
const CARDS_REST: f64 = 204.0;
/// A lower box is one that hasn't been laid out yet.
const HEIGHT_MIN: f64 = 64.0;
const GAP: f64 = 8.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slot {
    /// By its index among the toy's controls.
    Control(usize),
    /// With the link that it has opened, if one is drawn.
    Machine(Endpoint, Option<Link>),
    Crash(Endpoint),
    Wire(Link),
}

#[derive(Debug, Default)]
pub struct Drawing {
    pub shapes: Vec<Shape>,
    /// In the shapes' units.
    pub slots: Vec<(Slot, Bounds)>,
    pub scale: f64,
}

/// `slots` is kept up to date, in CSS pixels from the box's corner.
pub fn toy_view(
    label: &'static str,
    toy: Arc<Toy>,
    frame: Signal<Arc<ToyFrame>>,
    slots: RwSignal<Vec<(Slot, Bounds)>>,
) -> AnyView {
    let picture = move |(width, height): (f64, Option<f64>)| {
        let still_height = if toy.picture.close_up.is_some() { 96.0 } else { (0.7 * width).max(400.0) };
        let height = height.unwrap_or(still_height).floor();
        let Drawing { shapes, slots: placed, scale } = draw(&toy, &frame.get(), (width, height));
        set_if_changed(slots, placed.into_iter().map(|(slot, bounds)| (slot, bounds.scaled(scale))).collect());
        let viewport = Viewport::scaled(width / scale, height / scale, scale);
        (Picture { shapes, viewport, ..Picture::default() }, None)
    };
    Host::animated().derived_view(label, picture, None)
}

/// Fills a box of this size in CSS pixels. One that is too small for the toy scales it down.
#[must_use]
pub fn draw(toy: &Toy, frame: &ToyFrame, (width, height): (f64, f64)) -> Drawing {
    if height < HEIGHT_MIN {
        return Drawing { scale: 1.0, ..Drawing::default() };
    }
    let mut scale = (width / 920.0).min(height / 480.0).clamp(1.0, 2.5).min(width / 340.0);
    loop {
        let whole = rect(0.0, 0.0, width / scale, height / scale);
        let mut drawing = Drawing { scale, ..Drawing::default() };
        let fits = match &frame.worlds[..] {
            [world] if toy.picture.close_up.is_some() => drawing.strip(toy, world, whole),
            [world] if has_room_for_cards(toy, world, rect(0.0, 0.0, width, height)) => {
                drawing.cards(toy, world, whole)
            }
            _ => drawing.rows(toy, frame, whole),
        };
        if fits || scale < 0.5 {
            drawing.shapes.iter_mut().for_each(|shape| shape.plane = Plane::Scrolled);
            return drawing;
        }
        scale = if scale > 1.0 { (scale - 0.04).max(1.0) } else { scale - 0.04 };
    }
}

fn has_room_for_cards(toy: &Toy, world: &WorldFrame, whole: Bounds) -> bool {
    whole.width >= CARDS_WIDTH_MIN && whole.height >= Places::card_heights(toy, world).0 + CARDS_REST
}

/// Takes this much off the top of an area, and the gap after it.
fn take_top(area: &mut Bounds, height: f64, gap: f64) -> Bounds {
    let top = Bounds { height, ..*area };
    (area.y, area.height) = (area.y + height + gap, area.height - height - gap);
    top
}

/// Equal parts, side by side.
fn columns(area: Bounds, count: usize, gap: f64) -> impl Iterator<Item = Bounds> {
    let width = (area.width + gap) / count as f64 - gap;
    (0..count).map(move |index| Bounds { x: area.x + (width + gap) * index as f64, width, ..area })
}

/// Equal parts, one above the other.
fn stack(area: Bounds, count: usize, gap: f64) -> impl Iterator<Item = Bounds> {
    let height = (area.height + gap) / count as f64 - gap;
    (0..count).map(move |index| Bounds { y: area.y + (height + gap) * index as f64, height, ..area })
}

/// The middle of an area that is higher than this.
fn centred(area: Bounds, height: f64) -> Bounds {
    let height = height.min(area.height);
    Bounds { y: area.center().y - height / 2.0, height, ..area }
}

/// Each arrangement returns whether it had the room that it needs.
impl Drawing {
    /// Under a close-up, which has the machines.
    fn strip(&mut self, toy: &Toy, world: &WorldFrame, whole: Bounds) -> bool {
        let mut area = grow(whole, -GAP);
        let has_room = readout::heading(&mut self.shapes, "", toy, world, take_top(&mut area, 22.0, 4.0));
        has_room & (self.flow(toy, None, area) <= area.height + GAP)
    }

    fn cards(&mut self, toy: &Toy, world: &WorldFrame, whole: Bounds) -> bool {
        let area = grow(whole, -20.0);
        let machines = Places::card_heights(toy, world).1.min(whole.height - CARDS_REST);
        let mut area = centred(area, machines + 24.0 + 260.0);
        let places = Places::of_cards(toy, world, take_top(&mut area, machines, 24.0));
        self.world("", toy, world, &places);
        self.controls_on_cards(toy, &places);
        readout::card(&mut self.shapes, "", toy, world, area);
        has_room_for_cards(toy, world, whole)
    }

    fn rows(&mut self, toy: &Toy, frame: &ToyFrame, whole: Bounds) -> bool {
        let is_stacked = frame.worlds.len() > 1 && frame.worlds[0].logs.len() == 1;
        let is_roomy = whole.width >= 600.0 && whole.height >= if is_stacked { 580.0 } else { 480.0 };
        let mut area = grow(whole, if is_roomy { -20.0 } else { -GAP });
        let [world] = &frame.worlds[..] else { return self.worlds(toy, frame, area, is_roomy) };
        let (least, most) = Places::row_heights(toy, world, area.width);
        let readout_least = readout::least_height(toy, world, area.width);
        let controls = controls::flow_height(toy, None, area.width);
        let rest = area.height - controls - 2.0 * GAP;
        if rest < least + readout_least && area.width >= 480.0 {
            return self.side_by_side(toy, world, area);
        }
        let machines = most.min(least + 0.6 * (rest - least - readout_least)).max(least);
        let places = Places::of_rows(toy, world, take_top(&mut area, machines, GAP));
        self.world("", toy, world, &places);
        self.flow(toy, None, take_top(&mut area, controls, if controls > 0.0 { GAP } else { 0.0 }));
        readout::card(&mut self.shapes, "", toy, world, Bounds { height: area.height.min(260.0), ..area });
        area.height >= readout_least
    }

    /// In a wide, low box, the controls and the readout are beside the machines.
    fn side_by_side(&mut self, toy: &Toy, world: &WorldFrame, area: Bounds) -> bool {
        let left = Bounds { width: (area.width * 0.56).max(260.0), ..area };
        let mut right = Bounds { x: left.right() + GAP, width: area.width - left.width - GAP, ..area };
        let (least, most) = Places::row_heights(toy, world, left.width);
        self.world("", toy, world, &Places::of_rows(toy, world, centred(left, most)));
        let controls = self.flow(toy, None, right);
        take_top(&mut right, controls, if controls > 0.0 { GAP } else { 0.0 });
        readout::card(&mut self.shapes, "", toy, world, right);
        least <= left.height && readout::least_height(toy, world, right.width) <= right.height
    }

    /// Two worlds, with the controls that they share under them.
    fn worlds(&mut self, toy: &Toy, frame: &ToyFrame, area: Bounds, is_roomy: bool) -> bool {
        let (count, first) = (frame.worlds.len(), &frame.worlds[0]);
        let is_beside = area.width >= 640.0 && (first.logs.len() > 1 || area.height < 440.0);
        let (gap, head, foot) = if is_roomy { (24.0, 30.0, 64.0) } else { (GAP, 20.0, 0.0) };
        let controls = controls::flow_height(toy, None, area.width);
        let (least, most) = Places::row_heights(toy, first, if is_beside { area.width / 2.0 } else { area.width });
        let all = if is_beside { most + head + foot } else { (most + head + foot + gap) * count as f64 - gap };
        let mut area = centred(area, all + gap + controls);
        let above = area.height - controls - gap;
        let above = take_top(&mut area, above, gap);
        let parts: Vec<_> = match is_beside {
            true => columns(above, count, 2.0 * gap).collect(),
            false => stack(above, count, gap).collect(),
        };
        let mut fits = true;
        for (index, (world, mut part)) in frame.worlds.iter().zip(parts).enumerate() {
            let prefix = &format!("world-{index}/");
            let heading = take_top(&mut part, head, 0.0);
            let machines = part.height - foot;
            self.world(prefix, toy, world, &Places::of_rows(toy, world, take_top(&mut part, machines, 12.0)));
            if is_roomy {
                self.shapes.push(readout::name(prefix, world, heading));
                readout::card(&mut self.shapes, prefix, toy, world, part);
            } else {
                fits &= readout::heading(&mut self.shapes, prefix, toy, world, heading);
            }
            fits &= machines >= least;
        }
        self.flow(toy, None, area);
        fits
    }
}
