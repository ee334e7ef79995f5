//! The real controls on a box. Knobs and buttons are transparent, because the drawing has their faces.

use kafka_lab_design::topology::{CrashTarget, Edit, NodeId, Setting};
use leptos::ev::Event;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::HtmlInputElement;

use crate::board::Board;
use crate::diagram::{Control, Layout};
use crate::{live_words, words};
use web_platform::dom::set_style_px;
use web_platform::lists::unique;

#[component]
pub(super) fn Controls(board: Board, node: NodeId, layout: Memo<Option<Layout>>, scale: Memo<f64>) -> impl IntoView {
    let slots = Memo::new(move |_| layout.read().as_ref().and_then(|it| Some(it.node(node)?.interior.slots.clone())));
    let controls = move || slots.get().into_iter().flatten().map(|slot| slot.control);
    let placed = move |control: Control| {
        let element = NodeRef::<Div>::new();
        Effect::new(move |_| {
            let (element, at) = (element.get()?, slots.get()?.into_iter().find(|it| it.control == control)?.bounds);
            for (property, px) in [("left", at.x), ("top", at.y), ("width", at.width), ("height", at.height)] {
                set_style_px(&element, property, px * scale.get());
            }
            Some(())
        });
        let inner = match control {
            Control::Knob(owner, setting) => knob(board, owner, setting),
            Control::Traffic => dial(board),
            Control::Crash(target) => crash_button(board, target, Some(node)),
        };
        view! { <div class="design-control" node_ref=element>{inner}</div> }
    };
    // Meanwhile, a press anywhere on a box means that box.
    let is_inert = move || {
        let is_picking = board.editing.connecting.get().is_some() || board.blaming.asked.get().is_some();
        is_picking || board.player.is_watching() || board.player.inspection.is_on.get()
    };
    view! {
        <div inert=move || is_inert()>
            <For each=controls key=|control| format!("{control:?}") children=placed/>
        </div>
    }
}

fn knob(board: Board, owner: NodeId, setting: Setting) -> AnyView {
    let current = Memo::new(move |_| board.system.get().get(owner, setting));
    let values = move || {
        let system = board.system.get();
        unique(setting.choices(&system.topology, &system.context).into_iter().chain([current.get()]), String::eq)
    };
    let option = move |value: String| {
        let (label, own) = (live_words::knob_value(setting, &value), value.clone());
        view! { <option value=value prop:selected=move || *current.read() == own>{label}</option> }
    };
    let choose = move |event: Event| {
        let value = event_target_value(&event);
        let done = live_words::changed(&words::setting(setting, &value));
        if board.edit(&Edit::Set(owner, setting, value), done).is_none() {
            event_target::<HtmlInputElement>(&event).set_value(&current.get_untracked());
        }
    };
    let label = move || live_words::knob_of(setting, &board.system.get().name(owner));
    view! {
        <select aria-label=move || label() title=setting.says() on:change=choose>
            <For each=values key=String::clone children=option/>
        </select>
    }
    .into_any()
}

fn dial(board: Board) -> AnyView {
    let player = board.player;
    let percent = move || player.traffic_percent.get().unwrap_or(100);
    view! {
        <input type="range" min="50" max="300" step="25" aria-label=live_words::TRAFFIC_DIAL
            aria-valuetext=move || format!("{}%", percent()) prop:value=move || percent().to_string()
            on:input=move |event| player.set_traffic(event_target_value(&event).parse().unwrap_or(100))/>
    }
    .into_any()
}

/// Crashes it, or starts it again. `place` is the box that the button is on.
pub(super) fn crash_button(board: Board, target: CrashTarget, place: Option<NodeId>) -> AnyView {
    let player = board.player;
    let verb = Memo::new(move |_| live_words::verb(player.flow.read().down.contains(&target)));
    let label = move || {
        let system = board.system.get();
        let name = match place {
            Some(topic @ NodeId::Topic(_)) => live_words::in_topic(&system.target_name(target), &system.name(topic)),
            _ => system.target_name(target),
        };
        format!("{} {name}", verb.get())
    };
    let press = move |event: leptos::ev::MouseEvent| {
        event.stop_propagation();
        player.crash_or_start(target);
    };
    view! {
        <button class="button design-crash" type="button" aria-label=move || label() on:click=press>
            {move || verb.get()}
        </button>
    }
    .into_any()
}
