//! Asks the learner which setting breaks a promise, before the canvas marks it.

use kafka_lab::design::{Diagnosis, Judgement, Knob, Part, Sizing};
use leptos::prelude::*;

use super::attacking::SEARCHED;
use super::board::Board;
use super::{attack_words, words};
use crate::platform::focus::focus_soon;
use crate::platform::slices::Slices;

/// `index` is the promise's. The form disappears once the cause is known, and leaves its feedback behind.
#[component]
pub(super) fn Guess(board: Board, index: usize, id: String) -> impl IntoView {
    let sizing = board.attacking.target.get_untracked()?;
    let (promise, verdict) = board.attacking.verdicts.read_untracked().get(index).cloned()?;
    let (options, settings) = options(&sizing);
    let (chosen, feedback, slices) = (RwSignal::new(None), RwSignal::new(String::new()), Slices::default());
    let choose = move |event| {
        chosen.set(event_target_value(&event).parse().ok().and_then(|option: usize| settings.get(option).copied()));
    };
    let selector = StoredValue::new(format!("#{id}"));
    let reveal = move || {
        board.reveal(index);
        focus_soon(selector.get_value());
    };
    let check = move |_| {
        let Some((part, knob)) = chosen.get_untracked() else { return };
        let mut diagnosis = Diagnosis::new(&sizing, &promise.check, verdict.outcome, (part, knob));
        feedback.set(attack_words::CHECKING.to_owned());
        slices.run(move || {
            let Some(judgement) = SEARCHED.with_borrow_mut(|cache| diagnosis.work(cache)) else { return true };
            feedback.set(attack_words::judgement(knob.name(), &judgement));
            if judgement != Judgement::NoFix {
                reveal();
            }
            false
        });
    };
    let skip = move |_| {
        slices.stop();
        feedback.set(String::new());
        reveal();
    };
    Some(view! {
        <div class="canvas-guess" id=id tabindex="-1">
            <div class="canvas-row" hidden=move || board.is_revealed(index)>
                <label>
                    {attack_words::WHICH_SETTING}
                    <select on:change=choose><option value="">{attack_words::CHOOSE}</option>{options}</select>
                </label>
                <button class="button" type="button" disabled=move || chosen.get().is_none() on:click=check>
                    {attack_words::CHECK}
                </button>
                <button class="button-plain" type="button" on:click=skip>{attack_words::SKIP}</button>
            </div>
            <p role="status">{move || feedback.get()}</p>
        </div>
    })
}

/// Every setting, worded as in the picture. An option's value is its index in the returned list.
fn options(Sizing { design, workload, .. }: &Sizing) -> (AnyView, Vec<(Part, Knob)>) {
    let (mut groups, mut settings) = (Vec::new(), Vec::new());
    for part in design.parts() {
        let mut options = Vec::new();
        for knob in design.knobs_in_use(part, workload) {
            let (value, label) = (settings.len().to_string(), words::setting(design, part, knob));
            options.push(view! { <option value=value>{label}</option> });
            settings.push((part, knob));
        }
        if !options.is_empty() {
            groups.push(view! { <optgroup label=design.name_of(part)>{options}</optgroup> });
        }
    }
    (groups.into_any(), settings)
}
