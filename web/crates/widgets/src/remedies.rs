//! A finding's remedies, each with a button that replays the run with it, and the outcome of that replay.

use kafka_lab_analysis::remedy::{Outcome, Remedy, propose};
use kafka_lab_analysis::summary::{Finding, Summary};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::world::World;
use leptos::prelude::*;

use web_drawing::sentence::with_identifiers;
use web_platform::words::drawer as say;

/// A remedy, with the script that it leads to.
#[derive(Clone)]
pub struct Fix {
    pub finding: Finding,
    pub remedy: Remedy,
    pub script: Script,
}

pub fn remedy_buttons(
    finding: &Finding,
    summary: &Summary,
    world: &World,
    script: &Script,
    on_try: impl Fn(Fix) + Copy + 'static,
) -> AnyView {
    let rows = propose(finding, summary, world).into_iter().filter_map(|remedy| {
        let (text, label) =
            (with_identifiers(&format!("{}.", remedy.text)), format!("{}: {}", say::TRY_THIS, remedy.text));
        let fix = Fix { finding: finding.clone(), script: remedy.apply(script, world.names())?, remedy };
        Some(view! {
            <p class="remedy">
                <button class="button" type="button" aria-label=label on:click=move |_| on_try(fix.clone())>
                    {say::TRY_THIS}
                </button>
                <span>{text}</span>
            </p>
        })
    });
    rows.collect_view().into_any()
}

pub fn verdict(remedy: &Remedy, outcome: &Outcome) -> AnyView {
    let [change, costs] =
        [format!("{}. ", remedy.text), outcome.costs(remedy).join(" ")].map(|text| with_identifiers(&text));
    view! { <p class="remedy-verdict" role="status">{change}<strong>{outcome.to_string()}</strong>" "{costs}</p> }
        .into_any()
}
