//! A toy's stage: its picture with the controls on it, its caption and its bar.

use std::sync::Arc;

use kafka_lab_play::toy::{Control, Toy};
use leptos::html::Div;
use leptos::prelude::*;

use super::faults;
use super::play::Play;
use super::{Opener, controls};
use web_drawing::caption::publish_caption;
use web_drawing::paint::shape::Bounds;
use web_drawing::pictures::close_up::toy_stage;
use web_drawing::pictures::toy::{DrawCloseUp, Slot, has_two_lines, toy_view};
use web_drawing::sentence::with_identifiers;
use web_platform::animation::{respond_first, use_is_on_screen};
use web_platform::late::{chunk, prerendered};
use web_platform::signals::on_change;
use web_platform::words::opener as words;
use web_widgets::placed::placed;

/// In CSS pixels.
type Slots = RwSignal<Vec<(Slot, Bounds)>>;

pub(super) fn stage(opener: Opener, toy: &Arc<Toy>) -> AnyView {
    let area = NodeRef::<Div>::new();
    let play = Play::start(opener, toy, use_is_on_screen(area));
    let (slots, selection) = (Slots::default(), RwSignal::new(None));
    let mut seats = Vec::new();
    for copy in 0..toy.worlds.len().max(1) {
        let controls = toy.controls.iter().enumerate().filter(|(_, control)| copy == 0 || control.world.is_none());
        seats.extend(controls.map(|(index, control)| seated(play, slots, (index, copy), control)));
    }
    let picture = match toy.picture.close_up {
        Some(_) => prerendered(move || with_close_up(play, slots)),
        None => picture(play, slots, Box::new(|_, _, _| None)),
    };
    let caption = Memo::new(move |_| play.frame.read().caption.clone());
    publish_caption(move || caption.get());
    // What the reader's own moves lead to is announced, but not each change of a number.
    let (news, gist) = (RwSignal::new(String::new()), Memo::new(move |_| gist(&caption.read())));
    on_change(move || gist.get(), move |_| news.set(caption.get_untracked()));
    let description = Memo::new(move |_| play.frame.with(|frame| play.read(|game| frame.describe(game.toy()))));
    let start_over = move |click| respond_first(&click, move || play.start_over());
    view! {
        <section class="stage-column toy" aria-label=words::LABEL>
            <figure class="stage" class:is-holding=move || play.frame.read().is_holding>
                <div class="toy-area" node_ref=area>
                    <div class="toy-box">
                        {picture}
                        {seats}
                        {faults::buttons(play, slots, selection)}
                    </div>
                    {faults::menu(play, selection)}
                </div>
                <figcaption class="stage-caption">{move || with_identifiers(&caption.read())}</figcaption>
                <div class="unseen stage-words">{move || description.get()}</div>
            </figure>
            <p class="unseen" role="status">{move || news.get()}</p>
            <div class="toy-bar">
                <button class="button toy-pause" type="button"
                    on:click=move |_| opener.is_playing.update(|is| *is = !*is)>
                    {move || if opener.is_playing.get() { words::PAUSE } else { words::PLAY }}
                </button>
                <button class="button" type="button" on:click=start_over>{words::RESET}</button>
            </div>
        </section>
    }
    .into_any()
}

/// The same for two captions that only differ in their numbers.
fn gist(caption: &str) -> usize {
    caption.bytes().filter(u8::is_ascii_alphabetic).map(usize::from).sum()
}

chunk! { close_up:
fn with_close_up(play: Play, slots: Slots) -> AnyView {
    picture(play, slots, Box::new(move |area, hidden, fit| play.read(|game| toy_stage(game, area, hidden, fit))))
}
}

fn picture(play: Play, slots: Slots, close_up: Box<DrawCloseUp<'static>>) -> AnyView {
    let toy = play.read(|game| Arc::clone(game.toy()));
    toy_view(words::PICTURE, toy, play.frame.into(), play.clock_ms.into(), slots, close_up)
}

/// A control that acts in every world sits in each of them. `copy` says which this is.
fn seated(play: Play, slots: Slots, (index, copy): (usize, usize), control: &Control) -> AnyView {
    let place =
        Memo::new(move |_| slots.read().iter().filter(|it| it.0 == Slot::Control(index)).nth(copy).map(|it| it.1));
    let own = Control { id: format!("{}-{copy}", control.id), ..control.clone() };
    let inside = controls::control(play, index, &own);
    let is_high = Memo::new(move |_| place.get().is_some_and(|slot| has_two_lines(&own, slot)));
    placed("toy-slot", place, view! { <div class="toy-control" class:has-two-lines=is_high>{inside}</div> }.into_any())
}
