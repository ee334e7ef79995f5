//! Metrics: what Kafka would report at the moment that is shown, and how one of them has gone over the run as far as it
//! has been seen. What is still to come is not told: it would answer the questions of the lesson.

use std::sync::Arc;

use kafka_lab_analysis::metrics::{Known, METRICS, Meter, Point, Rates, Reading, series_from};
use kafka_lab_analysis::words;
use kafka_lab_sim::timeline::BranchId;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, MouseEvent};

use crate::controls::choice_button;
use web_drawing::paint::element::number;
use web_platform::events::consume;
use web_platform::focus::focus_soon;
use web_platform::late::{Late, chunk};
use web_platform::words::metrics as say;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

/// The plot's own units; it is stretched to the panel's width.
const WIDTH: f64 = 600.0;
const HEIGHT: f64 = 96.0;
/// Above the largest value and below the smallest.
const MARGIN: f64 = 8.0;

/// The panel; its code is fetched when it is first opened.
#[component]
pub(super) fn Metrics(lab: Lab) -> impl IntoView {
    view! { <Late class="metrics" part=move || metrics_panel(lab)/> }
}

chunk! { metrics:
fn metrics_panel(lab: Lab) -> AnyView {
    view! { <Opened lab/> }.into_any()
}
}

#[component]
fn Opened(lab: Lab) -> impl IntoView {
    let panel = Panel::new(lab);
    view! { <Plotted panel/> <Table panel/> <InWords panel/> }
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
struct Panel {
    lab: Lab,
    /// Which metric is plotted, by its place in the table.
    chosen: RwSignal<usize>,
    /// What had been counted before the run's first event, if it is an excerpt.
    start: Signal<Meter>,
    /// How far the run has been seen since the panel was opened.
    seen: Memo<(BranchId, usize)>,
    points: Memo<Arc<Vec<Point>>>,
    /// Where the pointer is, if it is on the plot.
    hovered: RwSignal<Option<Moment>>,
}

impl Panel {
    fn new(lab: Lab) -> Self {
        let chosen = RwSignal::new(0);
        let seen = lab.use_furthest_moment();
        let earlier = use_context::<Meter>();
        let start = Signal::derive(move || earlier.clone().filter(|_| lab.run().is_excerpt()).unwrap_or_default());
        let points = Memo::new(move |_| Arc::new(series_from(start.get(), &lab.run(), METRICS[chosen.get()].metric)));
        Panel { lab, chosen, start, seen, points, hovered: RwSignal::new(None) }
    }

    /// The metric at the moment that is shown: every process' reading.
    fn readings(self) -> Vec<(usize, Known, Vec<Reading>)> {
        let (run, world) = (self.lab.run(), self.lab.world());
        let meter = self.start.get().after(&run, self.lab.playback.moment.get().0);
        let rows = METRICS.into_iter().enumerate();
        let rows = rows.map(|(place, known)| (place, known, known.metric.read(&world, &meter)));
        rows.filter(|(_, _, readings)| !readings.is_empty()).collect()
    }

    /// What the metric was at a moment that has been seen.
    fn value_at(self, moment: Moment) -> Option<Point> {
        self.points.with(|points| {
            let after = points.partition_point(|point| point.moment <= moment.0);
            after.checked_sub(1).map(|place| points[place])
        })
    }

    fn said(self, moment: Moment) -> String {
        let Some(point) = self.value_at(moment) else { return say::NOT_YET.to_owned() };
        let event = moment.0.checked_sub(1).and_then(|index| self.lab.run().event(index).cloned());
        let tick = event.map_or(point.tick, |event| event.tick);
        format!("{} {} ({}): {}", say::AT, moment.0, words::duration(tick.0), point.value)
    }

    #[expect(clippy::cast_precision_loss, reason = "a run has far fewer events than a float can count")]
    fn x(self, moment: Moment) -> f64 {
        WIDTH * moment.0 as f64 / self.lab.run().len().max(1) as f64
    }

    /// The values at the top and the bottom of the plot.
    fn range(self) -> [i64; 2] {
        let (seen, points) = (self.seen.get().1, self.points.get());
        let shown = points.iter().filter(|point| point.moment <= seen);
        shown.fold([1, 0], |[most, least], point| [most.max(point.value), least.min(point.value)])
    }

    /// The times at the left, middle and right of the plot, on which events are evenly spaced.
    fn times(self) -> [String; 3] {
        let run = self.lab.run();
        [0, run.len() / 2, run.len().saturating_sub(1)]
            .map(|index| words::duration(run.event(index).map_or(0, |it| it.tick.0)))
    }

    /// A step at each change, as far as the run has been seen.
    #[expect(clippy::cast_precision_loss, reason = "heights on a screen")]
    fn path(self, points: &[Point]) -> String {
        let seen = self.seen.get().1;
        let shown = || points.iter().filter(|point| point.moment <= seen);
        let [most, least] = self.range();
        let room = HEIGHT - 2.0 * MARGIN;
        let y = |value: i64| HEIGHT - MARGIN - room * (value - least) as f64 / (most - least) as f64;
        let mut path = String::new();
        for point in shown() {
            let (x, y) = (number(self.x(Moment(point.moment))), number(y(point.value)));
            path.push_str(&if path.is_empty() { format!("M{x} {y}") } else { format!("H{x}V{y}") });
        }
        if !path.is_empty() {
            path.push_str(&format!("H{}", number(self.x(Moment(seen)))));
        }
        path
    }

    /// The moment under the pointer, no later than what has been seen.
    #[expect(clippy::cast_precision_loss, clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a place")]
    fn moment_at(self, event: &MouseEvent) -> Option<Moment> {
        let plot: Element = event.current_target()?.dyn_into().ok()?;
        let bounds = plot.get_bounding_client_rect();
        if bounds.width() <= 0.0 {
            return None;
        }
        let share = ((f64::from(event.client_x()) - bounds.left()) / bounds.width()).clamp(0.0, 1.0);
        let moment = untrack(|| (share * self.lab.run().len() as f64).round() as usize);
        Some(Moment(moment.min(self.seen.get_untracked().1)))
    }

    /// The arrows go from change to change, as far as the run has been seen.
    fn on_key(self, event: &KeyboardEvent) {
        let now = self.lab.playback.moment.get_untracked().0;
        let seen = self.seen.get_untracked().1;
        let to = self.points.with_untracked(|points| {
            let moments = || points.iter().map(|point| point.moment).filter(|moment| *moment <= seen);
            match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => moments().find(|moment| *moment > now).or(Some(seen)),
                "ArrowLeft" | "ArrowDown" => moments().rev().find(|moment| *moment < now).or(Some(0)),
                "Home" => Some(0),
                "End" => Some(seen),
                _ => None,
            }
        });
        if let Some(to) = to {
            consume(event);
            self.lab.playback.seek(Moment(to));
        }
    }
}

/// Every metric at the moment that is shown.
#[component]
fn Table(panel: Panel) -> impl IntoView {
    let row = move |(place, known, readings): (usize, Known, Vec<Reading>), rates: &Rates| {
        let rate = rates.tenths(&known, &readings).map(|tenths| format!("{}.{}/s", tenths / 10, tenths % 10));
        let total = known.metric.total(&readings).to_string();
        let each = readings.iter().map(|reading| {
            let of = panel
                .lab
                .playback
                .cast()
                .label(panel.lab.run().end().names().resolve(words::endpoint_name(reading.of)));
            view! { <span class="metric-of">{format!("{of}: {}", reading.value)}</span> }
        });
        view! {
            <tr>
                <th scope="row" on:click=|_| focus_soon(".metric-slider")>
                    {choice_button("button-plain", short(&known), panel.chosen, place)}
                </th>
                <td class="metric-total">{total}</td>
                <td class="metric-rate">{rate}</td>
                <td>{each.collect_view()}</td>
            </tr>
        }
    };
    let rows = move || {
        let rates = Rates::at(panel.start.get(), &panel.lab.run(), panel.lab.playback.moment.get().0);
        panel.readings().into_iter().map(|it| row(it, &rates)).collect_view()
    };
    let heads = [say::NAME, say::TOTAL, say::RATE, say::EACH].map(|label| view! { <th scope="col">{label}</th> });
    view! { <table class="metric-table"><thead><tr>{heads}</tr></thead><tbody>{move || rows()}</tbody></table> }
}

/// The chosen metric: its name in JMX, what it says, and how it has gone.
#[component]
fn Plotted(panel: Panel) -> impl IntoView {
    let moment = panel.lab.playback.moment;
    let known = move || METRICS[panel.chosen.get()];
    let line = move || panel.points.with(|points| panel.path(points));
    let now = move || format!("M{} 0V{}", number(panel.x(moment.get())), number(HEIGHT));
    let here = move || panel.said(panel.hovered.get().unwrap_or_else(|| moment.get()));
    let choose = move |event: MouseEvent| {
        if let Some(moment) = panel.moment_at(&event) {
            panel.lab.playback.seek(moment);
        }
    };
    view! {
        <div class="metric">
            <p><code translate="no">{move || known().name}</code> " " {move || known().attribute}</p>
            <p class="note">{move || known().says} {move || format!(" {}{}.", say::SOURCE, known().source)}</p>
            <p class="note" hidden=move || known().attribute != "Count">{say::COUNT}</p>
            <div class="metric-values" aria-hidden="true">
                {move || labels(&panel.range().map(|value| value.to_string()))}
            </div>
            <div class="metric-slider" role="slider" tabindex="0" aria-label=say::PLOT aria-valuemin="0"
                aria-valuemax=move || panel.lab.run().len().to_string()
                aria-valuenow=move || moment.get().0.to_string()
                aria-valuetext=move || panel.said(moment.get())
                on:keydown=move |event| panel.on_key(&event)
                on:pointermove=move |event| panel.hovered.set(panel.moment_at(&event))
                on:pointerleave=move |_| panel.hovered.set(None)
                on:click=choose>
                <svg class="metric-plot" viewBox=format!("0 0 {WIDTH} {HEIGHT}") preserveAspectRatio="none"
                    aria-hidden="true">
                    <path class="metric-line" d=move || line()></path>
                    <path class="now" d=move || now()></path>
                </svg>
            </div>
            <div class="metric-times" aria-hidden="true">{move || labels(&panel.times())}</div>
            <p class="metric-said">{move || here()}</p>
        </div>
    }
}

fn labels(texts: &[String]) -> AnyView {
    texts.iter().map(|text| view! { <span>{text.clone()}</span> }).collect_view().into_any()
}

/// Every change of the chosen metric, to be read.
#[component]
fn InWords(panel: Panel) -> impl IntoView {
    let changes = move || {
        let seen = panel.seen.get().1;
        let points = panel.points.get();
        let shown = points.iter().filter(|point| point.moment <= seen);
        let said = |point: &Point| {
            format!("{} {} ({}): {}", say::AT, point.moment, words::duration(point.tick.0), point.value)
        };
        shown.map(|point| view! { <li>{said(point)}</li> }).collect_view()
    };
    view! { <details class="metric-words"><summary>{say::IN_WORDS}</summary><ol>{move || changes()}</ol></details> }
}

/// "PurgatorySize Produce" for what is named at length below the plot.
fn short(known: &Known) -> String {
    let Some((_, named)) = known.name.split_once("name=") else { return known.attribute.to_owned() };
    named.replace(",delayedOperation=", " ") + if known.attribute == "Count" { " (count)" } else { "" }
}
