//! The component: the picture with its buttons, a caption and a text description.

use kafka_lab_model::ids::Tick;
use std::sync::Arc;

use super::Origins;
use crate::caption::caption_links;
use crate::sentence::with_identifiers;
use kafka_lab_view::cluster::{ClusterFrame, Entity, LABEL, REPLAY_NOTE};
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_platform::animation::use_animation_frames;
use web_platform::build::{IS_BROWSER, IS_PRERENDER};
use web_platform::signals::set_if_changed;
use web_sys::{HtmlElement, MouseEvent};

use super::layout::{Pin, rect};
use super::surface::{Selection, Surface};
use super::turns::{Turn, Turns};
use web_platform::dom::observe_size;

const WIDTH_PX_MIN: f64 = 300.0;
/// How often the description changes during playback, in real time.
const DESCRIPTION_INTERVAL_MS: f64 = 1_000.0;

/// Draws `frame` whenever it changes. It fills its parent, which must be a flex column with a definite height.
#[component]
pub fn ClusterView(
    #[prop(into)] frame: Signal<Arc<ClusterFrame>>,
    #[prop(optional, into)] selected: Signal<Option<Entity>>,
    /// Without it, the picture has no buttons.
    #[prop(optional, into)]
    on_select: Option<Callback<Selection>>,
    /// Only logs have buttons.
    #[prop(optional)]
    selects_records: bool,
    #[prop(into)] playing: Signal<bool>,
    /// For a run that follows the wall clock. Records then move by this, and all else waits for its [`Turn`].
    #[prop(optional, into)]
    clock: Option<Signal<Tick>>,
    /// A prerendered page gets a still picture in each of these sizes, narrowest first.
    #[prop(optional)]
    still_sizes: Option<[(f64, f64); 3]>,
    /// With it, each process has a slot for a button.
    #[prop(optional)]
    slots_moved: Option<Trigger>,
    #[prop(optional)] origins: Origins,
    #[prop(optional, into)] pins: Signal<Vec<Pin>>,
) -> impl IntoView {
    let stills = if IS_PRERENDER { still_sizes.map(|sizes| stills(&frame.get_untracked(), sizes)) } else { None };
    let turns = if clock.is_some() { Turns::from_context() } else { Turns::default() };
    let canvas: NodeRef<Div> = NodeRef::new();
    let size = RwSignal::new(None::<(f64, f64)>);
    let (mounted, is_gliding) = (StoredValue::new_local(None::<Surface>), RwSignal::new(false));
    let update = move |change: &dyn Fn(&mut Surface) -> Result<(), wasm_bindgen::JsValue>| {
        if let Some(surface) = mounted.write_value().as_mut() {
            change(surface).unwrap_or_else(|error| web_sys::console::error_1(&error));
            set_if_changed(is_gliding, surface.is_gliding());
        }
    };
    use_animation_frames(is_gliding.into(), move |ms| update(&|surface| surface.advance(ms)));
    Effect::new(move |_| {
        let Some(canvas) = canvas.get() else { return };
        let is_selectable: fn(Entity) -> bool = match on_select {
            None => |_| false,
            Some(_) if selects_records => |entity| matches!(entity, Entity::Partition(_)),
            Some(_) => |_| true,
        };
        let mut surface = Surface::new(&canvas, is_selectable, slots_moved).ok();
        surface.iter_mut().for_each(|it| it.origins.clone_from(&origins));
        mounted.set_value(surface);
        observe_size(&canvas.clone(), Box::new(move || size.set(drawable_size(&canvas))));
    });
    Effect::new(move |_| {
        let (frame, selected, Some(size)) = (frame.get(), selected.get(), size.get()) else { return };
        let now = clock.map_or(frame.now, |clock| clock.get());
        let pins = pins.get();
        update(&|surface| surface.draw(&frame, &pins, now, size, turns).and_then(|()| surface.select(selected)));
    });
    let on_click = move |event: MouseEvent| {
        let Some(on_select) = on_select else { return };
        let Some(button) = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok()) else { return };
        let at = button.get_bounding_client_rect();
        let (anchor, px) = (rect(at.x(), at.y(), at.width(), at.height()), f64::from(event.client_x()) - at.x());
        let Some(selection) = mounted.with_value(|it| it.as_ref()?.selection(&button, anchor, px)) else { return };
        // Safari doesn't focus a button that is clicked.
        _ = button.focus();
        on_select.run(selection);
    };
    let caption = Memo::new(move |_| frame.get().caption.clone());
    let described_at = StoredValue::new(0.0);
    let description = Memo::new(move |last: Option<&String>| {
        let (frame, playing) = (frame.get(), playing.get());
        let now = if IS_BROWSER { js_sys::Date::now() } else { 0.0 };
        let is_fresh = playing && (now - described_at.get_value()).abs() < DESCRIPTION_INTERVAL_MS;
        last.filter(|_| is_fresh || !turns.is_due(Turn::Prepare)).cloned().unwrap_or_else(|| {
            described_at.set_value(now);
            frame.describe()
        })
    });
    view! {
        <figure class="cluster">
            <div class="cluster-canvas" role="group" aria-label=LABEL node_ref=canvas on:click=on_click
                tabindex=(on_select.is_none() || selects_records).then_some("0")>{stills}</div>
            <div class="unseen cluster-description">{move || with_identifiers(&description.read())}</div>
            <figcaption>
                <p class="cluster-caption" aria-live="polite">
                    {move || with_identifiers(&caption.read())} {caption_links()}
                </p>
                <p class="cluster-note">{REPLAY_NOTE}</p>
            </figcaption>
        </figure>
    }
}

/// The style sheet shows the one that fits.
fn stills(frame: &ClusterFrame, sizes: [(f64, f64); 3]) -> AnyView {
    let pictures = ["phone", "middle", "wide"].into_iter().zip(sizes).map(|(name, (width, height))| {
        view! { <div class=format!("first-picture {name}") inner_html=super::picture(frame, width, height)></div> }
    });
    pictures.collect_view().into_any()
}

fn drawable_size(canvas: &HtmlElement) -> Option<(f64, f64)> {
    let (width, height) = (f64::from(canvas.client_width()), f64::from(canvas.client_height()));
    (width > 0.0).then_some((width.max(WIDTH_PX_MIN), height))
}
