//! Zones, their brokers, and a cell for each replica. The room for them is fixed, so cells shrink as they multiply.

use kafka_lab::design::{Knob, Part, Sizing};
use leptos::prelude::*;

use super::opens;
use crate::pages::canvas::board::Board;
use crate::pages::canvas::words;

/// Up to so many replicas have their partition's number on them; up to so many are drawn at all.
const NUMBERED_MOST: usize = 36;
const DRAWN_MOST: usize = 216;

#[component]
pub(super) fn Brokers(board: Board, is_live: bool) -> impl IntoView {
    let down = Memo::new(move |_| {
        let verdicts = board.attacking.verdicts();
        let outage = verdicts.iter().map(|(_, verdict)| &verdict.down).find(|down| !down.is_empty());
        outage.filter(|_| is_live && board.is_current.get()).cloned().unwrap_or_default()
    });
    let zones = move || {
        let (sizing, down) = (board.sizing.get(), down.get());
        let zone = |name: &str| {
            let there = sizing.design.cluster.brokers.iter().enumerate().filter(|(_, broker)| broker.zone == name);
            let brokers = there.map(|(place, _)| broker(board, is_live, &sizing, place, down.contains(&place)));
            view! {
                <div class="design-zone" on:click=opens(board, is_live, Part::Cluster, Knob::Zones)>
                    <p class="design-fact">{format!("zone {name}")}</p>
                    <div>{brokers.collect_view()}</div>
                </div>
            }
            .into_any()
        };
        sizing.design.cluster.zones().into_iter().map(zone).collect_view()
    };
    let has_hot =
        move || board.sizing.with(|sizing| (0..sizing.shares.len()).any(|partition| is_hot(sizing, partition)));
    view! {
        <div class="design-zones" role="group" aria-label=words::BROKERS tabindex=is_live.then_some("0")>
            {move || zones()}
        </div>
        <p class="design-legend design-fact" aria-hidden="true">
            <span class="is-down" hidden=move || down.with(Vec::is_empty)><i></i>{words::DOWN}</span>
            <span hidden=move || !has_hot()><i class="is-leader is-hot"></i>{words::HOT}</span>
            <span><i class="is-leader"></i>{words::LEADER}</span>
            <span><i></i>{words::FOLLOWER}</span>
        </p>
    }
}

/// It has more than twice its share.
fn is_hot(sizing: &Sizing, partition: usize) -> bool {
    sizing.shares[partition] * sizing.shares.len() as u64 > 2_000_000
}

fn broker(board: Board, is_live: bool, sizing: &Sizing, place: usize, is_down: bool) -> AnyView {
    let here = sizing.placement.0.iter().enumerate().filter(|(_, replicas)| replicas.contains(&place));
    let here: Vec<(usize, bool)> =
        here.map(|(partition, replicas)| (partition, replicas.first() == Some(&place))).collect();
    let leads = here.iter().filter(|(_, leads)| *leads).count();
    let all = sizing.shares.len() * usize::from(sizing.design.topic.replication_factor);
    let (is_numbered, is_drawn) = (all <= NUMBERED_MOST, all <= DRAWN_MOST);
    let cells = here.iter().filter(|_| is_drawn).map(|&(partition, leads)| {
        let name = is_numbered.then(|| partition.to_string());
        view! { <i class:is-leader=leads class:is-hot=is_hot(sizing, partition)>{name}</i> }
    });
    let name = format!("broker {}", sizing.design.cluster.brokers[place].id);
    view! {
        <div class="design-broker" class:is-down=is_down on:click=opens(board, is_live, Part::Cluster, Knob::Brokers)>
            <p><b>{name}</b> " " <span class="unseen">{is_down.then_some(words::DOWN)}</span></p>
            <p class="design-fact" class:unseen=is_drawn>{words::holds(leads, here.len() - leads)}</p>
            <p class="design-cells" class:is-numbered=is_numbered aria-hidden="true"
                on:click=opens(board, is_live, Part::Topic, Knob::Partitions)>{cells.collect_view()}</p>
        </div>
    }
    .into_any()
}
