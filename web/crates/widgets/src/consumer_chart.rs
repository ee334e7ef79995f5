//! What the selected consumer or group has been doing, with a choice of how far back to look.

#[path = "../../../content/consumer_chart.rs"]
mod words;

use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::Entity;
use kafka_lab_picture::consumer_chart::{ConsumerChart, telling_length_ms};
use kafka_lab_sim::world::World;
use leptos::html::Figure;
use leptos::prelude::*;

use crate::popover::{Anchor, Kind, popover};
use web_drawing::paint::shape::rect;
use web_drawing::pictures::consumer_chart::{ChartBox, ChartCard};
use web_platform::dom::{find, observe_size, window_height};
use web_platform::late::{Late, chunk};
use web_platform::signals::set_if_changed;

const LENGTHS_MS: [i64; 4] = [2_000, 10_000, 60_000, 600_000];
/// A popup is placed before the chart in it has been measured, so this is what it has on a wide screen.
const USUAL_WIDTH_PX: f64 = 606.0;
const WIDTH_PX_MIN: f64 = 240.0;
/// Of the window. The rest is for the menu under the chart.
const HEIGHT_SHARE: f64 = 0.42;
const CONTROL_PX: f64 = 100.0;
/// How often the text for screen readers changes during playback, in real time.
const DESCRIPTION_INTERVAL_MS: f64 = 1_000.0;

/// The latest chart of this length. It is given the one on screen, which it may keep if that is recent enough.
pub type ReadChart = Callback<(i64, Option<ConsumerChart>), Option<ConsumerChart>>;

/// The length to begin with. The shortest is only for a closer look.
#[must_use]
pub fn first_length_ms(world: &World, subject: Entity, now: Tick) -> i64 {
    let [_, lengths @ .., longest] = LENGTHS_MS;
    telling_length_ms(world, subject, &lengths, now).unwrap_or(longest)
}

#[component]
pub fn ConsumerChartView(first_length_ms: i64, read: ReadChart, #[prop(into)] playing: Signal<bool>) -> impl IntoView {
    let (length_ms, width, node) =
        (RwSignal::new(first_length_ms), RwSignal::new(USUAL_WIDTH_PX), NodeRef::<Figure>::new());
    node.on_load(move |node| {
        let measured = node.clone();
        let measure = move || match f64::from(measured.client_width()) {
            px if px > 0.0 => set_if_changed(width, px.max(WIDTH_PX_MIN)),
            _ => {}
        };
        observe_size(&node, Box::new(measure));
    });
    let chart = Memo::new(move |shown: Option<&Option<ConsumerChart>>| {
        let (length_ms, shown) = (length_ms.get(), shown.and_then(Option::as_ref));
        read.run((length_ms, shown.filter(|it| it.window.end.0 - it.window.start.0 == length_ms).cloned()))
    });
    let title = Memo::new(move |_| chart.read().as_ref().map(ConsumerChart::title));
    let svg = move || {
        let area = rect(0.0, 0.0, width.get(), HEIGHT_SHARE * window_height());
        let place = ChartBox { area, control_px: CONTROL_PX };
        chart.read().as_ref().map(|chart| ChartCard::new(chart, place).to_svg(&chart.title())).unwrap_or_default()
    };
    let described_at = StoredValue::new(0.0);
    let description = Memo::new(move |last: Option<&String>| {
        let (chart, now) = (chart.read(), js_sys::Date::now());
        let is_fresh = playing.get() && (now - described_at.get_value()).abs() < DESCRIPTION_INTERVAL_MS;
        last.filter(|_| is_fresh).cloned().unwrap_or_else(|| {
            described_at.set_value(now);
            chart.as_ref().map(ConsumerChart::describe).unwrap_or_default()
        })
    });
    let options = LENGTHS_MS.map(|ms| {
        view! { <option value=ms.to_string() selected=ms == first_length_ms>{words::last(ms)}</option> }
    });
    let choose = move |event| length_ms.set(event_target_value(&event).parse().unwrap_or(first_length_ms));
    view! {
        <figure class="consumer-chart" tabindex="0" aria-label=move || title.get() node_ref=node>
            <div aria-hidden="true" inner_html=move || svg()></div>
            <select aria-label=words::LENGTH on:change=choose>{options.collect_view()}</select>
            <p class="unseen">{move || description.get()}</p>
        </figure>
    }
}

/// The world on screen, and its time.
pub type Present = Callback<(), (World, Tick)>;

/// For a picture without menus. It opens at the button that has the focus.
pub fn chart_popover(selected: RwSignal<Option<Entity>>, present: Present) -> impl IntoView {
    move || {
        let subject = selected.get()?;
        let anchor = RwSignal::new_local(find(".cluster-button:focus"));
        Some(view! { <Late class="explanation-late" part=move || opened_chart(subject, selected, present, anchor)/> })
    }
}

chunk! { consumer_chart:
fn opened_chart(subject: Entity, selected: RwSignal<Option<Entity>>, present: Present, anchor: Anchor) -> AnyView {
    view! { <OpenedChart subject selected present anchor/> }.into_any()
}
}

#[component]
fn OpenedChart(subject: Entity, selected: RwSignal<Option<Entity>>, present: Present, anchor: Anchor) -> impl IntoView {
    Effect::new(move |_| {
        if anchor.read().is_none() {
            selected.set(None);
        }
    });
    let read = Callback::new(move |(length_ms, _)| {
        let (world, now) = present.run(());
        ConsumerChart::latest(&world, subject, length_ms, now)
    });
    let (world, now) = untrack(|| present.run(()));
    let whole_run_ms = LENGTHS_MS.into_iter().find(|ms| *ms >= now.0);
    let first_length_ms = whole_run_ms.unwrap_or_else(|| first_length_ms(&world, subject, now));
    let title = ConsumerChart::read(&world, subject, now..now, now).map(|chart| words::title(&chart));
    let chart = view! { <ConsumerChartView first_length_ms read playing=false/> };
    popover(anchor, Kind::Dialog, title.unwrap_or_default(), chart.into_any(), None)
}
