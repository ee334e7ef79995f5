//! How far a compacted log is clean, and what one more cleaning would make of it: it is done on a copy, and both are
//! shown beside each other.

use js_sys::Array;
use kafka_lab_analysis::words::sentence_case;
use kafka_lab_inspect::inspect::{Compaction, FileGiven, FolderGiven, is_partition};
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use super::reading::Reading;
use super::running::Running;
use super::sources::Sources;
use super::words;
use crate::message::{Job, Made};

/// `title` names the folder, where there are two. Of a partition's folder alone nobody knows whether its topic is
/// compacted: then there is just the button.
#[component]
pub(super) fn Cleaning(reading: Reading, title: String, compaction: Option<Compaction>) -> impl IntoView {
    let can_clean = reading.file.with_untracked(|opened| match opened.as_ref().map(|opened| &opened.folders[..]) {
        Some([folder]) => is_partition(&folder.name),
        _ => false,
    });
    let lines = compaction.as_ref().map(Compaction::lines).unwrap_or_default().into_iter();
    let lines = lines.map(|line| view! { <li>{sentence_case(line)}</li> }).collect_view();
    (can_clean || compaction.is_some()).then(|| {
        view! {
            <section>
                <h2>{title}</h2>
                <ul class="segments-lines">{lines}</ul>
                {can_clean.then(|| view! { <CleanCopy reading/> })}
            </section>
        }
    })
}

/// A button that cleans a copy, and where the settings are typed.
#[component]
fn CleanCopy(reading: Reading) -> impl IntoView {
    let running = Running::new(reading.notice);
    let settings = RwSignal::new(String::new());
    let begin = move || {
        reading.notice.set(None);
        reading.begin_job(running, 0, |folder| Job::Clean(folder, settings.get_untracked()));
    };
    Effect::new(move |_| {
        let Some(told) = running.told.get() else { return };
        match &told.made {
            Made::Refused(why) => reading.notice.set(Some(why.clone())),
            Made::Cleaned { told, files } => {
                if let Ok(cleaned) = running.worker.files.get_value().dyn_into() {
                    untrack(|| reading.compare_cleaned(files, &cleaned, told));
                }
            }
            _ => {}
        }
    });
    view! {
        <p class="segments-open">
            {running.button(words::CLEAN, begin)}
            <input class="field" type="text" aria-label=words::CLEAN_SETTINGS placeholder=words::CLEAN_SETTINGS_AS
                on:input=move |event| settings.set(event_target_value(&event))/>
            <span class="note">{words::CLEAN_NOTE}</span>
        </p>
        {running.progress()}
    }
}

impl Reading {
    /// Opens a folder beside what a cleaning has made of it.
    fn compare_cleaned(self, names: &[(String, u64)], cleaned: &Array, told: &[String]) {
        let opened = self.file.with_untracked(|opened| opened.as_ref()?.folders.first().cloned());
        let (Some(before), Some(Sources::Browser(all))) = (opened, self.sources.get_value()) else { return };
        let both = Array::new();
        let folder = |folder: &str, files: Vec<(FileGiven, wasm_bindgen::JsValue)>| {
            let name = before.name.rsplit('/').next().unwrap_or_default();
            let given = files.into_iter().map(|(file, source)| FileGiven { handle: both.push(&source) - 1, ..file });
            FolderGiven { name: format!("{folder}/{name}"), files: given.collect() }
        };
        let of = |file: &FileGiven| (file.clone(), all.get(file.handle));
        let old = folder(words::BEFORE, before.files.iter().map(of).collect());
        let new = (0..).zip(names).map(|(at, (name, size_bytes))| {
            (FileGiven { handle: 0, name: name.clone(), size_bytes: *size_bytes }, cleaned.get(at))
        });
        let new = folder(words::AFTER, new.collect());
        self.take_cleaned(vec![old, new], Sources::Browser(both), told.join("\n"));
    }
}
