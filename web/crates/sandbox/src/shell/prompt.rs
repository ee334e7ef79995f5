//! The line that is being typed, with its history and completion.

use kafka_lab_shell::player::complete;
use kafka_lab_shell::{Input, Status};
use leptos::prelude::*;
use web_sys::{HtmlTextAreaElement, KeyboardEvent};

use super::{INPUT, words};
use crate::state::Sandbox;
use web_platform::dom::find;
use web_platform::focus::focus;
use web_widgets::terminal::in_common;

#[derive(Clone, Copy)]
pub(super) struct Editor {
    sandbox: Sandbox,
    text: RwSignal<String>,
    /// Each with its description.
    candidates: RwSignal<Vec<(String, String)>>,
    /// How far back in the history the text is from, and the text that it replaced.
    recalled: StoredValue<Option<(usize, String)>>,
}

#[component]
pub(super) fn Prompt(editor: Editor, status: Memo<Status>) -> impl IntoView {
    let candidate = move |(word, help): (String, String)| {
        let label = word.clone();
        view! {
            <button class="shell-choice" type="button" on:click=move |_| editor.replace_word(&word, true)>
                <b>{label}</b>" "{help}
            </button>
        }
    };
    view! {
        <label class="shell-prompt">
            <span aria-hidden="true">{move || status.get().prompt()}</span>
            <span class="shell-field" data-text=move || editor.text.get()>
                <textarea class="terminal-line" rows="1" aria-label=words::INPUT aria-describedby="shell-hint"
                    autocapitalize="off" autocomplete="off" spellcheck="false" enterkeyhint="send"
                    prop:value=move || editor.text.get() on:keydown=move |event| editor.on_key(&event)
                    on:input=move |event| editor.set(&event_target_value(&event))></textarea>
            </span>
        </label>
        <div class="shell-candidates" aria-live="polite">
            {move || editor.candidates.get().into_iter().map(candidate).collect_view()}
        </div>
    }
}

/// The keys that a phone's keyboard lacks.
#[component]
pub(super) fn Keys(editor: Editor) -> impl IntoView {
    let key = move |label: &'static str, press: fn(Editor)| {
        view! { <button class="button" type="button" on:click=move |_| press(editor)>{label}</button> }
    };
    view! {
        <div class="shell-keys">
            {key(words::COMPLETE, |editor| _ = editor.complete())}
            {key(words::PREVIOUS, |editor| editor.recall(1))}
            {key(words::INTERRUPT, Editor::interrupt)}
        </div>
    }
}

impl Editor {
    pub(super) fn new(sandbox: Sandbox) -> Self {
        Editor { sandbox, text: RwSignal::default(), candidates: RwSignal::default(), recalled: StoredValue::default() }
    }

    pub(super) fn set(self, text: &str) {
        self.text.set(text.to_owned());
        self.candidates.set(Vec::new());
        self.recalled.set_value(None);
        focus(INPUT);
    }

    fn on_key(self, event: &KeyboardEvent) {
        event.stop_propagation();
        let (field, text) = (event_target::<HtmlTextAreaElement>(event), self.text.get_untracked());
        let caret = field.selection_start().ok().flatten();
        let is_at_end = caret == Some(field.text_length());
        // Within a block that is being edited, the arrows move the caret.
        let can_recall = !text.contains('\n') || is_at_end && self.recalled.read_value().is_some();
        match (event.key().as_str(), event.ctrl_key()) {
            _ if event.is_composing() || event.shift_key() || event.alt_key() || event.meta_key() => return,
            ("Enter", _) => self.enter(&text),
            // With nothing left to complete, Tab moves the focus.
            ("Tab", false) if is_at_end && !text.is_empty() && self.complete() => {}
            ("ArrowUp", false) if can_recall => self.recall(1),
            ("ArrowDown", false) if can_recall => self.recall(-1),
            ("Escape", _) => self.candidates.set(Vec::new()),
            ("c", true) if caret == field.selection_end().ok().flatten() => self.interrupt(),
            ("d", true) if text.is_empty() => self.sandbox.signal(Input::EndOfInput),
            _ => return,
        }
        event.prevent_default();
    }

    fn enter(self, text: &str) {
        if self.sandbox.submit(text.strip_suffix('\n').unwrap_or(text)) {
            self.set("");
            // The screen is laid out from the bottom.
            find(".shell-screen").inspect(|screen| screen.set_scroll_top(0));
        }
    }

    fn interrupt(self) {
        self.set("");
        self.sandbox.signal(Input::Interrupt);
    }

    fn recall(self, steps: isize) {
        let session = self.sandbox.session.read_untracked();
        let history = session.player().map(|player| player.journal().history()).unwrap_or_default();
        let (back, draft) = self.recalled.get_value().unwrap_or_else(|| (0, self.text.get_untracked()));
        let back = back.saturating_add_signed(steps).min(history.len());
        self.set(back.checked_sub(1).map_or(&draft, |index| history[index]));
        self.recalled.set_value(Some((back, draft)));
    }

    /// Adds what the candidates have in common, and lists them if there are several. Returns whether it did either.
    fn complete(self) -> bool {
        let (session, text) = (self.sandbox.session.read_untracked(), self.text.get_untracked().replace("\\\n", " "));
        let candidates = complete(session.player(), session.live(), text.rsplit('\n').next().unwrap_or_default());
        let common = candidates.iter().map(|(word, _)| word.as_str()).reduce(in_common);
        let Some(common) = common.filter(|_| self.candidates.read_untracked().is_empty()) else { return false };
        self.replace_word(common, candidates.len() == 1);
        if candidates.len() > 1 {
            self.candidates.set(candidates);
        }
        true
    }

    fn replace_word(self, word: &str, is_whole: bool) {
        let text = self.text.get_untracked();
        let before = text.trim_end_matches(|letter: char| !letter.is_whitespace() && !"|;&".contains(letter));
        self.set(&[before, word, if is_whole && !word.ends_with(['=', '-']) { " " } else { "" }].concat());
    }
}
