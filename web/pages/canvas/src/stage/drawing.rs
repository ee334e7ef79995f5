//! Paints the diagram. The boxes are only painted again when their contents change.

use leptos::prelude::*;

use super::dragging::Dragging;
use super::handles::Handles;
use crate::board::Board;
use crate::diagram::{self, Contents, Layout};
use crate::words;
use web_drawing::host::{Host, Picture, Transition};
use web_drawing::paint::shape::Bounds;
use web_drawing::paint::viewport::Viewport;
use web_platform::animation::use_is_on_screen;
use web_platform::build::IS_BROWSER;
use web_platform::signals::set_if_changed;

pub(super) const WIDTH_PX_MIN: i32 = 300;
/// For a prerendered page.
const STILL_WIDTHS: [f64; 3] = [360.0, 560.0, 880.0];

#[component]
pub(super) fn Drawing(
    board: Board,
    dragging: Dragging,
    layout: Memo<Option<Layout>>,
    width: RwSignal<Option<f64>>,
) -> impl IntoView {
    let (player, host) = (board.player, Host::animated());
    player.run(board.system, board.promises, use_is_on_screen(host.frame));
    Effect::new(move |_| set_if_changed(width, host.size.get().map(|size| size.width.max(WIDTH_PX_MIN.into()))));
    let pinned = Memo::new(move |_| {
        let pins = board.pins().into_iter().filter(|_| board.is_current.get());
        pins.map(|(_, finding)| (finding.at, finding.harm)).collect::<Vec<_>>()
    });
    let contents = Memo::new(move |_| Contents {
        pinned: pinned.get(),
        focus: player.watched.get().map(|watched| watched.focus),
        selected: player.inspection.number.get(),
        traffic_percent: player.traffic_percent.get(),
        ..Contents::of(player.flow.get())
    });
    Effect::new(move |before: Option<Option<(f64, Vec<Bounds>)>>| {
        let Some(layout) = &*layout.read() else { return None };
        let places = Vec::from_iter(layout.nodes.iter().map(|node| node.bounds));
        let is_rearranged = before.flatten().is_some_and(|(width, old)| width == layout.width && old != places);
        let viewport = Viewport::scaled(layout.width, layout.height, dragging.scale.get());
        let picture = Picture { shapes: diagram::shapes(layout, &contents.read()), viewport, ..Picture::default() };
        host.update(|surface| surface.show(picture, Transition::Live(is_rearranged)));
        Some((layout.width, places))
    });
    Effect::new(move |_| {
        let Some(layout) = &*layout.read() else { return };
        let mut shapes = diagram::transfers(layout, &player.flow.read().transfers, player.is_watching());
        let arrow = board.editing.selection.read().arrow;
        shapes.extend(layout.wires.iter().find(|wire| Some(wire.edge) == arrow).map(diagram::selected_wire));
        shapes.extend(dragging.shape(board, layout));
        host.update(|surface| surface.show_clocked(shapes));
    });
    let harm = Memo::new(move |_| contents.read().harm.as_ref().map(|(_, harm)| harm.clone()));
    let on_down = move |event| _ = layout.get().map(|layout| dragging.press_background(board, &layout, &event));
    view! {
        <div class="design-area" on:pointerdown=on_down>
            <div class="design" role="group" aria-label=words::BOXES tabindex="-1">
                <div class="design-canvas" aria-hidden=IS_BROWSER.then_some("true") node_ref=host.frame>
                    {host.view(&|index| diagram::svg(&board.system.get(), STILL_WIDTHS[index]), None)}
                </div>
                <Handles board dragging layout/>
                <p class="unseen" role="status">{move || harm.get()}</p>
            </div>
        </div>
    }
}
