//! The promises, each with its verdict. A broken one keeps its reason while the design is being repaired.

use kafka_lab::design::{Outcome, Promise, Verdict};
use kafka_lab::words::count;
use leptos::prelude::*;

use super::board::Board;
use super::diagnosis::Guess;
use super::watch::Watched;
use super::{attack_words, words};
use crate::platform::focus::focus_soon;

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
            {move || {
                attacking.target.track();
                verdict.get().map(|verdict| reason(board, place, &says, verdict))
            }}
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
    // Without a run to watch, the figures are the learner's only evidence.
    let has_run = verdict.script.is_some();
    let text = move || match has_run && !board.is_revealed(place) {
        true => attack_words::UNDIAGNOSED.to_owned(),
        false => says.clone(),
    };
    let says = view! { <p class="canvas-reason">{move || last_time()} {move || text()}</p> };
    match verdict.outcome {
        Outcome::Kept => view! { <details><summary>{words::HOW_CHECKED}</summary>{says}</details> }.into_any(),
        Outcome::Unknown => says.into_any(),
        Outcome::Broken(part, knob) => {
            let is_guessing = RwSignal::new(false);
            let guess = move |_| {
                is_guessing.set(true);
                focus_soon(format!("#guess-{place} select"));
            };
            let show = move |_| {
                board.reveal(place);
                board.open_knob(part, knob, format!("blame-{place}"));
            };
            let watch = Watched { promise: promise.to_owned(), verdict, index: Some(place) }.button(board, &about);
            view! {
                {says}
                {move || is_guessing.get().then(|| view! { <Guess board index=place id=format!("guess-{place}")/> })}
                <p class="canvas-row">
                    {watch}
                    <button class="canvas-link" type="button" aria-describedby=about.clone() on:click=guess
                        hidden=move || is_guessing.get() || board.is_revealed(place)>{attack_words::NAME_CAUSE}</button>
                    <button class="canvas-link" type="button" id=format!("blame-{place}") aria-describedby=about.clone()
                        on:click=show>{words::TO_KNOB}</button>
                </p>
            }
            .into_any()
        }
    }
}
