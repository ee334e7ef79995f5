//! What a page adds to the end of a picture's caption.

use leptos::prelude::*;

/// In the context of a picture.
#[derive(Clone)]
pub struct CaptionLinks(pub ViewFn);

#[must_use]
pub fn caption_links() -> Option<AnyView> {
    use_context::<CaptionLinks>().map(|links| links.0.run())
}
