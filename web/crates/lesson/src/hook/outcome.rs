//! What an opener's moves have come to, read from its runs.

use kafka_lab_view::actions::Action;
use kafka_lab_view::goal::Measure;
use leptos::prelude::*;

use super::toy::{Phase, Toy};
use crate::prose::inlines;
use web_platform::content::Inline;
use web_platform::late::chunk;
use web_platform::words::hook as words;
use web_widgets::report::report_links;

chunk! { panels:
pub(super) fn of_world(toy: Toy, index: usize) -> AnyView {
    let (lab, text) = (toy.labs.read_value()[index], toy.text.read_value().worlds[index].clone());
    let is_over = Memo::new(move |_| lab.playback.is_at_end());
    let outcome = move || {
        let sight = is_over.get().then(|| lab.sight())?;
        let has_value = |span: &Inline| match span {
            Inline::Value(subject) => Measure::parse(subject).and_then(|measure| measure.read(&sight)).is_some(),
            _ => true,
        };
        let name = view! { <span class="unseen">{format!("{}: ", text.name.trim_end_matches('.'))}</span> };
        if let Some(caption) = lab.experiment_caption() {
            return Some(view! { {name} <span class="hook-report">{caption} {report_links(lab)}</span> }.into_any());
        }
        text.outcome.iter().all(has_value).then(|| view! { {name} {inlines(&text.outcome, &sight)} }.into_any())
    };
    outcome.into_any()
}
}

chunk! { panels:
pub(super) fn verdict(toy: Toy, onward: ViewFn) -> AnyView {
    let verdict = Memo::new(move |_| judge(toy));
    let is_won = move || verdict.get() == words::WON;
    let next = move || if is_won() { Some(onward.run()) } else { wait_button(toy) };
    view! { <p class:is-won=is_won>{move || verdict.get()}</p> {next} }.into_any()
}
}

/// Goes to the first timer that a world's caption names.
fn wait_button(toy: Toy) -> Option<AnyView> {
    let ms =
        toy.labs.read_value().iter().filter_map(|lab| lab.report()?.wait_ms).min().filter(|_| !toy.is_rewound.get())?;
    let wait = Action::wait_for_timer(ms);
    let label = wait.label.clone();
    Some(view! { <button class="button" type="button" on:click=move |_| toy.take(&wait)>{label}</button> }.into_any())
}

fn judge(toy: Toy) -> &'static str {
    let (text, labs) = (toy.text.read_value(), toy.labs.read_value());
    let is_won = || text.worlds.iter().zip(labs.iter()).all(|(world, lab)| world.is_won(&lab.sight()));
    match toy.phase.get() {
        _ if toy.is_rewound.get() => "",
        Phase::Ready => "",
        Phase::Refused => words::REFUSED,
        _ if labs.iter().any(|lab| lab.playback.playing.get() || lab.is_settling()) => "",
        Phase::Demonstrating => words::DEMONSTRATED,
        Phase::Playing if text.controls.iter().any(|control| control.is_final) => "",
        _ if is_won() => words::WON,
        Phase::Playing => words::NOT_YET,
        Phase::Over => words::LOST,
    }
}
