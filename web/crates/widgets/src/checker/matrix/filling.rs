//! The rows that are known of the matrix, and the search for the others.

use kafka_lab_checker::worst_case::{Answer, Ask, RowTold, rows};
use leptos::prelude::*;
use litemap::LiteMap;

use super::{table_of, words};
use crate::checker::amounts::{checked, seconds};
use crate::checker::line::Line;
use web_platform::work::in_memory;

/// What a row says is the same on every page, and took long to find out.
type KnownRows = RwSignal<LiteMap<u32, RowTold>>;

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Filling {
    rows: KnownRows,
    line: Line,
}

impl Filling {
    pub(super) fn new() -> Filling {
        Filling { rows: in_memory(), line: Line::default() }
    }

    /// What is known of a row.
    pub(super) fn row(self, row: u32) -> Option<RowTold> {
        self.rows.with(|rows| rows.get(&row).cloned())
    }

    /// Asks for the rows that are not there: those of the first table first, and of each the smallest questions.
    fn begin(self) {
        let known = self.rows.get_untracked();
        let all = (0_u32..).zip(rows()).filter(|(row, _)| !known.contains_key(row));
        let mut missing: Vec<(usize, u8, u32)> =
            all.map(|(row, asked)| (table_of(&asked), asked.knobs.replicas, row)).collect();
        missing.sort_unstable();
        self.send(Ask::Matrix(missing.into_iter().map(|(_, _, row)| row).collect()));
    }

    fn send(self, ask: Ask) {
        self.line.ask(ask, move |answer| {
            if let Answer::Row(row) = answer {
                self.rows.write().insert(row.row, row);
            }
        });
    }
}

/// How much is known, and the button to know more, or to stop.
#[component]
pub(super) fn Progress(filling: Filling) -> impl IntoView {
    let all = rows().len();
    let known = move || filling.rows.with(LiteMap::len);
    let is_working = move || filling.line.is_working.get();
    let far = move || {
        let known = known();
        if known == 0 && !is_working() {
            return String::new();
        }
        let now = is_working().then(|| format!(" \u{b7} {} in the current one", checked(filling.line.looked.get())));
        format!(
            "{known} of {all} combinations \u{b7} {}{}",
            seconds(filling.line.took_ms.get()),
            now.unwrap_or_default()
        )
    };
    // The ears hear when it begins and when it is over.
    let said = move || match (is_working(), known() == all) {
        (true, _) => words::FILLING,
        (false, true) => words::FILLED,
        (false, false) => "",
    };
    view! {
        <div>
            <p class="unseen" role="status">{move || said()}</p>
            <p class="checker-progress data">
                <Show when=move || is_working() || known() < all><Turn filling/></Show>
                <Show when=move || is_working()>
                    <progress aria-label=words::HEADING max=all.to_string() value=move || known().to_string()>
                    </progress>
                </Show>
                <span>{move || far()}</span>
            </p>
            {move || filling.line.failed.get().map(|said| view! { <p class="note" role="alert">{said}</p> })}
        </div>
    }
    .into_any()
}

/// One button that begins, stops and goes on, so that who presses it keeps the focus.
#[component]
fn Turn(filling: Filling) -> impl IntoView {
    let label = move || match (filling.line.is_working.get(), filling.rows.with(LiteMap::is_empty)) {
        (true, _) => words::CANCEL,
        (false, true) => words::FILL,
        (false, false) => words::GO_ON,
    };
    let turn =
        move |_| if filling.line.is_working.get_untracked() { filling.send(Ask::Cancel) } else { filling.begin() };
    view! {
        <button class="button" class:primary=move || !filling.line.is_working.get() type="button" on:click=turn>
            {move || label()}
        </button>
    }
}
