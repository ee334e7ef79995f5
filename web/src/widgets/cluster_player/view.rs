//! The player's pictures, counters and controls.

use std::sync::Arc;

use kafka_lab::summary::Counts;
use kafka_lab::words::FindingText;
use leptos::prelude::*;

use super::remote::{CueCommand, use_remote};
use super::track::Snapshot;
use super::{Playback, Side, words};
use crate::drawing::cluster::ClusterView;
use crate::platform::animation::{use_animation_frames, use_is_on_screen, wants_motion};

const SCRUBBER_STEPS: f64 = 200.0;
const CLOCK_RESOLUTION_MS: i64 = 100;
const STILL_SIZES: [(f64, f64); 3] = [(390.0, 440.0), (630.0, 440.0), (950.0, 400.0)];

/// The custom property `--player-height` sets the height of a picture.
#[component]
pub fn ClusterPlayer(
    sides: Vec<Side>,
    /// A mark. By default, playback starts just before the first record or fault.
    #[prop(optional, into)]
    start_at: String,
    /// Marks of the first script, each with the sentence to show from then on.
    #[prop(optional)]
    cues: Vec<(String, String)>,
    /// With reduced motion, this shows the outcome instead.
    #[prop(optional)]
    autoplay: bool,
    /// Lets a presenter play one cue at a time.
    #[prop(optional)]
    remote: RwSignal<Option<CueCommand>>,
) -> impl IntoView {
    let marks: Vec<_> = cues.iter().map(|(mark, _)| mark.as_str()).collect();
    let playback = Playback::new(&sides, &start_at, &marks);
    let cues: Vec<_> =
        cues.into_iter().filter_map(|(mark, text)| Some((playback.time_of_mark(&mark)?, text))).collect();
    let brokers = playback.brokers();
    let (end_ms, playback) = (playback.duration_ms() as f64, StoredValue::new(playback));
    let starts = autoplay && cfg!(feature = "csr") && wants_motion();
    let (time_ms, playing) = (RwSignal::new(if autoplay && !starts { end_ms } else { 0.0 }), RwSignal::new(starts));
    let stop_ms = use_remote(remote, &cues, end_ms, time_ms, playing);
    let pictures = NodeRef::new();
    let is_on_screen = use_is_on_screen(pictures);
    use_animation_frames(Signal::derive(move || playing.get() && is_on_screen.get()), move |elapsed_ms| {
        time_ms.update(|ms| *ms = (*ms + elapsed_ms).min(stop_ms.get_value()));
        if time_ms.get_untracked() >= stop_ms.get_value() {
            playing.set(false);
        }
    });
    let cue = (!cues.is_empty()).then(|| {
        let text =
            Memo::new(move |_| cues.iter().rfind(|(at, _)| *at <= time_ms.get() as i64).map(|cue| cue.1.clone()));
        view! { <p class="player-cue" aria-live="polite">{move || text.get()}</p> }
    });
    // A search's run orders its messages without advancing the clock.
    let has_clock = playback.read_value().elapsed_ms(end_ms as i64) >= CLOCK_RESOLUTION_MS;
    let elapsed = Memo::new(move |_| match has_clock {
        true => words::clock(playback.read_value().elapsed_ms(time_ms.get() as i64)),
        false => format!("{}%", (time_ms.get() / end_ms * 100.0) as u32),
    });
    // A narrow player has room for only one side at a time.
    let chosen = RwSignal::new(0);
    let tabs = sides.iter().enumerate().map(|(index, side)| {
        view! {
            <button class="button" type="button" aria-pressed=move || (chosen.get() == index).to_string()
                on:click=move |_| chosen.set(index)>{side.title.clone()}</button>
        }
    });
    let tabs = (sides.len() > 1).then(|| view! { <div class="player-tabs">{tabs.collect_view()}</div> });
    let sides = sides.into_iter().enumerate().map(|(index, Side { title, .. })| {
        let snapshot = Memo::new(move |_| playback.write_value().snapshot(index, time_ms.get() as i64));
        view! {
            <div class="player-side" class:is-chosen=move || chosen.get() == index>
                <SideView title snapshot playing/>
            </div>
        }
    });
    view! {
        <div class="player" class:is-finished=move || time_ms.get() == end_ms data-brokers=brokers>
            <div class="player-controls"><Controls time_ms end_ms playing elapsed/>{cue}</div>
            {tabs}
            <div class="player-sides" node_ref=pictures>{sides.collect_view()}</div>
        </div>
    }
}

#[component]
fn SideView(title: String, snapshot: Memo<Snapshot>, playing: RwSignal<bool>) -> impl IntoView {
    let frame = Signal::derive(move || Arc::clone(&snapshot.read().frame));
    let counts = Memo::new(move |_| snapshot.read().counts);
    let findings = Memo::new(move |_| snapshot.read().findings.clone());
    let finding = |FindingText { label, text, .. }| view! { <li><strong>{label}": "</strong>{text}</li> };
    view! {
        <div class="player-head"><p class="player-title">{title}</p><Counters counts/></div>
        <div class="player-picture"><ClusterView frame playing still_sizes=STILL_SIZES/></div>
        <ul class="player-findings">{move || findings.get().into_iter().map(finding).collect_view()}</ul>
    }
}

/// A run's totals. Failures and duplicates only appear once there are any.
#[component]
pub fn Counters(#[prop(into)] counts: Signal<Counts>) -> impl IntoView {
    let counter = move |name: &'static str, class: &'static str, value: fn(Counts) -> usize| {
        view! {
            <li class=class data-count=move || value(counts.get())><b>{move || value(counts.get())}</b>" "{name}</li>
        }
    };
    view! {
        <ul class="counters">
            {counter(words::ACKNOWLEDGED, "", |counts| counts.acknowledged)}
            {counter(words::READ, "", |counts| counts.read)}
            {counter(words::LOST, "is-harm", |counts| counts.lost)}
            {counter(words::FAILED, "is-harm is-rare", |counts| counts.failed)}
            {counter(words::DUPLICATED, "is-harm is-rare", |counts| counts.duplicated)}
        </ul>
    }
}

#[component]
fn Controls(time_ms: RwSignal<f64>, end_ms: f64, playing: RwSignal<bool>, elapsed: Memo<String>) -> impl IntoView {
    let label = move || match playing.get() {
        true => words::PAUSE,
        false if time_ms.get() >= end_ms => words::REPLAY,
        false => words::PLAY,
    };
    let toggle = move |_| {
        if time_ms.get_untracked() >= end_ms {
            time_ms.set(0.0);
        }
        playing.update(|playing| *playing = !*playing);
    };
    let scrub = move |event| {
        if let Ok(step) = event_target_value(&event).parse::<u32>() {
            playing.set(false);
            time_ms.set(f64::from(step) / SCRUBBER_STEPS * end_ms);
        }
    };
    let step = Memo::new(move |_| ((time_ms.get() / end_ms * SCRUBBER_STEPS).round() as u32).to_string());
    let steps = (SCRUBBER_STEPS as u32).to_string();
    view! {
        <button class="button primary" type="button" on:click=toggle>{move || label()}</button>
        <input type="range" min="0" max=steps aria-label=words::TIME aria-valuetext=move || elapsed.get()
            prop:value=move || step.get() on:input=scrub/>
        <span class="player-time">{move || elapsed.get()}</span>
    }
}
