//! Buttons on the things in a picture. On a stage, each lies in the slot that the layout has reserved. The other
//! pictures have no slots, so they are measured for free room.

use std::ops::Range;

use kafka_lab_view::actions::Target;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_drawing::kit::button::{self, SLOT_PREFIX, fitted_label};
use web_platform::signals::set_if_changed;
use web_sys::Element;

use web_drawing::paint::shape::{Bounds, grow, rect};
use web_drawing::pictures::placement::place;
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

/// At most one handle for each target. It goes beside the picture's element. Presses are ignored while it `is_busy`.
#[component]
pub fn Handles(
    playback: Playback,
    handles: Memo<Vec<Handle>>,
    is_busy: Memo<bool>,
    on_press: Callback<Handle>,
) -> impl IntoView {
    let layer = NodeRef::<Div>::new();
    let frames = RwSignal::new(0);
    let (resized, slot_widths) = (Trigger::new(), RwSignal::new(Vec::new()));
    layer.on_load(move |layer| observe_size(&layer, Box::new(move || resized.notify())));
    // Returns whether any button has no slot, and needs a free place.
    let follow_slots = move |layer: &Element| {
        let widths = dock(layer, &handles.read_untracked()).unwrap_or_default();
        let has_loose = widths.len() < handles.read_untracked().len();
        set_if_changed(slot_widths, widths);
        has_loose
    };
    Effect::new(move |_| {
        playback.painted.track();
        resized.track();
        handles.track();
        layer.get().map(|layer| follow_slots(&layer));
        set_if_changed(frames, 0);
    });
    let is_measuring = Memo::new(move |_| Some(&frames.get()) < MEASURED_FRAMES.last());
    use_animation_frames(is_measuring.into(), move |_| {
        *frames.write() += 1;
        if let Some(layer) = layer.get_untracked().filter(|_| MEASURED_FRAMES.contains(&frames.get_untracked())) {
            match follow_slots(&layer) && !is_busy.get_untracked() {
                true => _ = arrange(&layer, &handles.read_untracked()),
                false => frames.set(u32::MAX),
            }
        }
    });
    // A button keeps its element, and so the focus, when "Crash" becomes "Start".
    let button = move |first: Handle| {
        let handle = Memo::new(move |_| {
            handles.read().iter().find(|other| other.target == first.target).unwrap_or(&first).clone()
        });
        let label = Memo::new(move |_| {
            let Handle { target, label, .. } = handle.get();
            let slot = slot_widths.read().iter().find(|(other, _)| *other == target).map(|(_, width)| *width);
            // While the story sends one record, the button doesn't name another.
            let width_max = if is_busy.get() { button::WIDTH } else { f64::MAX };
            slot.map(|width| fitted_label(&label, width_max.min(width))).unwrap_or(label)
        });
        let press = move |_| _ = (!is_busy.get_untracked()).then(|| on_press.run(handle.get_untracked()));
        view! {
            <button class="handle" class:is-cue=move || handle.read().is_cue type="button"
                class:is-bare=move || label.read().is_empty() aria-disabled=move || is_busy.get().then_some("true")
                aria-label=move || handle.get().name title=move || handle.get().name on:click=press>
                {move || label.get()}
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

/// Puts each button of a stage into its slot, or hides it. Returns their targets, with the slots' unscaled widths.
fn dock(layer: &Element, handles: &[Handle]) -> Option<Vec<(Option<Target>, f64)>> {
    let stage = layer.closest(".stage-area").ok()??.query_selector(".stage:not(.close-up) > .stage-canvas").ok()?;
    let buttons = find_all(layer, ".handle");
    let Some(stage) = stage else {
        buttons.iter().for_each(|button| set_slot_class(button, None));
        return None;
    };
    let (origin, visible) = (bounds(layer), bounds(&stage));
    let slot_of = |target: Option<Target>| {
        let owner = match target? {
            Target::Link(link) => format!("{}-{}", link.from, link.to),
            other => other.node()?.to_string(),
        };
        let slot = stage.query_selector(&format!("[data-key='{SLOT_PREFIX}{owner}']")).ok()??;
        let area =
            Some(bounds(&slot)).filter(|it| it.height > 0.0 && it.y >= visible.y && it.bottom() <= visible.bottom())?;
        Some((area, slot.get_attribute("class")?))
    };
    // A message moves, so it has no slot. All slots are measured before any button is moved.
    let docked = buttons.iter().zip(handles).filter(|(_, it)| !matches!(it.target, Some(Target::Message(_))));
    let docked = Vec::from_iter(docked.map(|(button, handle)| (button, handle.target, slot_of(handle.target))));
    let widths = docked.into_iter().map(|(button, target, slot)| {
        _ = button.toggle_attribute_with_force("data-placed", slot.is_some());
        let (area, class) = slot.unwrap_or((origin, String::new()));
        set_slot_class(button, Some(class.trim_start_matches("shape")));
        let lengths = [area.right() - origin.x, area.y - origin.y, area.width, area.height];
        for (name, length) in ["left", "top", "--slot-width", "--slot-height"].into_iter().zip(lengths) {
            set_style_px(button.unchecked_ref(), name, length);
        }
        (target, (area.width / area.height.max(1.0) * button::HEIGHT).round())
    });
    Some(widths.collect())
}

/// A button wears its slot's classes, which `data-slot` remembers.
fn set_slot_class(button: &Element, class: Option<&str>) {
    let old = button.get_attribute("data-slot");
    if old.as_deref() != class {
        old.unwrap_or_default().split_whitespace().for_each(|name| _ = button.class_list().remove_1(name));
        class.unwrap_or_default().split_whitespace().for_each(|name| _ = button.class_list().add_1(name));
        _ = class
            .map_or_else(|| button.remove_attribute("data-slot"), |class| button.set_attribute("data-slot", class));
    }
}

fn anchor(picture: &Element, target: Target) -> Option<Bounds> {
    let selector = match target {
        Target::Message(id) => format!("[data-key='message/{id}'], [data-key^='message/{id}/']"),
        Target::Uplink(id) => format!("[data-key='uplink/{id}']"),
        Target::Group => "[data-key='vacancy']".to_owned(),
        _ => format!("[data-node='{}']", target.node()?),
    };
    picture.query_selector(&selector).ok()?.as_ref().map(bounds)
}

/// A button that finds no room is hidden. Its action is still on its thing's card.
fn arrange(layer: &Element, handles: &[Handle]) -> Option<()> {
    let picture = layer.closest(".stage-area").ok()??.query_selector(".stage-canvas, .cluster-canvas").ok()??;
    let (origin, visible) = (bounds(layer), grow(bounds(&picture), -2.0));
    let mut taken: Vec<_> = find_all(
        &picture,
        "g > :is(rect, path):not(.hit, .cv-body, .subject-glow, .wire-line, .wire-port, .machine-band, .verdict-path)",
    )
    .iter()
    .map(bounds)
    .collect();
    taken.retain(|area| SMALL_SHAPE_PX.contains(&area.width) && SMALL_SHAPE_PX.contains(&area.height));
    taken.extend(find_all(&picture, "text, .reader").iter().map(bounds));
    let mut placed = Vec::from_iter(find_all(layer, "[data-slot][data-placed]").iter().map(bounds));
    taken.extend(&placed);
    let bodies: Vec<_> = find_all(&picture, ".cv-body, .machine-body").iter().map(bounds).collect();
    let mut buttons: Vec<_> = find_all(layer, ".handle").into_iter().zip(handles).collect();
    buttons.retain(|(button, _)| !button.has_attribute("data-slot"));
    buttons.sort_by_key(|(_, handle)| !handle.is_cue);
    let places = Vec::from_iter(buttons.iter().map(|(button, handle)| {
        let size = (bounds(button).width, bounds(button).height);
        let on_target = handle.target.and_then(|target| anchor(&picture, target)).and_then(|anchor| {
            // On another thing's box, it would seem to belong to that.
            let is_wire = matches!(handle.target, Some(Target::Message(_)));
            let others = bodies.iter().filter(|body| !is_wire && !body.overlaps(grow(anchor, -4.0)));
            let clear = place(size, anchor, visible, &Vec::from_iter(others.chain(&taken).copied()));
            // Nothing goes on until a message is delivered, so its button may cover a label.
            clear.or_else(|| is_wire.then(|| place(size, anchor, visible, &[&placed[..], &[anchor]].concat()))?)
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
        placed.extend(found);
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
