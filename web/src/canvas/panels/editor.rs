//! A brief of one's own. It lives in the address, so using it and passing it on are the same thing.

use kafka_lab::design::{Brief, Design};
use kafka_lab::link::write_document;
use leptos::prelude::*;

use super::taking::copy_button;
use crate::canvas::address::Opened;
use crate::canvas::board::Board;
use crate::canvas::words;
use crate::content::{CanvasText, late_address};
use crate::links::whole_address;

#[component]
pub(super) fn Editor(board: Board, draft: RwSignal<String>) -> impl IntoView {
    let read = Memo::new(move |_| Brief::parse(&draft.get()));
    let edited = move || Opened { packed: Some(write_document(&draft.get())), ..board.opened.get_value() };
    // The design comes along, unless the new brief begins with another one.
    let address = move || {
        let brief = read.get().ok().filter(|brief| brief.start() == board.opened.read_value().brief.start());
        let design =
            brief.and_then(|brief| Design::parse(&board.sizing.get().design.to_string(), &brief.workload(false)).ok());
        edited().route(design.as_ref(), false).to_string()
    };
    let link = Signal::derive(move || whole_address(&edited().route(None, false)));
    let html = Signal::derive(move || {
        let (root, brief) = (site_root(), write_document(&draft.get()));
        format!(
            "<script src=\"{root}embed.js\" defer></script>\n<kafka-lab scene=\"09\" brief=\"{brief}\"></kafka-lab>"
        )
    });
    view! {
        <label class="note" for="brief-text">{words::EDIT_LABEL}</label>
        <textarea id="brief-text" rows="18" spellcheck="false" autocapitalize="off" prop:value=move || draft.get()
            aria-invalid=move || read.with(Result::is_err).to_string()
            on:input=move |event| draft.set(event_target_value(&event))></textarea>
        <p class="canvas-bad" role="status">{move || read.get().err().map(|problem| problem.to_string())}</p>
        <div class="canvas-row" hidden=move || read.with(Result::is_err)>
            <a class="button primary" href=move || address()>{words::USE_BRIEF}</a>
            {copy_button(words::BRIEF_LINK.to_owned(), link)}
            {copy_button(words::BRIEF_EMBED.to_owned(), html)}
        </div>
    }
}

/// The address of the site's folder. Late files are in it, so theirs says how far down this page is.
fn site_root() -> String {
    let href = window().location().href().unwrap_or_default();
    let page = href.split(['#', '?']).next().unwrap_or_default();
    let depth = late_address(CanvasText::FILE).map_or(0, |address| address.matches("../").count());
    format!("{}/", page.rsplitn(depth + 2, '/').last().unwrap_or_default())
}
