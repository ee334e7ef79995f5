//! All the briefs, in order of difficulty.

use kafka_lab_design::brief::Brief;
use leptos::prelude::*;

use super::address::{GUIDED, OWN, briefs};
use super::board::Board;
use super::words;
use web_platform::course::SceneId;
use web_platform::links::href;
use web_platform::progress::Progress;
use web_platform::route::Route;
use web_widgets::dropdown::Dropdown;

#[component]
pub(super) fn Gallery(board: Board) -> impl IntoView {
    let (progress, text, here) = (Progress::use_context(), board.text.get_value(), board.opened.read_value().name());
    let cards = briefs(&text).filter_map(|(slug, source)| {
        let brief = Brief::parse(source).ok()?;
        let level = match slug {
            GUIDED => words::GUIDED,
            OWN => words::OPEN_ENDED,
            _ => words::difficulty(brief.difficulty()),
        };
        let (address, current) = (href(&Route::beat(SceneId::CANVAS, slug)), (slug == here).then_some("step"));
        let (slug, summary) = (slug.to_owned(), brief.lead.split_inclusive(". ").next().map(str::to_owned));
        let solved = move || progress.is_solved(SceneId::CANVAS, &slug).then_some(words::SOLVED_MARK);
        Some(view! {
            <li>
                <p class="canvas-weight">{level} <b>{move || solved()}</b></p>
                <a href=address aria-current=current class:is-current=current.is_some()>{brief.title}</a>
                <p class="note">{summary}</p>
            </li>
        })
    });
    let cards = cards.collect_view();
    view! { <Dropdown class="canvas-gallery"><summary>{words::OTHER_BRIEFS}</summary><ol>{cards}</ol></Dropdown> }
}
