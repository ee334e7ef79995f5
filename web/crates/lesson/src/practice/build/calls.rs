//! The function's inputs and result, explained, with the values of the call on the stage.

use kafka_lab_analysis::words::endpoint_name;
use kafka_lab_model::seam::{CodeError, Value};
use kafka_lab_parts::attack::Verdict;
use kafka_lab_parts::describe;
use kafka_lab_sim::world::Decision;
use leptos::prelude::*;

use super::state::Workshop;
use super::words;
use web_drawing::sentence::with_code;
use web_widgets::call_inputs::value;

#[component]
pub(super) fn Calls(shop: Workshop) -> impl IntoView {
    let description = describe(shop.part);
    let failed = Memo::new(move |_| match shop.verdict.get().as_deref() {
        Some(Verdict::CannotRun(failure)) => failure.question.clone(),
        _ => None,
    });
    let index = Memo::new(move |_| shop.call_index().unwrap_or(0));
    let call_at = move |index: usize| shop.calls.read().get(index).filter(|_| failed.read().is_none()).cloned();
    let call = Memo::new(move |_| call_at(index.get()));
    let question = Memo::new(move |_| failed.get().or_else(|| Some(call.get()?.question.clone())));
    let rows = description.inputs.iter().enumerate().map(|(position, (name, meaning))| {
        let shown = move || question.get()?.arguments().get(position).map(|input| value(name, input));
        view! { <div><dt>{*name}</dt><dd>{move || shown()}</dd><dd>{with_code(meaning)}</dd></div> }
    });
    let step = move |label: &'static str, arrow: &'static str, by: isize| {
        let target = move || call_at(index.get().checked_add_signed(by)?);
        view! {
            <button class="button-plain" type="button" aria-label=label
                aria-disabled=move || target().is_none().to_string()
                on:click=move |_| untrack(target).into_iter().for_each(|call| shop.go_to_call(call))>{arrow}</button>
        }
    };
    let position = move || match call.get() {
        Some(call) => Some(words::call(index.get() + 1, shop.calls.read().len(), &caller(shop, &call))),
        None => failed.get().map(|_| words::FAILED_CALL.to_owned()),
    };
    let result = move || call.get().map(|call| view! { {recorded_answer(shop, &call)} {new_answer(shop, &call)} });
    let output = move || {
        let lines = shop.code.get().ok()?.output(&question.get()?);
        let text = (!lines.is_empty()).then(|| lines.join("\n"))?;
        let output = view! { <samp translate="no" class="workshop-output">{text}</samp> };
        Some(view! { <div><dt>{words::PRINTED}</dt><dd>{output}</dd></div> })
    };
    view! {
        <section class="workshop-calls" aria-label=words::INPUTS>
            <header>
                <h3>{words::INPUTS}</h3>
                <span>{move || position()}</span>
                {step(words::PREVIOUS_CALL, "\u{2190}", -1)}
                {step(words::NEXT_CALL, "\u{2192}", 1)}
            </header>
            <dl>
                {move || output()}
                {rows.collect_view()}
                <div><dt>{words::RESULT}</dt><dd>{move || result()}</dd><dd>{with_code(description.result)}</dd></div>
            </dl>
            <p class="note">{with_code(description.when)}</p>
        </section>
    }
}

pub(super) fn caller(shop: Workshop, call: &Decision) -> String {
    shop.lab.playback.cast().label(untrack(|| shop.lab.run()).end().names().resolve(endpoint_name(call.by)))
}

/// What a call on the stage returned, even if the engine couldn't use it.
fn returned(shop: Workshop, call: &Decision) -> Result<Value, CodeError> {
    call.answer.clone().or_else(|error| untrack(|| shop.lab.run()).end().rules().ok_or(error)?.call(&call.question))
}

pub(super) fn recorded_answer(shop: Workshop, call: &Decision) -> AnyView {
    answer(&returned(shop, call))
}

/// What the edited code returns for the same inputs, if that is something else.
pub(super) fn new_answer(shop: Workshop, call: &Decision) -> Option<AnyView> {
    let rules = shop.code.get().ok()?.rules();
    let new = rules.answer(&call.question).or_else(|_| rules.call(&call.question));
    (new.as_ref().ok() != returned(shop, call).as_ref().ok())
        .then(|| view! { <span class="workshop-new">" " {words::NOW_RETURNS} {answer(&new)} "."</span> }.into_any())
}

pub(super) fn answer(answer: &Result<Value, CodeError>) -> AnyView {
    let text = answer.as_ref().map_or_else(|_| words::NO_RESULT.to_owned(), Value::to_string);
    view! { <code translate="no" class="workshop-answer">{text}</code> }.into_any()
}
