//! The palette, the history and the ways to show a design to others.

use std::collections::BTreeMap;

use kafka_lab_design::topology::{Edit, NodeKind, Topology};
use leptos::prelude::*;

use super::dragging::{Dragged, Dragging};
use crate::board::Board;
use crate::panels::Tab;
use crate::words;
use web_playback::cursor::Cursor;
use web_widgets::controls::guarded_button;
use web_widgets::present::{Direction, PresentButton, present};
use web_widgets::share::ShareButton;

#[component]
pub(super) fn Tools(board: Board, dragging: Dragging) -> impl IntoView {
    let add = move |kind: NodeKind| {
        view! {
            <button class="button" type="button" on:click=move |_| board.add(kind)
                on:pointerdown=move |event| dragging.press(Dragged::Box(kind), &event)>{words::add(kind)}</button>
        }
    };
    let (context, is_guided) = (board.system.get_untracked().context.clone(), board.opened.read_value().is_guided());
    let is_offered =
        |it: &NodeKind| !is_guided || matches!(it, NodeKind::Topic | NodeKind::Processor | NodeKind::Consumer);
    let palette = context.palette().into_iter().filter(is_offered).map(add).collect_view();
    let is_untidy = move || !board.system.get().topology.positions.is_empty();
    let tidy = move || _ = board.edit(&Edit::Arrange(BTreeMap::new()), words::TIDIED.to_owned());
    let clear = context.is_open().then(|| {
        let clear = move |_| {
            board.dismiss();
            if board.host.is_none() {
                board.library.leave_words_behind();
            }
            board.change(Topology::blank(&context));
        };
        view! { <button class="button-plain" type="button" on:click=clear>{words::CLEAR}</button> }
    });
    let travel = move |steps, label: &'static str| {
        guarded_button("button-plain", label, move || board.can_travel(steps), move || board.travel(steps))
    };
    let start_over = move |_| board.change(board.opened.with_value(|opened| opened.brief.start_topology()));
    let clicker = Callback::new(move |direction| click(board, direction));
    view! {
        <div class="canvas-tools">
            <div class="canvas-palette" role="group" aria-label=words::PALETTE>{palette}</div>
            <div class="canvas-row">
                {travel(-1, words::UNDO)}
                {travel(1, words::REDO)}
                {guarded_button("button-plain", words::TIDY, is_untidy, tidy)}
                <button class="button-plain" type="button" on:click=start_over>{words::START_OVER}</button>
                {clear}
            </div>
            <div class="canvas-row canvas-sharing">
                <button class="button-plain" type="button" on:click=move |_| Tab::Compare.open(board)>
                    {words::COMPARE}
                </button>
                <button class="button-plain" type="button" on:click=move |_| Tab::Export.open(board)>
                    {words::EXPORT}
                </button>
                <ShareButton targets=move || board.share_targets()/>
                <PresentButton tool=move |is_open| present(clicker, is_open)/>
            </div>
        </div>
    }
}

/// A clicker attacks the design, and then steps through each replay in turn.
fn click(board: Board, direction: Direction) -> Option<&'static str> {
    let player = board.player;
    match (direction, player.promise()) {
        (Direction::Previous, _) if player.position() > 0 => player.back(),
        (Direction::Previous, _) => _ = board.dismiss(),
        (Direction::Next, Some(_)) if player.is_playing() => player.step(),
        (Direction::Next, Some(_)) if !player.offers_replay() => player.play_to(player.next_stop()),
        (Direction::Next, _) if board.score().is_none() => {
            board.attack_in_view();
            // The presenter sets the pace.
            board.show.set(None);
        }
        (Direction::Next, watched) => {
            board.dismiss();
            let next = board.pins().into_iter().find(|(place, finding)| Some(*place) > watched && finding.has_run());
            let Some((place, _)) = next else { return Some(words::NO_MORE_REPLAYS) };
            board.watch(place);
            player.seek(0);
        }
    }
    None
}
