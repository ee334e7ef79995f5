//! What was searched again: with one knob turned, and without one kind of fault.

use kafka_lab_analysis::words::{count, counted};
use kafka_lab_checker::checker::durability::Harm;
use kafka_lab_checker::worst_case::{Asked, Knob, Outcome, Turned};
use leptos::prelude::*;

use super::amounts::cost;
use super::search::Search;
use super::words;

/// A line for each knob that was turned, those first that save the record, and one for each kind of fault in the run.
#[component]
pub(super) fn SearchedAgain(search: Search, harm: Harm) -> impl IntoView {
    let how_many = move |is_listed: IsListed| {
        search.turned.with(|all| all.iter().filter(|turned| is_listed(turned)).count() as u64)
    };
    let unfinished = move || match (search.line.is_working.get(), search.line.is_cut_short.get()) {
        (true, _) => Some(format!("{}{}.", words::STILL_SEARCHING, counted(how_many(|_| true)))),
        (false, true) => Some(words::CUT_SHORT.to_owned()),
        (false, false) => None,
    };
    view! {
        <div class="checker-part">
            <div class="checker-part">
                <h3>{words::SAVED}</h3>
                <p class="note">{words::SAVED_NOTE}</p>
                <Turns search harm is_listed=saves/>
                <Show when=move || how_many(saves) == 0 && unfinished().is_none()><p>{words::SAVED_BY_NONE}</p></Show>
                <Show when=move || { how_many(saves_not) > 0 }>
                    <details class="checker-not">
                        <summary>{move || format!("{} ({})", words::SAVED_NOT, counted(how_many(saves_not)))}</summary>
                        <Turns search harm is_listed=saves_not/>
                    </details>
                </Show>
            </div>
            <Show when=move || { how_many(is_without) > 0 }>
                <div class="checker-part">
                    <h3>{words::WITHOUT}</h3>
                    <p class="note">{words::WITHOUT_NOTE}</p>
                    <Turns search harm is_listed=is_without/>
                </div>
            </Show>
            {move || unfinished().map(|said| view! { <p class="note">{said}</p> })}
        </div>
    }
    .into_any()
}

/// Which of them stand in a list.
type IsListed = fn(&Turned) -> bool;

fn saves(turned: &Turned) -> bool {
    turned.is_turn && turned.outcome == Outcome::NotFound
}

fn saves_not(turned: &Turned) -> bool {
    turned.is_turn && turned.outcome != Outcome::NotFound
}

fn is_without(turned: &Turned) -> bool {
    !turned.is_turn
}

#[component]
fn Turns(search: Search, harm: Harm, is_listed: IsListed) -> impl IntoView {
    let turns = move || search.turned.get().into_iter().filter(is_listed).collect::<Vec<_>>();
    view! {
        <ul class="checker-turns">
            <For each=turns key=|turned| turned.says.clone() let:turned>
                <Line search turned harm/>
            </For>
        </ul>
    }
}

#[component]
fn Line(search: Search, turned: Turned, harm: Harm) -> impl IntoView {
    let faults = search.verdict.with_untracked(|verdict| match verdict.as_ref().map(|verdict| &verdict.outcome) {
        Some(Outcome::Found { faults, .. }) => *faults,
        _ => 0,
    });
    let (class, said) = match turned.outcome {
        Outcome::Found { faults, steps } => ("harmed", format!("{}{}", words::SAVES_NOT, cost(faults, steps))),
        Outcome::NotFound => {
            let what = words::SAVES[usize::from(harm == Harm::Diverged)];
            let states = counted(turned.states);
            ("saved", format!("{what}{}, {states} states", count(faults, "failure")))
        }
        Outcome::Cancelled | Outcome::MemoryFull { .. } => ("", words::NOT_KNOWN.to_owned()),
    };
    let no = turned.no.map(|no| {
        view! { <span class="turn-no">{format!("{}{} {}", words::AT_STEP, no.step + 1, no.says)}</span> }
    });
    let (asked, _) = Asked::read(&turned.asked, &Asked::default());
    // A rule is called as on its button.
    let rule = asked.knobs.truncation;
    let is_rule = search.answered.get_untracked().is_some_and(|answered| answered.knobs.truncation != rule);
    let name = if is_rule { words::of_value(Knob::Truncation, rule.word()) } else { turned.says };
    // The form may allow more failures than this line was searched with.
    let ask = match asked.knobs.bounds.faults {
        allowed if allowed == faults => words::OPEN_THIS.to_owned(),
        allowed => format!("{}{}", words::ASK_THIS, count(allowed, "failure")),
    };
    let label = format!("{ask}: {name}");
    view! {
        <li class=class>
            <span class="data">{name}</span>
            " "
            <span class="turn-said">{said}</span>
            " "
            {no}
            <button class="button-plain" type="button" aria-label=label on:click=move |_| search.ask(asked)>
                {ask}
            </button>
        </li>
    }
}
