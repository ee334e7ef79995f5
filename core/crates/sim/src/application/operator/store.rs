//! An operator's state for one partition. It is in the consumer's memory.

use std::sync::Arc;

use rpds::RedBlackTreeMapSync;

use super::StoreFull;
use crate::application::Row;
use crate::ids::{RecordId, Tick};

/// Ordered by window, so those that close come first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StoreKey {
    /// When its window starts.
    pub window: Option<Tick>,
    pub key: String,
}

impl StoreKey {
    pub(super) fn plain(key: &str) -> Self {
        StoreKey { window: None, key: key.to_owned() }
    }
}

/// The latest record of a key, in a table's topic or a changelog.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub record: RecordId,
    pub row: Row,
    pub timestamp: Tick,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoreChange {
    Put(StoreKey, Arc<Entry>),
    Delete(StoreKey),
    AdvanceStreamTime(Tick),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    pub entries: RedBlackTreeMapSync<StoreKey, Arc<Entry>>,
    /// The largest timestamp that its windows have seen.
    pub stream_time: Option<Tick>,
}

impl Store {
    /// For a lookup's rows, and for a count's keys in all open windows together.
    pub const ENTRIES_MAX: usize = 10_000;

    pub(crate) fn apply(&mut self, change: &StoreChange) {
        match change {
            StoreChange::Put(key, entry) => self.entries.insert_mut(key.clone(), Arc::clone(entry)),
            StoreChange::Delete(key) => _ = self.entries.remove_mut(key),
            StoreChange::AdvanceStreamTime(time) => self.stream_time = Some(*time),
        }
    }

    /// The entry with this row's key, unless the row is a tombstone.
    #[must_use]
    pub fn partner_of(&self, row: &Row) -> Option<&Entry> {
        row.value.as_ref()?;
        self.entries.get(&StoreKey::plain(row.key.as_deref()?)).map(Arc::as_ref)
    }

    pub(super) fn check_room(&self, changes: &[StoreChange]) -> Result<(), StoreFull> {
        let size = changes.iter().fold(self.entries.size(), |size, change| match change {
            StoreChange::Put(key, _) if !self.entries.contains_key(key) => size + 1,
            StoreChange::Delete(key) if self.entries.contains_key(key) => size - 1,
            _ => size,
        });
        if size > Self::ENTRIES_MAX.max(self.entries.size()) { Err(StoreFull) } else { Ok(()) }
    }
}
