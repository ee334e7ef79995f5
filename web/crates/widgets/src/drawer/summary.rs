//! What went wrong in the sandbox's run. It covers the whole run, so it stays put while the reader visits its events.

use kafka_lab_sim::timeline::Run;
use kafka_lab_view::summary::{Finding, Summary};
use kafka_lab_view::words::{
    FindingText, describe_account, describe_counts, describe_finding, describe_limit, story, with_partitions,
};
use leptos::prelude::*;

use web_drawing::sentence::with_identifiers;
use web_drawing::sentence::{seconds, sentence};
use web_platform::words::drawer as say;
use web_playback::run::lab::{Lab, event_at};

#[component]
pub(super) fn RunSummary(lab: Lab) -> impl IntoView {
    move || {
        // A summary needs every event. The running sandbox has its counters instead.
        let run = Some(lab.run()).filter(|run| !run.is_excerpt())?;
        let (summary, limit) = (Summary::of(&run, run.len()), describe_limit(&run));
        let problems = summary.findings.len() + usize::from(limit.is_some());
        let findings = summary.findings.iter().map(|finding| item(lab, &run, finding)).collect_view();
        (problems > 0).then(|| {
            view! {
                <details class="run-summary">
                    <summary>{format!("{} ({problems})", say::WHAT_WENT_WRONG)}</summary>
                    <ul tabindex="0">
                        <li>{describe_counts(summary.counts)}</li>
                        <li>{describe_account(&summary.account, run.end().names()).join(" ")}</li>
                        {limit.map(|limit| view! { <li>{limit}</li> })}
                        {findings}
                    </ul>
                </details>
            }
        })
    }
}

fn item(lab: Lab, run: &Run, finding: &Finding) -> AnyView {
    let FindingText { label, text, settings, .. } = describe_finding(run, finding);
    let id = finding.event;
    let button = event_at(run, id).map(|event| {
        let (time, line) = (seconds(event.tick), with_partitions(event, story(event)));
        view! {
            <button class="run-summary-event" type="button" on:click=move |_| lab.choose(id)>
                {time}" "{sentence(line)}
            </button>
        }
    });
    view! { <li><strong>{label}": "</strong>{with_identifiers(&text)}" "{settings}{button}</li> }.into_any()
}
