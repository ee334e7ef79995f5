//! How large the design is drawn. It is laid out again for each size, so nothing scrolls sideways.

use kafka_lab_design::topology::System;
use leptos::prelude::*;

use super::drawing::WIDTH_PX_MIN;
use crate::board::Board;
use crate::diagram::{Detail, Layout};
use crate::placement::reveal_soon;
use crate::tool_words as words;
use web_platform::dom::find;
use web_platform::dom::window_height;
use web_widgets::controls::guarded_button;

const SCALES: [f64; 10] = [0.4, 0.5, 0.6, 0.75, 0.9, 1.0, 1.15, 1.3, 1.5, 2.0];
/// The header, the tools and the transport.
const BARS_PX: f64 = 300.0;
/// A frame's own height follows its content.
const EMBED_HEIGHT_PX: f64 = 560.0;
/// In a fitted frame: the heading, the tools, the transport and the promises.
const FRAME_BARS_PX: f64 = 340.0;
const PHONE_PX: f64 = 544.0;
/// A design only shrinks this far by itself.
const LEGIBLE_SCALE: f64 = 0.6;

#[derive(Clone, Copy)]
pub(super) struct Zoom {
    pub scale: Memo<f64>,
    chosen: RwSignal<Option<f64>>,
    width: RwSignal<Option<f64>>,
    detail: Memo<Detail>,
}

fn scales(width: f64) -> impl DoubleEndedIterator<Item = f64> {
    SCALES.into_iter().filter(move |scale| width / scale >= WIDTH_PX_MIN.into())
}

fn fitting(system: &System, detail: &Detail, width: f64, height: f64) -> f64 {
    let fits = |it: &f64| *it <= 1.0 && Layout::with_detail(system, width / it, detail).height * it <= height;
    scales(width).rfind(fits).unwrap_or(SCALES[0])
}

/// The height that a fitted frame leaves for the drawing. A phone scrolls instead.
pub(super) fn room_in_frame(width: f64) -> Option<f64> {
    (width > PHONE_PX && find(":root[data-fit]").is_some()).then(|| window_height() - FRAME_BARS_PX)
}

impl Zoom {
    pub(super) fn new(board: Board, width: RwSignal<Option<f64>>, detail: Memo<Detail>) -> Zoom {
        let chosen = RwSignal::new(None::<f64>);
        let scale = Memo::new(move |_| match (width.get(), chosen.get()) {
            (Some(width), Some(chosen)) => scales(width).rfind(|it| *it <= chosen).unwrap_or(1.0),
            (Some(width), None) if let Some(room) = room_in_frame(width) => {
                fitting(&board.shown.get(), &Detail { selected: None, ..detail.get() }, width, room).max(LEGIBLE_SCALE)
            }
            _ => 1.0,
        });
        Zoom { scale, chosen, width, detail }
    }

    pub(super) fn step_buttons(self) -> AnyView {
        let step = move |label: &'static str, is_in: bool| {
            let next = move || {
                let mut scales = scales(self.width.get().unwrap_or_default());
                if is_in { scales.find(|it| *it > self.scale.get()) } else { scales.rfind(|it| *it < self.scale.get()) }
            };
            guarded_button("button-plain", label, move || next().is_some(), move || self.chosen.set(next()))
        };
        view! { {step(words::ZOOM_IN, true)} {step(words::ZOOM_OUT, false)} }.into_any()
    }

    pub(super) fn fit_button(self, board: Board) -> AnyView {
        let fit = move || {
            let width = self.width.get().unwrap_or_default();
            let room = if board.host.is_some() { EMBED_HEIGHT_PX } else { window_height() - BARS_PX };
            let scale = fitting(&board.shown.get(), &self.detail.get(), width, room_in_frame(width).unwrap_or(room));
            self.chosen.set(Some(scale).filter(|it| *it < 1.0));
            reveal_soon(".design".to_owned(), ".design");
        };
        guarded_button("button-plain", words::FIT, || true, fit)
    }
}
