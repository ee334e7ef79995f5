//! The audit of a real cluster's configuration. All but the heading is loaded late.

use leptos::prelude::*;

use web_platform::build::IS_PRERENDER;
use web_platform::late::{chunk, late_or_prerendered};
use web_widgets::audit::{AuditForm, words};

#[component]
pub fn AuditPage() -> impl IntoView {
    view! {
        <div class="canvas-head">
            <h1 tabindex="-1">{words::HEADING}</h1>
            <p class="note">{words::LEAD}</p>
            {IS_PRERENDER.then(|| view! { <p class="note">{words::NEEDS_SCRIPT}</p> })}
        </div>
        {late_or_prerendered("audit-late", audit)}
    }
}

chunk! { audit:
fn audit() -> AnyView {
    view! { <div class="audit-page"><AuditForm/></div> }.into_any()
}
}
