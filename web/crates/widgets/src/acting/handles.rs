//! Buttons on the things in a picture. They are laid over it, so they work on every kind of picture.

use std::ops::Range;

use kafka_lab_view::actions::Target;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::Element;

use web_drawing::stage::placement::place;
use web_drawing::stage::shape::{Bounds, grow, rect};
use web_platform::animation::use_animation_frames;
use web_platform::dom::{find_all, observe_size, set_style_px};
use web_platform::words::handling as words;
use web_playback::player::Playback;

/// A button covers no text, and no shape of these sizes: a record, a slot for one, a meter or a mark.
const SMALL_SHAPE_PX: Range<f64> = 3.0..130.0;
/// A picture may still glide or be resized after its last frame, so it is measured again after these many.
const MEASURED_FRAMES: [u32; 3] = [1, 4, 30];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handle {
    /// Without one, the button goes wherever there is room.
    pub target: Option<Target>,
    pub label: String,
    pub name: String,
    /// It continues the story, so it is shown even if its target isn't.
    pub is_cue: bool,
}

impl Handle {
    fn key(&self) -> String {
        format!("{:?}", self.target)
    }
}

/// At most one handle for each target. It goes beside the picture's element.
#[component]
pub fn Handles(playback: Playback, handles: Memo<Vec<Handle>>, on_press: Callback<Handle>) -> impl IntoView {
    let layer = NodeRef::<Div>::new();
    let frames = RwSignal::new(0);
    layer.on_load(move |layer| observe_size(&layer, Box::new(move || frames.set(0))));
    Effect::new(move |_| {
        playback.painted.track();
        handles.track();
        frames.set(0);
    });
    let is_measuring = Memo::new(move |_| Some(&frames.get()) < MEASURED_FRAMES.last());
    use_animation_frames(is_measuring.into(), move |_| {
        *frames.write() += 1;
        if let Some(layer) = layer.get_untracked().filter(|_| MEASURED_FRAMES.contains(&frames.get_untracked())) {
            arrange(&layer, &handles.read_untracked());
        }
    });
    // A button keeps its element, and so the focus, when "Crash" becomes "Start".
    let button = move |first: Handle| {
        let handle = Memo::new(move |_| {
            handles.read().iter().find(|other| other.target == first.target).unwrap_or(&first).clone()
        });
        view! {
            <button class="handle" class:is-cue=move || handle.read().is_cue type="button"
                aria-label=move || handle.get().name on:click=move |_| on_press.run(handle.get_untracked())>
                {move || handle.get().label}
            </button>
        }
    };
    view! {
        <div class="handles" role="group" aria-label=words::LABEL node_ref=layer>
            <For each=move || handles.get() key=Handle::key children=button/>
        </div>
    }
}

fn bounds(element: &Element) -> Bounds {
    let area = element.get_bounding_client_rect();
    rect(area.x(), area.y(), area.width(), area.height())
}

fn anchor(picture: &Element, target: Target) -> Option<Bounds> {
    let selector = match target {
        Target::Link(link) => format!("[data-key='wire/{}-{}'] .hit", link.from, link.to),
        Target::Message(id) => format!("[data-key='message/{id}'], [data-key^='message/{id}/']"),
        Target::Uplink(id) => format!("[data-key='uplink/{id}']"),
        Target::Group => "[data-key='vacancy']".to_owned(),
        _ => format!("[data-key='body/{node}'], [data-node='{node}']", node = target.node()?),
    };
    picture.query_selector(&selector).ok()?.as_ref().map(bounds)
}

/// A button that finds no room is hidden. Its action is still on its thing's card.
fn arrange(layer: &Element, handles: &[Handle]) -> Option<()> {
    let picture = layer.closest(".stage-area").ok()??.query_selector(".stage-canvas, .cluster-canvas").ok()??;
    let (origin, visible) = (bounds(layer), grow(bounds(&picture), -2.0));
    let mut taken: Vec<_> = find_all(
        &picture,
        "g > :is(rect, path):not(.hit, .cv-body, .subject-glow, .wire-line, .connection, .verdict-path)",
    )
    .iter()
    .map(bounds)
    .collect();
    taken.retain(|area| SMALL_SHAPE_PX.contains(&area.width) && SMALL_SHAPE_PX.contains(&area.height));
    taken.extend(find_all(&picture, "text, [data-key^='wire/'] .hit, [data-key^='position/']").iter().map(bounds));
    let bodies: Vec<_> = find_all(&picture, ".cv-body").iter().map(bounds).collect();
    let mut buttons: Vec<_> = find_all(layer, ".handle").into_iter().zip(handles).collect();
    buttons.sort_by_key(|(_, handle)| !handle.is_cue);
    let places = Vec::from_iter(buttons.iter().map(|(button, handle)| {
        let size = (bounds(button).width, bounds(button).height);
        let on_target = handle.target.and_then(|target| anchor(&picture, target)).and_then(|anchor| {
            // On another thing's box, it would seem to belong to that.
            let is_wire = matches!(handle.target, Some(Target::Link(_) | Target::Message(_)));
            let others = bodies.iter().filter(|body| !is_wire && !body.overlaps(grow(anchor, -4.0)));
            place(size, anchor, visible, &Vec::from_iter(others.chain(&taken).copied()))
        });
        // A step that hides its producer can still be written to.
        let is_writer = matches!(handle.target, Some(Target::Producer(_))) && handles.first() == Some(*handle);
        let is_essential = handle.is_cue || handle.target.is_none();
        let anywhere = || {
            let clear = place(size, visible, visible, &[&bodies[..], &taken[..]].concat());
            clear.or_else(|| is_essential.then(|| place(size, visible, visible, &taken))?)
        };
        let found = on_target.or_else(|| (is_essential || is_writer).then(anywhere).flatten());
        taken.extend(found);
        found
    }));
    for ((button, _), found) in buttons.iter().zip(places) {
        button.toggle_attribute_with_force("data-placed", found.is_some()).ok()?;
        let at = found.unwrap_or(origin);
        set_style_px(button.unchecked_ref(), "left", at.x - origin.x);
        set_style_px(button.unchecked_ref(), "top", at.y - origin.y);
    }
    Some(())
}
