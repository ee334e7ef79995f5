//! The code that ran: the rule behind the event at hand, its real source text, the line that decided marked.

use kafka_lab_analysis::explain::decided;
use leptos::prelude::*;

use super::reveal::reveal;
use crate::code_editor::Language;
use web_drawing::sentence::sentence;
use web_platform::content::{Content, RuleText};
use web_platform::words::{drawer as say, notices};
use web_playback::run::lab::Lab;

#[component]
pub(super) fn Code(lab: Lab) -> impl IntoView {
    let content = Content::use_context();
    // The rule behind the event at hand, or behind the last one that had a rule.
    let decision = Memo::new(move |_| {
        let (run, last) = (lab.run(), usize::try_from(lab.event()?.id.0).ok()?);
        run.events().get(..=last)?.iter().rev().find_map(|event| Some((decided(&run, event.id)?, event.clone())))
    });
    let hint = || view! { <p class="note">{say::CODE_HINT}</p> }.into_any();
    let shown = move || {
        let Some((decided, event)) = decision.get() else { return hint() };
        match content.rules() {
            Some(Ok(rules)) => match rules.iter().find(|rule| rule.name == decided.rule) {
                Some(rule) => view! {
                    <p class="code-event">{sentence(kafka_lab_analysis::words::story(&event))}</p>
                    {source(rule, decided.variant.as_str())}
                }
                .into_any(),
                None => hint(),
            },
            None => view! { <p class="note" role="status">{notices::LOADING}</p> }.into_any(),
            Some(Err(problem)) => view! { <p class="note" role="alert">{problem.0}</p> }.into_any(),
        }
    };
    view! { {move || shown()} }
}

/// The rule's source text; the line that decided is marked.
fn source(rule: &RuleText, variant: &str) -> AnyView {
    let marked = rule.marks.iter().find(|(name, _)| name == variant).map(|(_, line)| *line);
    let place = format!("{}:{}", rule.file, marked.map_or(rule.first_line, |line| rule.first_line + line));
    let lines = rule.lines.iter().enumerate().map(|(number, text)| line(text, marked == Some(number)));
    let lines = lines.collect_view();
    reveal(".code-line.marked");
    view! {
        <figure class="rule" translate="no">
            <figcaption>{place}</figcaption><pre tabindex="0"><code>{lines}</code></pre>
        </figure>
    }
    .into_any()
}

/// A line of source, its pieces in their colours; `runs` marks the one that decided.
fn line(text: &str, runs: bool) -> AnyView {
    let pieces = Language::Rust.tokens(text).into_iter();
    let pieces = pieces.map(|(class, text)| view! { <span class=class>{text.to_owned()}</span> });
    let said = runs.then(|| view! { <span class="unseen">" // " {say::CODE_LINE}</span> });
    let class = if runs { "code-line marked" } else { "code-line" };
    view! { <span class=class>{pieces.collect_view()} {said} "\n"</span> }.into_any()
}
