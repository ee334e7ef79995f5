//! The promises, each with its verdict. A broken one keeps its reason while the design is being repaired.

use kafka_lab::design::{Outcome, Promise, Verdict};
use kafka_lab::words::count;
use leptos::prelude::*;

use super::board::Board;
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

/// All the verdicts in one line, for screens that can't show the list beside the design.
#[component]
pub(super) fn Strip(board: Board) -> impl IntoView {
    view! {
        <div class="canvas-strip" role="group" aria-label=words::VERDICTS tabindex="-1">
            <For each=move || 0..board.promises.with(Vec::len) key=|place| *place
                children=move |place| pin(board, place)/>
        </div>
    }
}

/// A promise's number, as a button that leads to it.
pub(super) fn pin(board: Board, place: usize) -> AnyView {
    let label = move || {
        let says = board.promises.read().get(place).map(|promise| promise.says.clone()).unwrap_or_default();
        words::pin(place + 1, outcome(board, place).map_or(words::NOT_ATTACKED, Outcome::word), &says)
    };
    view! {
        <button class="canvas-pin" type="button" aria-label=move || label() title=move || label()
            on:click=move |_| focus_soon(format!("#promise-row-{place}"))>{move || badge(board, place)}</button>
    }
    .into_any()
}

/// `None` unless the design was attacked as it is now.
fn outcome(board: Board, place: usize) -> Option<Outcome> {
    board.attacking.verdict(place).filter(|_| board.is_current.get()).map(|verdict| verdict.outcome)
}

fn badge(board: Board, place: usize) -> AnyView {
    let outcome = outcome(board, place);
    let text = if outcome == Some(Outcome::Kept) { "\u{2713}".to_owned() } else { (place + 1).to_string() };
    let label = words::badge(place + 1, outcome.map_or(words::NOT_ATTACKED, Outcome::word));
    view! { <span class="canvas-badge" role="img" aria-label=label data-is=outcome.map(Outcome::word)>{text}</span> }
        .into_any()
}

fn row(board: Board, place: usize, promise: Promise) -> AnyView {
    let attacking = board.attacking;
    let verdict = Memo::new(move |_| attacking.verdict(place));
    let progress = move || {
        let is_next = attacking.is_running.get() && attacking.findings.with(Vec::len) == place;
        let states = move || count(attacking.states.get(), "state") + words::SEARCHED;
        is_next.then(|| view! { <p class="canvas-reason">{move || states()}</p> })
    };
    let effect = move || {
        let (is_good, says) = last_change(board, place)?;
        Some(view! { <p class="canvas-effect" class:is-good=is_good>{says}</p> })
    };
    view! {
        <li id=format!("promise-row-{place}") tabindex="-1" data-promise=promise.id
            data-outcome=move || outcome(board, place).map(Outcome::word)>
            {move || badge(board, place)}
            <p>
                <span id=format!("promise-{place}")>{promise.says}</span> " "
                <span class="canvas-weight">{count(promise.weight, "point")}</span>
            </p>
            {move || progress()}
            {move || effect()}
            {move || verdict.get().map(|verdict| reason(board, place, &verdict))}
        </li>
    }
    .into_any()
}

/// Whether the changes since the previous attack helped this promise, and a sentence about it.
fn last_change(board: Board, place: usize) -> Option<(bool, String)> {
    let (findings, earlier) = (board.attacking.findings.read(), board.attacking.earlier.read());
    let ((_, now), (_, before)) = findings.get(place).zip(earlier.get(place)).filter(|_| board.is_current.get())?;
    if before.verdict.is_kept() && matches!(now.verdict.outcome, Outcome::Broken(..)) {
        return Some((false, attack_words::NEWLY_BROKEN.to_owned()));
    }
    now.effect_since(before).map(|effect| (effect.helps(), attack_words::effect(&effect)))
}

/// A sign for the eyes, and a word for the ears.
pub(super) fn mark(outcome: Option<Outcome>) -> AnyView {
    let word = outcome.map_or(words::NOT_ATTACKED, Outcome::word);
    view! { <span class="canvas-mark" role="img" aria-label=word data-is=outcome.map(Outcome::word)></span> }.into_any()
}

fn reason(board: Board, place: usize, verdict: &Verdict) -> AnyView {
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
        Outcome::Broken(..) => {
            let cause = move || match board.blaming.trying.get() == Some(place) {
                true => Some(attack_words::CHECKING.to_owned()),
                false => board.attacking.cause(place).map(|cause| cause.says),
            };
            view! {
                {says}
                <p class="canvas-cause">{move || cause()}</p>
                <p class="canvas-row">
                    <button class="canvas-link" type="button" id=format!("watch-{place}") hidden=!has_run
                        aria-describedby=about.clone() on:click=move |_| board.watch(place)>{words::WATCH}</button>
                    <button class="canvas-link" type="button" id=format!("guess-{place}") aria-describedby=about.clone()
                        hidden=move || board.attacking.cause(place).is_some()
                        on:click=move |_| board.ask_for_cause(place)>{attack_words::NAME_CAUSE}</button>
                    <button class="canvas-link" type="button" id=format!("blame-{place}") aria-describedby=about.clone()
                        on:click=move |_| board.hint(place)>{words::TO_KNOB}</button>
                </p>
            }
            .into_any()
        }
    }
}
