//! Puts a toy's picture on the page: one host for its readout, and one for each stage, so that each has its own window.

use std::sync::Arc;

use kafka_lab_play::toy::{Toy, ToyFrame};
use leptos::prelude::*;
use web_platform::animation::{wants_motion, wants_transitions};
use web_platform::build::IS_PRERENDER;
use web_platform::dom::set_style_px;
use web_platform::signals::set_if_changed;

use super::{DrawCloseUp, Slot, Stage, ToyPicture};
use crate::host::{Host, Picture, STILL_WIDTHS, Transition};
use crate::paint::element::number;
use crate::paint::shape::{Bounds, rect};
use crate::paint::svg_text;
use crate::paint::viewport::Viewport;

/// A lower box is one that hasn't been laid out yet.
const HEIGHT_MIN: f64 = 64.0;
/// At this speed, a mark has slid into place before the next hop ends.
const SPEED: f64 = 1.6;

/// `clock_ms` is the simulated time, and `slots` is kept up to date, in CSS pixels from the box's corner.
pub fn toy_view(
    label: &'static str,
    toy: Arc<Toy>,
    frame: Signal<Arc<ToyFrame>>,
    clock_ms: Signal<f64>,
    slots: RwSignal<Vec<(Slot, Bounds)>>,
    close_up: Box<DrawCloseUp<'static>>,
) -> AnyView {
    let count = if IS_PRERENDER { 0 } else { frame.read_untracked().worlds.len() };
    // The first host takes over the machines of the picture before it.
    let (stages, host) = (Vec::from_iter((0..count).map(|_| Host::animated())), Host::animated());
    let stills = |index: usize| {
        let size = (STILL_WIDTHS[index], usual_height(STILL_WIDTHS[index]));
        still(&ToyPicture::new(&toy, &frame.get(), size, &*close_up), clock_ms.get(), label)
    };
    let readout = host.view(&stills, None);
    let boxes = stages.iter().map(|host| {
        view! { <div class="stage-canvas toy-stage" node_ref=host.frame>{host.view(&|_| String::new(), None)}</div> }
    });
    let boxes = boxes.collect_view();
    let size = Memo::new(move |_| host.size.get().map(|size| (size.width, size.height_to_fill)));
    Effect::new(move |shown: Option<Option<(ToyPicture, Arc<ToyFrame>)>>| {
        let (frame, clock_ms, (width, height)) = (frame.get(), clock_ms.get(), size.get()?);
        let size = (width, height.unwrap_or_else(|| usual_height(width)).floor());
        if size.1 < HEIGHT_MIN || stages.iter().any(|host| host.size.read().is_none()) {
            return None;
        }
        let goes_on =
            |(picture, earlier): &(ToyPicture, Arc<ToyFrame>)| picture.size == size && earlier.now <= frame.now;
        let (picture, changes) = match shown.flatten().filter(goes_on) {
            Some((picture, earlier)) if Arc::ptr_eq(&earlier, &frame) => (picture, None),
            Some((mut picture, _)) => {
                let has_changed = picture.update(&toy, &frame, &*close_up);
                let transition = if wants_transitions() { Transition::Play(SPEED) } else { Transition::Glide };
                (picture, Some((transition, has_changed)))
            }
            None => (ToyPicture::new(&toy, &frame, size, &*close_up), Some((Transition::Cut, true))),
        };
        if let Some((transition, _)) = changes {
            let scale = picture.scale;
            let (shapes, viewport) = (picture.readout.clone(), Viewport::scaled(size.0 / scale, size.1 / scale, scale));
            host.update(|surface| surface.show(Picture { shapes, viewport, ..Picture::default() }, transition));
            set_if_changed(slots, picture.slots.iter().map(|(slot, bounds)| (*slot, bounds.scaled(scale))).collect());
        }
        for (host, stage) in stages.iter().zip(&picture.stages) {
            if let Some((transition, true)) = changes {
                show(*host, stage, picture.scale, transition);
            }
            let clock_ms = wants_motion().then_some(clock_ms);
            host.update(|surface| {
                surface.show_clocked([stage.cursors.clone(), stage.traffic(clock_ms, surface.scroll_px())].concat())
            });
        }
        Some((picture, frame))
    });
    view! { <div class="stage-canvas" role="group" aria-label=label node_ref=host.frame>{readout}</div> {boxes} }
        .into_any()
}

/// Where the page doesn't give it one.
fn usual_height(width: f64) -> f64 {
    (0.65 * width).max(400.0)
}

fn show(host: Host, stage: &Stage, scale: f64, transition: Transition) {
    if let Some(element) = host.frame.get_untracked() {
        let Bounds { x, y, width, height } = stage.area.scaled(scale);
        for (name, px) in [("left", x), ("top", y), ("width", width), ("height", height)] {
            set_style_px(&element, name, px);
        }
    }
    let (shapes, viewport) = (stage.shapes.clone(), stage.viewport.zoomed(scale));
    host.update(|surface| surface.show(Picture { shapes, viewport, ..Picture::default() }, transition));
}

/// The whole picture at this time, as SVG text.
#[must_use]
pub fn still(picture: &ToyPicture, clock_ms: f64, label: &str) -> String {
    let (width, height) = picture.size;
    let whole = rect(0.0, 0.0, width / picture.scale, height / picture.scale);
    let mut parts =
        vec![(rect(0.0, 0.0, width, height), picture.scale, svg_text::of_shapes(&picture.readout, whole, label))];
    for stage in &picture.stages {
        let Viewport { width, height, scroll, insets: [left, right], .. } =
            stage.viewport.zoomed(1.0 / stage.viewport.scale);
        let shapes = [stage.shapes.clone(), stage.cursors.clone(), stage.traffic(Some(clock_ms), scroll)].concat();
        let window = rect(left, 0.0, width - left - right, height);
        let svg = svg_text::document(&shapes, rect(scroll, 0.0, width, height), Some(window), label);
        parts.push((stage.area.scaled(picture.scale), picture.scale * stage.viewport.scale, svg));
    }
    let groups = parts.into_iter().map(|(area, scale, svg)| {
        format!("<g transform=\"translate({} {}) scale({})\">{svg}</g>", number(area.x), number(area.y), number(scale))
    });
    svg_text::around(&String::from_iter(groups), width, height, label)
}
