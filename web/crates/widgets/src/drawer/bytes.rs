//! The bytes of a batch: every field with its place, in the table and in the dump; to point at one shows the other.

use kafka_lab_analysis::batch_bytes::open;
use kafka_lab_inspect::inspect::FieldRow;
use kafka_lab_model::bytes::Field;
use kafka_lab_model::ids::{Offset, PartitionId};
use kafka_lab_picture::frame::TapeId;
use kafka_lab_sim::world::{Body, PartitionView};
use leptos::prelude::*;

use web_drawing::pictures::stage::Subject;
use web_platform::words::drawer as say;
use web_playback::run::lab::Lab;

/// Bytes in one line of the dump.
const LINE_BYTES: usize = 16;
/// Fields take these colours in turn.
const COLOURS: usize = 5;

/// A batch that was pointed at.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Shown {
    title: String,
    bytes: Vec<u8>,
    fields: Vec<Field>,
}

#[component]
pub(super) fn Bytes(lab: Lab) -> impl IntoView {
    let shown = Memo::new(move |_| {
        let thing = lab.playback.selected.get()?;
        batch_of(lab.world().partition(lab.playback.unfolded.get().unwrap_or(PartitionId::FIRST)), &thing)
    });
    let batch = move || match shown.get() {
        Some(Shown { title, bytes, fields }) => {
            let fields: Vec<FieldRow> = fields.iter().map(FieldRow::of).collect();
            let title = format!("{title} \u{b7} {} {}", bytes.len(), say::BYTES_LONG);
            view! { <h2 class="bytes-title">{title}</h2> <Inspector bytes fields/> }.into_any()
        }
        None => view! { <p class="note">{say::BYTES_HINT}</p> }.into_any(),
    };
    view! { {move || batch()} }
}

/// The batch that holds a record, or that a message carries.
fn batch_of(view: PartitionView<'_>, thing: &Subject) -> Option<Shown> {
    let stored = |tape: &TapeId, offset: Offset| {
        let (view, id) = tape.locate(view)?;
        let mut batches = view.broker(id)?.replica.log.batches();
        let batch = batches.find(|batch| batch.base_offset() <= offset && offset <= batch.last_offset())?;
        Some((format!("{} {}, {} {id}", say::BATCH_AT, batch.base_offset(), say::ON_BROKER), open(view, batch)))
    };
    let (title, (bytes, fields)) = match thing {
        Subject::Cell { tape, offset } | Subject::Batch { tape, base: offset } => stored(tape, *offset)?,
        Subject::Message(id) => {
            let message = &view.world.network.on_the_way.get(id)?.message;
            let batch = message.parts().find_map(|(_, body)| match body {
                Body::Produce { batch, .. } => Some(batch.clone()),
                Body::FetchResponse { answer: Ok(fetched), .. } => fetched.batches.first().cloned(),
                _ => None,
            })?;
            (format!("{} {}", say::BATCH_IN, view.world.names().resolve(id)), open(view, &batch))
        }
        _ => return None,
    };
    Some(Shown { title, bytes, fields })
}

/// The dump of a batch's bytes, and the table of its fields.
#[component]
pub fn Inspector(bytes: Vec<u8>, fields: Vec<FieldRow>) -> impl IntoView {
    let pointed: RwSignal<Option<usize>> = RwSignal::new(None);
    let lines = bytes.chunks(LINE_BYTES).enumerate().map(|(line, chunk)| dump_line(line, chunk, &fields, pointed));
    let lines = lines.collect_view();
    let rows = fields.into_iter().enumerate().map(|(place, field)| view! { <FieldLine place field pointed/> });
    view! {
        <div class="bytes">
            // The table says the same in an order that can be listened to.
            <div class="dump" aria-hidden="true">{lines}</div>
            <table class="fields">
                <thead>
                    <tr>
                        <th scope="col">{say::BYTES_FIELD}</th>
                        <th scope="col">{say::BYTES_RANGE}</th>
                        <th scope="col" class="hex">{say::BYTES_HEX}</th>
                        <th scope="col">{say::BYTES_VALUE}</th>
                    </tr>
                </thead>
                <tbody>{rows.collect_view()}</tbody>
            </table>
        </div>
    }
}

fn dump_line(line: usize, chunk: &[u8], fields: &[FieldRow], pointed: RwSignal<Option<usize>>) -> AnyView {
    let cells = chunk.iter().enumerate().map(|(column, byte)| {
        let at = line * LINE_BYTES + column;
        let field = fields.iter().position(|field| !field.in_unpacked && field.range.contains(&at));
        let class = field.map_or_else(|| "byte".to_owned(), |field| format!("byte field-{}", field % COLOURS));
        view! {
            <span class=class class:pointed=move || field.is_some() && pointed.get() == field
                on:pointerenter=move |_| pointed.set(field) on:click=move |_| pointed.set(field)>
                {format!("{byte:02x}")}
            </span>
        }
    });
    let at = format!("{:04x}", line * LINE_BYTES);
    view! { <div class="dump-line"><span class="dump-at">{at}</span>{cells.collect_view()}</div> }.into_any()
}

#[component]
fn FieldLine(place: usize, field: FieldRow, pointed: RwSignal<Option<usize>>) -> impl IntoView {
    let name = match field.record {
        Some(record) => format!("{} \u{b7} {} {record}", field.name, say::RECORD),
        None => field.name,
    };
    let range = match field.range.len() {
        0 => String::new(),
        1 => field.range.start.to_string(),
        _ => format!("{}\u{2013}{}", field.range.start, field.range.end - 1),
    };
    view! {
        <tr tabindex="0" class:pointed=move || pointed.get() == Some(place)
            on:pointerenter=move |_| pointed.set(Some(place)) on:focus=move |_| pointed.set(Some(place))>
            <th scope="row">
                <span class=format!("field-mark field-{}", place % COLOURS) aria-hidden="true"></span>
                {name}
            </th>
            <td>{range}</td>
            <td class="hex">{field.hex}</td>
            <td>{field.value}</td>
        </tr>
    }
}
