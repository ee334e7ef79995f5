//! The lesson as forms: its title, its setup, and a list of steps and challenges, one of which is open.

use kafka_lab_content::lesson::{Document, EXAMPLE, Problem};
use leptos::prelude::*;

use super::challenge::challenge_form;
use super::editor::{Editor, new_id};
use super::fields::{Choice, Kind, button, menu, text_field};
use super::step::step_form;
use super::words;
use web_platform::focus::catch_focus;
use web_platform::lists::unique;
use web_sandbox::words::STARTS;

#[derive(Clone, PartialEq, Eq)]
struct Entry {
    id: String,
    title: String,
    /// What kind of entry it is, in a word.
    tag: &'static str,
}

fn entries(lesson: &Document) -> Vec<Entry> {
    let tag = |subject: &str| if subject.is_empty() { words::STEP_TAG } else { words::QUESTION_TAG };
    let steps = lesson.steps().into_iter().map(|step| (step.prose, tag(&step.subject)));
    let challenges = lesson.challenges().into_iter().map(|challenge| (challenge.prose, words::CHALLENGE_TAG));
    let entries = steps.chain(challenges).map(|(prose, tag)| Entry { id: prose.id, title: prose.title, tag });
    // The compiler reports a repeated id, but until then the list's keys must be unique.
    unique(entries, |one, other| one.id == other.id)
}

/// A challenge starts from its own copy of the steps' commands, which keeps those that the lesson has just lost.
fn stale_starts(before: &Document, after: &Document) -> Vec<Problem> {
    let Some(lost) = before.commands().strip_prefix(&after.commands()).map(|lost| lost.trim().to_owned()) else {
        return Vec::new();
    };
    let stale = after.challenges().into_iter().filter(|it| !lost.is_empty() && it.script.contains(&lost));
    stale.map(|challenge| Problem { line: None, message: words::stale_start(&challenge.prose.title) }).collect()
}

pub(super) fn how_to() -> AnyView {
    let items = words::HOW_TO.map(|[action, details]| view! { <li><b>{action}</b>" "{details}</li> });
    view! { <ol class="author-how-to">{items.collect_view()}</ol> }.into_any()
}

#[component]
pub(super) fn Outline(editor: Editor) -> impl IntoView {
    let setting = move |key: &'static str, caption| {
        let set = Callback::new(move |text: String| editor.type_in(&|lesson| lesson.set_setting(key, &text)));
        text_field(Kind::Line, caption, Signal::derive(move || editor.document.read().setting(key)), set)
    };
    let entries = Memo::new(move |_| entries(&editor.document.read()));
    let is_blank = Memo::new(move |_| entries.read().is_empty());
    let setup = Signal::derive(move || editor.document.read().setup().to_owned());
    let set_setup = Callback::new(move |text: String| editor.type_in(&|lesson| lesson.set_setup(&text)));
    let starts = Memo::new(move |_| {
        let mut starts: Vec<_> = STARTS.map(|start| Choice::new(start.script.trim(), start.name)).into();
        if starts.iter().all(|start| start.value != setup.get()) {
            starts.push(Choice::new(setup.get(), words::OWN_SETUP));
        }
        starts
    });
    let open_example = move || editor.open(Document(EXAMPLE.to_owned()).with_id(&new_id()));
    view! {
        {setting("title", words::TITLE)}
        {setting("lead", words::INTRODUCTION)}
        <Show when=move || is_blank.get()>{menu(words::STARTING_CLUSTER, starts, setup, set_setup)}</Show>
        <details>
            <summary>{words::BEFORE_FIRST_STEP}</summary>
            {text_field(Kind::Commands, words::SETUP, setup, set_setup)}
        </details>
        <ol class="author-outline" aria-label=words::OUTLINE tabindex="-1">
            <For each=move || entries.get() key=|entry| (entry.id.clone(), entry.tag == words::CHALLENGE_TAG) let:entry>
                {item(editor, entries, entry)}
            </For>
        </ol>
        <details open>
            <summary>{words::HOW_IT_WORKS}</summary>
            {how_to()}
            {button("button", words::OPEN_EXAMPLE, open_example)}
        </details>
    }
}

fn item(editor: Editor, entries: Memo<Vec<Entry>>, first: Entry) -> AnyView {
    let (id, is_challenge) = (StoredValue::new(first.id.clone()), first.tag == words::CHALLENGE_TAG);
    let entry = Memo::new(move |_| entries.read().iter().find(|entry| entry.id == first.id).unwrap_or(&first).clone());
    let is_open = Memo::new(move |_| editor.selected.get() == id.get_value());
    let toggle = move |_| editor.selected.set(if is_open.get_untracked() { String::new() } else { id.get_value() });
    let remove_label = if is_challenge { words::REMOVE_CHALLENGE } else { words::REMOVE_STEP };
    let remove = move || {
        let remove = if is_challenge { Document::remove_challenge } else { Document::remove_step };
        let before = editor.document.get_untracked();
        editor.edit(&|lesson| remove(lesson, &id.get_value()));
        editor.warnings.write().extend(stale_starts(&before, &editor.document.read_untracked()));
        catch_focus(".author-outline");
    };
    view! {
        <li class:is-open=move || is_open.get()>
            <h2>
                <button type="button" aria-expanded=move || is_open.get().to_string() on:click=toggle>
                    {move || entry.get().title}" "<small>{move || entry.get().tag}</small>
                </button>
            </h2>
            <Show when=move || is_open.get()>
                {if is_challenge { challenge_form(editor, id) } else { step_form(editor, id) }}
                {button("button-plain", remove_label, remove)}
            </Show>
        </li>
    }
    .into_any()
}
