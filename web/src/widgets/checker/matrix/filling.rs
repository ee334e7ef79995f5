//! The rows that are known of the matrix, and the search for the others.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::Date;
use kafka_lab::worst_case::{Answer, Ask, Looked, RowTold, rows};
use leptos::prelude::*;
use litemap::LiteMap;

use super::{table_of, words};
use crate::widgets::checker::amounts::{checked, seconds};
use crate::widgets::checker::line::Line;

thread_local! {
    /// What a row says is the same on every page, and took long to find out.
    static KNOWN: RefCell<LiteMap<u32, RowTold>> = const { RefCell::new(LiteMap::new()) };
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Filling {
    rows: RwSignal<LiteMap<u32, RowTold>>,
    is_working: RwSignal<bool>,
    looked: RwSignal<Looked>,
    failed: RwSignal<Option<String>>,
    began_ms: StoredValue<f64>,
    took_ms: RwSignal<f64>,
    line: Line,
}

impl Filling {
    pub(super) fn new() -> Filling {
        Filling {
            rows: RwSignal::new(KNOWN.with_borrow(Clone::clone)),
            is_working: RwSignal::new(false),
            looked: RwSignal::new(Looked::default()),
            failed: RwSignal::new(None),
            began_ms: StoredValue::new(0.0),
            took_ms: RwSignal::new(0.0),
            line: Line::new(),
        }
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
        self.failed.set(None);
        self.looked.set(Looked::default());
        self.is_working.set(true);
        self.began_ms.set_value(Date::now() - self.took_ms.get_untracked());
        let hear = move |answer| match answer {
            Ok(answer) => self.take(answer),
            Err(problem) => {
                self.is_working.set(false);
                self.failed.set(Some(problem));
            }
        };
        self.line.ask(Ask::Matrix(missing.into_iter().map(|(_, _, row)| row).collect()), Rc::new(hear));
    }

    fn take(self, answer: Answer) {
        self.took_ms.set(Date::now() - self.began_ms.get_value());
        match answer {
            Answer::Row(row) => {
                KNOWN.with_borrow_mut(|known| known.insert(row.row, row.clone()));
                self.rows.update(|rows| {
                    rows.insert(row.row, row);
                });
            }
            Answer::Looking(looked) => self.looked.set(looked),
            Answer::Done => self.is_working.set(false),
            // Nobody has asked a single question on this line.
            Answer::Verdict(_) | Answer::Stop(_) | Answer::Turned(_) => {}
        }
    }
}

/// How much is known, and the button to know more, or to stop.
#[component]
pub(super) fn Progress(filling: Filling) -> impl IntoView {
    let all = rows().len();
    let known = move || filling.rows.with(LiteMap::len);
    let is_working = move || filling.is_working.get();
    let far = move || {
        let known = known();
        if known == 0 && !is_working() {
            return String::new();
        }
        let now = is_working().then(|| format!(" \u{b7} {} in the current one", checked(filling.looked.get())));
        format!("{known} of {all} combinations \u{b7} {}{}", seconds(filling.took_ms.get()), now.unwrap_or_default())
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
            {move || filling.failed.get().map(|said| view! { <p class="note" role="alert">{said}</p> })}
        </div>
    }
    .into_any()
}

/// One button that begins, stops and goes on, so that who presses it keeps the focus.
#[component]
fn Turn(filling: Filling) -> impl IntoView {
    let label = move || match (filling.is_working.get(), filling.rows.with(LiteMap::is_empty)) {
        (true, _) => words::CANCEL,
        (false, true) => words::FILL,
        (false, false) => words::GO_ON,
    };
    let turn = move |_| {
        if filling.is_working.get_untracked() {
            filling.line.cancel();
        } else {
            filling.begin();
        }
    };
    view! {
        <button class="button" class:primary=move || !filling.is_working.get() type="button" on:click=turn>
            {move || label()}
        </button>
    }
}
