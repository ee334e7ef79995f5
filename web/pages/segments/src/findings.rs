//! What is wrong with the files, or worth knowing, each with its place.

use kafka_lab_analysis::words::{count, counted, sentence_case};
use kafka_lab_inspect::inspect::{Report, Sought, Told, side_name};
use leptos::prelude::*;

use super::reading::Reading;
use super::salvage::Salvage;
use super::table::place_button;
use super::words;
use web_drawing::sentence::with_code;

#[component]
pub(super) fn Findings(reading: Reading) -> impl IntoView {
    let items = move || {
        let all = reading.findings.get();
        // What is made of it is said once, not under each of many.
        let is_said = |place: usize| all[..place].iter().any(|before| before.then == all[place].then);
        (0..all.len()).map(|place| (place, all[place].clone(), is_said(place))).collect::<Vec<_>>()
    };
    // Told once, when there will be no more.
    let verdict = move || match reading.overview.get().filter(|_| reading.is_over()) {
        Some(overview) => {
            let verdict = reading.findings.with(|findings| Report::new(&overview, findings, &[]).verdict());
            sentence_case(format!("{verdict}."))
        }
        None => words::NOTHING_YET.to_owned(),
    };
    let more = move || {
        let untold: u64 =
            reading.read.with(|read| read.iter().flat_map(|read| &read.totals).map(|totals| totals.untold).sum());
        let said = format!("{} {}", count(untold, "similar finding"), words::MORE);
        (untold > 0).then(|| view! { <p class="note">{said}</p> })
    };
    view! {
        <section>
            <h2>{words::FINDINGS}</h2>
            <p role="status">{move || verdict()}</p>
            <ul class="segments-findings">
                <For each=items key=|(place, told, _)| (*place, told.side, told.file.clone(), told.position) let:item>
                    <Finding reading told=item.1 is_said=item.2/>
                </For>
            </ul>
            {move || more()}
        </section>
    }
}

/// `is_said`: what is made of it stands under another.
#[component]
fn Finding(reading: Reading, told: Told, is_said: bool) -> impl IntoView {
    let where_it_is = place_of(reading, &told);
    let Told { is_wrong, what, then, side, offset, place, has_salvage, .. } = told;
    let words = if is_said { what } else { format!("{what} {then}") };
    let go = move || match (place, offset) {
        (Some(place), _) => reading.go(place),
        (None, Some(offset)) => reading.find(side, Sought::Offset(offset.0)),
        (None, None) => {}
    };
    let is_here = move || {
        let chosen = reading.chosen.get().map(|at| (at.side, at.segment, at.position));
        chosen.is_some() && chosen == place.map(|at| (at.side, at.segment, at.position))
    };
    let at = if place.is_some() || offset.is_some() {
        place_button(where_it_is, is_here, go)
    } else {
        view! { <span class="note data">{where_it_is}</span> }.into_any()
    };
    let salvage = has_salvage.then(|| view! { <Salvage reading side/> });
    view! { <li class:wrong=is_wrong><p>{with_code(&words)}</p>{at} {salvage}</li> }
}

/// Of two folders which, of several files which, and where in it.
fn place_of(reading: Reading, told: &Told) -> String {
    let are_many =
        reading.file.with_untracked(|opened| opened.iter().any(|o| o.folders.iter().any(|f| f.files.len() > 1)));
    let mut parts: Vec<String> = Vec::new();
    if !told.file.is_empty() {
        parts.extend(reading.are_two().then(|| side_name(told.side).to_owned()));
        parts.extend(are_many.then(|| told.file.clone()));
        parts.push(format!("{} {}", words::BYTE, counted(told.position)));
    }
    parts.extend(told.offset.map(|offset| format!("{} {offset}", words::OFFSET)));
    parts.join(" \u{b7} ")
}
