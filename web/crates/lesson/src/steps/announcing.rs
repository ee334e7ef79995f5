//! Tells a screen reader each new paragraph. The stop's caption follows when the picture rests (`News`).

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use super::{Step, Steps};
use web_platform::content::{Block, Inline};
use web_platform::signals::on_change;

/// By then a screen reader has taken the text, and a reader who walks the page shouldn't find it twice.
const KEPT_MS: u32 = 4_000;

#[component]
pub(super) fn Announcer(steps: Steps) -> impl IntoView {
    let stop = Memo::new(move |_| match steps.opened.get() {
        Step::Beat(beat) => Some((beat, steps.reading(beat))),
        Step::Opener | Step::Part(_) | Step::More => None,
    });
    let (said, timer) = (RwSignal::new(String::new()), StoredValue::new_local(None));
    on_change(
        move || stop.get(),
        move |stop| {
            said.set(stop.and_then(|(beat, piece)| paragraphs(steps, beat, piece)).unwrap_or_default());
            timer.set_value(Some(Timeout::new(KEPT_MS, move || said.set(String::new()))));
        },
    );
    view! { <p class="unseen paragraph-announced" role="status">{move || said.get()}</p> }
}

fn paragraphs(steps: Steps, beat: usize, piece: usize) -> Option<String> {
    steps.beat(beat, |beat| {
        let blocks = beat.text.iter().chain(&beat.after).nth(piece)?.blocks.iter();
        let lines = blocks.flat_map(|block| match block {
            Block::Paragraph(spans) => vec![Inline::plain(spans)],
            Block::List(items) => items.iter().map(|spans| Inline::plain(spans)).collect(),
        });
        Some(lines.collect::<Vec<_>>().join(" "))
    })?
}
