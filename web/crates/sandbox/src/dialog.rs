//! The panel that opens next to whatever was selected. On a phone, it is a sheet at the bottom.

use leptos::html::Dialog;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, MouseEvent};

use super::words;
use web_drawing::paint::shape::Bounds;
use web_platform::dom::set_style_px;
use web_platform::events::closest;

const GAP_PX: f64 = 8.0;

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
pub(super) fn popup_dialog<P: Clone + Send + Sync + 'static>(
    open: RwSignal<Option<(P, Bounds)>>,
    content: impl Fn(P) -> (String, AnyView) + Send + 'static,
) -> impl IntoView {
    let dialog = NodeRef::<Dialog>::new();
    Effect::new(move |_| match (dialog.get(), open.get()) {
        // Its size is only known once the content has been rendered.
        (Some(dialog), Some(_)) => request_animation_frame(move || {
            if let Some((_, anchor)) = open.try_get_untracked().flatten() {
                show(&dialog, anchor);
            }
        }),
        (Some(dialog), None) => dialog.close(),
        (None, _) => {}
    });
    let content = move || {
        let (popup, _) = open.get()?;
        let (title, body) = untrack(|| content(popup));
        Some(view! {
            <div class="live-popup-body">
                <h2 id="live-popup-title">{title}</h2>
                {body}
                <button class="button-plain live-popup-close" type="button" on:click=move |_| open.set(None)>
                    {words::CLOSE}
                </button>
            </div>
        })
    };
    let close_on_backdrop = move |event: MouseEvent| {
        if event.target().is_some_and(|target| target.has_type::<HtmlDialogElement>()) {
            open.set(None);
        }
    };
    view! {
        <dialog class="live-popup" aria-labelledby="live-popup-title" node_ref=dialog on:click=close_on_backdrop
            on:cancel=move |_: web_sys::Event| open.set(None)>
            {move || content()}
        </dialog>
    }
}

/// Opens below the anchor, or else above it, or else beside it.
fn show(dialog: &HtmlDialogElement, anchor: Bounds) -> Option<()> {
    dialog.show_modal().ok()?;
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
    Some(())
}
