//! The question that ends a round: why is the rule as it is?

use std::sync::Arc;

use leptos::prelude::*;

use super::state::Round;
use crate::prose::spans;
use web_platform::content::{PracticeText, RoundText};
use web_platform::focus::catch_focus;
use web_widgets::by_hand::{next_button, words};

pub(super) fn question(round: Round, practice: StoredValue<Arc<PracticeText>>) -> AnyView {
    let Some(text) = practice.read_value().round.clone() else { return ().into_any() };
    let state = Memo::new(move |_| (round.saved.read().is_explained, round.wrong_reason.get()));
    let shown = move || match state.get() {
        (true, _) => untrack(|| result(round, &text)),
        (false, Some(wrong)) => correction(round, &text, wrong),
        (false, None) => view! { <p class="note">{words::PICK_REASON}</p> }.into_any(),
    };
    view! { <div class="round-why" role="status">{move || shown()}</div> }.into_any()
}

/// They take the picture's place, because a phone's text has no room for all three.
pub(super) fn options(round: Round, text: &RoundText) -> AnyView {
    let mut reasons = Vec::from_iter(text.wrong.iter().enumerate().map(|(index, it)| (Some(index), &it.says)));
    reasons.insert(round.saved.read().seed % (reasons.len() + 1), (None, &text.reason));
    let buttons = reasons.into_iter().map(|(wrong, says)| {
        let choose = move |_| {
            round.give_reason(wrong);
            catch_focus(".round-step");
        };
        view! { <button class="button" type="button" on:click=choose><span>{spans(says)}</span></button> }
    });
    view! {
        <div class="stage-area">
            <div class="round-reasons" role="group" aria-labelledby="round-question">
                <p id="round-question"><strong>{spans(&text.why)}</strong></p>
                {buttons.collect_view()}
            </div>
        </div>
    }
    .into_any()
}

fn correction(round: Round, text: &RoundText, wrong: usize) -> AnyView {
    let reason = &text.wrong[wrong];
    let first = if reason.myth.is_some() { words::MYTH } else { words::WRONG_REASON };
    let retry = move || {
        round.wrong_reason.set(None);
        catch_focus(".round-step");
    };
    view! {
        <p class="note">"\u{201c}"{spans(&reason.says)}"\u{201d}"</p>
        <div class="verdict"><p><strong>{first}</strong>" "{spans(&reason.told)}</p></div>
        <div class="workshop-actions">{next_button(|| words::TRY_AGAIN.to_owned(), retry)}</div>
    }
    .into_any()
}

fn result(round: Round, text: &RoundText) -> AnyView {
    let again = move |_| round.start_again();
    view! {
        <div class="verdict right"><p><strong>{words::RIGHT_REASON}</strong>" "{spans(&text.reason)}</p></div>
        <p>{words::result(round.saved.read().misses)}</p>
        <p><button class="button" type="button" on:click=again>{words::AGAIN}</button></p>
    }
    .into_any()
}
