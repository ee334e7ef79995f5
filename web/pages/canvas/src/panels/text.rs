//! The design as text. What is typed goes to the picture as soon as it makes sense, and is never rewritten meanwhile.

use kafka_lab_design::topology::Topology;
use leptos::prelude::*;

use crate::board::Board;
use crate::words;

const PROBLEMS_SHOWN: usize = 5;

#[component]
pub(super) fn AsText(board: Board) -> impl IntoView {
    let typed = RwSignal::new(board.system.get_untracked().topology.to_string());
    let read = Memo::new(move |_| Topology::parse(&typed.get(), &board.system.get_untracked().context));
    Effect::new(move |_| {
        let design = &board.system.get().topology;
        if read.get_untracked().as_ref() != Ok(design) {
            typed.set(design.to_string());
        }
    });
    let on_input = move |event| {
        typed.set(event_target_value(&event));
        if let Ok(design) = read.get_untracked() {
            board.change(design);
        }
    };
    let problems = move || {
        let problems = read.get().err()?.into_iter().take(PROBLEMS_SHOWN);
        let problems = problems.map(|problem| view! { <p class="canvas-bad">{problem.to_string()}</p> });
        Some(view! { {problems.collect_view()} <p class="note">{words::TEXT_WAITS}</p> })
    };
    let notes = move || {
        let notes = Topology::notes_on(&typed.get(), &board.system.get_untracked().context);
        notes.into_iter().map(|note| view! { <p class="note">{note}</p> }).collect_view()
    };
    view! {
        <div class="canvas-text">
            <textarea id="design-text" rows="14" wrap="off" spellcheck="false" autocapitalize="off"
                aria-invalid=move || read.with(Result::is_err).to_string()
                prop:value=move || typed.get() on:input=on_input></textarea>
            <div>
                <div role="status">{move || problems()} {move || notes()}</div>
                <label class="note" for="design-text">{words::TEXT_LABEL}</label>
            </div>
        </div>
    }
}
