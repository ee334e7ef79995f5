//! The matrix: every combination of the settings, filled in row by row, each cell the way to its own answer.

mod filling;
mod table;

use kafka_lab_checker::worst_case::{Asked, rows};
use leptos::prelude::*;

use self::filling::{Filling, Progress};
use self::table::Table;
use super::words::matrix as words;
use web_drawing::sentence::with_identifiers;

/// The matrix, with all its tables open or the first alone. What a cell asks is put into `wanted`.
#[component]
pub fn Matrix(wanted: RwSignal<Option<Asked>>, all_open: bool) -> impl IntoView {
    let filling = Filling::new();
    let all: Vec<(u32, Asked)> = (0..).zip(rows()).collect();
    let tables = worlds().into_iter().enumerate().map(|(number, world)| {
        let rows: Vec<_> = all.iter().filter(|(_, asked)| world_of(asked) == world).copied().collect();
        view! {
            <details class="matrix-part" open=all_open || number == 0>
                <summary>{title(world)}</summary>
                <Table filling wanted rows/>
            </details>
        }
    });
    view! {
        <section class="matrix" aria-label=words::HEADING>
            <h2>{words::HEADING}</h2>
            <p class="matrix-text">{with_identifiers(words::TEXT)}</p>
            <Legend/>
            <Progress filling/>
            <div class="matrix-parts">{tables.collect_view()}</div>
        </section>
    }
    .into_any()
}

/// What the settings of one table have in common: whether power is lost, ELR, unclean elections.
type World = [bool; 3];

fn world_of(asked: &Asked) -> World {
    [asked.knobs.power_loss, asked.knobs.elr, asked.knobs.unclean]
}

/// In the order of the tables: Kafka's defaults first.
fn worlds() -> [World; 8] {
    [0, 1, 2, 3, 4, 5, 6, 7].map(|number: u8| [number & 4 != 0, number & 1 == 0, number & 2 != 0])
}

/// In which of the tables a question stands.
fn table_of(asked: &Asked) -> usize {
    let world = world_of(asked);
    worlds().iter().position(|one| *one == world).unwrap_or(0)
}

/// Which world a table is about.
fn title([power_loss, elr, unclean]: World) -> String {
    let words =
        [words::POWER[usize::from(power_loss)], words::ELR[usize::from(elr)], words::UNCLEAN[usize::from(unclean)]];
    words.join(" \u{b7} ")
}

/// The signs in words.
#[component]
fn Legend() -> impl IntoView {
    let signs = [
        ("cell-loses", words::LOSES, words::LOSES_LONG),
        ("cell-keeps", words::KEEPS, words::KEEPS_LONG),
        ("cell-stops", words::STOPS, words::STOPS_LONG),
        ("cell-writes", words::WRITES, words::WRITES_LONG),
    ];
    let items = signs.map(|(class, sign, says)| view! { <li><span class=class>{sign}</span> ": " {says}</li> });
    view! { <ul class="matrix-legend">{items.into_iter().collect_view()}</ul> }
}
