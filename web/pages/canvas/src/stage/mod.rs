//! The working area: the tools, the drawing with its controls, the cluster and the transport.

mod choices;
mod cluster;
mod dragging;
mod drawing;
mod handles;
mod inspector;
mod prompt;
mod tools;
mod transport;
mod zoom;

use kafka_lab_design::topology::NodeId;
use leptos::prelude::*;

use self::cluster::Cluster;
use self::dragging::Dragging;
use self::drawing::Drawing;
use self::inspector::Inspector;
use self::prompt::Prompt;
use self::tools::Tools;
use self::transport::Transport;
use self::zoom::Zoom;
use super::board::Board;
use super::diagram::Layout;
use super::editing::box_id;
use super::guide::Guide;
use super::inspection::{self, RecordCard};
use super::placement::{reveal, reveal_soon};
use super::player::Player;
use super::selection::SelectionBar;
use super::words;
use web_platform::signals::on_change;

#[component]
pub(super) fn Stage(board: Board) -> impl IntoView {
    let (player, width) = (board.player, RwSignal::new(None));
    let zoom = Zoom::new(board, width);
    let layout = Memo::new(move |_| width.get().map(|width| Layout::new(&board.shown.get(), width / zoom.scale.get())));
    let dragging = Dragging::new(board, layout, zoom.scale);
    let isr_warning = move || {
        let (isr, design) = board.isr_of(&board.system.get())?;
        Some(view! { <p class="canvas-isr canvas-bad">{isr.warning(&design)}</p> })
    };
    // The prompt already says what is missing.
    let gap = Memo::new(move |_| board.shown.get().gap().map(|gap| gap.says));
    let caption = Memo::new(move |_| match player.inspection.is_on.get() {
        true => Some(inspection::words::HINT.to_owned()),
        false => Some(player.flow.read().caption.clone()).filter(|it| gap.read().as_ref() != Some(it)),
    });
    let is_watching = Memo::new(move |_| player.is_watching() && board.show.read().is_none());
    let has_brokers = Memo::new(move |_| !player.flow.read().brokers.is_empty());
    follow_replay(player);
    board.run_shows();
    view! {
        <section class="canvas-stage" aria-label=words::PICTURE>
            {board.opened.read_value().is_guided().then(|| view! { <Guide board/> })}
            <Tools board dragging/>
            <Prompt board/>
            {move || isr_warning()}
            <div class="canvas-view"><SelectionBar board/>{zoom.buttons(board)}</div>
            <Drawing board dragging layout width/>
            <For each=move || board.editing.selected.get() key=|node| *node
                children=move |node| view! { <Inspector board node layout/> }/>
            <RecordCard board/>
            <div class="canvas-footer" class:has-brokers=move || has_brokers.get()>
                <p class="canvas-caption" aria-live=move || is_watching.get().then_some("polite")>
                    {move || caption.get()}
                </p>
                <Cluster board width/>
                <Transport board/>
            </div>
        </section>
    }
}

/// In a design that is taller than the window, keeps the moving record in view, and at the end the harm.
fn follow_replay(player: Player) {
    let selector = |node| format!("#{}", box_id(node));
    let receiver = move || player.flow.read().transfers.last().map(|it| it.to).filter(|_| player.is_watching());
    on_change(receiver, move |node| _ = node.map(selector).map(|it| reveal(&it, &it)));
    let end = move || {
        let flow = player.flow.read();
        flow.harm.as_ref().map(|(node, _)| *node).or(flow.survived).filter(|it| *it != NodeId::Cluster)
    };
    on_change(end, move |node| _ = node.map(|node| reveal_soon(selector(node), ".design-harm, .design-survived")));
}
