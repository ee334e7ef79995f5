//! The component: the picture with its buttons, a caption and a text description.

use std::sync::Arc;

use crate::animator::canvas::{Canvas, Picture};
use crate::caption::caption_links;
use crate::sentence::with_identifiers;
use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::close_up::CloseUp;
use kafka_lab_view::record_card::RecordLocation;
use leptos::prelude::*;
use web_platform::build::IS_PRERENDER;
use web_sys::{HtmlElement, MouseEvent};

use super::drawing::{Button, Drawing};
use super::fit;
use crate::paint::shape::{Bounds, point, rect};
use crate::paint::viewport::Viewport;
use crate::pictures::cluster::{node_key, place_button};
use web_platform::signals::set_if_changed;

#[derive(Clone, Copy, Debug)]
pub struct Press {
    pub target: Option<Target>,
    pub record: Option<RecordLocation>,
    /// The button's bounds in the viewport.
    pub anchor: Bounds,
}

/// Takes a stage's place on the page.
#[component]
pub fn CloseUpView(
    frame: Memo<Arc<CloseUp>>,
    playing: Signal<bool>,
    selected: Signal<Option<Target>>,
    /// These records light up.
    copies: Memo<Vec<RecordLocation>>,
    on_select: Callback<Press>,
    /// With it, each process has a slot for a button.
    #[prop(default = None)]
    slots_moved: Option<Trigger>,
) -> impl IntoView {
    let buttons = RwSignal::new(Vec::<Button>::new());
    let drawn = StoredValue::new(Drawing::default());
    let draw = Box::new(move |size| {
        let mut drawing = fit(&frame.get(), size, slots_moved.is_some());
        set_if_changed(
            buttons,
            drawing.buttons.iter().filter(|_| !IS_PRERENDER).map(|it| scaled(it, drawing.scale)).collect(),
        );
        let mut shapes = std::mem::take(&mut drawing.shapes);
        shapes.extend(drawing.highlights(&copies.read()));
        let (viewport, focus) = (Viewport::scaled(drawing.width, drawing.height, drawing.scale), drawing.focus);
        drawn.set_value(drawing);
        Picture { shapes, viewport, focus }
    });
    let on_press = Callback::new(move |(name, event): (String, MouseEvent)| {
        drawn.with_value(|drawing| press(drawing, &name, &event)).into_iter().for_each(|it| on_select.run(it));
    });
    let overlay = view! {
        <For each=move || buttons.get() key=|it| it.name.clone() let:it>{button(it, buttons, selected, on_press)}</For>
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
            <figcaption class="stage-caption">
                {move || with_identifiers(&caption.read())} {caption_links()}
            </figcaption>
            <div class="unseen stage-words">{move || description.get()}</div>
        </figure>
    }
}

fn press(drawing: &Drawing, name: &str, event: &MouseEvent) -> Option<Press> {
    let (button, element) = (drawing.buttons.iter().find(|it| it.name == name)?, event_target::<HtmlElement>(event));
    let at = element.get_bounding_client_rect();
    // Safari doesn't focus a button that is clicked.
    _ = element.focus();
    let [x, y] =
        [f64::from(event.client_x()) - at.x(), f64::from(event.client_y()) - at.y()].map(|px| px / drawing.scale);
    let pointer = (event.detail() > 0).then_some(point(button.bounds.x + x, button.bounds.y + y));
    let (record, anchor) = (drawing.pressed_record(button, pointer), rect(at.x(), at.y(), at.width(), at.height()));
    Some(Press { target: button.target, record, anchor })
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
    on_press: Callback<(String, MouseEvent)>,
) -> AnyView {
    let id = StoredValue::new(name.clone());
    let node = NodeRef::<leptos::html::Button>::new();
    Effect::new(move |_| {
        let bounds = all.read().iter().find(|it| it.name == *id.read_value())?.bounds;
        let element: HtmlElement = node.get()?.into();
        place_button(&element, bounds).ok()
    });
    let press = move |event| on_press.run((id.get_value(), event));
    let is_selected = move || target.is_some() && selected.get() == target;
    let key = if let Some(Target::Entity(entity)) = target { Some(node_key(entity)) } else { None };
    view! {
        <button class="cluster-button" class:is-selected=is_selected type="button"
            aria-label=name data-node=key on:click=press node_ref=node></button>
    }
    .into_any()
}
