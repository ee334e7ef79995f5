//! The plot of the designs, and a card for the one that is selected.

use kafka_lab_design::design::units::{dollars, time};
use kafka_lab_design::topology::{Neighbour, Standing};
use leptos::prelude::*;

use super::layout::{BOTTOM, CELL, HEIGHT, LEFT, Scale, Spot, TOP, WIDTH};
use super::{Point, Status, use_search, words};
use crate::board::Board;
use crate::panels::Tab;
use web_platform::events::consume;
use web_platform::focus::focus_soon;

/// By name.
type Selection = RwSignal<Option<String>>;

#[component]
pub(crate) fn Neighbourhood(board: Board) -> impl IntoView {
    use_search(board);
    let (selected, status) = (Selection::new(None), Memo::new(move |_| board.search().map(|search| search.status)));
    let lead = move || {
        let neighbours = board.neighbours();
        Some(match (status.get()?, neighbours.iter().find(|it| !it.is_trade_off())) {
            (Status::Searching, _) => words::SEARCHING.to_owned(),
            (Status::Failed, _) => words::FAILED.to_owned(),
            (_, Some(better)) => words::is_beaten(&better.name, neighbours.len() > 1),
            _ if neighbours.is_empty() => words::NONE.to_owned(),
            _ => words::CHOOSE.to_owned(),
        })
    };
    let point = Memo::new(move |_| {
        board.search()?.points.into_iter().find(|it| selected.read().as_ref() == Some(&it.neighbour.name))
    });
    view! {
        <div class="canvas-frontier" role="group" aria-label=words::GROUP hidden=move || status.get().is_none()>
            <p>{move || lead()}</p>
            {plot(board, Some(selected))}
            <div class="frontier-choice" tabindex="-1">{move || point.get().map(|point| card(board, point))}</div>
        </div>
    }
}

/// Without a selection, it is only a picture.
pub(crate) fn plot(board: Board, selected: Option<Selection>) -> AnyView {
    let points = Memo::new(move |_| board.search().map(|search| search.points).unwrap_or_default());
    let figure = move || {
        let points = Some(points.get()).filter(|all| !all.is_empty())?;
        let others = points.iter().map(|it| (it.neighbour.name.as_str(), it.neighbour.standing));
        let designs = Vec::from_iter([(words::YOURS, Standing::of(&board.system.get())?)].into_iter().chain(others));
        let scale = Scale::new(designs.iter().map(|it| it.1));
        let draw = |(index, (&(name, standing), spots)): (usize, (&(&str, Standing), [Spot; 2]))| {
            let point = index.checked_sub(1).map(|index| &points[index]);
            let class = point.map_or("is-own", |it| if it.has_passed { "has-passed" } else { "is-unproven" });
            marker(name, standing, spots, class, selected.filter(|_| point.is_some()))
        };
        let markers = designs.iter().zip(scale.place(&designs)).enumerate().map(draw).collect_view();
        Some(view! {
            <figure class="frontier-plot">
                <svg viewBox=format!("0 0 {WIDTH} {HEIGHT}") role="group" aria-label=words::PLOT>
                    {axes(&scale)} {markers}
                </svg>
                <figcaption>{words::LEGEND}</figcaption>
            </figure>
        })
    };
    view! { {move || figure()} }.into_any()
}

fn axes(scale: &Scale) -> AnyView {
    let text =
        |x: f64, y: f64, anchor: &'static str, says: String| view! { <text x=x y=y text-anchor=anchor>{says}</text> };
    let latencies = [0, scale.latency_ms_max].map(|ms| text(LEFT - 6.0, scale.y(ms), "end", time(ms)));
    let costs = scale.costs.map(|cost| text(scale.x(cost), BOTTOM + 12.0, "middle", dollars(cost)));
    view! {
        <g class="frontier-axes" aria-hidden="true">
            <path d=format!("M{LEFT} {TOP}V{BOTTOM}H{WIDTH}")/>
            {text(0.0, 8.0, "start", words::LATENCY.to_owned())} {latencies}
            {text(WIDTH, HEIGHT - 8.0, "end", words::COST.to_owned())} {costs}
        </g>
    }
    .into_any()
}

fn marker(
    name: &str,
    standing: Standing,
    spots: [Spot; 2],
    class: &'static str,
    selected: Option<Selection>,
) -> AnyView {
    let ([at, label], key) = (spots, StoredValue::new(name.to_owned()));
    let select = move || {
        let Some(selected) = selected else { return };
        selected.set(Some(key.get_value()));
        focus_soon(".frontier-choice");
    };
    let is_selected = move || selected.map(|it| (it.get() == Some(key.get_value())).to_string());
    let on_key = move |event: web_sys::KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            consume(&event);
            select();
        }
    };
    let area = |it: Spot| format!("M{} {}h{}v{CELL}h-{2}z", it.x - it.width / 2.0, it.y - CELL / 2.0, it.width);
    let leader = ((label.y - at.y).abs() > 1.5 * CELL).then(|| {
        let end = label.y + (at.y - label.y).signum() * CELL / 3.0;
        view! { <path class="frontier-leader" d=format!("M{} {}V{end}", at.x, at.y)/> }
    });
    view! {
        <g class=format!("frontier-point {class}") role=if selected.is_some() { "button" } else { "img" }
            tabindex=selected.map(|_| "0") aria-label=words::point(name, &standing) aria-pressed=move || is_selected()
            on:click=move |_| select() on:keydown=on_key>
            <path class="frontier-target" d=area(at) + &area(label)/>
            {leader}
            <circle cx=at.x cy=at.y r=CELL / 2.0 - 1.0/>
            <rect x=at.x - 5.5 y=at.y - 5.5 width="11" height="11" rx=if standing.spares_zone { "1" } else { "5.5" }/>
            <text x=label.x y=label.y text-anchor="middle">{name.to_owned()}</text>
        </g>
    }
    .into_any()
}

fn card(board: Board, Point { neighbour, has_passed }: Point) -> AnyView {
    let differences = neighbour.differences.iter().map(|it| {
        view! { <li class=if it.is_gain { "is-good" } else { "canvas-bad" }>{it.says.clone()}</li> }
    });
    let (differences, heading) = (differences.collect_view(), neighbour.choice(true));
    let (note, label) = match (has_passed, neighbour.is_trade_off()) {
        (false, _) => (words::UNPROVEN, None),
        (true, true) => (words::CALCULATED, Some(words::COMPARE)),
        (true, false) => (words::NO_PRICE, Some(words::ADOPT)),
    };
    let button = label.map(|label| {
        view! { <button class="button" type="button" on:click=move |_| choose(board, &neighbour)>{label}</button> }
    });
    view! { <div class="frontier-card"><b>{heading}</b><ul>{differences}</ul><p>{note}</p>{button}</div> }.into_any()
}

fn choose(board: Board, neighbour: &Neighbour) {
    if !neighbour.is_trade_off() {
        return board.adopt(neighbour);
    }
    board.compare_with(neighbour);
    // The guide has the comparison in its own step.
    if web_platform::dom::find(".canvas-guide .canvas-rival").is_none() {
        Tab::Record.open(board);
    }
    focus_soon(".canvas-rival");
}
