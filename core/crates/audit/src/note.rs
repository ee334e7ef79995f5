//! What wasn't understood, and where. A note never quotes a line, because any line may hold a password.

use std::collections::BTreeSet;
use std::fmt;

use crate::words::count;
use crate::{Location, Message};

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

impl Place {
    /// For a fact that comes from an option.
    pub(super) const NONE: Place = Place { source: usize::MAX, line: 0 };

    pub(super) fn locate(self, files: &[String]) -> Option<Location> {
        files.get(self.source).map(|file| Location { file: file.clone(), line: self.line })
    }

    pub(super) fn down(self, lines: usize) -> Place {
        Place { line: self.line + lines, ..self }
    }
}

#[derive(Debug, Default)]
pub(super) struct Notes {
    unread: BTreeSet<(Place, String)>,
    harmless: BTreeSet<(Place, String)>,
}

impl Notes {
    pub(super) fn at(&mut self, place: Place, says: impl Into<String>) {
        self.harmless.insert((place, says.into()));
    }

    pub(super) fn general(&mut self, says: String) {
        self.at(Place::NONE, says);
    }

    /// Records something that could change the verdict, which makes the audit incomplete.
    pub(super) fn unread(&mut self, place: impl Into<Option<Place>>, says: impl Into<String>) {
        self.unread.insert((place.into().unwrap_or(Place::NONE), says.into()));
    }

    pub(super) fn forget(&mut self, sources: &BTreeSet<usize>) {
        self.unread.retain(|(place, _)| !sources.contains(&place.source));
        self.harmless.retain(|(place, _)| !sources.contains(&place.source));
    }

    pub(super) fn has_unread(&self, source: usize) -> bool {
        let next = self.unread.range((Place { source, line: 0 }, String::new())..).next();
        next.is_some_and(|(place, _)| place.source == source)
    }

    /// What went unread, and the other notes.
    pub(super) fn messages(&self, files: &[String]) -> (Vec<Message>, Vec<Message>) {
        let list = |notes: &BTreeSet<(Place, String)>| {
            let message =
                |(place, text): &(Place, String)| Message { location: place.locate(files), text: text.clone() };
            let more = notes.len().checked_sub(NOTES_MOST).filter(|more| *more > 0);
            let more = more.map(|more| Message { location: None, text: format!("And {}.", count(more, "more note")) });
            notes.iter().take(NOTES_MOST).map(message).chain(more).collect()
        };
        (list(&self.unread), list(&self.harmless))
    }
}

/// "a, b and c". A long list ends in "and 12 more".
pub fn listed(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items = items.into_iter();
    let mut words: Vec<String> = items.by_ref().take(LISTED_MOST).map(|item| item.to_string()).collect();
    words.extend(Some(items.count()).filter(|more| *more > 0).map(|more| format!("{more} more")));
    let last = words.pop().unwrap_or_default();
    if words.is_empty() { last } else { format!("{} and {last}", words.join(", ")) }
}
