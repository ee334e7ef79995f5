//! The sandbox for a cluster that `kafka-lab serve` runs for real clients, or for a recording of one.
//!
//! Nothing is simulated here: the page draws the server's samples, and sends it the lines of its menus.

mod files;
mod popup;
mod remote;
mod state;
#[path = "../../../../content/attached.rs"]
mod words;

use std::sync::Arc;

use kafka_lab_picture::cluster::{ClusterFrame, Entity, HOP_MS, Target};
use kafka_lab_play::actions::menu::words as menu_words;
use kafka_lab_play::served::recording::Recording;
use leptos::prelude::*;

use self::popup::{Counter, Popup, select};
use self::state::{Mode, Source, Viewer};
use super::counters::counter_button;
use super::graphs::graphs;
use super::page::ADDITIONS;
use super::popover::{popover, popup_button};
use super::state::ROOM_FOR_GRAPHS;
use super::transport::transport;
use crate::page::status_line;
use web_drawing::pictures::cluster::{ClusterView, Selection};
use web_platform::animation::{use_animation_frames, wants_motion};
use web_platform::dom::matches_media;
use web_playback::cursor::Cursor;
use web_widgets::controls::toggle_button;
use web_widgets::transport::mark_at;

/// Unless it `is_live`, it asks for a file and makes no requests.
pub fn attached_page(is_live: bool) -> AnyView {
    let viewer = Viewer::new(if is_live { Source::Connecting } else { Source::File });
    if is_live {
        viewer.poll();
    }
    let is_moving = Signal::derive(move || viewer.mode.get() == Mode::Playing || viewer.is_playing() && wants_motion());
    use_animation_frames(is_moving, move |elapsed_ms| untrack(|| viewer.play_frame(elapsed_ms)));
    let has_samples = Memo::new(move |_| !viewer.recording.read().is_empty());
    let status = Memo::new(move |_| match viewer.source.get() {
        _ if has_samples.get() && viewer.sample.read().is_none() => words::DAMAGED_SAMPLE.to_owned(),
        Source::Disconnected if has_samples.get() => words::DISCONNECTED.to_owned(),
        Source::Connected if viewer.mode.get() != Mode::Live => words::IN_THE_PAST.to_owned(),
        _ => viewer.status.get(),
    });
    let placeholder = move || match viewer.source.get() {
        Source::File => words::NO_FILE,
        Source::Disconnected => words::NO_SERVER,
        Source::Connecting | Source::Connected => words::CONNECTING,
    };
    view! {
        <div class="live live-attached">
            <div class="live-toolbar">
                {(!is_live).then(|| files::open_field(viewer))}
                <Show when=move || has_samples.get()>{toolbar(viewer, is_live)}</Show>
            </div>
            <p class="live-status" role="status">{move || status_line(&status.read())}</p>
            <Show when=move || has_samples.get() fallback=move || view! { <p class="live-empty">{placeholder}</p> }>
                <div class="live-body">{untrack(|| picture(viewer, is_moving))}</div>
                {untrack(|| controls(viewer, is_live))}
            </Show>
        </div>
        {popover(viewer.popup, move |popup| popup::content(viewer, popup))}
    }
    .into_any()
}

fn toolbar(viewer: Viewer, is_live: bool) -> AnyView {
    let additions = ADDITIONS.map(|(name, target)| (format!("+ {name}"), target));
    let menus = [(menu_words::CLUSTER.to_owned(), Target::Cluster)].into_iter().chain(additions).filter(|_| is_live);
    let menus = menus.map(|(label, target)| popup_button(label, move |anchor| select(viewer, target, anchor)));
    let open = move |popup: Popup| move |anchor| viewer.popup.set(Some((popup.clone(), anchor)));
    let counters = [Counter::Acknowledged, Counter::Fetched, Counter::Lost].map(|counter| {
        let value = Signal::derive(move || viewer.sample.get().map_or(0, |sample| counter.value(&sample)));
        counter_button(counter.words()[0], counter == Counter::Lost, value, open(Popup::Counter(counter)))
    });
    view! {
        {popup_button(words::CLIENTS.to_owned(), open(Popup::Clients))}
        {menus.collect_view()}
        <div class="live-counters">{counters.collect_view()}</div>
    }
    .into_any()
}

fn picture(viewer: Viewer, playing: Signal<bool>) -> AnyView {
    let frame = Memo::new(move |_| {
        let mut frame = ClusterFrame { now: viewer.now(), ..viewer.sample.get().unwrap_or_default().frame.clone() };
        let is_still = viewer.is_playing() && !playing.get();
        // Some hops have ended since the sample was taken.
        frame.transfers.retain(|it| !is_still && frame.now < it.start.plus_ms(HOP_MS));
        let is_open = matches!(*viewer.popup.read(), Some((Popup::Target(Target::Entity(Entity::Partition(_)), _), _)));
        viewer.record.get().filter(|_| is_open).inspect(|it| frame.state.mark(&frame.state.copies(*it)));
        Arc::new(frame)
    });
    let selected = Signal::derive(move || match *viewer.popup.read() {
        Some((Popup::Target(Target::Entity(entity), _), _)) => Some(entity),
        _ => None,
    });
    let on_select = Callback::new(move |it: Selection| {
        viewer.record.set(it.record(&frame.get_untracked().state));
        select(viewer, Target::Entity(it.entity), it.anchor);
    });
    let metrics = Memo::new(move |_| viewer.sample.get().unwrap_or_default().metrics.clone());
    let explain = Callback::new(move |(series, anchor)| viewer.popup.set(Some((Popup::Metric(series), anchor))));
    view! {
        <div class="live-picture">
            {graphs(metrics, RwSignal::new(matches_media(ROOM_FOR_GRAPHS)), explain)}
            <ClusterView frame selected on_select playing/>
        </div>
    }
    .into_any()
}

fn controls(viewer: Viewer, is_live: bool) -> AnyView {
    let faults = Signal::derive(move || {
        let recording = viewer.recording.read();
        let (start, span_ms) = (recording.start().0, (recording.end().0 - recording.start().0).max(1) as f64);
        recording.samples().filter(|it| it.has_fault).map(|it| mark_at((it.at.0 - start) as f64 / span_ms)).collect()
    });
    let is_following = move || viewer.mode.get() == Mode::Live && viewer.source.get() == Source::Connected;
    let tools = is_live.then(|| {
        view! {
            <div class="live-tools">
                {toggle_button("button", words::LIVE, is_following, move || viewer.go_live())}
                <button class="button" type="button" on:click=move |_| files::save(viewer)>{words::SAVE}</button>
                <span class="note">{words::window(Recording::WINDOW_MS / 60_000)}</span>
            </div>
        }
    });
    let transport = transport(viewer, move |ms| viewer.skip(ms), viewer.speed, faults);
    view! { <div class="live-controls">{transport} {tools}</div> }.into_any()
}
