//! The stage: its picture, its caption, and its text for those who don't see it.

use kafka_lab_analysis::words;
use kafka_lab_picture::frame;
use leptos::prelude::*;
use web_drawing::caption::{caption_links, publish_caption};
use web_drawing::host::{Host, STILL_WIDTHS, Surface};
use web_drawing::pictures::stage::layers::{self, More};
use web_drawing::pictures::stage::{View, still};
use web_drawing::sentence::{sentence, with_identifiers};
use web_platform::animation::{use_animation_frames, wants_motion};
use web_platform::dom::observe_visibility;
use web_platform::events::closest;
use web_platform::signals::set_if_changed;
use web_playback::player::words::stage as stage_words;
use web_playback::player::{Idle, Playback};

use super::controller::StageController;

/// The picture of what `playback` shows, with `more` over the standard layers. Arrow keys on it go from thing to thing;
/// a click chooses one.
#[component]
pub fn Stage(playback: Playback, #[prop(optional)] more: Option<More>) -> impl IntoView {
    let (host, idle) = (Host::without_clock(), RwSignal::new(None::<Idle>));
    let view = View { has_buttons: host.has_slots, ..View::of_width(STILL_WIDTHS[0]) };
    let view = if host.is_buttonless { view.without_buttons() } else { view };
    let controller = StoredValue::new_local(StageController::new(playback, more, view));
    let update = move |change: &dyn Fn(&mut StageController, &mut Surface)| {
        host.update(|surface| controller.try_update_value(|controller| change(controller, surface)));
    };
    // The loop only runs while there is something to draw and the stage is on the screen.
    let (is_stale, is_seen) = (RwSignal::new(false), RwSignal::new(true));
    let redraw = move |change: &dyn Fn(&mut StageController, &mut Surface)| {
        update(change);
        set_if_changed(is_stale, true);
    };
    use_animation_frames(Signal::derive(move || is_stale.get() && is_seen.get()), move |delta_ms| {
        let is_playing = playback.advance(delta_ms);
        update(&|controller, surface| {
            surface.advance(delta_ms);
            set_if_changed(idle, controller.update(surface));
        });
        host.read(|surface| controller.read_value().describe_answer(surface));
        set_if_changed(is_stale, is_playing || controller.read_value().is_behind || host.is_moving.get_untracked());
    });
    // Otherwise a stage that is hidden in the middle of a move would stay there, half faded.
    Effect::new(move |_| {
        if !is_seen.get() && host.is_moving.get() {
            host.update(Surface::finish);
        }
    });
    Effect::new(move |_| {
        playback.commands.track();
        playback.frame.track();
        playback.question().track();
        playback.candidate.track();
        let selected = playback.selected.get();
        playback.set_motion(wants_motion());
        redraw(&|controller, surface| controller.select(surface, selected.clone()));
    });
    Effect::new(move |_| host.size.get().map(|size| redraw(&|controller, _| controller.resize(size))));
    Effect::new(move |_| host.reader_scroll.get().map(|px| redraw(&|controller, _| controller.scroll(px))));
    Effect::new(move |_| {
        let set_seen = move |is_visible| [is_seen, playback.in_sight].iter().for_each(|it| it.set(is_visible));
        host.frame.get().map(|frame| observe_visibility(&frame, Box::new(set_seen)))
    });
    // An action's button lies in the box too, but looks after itself.
    let on_picture = move |event: &web_sys::Event, handle: &dyn Fn(&mut StageController, &mut Surface)| {
        if closest(event, "button").is_none() {
            update(handle);
        }
    };
    publish_caption(move || playback.frame.read().caption.to_string());
    let said = |idle: Idle| format!("{} {}", words::duration(idle.passes_ms), stage_words::PASSES);
    let stills = |index: usize| {
        let (frame, view) = (playback.frame.get(), View::of_width(STILL_WIDTHS[index]));
        still::picture(layers::STANDARD, &frame, &view, &frame::describe(&frame))
    };
    view! {
        <figure class="stage">
            <div class="stage-canvas" role="group" aria-label=stage_words::LABEL node_ref=host.frame
                on:click=move |event| on_picture(&event, &|stage, surface| stage.click(surface, &event))
                on:keydown=move |event| on_picture(&event, &|stage, surface| stage.key(surface, &event))
                on:pointerdown=move |event| on_picture(&event, &|stage, surface| _ = stage.take_hold(surface, &event))
                on:pointermove=move |event| update(&|stage, surface| _ = stage.drag(surface, &event))
                on:pointerup=move |_| redraw(&|stage, _| _ = stage.let_go(true))
                on:pointercancel=move |_| redraw(&|stage, _| _ = stage.let_go(false))
            >{host.view(&stills, None)}</div>
            <p class="stage-idle" aria-hidden="true">{move || idle.get().map(said).unwrap_or_default()}</p>
            <figcaption class="stage-caption">
                {move || sentence(playback.frame.get().caption.clone())} {caption_links()}
            </figcaption>
            <Described playback/>
        </figure>
    }
}

/// The frame in words, to be read when one wants to. It changes when the run stands still or is replaced.
#[component]
fn Described(playback: Playback) -> impl IntoView {
    let described = Memo::new(move |_| {
        playback.reel.track();
        let frame = if playback.playing.get() { playback.frame.get_untracked() } else { playback.frame.get() };
        frame::describe(&frame)
    });
    view! { <div class="unseen stage-words">{move || with_identifiers(&described.read())}</div> }
}
