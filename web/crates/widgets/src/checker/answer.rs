//! The answer: what was found or not, the run, what would have saved the record, whether the partition stops.

use std::sync::Arc;

use kafka_lab_analysis::words::{count, counted};
use kafka_lab_checker::checker::durability::Harm;
use kafka_lab_checker::worst_case::{Asked, Outcome, StopTold, Verdict};
use leptos::html::H2;
use leptos::prelude::*;

use super::amounts::{bounds, cost, seconds};
use super::run::{Actions, steps};
use super::search::Search;
use super::turned::SearchedAgain;
use super::words;
use web_platform::focus::focus_element;
use web_playback::run::lab::Lab;

/// What is known so far of the answer. `with_stop`: it also says whether writes can be stopped.
#[component]
pub(super) fn Answered(lab: Lab, search: Search, with_stop: bool) -> impl IntoView {
    let answer = move || {
        let (verdict, asked) = (search.verdict.get()?, search.answered.get_untracked()?);
        Some(view! { <Answer lab search verdict asked with_stop/> })
    };
    view! { <div>{move || answer()}</div> }
}

#[component]
fn Answer(lab: Lab, search: Search, verdict: Arc<Verdict>, asked: Asked, with_stop: bool) -> impl IntoView {
    let heading: NodeRef<H2> = NodeRef::new();
    let is_wanted = search.takes_focus.try_update_value(std::mem::take).unwrap_or_default();
    if is_wanted && !is_late(search) {
        heading.on_load(|heading| focus_element(&heading));
    }
    let rests_on =
        format!("{} {}", rests_on(&verdict, &asked), words::took(&seconds(search.line.took_ms.get_untracked())));
    let run = verdict.run.as_ref().map(|run| {
        view! {
            <Actions lab script=run.script.clone() play=words::PLAY/>
            {steps(run)}
            {(asked.harm == Harm::Lost).then(|| view! { <p class="note">{words::WHY_LOST}</p> })}
            <div><SearchedAgain search harm=asked.harm/></div>
        }
    });
    view! {
        <section class="checker-answer" aria-label=words::RESULT>
            <h2 tabindex="-1" node_ref=heading>{headline(&verdict, asked.harm)}</h2>
            <p class="note">{rests_on}</p>
            <Changed search/>
            {run}
            {move || search.stop.get().filter(|_| with_stop).map(|stop| view! { <Stops lab stop asked/> })}
            {states(&verdict)}
        </section>
    }
    .into_any()
}

/// Nothing, or that the form has been changed since the answer.
#[component]
fn Changed(search: Search) -> impl IntoView {
    let is_other = move || search.answered.get().is_some_and(|answered| answered != search.asked.get());
    view! { <Show when=is_other><p class="note">{words::CHANGED}</p></Show> }
}

/// The answer in a sentence, in the learner's terms.
fn headline(verdict: &Verdict, harm: Harm) -> String {
    match verdict.outcome {
        Outcome::Found { faults, steps } => {
            let record = verdict.run.as_ref().and_then(|run| run.record);
            words::found(harm, &record.map(|record| format!("m{record}")).unwrap_or_default(), &cost(faults, steps))
        }
        Outcome::NotFound => words::not_found(harm),
        Outcome::Cancelled => words::CANCELLED.to_owned(),
        Outcome::MemoryFull { bytes_most } => words::memory_full(bytes_most >> 20),
    }
}

/// What the headline rests on.
fn rests_on(verdict: &Verdict, asked: &Asked) -> String {
    let (looked, seen) = (verdict.looked, counted(verdict.looked_at()));
    match verdict.outcome {
        Outcome::Found { .. } => words::nothing_cheaper(&seen, &bounds(asked)),
        Outcome::NotFound => words::all_seen(&seen, &bounds(asked)),
        Outcome::Cancelled | Outcome::MemoryFull { .. } => {
            words::seen_so_far(&counted(looked.states), &seen, &cost(looked.faults, looked.steps))
        }
    }
}

/// Whether the partition can be brought to stand still; the run stands behind its heading.
#[component]
fn Stops(lab: Lab, stop: Option<Arc<StopTold>>, asked: Asked) -> impl IntoView {
    let said = match &stop {
        None => {
            let within = count(asked.knobs.bounds.faults, "failure");
            format!("{}{within}. {}", words::NOT_WITHIN, words::GOES_ON)
        }
        Some(stop) => {
            let how = if stop.is_leaderless { words::LEADERLESS } else { words::NOBODY_ACKNOWLEDGES };
            format!("{}{}{how}", words::STOPS_AFTER, count(stop.faults, "failure"))
        }
    };
    let run = stop.map(|stop| {
        let summary = format!("{}, {}", words::RUN, count(stop.run.steps.len(), "step"));
        view! {
            <Actions lab script=stop.run.script.clone() play=words::PLAY_STOP/>
            <details><summary>{summary}</summary>{steps(&stop.run)}</details>
        }
    });
    view! { <div class="checker-part"><h3>{words::STOPS}</h3><p>{said}</p>{run}</div> }
}

/// How many states were looked at, by faults and steps.
fn states(verdict: &Verdict) -> AnyView {
    let rows = verdict.levels.iter().enumerate().map(|(faults, steps)| {
        let numbers: Vec<String> = steps.iter().map(|states| counted(*states)).collect();
        view! { <tr><th scope="row">{count(faults, "failure")}</th><td>{numbers.join(" \u{b7} ")}</td></tr> }
    });
    let met = verdict.met.iter().map(|met| {
        view! { <p class="note">{format!("{}{}, {}.", words::MET, met.harm, cost(met.faults, met.steps))}</p> }
    });
    view! {
        <details class="checker-states">
            <summary>{format!("{}: {}", words::STATES, counted(verdict.looked_at()))}</summary>
            <p class="note">{words::STATES_NOTE}</p>
            <table class="checker-levels data"><tbody>{rows.collect_view()}</tbody></table>
            {met.collect_view()}
        </details>
    }
    .into_any()
}

/// Whoever has waited longer than this may be reading elsewhere: the answer is announced, and takes no focus.
const LATE_MS: f64 = 2_500.0;

fn is_late(search: Search) -> bool {
    search.line.took_ms.get_untracked() > LATE_MS
}

/// What is announced of a search: that it goes on, and an answer that does not take the focus.
pub(super) fn announced(search: Search) -> String {
    if search.is_searching() {
        return words::SEARCHING.to_owned();
    }
    let verdict = search.verdict.get().filter(|_| is_late(search));
    let harm = search.answered.get_untracked().map(|asked| asked.harm);
    verdict.zip(harm).map(|(verdict, harm)| headline(&verdict, harm)).unwrap_or_default()
}
