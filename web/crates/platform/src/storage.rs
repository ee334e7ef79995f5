//! The only access to the browser's storage. What can't be stored stays in memory until the page is closed.

use leptos::prelude::*;
use litemap::LiteMap;

use crate::build::IS_PRERENDER;

const PREFIX: &str = "kafka-lab.";
/// Before a name, for the time at which its shared value last changed.
const SAVED_AT: &str = "saved-at.";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Area {
    /// `sessionStorage`. A value here hides the shared one.
    Tab,
    /// `localStorage`.
    Shared,
}

/// A handle on the stored values, by name.
#[derive(Clone, Copy, Debug, Default)]
pub struct Keep {
    /// Only a fallback, so that it doesn't hide what another tab stores later.
    memory: StoredValue<LiteMap<String, String>>,
    is_detached: StoredValue<bool>,
    changed: Trigger,
}

impl Keep {
    /// The one of the surrounding page.
    #[must_use]
    pub fn use_context() -> Self {
        use_context::<Keep>().unwrap_or_default()
    }

    #[must_use]
    pub fn read(self, name: &str) -> Option<String> {
        let in_memory = self.memory.with_value(|memory| memory.get(name).cloned());
        in_memory.or_else(|| self.read_from(Area::Tab, name)).or_else(|| self.read_from(Area::Shared, name))
    }

    /// Like [`Keep::read`], but from now on other tabs can't change the value for this one.
    pub fn read_own(self, name: &str) -> Option<String> {
        self.read(name).inspect(|value| _ = self.try_write(Area::Tab, name, value))
    }

    pub fn read_from(self, area: Area, name: &str) -> Option<String> {
        self.storage(area)?.get_item(&key(name)).ok()?
    }

    /// Sets the value for all tabs. Read it right before changing it, or another tab's update may be lost.
    pub fn write(self, name: &str, value: &str) {
        self.write_to(&[Area::Shared], name, value);
    }

    /// Sets the value for this tab, and for tabs that don't have their own.
    pub fn write_own(self, name: &str, value: &str) {
        self.write_to(&[Area::Tab, Area::Shared], name, value);
    }

    pub(super) fn write_to(self, areas: &[Area], name: &str, value: &str) {
        if areas.contains(&Area::Shared)
            && self.storage(Area::Shared).is_some()
            && self.read_from(Area::Shared, name).as_deref() != Some(value)
        {
            self.set_saved_ms(name, js_sys::Date::now() as u64);
        }
        self.remove(Area::Tab, name);
        let stored = areas.iter().filter(|area| self.try_write(**area, name, value)).count();
        if stored > 0 && stored == areas.len() {
            self.memory.write_value().remove(name);
        } else {
            self.memory.write_value().insert(name.to_owned(), value.to_owned());
        }
        self.changed.notify();
    }

    /// Sets a value from elsewhere, which keeps its own time.
    pub(super) fn restore(self, name: &str, value: &str, saved_ms: u64) {
        self.write(name, value);
        self.set_saved_ms(name, saved_ms);
    }

    pub fn delete(self, name: &str) {
        self.memory.write_value().remove(name);
        [Area::Tab, Area::Shared].into_iter().for_each(|area| self.remove(area, name));
    }

    /// When the value last changed, or 0 if that isn't known. One that couldn't be stored is from this visit.
    pub(super) fn saved_ms(self, name: &str) -> u64 {
        if self.memory.read_value().contains_key(name) {
            return js_sys::Date::now() as u64;
        }
        self.read_from(Area::Shared, &[SAVED_AT, name].concat()).and_then(|ms| ms.parse().ok()).unwrap_or(0)
    }

    fn set_saved_ms(self, name: &str, saved_ms: u64) {
        self.try_write(Area::Shared, &[SAVED_AT, name].concat(), &saved_ms.to_string());
    }

    fn try_write(self, area: Area, name: &str, value: &str) -> bool {
        self.storage(area).is_some_and(|storage| storage.set_item(&key(name), value).is_ok())
    }

    pub fn remove(self, area: Area, name: &str) {
        for name in [name, &[SAVED_AT, name].concat()] {
            self.storage(area).map(|storage| storage.remove_item(&key(name)));
        }
    }

    /// Whether the storage refused the last write to any name with this prefix. Reactive.
    pub fn has_unsaved(self, prefix: &str) -> bool {
        self.track();
        !self.is_detached.get_value() && self.memory.read_value().keys().any(|name| name.starts_with(prefix))
    }

    /// Starts empty, and leaves the browser's storage alone from now on.
    pub fn detach(self) {
        self.is_detached.set_value(true);
        self.memory.set_value(LiteMap::new());
    }

    /// Subscribes to every write on this page.
    pub fn track(self) {
        self.changed.track();
    }

    /// Every name that has a value, sorted.
    pub fn names(self) -> Vec<String> {
        let mut entries = self.memory.get_value();
        for storage in [Area::Tab, Area::Shared].into_iter().filter_map(|area| self.storage(area)) {
            for key in (0..).map_while(|index| storage.key(index).ok()?) {
                if let Some(name) = key.strip_prefix(PREFIX).filter(|name| !name.starts_with(SAVED_AT)) {
                    entries.insert(name.to_owned(), String::new());
                }
            }
        }
        entries.keys().cloned().collect()
    }

    fn storage(self, area: Area) -> Option<web_sys::Storage> {
        match area {
            _ if IS_PRERENDER || self.is_detached.get_value() => None,
            Area::Tab => window().session_storage().ok()?,
            Area::Shared => window().local_storage().ok()?,
        }
    }
}

/// Between a brief's name and the id of one of its designs. The first design has neither.
pub const DESIGN_ID: char = '~';

/// The name of something that the canvas stores for a brief.
pub fn canvas_key(brief: &str, what: &str) -> String {
    format!("canvas.{brief}.{what}")
}

fn key(name: &str) -> String {
    format!("{PREFIX}{name}")
}
