//! What is shown over the page: tools that a button loads on demand, and modal dialogs.

use leptos::html::Dialog;
use leptos::portal::Portal;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, KeyboardEvent, MouseEvent};

use web_platform::dom::find;
use web_platform::late::{Late, NotLoaded};
use web_platform::words::help::CLOSE;

/// `tool` is called on each press. It closes itself by clearing the signal that it is given.
#[component]
pub fn OverlayButton<F>(
    label: &'static str,
    class: &'static str,
    tool: impl Fn(RwSignal<bool>) -> F + Copy + Send + Sync + 'static,
) -> impl IntoView
where
    F: Future<Output = Result<AnyView, NotLoaded>> + 'static,
{
    let is_open = RwSignal::new(false);
    button(label, class, is_open, ViewFn::from(move || view! { <Late class="overlay" part=move || tool(is_open)/> }))
}

/// Compiled once for all tools.
fn button(label: &'static str, class: &'static str, is_open: RwSignal<bool>, tool: ViewFn) -> AnyView {
    view! {
        <button class=class type="button" on:click=move |_| is_open.set(true)>{label}</button>
        {move || is_open.get().then(|| tool.run())}
    }
    .into_any()
}

/// Moves a tool to the end of the document, out of reach of the styles and forms around its button.
pub(crate) fn over_page(tool: impl Into<ViewFn>) -> AnyView {
    let tool = tool.into();
    view! { <Portal>{tool.run()}</Portal> }.into_any()
}

/// Opens at once, and clears `is_open` when it closes. The page's shortcuts don't hear its keys.
pub fn modal(class: &'static str, label: &'static str, is_open: RwSignal<bool>, body: AnyView) -> AnyView {
    let dialog = NodeRef::<Dialog>::new();
    dialog.on_load(|dialog| _ = dialog.show_modal());
    let close_on_backdrop = |event: MouseEvent| {
        if event.target().is_some_and(|target| target.has_type::<HtmlDialogElement>()) {
            event.prevent_default();
            close_modal();
        }
    };
    view! {
        <dialog class=format!("modal {class}") aria-label=label node_ref=dialog on:close=move |_| is_open.set(false)
            on:mousedown=close_on_backdrop on:keydown=|event: KeyboardEvent| event.stop_propagation()>
            <div class="modal-body">
                <h2>{label}</h2>
                {body}
                <button class="button-plain modal-close" type="button" on:click=|_| close_modal()>{CLOSE}</button>
            </div>
        </dialog>
    }
    .into_any()
}

/// The browser then returns the focus to where it was.
pub fn close_modal() {
    find("dialog.modal[open]").inspect(|dialog| dialog.unchecked_ref::<HtmlDialogElement>().close());
}
