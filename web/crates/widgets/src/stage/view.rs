//! The stage the picture, its caption, and its text for who does not see it.

use std::sync::atomic::{AtomicU32, Ordering};

use kafka_lab_view::words;
use leptos::html::Div;
use leptos::prelude::*;
use web_drawing::caption::caption_links;
use web_drawing::pictures::cluster::Origins;
use web_drawing::sentence::with_identifiers;
use web_platform::build::IS_PRERENDER;
use web_sys::HtmlElement;

use super::stagehand::Stagehand;
use web_drawing::paint::painter::Painter;
use web_drawing::pictures::stage::View;
use web_drawing::pictures::stage::layers::{self, More};
use web_drawing::pictures::stage::still;
use web_drawing::sentence::sentence;
use web_platform::animation::{use_animation_frames, wants_motion};
use web_platform::dom::{height_to_fill, observe_size, observe_visibility};
use web_platform::signals::set_if_changed;
use web_playback::player::words::stage as stage_words;
use web_playback::player::{Idle, Playback};

/// The picture of what `playback` shows, with `more` over the standard layers. Arrow keys on it go from thing to thing;
/// a click chooses one.
#[component]
pub fn Stage(
    playback: Playback,
    #[prop(optional)] more: Option<More>,
    #[prop(optional)] origins: Origins,
) -> impl IntoView {
    let idle = RwSignal::new(None::<Idle>);
    let hand: Hand = StoredValue::new_local(None);
    // The loop only runs while there is something to draw and the stage is on the screen.
    let (is_stale, is_seen) = (RwSignal::new(false), RwSignal::new(true));
    let redraw = move |change: &dyn Fn(&mut Stagehand)| {
        with_hand(hand, change);
        set_if_changed(is_stale, true);
    };
    use_animation_frames(Signal::derive(move || is_stale.get() && is_seen.get()), move |delta_ms| {
        let is_playing = playback.advance(delta_ms);
        with_hand(hand, |hand| match hand.look(delta_ms) {
            Ok(passing) => set_if_changed(idle, passing),
            Err(problem) => web_sys::console::error_2(&"the stage could not be drawn".into(), &problem),
        });
        set_if_changed(is_stale, is_playing || hand.read_value().as_ref().is_some_and(Stagehand::is_animating));
        if !is_stale.get_untracked() {
            playback.painted.notify();
        }
    });
    Effect::new(move |_| {
        playback.commands.track();
        playback.frame.track();
        playback.question().track();
        playback.candidate.track();
        let selected = playback.selected.get();
        playback.set_motion(wants_motion());
        redraw(&|hand| hand.select(selected.clone()));
    });
    let canvas: NodeRef<Div> = NodeRef::new();
    Effect::new(move |_| {
        let Some(canvas) = canvas.get() else { return };
        hand.set_value(mount(playback, &canvas, more.clone()));
        with_hand(hand, |hand| hand.origins.clone_from(&origins));
        is_stale.set(true);
        let set_seen = move |is_visible| [is_seen, playback.in_sight].iter().for_each(|it| it.set(is_visible));
        observe_visibility(&canvas, Box::new(set_seen));
        observe_size(&canvas.clone(), Box::new(move || redraw(&|hand| resize(hand, &canvas))));
    });
    let first = IS_PRERENDER.then(|| {
        let frame = playback.frame.get_untracked();
        still::first_picture(layers::STANDARD, &frame, &words::describe(&frame))
    });
    view! {
        <figure class="stage">
            <div class="stage-canvas" role="group" aria-label=stage_words::LABEL node_ref=canvas inner_html=first
                on:scroll:capture=move |_| redraw(&Stagehand::scrolled)
                on:click=move |event| with_hand(hand, |hand| hand.click(&event))
                on:keydown=move |event| with_hand(hand, |hand| hand.key(&event))
                on:pointerdown=move |event| with_hand(hand, |hand| hand.take_hold(&event))
                on:pointermove=move |event| with_hand(hand, |hand| hand.drag(&event))
                on:pointerup=move |_| with_hand(hand, |hand| hand.let_go(true))
                on:pointercancel=move |_| with_hand(hand, |hand| hand.let_go(false))
            ></div>
            <p class="stage-idle" aria-hidden="true">{move || idle.get().map_or_else(String::new, said)}</p>
            <figcaption class="stage-caption">
                {move || sentence(playback.frame.get().caption.clone())} {caption_links()}
            </figcaption>
            <Described playback/>
        </figure>
    }
}

fn said(idle: Idle) -> String {
    format!("{} {}", words::duration(idle.passes_ms), stage_words::PASSES)
}

/// The frame in words, to be read when one wants to. It changes when the run stands still or is replaced.
#[component]
fn Described(playback: Playback) -> impl IntoView {
    let described = Memo::new(move |_| {
        playback.reel.track();
        let frame = if playback.playing.get() { playback.frame.get_untracked() } else { playback.frame.get() };
        words::describe(&frame)
    });
    view! { <div class="unseen stage-words">{move || with_identifiers(&described.read())}</div> }
}

type Hand = StoredValue<Option<Stagehand>, LocalStorage>;

fn with_hand<T>(hand: Hand, act: impl FnOnce(&mut Stagehand) -> T) {
    hand.try_update_value(|hand| hand.as_mut().map(act));
}

/// The least that a picture is laid out for.
const NARROWEST_PX: f64 = 320.0;

/// `None` when the document refuses; the page then has its words without the picture.
fn mount(playback: Playback, canvas: &HtmlElement, more: Option<More>) -> Option<Stagehand> {
    static STAGES: AtomicU32 = AtomicU32::new(0);
    let painter = Painter::new(canvas, STAGES.fetch_add(1, Ordering::Relaxed)).ok()?;
    // A part that comes late is not laid out yet, and is resized as soon as it is.
    let width_px = f64::from(canvas.client_width()).max(NARROWEST_PX);
    let has_buttons = canvas.closest(".stage-area").is_ok_and(|area| area.is_some());
    let view = View { height_px: height_to_fill(canvas), has_buttons, ..View::of_width(width_px) };
    Some(Stagehand::new(playback, more, painter, view))
}

fn resize(hand: &mut Stagehand, canvas: &HtmlElement) {
    if canvas.client_width() > 0 {
        hand.set_size(canvas.client_width().into(), height_to_fill(canvas));
    }
}
