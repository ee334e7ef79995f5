//! One row of tools: the usual boxes, a menu of the rest, the history and the ways to show a design to others.

use std::collections::BTreeMap;

use kafka_lab_design::topology::{Edit, NodeKind, Topology};
use leptos::ev::{KeyboardEvent, MouseEvent};
use leptos::prelude::*;

use super::dragging::{Dragged, Dragging};
use super::zoom::Zoom;
use crate::board::Board;
use crate::panels::Tab;
use crate::{live_words, words};
use web_platform::events::{closest, on_leaving};
use web_platform::focus::focus;
use web_platform::signals::set_if_changed;
use web_playback::cursor::Cursor;
use web_widgets::controls::guarded_button;
use web_widgets::present::{Direction, PresentButton, present};
use web_widgets::share::ShareButton;

#[component]
pub(super) fn Tools(board: Board, dragging: Dragging, zoom: Zoom) -> impl IntoView {
    let add = move |kind: NodeKind| {
        view! {
            <button class="button" type="button" on:click=move |_| board.add(kind)
                on:pointerdown=move |event| dragging.press(Dragged::Box(kind), &event)>{words::add(kind)}</button>
        }
        .into_any()
    };
    let (context, is_guided) = (board.system.get_untracked().context.clone(), board.opened.read_value().is_guided());
    let (mut palette, mut rare) = (Vec::new(), Vec::new());
    for kind in context.palette() {
        match kind {
            NodeKind::Topic | NodeKind::Processor | NodeKind::Consumer => palette.push(add(kind)),
            NodeKind::Source | NodeKind::Database if context.is_open() => {
                palette.push(if_wide(add(kind)));
                rare.push(if_narrow(add(kind)));
            }
            _ if is_guided => {}
            _ => rare.push(add(kind)),
        }
    }
    let is_untidy = move || !board.system.get().topology.positions.is_empty();
    let tidy = move || _ = board.edit(&Edit::Arrange(BTreeMap::new()), words::TIDIED.to_owned());
    let clear = context.is_open().then(|| {
        let clear = move |_| board.start_over(Topology::blank(&context));
        view! { <button class="button-plain" type="button" on:click=clear>{words::CLEAR}</button> }
    });
    let travel = move |steps, label: &'static str| {
        guarded_button("button-plain", label, move || board.can_travel(steps), move || board.travel(steps))
    };
    let start_over = move |_| board.start_over(board.opened.with_value(|opened| opened.brief.start_topology()));
    let clicker = Callback::new(move |direction| click(board, direction));
    let share = move || view! { <ShareButton targets=move || board.share_targets()/> }.into_any();
    let menu = view! {
        {rare}
        {if_narrow(travel(1, words::REDO))}
        {guarded_button("button-plain", words::TIDY, is_untidy, tidy)}
        <button class="button-plain" type="button" on:click=start_over>{words::START_OVER}</button>
        {clear}
        <button class="button-plain" type="button" on:click=move |_| Tab::Compare.open(board)>{words::COMPARE}</button>
        <button class="button-plain" type="button" on:click=move |_| Tab::Export.open(board)>{words::EXPORT}</button>
        {if_narrow(share())}
        {zoom.fit_button(board)}
        <div class="canvas-zoom">{zoom.step_buttons()}</div>
    };
    view! {
        <div class="canvas-tools">
            <div class="canvas-palette" role="group" aria-label=words::PALETTE>{palette}</div>
            {more(menu.into_any())}
            <div class="canvas-row canvas-history">
                {travel(-1, words::UNDO)}
                {if_wide(travel(1, words::REDO))}
            </div>
            <div class="canvas-row canvas-sharing">
                {if_wide(share())}
                <PresentButton tool=move |is_open| present(clicker, is_open)/>
            </div>
        </div>
    }
}

/// A narrow row has no room for this tool.
fn if_wide(tool: AnyView) -> AnyView {
    view! { <span class="canvas-if-wide">{tool}</span> }.into_any()
}

fn if_narrow(tool: AnyView) -> AnyView {
    view! { <span class="canvas-if-narrow">{tool}</span> }.into_any()
}

/// A choice closes the menu, except for zooming, which often takes several presses.
fn more(menu: AnyView) -> AnyView {
    let is_open = RwSignal::new(false);
    on_leaving(".canvas-more", move || set_if_changed(is_open, false));
    let close = move || {
        focus(".canvas-more > button");
        is_open.set(false);
    };
    let on_choice = move |event: MouseEvent| {
        if closest(&event, "button").is_some() && closest(&event, ".canvas-zoom").is_none() {
            close();
        }
    };
    let on_key = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close();
        }
    };
    view! {
        <div class="canvas-more" on:keydown=on_key>
            <button class="button" type="button" aria-expanded=move || is_open.get().to_string()
                on:click=move |_| is_open.set(!is_open.get_untracked())>{live_words::MORE}</button>
            <div hidden=move || !is_open.get() on:click=on_choice>{menu}</div>
        </div>
    }
    .into_any()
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
