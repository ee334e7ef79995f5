//! What is open, how much of it there is, and how far it has been read.

use kafka_lab_analysis::words::{count, counted};
use kafka_lab_inspect::inspect::{Totals, side_name};
use leptos::prelude::*;

use super::far::Far;
use super::reading::{Opened, Reading};
use super::words;

#[component]
pub(super) fn Head(reading: Reading, opened: Opened) -> impl IntoView {
    let names: Vec<String> = match opened.folders.len() {
        1 => vec![opened.name(0)],
        many => (0..).zip(0..many).map(|(side, at)| format!("{}: {}", side_name(side), opened.name(at))).collect(),
    };
    let label = names.join(", ");
    let titles = names.into_iter().map(|name| view! { <h2 class="data">{name}</h2> });
    view! {
        <section aria-label=label>
            {titles.collect_view()}
            {opened.about.map(|about| view! { <p class="segments-about">{about}</p> })}
            {move || facts(reading)}
            <Progress reading/>
        </section>
    }
}

/// A line for each folder: how much of it there is.
fn facts(reading: Reading) -> Vec<AnyView> {
    let Some(progress) = reading.read.get() else { return Vec::new() };
    let are_two = progress.totals.len() > 1;
    let local = (!are_two).then_some(progress.size_bytes);
    let line = |(side, totals): (u8, &Totals)| {
        let Totals { batches, records, offsets, .. } = totals;
        let mut facts: Vec<String> = Vec::new();
        facts.extend(are_two.then(|| side_name(side).to_owned()));
        facts.extend(local.map(|bytes| format!("{} {}", counted(bytes), words::BYTES)));
        facts.push(count(*batches, "batch"));
        facts.push(count(*records, "record"));
        facts.extend(
            offsets.map(|(first, last)| format!("{} {first} {} {last}", words::RECORDS_FROM.to_lowercase(), words::TO)),
        );
        facts.extend((usize::from(side) + 1 == progress.totals.len()).then(|| words::LOCAL.to_owned()));
        view! { <p class="note data">{facts.join(" \u{b7} ")}</p> }.into_any()
    };
    (0..).zip(&progress.totals).map(line).collect()
}

/// How far it is, as long as it reads; then where it was cancelled, if it was.
#[component]
fn Progress(reading: Reading) -> impl IntoView {
    let is_over = Memo::new(move |_| reading.is_over());
    let read =
        move || reading.read.with(|read| read.as_ref().map_or((0, 0), |read| (read.read_bytes, read.size_bytes)));
    let cancelled = move || {
        let (read, size) = read();
        (read < size).then(|| view! { <p class="note">{format!("{} {}.", words::READ_UP_TO, counted(read))}</p> })
    };
    let shown = move || match is_over.get() {
        true => untrack(cancelled).into_any(),
        false => view! { <Far read cancel=move || reading.stop()/> }.into_any(),
    };
    view! { {move || shown()} }
}
