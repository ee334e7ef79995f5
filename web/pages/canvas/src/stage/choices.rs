//! One setting's values, and what choosing one has changed.

use kafka_lab_design::design::{Basis, Figure};
use kafka_lab_design::topology::{Edit, NodeId, Setting};
use leptos::prelude::*;

use crate::board::Board;
use crate::selection::Selection;
use crate::words;
use web_drawing::sentence::with_identifiers;
use web_platform::lists::unique;
use web_widgets::controls::toggle_button;
use web_widgets::glossary::step_link;

/// The other changed figures are under the drawing.
const CHANGES_SHOWN: usize = 3;

#[component]
pub(super) fn Choices(board: Board, node: NodeId, setting: Setting) -> impl IntoView {
    let (before, figures) = (board.system.get_untracked(), board.figures.get_untracked());
    let (was, example) = (before.get(node, setting), setting.example(&before.context));
    let values = move || {
        let system = board.system.get();
        let offered = setting.choices(&system.topology, &system.context);
        unique(offered.into_iter().chain([was.clone(), system.get(node, setting)]), String::eq)
    };
    let (notes, refusal) = (RwSignal::new(Vec::<String>::new()), RwSignal::new(None::<String>));
    let before = StoredValue::new(before);
    // From the design as it was, so that a setting that gave way to one choice comes back with the next.
    let choose = move |value: String| {
        let before = before.get_value();
        let mut topology = before.topology.clone();
        topology.positions.clone_from(&board.system.get_untracked().topology.positions);
        let boxes = board.editing.configured.get_untracked();
        let set = |node: &NodeId| topology.apply(&Edit::Set(*node, setting, value.clone()), &before.context);
        let applied: Result<Vec<_>, _> = boxes.iter().map(set).collect();
        refusal.set(applied.clone().err());
        if let Ok(applied) = applied {
            notes.set(unique(applied.into_iter().flat_map(|it| it.notes), String::eq));
            board.change(topology);
            if boxes.len() > 1 {
                board.editing.selection.set(Selection { boxes, arrow: None });
            }
        }
    };
    let choice = move |value: String| {
        let (label, chosen) = (words::choice(setting, &value), value.clone());
        let is_chosen =
            move || board.editing.configured.read().iter().all(|it| board.system.get().get(*it, setting) == chosen);
        let translate = (label == value).then_some("no");
        let button = toggle_button("button", label, is_chosen, move || choose(value.clone()));
        view! { <span class="canvas-choice" translate=translate>{button}</span> }
    };
    let text = board.text.get_value();
    let lesson = text.lessons.iter().find(|(name, _)| name == setting.name()).map(|(_, link)| step_link(link));
    let lines = |class: &'static str, lines: Vec<String>| {
        lines.into_iter().map(|line| view! { <p class=class>{with_identifiers(&line)}</p> }).collect_view()
    };
    view! {
        <div class="design-choices" role="group" aria-label=setting.name()>
            <p><b translate="no">{setting.name()}</b></p>
            <p class="canvas-choices"><For each=values key=String::clone children=choice/></p>
            {example.map(|example| field(setting, example, Callback::new(choose)))}
            <div role="status">
                {move || lines("design-says", board.blame(node, setting))}
                {move || lines("design-says canvas-bad", board.refusal().into_iter().collect())}
                {move || lines("design-says canvas-bad", refusal.get().into_iter().collect())}
                {move || lines("design-says", notes.get())}
                {move || changes(&figures, &board.figures.get())}
            </div>
            <p class="design-says">{with_identifiers(setting.says())}</p>
            {lesson}
        </div>
    }
}

/// For a value that isn't offered.
fn field(setting: Setting, example: &str, choose: Callback<String>) -> AnyView {
    let typed = RwSignal::new(String::new());
    let submit = move || _ = Some(typed.get_untracked()).filter(|it| !it.trim().is_empty()).map(|it| choose.run(it));
    view! {
        <p class="canvas-choices">
            <input class="design-value" type="text" spellcheck="false" autocapitalize="off"
                aria-label=words::another_value(setting) placeholder=words::such_as(example)
                on:input=move |event| typed.set(event_target_value(&event))
                on:keydown=move |event| _ = (event.key() == "Enter").then(submit)/>
            <button class="button" type="button" on:click=move |_| submit()>{words::SET}</button>
        </p>
    }
    .into_any()
}

/// Guarantees come first, with whatever has crossed a limit.
fn changes(before: &[Figure], now: &[Figure]) -> AnyView {
    let pairs = now.iter().filter_map(|now| Some((before.iter().find(|before| before.name == now.name)?, now)));
    let changed = pairs.filter(|(before, now)| before.normal != now.normal);
    let (first, rest): (Vec<_>, Vec<_>) =
        changed.partition(|(before, now)| before.normal.is_bad != now.normal.is_bad || now.basis == Basis::Rule);
    let lines = first.into_iter().chain(rest).take(CHANGES_SHOWN).map(|(before, now)| {
        view! {
            <p>
                <span class="design-fact">{format!("{}: {} \u{2192} ", now.name, before.normal.says)}</span>
                <b class:canvas-bad=now.normal.is_bad>{now.normal.says.clone()}</b>
            </p>
        }
    });
    lines.collect_view().into_any()
}
