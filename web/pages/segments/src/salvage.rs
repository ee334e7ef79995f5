//! The records that can be read after a damage, as a file to save.

use kafka_lab_analysis::words::count;
use leptos::prelude::*;

use super::reading::Reading;
use super::running::Running;
use super::words;
use crate::message::{Job, Made};

/// `side`: of which folder.
#[component]
pub(super) fn Salvage(reading: Reading, side: u8) -> impl IntoView {
    let running = Running::new(reading.notice);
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
            {running.button(words::SALVAGE, move || reading.begin_job(running, side.into(), Job::Salvage))}
            <span class="segments-open" role="status">{move || file()}</span>
        </p>
        {running.progress()}
    }
}
