//! The audit's report: its headline, what went unread, the findings, and what was assumed.

use std::sync::Arc;

use kafka_lab_audit::{CheckStatus, FixStep, Message, Report, Risk, Severity};
use leptos::prelude::*;

use super::message::AuditResult;
use super::{Pasting, Status, Watched, rehearsal, words};
use web_platform::course::SceneId;
use web_platform::focus::focus_soon;
use web_platform::links::{Frame, href};
use web_platform::query::OWN_BRIEF;
use web_platform::route::Route;

#[component]
pub(super) fn Findings(pasting: Pasting) -> impl IntoView {
    let headline = move || match pasting.audit.status.get() {
        Status::Idle(reason) => reason,
        Status::Reading => words::READING.to_owned(),
        Status::Proving { done, total } => words::proving(done, total),
        Status::Done(result) => result.report.headline.clone(),
    };
    let verdict = move || match pasting.audit.status.get() {
        Status::Done(result) if !result.report.unread.is_empty() => Some("incomplete"),
        Status::Done(result) => Some(if result.report.fails(Severity::Warning) { "fail" } else { "pass" }),
        _ => None,
    };
    let body = move || match pasting.audit.status.get() {
        Status::Idle(_) => ().into_any(),
        Status::Reading => view! { <progress aria-labelledby="audit-headline"></progress> }.into_any(),
        Status::Proving { done, total } => {
            view! { <progress aria-labelledby="audit-headline" value=done max=total.max(1)></progress> }.into_any()
        }
        Status::Done(result) => report(pasting, &result),
    };
    view! {
        <p role="status" id="audit-headline" data-verdict=move || verdict()>{move || headline()}</p>
        {move || body()}
    }
}

fn report(pasting: Pasting, result: &Arc<AuditResult>) -> AnyView {
    let Report { unread, findings, context, assumptions, notes, .. } = &result.report;
    let texts = |messages: &[Message]| messages.iter().map(ToString::to_string).collect::<Vec<_>>();
    let findings = findings.iter().enumerate().map(|(index, risk)| finding(pasting, result, index, risk));
    let checks = [CheckStatus::NotChecked, CheckStatus::Failed, CheckStatus::Passed, CheckStatus::NotApplicable]
        .map(|it| section(it.label(), &result.report.check_lines(it), it == CheckStatus::NotChecked));
    view! {
        {section(words::NOT_READ, &texts(unread), true)}
        {result.rehearsal.as_ref().and_then(rehearsal::offer)}
        <ol class="canvas-findings">{findings.collect_view()}</ol>
        {checks.into_iter().collect_view()}
        {section(words::JUDGED_AS, &texts(context), true)}
        {section(words::ASSUMED, assumptions, true)}
        {section(words::INPUT_NOTES, &texts(notes), false)}
        <p class="note">{Report::SCOPE}</p>
        {(!result.topics.is_empty()).then(|| topic_picker(pasting, Arc::clone(result)))}
    }
    .into_any()
}

fn finding(pasting: Pasting, result: &AuditResult, index: usize, risk: &Risk) -> AnyView {
    let (id, topic) = (format!("finding-{index}"), result.topic_of(risk));
    let watch = risk.proof.clone().map(|proof| {
        // A renumbered run has no link of its own, so it needs the whole cluster's.
        let node_ids = proof.node_ids().filter(|_| result.rehearsal.is_some());
        let legend = proof.legend.as_deref().filter(|_| node_ids.is_none());
        let cause = format!("{} {}", risk.consequence, legend.unwrap_or_default());
        let watched = Watched { index, proof, cause, node_ids };
        view! {
            <button class="canvas-link" type="button" id=format!("watch-{id}") aria-describedby=id.clone()
                on:click=move |_| pasting.watched.set(Some(watched.clone()))>{words::WATCH}</button>
        }
    });
    let show = topic.map(|_| to_canvas(id.clone()));
    let places = result.places.get(index).into_iter().flatten().map(|place| view! { <p>{place.clone()}</p> });
    // Both are about this finding's topic.
    let select_topic = move |_| topic.into_iter().for_each(|topic| pasting.show(topic));
    view! {
        <li data-severity=risk.severity.label()>
            <p id=id.clone()>
                <span class="audit-severity">{risk.severity.label()}</span>" "<b>{risk.title.clone()}</b>
            </p>
            <p>{risk.consequence.clone()}</p>
            <div class="audit-places">{places.collect_view()}</div>
            <p><b>{words::FIX}</b></p>
            <ol class="audit-fix">{risk.fix_steps.iter().map(fix_step).collect_view()}</ol>
            <p><b>{words::FIX_COST}</b>{risk.cost.clone()}</p>
            <p class="canvas-row" on:click:capture=select_topic>{watch}{show}</p>
        </li>
    }
    .into_any()
}

/// `about` is the id of the element that names the topic. An embedded audit has its canvas on the same page.
fn to_canvas(about: String) -> AnyView {
    if use_context::<Frame>().is_some() {
        return view! {
            <button class="canvas-link" type="button" aria-describedby=about
                on:click=move |_| focus_soon(".design")>{words::SHOW_TOPIC}</button>
        }
        .into_any();
    }
    let address = href(&Route::beat(SceneId::CANVAS, OWN_BRIEF));
    view! { <a class="canvas-link" href=address aria-describedby=about>{words::SHOW_TOPIC}</a> }.into_any()
}

fn fix_step(step: &FixStep) -> AnyView {
    let code = step.code.clone().map(|code| view! { <pre translate="no">{code}</pre> });
    view! { <li>{step.to_string()}{code}</li> }.into_any()
}

fn topic_picker(pasting: Pasting, result: Arc<AuditResult>) -> AnyView {
    let options = result.topics.iter().enumerate().map(|(index, topic)| {
        let name = topic.name.clone();
        let shown = pasting.audit.shown;
        view! { <option value=index.to_string() prop:selected=move || shown.get() == index>{name}</option> }
    });
    let options = options.collect_view();
    view! {
        <div class="canvas-row" on:click:capture=move |_| pasting.audit.is_pending.set(true)>
            <label for="audit-topic"><b>{words::ON_CANVAS}</b></label>
            <select id="audit-topic"
                on:change=move |event| pasting.show(event_target_value(&event).parse().unwrap_or(0))>{options}</select>
            {to_canvas("audit-topic".to_owned())}
        </div>
        {move || section(words::CANVAS_ASSUMES, &result.topics.get(pasting.audit.shown.get())?.assumed, false)}
    }
    .into_any()
}

fn section(heading: &'static str, lines: &[String], is_open: bool) -> Option<AnyView> {
    lines.first()?;
    let items = lines.iter().map(|line| view! { <li>{line.clone()}</li> }).collect_view();
    let section = view! {
        <details class="audit-details" open=is_open>
            <summary>{heading}</summary>
            <ul class="canvas-notes" tabindex="0">{items}</ul>
        </details>
    };
    Some(section.into_any())
}
