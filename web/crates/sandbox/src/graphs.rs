//! The metrics above the picture: each one's current value, and its graph over the whole run.

use kafka_lab_analysis::words::duration;
use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::{SAMPLE_INTERVAL_MS, Sample, Series, abbreviate};
use leptos::prelude::*;

use super::popover::with_anchor;
use super::popup::Popup;
use super::state::Sandbox;
use super::words::graphs as words;
use web_drawing::paint::shape::Bounds;
use web_drawing::pictures::cluster::{Turn, Turns};

/// The width and height of a plot's view box.
const UNITS: i64 = 1_000;

#[component]
pub(super) fn Graphs(sandbox: Sandbox) -> impl IntoView {
    let turns = Turns::from_context();
    let samples = Memo::new(move |shown: Option<&Vec<Sample>>| {
        let session = sandbox.session.read();
        let is_recent = |last: &Sample| (0..SAMPLE_INTERVAL_MS / 2).contains(&(session.live().now().0 - last.at.0));
        let can_wait = |shown: &&Vec<Sample>| {
            sandbox.returning_to().is_some()
                || !turns.is_due(Turn::Text)
                || sandbox.playing.get() && shown.last().is_some_and(is_recent)
        };
        shown.filter(can_wait).cloned().unwrap_or_else(|| session.live().samples())
    });
    let explain = move |(series, anchor)| sandbox.popup.set(Some((Popup::Metric(series), anchor)));
    graphs(samples, sandbox.has_graphs, Callback::new(explain))
}

pub(super) fn graphs(
    samples: Memo<Vec<Sample>>,
    is_open: RwSignal<bool>,
    explain: Callback<(Series, Bounds)>,
) -> impl IntoView {
    view! {
        <div class="live-graphs" class:is-open=move || is_open.get() role="group" aria-label=words::LABEL>
            {Series::ALL.map(|series| graph(series, samples, is_open, explain)).collect_view()}
            <Show when=move || samples.read().last().is_some_and(Sample::has_disk)>
                {graph(Series::DiskPercent, samples, is_open, explain)}
            </Show>
            <Show when=move || samples.read().last().is_some_and(Sample::has_page_cache)>
                {graph(Series::BytesFromMemory, samples, is_open, explain)}
                {graph(Series::BytesFromDisk, samples, is_open, explain)}
            </Show>
            <button class="live-graph live-graphs-toggle" type="button" aria-label=words::TOGGLE title=words::TOGGLE
                aria-expanded=move || is_open.get().to_string()
                on:click=move |_| is_open.update(|is_open| *is_open = !*is_open)></button>
        </div>
    }
}

fn graph(
    series: Series,
    samples: Memo<Vec<Sample>>,
    is_open: RwSignal<bool>,
    explain: Callback<(Series, Bounds)>,
) -> AnyView {
    let value = Memo::new(move |_| samples.read().last().map_or(0, |sample| sample.value(series)));
    let tone = move || match (series, value.get()) {
        (Series::CommittedLag | Series::BytesFromMemory, _) => "cv-consumer",
        (Series::RecordsPerSecond, _) => "cv-producer",
        (_, 0) | (Series::DiskPercent, ..70) => "tone-accent",
        (Series::UnderReplicated | Series::DiskPercent, _) => "tone-warning",
        (Series::Offline | Series::BytesFromDisk, _) => "tone-danger",
    };
    let top = move || axis_top(peak(&samples.read(), series).0);
    let span =
        move || samples.with(|all| all.last().zip(all.first()).map_or(0, |(last, first)| last.at.0 - first.at.0));
    let words::Metric { name, short_name, .. } = words::metric(series);
    view! {
        <button class=move || format!("live-graph {}", tone()) type="button" aria-haspopup="dialog"
            on:click=with_anchor(move |anchor| explain.run((series, anchor)))>
            <span class="live-graph-name">{name}</span><span class="live-graph-short-name">{short_name}</span>
            " "<b>{move || abbreviate(value.get())}</b>
            <Show when=move || is_open.get()>
                <span class="live-plot" aria-hidden="true">
                    <span class="live-axis-y"><span>{move || abbreviate(top())}</span><span>"0"</span></span>
                    <svg viewBox=format!("0 0 {UNITS} {UNITS}") preserveAspectRatio="none">
                        <path d=move || line(&samples.read(), series)></path>
                    </svg>
                    <span class="live-axis-x"><span>{move || words::ago(&duration(span()))}</span>{words::NOW}</span>
                </span>
            </Show>
        </button>
    }
    .into_any()
}

/// The highest value, and when it was first sampled.
pub(super) fn peak(samples: &[Sample], series: Series) -> (i64, Tick) {
    let highest = samples.iter().rev().max_by_key(|sample| sample.value(series));
    highest.map_or((0, Tick::ZERO), |sample| (sample.value(series), sample.at))
}

/// The first of 5, 10, 20, 50, 100… that the peak fits under.
fn axis_top(peak: i64) -> i64 {
    (0..17).flat_map(|power| [5, 10, 20].map(|step| step * 10_i64.pow(power))).find(|top| *top >= peak).unwrap_or(peak)
}

fn line(samples: &[Sample], series: Series) -> String {
    let (Some(first), Some(last)) = (samples.first(), samples.last()) else { return String::new() };
    let (span_ms, top) = ((last.at.0 - first.at.0).max(1), axis_top(peak(samples, series).0));
    samples.iter().fold("M".to_owned(), |path, sample| {
        path + &format!(
            "{} {} ",
            (sample.at.0 - first.at.0) * UNITS / span_ms,
            UNITS - sample.value(series) * UNITS / top
        )
    })
}
