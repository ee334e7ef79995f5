//! A run, step by step, with what can be done with it.

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_checker::worst_case::{RunTold, StepTold};
use kafka_lab_play::link;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use super::words;
use web_platform::route::{Query, Route};
use web_playback::run::lab::Lab;

/// The steps in order. Faults, the promise and the point of no return are said in words, beside the steps.
pub(super) fn steps(run: &RunTold) -> AnyView {
    let record = run.record.map(|record| format!("m{record}")).unwrap_or_default();
    let items = (0_u64..).zip(&run.steps).map(|(place, told)| {
        let no_return = (run.no_return == Some(place)).then(|| {
            let (from, on) = words::NO_RETURN;
            view! { <p class="no-return">{format!("{from}{record}{on}")}</p> }.into_any()
        });
        step(told, no_return)
    });
    view! { <ol class="checker-run" aria-label=words::RUN>{items.collect_view()}</ol> }.into_any()
}

/// What is done, and what it led to; after it what is to be said of this place in the run.
fn step(told: &StepTold, said: Option<AnyView>) -> AnyView {
    let (class, sign) = match told {
        StepTold { is_fault: true, .. } => ("fault", Some(words::FAULT)),
        StepTold { acknowledges: true, .. } => ("promised", Some(words::PROMISED)),
        StepTold { .. } => ("", None),
    };
    let mut clauses = told.says.split("; ");
    let does = sentence_case(clauses.next().unwrap_or_default().to_owned());
    let then = clauses.map(|clause| view! { " " <span class="step-then">{clause.to_owned()}</span> });
    view! {
        <li class=class>
            {sign.map(|sign| view! { <span class="step-sign">{sign}</span> })}
            " "
            <span class="step-does">{does}</span>
            {then.collect_view()}
            {said}
        </li>
    }
    .into_any()
}

/// Playing it here, and taking it to the sandbox.
#[component]
pub(super) fn Actions(lab: Lab, script: Option<String>, play: &'static str) -> impl IntoView {
    let Some(script) = script else {
        return view! { <p class="note">{words::NOT_PLAYED}</p> }.into_any();
    };
    let here = script.clone();
    let play_here = move |_| {
        lab.open(&here, true);
    };
    view! {
        <p class="checker-controls">
            <button class="button primary" type="button" on:click=play_here>{play}</button>
            <button class="button-plain" type="button" on:click=move |_| to_sandbox(&script)>{words::SANDBOX}</button>
        </p>
    }
    .into_any()
}

/// Leaves for the sandbox with the run, at its end. The browser's way back leads here again.
fn to_sandbox(script: &str) {
    let run = Run::play(&Script::parse(script).script);
    let query = Query(vec![("run".to_owned(), link::write(&run, run.len()))]);
    web_platform::links::navigate(&Route::Sandbox { query });
}
