//! The two designs, and beside them the prediction or its outcome.

use std::sync::Arc;

use kafka_lab_design::topology::{Aspect, Neighbour, Rival};
use leptos::html::Div;
use leptos::prelude::*;

use super::{CLAIMS, Statement, duel, words};
use crate::placement::reveal_element;
use web_platform::dom::find;
use web_platform::focus::focus_without_scrolling;
use web_widgets::controls::guarded_button;

impl Statement {
    pub(crate) fn view(self) -> AnyView {
        let (group, has_predicted) = (NodeRef::<Div>::new(), Memo::new(move |_| self.has_predicted()));
        let has_pressed = StoredValue::new(false);
        let status = move || match (self.is_ready(), self.rival()) {
            _ if self.awaits_pick() => words::PICK.to_owned(),
            (false, _) => words::SEARCHING.to_owned(),
            (true, None) => words::NONE.to_owned(),
            (true, Some(rival)) => words::heading(&rival.choice),
        };
        let can_go_on = move || self.is_ready() && self.rival().is_some();
        let next =
            guarded_button("canvas-link", words::ANOTHER_CHOICE, can_go_on, move || self.board.rivals.find_next());
        let trade_offs = Memo::new(move |_| self.board.trade_offs());
        let option = move |neighbour: Neighbour| {
            let (label, shown) = (neighbour.name.clone(), Some(neighbour.clone()));
            let is_picked = move || (!self.awaits_pick() && self.neighbour() == shown).to_string();
            view! {
                <button class="button" type="button" aria-pressed=is_picked
                    on:click=move |_| self.board.compare_with(&neighbour)>{label}</button>
            }
        };
        let body = move |(rival, has_predicted): (Arc<Rival>, bool)| {
            request_animation_frame(move || _ = reveal_body(group, has_pressed));
            let beside = if has_predicted { self.outcome(&rival) } else { self.prediction() };
            view! { <div class="rival-body">{duel::runs(&rival, has_predicted)} {beside}</div> }
        };
        view! {
            <div class="canvas-rival" role="group" aria-label=words::GROUP tabindex="-1" node_ref=group
                on:click:capture=move |_| has_pressed.set_value(true)>
                <div class="rival-head">
                    <b role="status">{move || status()}</b>
                    <span hidden=move || self.neighbour().is_some()>{next}</span>
                </div>
                <div class="rival-options" role="group" aria-label=words::OPTIONS
                    hidden=move || trade_offs.read().is_empty()>
                    <For each=move || trade_offs.get() key=|it| it.name.clone() children=option/>
                </div>
                <For each=move || self.rival().filter(|_| !self.awaits_pick()).map(|it| (it, has_predicted.get()))
                    key=|(rival, has_predicted)| (rival.question(), *has_predicted) children=body/>
            </div>
        }
        .into_any()
    }

    fn prediction(self) -> AnyView {
        let button = move |aspect: Aspect, claim: usize| {
            let choose = move |_| {
                let mut aspects = self.aspects.get_untracked();
                aspects[claim] = Some(aspect);
                self.predict(aspects);
            };
            view! {
                <button class="button" type="button" aria-label=format!("{} {}", words::CLAIMS[claim], aspect.word())
                    aria-pressed=move || (self.aspects.get()[claim] == Some(aspect)).to_string() on:click=choose>
                    {words::COLUMNS[claim]}
                </button>
            }
        };
        let row = |it: Aspect| view! { <li><p><b>{it.word()}</b>{it.meaning()}</p>{button(it, 0)}{button(it, 1)}</li> };
        let rows = Aspect::ALL.into_iter().map(row).collect_view();
        view! { <div class="rival-prediction"><p>{words::PREDICT}</p><ul>{rows}</ul></div> }.into_any()
    }

    fn outcome(self, rival: &Rival) -> AnyView {
        let claims = [0, 1].map(|claim| self.aspects.get_untracked()[claim].and_then(|it| verdict(rival, claim, it)));
        let has_more = CLAIMS.iter().any(|claim| rival.highlights(*claim).count() > 1);
        view! {
            <div class="rival-outcome">
                {claims}
                <p>
                    {has_more.then(|| rival.balance())} " " {rival.stakes().next()} " "
                    <button class="canvas-link" type="button" on:click=move |_| self.predict([None; 2])>
                        {words::PREDICT_AGAIN}
                    </button>
                </p>
                {self.defence(rival)}
            </div>
        }
        .into_any()
    }
}

/// Shows what a press has brought up, which on a phone is mostly off screen. The pressed button may be gone.
fn reveal_body(group: NodeRef<Div>, has_pressed: StoredValue<bool>) -> Option<()> {
    let group = group.try_get_untracked()??;
    let body = group.query_selector(".rival-body").ok()??;
    if has_pressed.try_update_value(std::mem::take)? && find(":focus").is_none() {
        focus_without_scrolling(&group);
    }
    group.matches(":focus-within").ok()?.then(|| reveal_element(&body))
}

/// The figures for what was predicted, or else for what is most telling.
fn verdict(rival: &Rival, claim: usize, aspect: Aspect) -> Option<AnyView> {
    let (shown, class, says) = match rival.judge(aspect, CLAIMS[claim]) {
        Ok(shown) => (shown, "is-good", words::RIGHT.to_owned()),
        Err(why) => (rival.highlights(CLAIMS[claim]).next()?, "canvas-bad", words::wrong(aspect.word(), &why)),
    };
    let figure = |side: usize| {
        view! { <p class:is-better=side == claim>{words::SIDES[side]}<b>{shown.figures[side].clone()}</b></p> }
    };
    let card = view! {
        <div class="canvas-claim">
            <p><b>{words::OUTCOMES[claim]} " " {shown.aspect.word()} ". "</b><span class=class>{says}</span></p>
            <p>{shown.label.clone()} ":"</p>
            <div>{figure(0)}{figure(1)}</div>
        </div>
    };
    Some(card.into_any())
}
