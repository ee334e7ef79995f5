//! Plays a finished script on the cluster view, or two scripts side by side on one clock.

mod clock;
#[path = "../../../../content/cluster_player.rs"]
mod words;

use std::sync::Arc;

use kafka_lab_analysis::summary::Counts;
use kafka_lab_analysis::words::FindingText;
use kafka_lab_picture::cluster::Entity;
use leptos::prelude::*;

pub use self::clock::{Clock, CueCommand};
use crate::consumer_chart::chart_popover;
use crate::controls::choice_button;
use crate::record_viewer::{Logs, SelectedRecord, record_popover};
use crate::transport::{play_button, scrubber};
use web_drawing::pictures::cluster::{ClusterView, Selection};
use web_drawing::sentence::with_identifiers;
use web_platform::animation::{use_animation_frames, use_is_on_screen, wants_motion};
use web_platform::build::IS_BROWSER;
use web_playback::cursor::Cursor;
pub use web_playback::synced::Side;
use web_playback::synced::{Snapshot, SyncedRuns};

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
    let runs = SyncedRuns::new(&sides, &start_at, &marks);
    let cues: Vec<_> = cues.into_iter().filter_map(|(mark, text)| Some((runs.time_of_mark(&mark)?, text))).collect();
    let brokers = runs.brokers();
    let (end_ms, runs) = (runs.duration_ms() as f64, StoredValue::new(runs));
    let starts = autoplay && IS_BROWSER && wants_motion();
    let (time_ms, playing) = (RwSignal::new(if autoplay && !starts { end_ms } else { 0.0 }), RwSignal::new(starts));
    let clock = Clock { runs, time_ms, end_ms, playing, stop_ms: StoredValue::new(end_ms) };
    // Each stop is just before a cue, so that the sentence on screen still describes the picture.
    let stops: Vec<_> = cues.iter().skip(1).map(|(at, _)| (at - 1).max(0) as f64).collect();
    Effect::new(move |_| remote.get().map(|command| clock.cue(command, &stops)));
    let pictures = NodeRef::new();
    let is_on_screen = use_is_on_screen(pictures);
    use_animation_frames(Signal::derive(move || playing.get() && is_on_screen.get()), move |ms| clock.advance(ms));
    let cue = (!cues.is_empty()).then(|| {
        let text =
            Memo::new(move |_| cues.iter().rfind(|(at, _)| *at <= time_ms.get() as i64).map(|cue| cue.1.clone()));
        view! { <p class="player-cue" aria-live="polite">{move || text.get()}</p> }
    });
    // A narrow player has room for only one side at a time.
    let chosen = RwSignal::new(0);
    let tabs = sides.iter().enumerate().map(|(index, side)| choice_button("button", &side.title, chosen, index));
    let tabs = (sides.len() > 1).then(|| view! { <div class="player-tabs">{tabs.collect_view()}</div> });
    let sides = sides.into_iter().enumerate().map(|(index, Side { title, .. })| {
        let snapshot = Memo::new(move |_| runs.write_value().snapshot(index, time_ms.get() as i64));
        let logs = Callback::new(move |()| snapshot.with(|_| runs.write_value().logs(index)));
        view! {
            <div class="player-side" class:is-chosen=move || chosen.get() == index>
                <SideView title snapshot logs playing/>
            </div>
        }
    });
    view! {
        <div class="player" class:is-finished=move || time_ms.get() == end_ms data-brokers=brokers>
            <div class="player-controls">
                {play_button(clock)} {scrubber(clock, ().into_any())}
                <span class="player-time">{move || clock.label()}</span> {cue}
            </div>
            {tabs}
            <div class="player-sides" node_ref=pictures>{sides.collect_view()}</div>
        </div>
    }
}

#[component]
fn SideView(title: String, snapshot: Memo<Snapshot>, logs: Logs, playing: RwSignal<bool>) -> impl IntoView {
    let (record, consumers) = (SelectedRecord::new(None), RwSignal::new(None));
    let present = Callback::new(move |()| (logs.run(()).0, snapshot.read().now));
    let frame = Signal::derive(move || {
        let mut frame = Arc::clone(&snapshot.read().frame);
        record.get().inspect(|it| Arc::make_mut(&mut frame).state.mark(&it.copies(&logs.run(()).0)));
        frame
    });
    let on_select = move |selection: Selection| {
        playing.set(false);
        record.set(selection.record(&frame.get_untracked().state));
        consumers.set(Some(selection.entity).filter(|it| matches!(it, Entity::Member(_) | Entity::Group(_))));
    };
    let selects: fn(Entity) -> bool = |it| matches!(it, Entity::Partition(_) | Entity::Member(_) | Entity::Group(_));
    let counts = Memo::new(move |_| snapshot.read().counts);
    let findings = Memo::new(move |_| snapshot.read().findings.clone());
    let finding =
        |FindingText { label, text, .. }| view! { <li><strong>{label}": "</strong>{with_identifiers(&text)}</li> };
    view! {
        <div class="player-head"><p class="player-title">{title}</p><Counters counts/></div>
        <div class="player-picture">
            <ClusterView frame playing on_select selects still_sizes=STILL_SIZES/>
            {record_popover(record, logs)} {chart_popover(consumers, present)}
        </div>
        <ul class="player-findings">{move || findings.get().into_iter().map(finding).collect_view()}</ul>
    }
}

/// A run's totals. Failures, duplicates and skips only appear once there are any.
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
            {counter(words::SKIPPED, "is-harm is-rare", |counts| counts.skipped)}
        </ul>
    }
}
