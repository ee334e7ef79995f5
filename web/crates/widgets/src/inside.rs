//! "Look inside": the switch between a lesson's simple controls and all of the lab's tools.

use leptos::prelude::*;

use web_platform::storage::Keep;

const STORAGE_KEY: &str = "inside";
const OPEN: &str = "open";

/// Only a lesson provides this context. Without it, all tools are shown.
#[derive(Clone, Copy, Debug)]
pub struct Inside {
    is_open: RwSignal<bool>,
    keep: Keep,
}

impl Inside {
    #[expect(clippy::new_without_default, reason = "it needs a reactive owner")]
    pub fn new() -> Self {
        let keep = Keep::use_context();
        Inside { is_open: RwSignal::new(keep.read(STORAGE_KEY).as_deref() == Some(OPEN)), keep }
    }

    pub fn is_open(self) -> bool {
        self.is_open.get()
    }

    /// For this visit to the scene: it doesn't change the choice that is remembered.
    pub fn set_open(self, is_open: bool) {
        self.is_open.set(is_open);
    }

    /// The reader's own choice, which is remembered.
    pub fn toggle(self) {
        let is_open = !self.is_open.get_untracked();
        self.is_open.set(is_open);
        self.keep.write(STORAGE_KEY, if is_open { OPEN } else { "closed" });
    }
}
