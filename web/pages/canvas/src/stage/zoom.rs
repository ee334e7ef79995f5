//! How large the design is drawn. It is laid out again for each size, so nothing scrolls sideways.

use kafka_lab_design::topology::System;
use leptos::prelude::*;

use super::drawing::WIDTH_PX_MIN;
use crate::board::Board;
use crate::diagram::Layout;
use crate::placement::reveal_soon;
use crate::tool_words as words;
use web_platform::dom::find;
use web_platform::dom::window_height;
use web_widgets::controls::guarded_button;

const SCALES: [f64; 10] = [0.4, 0.5, 0.6, 0.75, 0.9, 1.0, 1.15, 1.3, 1.5, 2.0];
/// A design only grows by itself while it stays this low, and its boxes keep room for their names.
const SMALL_HEIGHT_PX: f64 = 380.0;
const BOX_WIDTH_MIN: f64 = 170.0;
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
}

fn scales(width: f64) -> impl DoubleEndedIterator<Item = f64> {
    SCALES.into_iter().filter(move |scale| width / scale >= WIDTH_PX_MIN.into())
}

fn filling(system: &System, width: f64) -> f64 {
    let plain = Layout::new(system, width);
    let fits = |scale: &f64| {
        let grown = Layout::new(system, width / scale);
        let mut boxes = grown.nodes.iter().zip(&plain.nodes);
        grown.height * scale <= SMALL_HEIGHT_PX
            && boxes.all(|(it, was)| it.cell == was.cell && it.bounds.width >= BOX_WIDTH_MIN)
    };
    let may_grow = !plain.is_vertical && plain.height <= SMALL_HEIGHT_PX;
    scales(width).filter(|it| may_grow && (1.1..=1.5).contains(it)).take_while(fits).last().unwrap_or(1.0)
}

fn fitting(system: &System, width: f64, height: f64) -> f64 {
    let fits = |it: &f64| *it <= 1.0 && Layout::new(system, width / it).height * it <= height;
    scales(width).rfind(fits).unwrap_or(SCALES[0])
}

/// The height that a fitted frame leaves for the drawing. A phone scrolls instead.
fn room_in_frame(width: f64) -> Option<f64> {
    (width > PHONE_PX && find(":root[data-fit]").is_some()).then(|| window_height() - FRAME_BARS_PX)
}

impl Zoom {
    pub(super) fn new(board: Board, width: RwSignal<Option<f64>>) -> Zoom {
        let chosen = RwSignal::new(None::<f64>);
        let scale = Memo::new(move |_| match (width.get(), chosen.get()) {
            (Some(width), Some(chosen)) => scales(width).rfind(|it| *it <= chosen).unwrap_or(1.0),
            (Some(width), None) if let Some(room) = room_in_frame(width) => {
                fitting(&board.shown.get(), width, room).max(LEGIBLE_SCALE)
            }
            (Some(width), None) => filling(&board.shown.get(), width),
            (None, _) => 1.0,
        });
        Zoom { scale, chosen, width }
    }

    pub(super) fn buttons(self, board: Board) -> AnyView {
        let width = move || self.width.get().unwrap_or_default();
        let step = move |sign: &'static str, label: &'static str, is_in: bool| {
            let next = move || match is_in {
                true => scales(width()).find(|it| *it > self.scale.get()),
                false => scales(width()).rfind(|it| *it < self.scale.get()),
            };
            view! {
                <button class="button-plain" type="button" aria-label=label title=label
                    aria-disabled=move || next().is_none().to_string()
                    on:click=move |_| _ = next().map(|it| self.chosen.set(Some(it)))>{sign}</button>
            }
        };
        let fit = move || {
            let room = if board.host.is_some() { EMBED_HEIGHT_PX } else { window_height() - BARS_PX };
            let scale = fitting(&board.shown.get(), width(), room_in_frame(width()).unwrap_or(room));
            self.chosen.set(Some(scale).filter(|it| *it < 1.0));
            reveal_soon(".design".to_owned(), ".design");
        };
        let fit = guarded_button("button-plain", words::FIT, || true, fit);
        view! { {step("\u{2212}", words::ZOOM_OUT, false)} {step("+", words::ZOOM_IN, true)} {fit} }.into_any()
    }
}
