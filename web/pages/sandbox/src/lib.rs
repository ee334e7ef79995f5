//! The sandbox's address: a running cluster, or a finished run to step through.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

pub mod drills;

use kafka_lab_play::link::RUN;
use leptos::prelude::*;

use web_platform::build::IS_PRERENDER;
use web_platform::late::{Late, chunk, prerendered};
use web_platform::route::{Query, Route};
use web_platform::words::sandbox::{self, HEADING};
use web_playback::player::Moment;
use web_playback::run::lab::Lab;
use web_sandbox::{ATTACHED_VIEW, LivePage, RECORDING_VIEW, SCRIPT_VIEW, attached_page, still_picture, words};
use web_widgets::stage_column::StageColumn;

/// A link to one event of a finished run opens the script page. Every other address opens the running cluster.
#[component]
pub fn SandboxPage(route: Signal<Route>) -> impl IntoView {
    let is_script =
        |query: &Query| query.get(RUN).or(query.get("at")).is_some() || query.get(SCRIPT_VIEW.0) == Some(SCRIPT_VIEW.1);
    let shows_script = Memo::new(move |_| route.with(|route| route.query().is_some_and(is_script)));
    let served_view = Memo::new(move |_| {
        let is_asked = |(key, value): &(&str, &str)| route.read().query().is_some_and(|it| it.get(key) == Some(value));
        [ATTACHED_VIEW, RECORDING_VIEW].into_iter().find(is_asked)
    });
    move || {
        if shows_script.get() {
            return view! { <ScriptPage route/> }.into_any();
        }
        let cluster = match served_view.get().map(|view| view == ATTACHED_VIEW) {
            Some(is_live) => view! { <Late class="live-late" part=move || served_page(is_live)/> }.into_any(),
            None => view! { <Late class="live-late" part=move || live_page(route)/> }.into_any(),
        };
        view! {
            <div class="live-page">
                <div class="page"><h1 tabindex="-1">{HEADING}</h1><p class="lead">{words::LEAD}</p></div>
                {IS_PRERENDER.then(still_picture)}
                {cluster}
            </div>
        }
        .into_any()
    }
}

chunk! { sandbox:
fn live_page(route: Signal<Route>) -> AnyView {
    view! { <LivePage route/> }.into_any()
}
}

chunk! { attached:
fn served_page(is_live: bool) -> AnyView {
    attached_page(is_live)
}
}

/// The sandbox for a finished run, event by event: a link's script, or a small one to edit.
#[component]
pub fn ScriptPage(route: Signal<Route>) -> impl IntoView {
    prerendered(move || script_page(route))
}

chunk! { steps:
fn script_page(route: Signal<Route>) -> AnyView {
    view! { <Script route/> }.into_any()
}
}

#[component]
fn Script(route: Signal<Route>) -> impl IntoView {
    let lab = Lab::new(SANDBOX);
    lab.playback.seek(Moment(usize::MAX));
    let text = sandbox::TEXT.map(|text| view! { <p>{text}</p> });
    let base = Route::Sandbox { query: Query::default() };
    let cluster = web_platform::links::href(&base);
    view! {
        <div class="scene sandbox">
            <article class="prose">
                <h1 tabindex="-1">{sandbox::HEADING}</h1>
                <p class="lead">{sandbox::LEAD}</p>
                {text.into_iter().collect_view()}
                <p><a href=cluster>{sandbox::TO_CLUSTER}</a></p>
            </article>
            <StageColumn lab base route/>
        </div>
    }
}

/// What the sandbox begins with: brokers and clients, and nothing sent.
const SANDBOX: &str = include_str!("../../../content/sandbox.lab");
