//! The component: the picture with its buttons, a caption and a text description.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use crate::sentence::with_identifiers;
use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::close_up::CloseUp;
use leptos::html::Div;
use leptos::prelude::*;
use web_platform::build::IS_PRERENDER;
use web_sys::{HtmlElement, MouseEvent};

use super::drawing::Button;
use super::{fit, picture};
use crate::animator::{Animator, CHANGE_MS};
use crate::paint::painter::Painter;
use crate::paint::shape::{Bounds, Plane, rect};
use crate::paint::svg_text;
use crate::paint::viewport::Viewport;
use crate::pictures::cluster::{node_key, place_button};
use web_platform::animation::{use_animation_frames, wants_motion, wants_transitions};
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
    // Stages count up from 0, and cluster views down from the maximum.
    static NEXT_ID: AtomicU32 = AtomicU32::new(u32::MAX / 2);
    let surface = StoredValue::new_local(None::<(Painter, Animator)>);
    let paint = move |change: &dyn Fn(&mut Animator)| {
        if let Some((painter, animator)) = surface.write_value().as_mut() {
            change(animator);
            animator.paint(painter).unwrap_or_else(|error| web_sys::console::error_1(&error));
            set_if_changed(is_moving, animator.is_moving());
        }
    };
    Effect::new(move |_| {
        let Some((canvas, host)) = canvas.get().zip(host.get()) else { return };
        let painter = Painter::new(&host, NEXT_ID.fetch_add(1, Ordering::Relaxed));
        surface.set_value(painter.ok().zip(Some(Animator::default())));
        let observed = canvas.clone();
        let measure = move || set_if_changed(size, Some((f64::from(canvas.client_width()), height_to_fill(&canvas))));
        measure();
        observe_size(&observed, Box::new(measure));
    });
    Effect::new(move |earlier_size: Option<Option<_>>| {
        let (frame, size) = (frame.get(), size.get()?);
        let (mut drawing, has_motion) = (fit(&frame, size), wants_motion());
        drawing.shapes.retain(|shape| has_motion || shape.plane != Plane::Fixed);
        set_if_changed(buttons, drawing.buttons.iter().map(|it| scaled(it, drawing.scale)).collect());
        let duration_ms = if earlier_size == Some(Some(size)) && wants_transitions() { CHANGE_MS } else { 0.0 };
        paint(&|animator| {
            let in_flight = drawing.shapes.iter().filter(|shape| shape.plane == Plane::Fixed);
            in_flight.for_each(|shape| animator.steer(&shape.key, shape.at));
            animator.retarget(
                &drawing.shapes,
                Viewport::scaled(drawing.width, drawing.height, drawing.scale),
                duration_ms,
            );
        });
        Some(size)
    });
    use_animation_frames(is_moving.into(), move |ms| paint(&|animator| animator.advance(ms)));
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
