//! A toy's stage: its picture with the controls on it, its caption and its bar.

use std::sync::Arc;

use kafka_lab_content::picture::View;
use kafka_lab_model::ids::{Endpoint, Tick};
use kafka_lab_picture::close_up::Kind;
use kafka_lab_picture::cluster::{Entity, Target};
use kafka_lab_play::toy::{Control, Toy};
use leptos::html::Div;
use leptos::prelude::*;

use super::faults::{self, Selection};
use super::play::Play;
use super::{Opener, controls};
use web_drawing::caption::publish_caption;
use web_drawing::paint::shape::{Bounds, point};
use web_drawing::pictures::close_up::{CloseUpView, Press};
use web_drawing::pictures::toy::{Slot, has_two_lines, toy_view};
use web_drawing::sentence::with_identifiers;
use web_platform::animation::use_is_on_screen;
use web_platform::dom::bounds_of;
use web_platform::late::{chunk, prerendered};
use web_platform::signals::on_change;
use web_platform::words::opener as words;
use web_widgets::placed::placed;

pub(super) fn stage(opener: Opener, toy: &Arc<Toy>) -> AnyView {
    let area = NodeRef::<Div>::new();
    let play = Play::start(opener, toy, use_is_on_screen(area));
    let (slots, selection) = (RwSignal::new(Vec::<(Slot, Bounds)>::new()), RwSignal::new(None));
    let control = |(index, control)| {
        let place = Memo::new(move |_| slots.read().iter().find(|it| it.0 == Slot::Control(index)).map(|it| it.1));
        let own = Control::clone(control);
        let is_high = Memo::new(move |_| place.get().is_some_and(|slot| has_two_lines(&own, slot)));
        let inside = controls::control(play, index, control);
        let control = view! { <div class="toy-control" class:has-two-lines=is_high>{inside}</div> };
        placed("toy-slot", place, control.into_any())
    };
    let kind = toy.picture.close_up.as_deref().and_then(View::close_up_named);
    let close_up = kind.map(|kind| prerendered(move || toy_close_up(play, kind, selection)));
    let caption = Memo::new(move |_| play.frame.read().caption.clone());
    publish_caption(move || caption.get());
    // What the reader's own moves lead to is announced, but not each change of a number.
    let (news, gist) = (RwSignal::new(String::new()), Memo::new(move |_| gist(&caption.read())));
    on_change(move || gist.get(), move |_| news.set(caption.get_untracked()));
    let description = Memo::new(move |_| play.frame.with(|frame| play.read(|game| frame.describe(game.toy()))));
    view! {
        <section class="stage-column toy" aria-label=words::LABEL>
            <figure class="stage" class:is-holding=move || play.frame.read().is_holding>
                <div class="toy-area" node_ref=area>
                    {close_up}
                    <div class="toy-box">
                        {toy_view(words::PICTURE, Arc::clone(toy), play.frame.into(), play.clock_ms.into(), slots)}
                        {toy.controls.iter().enumerate().map(control).collect_view()}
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
                <button class="button" type="button" on:click=move |_| play.start_over()>{words::RESET}</button>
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
fn toy_close_up(play: Play, kind: Kind, selection: Selection) -> AnyView {
    // A fresh run gets a fresh picture, or the two runs would be blended.
    let runs = Memo::new(move |before: Option<&(u32, Tick)>| {
        let now = play.frame.read().now;
        (before.map_or(0, |(count, earlier)| count + u32::from(now < *earlier)), now)
    });
    let run = Memo::new(move |_| runs.get().0);
    let picture = move || {
        run.track();
        view! { <ToyCloseUp play kind selection/> }
    };
    view! { {move || picture()} }.into_any()
}
}

#[component]
fn ToyCloseUp(play: Play, kind: Kind, selection: Selection) -> impl IntoView {
    // The toy has the caption.
    provide_context(web_drawing::caption::CaptionText(RwSignal::new(None)));
    let frame = Memo::new(move |_| {
        play.frame.track();
        Arc::new(play.read(|game| game.close_up(kind)))
    });
    let on_select = Callback::new(move |Press { target, link, anchor, .. }| {
        let slot = target.and_then(endpoint_of).map(|id| Slot::Machine(id, None)).or(link.map(Slot::Wire));
        let corner = bounds_of(".toy-area").map(|area| point(-area.x(), -area.y())).unwrap_or_default();
        faults::select(selection, slot.map(|slot| (slot, anchor.moved(corner))));
    });
    let (selected, copies) = (Signal::stored(None), Memo::new(|_| Vec::new()));
    view! { <CloseUpView frame playing=play.opener.is_playing.into() selected copies on_select/> }
}

fn endpoint_of(target: Target) -> Option<Endpoint> {
    match target {
        Target::Entity(Entity::Broker(id)) => Some(id.into()),
        Target::Entity(Entity::Producer(id)) => Some(id.into()),
        Target::Entity(Entity::Member(id)) => Some(id.into()),
        _ => None,
    }
}
