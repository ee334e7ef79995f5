//! A batch that lies open, byte for byte. Its first record can be changed, to see which fields that changes, and which
//! of them the checksum covers.

use kafka_lab_inspect::inspect::FieldRow;
use kafka_lab_model::bytes::{Bytes, FieldName, RecordBatch, fields};
use leptos::prelude::*;

use web_platform::late::chunk;
use web_platform::words::open_batch as words;
use web_playback::run::lab::Lab;

chunk! { panels:
pub(crate) fn open_batch(lab: Lab) -> AnyView {
    // The first one of the first partition: what is written there stays.
    let world = untrack(|| lab.world());
    let leader = world.default_partition().leader();
    let batch = leader.and_then(|(leader, _)| leader.log.batches().next().map(|stored| stored.batch.clone()));
    batch.map(|batch| view! { <OpenBatch batch/> }).into_any()
}
}

/// Long enough for a length that takes two bytes.
const LONGEST: &str = "80";

#[component]
fn OpenBatch(batch: RecordBatch) -> impl IntoView {
    let text =
        |bytes: Option<&Bytes>| bytes.map(|bytes| String::from_utf8_lossy(bytes).into_owned()).unwrap_or_default();
    let first = batch.records.first();
    let key = RwSignal::new(text(first.and_then(|record| record.key.as_ref())));
    let value = RwSignal::new(text(first.and_then(|record| record.value.as_ref())));
    let before = rows(&batch);
    let compared = before.clone();
    let changed = Memo::new(move |_| {
        let mut batch = batch.clone();
        if let Some(record) = batch.records.first_mut() {
            record.key = Some(Bytes::from(key.get()));
            record.value = Some(Bytes::from(value.get()));
        }
        rows(&batch)
    });
    let said = move || {
        let changed = changed.get();
        let differ = changed.iter().zip(&compared).filter(|(now, before)| now.hex != before.hex);
        let names: Vec<String> = differ.map(|(now, _)| now.name.clone()).collect();
        if names.is_empty() {
            words::NOTHING_CHANGED.to_owned()
        } else {
            format!("{} {}.", words::CHANGED, names.join(", "))
        }
    };
    let field = |label: &'static str, text: RwSignal<String>| {
        view! {
            <label>
                {label}
                <input type="text" maxlength=LONGEST autocomplete="off" autocapitalize="none" spellcheck="false"
                    prop:value=move || text.get() on:input=move |event| text.set(event_target_value(&event))/>
            </label>
        }
    };
    let fields = move || {
        let rows = changed.get();
        let checksum = rows.iter().position(|row| row.name == words::CHECKSUM).unwrap_or_default();
        let one = |(place, row): (usize, &FieldRow)| {
            let is_new = before.get(place).is_some_and(|before| before.hex != row.hex);
            view! {
                <li class:outside=place < checksum class:checksum=place == checksum class:new=is_new>
                    <code translate="no">{row.hex.clone()}</code>
                    <span>{row.name.clone()} {number(row)}</span>
                </li>
            }
        };
        rows.iter().enumerate().map(one).collect_view()
    };
    view! {
        <div class="open-batch">
            <p class="open-batch-record">{field(words::KEY, key)} {field(words::VALUE, value)}</p>
            <p class="note" role="status">{move || said()}</p>
            <ol aria-label=words::FIELDS>{move || fields()}</ol>
            <p class="note">{words::LEGEND}</p>
        </div>
    }
}

/// Of a number, what its bytes say: some are packed. A CRC may consist of digits alone, and is none.
fn number(row: &FieldRow) -> Option<String> {
    let is_number = row.name != FieldName::Crc.to_string() && row.value.parse::<i64>().is_ok();
    is_number.then(|| format!(" {}", row.value))
}

/// The fields of a batch, in the order of their bytes.
fn rows(batch: &RecordBatch) -> Vec<FieldRow> {
    fields(&batch.encode()).fields.iter().map(FieldRow::of).collect()
}
