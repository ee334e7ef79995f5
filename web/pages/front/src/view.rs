//! The running cluster and its controls. The prerendered page has the same markup, with a still picture.

use std::sync::Arc;

use leptos::prelude::*;

use super::demo::Demo;
use super::words;
use web_drawing::paint::subject::endpoint;
use web_drawing::pictures::cluster::{ClusterView, Selection};
use web_platform::animation::{respond_first, use_animation_frames, use_is_on_screen, wants_motion};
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
            let is_running = endpoint(entity).is_some_and(|node| demo.read().target(Some(node)) == Some((node, false)));
            frame.caption = [words::explain(entity), if is_running { words::CRASH_IT } else { "" }].concat();
        }
        record.get().inspect(|it| frame.state.mark(&it.copies(demo.read().cluster.world())));
        Arc::new(frame)
    });
    let counts = Memo::new(move |_| demo.read().cluster.summarizer().counts());
    // A log is most of its broker's box, so pressing it chooses that broker.
    let chosen = RwSignal::new(None);
    let target = Memo::new(move |_| {
        let demo = demo.read();
        demo.target(chosen.get()).map(|(node, is_down)| (demo.name(node), is_down))
    });
    let label = move || match target.get() {
        Some((name, true)) => words::restart(&name),
        Some((name, false)) => words::crash(&name),
        None => words::CRASH_ANY.to_owned(),
    };
    let toggle = move || {
        demo.write().toggle(chosen.get_untracked());
        selected.set(None);
        chosen.set(None);
        playing.set(true);
    };
    let on_select = move |selection @ Selection { entity, replica, .. }: Selection| {
        record.set(selection.record(&frame.get_untracked().state));
        let is_new = selected.get_untracked() != Some(entity);
        selected.set(is_new.then_some(entity));
        chosen.set(replica.map(|(broker, _)| broker.into()).or(endpoint(entity).filter(|_| is_new)));
    };
    view! {
        <div class="hero-controls">
            <button class="button hero-action" class:is-restart=move || target.get().is_some_and(|it| it.1)
                type="button"
                on:click=move |click| respond_first(&click, toggle)>{move || label()}</button>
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
