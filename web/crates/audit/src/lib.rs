//! The audit: pasted text, and chosen or dropped files. A worker reads and judges them.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

mod findings;
#[path = "../../../worker/src/message/audit.rs"]
mod message;
mod rehearsal;
#[path = "../../../content/audit.rs"]
pub mod words;

use std::sync::Arc;

use js_sys::Array;
use kafka_lab_audit::{Options, Proof};
use kafka_lab_design::design::{Design, IsrSnapshot, Key, Workload};
use kafka_lab_sim::client::NodeIds;
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use self::findings::Findings;
use self::message::{AuditReply, AuditRequest, AuditResult};
use web_platform::dropped::{self, Picked};
use web_platform::events::use_window_event;
use web_platform::focus::focus_soon;
use web_platform::work::in_memory;
use web_platform::worker::{LazyWorker, Trade, part};
use web_widgets::attack_replay::AttackReplay;

/// A longer paste is attached like a file, because laying it out in the text area would block the page.
const MAX_TYPED_LENGTH: u32 = 100_000;

#[derive(Clone)]
enum Status {
    /// With the reason why there is no result, if there is one.
    Idle(String),
    Reading,
    Proving {
        done: usize,
        total: usize,
    },
    Done(Arc<AuditResult>),
}

impl Default for Status {
    fn default() -> Self {
        Status::Idle(String::new())
    }
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
struct Pasting {
    audit: Audit,
    worker: LazyWorker,
    watched: RwSignal<Option<Watched>>,
}

/// A finding's run.
#[derive(Clone)]
struct Watched {
    index: usize,
    proof: Proof,
    cause: String,
    node_ids: Option<NodeIds>,
}

/// The input and its result. They may contain secrets, so they survive navigation but are never stored.
#[derive(Clone, Copy, Default)]
struct Audit {
    status: RwSignal<Status>,
    /// The index of the topic that is chosen for the canvas.
    shown: RwSignal<usize>,
    /// Whether the canvas has yet to take that topic.
    is_pending: RwSignal<bool>,
    typed: RwSignal<String>,
    /// The values of the fields in [`words::OVERRIDES`].
    overrides: [RwSignal<String>; 5],
    file_names: RwSignal<Vec<String>>,
    files: StoredValue<Vec<Picked>, LocalStorage>,
}

impl Audit {
    /// The chosen topic. A cluster doesn't say what its records' key is, so that is the workload's first.
    fn topic(self, workload: &Workload) -> Option<(Design, Option<IsrSnapshot>)> {
        let Status::Done(result) = self.status.get_untracked() else { return None };
        let topic = result.topics.get(self.shown.get_untracked())?;
        let key = workload.keys.first().map_or("none", |key| &key.name);
        let design = Design::parse(&format!("{}\n[producer]\nkey={key}", topic.design), workload).ok()?;
        Some((design, topic.isr.clone()))
    }
}

/// The topic that the reader has chosen for the canvas, once for each choice. Reactive.
pub fn take_chosen_topic(workload: &Workload) -> Option<(Design, Option<IsrSnapshot>)> {
    let audit: Audit = in_memory();
    audit.is_pending.get().then(|| audit.is_pending.set(false))?;
    audit.topic(workload)
}

impl Pasting {
    fn stop(self, reason: &str) {
        self.worker.stop();
        self.audit.status.set(Status::Idle(reason.to_owned()));
    }

    fn start(self) {
        self.start_worker().unwrap_or_else(|reason| self.stop(reason));
    }

    fn start_worker(self) -> Result<(), &'static str> {
        let typed = Some(self.audit.typed.get_untracked()).filter(|text| !text.trim().is_empty());
        let mut files = self.audit.files.get_value();
        files.extend(typed.map(|text| (words::PASTED.to_owned(), JsValue::from(text))));
        files.first().ok_or(words::NO_INPUT)?;
        let [version, provider, client, client_version, exclude] =
            self.audit.overrides.map(|field| field.get_untracked());
        let parse =
            |text: &str| (!text.trim().is_empty()).then(|| text.parse().or(Err(words::BAD_VERSION))).transpose();
        let mut options = Options::default();
        (options.kafka_version, options.client_version) = (parse(&version)?, parse(&client_version)?);
        (options.provider, options.client) = (provider.parse().ok(), client.parse().ok());
        options.exclude = exclude.split([',', ' ']).filter(|it| !it.is_empty()).map(str::to_owned).collect();
        let request = AuditRequest { names: files.iter().map(|(name, _)| name.clone()).collect(), options };
        let handles: Array = files.iter().map(|(_, file)| file).collect();
        self.worker.stop();
        self.audit.status.set(Status::Reading);
        self.worker.ask(Trade::Audit, &request, &handles, move |reply| self.receive(reply.ok()));
        Ok(())
    }

    fn receive(self, reply: Option<AuditReply>) {
        match reply {
            Some(AuditReply::Progress { done, total }) => self.audit.status.set(Status::Proving { done, total }),
            Some(AuditReply::Done(result)) => {
                let worst = result.report.findings.iter().find_map(|risk| result.topic_of(risk));
                self.audit.status.set(Status::Done(result.into()));
                self.show(worst.unwrap_or(0));
            }
            None => self.audit.status.set(Status::Idle(words::AUDIT_FAILED.to_owned())),
        }
    }

    fn show(self, topic: usize) {
        self.audit.shown.set(topic);
        self.audit.is_pending.set(true);
    }

    fn close_run(self) {
        if let Some(Watched { index, .. }) = self.watched.get_untracked() {
            self.watched.set(None);
            focus_soon(format!("#watch-finding-{index}"));
        }
    }

    /// The run is about the chosen topic, if a script can have its name.
    fn replay(self, Watched { proof, cause, node_ids, .. }: Watched) -> Option<AnyView> {
        let key = Key { name: "key".to_owned(), values: None, hot: Vec::new(), contains: Vec::new() };
        let topic = self.audit.topic(&Workload { keys: vec![key], ..Workload::default() });
        let script = topic.and_then(|(design, _)| proof.script_on(&design.topic.name)).unwrap_or(proof.script);
        let (title, steps, on_close) = (proof.promise, proof.steps, Callback::new(move |()| self.close_run()));
        let Status::Done(result) = self.audit.status.get_untracked() else { return None };
        let cluster = result.rehearsal.as_ref().map(rehearsal::route);
        Some(view! { <AttackReplay title script steps cause node_ids cluster back=words::BACK on_close/> }.into_any())
    }

    /// Files of the same name are all kept, because every broker has a `server.properties`.
    fn add_files(self, added: Vec<Picked>) {
        let mut files = self.audit.files.get_value();
        files.extend(added);
        self.set_files(files);
    }

    fn set_files(self, files: Vec<Picked>) {
        self.audit.file_names.set(files.iter().map(|(name, _)| name.clone()).collect());
        self.audit.files.set_value(files);
        self.start();
    }

    fn attach_long_paste(self, event: &web_sys::Event) {
        let clipboard = part(event, "clipboardData");
        let text = js_sys::Function::from(part(&clipboard, "getData")).call1(&clipboard, &"text".into());
        let text = text.ok().map(js_sys::JsString::from).filter(|text| text.length() > MAX_TYPED_LENGTH);
        if let Some(text) = text {
            event.prevent_default();
            self.add_files(vec![(
                format!("{} {}", words::PASTED, self.audit.files.with_value(Vec::len) + 1),
                text.into(),
            )]);
        }
    }
}

#[component]
pub fn AuditForm() -> impl IntoView {
    let pasting = Pasting { audit: in_memory(), worker: LazyWorker::default(), watched: RwSignal::new(None) };
    use_window_event(leptos::ev::keydown, move |event| _ = (event.key() == "Escape").then(|| pasting.close_run()));
    view! {
        <div class="canvas-panel audit" hidden=move || pasting.watched.read().is_some()><Paste pasting/></div>
        {move || pasting.watched.get().and_then(|watched| pasting.replay(watched))}
    }
}

#[component]
fn Paste(pasting: Pasting) -> impl IntoView {
    use_window_event(leptos::ev::dragover, |event| event.prevent_default());
    use_window_event(leptos::ev::drop, move |event| {
        let files = dropped::picked(&part(&part(&event, "dataTransfer"), "files"));
        if !files.is_empty() {
            event.prevent_default();
            pasting.add_files(files);
        }
    });
    let choose = move |event| pasting.add_files(dropped::take_chosen(&event));
    // A verdict must not outlive the input that it was about.
    let edit = move |event: web_sys::Event| {
        pasting.audit.typed.set(event_target_value(&event));
        pasting.stop("");
    };
    let cancel = move |_| {
        pasting.stop(words::CANCELLED);
        focus_soon("#audit-start");
    };
    let try_example = move |_| {
        pasting.audit.typed.set(words::AUDIT_EXAMPLE.to_owned());
        pasting.start();
        focus_soon("#audit-start");
    };
    let is_running = move || matches!(*pasting.audit.status.read(), Status::Reading | Status::Proving { .. });
    // Leaving the page stopped the worker.
    if untrack(is_running) {
        pasting.start();
    }
    let has_files = move || !pasting.audit.file_names.with(Vec::is_empty);
    view! {
        <label class="note" for="cluster-text">{words::PASTE_LABEL}</label>
        // With autocomplete, the browser itself would save the text in its session history.
        <textarea id="cluster-text" rows="5" wrap="off" spellcheck="false" autocomplete="off"
            prop:value=move || pasting.audit.typed.get() on:input=edit
            on:paste=move |event| pasting.attach_long_paste(&event)></textarea>
        <div class="canvas-row">
            <button class="button primary" id="audit-start" type="button" on:click=move |_| pasting.start()>
                {words::READ}
            </button>
            <label class="button">
                <input class="unseen" type="file" multiple=true on:change=choose/>
                {words::CHOOSE_FILES}
            </label>
            <button class="button" type="button" hidden=move || !is_running() on:click=cancel>{words::CANCEL}</button>
            <button class="button-plain" type="button" on:click=try_example
                hidden=move || has_files() || !pasting.audit.typed.read().is_empty()>{words::TRY_EXAMPLE}</button>
            <code translate="no" hidden=move || !has_files()>{move || pasting.audit.file_names.get().join(", ")}</code>
            <button class="button-plain" type="button" hidden=move || !has_files()
                on:click=move |_| pasting.set_files(Vec::new())>{words::REMOVE_FILES}</button>
        </div>
        {overrides(pasting)}
        <Findings pasting/>
    }
}

fn overrides(pasting: Pasting) -> AnyView {
    let fields = words::OVERRIDES.into_iter().zip(pasting.audit.overrides).map(|((label, choices), value)| {
        let change = move |event: web_sys::Event| {
            value.set(event_target_value(&event));
            pasting.start();
        };
        let options = choices.iter().map(|&(id, name)| {
            view! { <option value=id selected=value.get_untracked() == id>{name}</option> }
        });
        let field = if choices.is_empty() {
            view! { <input type="text" size="14" value=value.get_untracked() on:change=change/> }.into_any()
        } else {
            view! { <select on:change=change>{options.collect_view()}</select> }.into_any()
        };
        view! { <label>{label}{field}</label> }
    });
    view! {
        <details class="audit-details">
            <summary>{words::OVERRIDE}</summary>
            <div class="canvas-row audit-overrides">{fields.collect_view()}</div>
        </details>
    }
    .into_any()
}
