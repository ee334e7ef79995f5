//! The checked trade-off: what one choice buys and what it costs, against a design that differs in nothing else.

use std::cmp::Ordering;

use kafka_lab_design::topology::{Aspect, Rival};
use leptos::prelude::*;

use super::board::Board;
use super::tool_words as words;

/// The rival's number, its question and the two aspects, a line each.
const STORED_AS: &str = "answer.trade-off";
const CLAIMS: [Ordering; 2] = [Ordering::Greater, Ordering::Less];

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Statement {
    board: Board,
    rival: Memo<Option<(usize, Rival)>>,
    /// By claim.
    aspects: Memo<[Option<Aspect>; 2]>,
}

impl Statement {
    pub(super) fn new(board: Board) -> Statement {
        let line = move |index| board.written(STORED_AS).lines().nth(index).unwrap_or_default().to_owned();
        let number = Memo::new(move |_| line(0).parse().unwrap_or(0));
        let rival = Memo::new(move |_| {
            let system = board.system.get();
            [number.get(), 0].into_iter().find_map(|number| system.rivals().enumerate().nth(number))
        });
        let aspects = Memo::new(move |_| {
            let is_current = rival.get().is_some_and(|(_, rival)| rival.question() == line(1));
            [2, 3].map(|index| Aspect::ALL.into_iter().find(|it| is_current && it.word() == line(index)))
        });
        Statement { board, rival, aspects }
    }

    fn verdict(self, claim: usize) -> Option<Result<String, String>> {
        Some(self.rival.get()?.1.judge(self.aspects.get()[claim]?, CLAIMS[claim]))
    }

    fn answer(self) -> Option<String> {
        Some(format!("{} {}", self.verdict(0)?.ok()?, self.verdict(1)?.ok()?))
    }

    pub(super) fn is_settled(self) -> bool {
        self.rival.read().is_none() || self.answer().is_some()
    }

    /// The question, and an answer that is empty unless it is true.
    pub(super) fn for_record(self) -> Option<(String, String)> {
        Some((self.rival.get()?.1.question(), self.answer().unwrap_or_default()))
    }

    fn choose(self, claim: usize, aspect: Aspect) {
        let (Some((number, rival)), mut aspects) = (self.rival.get_untracked(), self.aspects.get_untracked()) else {
            return;
        };
        aspects[claim] = Some(aspect);
        let aspects = aspects.map(|it| it.map_or("", Aspect::word)).join("\n");
        self.board.write(STORED_AS, &format!("{number}\n{}\n{aspects}", rival.question()));
    }

    pub(super) fn view(self) -> AnyView {
        let next =
            move |_| _ = self.rival.get_untracked().map(|(it, _)| self.board.write(STORED_AS, &(it + 1).to_string()));
        view! {
            <div class="canvas-rival" role="group" aria-label=words::ONE_CHOICE tabindex="-1"
                hidden=move || self.rival.read().is_none()>
                <p>
                    <b>{words::ONE_CHOICE}</b> " "
                    <button class="canvas-link" type="button" on:click=next>{words::ANOTHER_CHOICE}</button>
                </p>
                <div class="canvas-sides">{move || self.side(0)} {move || self.side(1)}</div>
                {self.claim(0)}
                {self.claim(1)}
            </div>
        }
        .into_any()
    }

    fn side(self, side: usize) -> Option<AnyView> {
        let (_, Rival { choice, values, .. }) = self.rival.get()?;
        Some(view! { <p>{words::SIDES[side]}<code>{choice}</code><b>{values[side].clone()}</b></p> }.into_any())
    }

    fn claim(self, claim: usize) -> AnyView {
        let button = |aspect: Aspect| {
            let is_pressed = move || (self.aspects.get()[claim] == Some(aspect)).to_string();
            view! {
                <button class="button" type="button" aria-pressed=move || is_pressed()
                    on:click=move |_| self.choose(claim, aspect)>{aspect.word()}</button>
            }
        };
        let verdict = move || {
            let verdict = self.verdict(claim)?;
            let (class, word) = if verdict.is_ok() { ("is-good", words::RIGHT) } else { ("canvas-bad", words::WRONG) };
            Some(view! { <b class=class>{word}</b>{verdict.unwrap_or_else(|why| why)} })
        };
        view! {
            <div class="canvas-claim" role="group" aria-label=words::CLAIMS[claim]>
                <span>{words::CLAIMS[claim]}</span>
                {Aspect::ALL.into_iter().map(button).collect_view()}
                <p role="status">{move || verdict()}</p>
            </div>
        }
        .into_any()
    }
}
