//! The sandbox's layout: the toolbar, the picture, the counters and the controls.

use std::sync::Arc;

use kafka_lab_model::seam::SharedRules;
use kafka_lab_picture::cluster::{ClusterFrame, Entity, Target};
use kafka_lab_play::actions::menu::words as menu_words;
use kafka_lab_shell::player::tab_of;
use kafka_lab_sim::command::Command;
use kafka_lab_sim::world::World;
use leptos::prelude::*;

use super::clock::use_clock;
use super::close_ups::Views;
use super::counters::Counters;
use super::graphs::Graphs;
use super::inspector::Inspector;
use super::popup::{Popup, PopupButton, PopupDialog};
use super::recorder::split_at_changes;
use super::replay::Inspection;
use super::saving::{RestoreButton, use_saving};
use super::shell::shell_panel;
use super::state::Sandbox;
use super::transport::{SKIP_MS, Transport};
use super::words;
use web_drawing::pictures::cluster::{ClusterView, Selection, Turn, Turns};
use web_drawing::sentence::with_identifiers;
use web_platform::late::Late;
use web_platform::route::{Query, Route};
use web_widgets::controls::guarded_button;
use web_widgets::present::{Direction, PresentButton, present};
use web_widgets::script_notes;
use web_widgets::share::{self, ShareButton, ShareTarget};
use web_widgets::terminal::{TerminalHost, TerminalPanel};

pub(super) const ADDITIONS: [(&str, Target); 4] = [
    (menu_words::BROKER, Target::NewBroker),
    (menu_words::TOPIC, Target::NewTopic),
    (menu_words::PRODUCER, Target::NewProducer),
    (menu_words::GROUP, Target::NewGroup),
];

#[component]
pub fn LivePage(route: Signal<Route>) -> impl IntoView {
    let sandbox = Sandbox::new();
    use_saving(sandbox);
    sandbox.open(&route.get_untracked().query().cloned().unwrap_or_default());
    Effect::new(move |previous: Option<()>| {
        if let (Route::Sandbox { query }, Some(())) = (route.get(), previous) {
            untrack(|| sandbox.open(&query));
        }
    });
    view! { <LiveSandbox sandbox/> }
}

/// The sandbox as part of another page, running on custom rules. `observe` sees each new state of its world.
pub fn custom_cluster(script: &str, rules: Option<SharedRules>, observe: impl Fn(&World) + 'static) -> AnyView {
    let sandbox = Sandbox::new();
    sandbox.rules.set(rules);
    sandbox.start(script);
    Effect::new(move |_| observe(sandbox.session.read().live().world()));
    view! { <LiveSandbox sandbox/> }.into_any()
}

#[component]
pub(super) fn LiveSandbox(sandbox: Sandbox) -> impl IntoView {
    on_cleanup(|| web_platform::panic::remember_route(None));
    use_clock(sandbox);
    let is_inspecting = Memo::new(move |_| sandbox.excerpt.read().is_some());
    let body = move || match is_inspecting.get().then(|| sandbox.excerpt.get_untracked()).flatten() {
        Some(excerpt) => view! { <Inspector sandbox excerpt/> }.into_any(),
        None => view! { <RunningCluster sandbox/> }.into_any(),
    };
    view! { {move || body()} <PopupDialog sandbox/> }
}

#[component]
fn RunningCluster(sandbox: Sandbox) -> impl IntoView {
    let additions = ADDITIONS
        .map(|(name, target)| view! { <PopupButton sandbox popup=Popup::Menu(target) label=format!("+ {name}")/> });
    let is_busy = Memo::new(move |_| sandbox.is_busy());
    // A lesson is a script, so its editor only takes the lab's own commands.
    let is_recording = sandbox.recording_from.get_untracked().is_some();
    view! {
        <div class="live" class:has-shell=move || sandbox.shell.is_open.get() && !is_recording
            aria-busy=move || is_busy.get().to_string()>
            <div class="live-toolbar">
                <Show when=move || sandbox.recording_from.get().is_none()>
                    <PopupButton sandbox popup=Popup::Starts label=words::START_FROM/>
                </Show>
                <PopupButton sandbox popup=Popup::Menu(Target::Cluster) label=menu_words::CLUSTER/>
                {additions.collect_view()}
                <RestoreButton sandbox/>
                <Counters sandbox/>
            </div>
            {move || sandbox.notes.with(|notes| script_notes::view(notes))}
            <Notices sandbox/>
            <div class="live-body">
                <Picture sandbox/>
                <Show when=move || sandbox.shell.is_open.get() && !is_recording>
                    <Late class="live-shell" part=move || shell_panel(sandbox)/>
                </Show>
            </div>
            <div class="live-controls">
                <Transport sandbox/>
                <Tools sandbox/>
                <Show when=move || sandbox.shell.is_open.get() && is_recording>
                    <TerminalPanel host=terminal_host(sandbox)/>
                </Show>
            </div>
        </div>
    }
}

/// The outcome of the last action, and the progress of a long one.
#[component]
pub(super) fn Notices(sandbox: Sandbox) -> impl IntoView {
    let limit = Memo::new(move |_| sandbox.limit());
    let progress = Memo::new(move |_| sandbox.progress());
    let is_busy = Memo::new(move |_| progress.get().is_some());
    view! {
        <p class="live-status" role="status">{move || status_line(&sandbox.status.read())}</p>
        {move || limit.get().map(|limit| view! { <p class="live-limit" role="alert">{limit}</p> })}
        <Show when=move || is_busy.get()>
            <div class="live-progress">
                <label>{words::SIMULATING}<progress max="100" value=move || progress.get()></progress></label>
                <button class="button" type="button" on:click=move |_| sandbox.pause()>{words::STOP}</button>
            </div>
        </Show>
    }
}

#[component]
pub(super) fn Picture(sandbox: Sandbox) -> impl IntoView {
    let turns = Turns::from_context();
    let frame = Memo::new(move |shown: Option<&Arc<ClusterFrame>>| match (shown, sandbox.returning_to()) {
        (Some(shown), Some(_)) => Arc::clone(shown),
        (Some(shown), _) if sandbox.shell.awaited.read().is_some() => Arc::clone(shown),
        (Some(shown), _) if !turns.is_due(Turn::Prepare) => {
            sandbox.session.track();
            Arc::clone(shown)
        }
        _ => {
            let mut frame = sandbox.session.read().frame();
            sandbox.isolated.get().into_iter().for_each(|partition| frame.isolate(partition));
            frame.state.mark(&sandbox.copies());
            if let Some(conceal) = sandbox.on_call.read().as_ref().and_then(|on_call| on_call.conceal) {
                conceal(&mut frame);
            }
            Arc::new(frame)
        }
    });
    let clock = Signal::derive(move || {
        let (now, is_ahead) = (sandbox.session.read().live().now(), sandbox.is_busy());
        if is_ahead { frame.read().now } else { now }
    });
    let selected = Signal::derive(move || match sandbox.popup.get() {
        Some((Popup::Menu(Target::Entity(entity)), _)) => Some(entity),
        _ => sandbox.shell.pointed.get(),
    });
    let on_select = Callback::new(move |Selection { entity, anchor, replica, .. }| match (tab_of(entity), entity) {
        (Some(tab), _) => {
            sandbox.shell.tab.set(tab);
            sandbox.shell.open();
        }
        (_, Entity::Partition(partition)) => sandbox.open_partition(partition, replica, anchor),
        _ => sandbox.popup.set(Some((Popup::Menu(Target::Entity(entity)), anchor))),
    });
    let playing = Signal::derive(move || sandbox.is_running());
    view! {
        <div class="live-picture" class:is-pointed=move || sandbox.shell.pointed.get().is_some()>
            <Graphs sandbox/>
            <Views sandbox><ClusterView frame selected on_select playing clock/></Views>
        </div>
    }
}

#[component]
fn Tools(sandbox: Sandbox) -> impl IntoView {
    let is_unchanged = Memo::new(move |_| sandbox.session.read().change_times().next().is_none());
    let can_undo = Memo::new(move |_| sandbox.can_undo());
    let targets =
        move || vec![ShareTarget::new(share::words::CLUSTER, web_platform::words::sandbox::HEADING, sandbox.route())];
    let clicker = Callback::new(move |direction| {
        match direction {
            Direction::Next => sandbox.toggle(),
            Direction::Previous => sandbox.skip(-SKIP_MS),
        }
        None
    });
    let is_embedded = use_context::<web_platform::links::Frame>().is_some();
    let has_terminal = sandbox.shell.is_open;
    let toggle_terminal = move |_| if has_terminal.get() { has_terminal.set(false) } else { sandbox.shell.open() };
    view! {
        <div class="live-tools">
            {guarded_button("button-plain", words::UNDO, move || can_undo.get(), move || sandbox.undo())}
            <button class="button-plain" type="button" disabled=move || is_unchanged.get()
                on:click=move |_| sandbox.inspect(Inspection::Comparison)>{words::COMPARE}</button>
            <button class="button-plain" type="button" aria-expanded=move || has_terminal.get().to_string()
                on:click=toggle_terminal>{words::TERMINAL}</button>
            <Show when=move || sandbox.recording_from.get().is_none()>
                <ShareButton targets/>
                <PresentButton tool=move |is_open| present(clicker, is_open)/>
                <button class="button-plain" type="button" hidden=move || is_embedded || sandbox.rules.read().is_some()
                    on:click=move |_| make_lesson(sandbox)>
                    {words::MAKE_LESSON}
                </button>
            </Show>
            <button class="button" type="button" on:click=move |_| sandbox.inspect(Inspection::Overview)>
                {words::INSPECT}
            </button>
        </div>
    }
}

fn make_lesson(sandbox: Sandbox) {
    if sandbox.session.read_untracked().has_used_tools() {
        return sandbox.status.set(words::NO_TOOLS_IN_LESSONS.to_owned());
    }
    let recording = kafka_lab_play::link::write_document(&split_at_changes(&sandbox.session.read_untracked()));
    web_platform::links::navigate(&Route::Author {
        query: Query(vec![(web_platform::query::RECORDING.to_owned(), recording)]),
    });
}

fn terminal_host(sandbox: Sandbox) -> TerminalHost {
    let context =
        move |()| sandbox.session.with_untracked(|it| (it.live().script().clone(), it.live().world().clone()));
    TerminalHost {
        cast: Signal::default(),
        context: Callback::new(context),
        perform: Callback::new(move |commands: Vec<Command>| sandbox.act(&commands)),
        example: Signal::stored(words::EXAMPLE.to_owned()),
        no_steps: Some(words::NO_STEPS),
        clear: Trigger::new(),
    }
}

/// The echo of a command, or a sentence.
pub(crate) fn status_line(text: &str) -> AnyView {
    view! { <span translate=text.starts_with('>').then_some("no")>{with_identifiers(text)}</span> }.into_any()
}
