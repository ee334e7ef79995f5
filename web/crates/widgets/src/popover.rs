//! A box beside something in the picture.

use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::{Element, HtmlElement};

use crate::one_screen::text_area;
use web_platform::dom::{bounds_of, find, find_all, observe_size, set_style_px};
use web_platform::events::{on_leaving, use_window_event};
use web_platform::focus::focus_without_scrolling;
use web_playback::player::words::explanation::CLOSE;

const GAP_PX: f64 = 10.0;
const HEIGHT_PX_MIN: f64 = 240.0;

/// The element that a popover belongs to, while it is open.
pub type Anchor = RwSignal<Option<Element>, LocalStorage>;

/// What was just clicked on the stage, or chosen there by keyboard.
pub fn focused_shape() -> Option<Element> {
    find(".stage g[role=button]:focus, .close-up button:focus")
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Takes neither the focus nor clicks.
    Tooltip,
    Dialog,
    /// A dialog that keeps clear of a broker's log, which is to the right of its name.
    Beside,
    /// A dialog that keeps clear of the whole picture if there is room, or else of the logs under its own.
    Aside,
}

/// Closes on Escape, and when the reader turns to something else. `button` goes next to "Close".
pub fn popover(anchor: Anchor, kind: Kind, title: String, body: AnyView, button: Option<AnyView>) -> AnyView {
    let (node, is_dialog) = (NodeRef::<Div>::new(), kind != Kind::Tooltip);
    let place = move || {
        if let Some((node, anchor)) = node.try_get_untracked().flatten().zip(anchor.try_get_untracked().flatten()) {
            place_at(&node, &anchor, kind);
        }
    };
    node.on_load(move |node| {
        observe_size(&node, Box::new(place));
        request_animation_frame(move || {
            place();
            if is_dialog {
                focus_without_scrolling(&node);
            }
        });
    });
    use_window_event(ev::scroll, move |_| place());
    use_window_event(ev::resize, move |_| place());
    use_window_event(ev::keyup, move |event| _ = (event.key() == "Escape").then(|| close(anchor)));
    on_leaving(".explanation", move || anchor.set(None));
    view! {
        <div class="explanation" role=if is_dialog { "dialog" } else { "tooltip" } tabindex="-1" node_ref=node
            aria-labelledby="explanation-title" aria-describedby="explanation-text">
            <p id="explanation-title">{title}</p>
            <div id="explanation-text">{body}</div>
            <p class="explanation-buttons" hidden=!is_dialog>
                {button}
                <button class="button-plain" type="button" on:click=move |_| close(anchor)>{CLOSE}</button>
            </p>
        </div>
    }
    .into_any()
}

/// Returns the focus to the anchor, if the popover has it.
pub fn close(anchor: Anchor) {
    anchor.get_untracked().filter(|_| find(".explanation:focus-within").is_some()).inspect(focus_without_scrolling);
    anchor.set(None);
}

/// On one screen, the card of something in the picture takes the place of the text and the bar.
fn docked_top(anchor: &Element) -> Option<f64> {
    anchor.closest(".stage-top").ok()??;
    let text = text_area()?.get_bounding_client_rect();
    let picture = bounds_of(".stage-top :is(.stage-canvas, .cluster-canvas)")?;
    Some(if picture.left() < text.right() - 1.0 { picture.bottom() } else { bounds_of(".one-screen")?.top() })
}

/// Below the anchor if there is room, otherwise above it, and always inside the window.
fn place_at(popover: &HtmlElement, anchor: &Element, kind: Kind) {
    let docked_top = docked_top(anchor).filter(|_| kind != Kind::Tooltip);
    _ = popover.class_list().toggle_with_force("is-docked", docked_top.is_some());
    let Some(root) = document().document_element() else { return };
    if let Some(top) = docked_top {
        for (property, px) in [("left", 0.0), ("top", top), ("max-height", f64::from(root.client_height()))] {
            set_style_px(popover, property, px);
        }
        return;
    }
    let (own, at) = (popover.get_bounding_client_rect(), anchor.get_bounding_client_rect());
    let left_max = f64::from(root.client_width()) - own.width() - GAP_PX;
    let (to_left, mut below) = (at.left() - own.width() - 2.0 * GAP_PX, at.bottom() + GAP_PX);
    let picture = anchor.closest("figure").ok().flatten().map_or(0.0, |it| it.get_bounding_client_rect().left());
    let sides = [picture - own.width() - GAP_PX, at.right() + GAP_PX, to_left];
    let aside = sides.into_iter().find(|left| kind == Kind::Aside && (GAP_PX..=left_max).contains(left));
    let beside = aside.or((kind == Kind::Beside && to_left >= GAP_PX).then_some(to_left));
    if kind == Kind::Beside {
        let bodies = find_all(&root, ".stage .machine-body");
        let bodies = bodies.iter().map(Element::get_bounding_client_rect);
        below = bodies.filter(|it| it.top() < at.bottom()).fold(below, |below, it| below.max(it.bottom() + GAP_PX));
    }
    // It scrolls rather than cover what it is about.
    let bottom = f64::from(root.client_height()) - GAP_PX;
    let room = if beside.is_some() { bottom } else { (bottom - below).max(at.top() - 2.0 * GAP_PX).max(HEIGHT_PX_MIN) };
    set_style_px(popover, "max-height", room.min(bottom - GAP_PX).floor());
    let own = popover.get_bounding_client_rect();
    let top_max = bottom - own.height();
    let (left, top) = match beside {
        Some(left) => (left, at.top()),
        None if below <= top_max => (at.left(), below),
        None => (at.left(), at.top() - GAP_PX - own.height()),
    };
    set_style_px(popover, "left", left.min(left_max).max(GAP_PX));
    set_style_px(popover, "top", top.min(top_max).max(GAP_PX));
}
