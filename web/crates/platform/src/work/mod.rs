//! Saves and restores a page's work in progress.
//!
//! Each tab has its own copy, and a tab without one starts from the copy that was changed last. A frame's work belongs
//! to that frame in that tab.
//!
//! Work is saved as text, and restored by playing it.

mod replaced;
mod snapshot;

use std::any::Any;
use std::cell::RefCell;

use leptos::prelude::*;

pub use self::replaced::Replaced;
pub use self::snapshot::Snapshot;
use super::history::is_framed;
pub use super::storage::checksum;
use super::storage::{Area, Keep};
use crate::build::IS_PRERENDER;

pub const PREFIX: &str = "work.";
/// For what Undo brings back.
pub(crate) const UNDO_PREFIX: &str = "work.undo.";
/// The reader's own cluster, which is never evicted.
pub const SANDBOX: &str = "sandbox";
/// The limits of each storage area. They leave most of a browser's 5 MB to drafts, parts and progress.
const ENTRIES_MAX: usize = 64;
const BYTES_MAX: usize = 1 << 20;
/// Sizes are rounded up to this, so most saves don't have to check the limits.
const BLOCK_BYTES: usize = 4_096;

/// The place where one piece of work is saved.
#[derive(Clone, Debug)]
pub struct Work {
    keep: Keep,
    name: String,
    is_shared: bool,
}

impl Work {
    pub fn new(keep: Keep, name: &str) -> Self {
        let frame = if is_framed() { format!("@{}", frame_id()) } else { String::new() };
        Work { keep, name: format!("{PREFIX}{name}{frame}"), is_shared: frame.is_empty() }
    }

    /// Where the undo history of this work is saved.
    #[must_use]
    pub fn history(&self) -> Self {
        Work { name: self.name.replacen(PREFIX, UNDO_PREFIX, 1), ..self.clone() }
    }

    /// The same, but it goes when the tab is closed.
    #[must_use]
    pub fn in_tab(self) -> Self {
        Work { is_shared: false, ..self }
    }

    pub fn exists(&self) -> bool {
        self.keep.read(&self.name).is_some()
    }

    /// `None` if there is nothing, or if it is damaged or from a newer version.
    pub fn load(&self) -> Option<Snapshot> {
        let snapshot = Snapshot::decode(&self.keep.read(&self.name)?)?;
        self.keep.read_own(&self.name);
        Some(snapshot)
    }

    pub fn delete(&self) {
        self.keep.delete(&self.name);
    }

    /// Saves a change that the reader made.
    pub fn save(&self, snapshot: &Snapshot) {
        self.write(snapshot, self.is_shared);
    }

    /// Saves something that isn't worth replacing another tab's changes for, such as the time.
    pub fn update(&self, snapshot: &Snapshot) {
        let [own, shared] = [Area::Tab, Area::Shared].map(|area| self.keep.read_from(area, &self.name));
        self.write(snapshot, shared.is_some() && own == shared);
    }

    fn write(&self, snapshot: &Snapshot, is_shared: bool) {
        // An empty snapshot only hides other tabs' work, so it is the first to be evicted.
        let text = snapshot.encode(if snapshot.versions.is_empty() { 0 } else { js_sys::Date::now() as u64 });
        let areas: &[Area] = match is_shared {
            _ if size(&text) > BYTES_MAX / 2 => &[],
            true => &[Area::Tab, Area::Shared],
            false => &[Area::Tab],
        };
        areas.iter().for_each(|area| self.make_room(*area, size(&text)));
        self.keep.write_to(areas, &self.name, &text);
    }

    /// Evicts what was saved longest ago. Undo histories have limits of their own, so they never evict work.
    fn make_room(&self, area: Area, bytes: usize) {
        if self.keep.read_from(area, &self.name).is_some_and(|old| size(&old) >= bytes) {
            return;
        }
        let is_history = self.name.starts_with(UNDO_PREFIX);
        let entry = |name: String| {
            let is_pinned = name.strip_prefix(PREFIX)? == SANDBOX;
            let text = self.keep.read_from(area, &name)?;
            Some((if is_pinned { u64::MAX } else { Snapshot::saved_ms(&text) }, size(&text), name))
        };
        let names = self.keep.names().into_iter().filter(|name| name.starts_with(UNDO_PREFIX) == is_history);
        let mut others: Vec<_> = names.filter(|name| *name != self.name).filter_map(entry).collect();
        while others.len() >= ENTRIES_MAX || others.iter().map(|(_, size, _)| size).sum::<usize>() + bytes > BYTES_MAX {
            let Some(oldest) = (0..others.len()).min_by_key(|index| others[*index].0) else { return };
            self.keep.remove(area, &others.swap_remove(oldest).2);
        }
    }
}

fn size(text: &str) -> usize {
    text.len().next_multiple_of(BLOCK_BYTES)
}

/// Tells a tab's frames apart by name, which `embed.js` sets, or else by their host and their position in it.
fn frame_id() -> String {
    let (mut frame, mut id) = (window(), window().name().unwrap_or_default());
    if id.is_empty() {
        id = document().referrer();
        while let Some(parent) = frame.parent().ok().flatten().filter(|parent| *parent != frame) {
            let is_frame = |index: &u32| js_sys::Reflect::get_u32(&parent, *index).is_ok_and(|it| it == ***frame);
            id = format!("{id} {}", (0..parent.length()).find(is_frame).unwrap_or(u32::MAX));
            frame = parent;
        }
    }
    checksum(&id)
}

/// The one value of this type. It survives navigation, as do its signals, but is never stored: use it for whatever is
/// private or too large.
pub fn in_memory<T: Copy + Default + 'static>() -> T {
    thread_local!(static VALUES: RefCell<Vec<(Owner, Box<dyn Any>)>> = RefCell::default());
    if IS_PRERENDER {
        return T::default();
    }
    VALUES.with_borrow_mut(|values| {
        values.iter().find_map(|(_, value)| value.downcast_ref().copied()).unwrap_or_else(|| {
            // Unlike `Owner::new()`, it has no parent that would dispose of it.
            let owner = Owner::default();
            let value = owner.with(T::default);
            values.push((owner, Box::new(value)));
            value
        })
    })
}
