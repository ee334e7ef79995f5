//! The list of records, and what lets a record through to it.

use kafka_lab_inspect::inspect::{Filter, RecordRow, iso_time};
use kafka_lab_picture::frame::CellKind;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::go_to::Sides;
use super::reading::Reading;
use super::table::{Wide, cells, place_button};
use super::words;

/// In the order of [`words::RECORD_KINDS`]; the first is any.
const KINDS: [Option<CellKind>; 6] = [
    None,
    Some(CellKind::Record),
    Some(CellKind::Tombstone),
    Some(CellKind::Aborted),
    Some(CellKind::CommitMarker),
    Some(CellKind::AbortMarker),
];

/// What is typed into the fields.
#[derive(Clone, Debug, Default)]
struct Typed {
    kind: usize,
    producer: String,
    epoch: String,
    text: String,
    only_differences: bool,
}

impl Typed {
    /// As a filter, or what can't be understood.
    fn filter(&self) -> Result<Filter, String> {
        let number = |typed: &str| match typed.trim() {
            "" => Ok(None),
            typed => {
                typed.parse::<i64>().map(Some).map_err(|_| format!("\u{201c}{typed}\u{201d} {}", words::NO_NUMBER))
            }
        };
        let epoch = number(&self.epoch)?.map(|epoch| i32::try_from(epoch).unwrap_or(i32::MAX));
        Ok(Filter {
            kind: KINDS.get(self.kind).copied().flatten(),
            producer: number(&self.producer)?,
            epoch,
            text: self.text.clone(),
            only_differences: self.only_differences,
        })
    }
}

#[component]
pub(super) fn Records(reading: Reading) -> impl IntoView {
    view! {
        <section>
            <h2>{words::RECORDS}</h2>
            <p class="note">{words::RECORDS_NOTE}</p>
            <FilterForm reading/>
            <List reading/>
        </section>
    }
}

#[component]
fn FilterForm(reading: Reading) -> impl IntoView {
    let typed = RwSignal::new(Typed::default());
    let side = RwSignal::new(0_u8);
    let kinds = words::RECORD_KINDS.iter().enumerate();
    let kinds = kinds.map(|(place, name)| view! { <option value=place.to_string()>{*name}</option> });
    let choose_kind = move |event| {
        let kind = event_target_value(&event).parse().unwrap_or(0);
        typed.update(|typed| typed.kind = kind);
    };
    let list = move |event: SubmitEvent| {
        event.prevent_default();
        match typed.with_untracked(Typed::filter) {
            Ok(filter) => reading.list(side.get_untracked(), filter),
            Err(said) => reading.notice.set(Some(said)),
        }
    };
    view! {
        <form class="segments-go" on:submit=list>
            <Labelled name=words::KIND><select on:change=choose_kind>{kinds.collect_view()}</select></Labelled>
            <Field typed name=words::FILTER_PRODUCER set=|typed, value| typed.producer = value/>
            <Field typed name=words::FILTER_EPOCH set=|typed, value| typed.epoch = value/>
            <Field typed name=words::FILTER_TEXT set=|typed, value| typed.text = value/>
            {reading.are_two().then(|| view! { <OfTwo typed side/> })}
            <button class="button" type="submit">{words::LIST}</button>
        </form>
    }
}

#[component]
fn Labelled(name: &'static str, children: Children) -> impl IntoView {
    view! { <label class="segments-label"><span>{name}</span>{children()}</label> }
}

#[component]
fn Field(typed: RwSignal<Typed>, name: &'static str, set: fn(&mut Typed, String)) -> impl IntoView {
    let take = move |event| typed.update(|typed| set(typed, event_target_value(&event)));
    view! {
        <Labelled name><input type="text" autocomplete="off" spellcheck="false" on:input=take/></Labelled>
    }
}

/// Where two folders are open: which is listed, and whether all of it.
#[component]
fn OfTwo(typed: RwSignal<Typed>, side: RwSignal<u8>) -> impl IntoView {
    let turn = move |event| typed.update(|typed| typed.only_differences = event_target_checked(&event));
    view! {
        <span class="segments-go">
            <Labelled name=words::IN><Sides side/></Labelled>
            <label class="segments-label"><input type="checkbox" on:change=turn/>{words::ONLY_DIFFERENCES}</label>
        </span>
    }
}

#[component]
fn List(reading: Reading) -> impl IntoView {
    let count = move || reading.listed.with(|listed| listed.as_ref().map(|listed| listed.rows.len()));
    let said = move || match (count(), reading.looking.get()) {
        (None, _) | (_, Some(_)) => String::new(),
        (Some(0), _) => words::NONE_FIT.to_owned(),
        (Some(count), _) => format!("{count} {}", words::LISTED),
    };
    let rows = move || reading.listed.get().unwrap_or_default().rows;
    let has_more = move || reading.listed.with(|listed| listed.as_ref().is_some_and(|listed| listed.next.is_some()));
    view! {
        <div>
            <p class="note" role="status">{move || said()}</p>
            <Wide label=words::RECORDS columns=&words::RECORD_COLUMNS
                is_unseen=Signal::derive(move || count().is_none())>
                <For each=rows key=|row| (row.place.side, row.place.segment, row.place.offset) let:row>
                    <Record reading row/>
                </For>
            </Wide>
            <p class="segments-paging">
                <Show when=has_more>
                    <button class="button" type="button" on:click=move |_| reading.list_on()>{words::NEXT_ONES}</button>
                </Show>
            </p>
        </div>
    }
}

#[component]
fn Record(reading: Reading, row: RecordRow) -> impl IntoView {
    let place = row.place;
    let kind = KINDS.iter().position(|kind| *kind == Some(row.kind)).and_then(|at| words::RECORD_KINDS.get(at));
    let time = if row.timestamp_ms < 0 { words::NO_TIME.to_owned() } else { iso_time(row.timestamp_ms) };
    let content = |content: Option<String>| content.unwrap_or_else(|| words::NULL.to_owned());
    let others = [
        kind.map_or_else(String::new, |kind| (*kind).to_owned()),
        time,
        row.producer.map_or_else(|| words::NO_PRODUCER.to_owned(), |id| id.to_string()),
        content(row.key),
        content(row.value),
    ];
    let offset = place_button(place.offset.to_string(), || false, move || reading.go(place));
    view! { <tr><th scope="row">{offset}</th>{cells(others)}</tr> }
}
