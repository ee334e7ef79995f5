//! The records that can be read after a damage, as a file to save.

use kafka_lab::words::count;
use leptos::prelude::*;

use super::far::Far;
use super::reading::Reading;
use super::running::Running;
use super::words;
use crate::platform::worker::{Job, Made};

/// `side`: of which folder.
#[component]
pub(super) fn Salvage(reading: Reading, side: u8) -> impl IntoView {
    let running = Running::new(reading.notice);
    let save = move |_| {
        let folder = reading.file.with_untracked(|opened| opened.as_ref()?.folders.get(usize::from(side)).cloned());
        let Some(folder) = folder.filter(|_| !running.is_running.get_untracked()) else { return };
        let files = reading.sources.with_value(|sources| sources.as_ref().map(|s| s.of(std::slice::from_ref(&folder))));
        running.begin(&Job::Salvage(folder), &files.unwrap_or_default());
    };
    let name = reading.file.with_untracked(|opened| opened.as_ref().map(|opened| opened.name(side.into())));
    let name = format!("{}.jsonl", name.unwrap_or_default().rsplit('/').next().unwrap_or_default());
    let file = move || {
        let told = running.told.get()?;
        let Made::Salvage { records, address: Some(address) } = &told.made else { return None };
        let records = format!("{}, {}", count(*records, "record"), words::SALVAGED);
        let (address, name, shown) = (address.clone(), name.clone(), name.clone());
        Some(view! { <a class="button primary" href=address download=name>{shown}</a> <span>{records}</span> })
    };
    view! {
        <p class="segments-open">
            <button class="button" type="button" aria-disabled=move || running.is_running.get().to_string()
                on:click=save>
                {words::SALVAGE}
            </button>
            <span class="segments-open" role="status">{move || file()}</span>
        </p>
        <Show when=move || running.is_running.get()>
            <Far read=move || running.read() cancel=move || running.cancel()/>
        </Show>
    }
}
