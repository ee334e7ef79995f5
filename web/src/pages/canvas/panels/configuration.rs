//! The design as files that a real Kafka accepts.

use kafka_lab::design::{ConfigFile, configuration};
use leptos::prelude::*;

use super::taking::{copy_button, save_link};
use crate::pages::canvas::board::Board;
use crate::pages::canvas::words;

#[component]
pub(super) fn Configuration(board: Board) -> impl IntoView {
    let file = move |ConfigFile { name, text }| {
        let content = Signal::stored(text.clone());
        view! {
            <div class="canvas-file" role="group" aria-label=name.clone()>
                <div class="canvas-row">
                    <h3>{name.clone()}</h3>
                    {save_link(board, words::SAVE.to_owned(), name.clone(), content)}
                    {copy_button(words::COPY.to_owned(), content)}
                </div>
                <pre>{text}</pre>
            </div>
        }
    };
    let files = move || board.sizing.with(|sizing| configuration(&sizing.design, &sizing.workload));
    view! {
        <p class="note">{words::FOR_KAFKA}</p>
        {move || files().into_iter().map(file).collect_view()}
    }
}
