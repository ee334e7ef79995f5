//! The component: the picture with its buttons, a caption and a text description.

use std::sync::Arc;

use crate::animator::canvas::{Canvas, Picture};
use crate::sentence::with_identifiers;
use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::close_up::CloseUp;
use leptos::prelude::*;
use web_platform::build::IS_PRERENDER;
use web_sys::{HtmlElement, MouseEvent};

use super::drawing::Button;
use super::fit;
use crate::paint::shape::{Bounds, rect};
use crate::paint::viewport::Viewport;
use crate::pictures::cluster::{node_key, place_button};
use web_platform::signals::set_if_changed;

/// Takes a stage's place on the page. `on_select` also gets the button's bounds in the viewport.
#[component]
pub fn CloseUpView(
    frame: Memo<Arc<CloseUp>>,
    playing: Signal<bool>,
    selected: Signal<Option<Target>>,
    on_select: Callback<(Target, Bounds)>,
    /// With it, each process has a slot for a button.
    #[prop(default = None)]
    slots_moved: Option<Trigger>,
) -> impl IntoView {
    let buttons = RwSignal::new(Vec::<Button>::new());
    let draw = Box::new(move |size| {
        let drawing = fit(&frame.get(), size, slots_moved.is_some());
        set_if_changed(
            buttons,
            drawing.buttons.iter().filter(|_| !IS_PRERENDER).map(|it| scaled(it, drawing.scale)).collect(),
        );
        Picture {
            viewport: Viewport::scaled(drawing.width, drawing.height, drawing.scale),
            shapes: drawing.shapes,
            focus: drawing.focus,
        }
    });
    let overlay = view! {
        <For each=move || buttons.get() key=|it| it.name.clone() let:it>{button(it, buttons, selected, on_select)}</For>
    };
    let caption = Memo::new(move |_| frame.read().caption.clone());
    let second = Memo::new(move |_| frame.read().now.0 / 1_000);
    let description = Memo::new(move |_| {
        second.track();
        if playing.get() { frame.get_untracked() } else { frame.get() }.describe()
    });
    view! {
        <figure class="stage close-up">
            {Canvas { label: CloseUp::LABEL, draw, slots_moved, overlay: overlay.into_any() }.into_view()}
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
