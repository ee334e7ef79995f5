//! The line above the drawing: what to do next, why an edit was refused, the open question or the replay's title.

use leptos::prelude::*;

use crate::board::Board;
use crate::placement::reveal;
use crate::{attack_words, words};
use web_platform::build::IS_PRERENDER;
use web_platform::dom::find;
use web_platform::focus::focus_without_scrolling;
use web_platform::history::close_on_back;
use web_widgets::transport::on_key;

#[component]
pub(super) fn Prompt(board: Board) -> impl IntoView {
    let editing = board.editing;
    let (asked, is_show) =
        (Memo::new(move |_| board.blaming.asked.get()), Memo::new(move |_| board.show.read().is_some()));
    let watched = Memo::new(move |_| {
        board.player.watched.read().as_ref().filter(|it| !it.is_in_show).map(|it| (it.promise, it.is_survived))
    });
    let is_taken = move || watched.get().is_some() || asked.get().is_some() || is_show.get();
    let is_refused = move || matches!(*editing.message.read(), Some(Err(_)));
    let is_connecting = move || editing.connecting.get().is_some();
    let is_active = move || is_taken() || is_connecting() || is_refused();
    view! {
        <div class="canvas-prompt" class:is-active=move || is_active()>
            <div hidden=move || is_taken()>
                <p class="canvas-message" class:canvas-bad=move || is_refused() role="status">
                    {move || message(board)}
                </p>
                <button class="canvas-link" type="button" hidden=move || !is_connecting()
                    on:click=move |_| board.close()>{attack_words::CANCEL}</button>
            </div>
            {move || asked.get().map(|promise| view! { <Guess board promise/> })}
            {move || watched.get().map(|(promise, is_survived)| view! { <ReplayTitle board promise is_survived/> })}
            {move || is_show.get().then(|| view! { <ShowTitle board/> })}
        </div>
    }
}

fn message(board: Board) -> String {
    if let Some(from) = board.editing.connecting.get() {
        return words::select_target(&board.name(from));
    }
    let gap = board.system.get().gap().map(|gap| gap.says);
    match board.editing.message.get() {
        _ if IS_PRERENDER => words::NEEDS_SCRIPT.to_owned(),
        Some(Err(why)) => why,
        Some(Ok(done)) => format!("{done} {}", gap.unwrap_or_default()),
        None if board.is_pasted() => format!("{} {}", words::FROM_PASTE, gap.unwrap_or_default()),
        None => gap.unwrap_or_else(|| words::HINT.to_owned()),
    }
}

/// Brings the drawing into view, and returns the promise's sentence.
fn open(board: Board, promise: Option<usize>, focus: &'static str) -> Option<String> {
    request_animation_frame(move || {
        find(focus).inspect(focus_without_scrolling);
        reveal(".design", ".design");
    });
    board.promises.read_untracked().get(promise?).map(|promise| promise.says.clone())
}

#[component]
fn Guess(board: Board, promise: usize) -> impl IntoView {
    let says = open(board, Some(promise), ".canvas-guess");
    let skip = move || if board.blaming.trying.get().is_some() { attack_words::CHECKING } else { attack_words::SKIP };
    view! {
        <div class="canvas-guess" role="group" aria-labelledby="guess-question" tabindex="-1">
            <p id="guess-question"><b>{attack_words::select_cause(promise + 1)}</b> " " {says}</p>
            <button class="canvas-link" type="button" on:click=move |_| board.hint(promise)>{move || skip()}</button>
            <button class="canvas-link" type="button" on:click=move |_| board.close()>{attack_words::CANCEL}</button>
        </div>
    }
}

#[component]
fn ReplayTitle(board: Board, promise: Option<usize>, is_survived: bool) -> impl IntoView {
    close_on_back(move || board.close());
    let says = open(board, promise, ".canvas-replay");
    let kind = match promise {
        None => words::DISASTER,
        _ if is_survived => words::SURVIVED_REPLAY,
        _ if board.is_current.get_untracked() => words::REPLAY,
        _ => words::EARLIER_REPLAY,
    };
    view! {
        <div class="canvas-replay" role="group" aria-labelledby="replay-title" tabindex="-1"
            on:keydown=move |event| on_key(board.player, &event)>
            <p id="replay-title"><b class:is-good=is_survived>{kind}</b> " " {says}</p>
            <button class="button" type="button" hidden=is_survived || promise.is_none()
                on:click=move |_| _ = promise.map(|it| board.ask_for_cause(it))>{attack_words::NAME_CAUSE}</button>
            <button class="button" type="button" on:click=move |_| board.close()>{words::BACK}</button>
        </div>
    }
}

#[component]
fn ShowTitle(board: Board) -> impl IntoView {
    request_animation_frame(|| reveal(".design", ".design"));
    let promise = Memo::new(move |_| board.player.promise());
    let says = move || Some(board.promises.read().get(promise.get()?)?.says.clone());
    view! {
        <div class="canvas-show">
            <p><b>{move || words::attacking(promise.get())}</b> " " {move || says()}</p>
            <button class="button" type="button" on:click=move |_| board.close()>{words::SKIP}</button>
        </div>
    }
}
