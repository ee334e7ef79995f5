//! The promises, each with its verdict. A broken one keeps its reason while the design is being repaired.

use kafka_lab::design::{Outcome, Promise, Verdict};
use kafka_lab::words::count;
use leptos::prelude::*;

use super::board::Board;
use super::words;

#[component]
pub(super) fn Promises(board: Board) -> impl IntoView {
    // What a surprise adds comes first, right under it.
    let first = board.opened.read_value().brief.promises(false).len();
    let rows = move || {
        let mut rows: Vec<_> = board.promises.get().into_iter().enumerate().collect();
        rows.rotate_left(first);
        rows
    };
    view! {
        <ul class="canvas-promises" aria-label=words::PROMISES>
            <For each=rows key=|(place, _)| *place children=move |(place, promise)| row(board, place, promise)/>
        </ul>
    }
}

fn row(board: Board, place: usize, promise: Promise) -> AnyView {
    let attacking = board.attacking;
    let verdict = Memo::new(move |_| attacking.verdict(place));
    let outcome = move || verdict.get().filter(|_| board.is_current.get()).map(|verdict| verdict.outcome);
    let progress = move || {
        let is_next = attacking.is_running.get() && attacking.verdicts.with(Vec::len) == place;
        let states = move || count(attacking.states.get(), "state") + words::SEARCHED;
        is_next.then(|| view! { <p class="canvas-reason">{move || states()}</p> })
    };
    let says = promise.says.clone();
    view! {
        <li data-promise=promise.id data-outcome=move || outcome().map(Outcome::word)>
            {move || mark(outcome())}
            <p>
                <span id=format!("promise-{place}")>{promise.says}</span> " "
                <span class="canvas-weight">{count(promise.weight, "point")}</span>
            </p>
            {move || progress()}
            {move || verdict.get().map(|verdict| reason(board, place, &says, verdict))}
        </li>
    }
    .into_any()
}

/// A sign for the eyes, and a word for the ears.
pub(super) fn mark(outcome: Option<Outcome>) -> AnyView {
    let word = outcome.map_or(words::NOT_ATTACKED, Outcome::word);
    view! { <span class="canvas-mark" role="img" aria-label=word data-is=outcome.map(Outcome::word)></span> }.into_any()
}

fn reason(board: Board, place: usize, promise: &str, verdict: Verdict) -> AnyView {
    let (says, about) = (verdict.says.clone(), format!("promise-{place}"));
    let last_time = move || (!board.is_current.get()).then_some(words::LAST_TIME);
    let says = view! { <p class="canvas-reason">{move || last_time()} {says}</p> };
    match verdict.outcome {
        Outcome::Kept => view! { <details><summary>{words::HOW_CHECKED}</summary>{says}</details> }.into_any(),
        Outcome::Unknown => says.into_any(),
        Outcome::Broken(part, knob) => {
            let id = format!("blame-{place}");
            view! {
                {says}
                <p class="canvas-row">
                    {watch_button(board, promise, verdict, &about)}
                    <button class="canvas-link" type="button" id=id.clone() aria-describedby=about.clone()
                        on:click=move |_| board.open_knob(part, knob, id.clone())>{words::TO_KNOB}</button>
                </p>
            }
            .into_any()
        }
    }
}

/// None if the verdict has no run. `about` is the id of what says which promise it is.
pub(super) fn watch_button(board: Board, promise: &str, verdict: Verdict, about: &str) -> Option<AnyView> {
    verdict.script.as_ref()?;
    let (promise, id) = (promise.to_owned(), format!("watch-{about}"));
    let button = view! {
        <button class="canvas-link" type="button" id=id.clone() aria-describedby=about.to_owned()
            on:click=move |_| board.watch(promise.clone(), verdict.clone(), id.clone())>{words::WATCH}</button>
    };
    Some(button.into_any())
}
