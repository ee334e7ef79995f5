//! What wasn't understood, and where. A note never quotes a line, because any line may hold a password.

use std::collections::BTreeSet;
use std::fmt;

use super::Source;
use crate::words::count;

const NOTES_MOST: usize = 50;
const LISTED_MOST: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The source's name and the line, from 1; none if it is about the input as a whole.
    pub place: Option<(String, usize)>,
    pub says: String,
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.place.as_ref().map_or(Ok(()), |(source, line)| write!(f, "{source}, line {line}: "))?;
        f.write_str(&self.says)
    }
}

/// Places are ordered as they were read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    pub source: usize,
    pub line: usize,
}

#[derive(Default)]
pub(super) struct Notes {
    placed: BTreeSet<(Place, String)>,
    general: Vec<String>,
}

impl Notes {
    pub(super) fn at(&mut self, place: Place, says: impl Into<String>) {
        self.placed.insert((place, says.into()));
    }

    pub(super) fn general(&mut self, says: String) {
        self.general.push(says);
    }

    pub(super) fn finish(mut self, sources: &[Source]) -> Vec<Note> {
        if self.placed.len() > NOTES_MOST {
            self.general.insert(0, format!("And {}.", count(self.placed.len() - NOTES_MOST, "more note")));
        }
        let named = |place: Place| sources.get(place.source).map(|source| (source.name.clone(), place.line));
        let placed = self.placed.into_iter().take(NOTES_MOST).map(|(place, says)| Note { place: named(place), says });
        placed.chain(self.general.into_iter().map(|says| Note { place: None, says })).collect()
    }
}

/// "a, b and c". A long list ends in "and 12 more".
#[doc(hidden)]
pub fn listed(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items = items.into_iter();
    let mut words: Vec<String> = items.by_ref().take(LISTED_MOST).map(|item| item.to_string()).collect();
    words.extend(Some(items.count()).filter(|more| *more > 0).map(|more| format!("{more} more")));
    let last = words.pop().unwrap_or_default();
    if words.is_empty() { last } else { format!("{} and {last}", words.join(", ")) }
}
