//! The tabs under the picture.

mod compare;
mod editor;
mod export;
mod figures;
mod record;
mod sheet;
mod taking;
mod text;

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use super::address::{OWN, Opened};
use super::board::Board;
use super::words;
use web_audit::AuditForm;
use web_platform::dom::find;
use web_platform::focus::focus;
use web_widgets::controls::TabList;

pub(super) use editor::Editor;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tab {
    Figures,
    Text,
    Compare,
    Record,
    Export,
    /// Only in an embed of the reader's own system, which can't lead to the audit's page.
    Audit,
}

/// How long a host needs to give its frame a new height. Until then, only the frame itself scrolls.
const RESIZE_MS: u32 = 300;

const TABS: [(Tab, &str); 6] = [
    (Tab::Figures, words::FIGURES),
    (Tab::Text, words::TEXT),
    (Tab::Compare, words::COMPARE),
    (Tab::Record, words::RECORD),
    (Tab::Export, words::EXPORT),
    (Tab::Audit, words::PASTE),
];

impl Tab {
    pub(super) fn first(opened: &Opened, is_embedded: bool) -> Tab {
        if is_embedded && opened.slug == OWN && opened.linked.is_none() { Tab::Audit } else { Tab::Figures }
    }

    /// Selects it, and goes there.
    pub(super) fn open(self, board: Board) {
        board.tab.set(self);
        let scroll = || _ = find(".canvas-panels").inspect(web_sys::Element::scroll_into_view);
        request_animation_frame(move || {
            scroll();
            focus(&format!("#{}", self.id()));
        });
        if board.host.is_some() {
            Timeout::new(RESIZE_MS, scroll).forget();
        }
    }

    fn id(self) -> String {
        format!("canvas-tab-{}", self as u8)
    }
}

#[component]
pub(super) fn Panels(board: Board) -> impl IntoView {
    let (tab, has_audit) = (board.tab, board.host.is_some() && board.opened.read_value().slug == OWN);
    let is_audit_first = tab.get_untracked() == Tab::Audit;
    let tabs: Vec<_> = TABS.into_iter().filter(|(tab, _)| has_audit || *tab != Tab::Audit).collect();
    // The choice outlives a look at another panel.
    let rival = RwSignal::new(None);
    let panel = move |tab| match tab {
        Tab::Figures => view! { <figures::Figures board/> }.into_any(),
        Tab::Text => view! { <text::AsText board/> }.into_any(),
        Tab::Compare => view! { <compare::Compare board rival/> }.into_any(),
        Tab::Record => view! { <record::Record board/> }.into_any(),
        Tab::Export => view! { <export::Export board/> }.into_any(),
        Tab::Audit => view! { <AuditForm/> }.into_any(),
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
