//! The batches of the window as a table.

use kafka_lab_analysis::words::counted;
use kafka_lab_inspect::inspect::{BatchRow, Place, iso_time};
use leptos::prelude::*;

use super::reading::Reading;
use super::table::{Wide, cells, place_button};
use super::words;

#[component]
pub(super) fn Batches(reading: Reading) -> impl IntoView {
    let rows = move || {
        let parts =
            reading.window.with(|window| window.as_ref().map(|window| window.parts.clone())).unwrap_or_default();
        let opened = reading.file.get_untracked();
        let byte = |place| opened.as_ref().map(|opened| opened.byte_of(place)).unwrap_or_default();
        let rows = parts.into_iter().flat_map(|part| part.batches);
        rows.map(|row| view! { <Batch reading byte=byte(row.place) row/> }).collect_view()
    };
    view! {
        <section>
            <h2>{words::BATCHES}</h2>
            // It scrolls sideways, also before there are rows to go to.
            <Wide label=words::BATCHES columns=&words::COLUMNS>{move || rows()}</Wide>
        </section>
    }
}

/// `byte`: where it begins.
#[component]
fn Batch(reading: Reading, row: BatchRow, byte: String) -> impl IntoView {
    let place = row.place;
    let is_chosen = move || {
        let chosen = reading.chosen.get();
        chosen.is_some_and(|at| Place { offset: place.offset, ..at } == place)
    };
    view! {
        <tr class:pointed=move || is_chosen()>
            <th scope="row">{place_button(byte, is_chosen, move || reading.choose(place))}</th>
            {cells(described(&row))}
        </tr>
    }
}

/// In the order of [`words::COLUMNS`], without the first.
fn described(row: &BatchRow) -> [String; 6] {
    let offsets = super::overview::range((row.place.offset, row.last));
    let time = if row.timestamp_ms < 0 { words::NO_TIME.to_owned() } else { iso_time(row.timestamp_ms) };
    let producer = row
        .producer
        .map(|(id, epoch, sequence)| format!("{id}, {} {epoch}, {} {sequence}", words::EPOCH, words::SEQUENCE));
    let magic = if row.magic == 2 { String::new() } else { format!("{} {}, ", words::MAGIC, row.magic) };
    [
        offsets,
        counted(row.records.into()),
        counted(row.size_bytes),
        time,
        producer.unwrap_or_else(|| words::NO_PRODUCER.to_owned()),
        format!("{magic}{}", row.attributes),
    ]
}
