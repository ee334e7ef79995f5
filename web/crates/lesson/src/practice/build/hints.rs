//! Hints about what is still wrong in the code in the editor.

use kafka_lab_parts::satisfies;
use leptos::prelude::*;

use super::state::Workshop;
use super::words;
use crate::prose::spans;

/// A hint's level, and its index there.
type HintId = (usize, usize);

#[derive(Clone, Copy)]
pub(super) struct Hints {
    shop: Workshop,
    /// Those that apply to the code as of the last pause in typing. Nothing is checked until one is asked for.
    needed: Memo<Vec<HintId>>,
    given: RwSignal<Vec<HintId>>,
    is_asked: RwSignal<bool>,
}

impl Hints {
    pub(super) fn new(shop: Workshop) -> Self {
        let is_asked = RwSignal::new(false);
        let needed = Memo::new(move |_| {
            shop.code.track();
            let (level, source) = (shop.level.get(), shop.source.get_untracked());
            let hints = shop.with_level(|level| if is_asked.get() { level.hints.clone() } else { Vec::new() });
            let needed = hints.iter().enumerate().filter(|(_, hint)| !satisfies(&source, &hint.unless));
            needed.map(|(index, _)| (level, index)).collect()
        });
        Hints { shop, needed, given: RwSignal::default(), is_asked }
    }

    /// The hints that were given and still apply.
    fn shown(self) -> Vec<HintId> {
        self.needed.get().into_iter().filter(|hint| self.given.read().contains(hint)).collect()
    }

    fn next(self) -> Option<HintId> {
        self.needed.get().into_iter().find(|hint| !self.given.read().contains(hint))
    }

    pub(super) fn button(self, is_hidden: Memo<bool>) -> impl IntoView {
        let give = move |_| {
            self.is_asked.set(true);
            self.shop.compile();
            let next = untrack(|| self.next());
            self.given.write().extend(next);
        };
        let is_exhausted = move || (self.next().is_none() && !self.shown().is_empty()).to_string();
        view! {
            <button class="button-plain" type="button" hidden=is_hidden aria-disabled=is_exhausted on:click=give>
                {move || if self.shown().is_empty() { words::HINT } else { words::NEXT_HINT }}
            </button>
        }
    }

    pub(super) fn list(self) -> impl IntoView {
        let items = move || {
            let item =
                |(_, index): HintId| view! { <li>{self.shop.with_level(|it| spans(&it.hints[index].text))}</li> };
            let is_done = self.is_asked.get() && self.needed.read().is_empty();
            let items = self.shown().into_iter().map(item).collect_view();
            view! { {items} {is_done.then(|| view! { <li>{words::NO_HINT}</li> })} }
        };
        view! { <ol class="workshop-hints" aria-live="polite">{move || items()}</ol> }
    }
}
