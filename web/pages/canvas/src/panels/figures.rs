//! "What follows": a row for each figure, which opens to how it was computed.

use kafka_lab_design::design::{Figure, Reading};
use leptos::prelude::*;

use crate::board::Board;
use crate::words;

#[component]
pub(super) fn Figures(board: Board) -> impl IntoView {
    let heads = words::FIGURE_HEADS.map(|head| view! { <span>{head}</span> });
    let row = move |place: usize| {
        let figure = move || board.figures.with(|figures| figures.get(place).cloned());
        view! {
            <details>
                <summary>{move || figure().map(summary)}</summary>
                <p>{move || figure().map(|figure| format!("{} {}", figure.how, words::basis(figure.basis)))}</p>
            </details>
        }
    };
    view! {
        <div class="canvas-figures">
            <p aria-hidden="true">{heads.into_iter().collect_view()}</p>
            <For each=move || 0..board.figures.with(Vec::len) key=|place| *place children=row/>
        </div>
    }
}

fn summary(Figure { name, normal, degraded, .. }: Figure) -> AnyView {
    let [.., when] = words::FIGURE_HEADS;
    let degraded = degraded.filter(|degraded| *degraded != normal).map_or_else(|| words::SAME.into_any(), reading);
    view! {
        <span>{name}</span> " " {reading(normal)}
        <span><span class="unseen">{format!("; {when}: ")}</span>{degraded}</span>
    }
    .into_any()
}

pub(super) fn reading(Reading { says, is_bad }: Reading) -> AnyView {
    view! { <b class:canvas-bad=is_bad>{says}</b> }.into_any()
}
