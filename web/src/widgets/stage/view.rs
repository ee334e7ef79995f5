//! The stage the picture, its caption, and its text for who does not see it.

use std::cell::Cell;
use std::sync::atomic::{AtomicU32, Ordering};

use kafka_lab::words;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{
    HtmlElement, IntersectionObserver, IntersectionObserverEntry, KeyboardEvent, PointerEvent, ResizeObserver,
};

use super::pointing;
use super::stagehand::Stagehand;
use super::turning::Turning;
use crate::drawing::sentence::sentence;
use crate::drawing::stage::layers::{self, More};
use crate::drawing::stage::painter::Painter;
use crate::drawing::stage::{View, svg_text};
use crate::platform::animation::wants_motion;
use crate::playback::player::words::stage as stage_words;
use crate::playback::player::{Idle, Playback};

/// The picture of what `playback` shows, with `more` over the standard layers. Arrow keys on it go from thing to thing;
/// a click chooses one.
#[component]
pub fn Stage(playback: Playback, #[prop(optional)] more: Option<More>) -> impl IntoView {
    let idle = RwSignal::new(None::<Idle>);
    let work = StoredValue::new_local(None::<Work>);
    Effect::new(move |_| {
        playback.commands().track();
        playback.frame().track();
        playback.question().track();
        playback.candidate().track();
        let selected = playback.selected.get();
        playback.set_motion(wants_motion());
        with_turning(work, |turning| turning.with_hand(|hand| hand.select(selected)));
    });
    let canvas: NodeRef<Div> = NodeRef::new();
    Effect::new(move |_| {
        if let Some(canvas) = canvas.get() {
            work.set_value(Work::begin(playback, &canvas, idle, more.clone()));
        }
    });
    let first = cfg!(feature = "ssr").then(|| {
        let frame = playback.frame().get_untracked();
        svg_text::first_picture(layers::STANDARD, &frame, &words::describe(&frame))
    });
    view! {
        <figure class="stage">
            <div class="stage-canvas" role="group" aria-label=stage_words::LABEL node_ref=canvas inner_html=first
                on:scroll:capture=move |_| with_turning(work, Turning::scrolled)
                on:click=move |event| with_turning(work, |turning| pointing::click(turning, playback, &event))
                on:keydown=move |event| on_key(work, playback, &event)
                on:pointerdown=move |event| on_press(work, playback, &event)
                on:pointermove=move |event| on_drag(work, playback, &event)
                on:pointerup=move |_| let_go(work)
                on:pointercancel=move |_| let_go(work)
            ></div>
            <p class="stage-idle" aria-hidden="true">{move || idle.get().map_or_else(String::new, said)}</p>
            <figcaption class="stage-caption">{move || sentence(playback.frame().get().caption.clone())}</figcaption>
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
        playback.reel().track();
        let frame = if playback.playing().get() { playback.frame().get_untracked() } else { playback.frame().get() };
        words::describe(&frame)
    });
    view! { <div class="unseen stage-words">{move || described.get()}</div> }
}

type Held = StoredValue<Option<Work>, LocalStorage>;

fn with_turning(work: Held, act: impl FnOnce(&Turning)) {
    // Cloned, so that nothing is borrowed while signals run.
    let turning = work.try_with_value(|work| work.as_ref().map(|work| work.turning.clone())).flatten();
    if let Some(turning) = turning {
        act(&turning);
    }
}

fn on_key(work: Held, playback: Playback, event: &KeyboardEvent) {
    with_turning(work, |turning| {
        if pointing::key(turning, playback, event) {
            event.prevent_default();
            event.stop_propagation();
        }
    });
}

fn on_press(work: Held, playback: Playback, event: &PointerEvent) {
    with_turning(work, |turning| {
        if let Some(held_px) = pointing::take_hold(turning, playback, event) {
            work.with_value(|work| {
                if let Some(work) = work {
                    work.held_px.set(Some(held_px));
                    pointing::capture(&work.canvas, event);
                }
            });
        }
    });
}

fn on_drag(work: Held, playback: Playback, event: &PointerEvent) {
    let held_px = work.with_value(|work| work.as_ref().and_then(|work| work.held_px.get()));
    if let Some(held_px) = held_px {
        with_turning(work, |turning| pointing::drag(turning, playback, event, held_px));
    }
}

fn let_go(work: Held) {
    work.with_value(|work| {
        if let Some(work) = work {
            work.held_px.set(None);
        }
    });
}

/// The least that a picture is laid out for.
const NARROWEST_PX: f64 = 320.0;

/// A page sets `--stage-fills: 1` where it gives the stage a definite height.
fn height_to_fill(canvas: &HtmlElement) -> Option<f64> {
    const SCROLLBAR_PX: f64 = 10.0;
    let fills = window().get_computed_style(canvas).ok()??.get_property_value("--stage-fills").ok()?;
    (fills.trim() == "1").then(|| f64::from(canvas.client_height()) - SCROLLBAR_PX)
}

/// Everything a mounted stage holds on to; dropping it lets go of all.
struct Work {
    turning: Turning,
    canvas: HtmlElement,
    /// While an answer is dragged: how far from it the pointer holds it.
    held_px: Cell<Option<f64>>,
    sizes: ResizeObserver,
    sight: IntersectionObserver,
    _on_size: Closure<dyn FnMut()>,
    _on_sight: Closure<dyn FnMut(js_sys::Array)>,
}

impl Work {
    /// `None` when the document refuses; the page then has its words without the picture.
    fn begin(
        playback: Playback,
        canvas: &HtmlElement,
        idle: RwSignal<Option<Idle>>,
        more: Option<More>,
    ) -> Option<Self> {
        static STAGES: AtomicU32 = AtomicU32::new(0);
        let painter = Painter::new(canvas, STAGES.fetch_add(1, Ordering::Relaxed)).ok()?;
        // A part that comes late is not laid out yet; `sizes` tells its width as soon as it is.
        let width_px = f64::from(canvas.client_width()).max(NARROWEST_PX);
        let view = View { height_px: height_to_fill(canvas), ..View::of_width(width_px) };
        let turning = Turning::new(playback, Stagehand::new(playback, more, painter, view), idle);

        let (turned, measured) = (turning.clone(), canvas.clone());
        let on_size = Closure::<dyn FnMut()>::new(move || {
            let width_px = f64::from(measured.client_width());
            if width_px > 0.0 {
                turned.with_hand(|hand| hand.set_size(width_px, height_to_fill(&measured)));
            }
        });
        let sizes = ResizeObserver::new(on_size.as_ref().unchecked_ref()).ok()?;
        sizes.observe(canvas);

        let turned = turning.clone();
        let on_sight = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let last = entries.get(entries.length().saturating_sub(1));
            if let Ok(entry) = last.dyn_into::<IntersectionObserverEntry>() {
                turned.set_seen(entry.is_intersecting());
            }
        });
        let sight = IntersectionObserver::new(on_sight.as_ref().unchecked_ref()).ok()?;
        sight.observe(canvas);

        turning.wake();
        Some(Work {
            turning,
            canvas: canvas.clone(),
            held_px: Cell::new(None),
            sizes,
            sight,
            _on_size: on_size,
            _on_sight: on_sight,
        })
    }
}

impl Drop for Work {
    fn drop(&mut self) {
        self.turning.end();
        self.sizes.disconnect();
        self.sight.disconnect();
    }
}
