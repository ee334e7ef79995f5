//! The choice between the whole cluster and a close-up, once the cluster uses a feature that has one.

use std::sync::Arc;

use kafka_lab_picture::close_up::{CloseUp, Focus};
use kafka_lab_picture::cluster::{Entity, Target};
use kafka_lab_picture::record_card::Log;
use leptos::prelude::*;

use super::popup::Popup;
use super::state::Sandbox;
use super::words::views as words;
use kafka_lab_model::ids::PartitionId;
use web_drawing::pictures::close_up::{CloseUpView, Press};
use web_platform::events::closest;
use web_platform::events::use_window_event;
use web_platform::focus::catch_focus;
use web_platform::late::{Late, chunk};
use web_widgets::controls::toggle_button;

/// `children` are the picture of the whole cluster.
#[component]
pub(super) fn Views(sandbox: Sandbox, children: ChildrenFn) -> impl IntoView {
    let all = Memo::new(move |shown: Option<&Vec<Focus>>| match (shown, sandbox.returning_to()) {
        (Some(shown), Some(_)) => shown.clone(),
        // A drill conceals things in the cluster's picture.
        _ if sandbox.on_call.read().is_some() => Vec::new(),
        _ => Focus::all(sandbox.session.read().live().world()),
    });
    let shown = Memo::new(move |_| {
        let wanted = sandbox.close_up.get()?;
        all.get().into_iter().filter(|it| it.kind == wanted.kind).min_by_key(|it| *it != wanted)
    });
    let kind = Memo::new(move |_| shown.get().map(|focus| focus.kind));
    let buttons = move || {
        let mut firsts = all.get();
        firsts.dedup_by_key(|focus| focus.kind);
        let buttons = [None].into_iter().chain(firsts.into_iter().map(Some)).map(|focus| {
            let own = focus.map(|it| it.kind);
            toggle_button("button", words::name(own), move || kind.get() == own, move || sandbox.close_up.set(focus))
        });
        buttons.collect_view()
    };
    let subjects = move || {
        let alike: Vec<_> = all.get().into_iter().filter(|it| Some(it.kind) == kind.get()).collect();
        (alike.len() > 1).then(|| subject_list(sandbox, alike, shown))
    };
    let go_back = move || {
        sandbox.isolated.set(None);
        catch_focus(".cluster-button");
    };
    use_window_event(leptos::ev::keydown, move |event| {
        let is_free = sandbox.popup.read_untracked().is_none()
            && closest(&event, "input, textarea, dialog, [role=dialog]").is_none();
        if event.key() == "Escape" && is_free && sandbox.isolated.read_untracked().is_some() {
            go_back();
        }
    });
    let picture = move || match shown.get() {
        Some(focus) => view! { <Late class="live-close-up" part=move || live_close_up(sandbox, focus)/> }.into_any(),
        None => children(),
    };
    view! {
        <Show when=move || !all.read().is_empty()>
            <div class="live-views" role="group" aria-label=words::LABEL>{buttons} {subjects}</div>
        </Show>
        <Show when=move || sandbox.isolated.read().is_some() && shown.read().is_none()>
            <button class="button live-back" type="button" aria-keyshortcuts="Escape" on:click=move |_| go_back()>
                {words::WHOLE_CLUSTER}
            </button>
        </Show>
        {picture}
    }
}

pub(super) fn isolate_button(sandbox: Sandbox, partition: PartitionId) -> AnyView {
    let open = move |_| {
        sandbox.popup.set(None);
        sandbox.close_up.set(None);
        sandbox.isolated.set(Some(partition));
    };
    view! { <button class="button" type="button" on:click=open>{words::ISOLATE}</button> }.into_any()
}

fn subject_list(sandbox: Sandbox, all: Vec<Focus>, shown: Memo<Option<Focus>>) -> AnyView {
    let options = all.iter().copied().enumerate().map(|(index, focus)| {
        let name = sandbox.session.read_untracked().live().world().names().resolve(words::subject(focus));
        view! { <option value=index.to_string() prop:selected=move || shown.get() == Some(focus)>{name}</option> }
    });
    let options = options.collect_view();
    let choose = move |event| {
        sandbox.close_up.set(event_target_value(&event).parse().ok().and_then(|index: usize| all.get(index).copied()));
    };
    view! { <select class="button" aria-label=words::SUBJECT on:change=choose>{options}</select> }.into_any()
}

chunk! { live_close_up:
fn live_close_up(sandbox: Sandbox, focus: Focus) -> AnyView {
    view! { <LiveCloseUp sandbox focus/> }.into_any()
}
}

#[component]
fn LiveCloseUp(sandbox: Sandbox, focus: Focus) -> impl IntoView {
    let frame = Memo::new(move |shown: Option<&Arc<CloseUp>>| match (shown, sandbox.returning_to()) {
        (Some(shown), Some(_)) => Arc::clone(shown),
        _ => Arc::new(sandbox.session.read().live().close_up(focus)),
    });
    let selected = Signal::derive(move || match sandbox.popup.get() {
        Some((Popup::Menu(target), _)) => Some(target),
        _ => sandbox.shell.pointed.get().map(Target::Entity),
    });
    let copies = Memo::new(move |_| sandbox.copies());
    let on_select =
        Callback::new(move |Press { target, record, anchor, .. }| match (target, record.map(|it| it.log)) {
            (Some(Target::Entity(Entity::Partition(partition)) | Target::Segment { partition, .. }), _)
            | (None, Some(Log::Partition(partition))) => {
                sandbox.open_partition(partition, None, anchor);
                sandbox.record.update(|newest| *newest = record.or(*newest));
            }
            _ => sandbox.popup.set(target.map(|target| (Popup::Menu(target), anchor))),
        });
    let playing = Signal::derive(move || sandbox.playing.get() && sandbox.seeking.get().is_none());
    view! { <CloseUpView frame playing selected copies on_select/> }
}
