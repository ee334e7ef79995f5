//! The question that ends a round: why is the rule as it is?

use std::sync::Arc;

use leptos::prelude::*;

use super::state::Round;
use crate::prose::spans;
use web_platform::content::{PracticeText, RoundText};
use web_platform::focus::catch_focus;
use web_widgets::by_hand::words;
use web_widgets::scroll::look_at;

const VERDICT: &str = ".round .verdict";

pub(super) fn question(round: Round, practice: StoredValue<Arc<PracticeText>>) -> AnyView {
    let Some(text) = practice.read_value().round.clone() else { return ().into_any() };
    let is_explained = Memo::new(move |_| round.saved.read().is_explained);
    let shown = move || untrack(|| if is_explained.get() { result(round, &text) } else { options(round, &text) });
    (move || is_explained.with(|_| shown())).into_any()
}

fn options(round: Round, text: &RoundText) -> AnyView {
    let mut reasons = Vec::from_iter(text.wrong.iter().enumerate().map(|(index, it)| (Some(index), &it.says)));
    reasons.insert(round.saved.read().seed % (reasons.len() + 1), (None, &text.reason));
    let buttons = reasons.into_iter().map(|(wrong, says)| {
        let is_pressed = move || (wrong.is_some() && round.wrong_reason.get() == wrong).to_string();
        let choose = move |_| {
            round.give_reason(wrong);
            catch_focus(".round-step");
            look_at(VERDICT, VERDICT);
        };
        view! { <button class="button" type="button" aria-pressed=is_pressed on:click=choose><span>{spans(says)}</span></button> }
    });
    let wrong = text.wrong.clone();
    let correction = move || {
        let reason = &wrong[round.wrong_reason.get()?];
        let first = if reason.myth.is_some() { words::MYTH } else { words::WRONG_REASON };
        Some(view! { <div class="verdict"><p><strong>{first}</strong>" "{spans(&reason.told)}</p></div> })
    };
    view! {
        <p id="round-why"><strong>{spans(&text.why)}</strong></p>
        <div class="round-reasons" role="group" aria-labelledby="round-why">{buttons.collect_view()}</div>
        <div role="status">{move || correction()}</div>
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
