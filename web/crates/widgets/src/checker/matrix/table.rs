//! A table of the matrix: a row for each setting, a column for each number of faults.

use kafka_lab_analysis::words::{count, counted};
use kafka_lab_checker::worst_case::{Asked, Knob, Outcome, RowTold};
use leptos::prelude::*;

use super::filling::Filling;
use super::words;
use crate::checker::amounts::cost;

/// The numbers of faults that stand above the columns.
const FAULTS: [u8; 4] = [0, 1, 2, 3];

/// `rows` with their places in the whole matrix.
#[component]
pub(super) fn Table(filling: Filling, wanted: RwSignal<Option<Asked>>, rows: Vec<(u32, Asked)>) -> impl IntoView {
    let heads = FAULTS.map(|faults| view! { <th scope="col">{count(faults, "failure")}</th> });
    let groups = rows.chunk_by(|(_, one), (_, other)| one.knobs.replicas == other.knobs.replicas).map(|group| {
        let replicas = group.first().map_or(0, |(_, asked)| asked.knobs.replicas);
        let name = format!("{} {replicas}", Knob::Replicas.name());
        let lines = group.iter().map(|(row, asked)| view! { <Row filling wanted row=*row asked=*asked/> });
        view! {
            <tbody>
                <tr class="matrix-group">
                    <th scope="rowgroup" colspan=(FAULTS.len() + 1).to_string() translate="no">{name}</th>
                </tr>
                {lines.collect_view()}
            </tbody>
        }
    });
    view! {
        <table class="matrix-table data">
            <thead><tr><td></td>{heads.into_iter().collect_view()}</tr></thead>
            {groups.collect_view()}
        </table>
    }
    .into_any()
}

#[component]
fn Row(filling: Filling, wanted: RwSignal<Option<Asked>>, row: u32, asked: Asked) -> impl IntoView {
    let acks = Knob::Acks.value(&asked);
    let name =
        if acks == "all" { format!("acks=all, min {}", Knob::MinIsr.value(&asked)) } else { format!("acks={acks}") };
    let told = Memo::new(move |_| filling.row(row));
    let cells = FAULTS.map(|faults| {
        let name = name.clone();
        let cell = move || match told.get() {
            Some(told) => cell(wanted, &told, asked, &name, faults),
            None => view! { <span class="cell-waits">{words::WAITS}</span> }.into_any(),
        };
        view! { <td>{move || cell()}</td> }
    });
    view! { <tr><th scope="row" translate="no">{name}</th>{cells.into_iter().collect_view()}</tr> }
}

/// What becomes of these settings with so many faults: the way to the answer that says so.
fn cell(wanted: RwSignal<Option<Asked>>, told: &RowTold, mut asked: Asked, name: &str, faults: u8) -> AnyView {
    let seen: u64 = told.looked_at.iter().take(usize::from(faults) + 1).sum();
    let (class, sign, says) = match told.loss {
        Outcome::Found { faults: needs, steps } if needs <= faults => {
            ("cell-loses", words::LOSES, format!("{}: {}", words::LOSES_LONG, cost(needs, steps)))
        }
        Outcome::Found { .. } | Outcome::NotFound => {
            ("cell-keeps", words::KEEPS, format!("{}, {} states", words::KEEPS_LONG, counted(seen)))
        }
        Outcome::Cancelled | Outcome::MemoryFull { .. } => ("cell-waits", "?", words::NOT_KNOWN.to_owned()),
    };
    let (stop_class, stop_sign, stop_says) = match told.stop {
        Some((needs, steps)) if needs <= faults => {
            ("cell-stops", words::STOPS, format!("{}: {}", words::STOPS_LONG, cost(needs, steps)))
        }
        _ => ("cell-writes", words::WRITES, words::WRITES_LONG.to_owned()),
    };
    let label = format!("{name}, {}: {says}; {stop_says}", count(faults, "failure"));
    asked.knobs.bounds.faults = faults;
    view! {
        <button class="matrix-cell" type="button" aria-label=label on:click=move |_| wanted.set(Some(asked))>
            <span class=class>{sign}</span>
            <span class=stop_class>{stop_sign}</span>
        </button>
    }
    .into_any()
}
