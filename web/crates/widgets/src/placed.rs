//! Lays HTML over the places that a picture has left for it.

use leptos::html::Div;
use leptos::prelude::*;

use web_drawing::paint::shape::Bounds;
use web_platform::dom::set_style_px;

/// It is hidden while it has no place.
pub fn placed(class: &'static str, bounds: Memo<Option<Bounds>>, content: AnyView) -> AnyView {
    let node = NodeRef::<Div>::new();
    Effect::new(move |_| {
        if let Some((element, Bounds { x, y, width, height })) = node.get().zip(bounds.get()) {
            for (name, px) in [("--x", x), ("--y", y), ("--width", width), ("--height", height)] {
                set_style_px(&element, name, px.round());
            }
        }
    });
    view! { <div class=class hidden=move || bounds.read().is_none() node_ref=node>{content}</div> }.into_any()
}
