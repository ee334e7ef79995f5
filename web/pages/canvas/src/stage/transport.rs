//! Pauses and repairs the live model, scrubs through a replay, and opens either in the sandbox.

use kafka_lab_play::link;
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use crate::board::Board;
use crate::player::{Player, Watched};
use crate::{live_words, words};
use web_platform::links::navigate;
use web_platform::route::{Query, Route};
use web_playback::cursor::Cursor;
use web_widgets::controls::guarded_button;
use web_widgets::transport::{mark_at, play_button, scrubber};

#[component]
pub(super) fn Transport(board: Board) -> impl IntoView {
    let player = board.player;
    let needs_repair = Memo::new(move |_| player.needs_repair());
    let middle = move || match player.watched.get() {
        Some(watched) => untrack(|| timeline(player, &watched)),
        None => view! {
            {guarded_button("button", live_words::REPAIR, move || needs_repair.get(), move || player.repair())}
            <p class="canvas-scale">{live_words::SMALL_MODEL}</p>
        }
        .into_any(),
    };
    let open = move |_| match sandbox_query(board) {
        Some(query) => navigate(&Route::Sandbox { query }),
        None => board.editing.message.set(Some(Err(words::NO_SANDBOX.to_owned()))),
    };
    view! {
        <div class="canvas-transport">
            {play_button(player)}
            {move || middle()}
            {crate::inspection::toggle(board)}
            <button class="canvas-link" type="button" hidden=board.host.is_some() on:click=open>
                {words::SANDBOX}
            </button>
        </div>
    }
}

fn timeline(player: Player, watched: &Watched) -> AnyView {
    let marks: String =
        player.stops().iter().map(|stop| mark_at(*stop as f64 / player.length().max(1) as f64)).collect();
    let clock = Memo::new(move |_| player.flow.read().clock.clone());
    let end = watched.replay.frame(watched.replay.duration_ms());
    let has_bookmark = end.nodes.iter().flat_map(|node| &node.lanes).any(|lane| lane.uncommitted.is_some());
    view! {
        {scrubber(player, view! { <path d=marks></path> }.into_any())}
        <b class="canvas-clock">{move || clock.get()}</b>
        <p class="canvas-scale">{watched.replay.scale()} {has_bookmark.then_some(words::BOOKMARK)}</p>
    }
    .into_any()
}

fn sandbox_query(board: Board) -> Option<Query> {
    if let Some(watched) = board.player.watched.get() {
        let run = Run::play(watched.replay.script());
        return Some(Query(vec![(link::RUN.to_owned(), link::write(&run, run.len()))]));
    }
    let scenario = board.system.get().sandbox()?;
    let script = (link::LIVE_SCRIPT.to_owned(), link::write_document(&scenario.to_string()));
    Some(Query(vec![script, (link::LIVE_TIME.to_owned(), scenario.duration_ms().to_string())]))
}
