//! A small code editor: a transparent text area on top of a highlighted copy of its text. Selection, undo, input
//! methods and screen reader support are the browser's own.

pub mod highlight;
pub mod indent;
#[path = "../../../../content/code_editor.rs"]
mod words;

use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};

use js_sys::{Function, Reflect};
use leptos::html::Textarea;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlTextAreaElement, KeyboardEvent};

pub use self::highlight::Language;
use self::indent::Edit;

/// A problem in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// Counted from 1.
    pub line: Option<usize>,
    pub message: String,
}

/// Wraps long lines and grows with its text.
#[component]
pub fn CodeEditor(
    #[prop(into)] text: Signal<String>,
    on_input: Callback<String>,
    #[prop(into)] label: String,
    language: Language,
    #[prop(into)] diagnostics: Signal<Vec<Diagnostic>>,
    /// Called on Ctrl+Enter or Command+Enter.
    #[prop(optional)]
    on_submit: Option<Callback<()>>,
    #[prop(optional)] node_ref: NodeRef<Textarea>,
) -> impl IntoView {
    static NEXT_ID: AtomicUsize = AtomicUsize::new(0);
    let notes_id = format!("editor-notes-{}", NEXT_ID.fetch_add(1, Ordering::Relaxed));
    // Setting the value clears the undo history, so only do it for changes from outside.
    Effect::new(move |_| {
        let text = text.get();
        node_ref.get().filter(|area| area.value() != text).inspect(|area| area.set_value(&text));
    });
    // Someone who is only tabbing through the page passes straight through.
    let captures_tab = StoredValue::new(false);
    let on_key = move |event: KeyboardEvent| {
        let Some(area) = node_ref.get_untracked().filter(|_| !event.is_composing()) else { return };
        let (key, is_shortcut) = (event.key(), event.ctrl_key() || event.meta_key());
        match (key.as_str(), on_submit) {
            ("Enter", Some(submit)) if is_shortcut => {
                event.prevent_default();
                submit.run(());
            }
            ("Escape", _) => captures_tab.set_value(false),
            ("Tab", _) if !captures_tab.get_value() => {}
            _ if is_shortcut => {}
            _ => {
                let edit = indent::on_key(&area.value(), selection(&area), &key, event.shift_key());
                if edit.is_some_and(|edit| apply(&area, &edit)) {
                    event.prevent_default();
                }
            }
        }
    };
    let problem = move |Diagnostic { line, message }| {
        let link = line.map(|line| {
            let go = move |_| node_ref.get_untracked().iter().for_each(|area| go_to_line(area, line));
            view! { <button type="button" on:click=go>{words::line(line)}</button> " " }
        });
        view! { <p>{link} {message}</p> }
    };
    view! {
        <div class="source-editor">
            <div class="source">
                <pre translate="no" aria-hidden="true">
                    {move || lines(&text.read(), language, &diagnostics.read())}
                </pre>
                <textarea node_ref=node_ref aria-label=label aria-describedby=notes_id.clone() spellcheck="false"
                    autocapitalize="off" autocomplete="off"
                    aria-invalid=move || (!diagnostics.read().is_empty()).to_string()
                    on:keydown=on_key
                    on:focus=move |_| captures_tab.set_value(false)
                    on:click=move |_| captures_tab.set_value(true)
                    on:input=move |event| {
                        captures_tab.set_value(true);
                        on_input.run(event_target_value(&event));
                    }></textarea>
            </div>
            <div id=notes_id.clone()>
                <div class="source-problems" role="status">
                    {move || diagnostics.get().into_iter().map(problem).collect_view()}
                </div>
                <p class="source-keys">{words::KEYS}</p>
            </div>
        </div>
    }
}

/// Highlighted code that can't be edited.
#[component]
pub fn CodeBlock(#[prop(into)] code: String, language: Language) -> impl IntoView {
    view! { <div class="source"><pre translate="no">{lines(code.trim_end(), language, &[])}</pre></div> }
}

fn lines(text: &str, language: Language, diagnostics: &[Diagnostic]) -> AnyView {
    let mut current = language;
    let lines = text.split('\n').zip(1..).map(|(line, number)| {
        let has_error = diagnostics.iter().any(|diagnostic| diagnostic.line == Some(number));
        let section = Language::of_section(line).filter(|_| language == Language::Lesson);
        current = section.unwrap_or(current);
        let tokens = section.map_or(current, |_| language).tokens(line).into_iter();
        let tokens = tokens.map(|(class, text)| view! { <span class=class>{text.to_owned()}</span> }).collect_view();
        view! { <span class="source-line" class:has-error=has_error>{tokens}</span> }
    });
    lines.collect_view().into_any()
}

/// Puts the caret at the end of a line, counted from 1, and scrolls to it.
pub fn go_to_line(area: &HtmlTextAreaElement, line: usize) {
    let end = area.value().split('\n').take(line).map(|line| line.len() + 1).sum::<usize>().saturating_sub(1);
    select(area, &(end..end));
    // Browsers scroll to the caret when a text area gains the focus.
    let _ = area.blur().and_then(|()| area.focus());
}

/// The selection in bytes. The browser counts UTF-16 code units.
fn selection(area: &HtmlTextAreaElement) -> Range<usize> {
    let text = area.value();
    let [start, end] = [area.selection_start(), area.selection_end()].map(|units| {
        let units = units.ok().flatten().unwrap_or(0) as usize;
        char::decode_utf16(text.encode_utf16().take(units)).flatten().map(char::len_utf8).sum()
    });
    start..end
}

fn select(area: &HtmlTextAreaElement, bytes: &Range<usize>) {
    let text = area.value();
    let units = |at: usize| text.get(..at).unwrap_or(&text).encode_utf16().count() as u32;
    let _ = area.set_selection_range(units(bytes.start), units(bytes.end));
}

/// Returns whether the browser made the edit. `execCommand` is the only way to edit that keeps the undo history.
fn apply(area: &HtmlTextAreaElement, edit: &Edit) -> bool {
    let before = selection(area);
    select(area, &edit.replaces);
    let exec = Reflect::get(&document(), &"execCommand".into()).and_then(JsCast::dyn_into::<Function>);
    let result =
        exec.and_then(|exec| exec.call3(&document(), &"insertText".into(), &false.into(), &(&edit.text).into()));
    let is_done = result.is_ok_and(|done| done.is_truthy());
    select(area, if is_done { &edit.selects } else { &before });
    is_done
}
