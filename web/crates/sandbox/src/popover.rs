//! The panel that opens next to whatever was selected. On a phone, it is a sheet at the bottom.
//!
//! It isn't modal, because making the rest of the page inert would restyle all of it.

use leptos::ev;
use leptos::html::Dialog;
use leptos::prelude::*;
use web_sys::{Element, HtmlDialogElement, KeyboardEvent, MouseEvent};

use super::words;
use web_drawing::paint::shape::Bounds;
use web_platform::dom::{find, set_style_px};
use web_platform::events::{closest, use_window_event};
use web_platform::focus::{focus_element, focus_without_scrolling};

const GAP_PX: f64 = 8.0;
/// It gets the focus. On the first button, the Space key would crash a broker instead of pausing the cluster.
pub(super) const TITLE: &str = "#live-popup-title";
const CONTROLS: &str = ".live-popup :is(a, button, input, select, summary, [tabindex='0']):not(:disabled)";

/// A click handler that passes on the bounds of its button, in the viewport.
pub(super) fn with_anchor(open: impl Fn(Bounds)) -> impl Fn(MouseEvent) {
    move |event| {
        if let Some(at) = closest(&event, "button").map(|button| button.get_bounding_client_rect()) {
            open(Bounds { x: at.x(), y: at.y(), width: at.width(), height: at.height() });
        }
    }
}

pub(super) fn popup_button(label: String, open: impl Fn(Bounds) + 'static) -> AnyView {
    view! { <button class="button" type="button" aria-haspopup="dialog" on:click=with_anchor(open)>{label}</button> }
        .into_any()
}

/// `content` gives the title and the body, once for each opening.
pub(super) fn popover<P: Clone + Send + Sync + 'static>(
    open: RwSignal<Option<(P, Bounds)>>,
    content: impl Fn(P) -> (String, AnyView) + Send + 'static,
) -> impl IntoView {
    let (dialog, opener) = (NodeRef::<Dialog>::new(), StoredValue::new_local(None::<Element>));
    Effect::new(move |_| match (dialog.get(), open.get()) {
        // Its size is only known once the content has been rendered.
        (Some(dialog), Some(_)) => request_animation_frame(move || {
            if let Some((_, anchor)) = open.try_get_untracked().flatten() {
                if !dialog.open() {
                    opener.set_value(document().active_element());
                }
                show(&dialog, anchor);
            }
        }),
        (Some(dialog), None) if dialog.open() => hide(&dialog, opener.write_value().take()),
        _ => {}
    });
    let close = move || {
        if open.read_untracked().is_some() {
            open.set(None);
        }
    };
    use_window_event(ev::keydown, move |event| match event.key().as_str() {
        "Escape" => close(),
        "Tab" => _ = keep_focus_inside(&event),
        _ => {}
    });
    // A press on the button that opened it only closes it.
    let is_toggling = StoredValue::new(false);
    use_window_event(ev::pointerdown, move |event| {
        is_toggling.set_value(closest(&event, "button").is_some_and(|button| Some(button) == opener.get_value()));
        if closest(&event, ".live-popup").is_none() && !is_toggling.get_value() {
            close();
        }
    });
    use_window_event(ev::click, move |_| {
        if std::mem::take(&mut *is_toggling.write_value()) {
            close();
        }
    });
    let content = move || {
        let (popup, _) = open.get()?;
        let (title, body) = untrack(|| content(popup));
        Some(view! {
            <div class="live-popup-body">
                <h2 id="live-popup-title" tabindex="-1">{title}</h2>
                {body}
                <button class="button-plain live-popup-close" type="button" on:click=move |_| open.set(None)>
                    {words::CLOSE}
                </button>
            </div>
        })
    };
    view! {
        <dialog class="live-popup" aria-labelledby="live-popup-title" popover="manual" node_ref=dialog>
            {move || content()}
        </dialog>
    }
}

/// Opens below the anchor, or else above it, or else beside it.
fn show(dialog: &HtmlDialogElement, anchor: Bounds) -> Option<()> {
    // This lifts it above everything else. Without it, an older browser still shows an open dialog.
    _ = dialog.show_popover();
    dialog.set_open(true);
    let (size, viewport) = (dialog.get_bounding_client_rect(), document().document_element()?);
    let left_max = f64::from(viewport.client_width()) - size.width() - GAP_PX;
    let top_max = f64::from(viewport.client_height()) - size.height() - GAP_PX;
    let tops = [anchor.y + anchor.height + GAP_PX, anchor.y - GAP_PX - size.height()];
    let top = tops.into_iter().find(|top| (GAP_PX..=top_max).contains(top));
    let sides = [anchor.x + anchor.width + GAP_PX, anchor.x - GAP_PX - size.width()];
    let beside = sides.into_iter().find(|left| (GAP_PX..=left_max).contains(left)).unwrap_or(left_max);
    set_style_px(dialog, "--popup-left", top.map_or(beside, |_| anchor.x.min(left_max)).max(GAP_PX));
    set_style_px(dialog, "--popup-top", top.unwrap_or(top_max).max(GAP_PX));
    dialog.set_scroll_top(0);
    find(TITLE).map(|title| focus_without_scrolling(&title))
}

/// Returns the focus to what opened it, unless the reader has put it elsewhere.
fn hide(dialog: &HtmlDialogElement, opener: Option<Element>) {
    let is_elsewhere = find(":focus:not(.live-popup, .live-popup *)").is_some();
    dialog.set_open(false);
    _ = dialog.hide_popover();
    if let Some(opener) = opener.filter(|_| !is_elsewhere) {
        focus_without_scrolling(&opener);
    }
}

/// Tab goes round, from "Close" to the first control.
fn keep_focus_inside(event: &KeyboardEvent) -> Option<()> {
    let ends = [find(".live-popup-close")?, find(CONTROLS)?];
    let [from, to] = if event.shift_key() { [&ends[1], &ends[0]] } else { [&ends[0], &ends[1]] };
    let focused = document().active_element();
    if focused.as_ref() == Some(from) || event.shift_key() && focused == find(TITLE) {
        event.prevent_default();
        focus_element(to);
    }
    Some(())
}
