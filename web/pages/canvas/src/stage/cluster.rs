//! The brokers by zone, with their disk and network use. In a replay about brokers, they show their copies instead.

use kafka_lab_design::topology::{BrokerFlow, BrokerLoad, NodeId};
use leptos::prelude::*;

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
    let flows = Memo::new(move |_| flow.read().brokers.clone());
    let zones = Memo::new(move |_| unique(brokers.get().into_iter().map(|broker| broker.zone), String::eq));
    let harm = Memo::new(move |_| flow.read().harm.clone().filter(|(at, _)| *at == CLUSTER).map(|(_, harm)| harm));
    let pinned = move || {
        let pin = board.pins().into_iter().find(|(_, finding)| finding.at == CLUSTER && board.is_current.get());
        pin.map(|(_, finding)| finding.harm)
    };
    let zone = move |name: String| {
        let (brokers, flows) = (brokers.get(), flows.get());
        let here = brokers.iter().enumerate().filter(|(_, broker)| broker.zone == name);
        let share = ((width.get().unwrap_or_default() - 100.0) / brokers.len() as f64).floor() - 12.0;
        let (width, selected) = (share.clamp(100.0, 190.0), board.player.inspection.number.get());
        let here =
            here.map(|(index, load)| broker(load, flows.iter().find(|flow| flow.broker == index), width, selected));
        view! { <div class="design-zone"><p>{words::zone(&name)}</p><div>{here.collect_view()}</div></div> }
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
                {move || zones.get().into_iter().map(zone).collect_view()}
                {move || board.shown.get().remote_store().map(|(size, cost)| remote_store(size, &cost))}
            </div>
        </div>
    }
}

fn remote_store(size: String, cost: &str) -> AnyView {
    view! { <div class="design-store" inner_html=brokers::remote_store(size, cost)></div> }.into_any()
}

fn broker(load: &BrokerLoad, flow: Option<&BrokerFlow>, width: f64, selected: Option<u32>) -> AnyView {
    let markup =
        flow.map_or_else(|| brokers::loaded(load, width), |flow| brokers::replayed(load, flow, width, selected));
    let is_involved = flow.is_some();
    view! { <div class="design-broker" class:is-involved=is_involved inner_html=markup></div> }.into_any()
}
