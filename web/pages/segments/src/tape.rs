//! The window of a log, or of two, as tapes, and the way to those before and after it.

use std::sync::Arc;

use kafka_lab_inspect::inspect::Window;
use leptos::prelude::*;

use super::picture::Picture;
use super::reading::Reading;
use super::words;
use web_widgets::controls::guarded_button;

#[component]
pub(super) fn Tape(reading: Reading) -> impl IntoView {
    let picture = move || {
        let window = reading.window.get()?;
        if is_empty(&window) {
            return Some(view! { <p class="note">{words::NO_TAPE}</p> }.into_any());
        }
        // Under two tapes there is no room for them.
        let of_one = reading.overview.get().filter(|_| window.parts.len() == 1);
        let side = of_one.as_ref().and_then(|overview| overview.sides.first());
        let transactions = side.map(|side| side.transactions.clone()).unwrap_or_default();
        Some(view! { <Picture reading window transactions/> }.into_any())
    };
    view! {
        <section>
            <h2>{words::TAPE}</h2>
            <p class="note">{move || note(reading)}</p>
            <div class="segments-tape">
                <div class="stage-scroll">{move || picture()}</div>
            </div>
            <Paging reading/>
        </section>
    }
}

/// What stands under the cells.
fn note(reading: Reading) -> String {
    let parts = reading.window.with(|window| window.as_ref().map_or(0, |window| window.parts.len()));
    let has_transactions = reading.overview.with(|overview| {
        overview.iter().any(|overview| overview.sides.iter().any(|side| !side.transactions.is_empty()))
    });
    let more = match parts {
        2 => words::TAPE_NOTE_TWO,
        _ if has_transactions => words::TAPE_NOTE_TRANSACTIONS,
        _ => "",
    };
    format!("{} {more}", words::TAPE_NOTE).trim_end().to_owned()
}

#[component]
fn Paging(reading: Reading) -> impl IntoView {
    let of_window = move |has: fn(&Window) -> bool| {
        reading.window.with(|window: &Option<Arc<Window>>| window.as_ref().is_some_and(|window| has(window)))
    };
    let seen = move || reading.window.with(|window| window.as_ref().map_or_else(String::new, |window| range(window)));
    let button = move |label, has: fn(&Window) -> bool, turn: fn(Reading) -> bool| {
        guarded_button("button", label, move || of_window(has), move || _ = turn(reading))
    };
    view! {
        <p class="segments-paging">
            {button(words::EARLIER, |window| window.has_before, Reading::earlier)}
            {button(words::LATER, |window| window.next.is_some(), Reading::later)}
            <span role="status">{move || seen()}</span>
        </p>
    }
}

fn is_empty(window: &Window) -> bool {
    window.parts.iter().all(|part| part.tape.cells.is_empty())
}

/// Which records are in view.
pub(super) fn range(window: &Window) -> String {
    if is_empty(window) {
        return words::NO_TAPE.to_owned();
    }
    format!("{} {} {} {}", words::RECORDS_FROM, window.first, words::TO, window.end.0 - 1)
}

#[cfg(test)]
mod tests {
    use kafka_lab_picture::frame::TapeId;

    /// The worker's replies name variants by their place.
    #[test]
    fn a_files_tape_is_what_the_worker_sent() {
        let sent = TapeId::File("00000000000000000000.log".to_owned());
        let bytes = postcard::to_vec(&sent).expect("a name is small");
        assert_eq!(postcard::from_bytes::<TapeId>(&bytes), Ok(sent));
    }
}
