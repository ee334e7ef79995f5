//! What a page does with a picture's caption: add to its end, or show it elsewhere.

use leptos::prelude::*;
use web_platform::signals::set_if_changed;

/// In the context of a picture.
#[derive(Clone)]
pub struct CaptionLinks(pub ViewFn);

/// In the context of a picture, which writes its caption here. It is `None` until a picture is on the page.
#[derive(Clone, Copy, Debug)]
pub struct CaptionText(pub RwSignal<Option<String>>);

/// Keeps the page's [`CaptionText`] up to date, if it has one.
pub fn publish_caption(text: impl Fn() -> String + 'static) {
    if let Some(CaptionText(published)) = use_context() {
        Effect::new(move |_| set_if_changed(published, Some(text())));
    }
}

#[must_use]
pub fn caption_links() -> Option<AnyView> {
    use_context::<CaptionLinks>().map(|links| links.0.run())
}
