//! The brokers by zone, with their disk and network use, and a button to crash each that the live model runs.

use kafka_lab_design::topology::{CrashTarget, NodeId};
use leptos::prelude::*;

use super::controls::crash_button;
use crate::board::Board;
use crate::diagram::brokers;
use crate::editing::box_id;
use crate::promises::Pins;
use crate::words;
use web_platform::lists::unique;

const CLUSTER: NodeId = NodeId::Cluster;

#[component]
pub(super) fn Cluster(board: Board, width: RwSignal<Option<f64>>) -> impl IntoView {
    let (flow, brokers) = (board.player.flow, Memo::new(move |_| board.shown.get().brokers()));
    let targets = Memo::new(move |_| board.system.get().crash_targets());
    let button = move |target| {
        let is_offered = Memo::new(move |_| targets.read().contains(&target) && !board.player.is_watching());
        move || is_offered.get().then(|| crash_button(board, target, None))
    };
    let zones = Memo::new(move |_| unique(brokers.get().into_iter().map(|broker| broker.zone), String::eq));
    let harm = Memo::new(move |_| flow.read().harm.clone().filter(|(at, _)| *at == CLUSTER).map(|(_, harm)| harm));
    let pinned = move || {
        let pin = board.pins().into_iter().find(|(_, finding)| finding.at == CLUSTER && board.is_current.get());
        pin.map(|(_, finding)| finding.harm)
    };
    let broker = move |index: usize| {
        let is_down = Memo::new(move |_| {
            let flow = flow.read();
            let is_down_in_replay = flow.brokers.iter().any(|it| it.broker == index && it.is_down);
            is_down_in_replay || flow.down.contains(&CrashTarget::Broker(index))
        });
        let markup = move || {
            let share = ((width.get().unwrap_or_default() - 100.0) / brokers.read().len() as f64).floor() - 12.0;
            brokers.read().get(index).map(|load| brokers::loaded(load, share.clamp(100.0, 190.0), is_down.get()))
        };
        view! {
            <div class="design-broker">
                <div inner_html=move || markup().unwrap_or_default()></div>
                {button(CrashTarget::Broker(index))}
            </div>
        }
    };
    let zone = move |(index, name): (usize, String)| {
        let label = words::zone(&name);
        let here = move || {
            let brokers = brokers.read();
            (0..brokers.len()).filter(|it| brokers[*it].zone == name).collect::<Vec<_>>()
        };
        view! {
            <div class="design-zone">
                <p>{label} {button(CrashTarget::Zone(index))}</p>
                <div><For each=here key=|index| *index children=broker/></div>
            </div>
        }
    };
    view! {
        <div class="design-cluster" data-node=CLUSTER.to_string()>
            <div class="canvas-row">
                <button type="button" id=box_id(CLUSTER) on:click=move |_| board.press(CLUSTER)
                    aria-expanded=move || (board.editing.selected.get() == Some(CLUSTER)).to_string()>
                    {move || words::runs_on(brokers.read().len(), zones.read().len())}
                </button>
                <Pins board node=CLUSTER/>
                <b class="canvas-bad">{move || pinned()}</b>
                {move || harm.get().map(|harm| view! { <p class="design-harm">{harm}</p> })}
            </div>
            <div class="design-zones" on:click=move |_| board.press(CLUSTER)>
                {move || zones.get().into_iter().enumerate().map(zone).collect_view()}
                {move || board.shown.get().remote_store().map(|(size, cost)| remote_store(size, &cost))}
            </div>
        </div>
    }
}

fn remote_store(size: String, cost: &str) -> AnyView {
    view! { <div class="design-store" inner_html=brokers::remote_store(size, cost)></div> }.into_any()
}
