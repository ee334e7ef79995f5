//! Buttons for actions. Each lies in the slot that the picture has reserved for it, and moves with that.

use kafka_lab_play::actions::Target;
use leptos::prelude::*;
use web_platform::animation::respond_first;
use web_platform::dom::set_style_px;
use web_platform::words::handling as words;

use super::Host;
use crate::kit::button::{self, fitted_label};
use crate::paint::shape::Bounds;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handle {
    pub target: Target,
    pub label: String,
    pub name: String,
    /// It continues the story.
    pub is_cue: bool,
}

/// A slot that is in view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Slot {
    pub target: Target,
    /// In CSS pixels.
    pub bounds: Bounds,
    pub class: &'static str,
}

/// At most one handle for each target, as a [stage area](super::stage_area)'s buttons. It `is_busy` while a story
/// plays.
#[component]
pub fn Handles(handles: Memo<Vec<Handle>>, is_busy: Memo<bool>, on_press: Callback<Handle>) -> impl IntoView {
    let slots = use_context::<Host>().map(|host| host.slots).unwrap_or_default();
    // A button keeps its element, and so the focus, when "Crash" becomes "Start".
    let button = move |first: Handle| {
        let (target, node) = (first.target, NodeRef::<leptos::html::Button>::new());
        let handle = Memo::new(move |_| handles.read().iter().find(|it| it.target == target).unwrap_or(&first).clone());
        let slot = Memo::new(move |_| slots.read().iter().find(|slot| slot.target == target).copied());
        let width = Memo::new(move |_| {
            slot.get().map(|Slot { bounds, .. }| (bounds.width / bounds.height.max(1.0) * button::HEIGHT).round())
        });
        let label = Memo::new(move |_| {
            // While the story sends one record, the button doesn't name another.
            let (label, width_max) = (handle.get().label, if is_busy.get() { button::WIDTH } else { f64::MAX });
            width.get().map(|width| fitted_label(&label, width_max.min(width))).unwrap_or(label)
        });
        let class = Memo::new(move |_| {
            let states = [
                (handle.read().is_cue, " is-cue"),
                (label.read().is_empty(), " is-bare"),
                (is_busy.get(), " is-in-motion"),
            ];
            let states = states.into_iter().filter(|(is_on, _)| *is_on).map(|(_, name)| name);
            ["handle ", slot.get().map_or("", |slot| slot.class)].into_iter().chain(states).collect::<String>()
        });
        Effect::new(move |_| {
            let Some((element, slot)) = node.get().zip(Some(slot.get())) else { return };
            _ = element.toggle_attribute_with_force("data-placed", slot.is_some());
            let area = slot.map(|slot| slot.bounds).unwrap_or_default();
            let lengths = [area.right(), area.y, area.width, area.height];
            for (name, length) in ["left", "top", "--slot-width", "--slot-height"].into_iter().zip(lengths) {
                set_style_px(&element, name, length);
            }
        });
        // A double click on the story's own action shouldn't start an experiment too.
        let press = move |event: web_sys::MouseEvent| {
            if event.detail() < 2 || !is_busy.get_untracked() {
                let pressed = handle.get_untracked();
                respond_first(&event, move || on_press.run(pressed));
            }
        };
        view! {
            <button class=move || class.get() type="button" aria-label=move || handle.get().name
                title=move || handle.get().name node_ref=node on:click=press>
                {move || label.get()}
            </button>
        }
    };
    view! {
        <div class="handles" role="group" aria-label=words::LABEL>
            <For each=move || handles.get() key=|handle| format!("{:?}", handle.target) children=button/>
        </div>
    }
}
