//! A real cluster goes in: pasted, chosen or dropped. It is read and attacked in the page.

use std::sync::Arc;

use kafka_lab::audit::{self, Audit, BYTES_MOST, Cluster, Finding, Source};
use kafka_lab::design::Design;
use kafka_lab::design::units::bytes;
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsValue;

use super::findings::Findings;
use crate::canvas::address::OWN;
use crate::canvas::board::Board;
use crate::canvas::slices::Slices;
use crate::canvas::words;
use crate::course::SceneId;
use crate::events::use_window_event;
use crate::links::href;
use crate::route::Route;
use crate::segments::dropped;
use crate::worker::part;

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Pasting {
    pub board: Board,
    typed: RwSignal<String>,
    /// The files that were chosen last, or why each of them can't be read.
    files: RwSignal<Vec<Result<Source, String>>>,
    pub cluster: RwSignal<Option<Arc<Cluster>>>,
    /// The place of the topic that is on the canvas.
    pub shown: RwSignal<usize>,
    pub progress: RwSignal<(usize, usize)>,
    /// None until the audit has found something or is over.
    pub findings: RwSignal<Option<Vec<Finding>>>,
    /// Promises that no attack could decide.
    pub unjudged: RwSignal<Vec<String>>,
    slices: Slices,
}

impl Pasting {
    pub(super) fn new(board: Board) -> Pasting {
        Pasting {
            board,
            typed: RwSignal::default(),
            files: RwSignal::default(),
            cluster: RwSignal::default(),
            shown: RwSignal::default(),
            progress: RwSignal::default(),
            findings: RwSignal::default(),
            unjudged: RwSignal::default(),
            slices: Slices::new(),
        }
    }

    /// The text and the files together. The topic with the worst finding goes on the canvas.
    fn read(self) {
        let typed = Some(self.typed.get_untracked()).filter(|text| !text.trim().is_empty());
        let typed = typed.map(|text| Source { name: words::PASTED.to_owned(), text });
        let cluster = audit::read(&self.files.get_untracked().into_iter().flatten().chain(typed).collect::<Vec<_>>());
        let mut audit = Audit::new(&cluster);
        self.progress.set(audit.progress());
        self.findings.set(None);
        self.cluster.set(Some(Arc::new(cluster)));
        self.slices.run(move || {
            let has_more = audit.work();
            // The worst are found first, and the last searches take longest.
            if !has_more || audit.progress() != self.progress.get_untracked() {
                self.progress.set(audit.progress());
                self.unjudged.set(audit.unjudged());
                self.list(Some(audit.findings()).filter(|findings| !has_more || !findings.is_empty()));
            }
            has_more
        });
    }

    fn list(self, findings: Option<Vec<Finding>>) {
        let before = self.findings.get_untracked();
        if let (None, Some(first)) = (&before, &findings) {
            self.show(first.first().and_then(|worst| worst.topics.first().copied()).unwrap_or(0));
        }
        if before != findings {
            self.findings.set(findings);
        }
    }

    /// A cluster doesn't say what its records' key is, so that is the brief's first.
    pub(super) fn show(self, topic: usize) {
        let design = self.cluster.get_untracked().and_then(|cluster| Some(cluster.topics.get(topic)?.design.clone()));
        let Some(mut design) = design else { return };
        let workload = &self.board.sizing.get_untracked().workload;
        design.producer.key = workload.keys.first().map(|key| key.name.clone());
        self.shown.set(topic);
        self.board.change(Design::parse(&design.to_string(), workload).unwrap_or(design));
        self.board.attack();
    }

    fn take(self, files: Vec<dropped::Picked>) {
        spawn_local(async move {
            let mut read = Vec::new();
            for (name, file) in files {
                let text = text_of(&file).await.map_err(|why| format!("{name}: {why}"));
                read.push(text.map(|text| Source { name, text }));
            }
            // The reader may have left the page.
            if self.files.try_set(read).is_none() {
                self.read();
            }
        });
    }
}

async fn text_of(file: &JsValue) -> Result<String, String> {
    if part(file, "size").as_f64().is_some_and(|size| size > BYTES_MOST as f64) {
        return Err(words::too_large(&bytes(BYTES_MOST as u64)));
    }
    let content = dropped::content(file).await.ok_or(words::FILE_UNREADABLE)?;
    kafka_lab::text::decode(&content).map(|read| read.text.into_owned()).map_err(|why| why.to_string())
}

#[component]
pub(super) fn Paste(pasting: Pasting) -> impl IntoView {
    use_window_event(leptos::ev::dragover, |event| event.prevent_default());
    use_window_event(leptos::ev::drop, move |event| {
        let files = dropped::picked(&part(&part(&event, "dataTransfer"), "files"));
        if !files.is_empty() {
            event.prevent_default();
            pasting.take(files);
        }
    });
    let choose = move |event: web_sys::Event| {
        let field = event_target::<web_sys::HtmlInputElement>(&event);
        pasting.take(dropped::picked(&part(&field, "files")));
        field.set_value("");
    };
    let file = |file: &Result<Source, String>| {
        let says = file.as_ref().map_or_else(String::clone, |source| source.name.clone());
        view! { <code class:canvas-bad=file.is_err()>{says}</code> }.into_any()
    };
    view! {
        <label class="note" for="cluster-text">{words::PASTE_LABEL}</label>
        <textarea id="cluster-text" rows="5" wrap="off" spellcheck="false" prop:value=move || pasting.typed.get()
            on:input=move |event| pasting.typed.set(event_target_value(&event))></textarea>
        <div class="canvas-row">
            <button class="button primary" type="button" on:click=move |_| pasting.read()>{words::READ}</button>
            <label class="button">
                <input class="unseen" type="file" multiple=true on:change=choose/>
                {words::CHOOSE_FILES}
            </label>
            {move || pasting.files.with(|files| files.iter().map(file).collect_view())}
            <button class="button-plain" type="button" hidden=move || pasting.files.with(Vec::is_empty)
                on:click=move |_| pasting.take(Vec::new())>{words::REMOVE_FILES}</button>
        </div>
        <Findings pasting/>
    }
}

#[component]
pub(super) fn Elsewhere() -> impl IntoView {
    view! {
        <p class="note">{words::PASTE_ELSEWHERE}</p>
        <p><a class="button" href=href(&Route::beat(SceneId::CANVAS, OWN))>{words::TO_OWN}</a></p>
    }
}
