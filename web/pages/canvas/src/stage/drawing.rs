//! Paints the diagram. The boxes are only painted again when their contents change.

use leptos::html::Div;
use leptos::prelude::*;

use super::dragging::Dragging;
use super::handles::Handles;
use crate::board::Board;
use crate::diagram::{self, Contents, Layout};
use crate::words;
use web_drawing::paint::painter::Painter;
use web_drawing::paint::shape::{Plane, Shape};
use web_platform::animation::use_is_on_screen;
use web_platform::build::{IS_BROWSER, IS_PRERENDER};
use web_platform::dom::observe_size;
use web_platform::signals::set_if_changed;

pub(super) const WIDTH_PX_MIN: i32 = 300;
/// Stages count up from 0, and cluster views down from the maximum.
const PAINTER_ID: u32 = u32::MAX / 2;

#[component]
pub(super) fn Drawing(
    board: Board,
    dragging: Dragging,
    layout: Memo<Option<Layout>>,
    width: RwSignal<Option<f64>>,
) -> impl IntoView {
    let (player, canvas, ruler) = (board.player, NodeRef::<Div>::new(), NodeRef::<Div>::new());
    let painter = StoredValue::new_local(None::<Painter>);
    player.run(board.system, use_is_on_screen(canvas));
    Effect::new(move |_| {
        let Some((canvas, ruler)) = canvas.get().zip(ruler.get()) else { return };
        painter.set_value(Painter::new(&canvas, PAINTER_ID).ok());
        // The canvas itself can't be observed, because its height follows from its width.
        let measure = move || set_if_changed(width, Some(canvas.client_width().max(WIDTH_PX_MIN).into()));
        measure();
        observe_size(&ruler, Box::new(measure));
    });
    let paint = move |plane, shapes: &[Shape]| {
        if let Some(Err(error)) = painter.write_value().as_mut().map(|painter| painter.show(plane, shapes)) {
            web_sys::console::error_1(&error);
        }
    };
    let pinned = Memo::new(move |_| {
        let pins = board.pins().into_iter().filter(|_| board.is_current.get());
        pins.map(|(_, finding)| (finding.at, finding.harm)).collect::<Vec<_>>()
    });
    let contents = Memo::new(move |_| {
        let flow = player.flow.read();
        let focus = player.watched.get().map(|watched| watched.focus);
        Contents {
            nodes: flow.nodes.clone(),
            harm: flow.harm.clone(),
            survived: flow.survived,
            pinned: pinned.get(),
            focus,
        }
    });
    Effect::new(move |_| {
        let Some(layout) = &*layout.read() else { return };
        _ = painter
            .read_value()
            .as_ref()
            .map(|painter| painter.set_scaled_size(layout.width, layout.height, dragging.scale.get()));
        paint(Plane::Scrolled, &diagram::shapes(layout, &contents.read()));
    });
    Effect::new(move |_| {
        let Some(layout) = &*layout.read() else { return };
        let mut shapes = diagram::transfers(layout, &player.flow.read().transfers, player.is_watching());
        let arrow = board.editing.selection.read().arrow;
        shapes.extend(layout.wires.iter().find(|wire| Some(wire.edge) == arrow).map(diagram::selected_wire));
        shapes.extend(dragging.shape(board, layout));
        paint(Plane::Fixed, &shapes);
    });
    let harm = Memo::new(move |_| contents.read().harm.as_ref().map(|(_, harm)| harm.clone()));
    let on_down = move |event| _ = layout.get().map(|layout| dragging.press_background(board, &layout, &event));
    view! {
        <div class="design-area" on:pointerdown=on_down>
            <div class="design" role="group" aria-label=words::BOXES tabindex="-1">
                <div node_ref=ruler></div>
                <div class="design-canvas" aria-hidden=IS_BROWSER.then_some("true") node_ref=canvas>
                    {IS_PRERENDER.then(|| stills(board))}
                </div>
                <Handles board dragging layout/>
                <p class="unseen" role="status">{move || harm.get()}</p>
            </div>
        </div>
    }
}

/// For a prerendered page. The style sheet shows the one that fits.
fn stills(board: Board) -> AnyView {
    let system = board.system.get_untracked();
    let stills = [("phone", 360.0), ("middle", 560.0), ("wide", 880.0)].map(|(name, width)| {
        view! { <div class=format!("first-picture {name}") inner_html=diagram::svg(&system, width)></div> }
    });
    stills.collect_view().into_any()
}
