//! The buttons that break a toy's machines and wires, and mend them.

use kafka_lab_play::toy::{Fault, Game, Place};
use leptos::prelude::*;

use super::play::Play;
use web_drawing::paint::shape::Bounds;
use web_drawing::pictures::toy::Slot;
use web_platform::events::on_leaving;
use web_platform::focus::{focus, focus_soon};
use web_platform::words::opener as words;
use web_widgets::placed::placed;

/// What was pressed, and where that is in the toy's box.
pub(super) type Selection = RwSignal<Option<(Slot, Bounds)>>;

const MENU_BUTTON: &str = ".toy-menu button";

fn offered(game: &Game, slot: Slot) -> Vec<Fault> {
    let places = match slot {
        Slot::Control(_) => [None, None],
        Slot::Machine(id, link) => [Some(Place::Machine(id)), link.map(Place::Wire)],
        Slot::Crash(id) => [Some(Place::Machine(id)), None],
        Slot::Wire(link) => [Some(Place::Wire(link)), None],
    };
    places.into_iter().flatten().flat_map(|place| game.faults(place)).collect()
}

/// One for each slot that isn't a control's.
pub(super) fn buttons(play: Play, slots: RwSignal<Vec<(Slot, Bounds)>>, selection: Selection) -> AnyView {
    let targets = Memo::new(move |_| {
        Vec::from_iter(slots.get().into_iter().filter(|(slot, _)| !matches!(slot, Slot::Control(_))))
    });
    // They are only ever added, so that none loses the focus when a wire comes or goes.
    let count = Memo::new(move |before: Option<&usize>| targets.read().len().max(before.copied().unwrap_or(0)));
    let each = move |index: usize| button(play, Memo::new(move |_| targets.read().get(index).copied()), selection);
    view! { <For each=move || 0..count.get() key=|index| *index children=each/> }.into_any()
}

fn button(play: Play, target: Memo<Option<(Slot, Bounds)>>, selection: Selection) -> AnyView {
    let slot = move || target.get().map(|(slot, _)| slot);
    let first = Memo::new(move |_| {
        play.frame.track();
        slot().and_then(|slot| play.read(|game| offered(game, slot).into_iter().next()))
    });
    let is_crash = move || matches!(slot(), Some(Slot::Crash(_)));
    let label = move || first.get().map(|fault| if is_crash() { fault.label } else { words::break_it(&fault.subject) });
    let is_open = move || selection.read().is_some() && selection.get() == target.get();
    let press = move |_| match first.get_untracked().filter(|_| untrack(is_crash)) {
        Some(fault) => play.act(|game| game.inject(&fault)),
        None => select(selection, target.get_untracked().filter(|_| !untrack(is_open))),
    };
    let button = view! {
        <button class=move || if is_crash() { "toy-crash" } else { "toy-target" } type="button" on:click=press
            aria-label=move || label() aria-expanded=move || (!is_crash()).then(|| is_open().to_string())>
            {move || first.get().filter(|_| is_crash()).map(|fault| fault.verb)}
        </button>
    };
    placed("toy-slot", Memo::new(move |_| target.get().map(|(_, bounds)| bounds)), button.into_any())
}

fn select(selection: Selection, target: Option<(Slot, Bounds)>) {
    selection.set(target);
    if target.is_some() {
        focus_soon(MENU_BUTTON);
    }
}

/// What can be done to the selection.
pub(super) fn menu(play: Play, selection: Selection) -> AnyView {
    let faults = Memo::new(move |_| {
        play.frame.track();
        selection.get().map(|(slot, _)| play.read(|game| offered(game, slot))).unwrap_or_default()
    });
    let close = move || {
        focus(".toy-target[aria-expanded='true']");
        selection.set(None);
    };
    on_leaving(".toy-menu, .toy-target", move || {
        if selection.get_untracked().is_some() {
            selection.set(None);
        }
    });
    let item = move |fault: Fault| {
        let label = fault.label.clone();
        let choose = move |_| {
            close();
            play.act(|game| game.inject(&fault));
        };
        view! { <button class="button-plain" type="button" on:click=choose>{label}</button> }
    };
    let escape = move |event: leptos::ev::KeyboardEvent| {
        if event.key() == "Escape" {
            web_platform::events::consume(&event);
            close();
        }
    };
    let list = view! {
        <div role="group" aria-label=words::FAULTS on:keydown=escape>
            {move || faults.get().into_iter().map(item).collect_view()}
        </div>
    };
    placed("toy-menu", Memo::new(move |_| selection.get().map(|(_, bounds)| bounds)), list.into_any())
}
