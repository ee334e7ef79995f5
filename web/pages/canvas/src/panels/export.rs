//! What can be taken away: the diagram, the decision record, and files that a real Kafka accepts.

use kafka_lab_design::design::ConfigFile;
use leptos::prelude::*;

use super::record::{FILE, markdown, use_record};
use super::taking::{copy_button, save_link};
use crate::board::Board;
use crate::words;
use web_widgets::share::ShareButton;

#[component]
pub(super) fn Export(board: Board) -> impl IntoView {
    let file = move |ConfigFile { name, text }| {
        let content = Signal::stored(text.clone());
        view! {
            <div class="canvas-file" role="group" aria-label=name.clone()>
                <div class="canvas-row">
                    <h3>{name.clone()}</h3>
                    {save_link(board, words::SAVE.to_owned(), name.clone(), content)}
                    {copy_button(words::COPY.to_owned(), content)}
                </div>
                <pre translate="no">{text}</pre>
            </div>
        }
    };
    let files = move || board.system.get().configuration();
    let record = markdown(board, use_record(board).1);
    view! {
        <div class="canvas-row" hidden=board.host.is_some()>
            <ShareButton label=words::SAVE_DIAGRAM class="button" targets=move || board.share_targets()/>
            {move || board.score().map(|_| save_link(board, words::SAVE_RECORD.to_owned(), FILE.to_owned(), record))}
        </div>
        <p class="note">{words::FOR_KAFKA}</p>
        {move || files().into_iter().map(file).collect_view()}
    }
}
