//! One setting's values, and what choosing one has changed.

use kafka_lab_design::design::{Basis, Figure};
use kafka_lab_design::topology::{Edit, NodeId, Setting};
use leptos::prelude::*;

use crate::board::Board;
use crate::words;
use web_widgets::controls::toggle_button;
use web_widgets::glossary::step_link;

/// The other changed figures are under the drawing.
const CHANGES_SHOWN: usize = 3;

#[component]
pub(super) fn Choices(board: Board, node: NodeId, setting: Setting) -> impl IntoView {
    let (before, figures) = (board.system.get_untracked(), board.figures.get_untracked());
    let (mut values, was) = (setting.choices(&before.context), before.topology.get(node, setting));
    if !values.contains(&was) {
        values.push(was);
    }
    let notes = RwSignal::new(Vec::<String>::new());
    let choices = values.into_iter().map(|value| {
        let (edit, before) = (Edit::Set(node, setting, value.clone()), before.clone());
        // From the design as it was, so that a setting that gave way to one choice comes back with the next.
        let choose = move || {
            let mut topology = before.topology.clone();
            match topology.apply(&edit, &before.context) {
                Ok(applied) => {
                    notes.set(applied.notes);
                    board.change(topology);
                }
                Err(why) => notes.set(vec![why]),
            }
        };
        let label = words::choice(setting, &value);
        toggle_button("button", label, move || board.system.get().topology.get(node, setting) == value, choose)
    });
    let (choices, text) = (choices.collect_view(), board.text.get_value());
    let lesson = text.lessons.iter().find(|(name, _)| name == setting.name()).map(|(_, link)| step_link(link));
    let lines = |class: &'static str, lines: Vec<String>| {
        lines.into_iter().map(|line| view! { <p class=class>{line}</p> }).collect_view()
    };
    view! {
        <div class="design-choices" role="group" aria-label=setting.name()>
            <p><b>{setting.name()}</b></p>
            <p class="canvas-choices">{choices}</p>
            <div role="status">
                {move || lines("design-says", board.blame(node, setting))}
                {move || lines("design-says canvas-bad", board.refusal().into_iter().collect())}
                {move || lines("design-says", notes.get())}
                {move || changes(&figures, &board.figures.get())}
            </div>
            <p class="design-says">{setting.says()}</p>
            {lesson}
        </div>
    }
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
