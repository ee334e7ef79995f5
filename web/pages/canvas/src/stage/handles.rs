//! The buttons that lie over the drawing: each box, its handle for connections, and its pins.

use kafka_lab_design::topology::{NodeId, NodeKind};
use leptos::ev::{KeyboardEvent, MouseEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;

use super::controls::Controls;
use super::dragging::{Dragged, Dragging};
use crate::board::Board;
use crate::diagram::{Layout, PlacedNode};
use crate::editing::{MOVES, box_id};
use crate::promises::Pins;
use crate::{live_words, words};
use web_platform::dom::set_style_px;
use web_platform::focus::focus_soon;

#[component]
pub(super) fn Handles(board: Board, dragging: Dragging, layout: Memo<Option<Layout>>) -> impl IntoView {
    let ids = move || layout.read().iter().flat_map(|it| &it.nodes).map(|placed| placed.node.id).collect::<Vec<_>>();
    view! { <For each=ids key=|id| *id children=move |id| handle(board, dragging, layout, id)/> }
}

fn handle(board: Board, dragging: Dragging, layout: Memo<Option<Layout>>, id: NodeId) -> AnyView {
    let (element, editing) = (NodeRef::<Div>::new(), board.editing);
    Effect::new(move |_| {
        let (element, layout) = (element.get()?, layout.read());
        let placed = layout.as_ref()?.node(id)?;
        let (at, port) = (placed.bounds, layout.as_ref()?.port(placed));
        let lengths = [at.x, at.y, at.width, at.height, port.x - at.x, port.y - at.y];
        for (property, px) in ["left", "top", "width", "height", "--port-x", "--port-y"].into_iter().zip(lengths) {
            set_style_px(&element, property, px * dragging.scale.get());
        }
        Some(())
    });
    let text =
        move |of: fn(&Layout, &PlacedNode) -> String| layout.read().as_ref().and_then(|it| Some(of(it, it.node(id)?)));
    let tally = Memo::new(move |_| board.player.flow.read().tallies.iter().find(|it| it.0 == id).map(|it| it.1));
    let label = move || Some(text(describe)? + &tally.get().map(live_words::describe_tally).unwrap_or_default());
    let port_label = move || text(|_, placed| words::connect(&placed.node));
    let has_port = move || match id {
        NodeId::Gateway => false,
        NodeId::Destination(_) => {
            board.system.get().topology.input(id) == Some(NodeId::SOURCE) || board.can_connect(id, NodeId::Relay)
        }
        _ => layout
            .read()
            .as_ref()
            .and_then(|layout| layout.node(id))
            .is_none_or(|it| it.node.kind != NodeKind::RetryTopic),
    };
    let is_loose = move || layout.read().as_ref().is_some_and(|layout| layout.output(id).is_none());
    let accepts = move || Some(board.can_connect(editing.connecting.get().filter(|from| *from != id)?, id).to_string());
    let is_connecting = move || editing.connecting.get() == Some(id);
    // A finger on a box scrolls the page.
    let on_box_down = move |event: PointerEvent| {
        if event.pointer_type() == "mouse" && id != NodeId::Gateway {
            dragging.press(Dragged::Moved(id), &event);
        }
    };
    let on_key = move |event| on_key(board, layout, id, &event);
    let on_port =
        move |_| if editing.connecting.get().is_some() { board.press(id) } else { board.start_connection(id) };
    view! {
        <div class="design-node" node_ref=element data-node=id.to_string() data-accepts=move || accepts()>
            <button class="design-box" type="button" id=box_id(id) aria-label=move || label()
                aria-expanded=move || (editing.selected.get() == Some(id)).to_string()
                class:is-selected=move || editing.selection.read().boxes.contains(&id)
                on:click=move |event| on_click(board, id, &event) on:pointerdown=on_box_down on:keydown=on_key></button>
            <button class="design-port" class:is-loose=move || is_loose() type="button" hidden=move || !has_port()
                aria-label=move || port_label() title=move || port_label()
                aria-pressed=move || is_connecting().to_string() on:click=on_port
                on:pointerdown=move |event| dragging.press(Dragged::Wire(id), &event)></button>
            <Controls board node=id layout scale=dragging.scale/>
            <Pins board node=id/>
        </div>
    }
    .into_any()
}

fn on_click(board: Board, id: NodeId, event: &MouseEvent) {
    if event.shift_key() || event.ctrl_key() || event.meta_key() {
        return board.toggle(id);
    }
    board.press(id);
    if event.detail() == 2 && board.system.get_untracked().topology.is_renamable(id) {
        board.editing.is_renaming.set(true);
    }
}

fn on_key(board: Board, layout: Memo<Option<Layout>>, id: NodeId, event: &KeyboardEvent) {
    let step = MOVES.into_iter().find(|(key, ..)| event.shift_key() && *key == event.key());
    if let Some(((.., step), layout)) = step.zip(layout.get_untracked()) {
        event.prevent_default();
        board.move_by(&layout, id, step);
        focus_soon(format!("#{}", box_id(id)));
    } else if event.shift_key() && event.key() == "Enter" {
        event.prevent_default();
        board.toggle(id);
    }
}

fn describe(layout: &Layout, placed: &PlacedNode) -> String {
    let inputs = layout.wires.iter().filter(|wire| wire.edge.to == placed.node.id);
    words::describe(&placed.node, inputs.filter_map(|wire| Some(&layout.node(wire.edge.from)?.node)))
}
