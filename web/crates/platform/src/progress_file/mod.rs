//! All of a learner's work as one file: JSON with a format name, a version, a checksum and the stored entries.

mod merge;
#[cfg(test)]
mod tests;
#[path = "../../../../content/progress_file.rs"]
pub mod words;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use self::merge::Kind;
use crate::designs::{self, flat};
use crate::storage::Keep;
use crate::work::{self, Replaced, Snapshot, Work, checksum};

const FORMAT: &str = "kafka-lab progress";
const VERSION: u32 = 4;
/// A browser stores about 5 MB, and UTF-16 doubles that.
pub const FILE_BYTES_MAX: u64 = 10 << 20;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Entry {
    value: String,
    /// When it was last changed, since 1970. It is 0 for work from before that was recorded.
    saved_ms: u64,
}

/// Stored work, by its name in the browser's storage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProgressFile(BTreeMap<String, Entry>);

#[derive(Serialize, Deserialize)]
struct Json<Entries> {
    format: String,
    version: u32,
    #[serde(default)]
    checksum: String,
    #[serde(default)]
    entries: Entries,
}

impl ProgressFile {
    /// What this browser has.
    pub fn of(keep: Keep) -> Self {
        let stored = keep.names().into_iter().filter_map(|name| Some((keep.read(&name)?, name)));
        let work = stored.filter(|(value, name)| Kind::of(name).is_some_and(|it| it.has_work(value)));
        ProgressFile(
            work.map(|(value, name)| (name.clone(), Entry { value, saved_ms: keep.saved_ms(&name) })).collect(),
        )
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    #[must_use]
    pub fn only(mut self, is_wanted: impl Fn(&str) -> bool) -> Self {
        self.0.retain(|name, _| is_wanted(name));
        self
    }

    /// Keeps the runs that `merged` replaces, so that Undo on their own pages leads back to them.
    pub fn set_aside_runs(&self, merged: &ProgressFile, keep: Keep) {
        for (name, entry) in &self.0 {
            if let Some(work) = name.strip_prefix(work::PREFIX)
                && merged.0.get(name).is_some_and(|new| new.value != entry.value)
                && let Some(snapshot) = Snapshot::decode(&entry.value)
            {
                Replaced::of(&Work::new(keep, work)).push(snapshot);
            }
        }
    }

    /// Makes the storage have exactly this work. It only writes what differs.
    pub fn store(&self, keep: Keep) {
        let current = ProgressFile::of(keep);
        for name in self.0.keys().chain(current.0.keys()).filter(|name| self.0.get(*name) != current.0.get(*name)) {
            match self.0.get(name) {
                Some(entry) => keep.restore(name, &entry.value, entry.saved_ms),
                None => keep.delete(name),
            }
            if Kind::of(name) == Some(Kind::Part) {
                // Otherwise this tab would stay with the code that it had open.
                keep.delete(&format!("{}{name}", work::PREFIX));
            }
        }
    }

    pub fn encode(&self) -> String {
        let json = Json { format: FORMAT.to_owned(), version: VERSION, checksum: self.checksum(), entries: &self.0 };
        serde_json::to_string_pretty(&json).unwrap_or_default() + "\n"
    }

    /// # Errors
    /// Why the file can't be loaded, and what to do about it.
    pub fn decode(text: &str) -> Result<Self, String> {
        if !text.contains(FORMAT) {
            return Err(words::OTHER_FILE.to_owned());
        }
        let unreadable = |error: serde_json::Error| words::damaged(&words::unreadable_line(error.line()));
        // A later version may have other entries.
        let header: Json<serde::de::IgnoredAny> = serde_json::from_str(text).map_err(unreadable)?;
        if !(1..=VERSION).contains(&header.version) {
            return Err(words::other_version(header.version));
        }
        let file = ProgressFile(serde_json::from_str::<Json<_>>(text).map_err(unreadable)?.entries);
        if file.checksum() != header.checksum {
            return Err(words::damaged(words::EDITED));
        }
        let file = if header.version == 1 { file.with_whole_designs() } else { file };
        match file.0.iter().find(|(name, entry)| !Kind::of(name).is_some_and(|kind| kind.has_work(&entry.value))) {
            Some((name, _)) => Err(words::damaged(&words::unreadable_entry(name))),
            None => Ok(file),
        }
    }

    /// Version 1 has an entry for each field of a design.
    fn with_whole_designs(mut self) -> Self {
        let keys = Vec::from_iter(self.0.keys().cloned());
        let whole = flat::assemble(&keys, &|key| self.0.get(key).map(|it| (it.value.clone(), it.saved_ms)));
        self.0.retain(|key, _| flat::parse_key(key).is_none());
        for (name, (design, saved_ms)) in whole {
            self.0.insert(designs::key(&name), Entry { value: design.to_string(), saved_ms });
        }
        self
    }

    fn checksum(&self) -> String {
        checksum(&serde_json::to_string(&self.0).unwrap_or_default())
    }
}
