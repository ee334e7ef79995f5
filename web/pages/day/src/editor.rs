//! Edits one part, beside the call that went wrong.

use kafka_lab_model::seam::{Part, Rules};
use kafka_lab_parts::{Code, describe, naive_version};
use leptos::prelude::*;

use crate::state::Day;
use crate::words;
use web_drawing::sentence::with_code;
use web_platform::focus::focus_soon;
use web_shop::inspector::{decision, exercise_link};
use web_widgets::code_editor::{CodeEditor, Diagnostic, Language};

pub(crate) fn editor(day: Day, part: Part) -> AnyView {
    let judged = day.lineup.read().source(part).map(str::to_owned);
    let note = judged.is_none().then_some(words::FIRST_TRY).or((!day.is_shared()).then_some(words::EDITS_APART));
    let source = RwSignal::new(judged.unwrap_or_else(|| naive_version(part).to_owned()));
    let mistake =
        day.failure().and_then(|it| Some((it.decision().filter(|call| call.question.part() == part)?, it.run)));
    let question = mistake.as_ref().map(|(call, _)| call.question.clone());
    let answer = Memo::new(move |_| {
        let code = Code::compile_part(part, &source.read())?;
        question.as_ref().map(|question| code.answer(question)).transpose()
    });
    let diagnostics = Signal::derive(move || {
        let error = answer.get().err();
        Vec::from_iter(error.map(|it| Diagnostic { line: it.position.map(|(line, _)| line), message: it.message }))
    });
    let is_edited = RwSignal::new(false);
    let on_input = Callback::new(move |text: String| {
        day.save_draft(part, &text);
        source.set(text);
        is_edited.set(true);
    });
    let now_returns = move || {
        let answer = answer.get().ok().flatten().filter(|_| is_edited.get())?;
        Some(with_code(&words::now_returns(&answer.to_string())))
    };
    let on_submit = Callback::new(move |()| day.retry(part, Some(source.get_untracked())));
    let close = move |_| {
        day.editing.set(None);
        focus_soon(".day-chapter");
    };
    let plain = move |label: String, source: Option<&'static str>| {
        let retry = move |_| day.retry(part, source.map(str::to_owned));
        view! { <button class="button-plain" type="button" on:click=retry>{label}</button> }
    };
    view! {
        <section class="day-editor">
            <h2 tabindex="-1">{describe(part).title}</h2>
            {mistake.map(|(call, run)| decision(&run, &call))}
            <CodeEditor text=source on_input on_submit diagnostics label=describe(part).title language=Language::Rhai/>
            <p role="status">{move || now_returns()}</p>
            <p class="day-actions">
                <button class="button primary" type="button" on:click=move |_| on_submit.run(())>{words::RETRY}</button>
                {plain(words::use_reference(part), Some(""))} {plain(words::RESTORE.to_owned(), None)}
                <button class="button-plain" type="button" hidden=is_edited on:click=close>{words::BACK}</button>
            </p>
            <p class="note">{note}" "{exercise_link(part, "", words::hints(part))}</p>
            {meanings(part)}
        </section>
    }
    .into_any()
}

fn meanings(part: Part) -> AnyView {
    let description = describe(part);
    let rows = description.inputs.iter().copied().chain([(words::RESULT, description.result)]);
    let rows = rows.map(|(name, meaning)| view! { <dt>{name}</dt><dd>{with_code(meaning)}</dd> });
    view! {
        <details class="day-meanings" open>
            <summary>{words::INPUTS}</summary>
            <p>{with_code(description.when)}</p>
            <dl>{rows.collect_view()}</dl>
        </details>
    }
    .into_any()
}
