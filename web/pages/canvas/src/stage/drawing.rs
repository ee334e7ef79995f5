//! Paints the diagram. The boxes are only painted again when their contents change.

use leptos::html::Div;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;

use super::dragging::Dragging;
use super::handles::Handles;
use crate::board::Board;
use crate::diagram::{self, Contents, Layout};
use crate::words;
use web_drawing::animator::glide::Glide;
use web_drawing::paint::painter::Painter;
use web_drawing::paint::shape::{Bounds, Plane};
use web_platform::animation::{use_animation_frames, use_is_on_screen, wants_transitions};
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
    let (glide, is_gliding) = (StoredValue::new(Glide::default()), RwSignal::new(false));
    let paint = move |change: &mut dyn FnMut(&mut Glide, &mut Painter) -> Result<(), JsValue>| {
        if let Some(Err(error)) = painter.write_value().as_mut().map(|it| change(&mut glide.write_value(), it)) {
            web_sys::console::error_1(&error);
        }
        set_if_changed(is_gliding, glide.read_value().is_moving());
    };
    use_animation_frames(is_gliding.into(), move |ms| paint(&mut |glide, painter| glide.advance(painter, ms)));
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
            selected: player.inspection.number.get(),
        }
    });
    Effect::new(move |before: Option<Option<(f64, Vec<Bounds>)>>| {
        let Some(layout) = &*layout.read() else { return None };
        let places = Vec::from_iter(layout.nodes.iter().map(|node| node.bounds));
        let moves = before.flatten().is_some_and(|it| it.0 == layout.width && it.1 != places) && wants_transitions();
        paint(&mut |glide, painter| {
            painter.set_scaled_size(layout.width, layout.height, dragging.scale.get())?;
            glide.show(painter, diagram::shapes(layout, &contents.read()), moves)
        });
        Some((layout.width, places))
    });
    Effect::new(move |_| {
        let Some(layout) = &*layout.read() else { return };
        let mut shapes = diagram::transfers(layout, &player.flow.read().transfers, player.is_watching());
        let arrow = board.editing.selection.read().arrow;
        shapes.extend(layout.wires.iter().find(|wire| Some(wire.edge) == arrow).map(diagram::selected_wire));
        shapes.extend(dragging.shape(board, layout));
        paint(&mut |_, painter| painter.show(Plane::Fixed, &shapes));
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
