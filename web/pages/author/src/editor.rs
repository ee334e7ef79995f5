//! The editor's shared state: the text, its history, and the result of compiling it.

use std::sync::Arc;

use gloo_timers::callback::Timeout;
use kafka_lab_content::lesson::{Document, Problem, Runs};
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use super::words;
use web_platform::content::authored::AuthoredLesson;
use web_platform::drafts::Drafts;
use web_platform::storage::Keep;
use web_platform::work::{Snapshot, Work};
use web_sandbox::Recorder;
use web_sandbox::words::STARTS;

/// After this pause in typing, the lesson is compiled and the next key starts a new undo step.
const PAUSE_MS: u32 = 500;
const HISTORY_MAX: usize = 200;
/// So many steps in each direction survive a reload.
const SAVED_HISTORY_MAX: usize = 30;

#[derive(Clone, Copy)]
pub(super) struct Editor {
    pub document: RwSignal<Document>,
    /// The text that was compiled last, and its mistake.
    pub checked: RwSignal<Document>,
    pub problem: RwSignal<Option<Problem>>,
    pub warnings: RwSignal<Vec<Problem>>,
    /// The last version of this draft that compiled.
    pub lesson: RwSignal<Option<Arc<AuthoredLesson>>>,
    /// The id of the step or challenge that is open in the forms and the preview.
    pub selected: RwSignal<String>,
    pub shows_source: RwSignal<bool>,
    pub undo: RwSignal<Vec<Document>>,
    pub redo: RwSignal<Vec<Document>>,
    pub drafts: Drafts,
    pub draft_number: RwSignal<usize>,
    pub recorder: Recorder,
    runs: StoredValue<Runs>,
    pending_check: StoredValue<Option<Timeout>, LocalStorage>,
}

pub(super) fn new_id() -> String {
    format!("{:012x}", (js_sys::Math::random() * (1_u64 << 48) as f64) as u64)
}

pub(super) fn blank_lesson() -> Document {
    Document::new(&new_id(), words::UNTITLED, STARTS[0].script)
}

impl Editor {
    pub(super) fn new() -> Self {
        Editor {
            document: RwSignal::default(),
            checked: RwSignal::default(),
            problem: RwSignal::default(),
            warnings: RwSignal::default(),
            lesson: RwSignal::default(),
            selected: RwSignal::default(),
            shows_source: RwSignal::default(),
            undo: RwSignal::default(),
            redo: RwSignal::default(),
            drafts: Drafts(Keep::use_context()),
            draft_number: RwSignal::default(),
            recorder: Recorder::new(),
            runs: StoredValue::default(),
            pending_check: StoredValue::new_local(None),
        }
    }

    /// Switches to this lesson's draft, which is created if there is none.
    pub(super) fn open(self, document: Document) {
        let document = document.upgraded();
        self.draft_number.set(self.drafts.number_for(&document));
        self.load_history();
        self.lesson.set(None);
        self.selected.set(document.steps().first().map(|step| step.prose.id.clone()).unwrap_or_default());
        self.store(document);
        self.check();
    }

    pub(super) fn open_current(self) {
        self.open(self.drafts.current().unwrap_or_else(blank_lesson));
    }

    /// A change by typing. Those in quick succession are compiled and undone together.
    pub(super) fn type_in(self, change: &dyn Fn(&mut Document)) {
        let (old, mut new) = (self.document.get_untracked(), self.document.get_untracked());
        change(&mut new);
        let new = new.upgraded();
        if new == old {
            return;
        }
        let is_new_step = old == *self.checked.read_untracked();
        if is_new_step {
            let mut history = self.undo.write();
            history.push(old);
            if history.len() > HISTORY_MAX {
                history.remove(0);
            }
        }
        self.redo.set(Vec::new());
        if is_new_step {
            self.save_history();
        }
        self.store(new);
        self.pending_check.set_value(Some(Timeout::new(PAUSE_MS, move || self.finish_typing())));
    }

    /// A change that is an undo step of its own.
    pub(super) fn edit(self, change: &dyn Fn(&mut Document)) {
        self.finish_typing();
        self.type_in(change);
        self.finish_typing();
    }

    pub(super) fn finish_typing(self) {
        if self.document.try_get_untracked() != self.checked.try_get_untracked() {
            self.check();
        }
    }

    /// Undoes or redoes a change, depending on the order of the two stacks.
    pub(super) fn restore(self, from: RwSignal<Vec<Document>>, to: RwSignal<Vec<Document>>) {
        let Some(document) = from.write().pop() else { return };
        to.write().push(self.document.get_untracked());
        self.save_history();
        self.store(document);
        self.check();
    }

    fn history_work(self) -> Work {
        Work::new(self.drafts.0, &format!("lesson-draft.{}", self.draft_number.get_untracked())).history()
    }

    /// The versions to undo and then those to redo, with the number of the former.
    fn save_history(self) {
        let latest = |stack: RwSignal<Vec<Document>>| {
            let stack = stack.read_untracked();
            stack[stack.len().saturating_sub(SAVED_HISTORY_MAX)..].to_vec()
        };
        let (undo, redo) = (latest(self.undo), latest(self.redo));
        let numbers = vec![undo.len()];
        let versions = undo.into_iter().chain(redo).map(|document| (0, document.0)).collect();
        self.history_work().save(&Snapshot { numbers, versions });
    }

    fn load_history(self) {
        let Snapshot { numbers, versions } = self.history_work().load().unwrap_or_default();
        let mut undo: Vec<_> = versions.into_iter().map(|(_, text)| Document(text)).collect();
        self.redo.set(undo.split_off(numbers.first().map_or(0, |count| undo.len().min(*count))));
        self.undo.set(undo);
    }

    /// Takes over another tab's changes to this draft, so that the next keystroke here doesn't overwrite them.
    /// If that would discard unmarked actions, this tab continues in a copy instead.
    pub(super) fn follow_storage(self, notice: RwSignal<String>) {
        let (own, draft) = (self.document.get_untracked(), self.draft_number.get_untracked());
        let Some(stored) = self.drafts.get(draft).filter(|stored| *stored != own) else { return };
        let has_actions = self.recorder.continues(own.script()) && untrack(|| self.recorder.extent()).0 > 0;
        if has_actions && stored.script() != own.script() {
            let copy = self.drafts.number_for(&own);
            self.draft_number.set(copy);
            self.recorder.move_to(copy, own.script());
            self.store(own);
            notice.set(words::FORKED.to_owned());
        } else {
            self.document.set(stored);
            self.pending_check.set_value(Some(Timeout::new(PAUSE_MS, move || self.finish_typing())));
        }
    }

    pub(super) fn play(self, script: &str) -> Result<Arc<Run>, String> {
        self.runs.write_value().play(script)
    }

    fn store(self, document: Document) {
        self.drafts.save(self.draft_number.get_untracked(), &document);
        self.document.set(document);
    }

    fn check(self) {
        let document = self.document.get_untracked();
        let result = document.compile(&mut self.runs.write_value());
        self.problem.set(result.as_ref().err().cloned());
        self.warnings.set(result.as_ref().map(|scene| document.warnings(scene)).unwrap_or_default());
        match result {
            Ok(scene) => self.lesson.set(Some(Arc::new(scene.into()))),
            Err(_) if document.is_editable() && document.steps().is_empty() => self.lesson.set(None),
            Err(_) => {}
        }
        let draft = self.draft_number.get_untracked();
        let is_loaded = self.recorder.draft() == draft && self.recorder.continues(document.script());
        if !is_loaded && self.play(document.script()).is_ok() {
            self.recorder.load(draft, document.script());
        }
        self.checked.set(document);
    }
}
