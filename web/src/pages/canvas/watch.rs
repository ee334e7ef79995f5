//! Plays the run that breaks one of the brief's promises.

use kafka_lab::design::Replay;
use leptos::prelude::*;

use super::board::Board;
use super::{attack_words, words};
use crate::widgets::attack_replay::AttackReplay;

#[component]
pub(super) fn Watch(board: Board, promise: usize) -> impl IntoView {
    let case = board.attacking.case(promise)?;
    let replay = Replay::new(&case.sizing, Some(&case.check), &case.finding.verdict)?;
    let title = board.promises.read_untracked().get(promise)?.says.clone();
    let (is_revealed, is_known) = untrack(|| (board.is_revealed(promise), board.attacking.cause(promise).is_some()));
    let cause = is_revealed.then_some(case.finding.verdict.says);
    Some(view! {
        <AttackReplay title replay cause back=words::BACK on_close=Callback::new(move |()| board.close())>
            <button class="button" type="button" hidden=is_known on:click=move |_| board.ask_for_cause(promise)>
                {attack_words::NAME_CAUSE}
            </button>
        </AttackReplay>
    })
}
