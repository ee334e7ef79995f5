//! A brief of one's own. It lives in the address, so using it and passing it on are the same thing.

use kafka_lab_design::brief::Brief;
use kafka_lab_design::topology::Topology;
use kafka_lab_play::link::write_document;
use leptos::prelude::*;

use crate::address::Opened;
use crate::board::Board;
use crate::words;
use web_widgets::share::{self, ShareButton, ShareTarget};

#[component]
pub(crate) fn Editor(board: Board) -> impl IntoView {
    let (is_open, draft) = (RwSignal::new(false), RwSignal::new(board.opened.read_value().source.clone()));
    // The text gives the solutions away, so it isn't in the page until it is asked for.
    view! {
        <div class="canvas-editor">
            <button class="canvas-link" type="button" aria-expanded=move || is_open.get().to_string()
                on:click=move |_| is_open.update(|is_open| *is_open = !*is_open)>{words::EDIT}</button>
            {move || is_open.get().then(|| view! { <div class="canvas-panel"><Form board draft/></div> })}
        </div>
    }
}

#[component]
fn Form(board: Board, draft: RwSignal<String>) -> impl IntoView {
    let read = Memo::new(move |_| Brief::parse(&draft.get()));
    let edited = move || Opened { packed: Some(write_document(&draft.get())), ..board.opened.get_value() };
    // The design comes along, unless the new brief begins with another one. A pasted one needs no address.
    let address = move || {
        let brief =
            read.get().ok().filter(|brief| brief.start_topology() == board.opened.read_value().brief.start_topology());
        let design = brief
            .and_then(|brief| Topology::parse(&board.system.get().topology.to_string(), &brief.context(false)).ok());
        edited().route(design.as_ref().filter(|_| !board.is_pasted()), false).to_string()
    };
    let targets = move || {
        let title = read.get().map(|brief| brief.title).unwrap_or_default();
        vec![ShareTarget::new(share::words::BRIEF, title, edited().route(None, false))]
    };
    view! {
        <label class="note" for="brief-text">{words::EDIT_LABEL}</label>
        <textarea id="brief-text" rows="18" spellcheck="false" autocapitalize="off" prop:value=move || draft.get()
            aria-invalid=move || read.with(Result::is_err).to_string()
            on:input=move |event| draft.set(event_target_value(&event))></textarea>
        <p class="canvas-bad" role="status">{move || read.get().err().map(|problem| problem.to_string())}</p>
        <div class="canvas-row" hidden=move || read.with(Result::is_err)>
            <a class="button primary" href=move || address()>{words::USE_BRIEF}</a>
            <ShareButton label=words::SHARE_BRIEF class="button" targets/>
        </div>
    }
}
