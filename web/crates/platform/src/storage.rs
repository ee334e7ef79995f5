//! The only access to the browser's storage. A write that it refuses stays pending, and is retried.

use leptos::prelude::*;
use litemap::LiteMap;

use crate::build::IS_PRERENDER;
use crate::embedder::Embedder;

/// Before a name, for the time at which its shared value last changed.
const SAVED_AT: &str = "saved-at.";
/// Before a name in the tab's area, for a pending write's base revision and value. It survives a reload.
const PENDING: &str = "pending.";

/// A value that the storage refused.
#[derive(Clone, Debug)]
struct Pending {
    value: String,
    /// The revision of the shared value that it replaces. `None` if it isn't waiting for the shared area.
    base: Option<String>,
}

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
    memory: StoredValue<LiteMap<String, Pending>>,
    is_detached: StoredValue<bool>,
    embedder: StoredValue<Embedder>,
    changed: Trigger,
}

impl Keep {
    /// The work that was done on this site. It starts with the writes that were pending before a reload.
    #[must_use]
    pub fn open(embedder: Embedder) -> Self {
        let keep = Keep { embedder: StoredValue::new(embedder), ..Keep::default() };
        for stored in keep.names_in(Area::Tab) {
            if let Some(name) = stored.strip_prefix(PENDING)
                && let Some((base, value)) = keep.read_from(Area::Tab, &stored).unwrap_or_default().split_once(' ')
            {
                let pending = Pending { value: value.to_owned(), base: Some(base.to_owned()) };
                keep.memory.write_value().insert(name.to_owned(), pending);
            }
        }
        keep.retry();
        keep
    }

    /// The one of the surrounding page.
    #[must_use]
    pub fn use_context() -> Self {
        use_context::<Keep>().unwrap_or_default()
    }

    pub fn embedder(self) -> Embedder {
        self.embedder.get_value()
    }

    #[must_use]
    pub fn read(self, name: &str) -> Option<String> {
        let in_memory = self.memory.with_value(|memory| memory.get(name).map(|it| it.value.clone()));
        in_memory.or_else(|| self.read_from(Area::Tab, name)).or_else(|| self.read_from(Area::Shared, name))
    }

    /// Like [`Keep::read`], but from now on other tabs can't change the value for this one.
    pub fn read_own(self, name: &str) -> Option<String> {
        self.read(name).inspect(|value| _ = self.try_write(Area::Tab, name, value))
    }

    pub fn read_from(self, area: Area, name: &str) -> Option<String> {
        self.storage(area)?.get_item(&self.key(name)).ok()?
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
        self.discard_own(name);
        let store = |area| match area {
            Area::Tab => self.try_write(area, name, value),
            Area::Shared => self.try_share(name, value),
        };
        let refused = Vec::from_iter(areas.iter().copied().filter(|area| !store(*area)));
        if areas.is_empty() || !refused.is_empty() {
            let base = refused.contains(&Area::Shared).then(|| self.revision(name));
            if let Some(base) = &base {
                self.try_write(Area::Tab, &[PENDING, name].concat(), &format!("{base} {value}"));
            }
            self.memory.write_value().insert(name.to_owned(), Pending { value: value.to_owned(), base });
        } else {
            self.retry();
        }
        self.changed.notify();
    }

    fn try_share(self, name: &str, value: &str) -> bool {
        let is_changed = self.read_from(Area::Shared, name).as_deref() != Some(value);
        let is_stored = self.try_write(Area::Shared, name, value);
        if is_stored && is_changed {
            self.set_saved_ms(name, js_sys::Date::now() as u64);
        }
        is_stored
    }

    /// Stores the pending values that now fit, unless another tab has changed them since.
    pub fn retry(self) {
        for (name, Pending { value, base }) in self.memory.get_value() {
            if base == Some(self.revision(&name)) && self.try_share(&name, &value) {
                self.clear_pending(&name);
                self.changed.notify();
            }
        }
    }

    /// Changes whenever the shared value does. Empty if there is none.
    pub fn revision(self, name: &str) -> String {
        self.read_from(Area::Shared, name).map(|value| checksum(&value)).unwrap_or_default()
    }

    /// The revision that a pending value was made from, or else the current one.
    pub fn base_revision(self, name: &str) -> String {
        let pending = self.memory.with_value(|memory| memory.get(name)?.base.clone());
        pending.unwrap_or_else(|| self.revision(name))
    }

    /// From now on, this tab reads the shared value.
    pub fn discard_own(self, name: &str) {
        self.clear_pending(name);
        self.remove(Area::Tab, name);
    }

    pub fn is_pending(self, name: &str) -> bool {
        self.memory.read_value().contains_key(name)
    }

    fn clear_pending(self, name: &str) {
        if self.memory.write_value().remove(name).is_some() {
            self.remove(Area::Tab, &[PENDING, name].concat());
        }
    }

    /// Sets a value from elsewhere, which keeps its own time.
    pub(super) fn restore(self, name: &str, value: &str, saved_ms: u64) {
        self.write(name, value);
        self.set_saved_ms(name, saved_ms);
    }

    pub fn delete(self, name: &str) {
        self.discard_own(name);
        self.remove(Area::Shared, name);
        self.retry();
        self.changed.notify();
    }

    /// When the value last changed, or 0 if that isn't known. One that couldn't be stored is from this visit.
    pub(super) fn saved_ms(self, name: &str) -> u64 {
        if self.is_pending(name) {
            return js_sys::Date::now() as u64;
        }
        self.read_from(Area::Shared, &[SAVED_AT, name].concat()).and_then(|ms| ms.parse().ok()).unwrap_or(0)
    }

    fn set_saved_ms(self, name: &str, saved_ms: u64) {
        self.try_write(Area::Shared, &[SAVED_AT, name].concat(), &saved_ms.to_string());
    }

    fn try_write(self, area: Area, name: &str, value: &str) -> bool {
        self.storage(area).is_some_and(|storage| storage.set_item(&self.key(name), value).is_ok())
    }

    pub fn remove(self, area: Area, name: &str) {
        for name in [name, &[SAVED_AT, name].concat()] {
            self.storage(area).map(|storage| storage.remove_item(&self.key(name)));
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

    pub fn is_detached(self) -> bool {
        self.is_detached.get_value()
    }

    /// Subscribes to every write on this page.
    pub fn track(self) {
        self.changed.track();
    }

    /// Every name that has a value, sorted.
    pub fn names(self) -> Vec<String> {
        let stored = [Area::Tab, Area::Shared].into_iter().flat_map(|area| self.names_in(area));
        let mut names = LiteMap::<String, ()>::new();
        for name in stored.chain(self.memory.read_value().keys().cloned()) {
            if !name.starts_with(SAVED_AT) && !name.starts_with(PENDING) {
                names.insert(name, ());
            }
        }
        names.keys().cloned().collect()
    }

    fn names_in(self, area: Area) -> Vec<String> {
        let storage = self.storage(area);
        let keys = (0..).map_while(|index| storage.as_ref()?.key(index).ok()?);
        let prefix = self.key("");
        keys.filter_map(|key| key.strip_prefix(&prefix).map(str::to_owned)).collect()
    }

    fn key(self, name: &str) -> String {
        match &*self.embedder.read_value() {
            Embedder::Site(origin) => format!("kafka-lab@{origin}/{name}"),
            Embedder::Lab | Embedder::Hidden => format!("kafka-lab.{name}"),
        }
    }

    fn storage(self, area: Area) -> Option<web_sys::Storage> {
        match area {
            _ if IS_PRERENDER || self.is_detached.get_value() => None,
            _ if *self.embedder.read_value() == Embedder::Hidden => None,
            Area::Tab => window().session_storage().ok()?,
            Area::Shared => window().local_storage().ok()?,
        }
    }
}

pub fn checksum(text: &str) -> String {
    format!("{:08x}", crc32c::crc32c(text.as_bytes()))
}
