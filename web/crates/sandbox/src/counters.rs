//! The line of totals, and the explanation behind each one.

use kafka_lab_analysis::summary::{Client, Counts, Finding, FindingKind, Summary};
use kafka_lab_analysis::words::{FindingText, describe_account, describe_counts, describe_signals};
use leptos::prelude::*;
use web_platform::words::drawer::CHECKED;
use web_widgets::dropdown::mirror_open;
use web_widgets::remedies::remedy_buttons;

use super::popover::with_anchor;
use super::popup::Popup;
use super::replay::Inspection;
use super::state::Sandbox;
use super::words::counters as words;
use web_drawing::paint::shape::Bounds;
use web_drawing::pictures::cluster::{Turn, Turns};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Counter {
    Acknowledged,
    Read,
    Lost,
    Failed,
    Duplicated,
    Skipped,
}

impl Counter {
    const ALL: [Self; 6] = [Self::Acknowledged, Self::Read, Self::Lost, Self::Failed, Self::Duplicated, Self::Skipped];

    /// Its name and definition.
    fn words(self) -> [&'static str; 2] {
        match self {
            Counter::Acknowledged => words::ACKNOWLEDGED,
            Counter::Read => words::READ,
            Counter::Lost => words::LOST,
            Counter::Failed => words::FAILED,
            Counter::Duplicated => words::DUPLICATED,
            Counter::Skipped => words::SKIPPED,
        }
    }

    fn value(self, counts: Counts) -> usize {
        match self {
            Counter::Acknowledged => counts.acknowledged,
            Counter::Read => counts.read,
            Counter::Lost => counts.lost,
            Counter::Failed => counts.failed,
            Counter::Duplicated => counts.duplicated,
            Counter::Skipped => counts.skipped,
        }
    }

    fn explained_by(finding: &Finding) -> Self {
        match (finding.kind, finding.client) {
            (FindingKind::Lost | FindingKind::LostSilently, _) => Counter::Lost,
            (FindingKind::Duplicated | FindingKind::Reprocessed, _) => Counter::Duplicated,
            (FindingKind::Failed | FindingKind::FailedButStored, _) => Counter::Failed,
            (FindingKind::Skipped, _) => Counter::Skipped,
            (_, Some(Client::Group(_))) => Counter::Read,
            _ => Counter::Acknowledged,
        }
    }
}

#[component]
pub(super) fn Counters(sandbox: Sandbox) -> impl IntoView {
    let counts = Turns::from_context().memo(Turn::Text, move || sandbox.session.read().live().summarizer().counts());
    let buttons = Counter::ALL.map(|counter| {
        let value = move || counter.value(counts.get());
        let is_harm = !matches!(counter, Counter::Acknowledged | Counter::Read);
        let open = move |anchor| sandbox.popup.set(Some((Popup::Counter(counter), anchor)));
        // A phone only has room for five in a row.
        let is_shown = Memo::new(move |_| counter != Counter::Skipped || value() > 0);
        move || is_shown.get().then(|| counter_button(counter.words()[0], is_harm, Signal::derive(value), open))
    });
    view! { <div class="live-counters">{buttons.collect_view()}</div> }
}

pub(super) fn counter_button(
    name: &'static str,
    is_harm: bool,
    value: Signal<usize>,
    open: impl Fn(Bounds) + 'static,
) -> AnyView {
    view! {
        <button class="button-plain" class:harm=move || is_harm && value.get() != 0 type="button"
            aria-haspopup="dialog" on:click=with_anchor(open)>
            <b>{move || value.get()}</b>" "{name}
        </button>
    }
    .into_any()
}

/// A popup's title and body.
pub(super) fn explanation(sandbox: Sandbox, counter: Counter) -> (String, AnyView) {
    let session = sandbox.session.read();
    let (summary, [name, definition]) = (session.live().summarizer().summary(session.live().world()), counter.words());
    let findings = summary.findings.iter().filter(|finding| Counter::explained_by(finding) == counter).map(|finding| {
        let FindingText { label, text, settings, .. } = FindingText::new(finding, session.live().world().names());
        let remedies = remedy_buttons(finding, &summary, session.live().world(), session.live().script(), move |fix| {
            sandbox.try_fix(fix)
        });
        let cause = Inspection::Event(finding.event, finding.tick, finding.partitions.first().copied());
        view! {
            <p><strong>{label}": "</strong>{text}" "{settings}</p>
            <button class="button" type="button" on:click=move |_| sandbox.inspect(cause)>{words::WHY}</button>
            {remedies}
        }
    });
    let findings = findings.collect_view();
    let account = describe_account(&summary.account, session.live().world().names());
    let account = account.into_iter().map(|line| view! { <br/>{line} }).collect_view();
    let body = view! {
        <p>{definition}</p> {findings}
        <p class="note">{describe_counts(summary.counts)}{account}</p>
        {signals(&summary)}
    };
    (format!("{} {name}", counter.value(summary.counts)), body.into_any())
}

fn signals(summary: &Summary) -> AnyView {
    let row = |(signal, times)| view! { <tr><th scope="row">{signal}</th><td>{times}</td></tr> };
    let rows = describe_signals(summary).into_iter().map(row).collect_view();
    view! {
        <details on:toggle=mirror_open>
            <summary>{CHECKED}</summary>
            <table class="live-signals" aria-label=CHECKED><tbody>{rows}</tbody></table>
        </details>
    }
    .into_any()
}
