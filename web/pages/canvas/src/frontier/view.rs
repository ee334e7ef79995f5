//! The plot of the designs, and a card for the one that is selected.

use kafka_lab_design::design::units::{dollars, time};
use kafka_lab_design::topology::{Neighbour, Standing};
use leptos::prelude::*;

use super::layout::{BOTTOM, CELL, HEIGHT, LEFT, Placement, Scale, Spot, TOP, WIDTH};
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
        let draw = |(index, (&(name, standing), placement)): (usize, (&(&str, Standing), Placement))| {
            let point = index.checked_sub(1).map(|index| &points[index]);
            let class = point.map_or("is-own", |it| if it.has_passed { "has-passed" } else { "is-unproven" });
            marker(name, standing, placement, class, selected.filter(|_| point.is_some()))
        };
        let markers = designs.iter().zip(scale.place(&designs)).enumerate().map(draw).collect_view();
        let has_unproven = points.iter().any(|it| !it.has_passed);
        Some(view! {
            <figure class="frontier-plot">
                <svg viewBox=format!("0 0 {WIDTH} {HEIGHT}") role="group" aria-label=words::PLOT>
                    {axes(&scale)} {markers}
                </svg>
                <figcaption>{legend()} <span>{has_unproven.then_some(words::HOLLOW)}</span></figcaption>
            </figure>
        })
    };
    view! { {move || figure()} }.into_any()
}

/// A marker's shape says which outage the design keeps writing through.
#[derive(Clone, Copy)]
enum Shape {
    Square,
    Circle,
    Diamond,
}

impl Shape {
    fn of(standing: &Standing) -> Shape {
        match (standing.spares_zone, standing.spare_brokers) {
            (true, _) => Shape::Square,
            (false, 0) => Shape::Diamond,
            (false, _) => Shape::Circle,
        }
    }

    fn view(self, x: f64, y: f64, side: f64) -> AnyView {
        let (side, radius, degrees) = match self {
            Shape::Square => (side, 1.0, 0),
            Shape::Circle => (side, side / 2.0, 0),
            Shape::Diamond => (0.8 * side, 1.0, 45),
        };
        view! {
            <rect x=x - side / 2.0 y=y - side / 2.0 width=side height=side rx=radius
                transform=format!("rotate({degrees} {x} {y})")/>
        }
        .into_any()
    }
}

/// A point's own label says the same to a screen reader.
fn legend() -> AnyView {
    let entry = |(shape, spares): (Shape, &'static str)| {
        view! { <span><svg viewBox="0 0 12 12">{shape.view(6.0, 6.0, 10.0)}</svg>{spares}</span> }
    };
    let entries = [Shape::Square, Shape::Circle, Shape::Diamond].into_iter().zip(words::SPARES).map(entry);
    view! { <span class="frontier-legend" aria-hidden="true">{words::LEGEND} {entries.collect_view()}</span> }
        .into_any()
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
    Placement { marker: at, label, side, is_alone }: Placement,
    class: &'static str,
    selected: Option<Selection>,
) -> AnyView {
    let key = StoredValue::new(name.to_owned());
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
    let leader = (!is_alone || (label.y - at.y).abs() > 1.5 * CELL).then(|| {
        let (across, down) = (label.width / 2.0, CELL / 3.0);
        let end = Spot {
            x: at.x.clamp(label.x - across, label.x + across),
            y: at.y.clamp(label.y - down, label.y + down),
            ..at
        };
        view! { <path class="frontier-leader" d=format!("M{} {}L{} {}", at.x, at.y, end.x, end.y)/> }
    });
    view! {
        <g class=format!("frontier-point {class}") role=if selected.is_some() { "button" } else { "img" }
            tabindex=selected.map(|_| "0") aria-label=words::point(name, &standing) aria-pressed=move || is_selected()
            on:click=move |_| select() on:keydown=on_key>
            <path class="frontier-target" d=area(label) + &if is_alone { area(at) } else { String::new() }/>
            {leader}
            <circle cx=at.x cy=at.y r=CELL / 2.0 - 1.0/>
            {Shape::of(&standing).view(at.x, at.y, side)}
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
    board.dismiss();
    board.compare_with(neighbour);
    // The guide has the comparison in its own step.
    if web_platform::dom::find(".canvas-guide .canvas-rival").is_none() {
        Tab::Record.open(board);
    }
    focus_soon(".canvas-rival");
}
