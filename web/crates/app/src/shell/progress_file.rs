//! The dialog that saves a learner's work to a file, and loads it.

use gloo_timers::callback::Timeout;
use kafka_lab_model::seam::Part;
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsValue;

use web_platform::dropped::{file_size, read_text, take_chosen};
use web_platform::late::{Late, chunk};
use web_platform::parts::{Store, prove};
use web_platform::progress::Progress;
use web_platform::progress_file::{FILE_BYTES_MAX, ProgressFile, words};
use web_platform::storage::Keep;
use web_widgets::contents::ProgressDialogOpen;
use web_widgets::overlay::modal;
use web_widgets::storage_notice::download_file;

/// A page holds its work in memory and saves it on leaving, so it is closed while the storage changes under it.
#[component]
pub(crate) fn ProgressDialog(is_page_closed: RwSignal<bool>) -> impl IntoView {
    let ProgressDialogOpen(is_open) = expect_context();
    let dialog = move || {
        let body = view! { <Late class="progress-late" part=move || late_panel(is_page_closed)/> };
        modal("progress-file", words::HEADING, is_open, body.into_any())
    };
    view! { {move || is_open.get().then(dialog)} }
}

chunk! { progress_file:
fn late_panel(is_page_closed: RwSignal<bool>) -> AnyView {
    view! { <Panel is_page_closed/> }.into_any()
}
}

#[derive(Clone, Copy)]
struct Transfer {
    keep: Keep,
    progress: Progress,
    is_page_closed: RwSignal<bool>,
    /// The sentences about the last action, or why it was refused.
    outcome: RwSignal<Result<Vec<String>, String>>,
    unproven: RwSignal<Vec<(Part, String)>>,
    /// The work as it was before the last load.
    before: RwSignal<Option<ProgressFile>>,
}

impl Transfer {
    fn say(self, sentence: &str) {
        self.outcome.try_set(Ok(vec![sentence.to_owned()]));
    }

    fn save(self) {
        let file = ProgressFile::of(self.keep);
        if !file.is_empty() {
            download_file(&file);
        }
        self.say(if file.is_empty() { words::NOTHING_TO_SAVE } else { words::SAVED });
    }

    fn load(self, file: &ProgressFile) {
        let before = ProgressFile::of(self.keep);
        let merged = before.merge(file);
        merged.work.store(self.keep);
        before.set_aside_runs(&merged.work, self.keep);
        let is_changed = merged.work != before;
        let summary = if is_changed { words::LOADED } else { words::NOTHING_NEW };
        let kept = (merged.kept > 0).then(|| words::kept(merged.kept));
        self.outcome.try_set(Ok([summary.to_owned()].into_iter().chain(kept).collect()));
        self.unproven.try_set(merged.unproven);
        if is_changed {
            self.before.try_set(Some(before));
        }
    }

    fn undo(self) {
        self.unproven.set(Vec::new());
        if let Some(before) = self.before.write().take() {
            self.with_page_closed(move || before.store(self.keep));
            self.say(words::UNDONE);
        }
    }

    fn with_page_closed(self, change: impl FnOnce() + 'static) {
        self.is_page_closed.set(true);
        let reopen = move || {
            change();
            self.progress.reload();
            self.is_page_closed.set(false);
        };
        Timeout::new(0, reopen).forget();
    }
}

#[component]
fn Panel(is_page_closed: RwSignal<bool>) -> impl IntoView {
    let (keep, progress, outcome) = (Keep::use_context(), Progress::use_context(), RwSignal::new(Ok(Vec::new())));
    let (unproven, before) = Default::default();
    let transfer = Transfer { keep, progress, is_page_closed, outcome, unproven, before };
    let choose = move |event| {
        let Some((name, file)) = take_chosen(&event).pop() else { return };
        spawn_local(async move {
            match read(&name, &file).await {
                Ok(file) => transfer.with_page_closed(move || transfer.load(&file)),
                Err(reason) => _ = outcome.try_set(Err(reason)),
            }
        });
    };
    let undo = move || {
        let press = move |_| {
            transfer.undo();
            web_platform::focus::focus(".progress-file input");
        };
        view! { <button class="button-plain" type="button" on:click=press>{words::UNDO}</button> }
    };
    let proving = move || {
        let parts = Some(unproven.get()).filter(|parts| !parts.is_empty())?;
        Some(view! {
            <p class="note">{words::PROVING}</p>
            <Late class="proving-late" part=move || late_proving(transfer, parts.clone())/>
        })
    };
    view! {
        <p>{words::ABOUT}</p>
        <p class="progress-actions">
            <button class="button primary" type="button" on:click=move |_| transfer.save()>{words::SAVE}</button>
            <label class="button"><input class="unseen" type="file" on:change=choose/>{words::LOAD}</label>
            {move || before.read().is_some().then(undo)}
        </p>
        <p role="status">{move || outcome.get().unwrap_or_default().join(" ")}</p>
        <p role="alert">{move || outcome.get().err()}</p>
        {move || proving()}
    }
}

async fn read(name: &str, file: &JsValue) -> Result<ProgressFile, String> {
    if file_size(file) > FILE_BYTES_MAX {
        return Err(words::TOO_LARGE.to_owned());
    }
    ProgressFile::decode(&read_text(name, file).await?)
}

chunk! { workshop:
fn late_proving(transfer: Transfer, parts: Vec<(Part, String)>) -> AnyView {
    let (store, failures) = (Store::on(transfer.keep), StoredValue::new(Vec::new()));
    prove(parts.clone(), move |index, result| {
        let (part, code) = &parts[index];
        match result {
            Ok(()) => store.update(*part, |saved| saved.passed = Some(code.clone())),
            Err(_) => failures.write_value().push(words::failed(part.scene())),
        }
        if index + 1 == parts.len() {
            let passed = parts.len() - failures.read_value().len();
            let sentences = (passed > 0).then(|| words::passed(passed)).into_iter().chain(failures.get_value());
            if let Ok(said) = &mut *transfer.outcome.write() {
                said.extend(sentences);
            }
            transfer.unproven.set(Vec::new());
            transfer.with_page_closed(|| ());
        }
    })
}
}
