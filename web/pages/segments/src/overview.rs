//! What a folder holds, as tables: its segments, leader epochs, transactions, producers.

use kafka_lab_analysis::words::{count, counted};
use kafka_lab_inspect::inspect::{
    EpochRow, LatestRow, Outcome, ProducerRow, SegmentRow, Sequence, SideView, TransactionRow, side_name,
};
use kafka_lab_model::ids::Offset;
use leptos::prelude::*;

use super::cleaning::Cleaning;
use super::reading::Reading;
use super::table::{Wide, cells};
use super::words;
use web_platform::course::SceneId;
use web_platform::route::Route;

/// The tables of each folder, once all of it was read; what there is nothing of is left out.
#[component]
pub(super) fn Overview(reading: Reading) -> impl IntoView {
    let folders = move || {
        let sides = reading.overview.get().map(|overview| overview.sides.clone()).unwrap_or_default();
        let are_two = sides.len() > 1;
        let of = |number| if are_two { format!(", {}", side_name(number)) } else { String::new() };
        (0..).zip(sides).map(|(number, side)| view! { <Folder reading side of=of(number)/> }).collect_view()
    };
    view! { <div>{move || folders()}</div> }
}

/// `of`: what the titles end with, where there are two folders.
#[component]
fn Folder(reading: Reading, side: SideView, of: String) -> impl IntoView {
    let title = |name: &str| format!("{name}{of}");
    let segments = side.segments.iter().map(segment).collect();
    let epochs = side.epochs.iter().map(epoch).collect();
    let is_open = side.transactions.iter().any(|row| row.outcome == Outcome::Open);
    let explained = SceneId::from_slug("08").filter(|_| is_open).map(|scene| {
        let (before, link) = words::HANGS;
        view! { <p class="note">{before} <a href=Route::beat(scene, "transaction").to_string()>{link}</a></p> }
    });
    let transactions = side.transactions.iter().map(transaction).collect();
    let producers = side.producers.iter().map(producer).collect();
    let snapshot = side.snapshot_at.map(|at| format!("{} {at}.", words::SNAPSHOT_AT));
    let left_out = (side.left_out > 0).then(|| format!("{} {}", count(side.left_out, "more row"), words::LEFT_OUT));
    let not_read =
        (!side.passed_over.is_empty()).then(|| format!("{} {}", words::NOT_READ, side.passed_over.join(", ")));
    let notes = left_out.into_iter().chain(not_read);
    let notes = notes.map(|said| view! { <p class="note">{said}</p> });
    view! {
        <div class="segments-page">
            {marks(&side).map(|marks| view! { <p class="note data">{title(&marks)}</p> })}
            <Table title=title(words::SEGMENTS) columns=&words::SEGMENT_COLUMNS rows=segments
                note=Some(words::RETENTION.to_owned())/>
            <Cleaning reading title=title(words::COMPACTION) compaction=side.compaction/>
            <Table title=title(words::EPOCHS) columns=&words::EPOCH_COLUMNS rows=epochs/>
            <Table title=title(words::TRANSACTIONS) columns=&words::TRANSACTION_COLUMNS rows=transactions/>
            {explained}
            <Table title=title(words::PRODUCERS) columns=&words::PRODUCER_COLUMNS rows=producers note=snapshot/>
            {notes.collect_view()}
        </div>
    }
}

/// A heading and a table; nothing if it has no rows.
#[component]
fn Table(
    title: String,
    columns: &'static [&'static str],
    rows: Vec<Vec<String>>,
    #[prop(default = None)] note: Option<String>,
) -> impl IntoView {
    let row = |row: Vec<String>| {
        let mut all = row.into_iter();
        view! { <tr><th scope="row">{all.next()}</th>{cells(all)}</tr> }
    };
    (!rows.is_empty()).then(|| {
        view! {
            <section>
                <h2>{title.clone()}</h2>
                {note.map(|note| view! { <p class="note">{note}</p> })}
                <Wide label=title columns>{rows.into_iter().map(row).collect_view()}</Wide>
            </section>
        }
    })
}

fn marks(side: &SideView) -> Option<String> {
    let offsets = [side.log_start, side.recovery_point, side.high_watermark, side.last_stable, side.log_end];
    let said: Vec<String> = words::MARKS
        .iter()
        .zip(offsets)
        .filter_map(|(name, offset)| offset.map(|offset| format!("{name} {offset}")))
        .collect();
    (!said.is_empty()).then(|| said.join(" \u{b7} "))
}

pub(super) fn range((first, last): (Offset, Offset)) -> String {
    if first == last { first.to_string() } else { format!("{first}\u{2013}{last}") }
}

fn segment(row: &SegmentRow) -> Vec<String> {
    let entries = |entries: Option<u64>| match entries {
        Some(entries) => count(entries, "entry"),
        None => words::NO_FILE.to_owned(),
    };
    let [offsets, times] = row.entries;
    vec![
        row.name.clone(),
        counted(row.size_bytes),
        counted(row.batches),
        counted(row.records),
        row.offsets.map(range).unwrap_or_default(),
        row.latest.as_ref().map_or_else(|| words::NO_TIME.to_owned(), LatestRow::words),
        entries(offsets),
        entries(times),
    ]
}

fn epoch(row: &EpochRow) -> Vec<String> {
    let start = row.checkpoint.map_or_else(|| words::NO_PRODUCER.to_owned(), |start| start.to_string());
    vec![row.epoch.to_string(), row.offsets.map_or_else(|| words::NO_PRODUCER.to_owned(), range), start]
}

fn transaction(row: &TransactionRow) -> Vec<String> {
    let [committed, aborted, open] = words::OUTCOMES;
    let ended = match row.outcome {
        Outcome::Committed => committed,
        Outcome::Aborted => aborted,
        Outcome::Open => open,
    };
    let offsets = row.last.map_or_else(|| format!("{}\u{2013}", row.first), |last| range((row.first, last)));
    vec![row.producer.to_string(), offsets, ended.to_owned()]
}

fn producer(row: &ProducerRow) -> Vec<String> {
    let none = |number: i64| if number < 0 { words::NO_PRODUCER.to_owned() } else { number.to_string() };
    let parts = |sequence: Sequence| {
        [sequence.epoch.to_string(), none(sequence.last_sequence.into()), none(sequence.last_offset)]
    };
    let shown = row.log.or(row.snapshot).map(parts).unwrap_or_default();
    let snapshot = match (row.log, row.snapshot) {
        (_, None) => words::NO_PRODUCER.to_owned(),
        (None, Some(_)) => words::NOT_IN_LOG.to_owned(),
        (Some(log), Some(snapshot)) if log == snapshot => words::SAME.to_owned(),
        (_, Some(snapshot)) => parts(snapshot).join(", "),
    };
    let mut cells = vec![row.producer.to_string()];
    cells.extend(shown);
    cells.push(snapshot);
    cells
}
