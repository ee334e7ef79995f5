//! Following one record. Meanwhile the picture stands still, and a box opens its records instead of its settings.

#[path = "../../../content/canvas_records.rs"]
pub(super) mod words;

use kafka_lab_design::topology::{Chip, Flow, Mark, NodeId, NodeKind, System};
use leptos::prelude::*;

use crate::board::Board;
use crate::editing::box_id;
use web_platform::dom::find;
use web_platform::lists::unique;
use web_platform::signals::{on_change, set_if_changed};
use web_playback::cursor::Cursor;
use web_widgets::controls::choice_button;
use web_widgets::popover::{Anchor, Kind, popover};

#[derive(Clone, Copy, Default)]
pub(super) struct Inspection {
    pub is_on: RwSignal<bool>,
    /// The box whose card is open.
    pub node: RwSignal<Option<NodeId>>,
    /// Of the selected record.
    pub number: RwSignal<Option<u32>>,
}

impl Inspection {
    fn end(self) {
        set_if_changed(self.is_on, false);
        set_if_changed(self.node, None);
        set_if_changed(self.number, None);
    }
}

pub(super) fn toggle(board: Board) -> impl IntoView {
    let (player, inspection) = (board.player, board.player.inspection);
    on_change(move || player.is_playing(), move |is_playing| _ = is_playing.then(|| inspection.end()));
    Effect::new(move |_| (board.system.track(), player.watched.track(), inspection.end()));
    let press = move |_| {
        if inspection.is_on.get() {
            return inspection.end();
        }
        if player.is_playing() {
            player.toggle();
        }
        inspection.is_on.set(true);
    };
    view! {
        <button class="canvas-link" type="button" on:click=press>
            {move || if inspection.is_on.get() { words::STOP } else { words::FOLLOW }}
        </button>
    }
}

#[component]
pub(super) fn RecordCard(board: Board) -> impl IntoView {
    move || board.player.inspection.node.get().map(|node| untrack(|| card(board, node)))
}

fn card(board: Board, node: NodeId) -> AnyView {
    let (inspection, flow, system) = (board.player.inspection, board.player.flow.get(), board.shown.get());
    let anchor: Anchor = RwSignal::new_local(find(&format!("#{}", box_id(node))));
    Effect::new(move |_| anchor.read().is_none().then(|| inspection.node.set(None)));
    let chips = records_in(&flow, node);
    let followed = chips.iter().rposition(|chip| Some(chip.number) == inspection.number.get());
    let chosen = RwSignal::new(followed.unwrap_or(chips.len().saturating_sub(1)));
    let buttons =
        chips.iter().enumerate().map(|(index, chip)| choice_button("button", words::label(chip), chosen, index));
    let (buttons, title) = (buttons.collect_view(), words::title(&name_and_kind(&system, node).0));
    let chip = Memo::new(move |_| chips.get(chosen.get()).cloned());
    Effect::new(move |_| inspection.number.set(chip.get().map(|chip| chip.number)));
    let story = move || chip.get().map_or_else(|| words::EMPTY.to_owned(), |chip| story(&system, &flow, node, &chip));
    let body =
        view! { <div class="design-record-list" translate="no">{buttons}</div><p aria-live="polite">{story}</p> };
    popover(anchor, Kind::Dialog, title, body.into_any(), None)
}

fn name_and_kind(system: &System, node: NodeId) -> (String, NodeKind) {
    let found = system.nodes().into_iter().find(|it| it.id == node);
    found.map_or_else(|| (words::BROKERS.to_owned(), NodeKind::Cluster), |it| (it.name, it.kind))
}

fn records_in(flow: &Flow, node: NodeId) -> Vec<Chip> {
    let lanes = flow.nodes.iter().filter(|it| it.node == node).flat_map(|it| it.lanes.iter().chain(&it.unmatched));
    let on_brokers = flow.brokers.iter().filter(|_| node == NodeId::Cluster).flat_map(|it| &it.records);
    unique(lanes.flat_map(|lane| &lane.records).chain(on_brokers).cloned(), Chip::eq)
}

fn story(system: &System, flow: &Flow, node: NodeId, chip: &Chip) -> String {
    let has_it =
        |node: &NodeId| records_in(flow, *node).iter().any(|it| it.number == chip.number && it.mark != Mark::Missing);
    let names = |nodes: Vec<NodeId>| Vec::from_iter(nodes.into_iter().map(|node| name_and_kind(system, node).0));
    let holders = flow.nodes.iter().map(|it| it.node).filter(|other| *other != node).filter(has_it);
    let inputs = Vec::from_iter(system.edges().iter().filter(|edge| edge.to == node).map(|edge| edge.from));
    // A box only shows its newest records, so the one that passed it on may no longer show it.
    let senders = Some(Vec::from_iter(inputs.iter().copied().filter(has_it))).filter(|it| !it.is_empty());
    words::story(name_and_kind(system, node).1, chip.mark, &names(senders.unwrap_or(inputs)), &names(holders.collect()))
}
