//! The running cluster and its controls. The prerendered page has the same markup, with a still picture.

use std::sync::Arc;

use leptos::prelude::*;

use super::demo::Demo;
use super::words;
use web_drawing::pictures::cluster::{ClusterView, Entity, Selection};
use web_platform::animation::{use_animation_frames, use_is_on_screen, wants_motion};
use web_platform::build::IS_BROWSER;
use web_platform::course::SceneId;
use web_platform::links::href;
use web_platform::route::{Query, Route};
use web_playback::player::words::transport::{PAUSE, PLAY};
use web_widgets::cluster_player::Counters;
use web_widgets::record_viewer::{SelectedRecord, record_popover};

/// The picture's size on a typical phone, tablet and laptop.
const STILL_SIZES: [(f64, f64); 3] = [(390.0, 509.0), (810.0, 672.0), (1_430.0, 583.0)];

#[component]
pub(super) fn RunningCluster() -> impl IntoView {
    let (demo, selected) = (RwSignal::new(Demo::new()), RwSignal::new(None));
    let playing = RwSignal::new(!IS_BROWSER || wants_motion());
    let (picture, record) = (NodeRef::new(), SelectedRecord::new(None));
    let logs = Callback::new(move |()| {
        let cluster = &demo.read().cluster;
        (cluster.world().clone(), cluster.summarizer().removals().clone())
    });
    let is_on_screen = use_is_on_screen(picture);
    use_animation_frames(
        Signal::derive(move || playing.get() && is_on_screen.get() && record.read().is_none()),
        move |elapsed_ms| {
            demo.write().advance(elapsed_ms.round() as i64);
        },
    );
    let frame = Memo::new(move |_| {
        let mut frame = demo.read().frame();
        if let Some(entity) = selected.get() {
            frame.caption = words::explain(entity).to_owned();
        }
        record.get().inspect(|it| frame.state.mark(&it.copies(demo.read().cluster.world())));
        Arc::new(frame)
    });
    let counts = Memo::new(move |_| demo.read().cluster.summarizer().counts());
    let crashed = Memo::new(move |_| demo.read().crashed());
    let chosen = move || if let Some(Entity::Broker(id)) = selected.get() { Some(id) } else { None };
    let label =
        move || crashed.get().map(words::restart).or(chosen().map(words::crash)).unwrap_or(words::CRASH_ANY.into());
    let toggle_broker = move |_| {
        demo.write().toggle_broker(untrack(chosen));
        selected.set(None);
        playing.set(true);
    };
    let on_select = move |selection @ Selection { entity, .. }: Selection| {
        record.set(selection.record(&frame.get_untracked().state));
        selected.update(|selected| *selected = (*selected != Some(entity)).then_some(entity));
    };
    view! {
        <div class="hero-controls">
            <button class="button hero-action" class:is-restart=move || crashed.get().is_some() type="button"
                on:click=toggle_broker>{move || label()}</button>
            <button class="button hero-pause" type="button" on:click=move |_| playing.update(|it| *it = !*it)>
                {move || if playing.get() { PAUSE } else { PLAY }}
            </button>
        </div>
        <div class="hero-picture" node_ref=picture>
            <ClusterView frame selected on_select playing still_sizes=STILL_SIZES/>
            {record_popover(record, logs)}
        </div>
        <div class="hero-footer">
            <Counters counts/>
            <a class="button" href=href(&Route::Sandbox { query: Query::default() })>{words::TO_SANDBOX}</a>
            <a class="button primary" href=href(&Route::scene(SceneId::SHOWN_FIRST))>{words::TO_COURSE}</a>
        </div>
    }
}
