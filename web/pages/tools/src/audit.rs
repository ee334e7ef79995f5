//! The audit of a real cluster's configuration. All but the heading is loaded late.

use leptos::prelude::*;

use web_audit::{AuditForm, words};
use web_platform::build::IS_PRERENDER;
use web_platform::late::{chunk, late_or_prerendered};
use web_widgets::page::PageFrame;

#[component]
pub fn AuditPage() -> impl IntoView {
    view! {
        <PageFrame title=words::HEADING lead=words::LEAD>
            {IS_PRERENDER.then(|| view! { <p class="note">{words::NEEDS_SCRIPT}</p> })}
            {late_or_prerendered("audit-late", audit)}
        </PageFrame>
    }
}

chunk! { audit:
fn audit() -> AnyView {
    view! { <div class="audit-page"><AuditForm/></div> }.into_any()
}
}
