//! Sentences about files.

use leptos::prelude::*;

/// Text of the core's; what one may type stands in backticks there.
pub(super) fn said(text: &str) -> impl IntoView + use<> {
    let part = |(place, part): (usize, &str)| match place % 2 {
        0 => part.to_owned().into_any(),
        _ => view! { <code>{part.to_owned()}</code> }.into_any(),
    };
    text.split('`').enumerate().map(part).collect_view()
}
