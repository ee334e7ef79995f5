//! The tabs under the picture.

mod compare;
mod configuration;
mod editor;
mod figures;
mod findings;
mod paste;
mod record;
mod taking;
mod text;

use leptos::prelude::*;

use super::address::{OWN, Opened};
use super::board::Board;
use super::words;
use crate::widgets::controls::TabList;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tab {
    Figures,
    Text,
    Compare,
    Record,
    Configuration,
    Paste,
    Editor,
}

const TABS: [(Tab, &str); 7] = [
    (Tab::Figures, words::FIGURES),
    (Tab::Text, words::TEXT),
    (Tab::Compare, words::COMPARE),
    (Tab::Record, words::RECORD),
    (Tab::Configuration, words::CONFIGURATION),
    (Tab::Paste, words::PASTE),
    (Tab::Editor, words::EDIT),
];

impl Tab {
    pub(super) fn first(opened: &Opened) -> Tab {
        if opened.slug == OWN && opened.linked.is_none() { Tab::Paste } else { Tab::Figures }
    }

    fn id(self) -> String {
        format!("canvas-tab-{}", self as u8)
    }
}

#[component]
pub(super) fn Panels(board: Board) -> impl IntoView {
    let (tab, is_own) = (board.tab, board.opened.read_value().slug == OWN);
    let is_audit_first = Tab::first(&board.opened.read_value()) == Tab::Paste;
    // An embedded canvas stays with the brief that its teacher chose.
    let is_offered = move |tab| board.host.is_none() || (tab != Tab::Editor && (tab != Tab::Paste || is_own));
    let tabs: Vec<_> = TABS.into_iter().filter(|(tab, _)| is_offered(*tab)).collect();
    // What was typed or chosen in a panel outlives a look at another one.
    let (pasting, rival) = (paste::Pasting::new(board), RwSignal::new(None));
    let draft = RwSignal::new(board.opened.read_value().source.clone());
    let panel = move |tab| match tab {
        Tab::Figures => view! { <figures::Figures board/> }.into_any(),
        Tab::Text => view! { <text::AsText board/> }.into_any(),
        Tab::Compare => view! { <compare::Compare board rival/> }.into_any(),
        Tab::Record => view! { <record::Record board/> }.into_any(),
        Tab::Configuration => view! { <configuration::Configuration board/> }.into_any(),
        Tab::Paste if is_own => view! { <paste::Paste pasting/> }.into_any(),
        Tab::Paste => view! { <paste::Elsewhere/> }.into_any(),
        Tab::Editor => view! { <editor::Editor board draft/> }.into_any(),
    };
    view! {
        <section class="canvas-panels" class:audit-first=is_audit_first aria-label=words::PANELS>
            <TabList tabs selected=tab id_of=Tab::id panel_id="canvas-panel" label=words::PANELS/>
            <div class="canvas-panel" id="canvas-panel" role="tabpanel" aria-labelledby=move || tab.get().id()>
                <For each=move || [tab.get()] key=|tab| *tab as usize children=panel/>
            </div>
        </section>
    }
}
