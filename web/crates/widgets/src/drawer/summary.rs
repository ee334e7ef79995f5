//! What went wrong in the sandbox's run. It covers the whole run, so it stays put while the reader visits its events.

use crate::remedies::{Fix, remedy_buttons, verdict};
use kafka_lab_analysis::remedy::{Outcome, Trial};
use kafka_lab_analysis::summary::{Finding, Summary};
use kafka_lab_analysis::words::{
    FindingText, describe_account, describe_counts, describe_finding, describe_limit, describe_signals, story,
    with_partitions,
};
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;
use std::sync::Arc;

use web_drawing::sentence::with_identifiers;
use web_drawing::sentence::{seconds, sentence};
use web_platform::signals::set_if_changed;
use web_platform::slices::Slices;
use web_platform::words::drawer as say;
use web_playback::run::lab::{Lab, event_at};

#[component]
pub(super) fn RunSummary(lab: Lab) -> impl IntoView {
    let (slices, percent) = (Slices::default(), RwSignal::new(None));
    let try_fix = move |fix| replay(lab, fix, slices, percent);
    let cancel = move |_| {
        slices.stop();
        percent.set(None);
    };
    let summary = move || {
        // A summary needs every event. The running sandbox has its counters instead.
        let run = Some(lab.run()).filter(|run| !run.is_excerpt())?;
        let (summary, limit) = (Summary::of(&run, run.len()), describe_limit(&run));
        let problems = summary.problems().count() + usize::from(limit.is_some());
        let findings = summary
            .findings
            .iter()
            .map(|finding| {
                item(lab, &run, finding, remedy_buttons(finding, &summary, run.end(), &run.script(), try_fix))
            })
            .collect_view();
        (problems > 0).then(|| {
            view! {
                <details class="run-summary">
                    <summary>{format!("{} ({problems})", say::WHAT_WENT_WRONG)}</summary>
                    <ul tabindex="0">
                        <li>{describe_counts(summary.counts)}</li>
                        <li>{describe_account(&summary.account, run.end().names()).join(" ")}</li>
                        {limit.map(|limit| view! { <li>{limit}</li> })}
                        {findings}
                        <li>{signals(&summary)}</li>
                    </ul>
                </details>
            }
        })
    };
    view! {
        {move || summary()}
        <p class="remedy" hidden=move || percent.get().is_none()>
            <label>{say::REPLAYING}<progress max="100" value=move || percent.get()></progress></label>
            <button class="button" type="button" on:click=cancel>{say::CANCEL}</button>
        </p>
    }
}

fn signals(summary: &Summary) -> AnyView {
    let row = |(signal, times)| view! { <tr><th scope="row">{signal}</th><td>{times}</td></tr> };
    let rows = describe_signals(summary).into_iter().map(row).collect_view();
    view! { <table><caption>{say::CHECKED}</caption><tbody>{rows}</tbody></table> }.into_any()
}

fn replay(lab: Lab, Fix { finding, remedy, script }: Fix, slices: Slices, percent: RwSignal<Option<i64>>) {
    let (original, branch) = (lab.run(), lab.branch());
    let mut trial = Some(Trial::new(&script, &original));
    percent.set(Some(0));
    slices.run(move || {
        let finished = trial.take_if(|trial| !trial.step()).map(Trial::finish);
        set_if_changed(percent, trial.as_ref().map(Trial::percent));
        let Some(run) = finished else { return true };
        let summaries = [&*original, &run].map(|run| Summary::of(run, run.len()));
        let (remedy, outcome) =
            (remedy.clone(), Outcome::new(&finding, &remedy, summaries.each_ref(), run.end().names(), run.is_cut()));
        lab.open_beside(branch, Arc::new(run), ViewFn::from(move || verdict(&remedy, &outcome)));
        false
    });
}

fn item(lab: Lab, run: &Run, finding: &Finding, remedies: AnyView) -> AnyView {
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
    let text = lab.playback.cast().label(text);
    view! { <li><strong>{label}": "</strong>{with_identifiers(&text)}" "{settings}{button}{remedies}</li> }.into_any()
}
