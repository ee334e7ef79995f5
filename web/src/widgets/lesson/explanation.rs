//! A popover that explains whatever was clicked in the picture.

use kafka_lab::words::sentence_case;
use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::{Element, HtmlElement};

use crate::drawing::sentence::{seconds, sentence};
use crate::platform::dom::{find, find_all, set_style_px};
use crate::platform::events::{on_leaving, use_window_event};
use crate::platform::focus::focus_element;
use crate::platform::late::{Late, chunk};
use crate::playback::player::words::explanation as words;
use crate::playback::run::lab::Lab;
use crate::widgets::drawer::{first_reason, touched};
use crate::widgets::inside::Inside;

const GAP_PX: f64 = 10.0;

/// The element that is being explained.
type Anchor = RwSignal<Option<Element>, LocalStorage>;

/// `inside` is given where there is a drawer to lead on to.
#[component]
pub(crate) fn Explanation(lab: Lab, inside: Option<Inside>) -> impl IntoView {
    let anchor: Anchor = RwSignal::new_local(None);
    Effect::new(move |_| {
        // Controls elsewhere can select things too. Zones and groups have a button but no subject.
        let selector = match lab.playback.selected.get() {
            Some(_) => ".stage g[role=button]:focus, .cluster-button:focus",
            None => ".cluster-button:focus",
        };
        anchor.set(find(selector));
    });
    let shown = move || {
        anchor.get().map(|_| view! { <Late class="explanation-late" part=move || popover(lab, inside, anchor)/> })
    };
    view! { {move || shown()} }
}

chunk! { panels:
fn popover(lab: Lab, inside: Option<Inside>, anchor: Anchor) -> AnyView {
    view! { <Popover lab inside anchor/> }.into_any()
}
}

#[component]
fn Popover(lab: Lab, inside: Option<Inside>, anchor: Anchor) -> impl IntoView {
    // While a click also chooses what the tools act on, the popover must not take the focus or catch clicks.
    let is_dialog = untrack(|| inside.is_none_or(|inside| !inside.is_open()) && !lab.has_acts_at_hand.get());
    if is_dialog && inside.is_some() {
        lab.playback.pause();
    }
    let node = NodeRef::<Div>::new();
    let place = move || {
        if let Some((node, anchor)) = node.try_get_untracked().flatten().zip(anchor.try_get_untracked().flatten()) {
            place_beside(&node, &anchor);
        }
    };
    node.on_load(move |node| {
        request_animation_frame(move || {
            place();
            if is_dialog {
                _ = node.focus();
            }
        });
    });
    use_window_event(ev::scroll, move |_| place());
    use_window_event(ev::resize, move |_| place());
    dismiss_when_left(lab, anchor);

    let label = anchor.get_untracked().and_then(|anchor| title_of(&anchor)).unwrap_or_default();
    let subject = lab.playback.selected.get_untracked();
    let event = untrack(|| touched(lab, subject.as_ref()?).filter(|event| lab.can_tell(event)));
    // A reason could give away the answer to an open question.
    let reason = untrack(|| first_reason(lab, subject.as_ref().filter(|_| lab.playback.question().get().is_none())?));
    let why = event.as_ref().map(|event| event.id).filter(|_| is_dialog && inside.is_some()).map(|event| {
        let ask = move |_| {
            close(anchor);
            lab.ask_why(event);
        };
        view! { <button class="button" type="button" on:click=ask>{words::WHY}</button> }
    });
    let last_change = event.map(|event| {
        view! { <p>{sentence(untrack(|| lab.story(&event)))} {format!(" ({})", seconds(event.tick))}</p> }
    });
    view! {
        <div class="explanation" role=if is_dialog { "dialog" } else { "tooltip" } tabindex="-1" node_ref=node
            aria-labelledby="explanation-title" aria-describedby="explanation-text">
            <p id="explanation-title">{sentence_case(label)}</p>
            <div id="explanation-text">{last_change} {reason}</div>
            <p class="explanation-buttons" hidden=!is_dialog>
                {why}
                <button class="button-plain" type="button" on:click=move |_| close(anchor)>{words::CLOSE}</button>
            </p>
        </div>
    }
}

/// A shape's accessible name starts with the text that is drawn on it, which the title needn't repeat.
fn title_of(anchor: &Element) -> Option<String> {
    let name = anchor.get_attribute("aria-label")?;
    let drawn: Vec<String> = find_all(anchor, "text").iter().filter_map(|text| text.text_content()).collect();
    Some(name.strip_prefix(&format!("{}: ", drawn.join(" "))).unwrap_or(&name).to_owned())
}

/// Closes on Escape, when the run moves, and when the reader turns to something else.
fn dismiss_when_left(lab: Lab, anchor: Anchor) {
    let opened_at = lab.playback.moment.get_untracked();
    Effect::new(move |_| {
        if lab.playback.moment.get() != opened_at {
            close(anchor);
        }
    });
    use_window_event(ev::keyup, move |event| {
        if event.key() == "Escape" {
            close(anchor);
        }
    });
    on_leaving(".explanation", move || anchor.set(None));
}

/// Returns the focus to the picture, if the popover has it.
fn close(anchor: Anchor) {
    let has_focus =
        find(".explanation").is_some_and(|popover| popover.contains(document().active_element().as_deref()));
    anchor.get_untracked().filter(|_| has_focus).inspect(focus_element);
    anchor.set(None);
}

/// Below the anchor if there is room, otherwise above it, and always inside the window.
fn place_beside(popover: &HtmlElement, anchor: &Element) {
    let Some(root) = document().document_element() else { return };
    let (own, at) = (popover.get_bounding_client_rect(), anchor.get_bounding_client_rect());
    let left_max = f64::from(root.client_width()) - own.width() - GAP_PX;
    let top_max = f64::from(root.client_height()) - own.height() - GAP_PX;
    let top = if at.bottom() + GAP_PX <= top_max { at.bottom() + GAP_PX } else { at.top() - GAP_PX - own.height() };
    set_style_px(popover, "left", at.left().min(left_max).max(GAP_PX));
    set_style_px(popover, "top", top.min(top_max).max(GAP_PX));
}
