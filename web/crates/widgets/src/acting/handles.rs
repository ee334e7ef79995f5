//! Buttons on the things in a picture. Each lies in the slot that the layout has reserved for it.

use kafka_lab_view::actions::Target;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_drawing::kit::button::{self, SLOT_PREFIX, fitted_label};
use web_platform::signals::set_if_changed;
use web_sys::Element;

use web_drawing::paint::shape::{Bounds, rect};
use web_platform::animation::use_animation_frames;
use web_platform::dom::{find_all, observe_size, set_style_px};
use web_platform::words::handling as words;
use web_playback::player::Playback;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handle {
    pub target: Target,
    pub label: String,
    pub name: String,
    /// It continues the story.
    pub is_cue: bool,
}

impl Handle {
    fn key(&self) -> String {
        format!("{:?}", self.target)
    }
}

/// At most one handle for each target. It goes beside the picture's element. It `is_busy` while a story plays.
#[component]
pub fn Handles(
    playback: Playback,
    handles: Memo<Vec<Handle>>,
    is_busy: Memo<bool>,
    on_press: Callback<Handle>,
) -> impl IntoView {
    let layer = NodeRef::<Div>::new();
    let is_stale = RwSignal::new(false);
    let (resized, slot_widths) = (Trigger::new(), RwSignal::new(Vec::new()));
    layer.on_load(move |layer| observe_size(&layer, Box::new(move || resized.notify())));
    let follow_slots = move || {
        let widths = layer.get_untracked().and_then(|layer| dock(&layer, &handles.read_untracked()));
        set_if_changed(slot_widths, widths.unwrap_or_default());
    };
    Effect::new(move |_| {
        playback.painted.track();
        resized.track();
        layer.track();
        follow_slots();
    });
    // New buttons are in the document by the next frame.
    Effect::new(move |_| {
        handles.track();
        resized.track();
        is_stale.set(true);
    });
    use_animation_frames(is_stale.into(), move |_| {
        is_stale.set(false);
        follow_slots();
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
        // A double click on the story's own action shouldn't start an experiment too.
        let press = move |event: web_sys::MouseEvent| {
            if event.detail() < 2 || !is_busy.get_untracked() {
                on_press.run(handle.get_untracked());
            }
        };
        view! {
            <button class="handle" class:is-cue=move || handle.read().is_cue type="button"
                class:is-bare=move || label.read().is_empty() class:is-in-motion=move || is_busy.get()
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

/// Puts each button into its slot, or hides it. Returns their targets, with the slots' unscaled widths.
fn dock(layer: &Element, handles: &[Handle]) -> Option<Vec<(Target, f64)>> {
    let stage = layer.closest(".stage-area").ok()??.query_selector(".stage-canvas, .cluster-canvas").ok()??;
    let buttons = find_all(layer, ".handle");
    let (origin, visible) = (bounds(layer), bounds(&stage));
    let slot_of = |target: Target| {
        let owner = match target {
            Target::Message(id) => format!("message/{id}"),
            Target::Uplink(id) => format!("uplink/{id}"),
            Target::Group => "group".to_owned(),
            Target::Link(link) => format!("{}-{}", link.from, link.to),
            other => other.node()?.to_string(),
        };
        let slot = stage.query_selector(&format!("[data-key='{SLOT_PREFIX}{owner}']")).ok()??;
        let area =
            Some(bounds(&slot)).filter(|it| it.height > 0.0 && it.y >= visible.y && it.bottom() <= visible.bottom())?;
        Some((area, slot.get_attribute("class")?))
    };
    // All slots are measured before any button is moved.
    let docked = buttons.iter().zip(handles);
    let docked = Vec::from_iter(docked.map(|(button, handle)| (button, handle.target, slot_of(handle.target))));
    let widths = docked.into_iter().map(|(button, target, slot)| {
        _ = button.toggle_attribute_with_force("data-placed", slot.is_some());
        let (area, class) = slot.unwrap_or((origin, String::new()));
        set_slot_class(button, class.trim_start_matches("shape"));
        let lengths = [area.right() - origin.x, area.y - origin.y, area.width, area.height];
        for (name, length) in ["left", "top", "--slot-width", "--slot-height"].into_iter().zip(lengths) {
            set_style_px(button.unchecked_ref(), name, length);
        }
        (target, (area.width / area.height.max(1.0) * button::HEIGHT).round())
    });
    Some(widths.collect())
}

/// A button wears its slot's classes, which `data-slot` remembers.
fn set_slot_class(button: &Element, class: &str) {
    let old = button.get_attribute("data-slot").unwrap_or_default();
    if old != class {
        old.split_whitespace().for_each(|name| _ = button.class_list().remove_1(name));
        class.split_whitespace().for_each(|name| _ = button.class_list().add_1(name));
        _ = button.set_attribute("data-slot", class);
    }
}
