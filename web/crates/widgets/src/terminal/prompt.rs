//! The line that is being typed in a terminal, with its history and completion.

use leptos::html::Textarea;
use leptos::prelude::*;
use web_sys::{HtmlTextAreaElement, KeyboardEvent};

use web_platform::words::terminal as words;

/// What a prompt is the input of.
pub trait Interpreter: Send + Sync + 'static {
    /// Returns whether the prompt can be emptied.
    fn submit(&self, text: &str) -> bool;
    /// Latest first.
    fn history(&self) -> Vec<String>;
    /// The words that can end this line, each with its description.
    fn candidates(&self, line: &str) -> Vec<(String, String)>;
    /// Sees a key before the prompt does. Returns whether it has used it.
    fn on_key(&self, editor: Editor, event: &KeyboardEvent) -> bool;
}

#[derive(Clone, Copy)]
pub struct Editor {
    interpreter: StoredValue<Box<dyn Interpreter>>,
    field: NodeRef<Textarea>,
    text: RwSignal<String>,
    candidates: RwSignal<Vec<(String, String)>>,
    /// How far back in the history the text is from, and the text that it replaced.
    recalled: StoredValue<Option<(usize, String)>>,
}

/// `hint` is the id of the element that describes it.
#[component]
pub fn Prompt(
    editor: Editor,
    sign: Signal<&'static str>,
    hint: &'static str,
    #[prop(optional)] placeholder: Option<&'static str>,
) -> impl IntoView {
    let candidate = move |(word, help): (String, String)| {
        let label = word.clone();
        view! {
            <button class="shell-choice" type="button" on:click=move |_| editor.replace_word(&word, true)>
                <b translate="no">{label}</b>" "{help}
            </button>
        }
    };
    view! {
        <label class="shell-prompt" translate="no">
            <span aria-hidden="true">{move || sign.get()}</span>
            <span class="shell-field" data-text=move || editor.text.get()>
                <textarea class="terminal-line" rows="1" aria-label=words::LABEL aria-describedby=hint
                    autocapitalize="off" autocomplete="off" spellcheck="false" enterkeyhint="send"
                    placeholder=placeholder node_ref=editor.field
                    prop:value=move || editor.text.get() on:keydown=move |event| editor.on_key(&event)
                    on:input=move |event| editor.set(&event_target_value(&event))></textarea>
            </span>
        </label>
        <div class="shell-candidates" aria-live="polite">
            {move || editor.candidates.get().into_iter().map(candidate).collect_view()}
        </div>
    }
}

impl Editor {
    pub fn new(interpreter: impl Interpreter) -> Self {
        let interpreter = StoredValue::new(Box::new(interpreter) as Box<dyn Interpreter>);
        let (field, text, candidates, recalled) = Default::default();
        Editor { interpreter, field, text, candidates, recalled }
    }

    pub fn set(self, text: &str) {
        self.text.set(text.to_owned());
        self.candidates.set(Vec::new());
        self.recalled.set_value(None);
        self.field.get_untracked().inspect(|field| _ = field.focus());
    }

    fn on_key(self, event: &KeyboardEvent) {
        event.stop_propagation();
        let (field, text) = (event_target::<HtmlTextAreaElement>(event), self.text.get_untracked());
        let is_at_end = field.selection_start().ok().flatten() == Some(field.text_length());
        // Within a block that is being edited, the arrows move the caret.
        let can_recall = !text.contains('\n') || is_at_end && self.recalled.read_value().is_some();
        match (event.key().as_str(), event.ctrl_key()) {
            _ if event.is_composing() || event.shift_key() || event.alt_key() || event.meta_key() => return,
            _ if self.interpreter.read_value().on_key(self, event) => {}
            ("Enter", _) => self.enter(&text),
            // With nothing left to complete, Tab moves the focus.
            ("Tab", false) if is_at_end && !text.is_empty() && self.complete() => {}
            ("ArrowUp", false) if can_recall => self.recall(1),
            ("ArrowDown", false) if can_recall => self.recall(-1),
            ("Escape", _) => self.candidates.set(Vec::new()),
            _ => return,
        }
        event.prevent_default();
    }

    fn enter(self, text: &str) {
        if self.interpreter.read_value().submit(text.strip_suffix('\n').unwrap_or(text)) {
            self.set("");
        }
    }

    /// Moves this many lines back in the history.
    pub fn recall(self, steps: isize) {
        let history = self.interpreter.read_value().history();
        let (back, draft) = self.recalled.get_value().unwrap_or_else(|| (0, self.text.get_untracked()));
        let back = back.saturating_add_signed(steps).min(history.len());
        self.set(back.checked_sub(1).map_or(&draft, |index| &history[index]));
        self.recalled.set_value(Some((back, draft)));
    }

    /// Adds what the candidates have in common, and lists them if there are several. Returns whether it did either.
    pub fn complete(self) -> bool {
        let text = self.text.get_untracked().replace("\\\n", " ");
        let candidates = self.interpreter.read_value().candidates(text.rsplit('\n').next().unwrap_or_default());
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

/// The beginning that two words share.
fn in_common<'a>(one: &'a str, other: &str) -> &'a str {
    let same = one.char_indices().zip(other.chars()).take_while(|((_, a), b)| a == b);
    let end = same.last().map_or(0, |((at, letter), _)| at + letter.len_utf8());
    &one[..end]
}
