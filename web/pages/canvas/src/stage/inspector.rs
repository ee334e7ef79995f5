//! The selected box's settings and actions. While a cause is being named, pressing a setting blames it instead.

use kafka_lab_design::topology::{Edit, NodeId, NodeKind, Setting};
use leptos::html::Div;
use leptos::prelude::*;

use super::choices::Choices;
use crate::board::Board;
use crate::diagram::Layout;
use crate::editing::{MOVES, box_id};
use crate::placement::{is_below, place, reveal};
use crate::{attack_words, tool_words, words};
use web_drawing::sentence::with_identifiers;
use web_platform::dom::find;
use web_platform::events::on_leaving;
use web_platform::focus::{focus_soon, focus_without_scrolling};

const INSPECTOR: &str = ".design-inspector";

#[component]
pub(super) fn Inspector(board: Board, node: NodeId, layout: Memo<Option<Layout>>) -> impl IntoView {
    let (editing, panel) = (board.editing, NodeRef::<Div>::new());
    // The box may be removed a moment before its inspector is.
    let shown = Memo::new(move |_| board.system.get().nodes().into_iter().find(|it| it.id == node));
    let exists = move || node == NodeId::Cluster || shown.read().is_some();
    let settings = Memo::new(move |_| {
        let mut settings = if exists() { board.shared_settings(&editing.configured.get()) } else { Vec::new() };
        // The lab has only guessed what such a topic is for.
        settings.sort_by_key(|it| *it != Setting::Role);
        settings
    });
    let is_guessing = Memo::new(move |_| board.blaming.asked.get().is_some());
    let open =
        Memo::new(move |_| editing.setting.get().or(settings.read().first().copied()).filter(|_| !is_guessing.get()));
    let is_shared = Memo::new(move |_| editing.configured.read().len() > 1);
    let title = Memo::new(move |_| match is_shared.get() {
        true => tool_words::SHARED_SETTINGS.to_owned(),
        false => shown.read().as_ref().map_or(words::CLUSTER.to_owned(), words::title),
    });
    let about = move || match is_shared.get() {
        true => {
            Some(tool_words::applies_to(&Vec::from_iter(editing.configured.get().iter().map(|it| board.name(*it)))))
        }
        false => shown.get().map(|node| node.about),
    };
    // A choice can change the box's kind, and so its title. What that choice did has to stay on screen.
    let name = Memo::new(move |_| (shown.get().map(|node| node.name), is_shared.get()));
    use_placement(panel, node, layout, is_guessing);
    on_leaving(INSPECTOR, move || editing.selected.set(None));
    let done = move |_| {
        board.deselect();
        editing.selected.set(None);
        focus_soon(format!("#{}", board.opener.get_value()));
    };
    let actions =
        move || if is_guessing.get() { blame_box(board, node) } else { untrack(|| actions(board, node, layout)) };
    view! {
        <div class="design-inspector" role="group" aria-labelledby="inspector-title" tabindex="-1" node_ref=panel>
            <div class="design-heading">
                <h3 id="inspector-title">{move || title.get()}</h3>
                <button class="button" type="button" on:click=done>{words::DONE}</button>
                <p class="design-says">{move || about()}</p>
            </div>
            <div class="design-settings">
                <For each=move || settings.get() key=|setting| setting.name()
                    children=move |setting| setting_button(board, node, setting, open)/>
            </div>
            <For each=move || open.get().map(|it| (it, name.get())) key=|(it, name)| (it.name(), name.clone())
                children=move |(setting, _)| view! { <Choices board node setting/> }/>
            {move || (!is_shared.get()).then(actions)}
        </div>
    }
}

fn use_placement(panel: NodeRef<Div>, node: NodeId, layout: Memo<Option<Layout>>, is_guessing: Memo<bool>) {
    let width = Memo::new(move |_| layout.read().as_ref().map(|layout| layout.width));
    Effect::new(move |_| {
        let (panel, anchor, _) = (panel.get()?, format!("#{}", box_id(node)), (width.get(), is_guessing.get()));
        request_animation_frame(move || {
            place(&panel, &anchor);
            reveal(&anchor, INSPECTOR);
            // If a tall box doesn't fit too, its settings win.
            reveal(INSPECTOR, INSPECTOR);
            find("#box-name").or_else(|| find(INSPECTOR)).inspect(focus_without_scrolling);
        });
        Some(())
    });
    // A box may grow when its facts change.
    Effect::new(move |_| {
        layout.track();
        let panel = panel.get_untracked().filter(|panel| is_below(panel))?;
        request_animation_frame(move || _ = place(&panel, &format!("#{}", box_id(node))));
        Some(())
    });
}

fn setting_button(board: Board, node: NodeId, setting: Setting, open: Memo<Option<Setting>>) -> AnyView {
    let is_blamed = move || !board.blame(node, setting).is_empty();
    let varies = move || {
        let system = board.system.get();
        board.editing.configured.read().iter().any(|it| system.get(*it, setting) != system.get(node, setting))
    };
    let press = move |_| match open.get() {
        Some(_) => board.editing.setting.set(Some(setting)),
        None => board.guess(node, Some(setting)),
    };
    view! {
        <button type="button" data-setting=setting.name() class:is-blamed=move || is_blamed() on:click=press
            aria-pressed=move || open.get().map(|open| (open == setting).to_string())>
            {move || with_identifiers(&words::setting(setting, &board.system.get().get(node, setting)))}
            {move || varies().then_some(tool_words::VARIES)}
            <span class="unseen">{move || is_blamed().then_some(words::BREAKS)}</span>
        </button>
    }
    .into_any()
}

fn blame_box(board: Board, node: NodeId) -> AnyView {
    view! {
        <div class="design-choices">
            <p class="design-says">{attack_words::SELECT_SETTING}</p>
            <p>
                <button class="button" type="button" on:click=move |_| board.guess(node, None)>
                    {attack_words::BLAME_BOX}
                </button>
            </p>
            <p class="design-says canvas-bad" role="status">{move || board.blaming.feedback()}</p>
        </div>
    }
    .into_any()
}

fn actions(board: Board, node: NodeId, layout: Memo<Option<Layout>>) -> AnyView {
    let (system, is_renaming) = (board.system.get(), board.editing.is_renaming);
    let topology = &system.topology;
    let action = |label: String, act: Box<dyn Fn()>| {
        view! { <button class="canvas-link" type="button" on:click=move |_| act()>{label}</button> }
    };
    let is_detachable = |from: &NodeId| topology.clone().apply(&Edit::Disconnect(*from, node), &system.context).is_ok();
    let disconnect =
        |from| action(words::disconnect(&system.name(from)), Box::new(move || board.disconnect(from, node)));
    let is_standby = system.nodes().iter().any(|it| it.id == node && it.kind == NodeKind::Region);
    let mut offered = Vec::new();
    offered.extend(
        is_standby.then(|| action(words::LOSE_REGION.into(), Box::new(move || board.lose_source_region(node)))),
    );
    offered.extend(
        topology.is_renamable(node).then(|| action(words::RENAME.into(), Box::new(move || is_renaming.set(true)))),
    );
    offered.extend(
        topology
            .is_renamable(node)
            .then(|| action(tool_words::DUPLICATE.into(), Box::new(move || board.duplicate(node)))),
    );
    offered.extend(topology.inputs(node).filter(is_detachable).map(disconnect));
    offered.extend(
        topology.is_removable(node).then(|| action(words::REMOVE.into(), Box::new(move || board.remove(node)))),
    );
    let arrows = MOVES.map(|(_, sign, word, step)| {
        let press = move |_| _ = layout.get_untracked().map(|layout| board.move_by(&layout, node, step));
        let label = words::move_box(word);
        view! { <button class="button-plain" type="button" aria-label=label on:click=press>{sign}</button> }
    });
    let is_movable = !matches!(node, NodeId::Cluster | NodeId::Gateway);
    view! {
        <p class="canvas-row design-actions">
            {offered}
            <span class="design-moves" hidden=!is_movable>{words::MOVE} {arrows.into_iter().collect_view()}</span>
            {action(words::ATTACK_NOW.into(), Box::new(move || board.attack_in_view()))}
        </p>
        {move || is_renaming.get().then(|| rename(board, node, is_renaming))}
    }
    .into_any()
}

fn rename(board: Board, node: NodeId, is_renaming: RwSignal<bool>) -> AnyView {
    let name = RwSignal::new(board.system.get_untracked().topology.identifier(node).to_owned());
    let problem = RwSignal::new(None);
    let save = move || match board.edit(&Edit::Rename(node, name.get().trim().to_owned()), words::RENAMED.into()) {
        Some(_) => {
            is_renaming.set(false);
            focus_soon(INSPECTOR);
        }
        None => problem.set(board.editing.message.write().take().and_then(Result::err)),
    };
    let select_all = |event: web_sys::FocusEvent| event_target::<web_sys::HtmlInputElement>(&event).select();
    focus_soon("#box-name");
    view! {
        <div class="canvas-row design-actions">
            <input id="box-name" type="text" aria-label=words::NAME spellcheck="false" autocapitalize="off"
                on:focus=select_all
                prop:value=name.get_untracked() on:input=move |event| name.set(event_target_value(&event))
                on:keydown=move |event| _ = (event.key() == "Enter").then(save)/>
            <button class="button" type="button" on:click=move |_| save()>{words::SAVE}</button>
            <p class="design-says canvas-bad" role="status">{move || problem.get()}</p>
        </div>
    }
    .into_any()
}
