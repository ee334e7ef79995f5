//! How large the reader has asked for the design. It is laid out again for each size, so nothing scrolls sideways.

use kafka_lab_design::topology::System;
use leptos::prelude::*;

use super::drawing::WIDTH_PX_MIN;
use crate::board::Board;
use crate::diagram::{Detail, Layout};
use crate::placement::reveal_soon;
use crate::tool_words as words;
use web_platform::dom::window_height;
use web_widgets::controls::guarded_button;

const SCALES: [f64; 10] = [0.4, 0.5, 0.6, 0.75, 0.9, 1.0, 1.15, 1.3, 1.5, 2.0];
/// The header, the tools and the transport.
const BARS_PX: f64 = 300.0;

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

impl Zoom {
    pub(super) fn new(width: RwSignal<Option<f64>>, detail: Memo<Detail>) -> Zoom {
        let chosen = RwSignal::new(None::<f64>);
        let scale = Memo::new(move |_| {
            let scale = width.get().zip(chosen.get());
            scale.and_then(|(width, chosen)| scales(width).rfind(|it| *it <= chosen)).unwrap_or(1.0)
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
            let scale = fitting(&board.shown.get(), &self.detail.get(), width, window_height() - BARS_PX);
            self.chosen.set(Some(scale).filter(|it| *it < 1.0));
            reveal_soon(".design".to_owned(), ".design");
        };
        guarded_button("button-plain", words::FIT, || true, fit)
    }
}
