//! Cost and write latency, as bars against the limits that the promises set.

use kafka_lab_design::design::{Check, Gauge, Promise};
use leptos::prelude::*;

use super::board::Board;
use super::words;

#[component]
pub(super) fn Gauges(board: Board) -> impl IntoView {
    let gauges = move || {
        let system = board.system.get();
        board.promises.read().iter().filter_map(|promise| system.gauge(&promise.check)).map(bar).collect_view()
    };
    // A design of one's own may have no budget.
    let cost = move || {
        let (system, has_budget) = (board.system.get(), |it: &Promise| matches!(it.check, Check::Budget { .. }));
        let is_shown = system.context.is_open() && !board.promises.read().iter().any(has_budget);
        is_shown.then(|| view! { <p class="canvas-gauge">{words::cost(system.cost())}</p> })
    };
    view! { <div class="canvas-gauges">{move || gauges()} {move || cost()}</div> }
}

pub(super) fn bar(gauge: Gauge) -> AnyView {
    let (total, limit) = (gauge.total(), gauge.limit);
    // The track is a little longer than the limit, so that the limit's mark is never at its end.
    let length = total.max(limit + limit / 8).max(1);
    let percent = |amount: u64| {
        let tenths = amount.saturating_mul(1_000) / length;
        format!("{}.{}%", tenths / 10, tenths % 10)
    };
    let mut start = 0;
    let segments = gauge.parts.iter().map(|&(_, amount)| {
        start += amount;
        view! { <rect x=percent(start - amount) y="4" width=percent(amount) height="8"/> }
    });
    let legend =
        gauge.parts.iter().map(|&(name, amount)| view! { <li>{format!("{name} {}", gauge.format(amount))}</li> });
    let reading = words::against_limit(&gauge.format(total), &gauge.format(limit), total > limit);
    view! {
        <div class="canvas-gauge">
            <p>
                <span>{gauge.name} " " <span class="design-fact">{words::CALCULATED}</span></span> " "
                <b class:canvas-bad={total > limit}>{reading}</b>
            </p>
            <svg aria-hidden="true" width="100%" height="16">
                <rect y="4" width="100%" height="8"/>
                <g class="canvas-segments">{segments.collect_view()}</g>
                <line x1=percent(limit) x2=percent(limit) y1="0" y2="16"/>
            </svg>
            <ul>{legend.collect_view()}</ul>
        </div>
    }
    .into_any()
}
