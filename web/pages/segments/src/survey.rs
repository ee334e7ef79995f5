//! A broker's data folder: whose it is, what is wrong with it, and its partitions in a table, the worst first.

use kafka_lab_analysis::words::{count, counted, sentence_case};
use kafka_lab_inspect::inspect::{DataFolder, PartitionTold, Told};
use leptos::prelude::*;
use web_sys::Element;

use super::overview::range;
use super::reading::Reading;
use super::saving::written;
use super::table::{Wide, cells, place_button};
use super::words;
use crate::message::Made;
use web_drawing::sentence::with_code;
use web_platform::dom::find;

/// Rows that are shown. Whoever looks for another one types a part of its name.
const ROWS_MAX: usize = 500;

/// Reads something off the data folder, as far as it is known.
fn with_folder<T: Default>(reading: Reading, read: impl FnOnce(&DataFolder) -> T) -> T {
    reading.survey.told.with(|told| match told.as_ref().map(|told| &told.made) {
        Some(Made::Survey(folder)) => read(folder),
        _ => T::default(),
    })
}

#[component]
pub(super) fn Survey(reading: Reading) -> impl IntoView {
    let survey = reading.survey;
    let is_running = move || survey.is_running.get();
    let of_folder = move |read: fn(&DataFolder) -> String| move || with_folder(reading, read);
    let verdict = move || if is_running() { String::new() } else { of_folder(judged)() };
    let findings = move || with_folder(reading, |folder| folder.findings.clone()).into_iter().map(finding);
    view! {
        <section aria-label=words::DATA_FOLDER>
            <h2 class="data">{of_folder(|folder| folder.name.clone())}</h2>
            <p class="note data">{of_folder(DataFolder::about)}</p>
            <p class="note">{of_folder(|folder| sentence_case(format!("{}.", folder.stop())))}</p>
            {survey.progress()}
            <p role="status">{verdict}</p>
            <ul class="segments-findings">{move || findings().collect_view()}</ul>
            <Partitions reading/>
            <Save reading/>
        </section>
    }
}

fn judged(folder: &DataFolder) -> String {
    sentence_case(format!("{}.", folder.verdict()))
}

/// About a file or a folder beside the partitions.
fn finding(told: Told) -> impl IntoView {
    let Told { is_wrong, what, then, file, .. } = told;
    let words = format!("{what} {then}");
    view! { <li class:wrong=is_wrong><p>{with_code(&words)}</p><span class="note data">{file}</span></li> }
}

#[component]
fn Partitions(reading: Reading) -> impl IntoView {
    let typed = RwSignal::new(String::new());
    let fits = move |told: &&PartitionTold| told.name.contains(typed.read().trim());
    let matches = Memo::new(move |_| with_folder(reading, |folder| folder.partitions.iter().filter(fits).count()));
    let first_rows = move |folder: &DataFolder| folder.partitions.iter().filter(fits).take(ROWS_MAX).cloned().collect();
    let rows = move || with_folder::<Vec<_>>(reading, first_rows);
    let more = move || {
        let more = matches.get().saturating_sub(ROWS_MAX) as u64;
        let said = format!("{} {}", count(more, "more partition"), words::MORE_PARTITIONS);
        (more > 0).then(|| view! { <p class="note">{said}</p> })
    };
    view! {
        <p class="segments-go">
            <label class="segments-label">
                <span>{words::FILTER_PARTITIONS}</span>
                <input type="text" autocomplete="off" spellcheck="false"
                    on:input=move |event| typed.set(event_target_value(&event))/>
            </label>
            <span class="note">{words::OPEN_PARTITION}</span>
        </p>
        <Wide label=words::ALL_PARTITIONS columns=&words::PARTITION_COLUMNS is_long=true>
            <For each=rows key=|row| row.name.clone() let:row><Partition reading row/></For>
        </Wide>
        {move || more()}
    }
}

#[component]
fn Partition(reading: Reading, row: PartitionTold) -> impl IntoView {
    let words = row.words();
    let PartitionTold { name, segments, size_bytes, offsets, .. } = row;
    let (shown, own) = (name.clone(), name.clone());
    let is_open = Memo::new(move |_| {
        reading.file.with(|opened| opened.as_ref().is_some_and(|opened| opened.folders.iter().any(|f| f.name == own)))
    });
    let open = move || {
        reading.open_partition(&name);
        request_animation_frame(|| _ = find(".segments-page .segments-page").inspect(Element::scroll_into_view));
    };
    view! {
        <tr class:pointed=move || is_open.get()>
            <th scope="row">{place_button(shown, move || is_open.get(), open)}</th>
            <td class="segments-words">{words}</td>
            {cells([counted(segments), counted(size_bytes), offsets.map(range).unwrap_or_default()])}
        </tr>
    }
}

/// All of it as text, as the command prints it.
#[component]
fn Save(reading: Reading) -> impl IntoView {
    let text = RwSignal::new(None::<String>);
    let save = move |_| text.set(Some(untrack(|| with_folder(reading, DataFolder::text))));
    view! {
        <p class="segments-open">
            <button class="button" type="button" on:click=save>{words::SAVE_TEXT}</button>
            {move || text.get().map(|text| written(&text, false))}
        </p>
    }
}
