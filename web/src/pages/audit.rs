//! The audit of a real cluster's configuration. All but the heading is loaded late.

use leptos::prelude::*;

use crate::platform::late::{chunk, late_or_prerendered};
use crate::widgets::audit::{AuditForm, words};

#[component]
pub(crate) fn AuditPage() -> impl IntoView {
    view! {
        <div class="canvas-head">
            <h1 tabindex="-1">{words::HEADING}</h1>
            <p class="note">{words::LEAD}</p>
            {cfg!(feature = "ssr").then(|| view! { <p class="note">{words::NEEDS_SCRIPT}</p> })}
        </div>
        {late_or_prerendered("audit-late", audit)}
    }
}

chunk! { audit:
fn audit() -> AnyView {
    view! { <div class="audit-page"><AuditForm/></div> }.into_any()
}
}
