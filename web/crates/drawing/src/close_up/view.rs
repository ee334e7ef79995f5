//! The component: the picture with its buttons, a caption and a text description.

use std::sync::Arc;

use crate::sentence::with_identifiers;
use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::close_up::CloseUp;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsValue;
use web_platform::build::IS_PRERENDER;
use web_sys::{HtmlElement, MouseEvent};

use super::drawing::Button;
use super::surface::Surface;
use super::{fit, picture};
use crate::cluster::{node_key, place_button};
use crate::stage::shape::{Bounds, Plane, rect};
use crate::stage::svg_text;
use web_platform::animation::{use_animation_frames, wants_motion};
use web_platform::dom::{height_to_fill, observe_size};
use web_platform::signals::set_if_changed;

/// Takes a stage's place on the page. `on_select` also gets the button's bounds in the viewport.
#[component]
pub fn CloseUpView(
    frame: Memo<Arc<CloseUp>>,
    playing: Signal<bool>,
    selected: Signal<Option<Target>>,
    on_select: Callback<(Target, Bounds)>,
) -> impl IntoView {
    let (canvas, host) = (NodeRef::<Div>::new(), NodeRef::<Div>::new());
    let (size, buttons, is_moving) = (RwSignal::new(None), RwSignal::new(Vec::<Button>::new()), RwSignal::new(false));
    let surface = StoredValue::new_local(None::<Surface>);
    let paint = move |act: &dyn Fn(&mut Surface) -> Result<(), JsValue>| {
        if let Some(surface) = surface.write_value().as_mut() {
            act(surface).unwrap_or_else(|error| web_sys::console::error_1(&error));
            set_if_changed(is_moving, surface.is_moving());
        }
    };
    Effect::new(move |_| {
        let Some((canvas, host)) = canvas.get().zip(host.get()) else { return };
        surface.set_value(Surface::new(&host).ok());
        let observed = canvas.clone();
        let measure = move || set_if_changed(size, Some((f64::from(canvas.client_width()), height_to_fill(&canvas))));
        measure();
        observe_size(&observed, Box::new(measure));
    });
    // The last frame of a playback glides too.
    Effect::new(move |was_playing: Option<bool>| {
        let (frame, is_playing, Some(size)) = (frame.get(), playing.get(), size.get()) else { return false };
        paint(&|surface| {
            let (mut drawing, has_motion) = (fit(&frame, size), wants_motion());
            drawing.shapes.retain(|shape| has_motion || shape.plane != Plane::Fixed);
            set_if_changed(buttons, drawing.buttons.iter().map(|it| scaled(it, drawing.scale)).collect());
            surface.show(drawing, has_motion && (is_playing || was_playing == Some(true)))
        });
        is_playing
    });
    use_animation_frames(is_moving.into(), move |ms| paint(&|surface| surface.advance(ms)));
    let caption = Memo::new(move |_| frame.read().caption.clone());
    let second = Memo::new(move |_| frame.read().now.0 / 1_000);
    let description = Memo::new(move |_| {
        second.track();
        if playing.get() { frame.get_untracked() } else { frame.get() }.describe()
    });
    let stills = IS_PRERENDER.then(|| svg_text::arrangements(&|width| picture(&frame.get_untracked(), (width, None))));
    view! {
        <figure class="stage close-up">
            <div class="stage-canvas" role="group" aria-label=CloseUp::LABEL node_ref=canvas>
                <div node_ref=host inner_html=stills></div>
                <For each=move || buttons.get() key=|it| it.name.clone() let:it>
                    {button(it, buttons, selected, on_select)}
                </For>
            </div>
            <figcaption class="stage-caption">{move || with_identifiers(&caption.read())}</figcaption>
            <div class="unseen stage-words">{move || description.get()}</div>
        </figure>
    }
}

fn scaled(button: &Button, scale: f64) -> Button {
    let Bounds { x, y, width, height } = button.bounds;
    Button { bounds: rect(x * scale, y * scale, width * scale, height * scale), ..button.clone() }
}

/// It keeps its element, and so the focus, when it moves.
fn button(
    Button { target, name, .. }: Button,
    all: RwSignal<Vec<Button>>,
    selected: Signal<Option<Target>>,
    on_select: Callback<(Target, Bounds)>,
) -> AnyView {
    let node = NodeRef::<leptos::html::Button>::new();
    Effect::new(move |_| {
        let bounds = all.read().iter().find(|it| it.target == target)?.bounds;
        let element: HtmlElement = node.get()?.into();
        place_button(&element, bounds).ok()
    });
    let press = move |event: MouseEvent| {
        let element = event_target::<HtmlElement>(&event);
        let at = element.get_bounding_client_rect();
        // Safari doesn't focus a button that is clicked.
        _ = element.focus();
        on_select.run((target, rect(at.x(), at.y(), at.width(), at.height())));
    };
    let key = if let Target::Entity(entity) = target { Some(node_key(entity)) } else { None };
    view! {
        <button class="cluster-button" class:is-selected=move || selected.get() == Some(target) type="button"
            aria-label=name data-node=key on:click=press node_ref=node></button>
    }
    .into_any()
}
