//! Building a part without typing. The chosen lines make ordinary code, which gets the same attack.

use kafka_lab_content::lines::Choice;
use leptos::prelude::*;

use super::state::Workshop;
use super::words;

#[component]
pub(super) fn ModeSwitch(shop: Workshop) -> impl IntoView {
    view! {
        <div class="workshop-mode" role="group" aria-label=words::MODE>
            <button class="button-plain" type="button" aria-pressed=move || (!shop.is_choosing.get()).to_string()
                on:click=move |_| shop.is_choosing.set(false)>{words::WRITE}</button>
            <button class="button-plain" type="button" aria-pressed=move || shop.is_choosing.get().to_string()
                on:click=move |_| {
                    shop.start_choosing();
                    shop.is_editing.set(true);
                }>{words::CHOOSE}</button>
        </div>
    }
}

pub(super) fn choices(shop: Workshop) -> AnyView {
    let picks = Memo::new(move |_| shop.with_level(|level| level.lines.picks(&shop.source.read())).unwrap_or_default());
    let choose = move |gap: usize, pick: usize| {
        let mut picks = picks.get_untracked();
        if let Some(chosen) = picks.get_mut(gap) {
            *chosen = pick;
        }
        let code = untrack(|| shop.with_level(|level| level.lines.code(&picks)));
        shop.edit(code);
        shop.is_editing.set(true);
    };
    let group = move |(gap, Choice { question, lines, .. }): (usize, Choice)| {
        let lines = lines.into_iter().enumerate().map(|(pick, (answer, code))| {
            view! {
                <label>
                    <input type="radio" name=format!("line-{gap}") on:change=move |_| choose(gap, pick)
                        prop:checked=move || picks.read().get(gap) == Some(&pick)/>
                    <span>{answer} " " <code translate="no">{code.trim_end_matches(" {").to_owned()}</code></span>
                </label>
            }
        });
        view! { <fieldset><legend>{question}</legend>{lines.collect_view()}</fieldset> }
    };
    let groups = shop.with_level(|level| level.lines.choices.clone()).into_iter().enumerate().map(group).collect_view();
    view! { <div class="workshop-lines">{groups}</div> }.into_any()
}
