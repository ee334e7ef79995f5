//! The brokers by zone, with their disk and network use. In a replay about brokers, they show their copies instead.

use kafka_lab_design::topology::{BrokerFlow, BrokerLoad, NodeId};
use leptos::prelude::*;

use crate::board::Board;
use crate::diagram::records::{CELL_HEIGHT, tape};
use crate::editing::box_id;
use crate::promises::Pins;
use crate::words;
use web_drawing::paint::shape::{Shape, point, rect};
use web_drawing::paint::svg_text;
use web_platform::lists::unique;

const CLUSTER: NodeId = NodeId::Cluster;
const TAPE_WIDTH: f64 = 94.0;

#[component]
pub(super) fn Cluster(board: Board) -> impl IntoView {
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
        let here = here.map(|(index, load)| broker(load, flows.iter().find(|flow| flow.broker == index)));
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
    view! {
        <div class="design-zone design-store">
            <p>{words::REMOTE_STORE}</p>
            <div class="design-broker"><b>{size}</b><p>{words::monthly(cost)}</p></div>
        </div>
    }
    .into_any()
}

fn broker(load: &BrokerLoad, flow: Option<&BrokerFlow>) -> AnyView {
    let inside = match flow {
        Some(flow) => copies(flow),
        None => {
            view! { {bar(words::DISK, load.disk_millionths)} {bar(words::NETWORK, load.network_millionths)} }.into_any()
        }
    };
    let (is_involved, is_down) = (flow.is_some(), flow.is_some_and(|flow| flow.is_down));
    view! {
        <div class="design-broker" class:is-involved=is_involved class:is-down=is_down>
            <b>{words::broker(load.id)}</b> {inside}
        </div>
    }
    .into_any()
}

fn copies(flow: &BrokerFlow) -> AnyView {
    let line = rect(1.0, 1.0, TAPE_WIDTH, CELL_HEIGHT);
    let (shape, _) = tape(Shape::new(String::new(), point(0.0, 0.0), "design-records"), line, &flow.records, false);
    let view_box = format!("0 0 {} {}", TAPE_WIDTH as u32 + 2, CELL_HEIGHT as u32 + 2);
    let note = flow.note.clone().or_else(|| flow.is_down.then(|| words::DOWN.to_owned()));
    view! { <p>{note}</p><svg class="design-copies" viewBox=view_box inner_html=svg_text::inside(&shape, "")></svg> }
        .into_any()
}

fn bar(name: &'static str, millionths: u64) -> AnyView {
    let percent = millionths.div_ceil(10_000);
    let (is_over, label) = (percent > 100, words::percent_used(percent));
    view! {
        <p class="design-bar" class:canvas-bad=is_over title=label.clone()>
            <span>{name}</span>
            <svg role="img" aria-label=label.clone() height="7">
                <rect class="cv-track" width="100%" height="7" rx="3"/>
                <rect width=format!("{}%", percent.min(100)) height="7" rx="3"/>
            </svg>
        </p>
    }
    .into_any()
}
