//! The bytes of the chosen batch, with the names of their fields.

use std::sync::Arc;

use kafka_lab_analysis::words::{count, counted};
use kafka_lab_inspect::inspect::BatchBytes;
use leptos::prelude::*;

use super::reading::Reading;
use super::words;
use web_widgets::drawer::Inspector;

#[component]
pub(super) fn Bytes(reading: Reading) -> impl IntoView {
    let shown = move || reading.bytes.get().map(|shown| view! { <OfBatch shown/> });
    view! { <section class="data">{move || shown()}</section> }
}

#[component]
fn OfBatch(shown: Arc<BatchBytes>) -> impl IntoView {
    let size = format!("{} {}", counted(shown.size_bytes), words::BYTES);
    let title = format!("{} {} \u{b7} {size}", words::BATCH_AT, counted(shown.place.position));
    let cut = (shown.size_bytes > shown.bytes.len() as u64)
        .then(|| format!("{} {} {}", words::FIRST, counted(shown.bytes.len() as u64), words::SHOWN));
    let left_out =
        (shown.left_out > 0).then(|| format!("{} {}", count(shown.left_out, "more record"), words::LEFT_OUT));
    let problem = shown.problem.as_ref().map(|problem| format!("{}{problem}.", words::PROBLEM));
    let notes: Vec<String> = [cut, left_out, problem].into_iter().flatten().collect();
    view! {
        <div>
            <h2>{title}</h2>
            {(!notes.is_empty()).then(|| view! { <p class="note">{notes.join(" ")}</p> })}
            <Inspector bytes=shown.bytes.clone() fields=shown.rows.clone()/>
        </div>
    }
}
