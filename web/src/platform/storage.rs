//! What the browser keeps for the reader: in its storage when that is allowed, else until the page is left.

use litemap::LiteMap;

use leptos::prelude::*;

/// A handle on what is kept, by name.
#[derive(Clone, Copy, Debug)]
pub struct Keep {
    memory: StoredValue<LiteMap<String, String>>,
    lasts: bool,
    is_detached: StoredValue<bool>,
    changed: Trigger,
}

impl Keep {
    /// Finds out whether the browser keeps anything.
    #[must_use]
    pub fn new() -> Self {
        Keep {
            memory: StoredValue::new(LiteMap::new()),
            lasts: storage().is_some(),
            is_detached: StoredValue::new(false),
            changed: Trigger::new(),
        }
    }

    /// The one of the surrounding page.
    #[must_use]
    pub fn use_context() -> Self {
        use_context::<Keep>().unwrap_or_default()
    }

    /// Whether what is written outlives the page.
    #[must_use]
    pub fn lasts(self) -> bool {
        self.lasts
    }

    #[must_use]
    pub fn read(self, name: &str) -> Option<String> {
        let in_memory = self.memory.with_value(|memory| memory.get(name).cloned());
        in_memory.or_else(|| self.storage()?.get_item(&full(name)).ok().flatten())
    }

    /// False if the last write only reached memory, as when the storage is full.
    pub(crate) fn is_stored(self, name: &str) -> bool {
        !self.memory.read_value().contains_key(name)
    }

    pub fn write(self, name: &str, value: &str) {
        let is_stored = self.storage().is_some_and(|storage| storage.set_item(&full(name), value).is_ok());
        // Memory is only a fallback, so that it doesn't hide what another tab stores later.
        self.memory.update_value(|memory| {
            if is_stored {
                memory.remove(name);
            } else {
                memory.insert(name.to_owned(), value.to_owned());
            }
        });
        self.changed.notify();
    }

    /// Starts empty, and leaves the browser's storage alone from now on.
    pub(crate) fn detach(self) {
        self.is_detached.set_value(true);
        self.memory.set_value(LiteMap::new());
    }

    /// Subscribes to every write on this page.
    pub(crate) fn track(self) {
        self.changed.track();
    }

    /// Every name that has a value, sorted.
    pub(crate) fn names(self) -> Vec<String> {
        let mut entries = self.memory.get_value();
        let storage = self.storage();
        for key in (0..).map_while(|index| storage.as_ref()?.key(index).ok()?) {
            if let Some(name) = key.strip_prefix(&full("")) {
                entries.insert(name.to_owned(), String::new());
            }
        }
        entries.keys().cloned().collect()
    }

    fn storage(self) -> Option<web_sys::Storage> {
        storage().filter(|_| !self.is_detached.get_value())
    }
}

impl Default for Keep {
    fn default() -> Self {
        Keep::new()
    }
}

fn full(name: &str) -> String {
    format!("kafka-lab.{name}")
}

/// The browser's storage, unless it is forbidden (a sandboxed frame, a strict reader).
fn storage() -> Option<web_sys::Storage> {
    if cfg!(feature = "ssr") { None } else { window().local_storage().ok().flatten() }
}
