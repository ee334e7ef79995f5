//! The tapes of a window, drawn by the layers of every stage.

use std::sync::Arc;

use kafka_lab_inspect::inspect::{Part, TransactionRow, Window};
use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::{Frame, TapeId};
use leptos::prelude::*;
use leptos::svg::Svg;

use super::marks::{NAME_PX, ROW_PX, marks, transactions as lines, transactions_px};
use super::pointing::{Pointing, show_stop};
use super::reading::Reading;
use super::tape::range;
use super::words;
use web_drawing::paint::element::{self, number};
use web_drawing::paint::shape::{Shape, Target};
use web_drawing::paint::svg_text::inside;
use web_drawing::pictures::stage::layers::{self, Layer, batches, cells, epochs, ruler};
use web_drawing::pictures::stage::{Layout, Subject, View};
use web_platform::build::IS_PRERENDER;

/// A file has no readers and nothing in flight.
const LAYERS: &[Layer] = &[ruler::layer, epochs::layer, batches::layer, cells::layer];
/// What stays free at both ends.
const MARGIN_PX: f64 = 12.0;
/// What a page that is rendered at build time is drawn for.
const BUILT_WIDTH_PX: f64 = 900.0;

#[component]
pub(super) fn Picture(reading: Reading, window: Arc<Window>, transactions: Vec<TransactionRow>) -> impl IntoView {
    let Drawn { shapes, layout, left, width, height } = draw(&window, &transactions);
    let stop = RwSignal::new(first_stop(&shapes, &window, reading));
    let things = shapes.iter().map(|shape| match &shape.target {
        Some(target) => thing(shape, target, &window, stop, reading),
        None => view! {
            <g class=format!("shape {}", shape.class) data-key=shape.key.to_string()
                transform=element::transform(shape.at) aria-hidden="true" inner_html=inside(shape)></g>
        }
        .into_any(),
    });
    let things: Vec<AnyView> = things.collect();
    let picture: NodeRef<Svg> = NodeRef::new();
    Effect::new(move |_| picture.get().iter().for_each(|picture| show_stop(picture, reading)));
    let label = range(&window);
    let pointing = Arc::new(Pointing { shapes, layout, window, stop, reading });
    let on_key = Arc::clone(&pointing);
    view! {
        <svg class="stage-svg" width=number(width) height=number(height)
            viewBox=format!("{} 0 {} {}", number(left), number(width), number(height)) role="group" aria-label=label
            node_ref=picture on:click=move |event| pointing.click(&event) on:keydown=move |event| on_key.key(&event)>
            {things}
        </svg>
    }
}

struct Drawn {
    shapes: Vec<Shape>,
    layout: Layout,
    left: f64,
    width: f64,
    height: f64,
}

fn draw(window: &Window, transactions: &[TransactionRow]) -> Drawn {
    let tapes = window.parts.iter().map(|part| part.tape.clone()).collect();
    let frame = Frame { tapes, ..Frame::default() };
    let root = if IS_PRERENDER { None } else { document().document_element() };
    let width_px = root.map_or(BUILT_WIDTH_PX, |root| root.client_width().into());
    let view = View { scroll_px: Some(0.0), ..View::of_width(width_px) };
    let mut layout = Layout::of(&frame, &view);
    let (first, end) = (window.first, window.end);
    // All of it is drawn, and nothing beside it: it is one window of a long tape.
    layout.visible = first.0..end.0;
    let names = if window.parts.len() > 1 { NAME_PX } else { 0.0 };
    let (left, right) = (layout.x_from_offset(first) - MARGIN_PX - names, layout.x_from_offset(end) + MARGIN_PX);
    layout.content_width_px = right;
    let mut shapes = layers::draw(LAYERS, &frame, &layout);
    shapes.extend(marks(window, &layout));
    shapes.extend(lines(window, transactions, &layout));
    // No readers stand under a file's epochs.
    let below = ROW_PX + transactions_px(transactions) + MARGIN_PX / 2.0;
    let height = layout.tapes.last().map_or(0.0, |row| row.epoch_top + layout.metrics.epoch_row + below);
    Drawn { shapes, layout, left, width: right - left, height }
}

/// The key of the thing that Tab reaches first: what was chosen, or what is next to it.
fn first_stop(shapes: &[Shape], window: &Window, reading: Reading) -> String {
    let chosen = reading.chosen.get_untracked().unwrap_or(window.from);
    let tape = window.parts.iter().find(|part| part.side == chosen.side).or(window.parts.first());
    let key_of = |offset: Offset| {
        let subject = Subject::Cell { tape: tape?.tape.id.clone(), offset };
        let has = |shape: &&Shape| shape.target.as_ref().is_some_and(|target| target.subject == subject);
        shapes.iter().find(has).map(|shape| shape.key.to_string())
    };
    // What was chosen may stand behind the last batch.
    let near = if chosen.offset >= window.end { Offset(window.end.0 - 1) } else { window.first };
    key_of(chosen.offset).or_else(|| key_of(near)).unwrap_or_default()
}

pub(super) fn part_of<'a>(window: &'a Window, tape: &TapeId) -> Option<&'a Part> {
    window.parts.iter().find(|part| part.tape.id == *tape)
}

/// What can be chosen.
fn thing(shape: &Shape, target: &Target, window: &Window, stop: RwSignal<String>, reading: Reading) -> AnyView {
    let at = match &target.subject {
        Subject::Cell { tape, offset } => part_of(window, tape).map(|part| (part.side, *offset)),
        _ => None,
    };
    let differs = at.is_some_and(|(side, offset)| {
        window.parts.iter().any(|part| part.side == side && part.differs.binary_search(&offset).is_ok())
    });
    let spoken = element::spoken(shape, &target.label);
    let spoken = if differs { format!("{spoken}, {}", words::DIFFERS) } else { spoken };
    let is_chosen = move || at.is_some() && reading.chosen.get().map(|chosen| (chosen.side, chosen.offset)) == at;
    // One attribute: the next window's things take the places of these.
    let name = shape.class;
    let class = move || format!("shape {name}{}", if is_chosen() { " is-selected" } else { "" });
    let key = shape.key.to_string();
    let tab_index = move || if stop.with(|stop| *stop == key) { "0" } else { "-1" };
    view! {
        <g class=move || class() data-key=shape.key.to_string() transform=element::transform(shape.at) role="button"
            aria-label=spoken tabindex=move || tab_index() inner_html=inside(shape)></g>
    }
    .into_any()
}
