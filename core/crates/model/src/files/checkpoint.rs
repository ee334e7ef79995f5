//! Checkpoints: small texts that a broker replaces as a whole (Kafka: `CheckpointFile`).
//!
//! The first line is the version, the second says how many entries follow, then comes an entry a line.

use super::problem::{FileFault, FileProblem, utf8};
use crate::text;

/// The version that Kafka writes, and the only one.
const VERSION: i32 = 0;
/// What a problem is about where an entry has the right number of words, and one of them is no number.
pub const NUMBER: &str = "number";

/// A line of a checkpoint.
pub trait CheckpointEntry: Sized {
    /// What such a line holds, in words.
    const EXPECTED: &'static str;
    /// How many words it has.
    const WORDS: usize = 2;

    /// Reads a line; none if it is no such entry.
    fn read(line: &str) -> Option<Self>;

    /// The line, without its end.
    fn line(&self) -> String;
}

/// A checkpoint file, with its entries in the file's order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkpoint<E> {
    pub entries: Vec<E>,
}

impl<E> Default for Checkpoint<E> {
    fn default() -> Checkpoint<E> {
        Checkpoint { entries: Vec::new() }
    }
}

impl<E: CheckpointEntry> Checkpoint<E> {
    /// The file.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = format!("{VERSION}\n{}\n", self.entries.len());
        for entry in &self.entries {
            out.push_str(&entry.line());
            out.push('\n');
        }
        out.into_bytes()
    }

    /// Reads a file as Kafka does: blanks between the words of an entry and behind them do not count, nor does how
    /// lines end. None if it is empty: so a broker makes it, before it writes it for the first time.
    ///
    /// # Errors
    /// Another version, a line that is no entry, more lines than the count says, or fewer. An empty line is one too.
    pub fn decode(file: &[u8]) -> Result<Option<Checkpoint<E>>, FileProblem> {
        let text = utf8(file)?;
        let mut lines = text::lines(&text).zip(1..);
        let Some((version, _)) = lines.next() else { return Ok(None) };
        match version.parse() {
            Ok(VERSION) => {}
            Ok(found) => {
                let fault = FileFault::Version { found: found.into(), known: "0" };
                return Err(FileProblem::in_line(1, "version", fault));
            }
            Err(_) => return Err(FileProblem::text(1, "version", Some(version), "0")),
        }
        let Some((count, _)) = lines.next() else { return Ok(Some(Checkpoint::default())) };
        let stated = count.parse::<i32>().ok().and_then(|count| usize::try_from(count).ok());
        let stated = stated.ok_or_else(|| FileProblem::text(2, "count", Some(count), "how many entries follow"))?;
        let mut entries = Vec::new();
        for (line, number) in lines {
            let words = words(line);
            let entry = if words.len() == E::WORDS { E::read(&words.join(" ")) } else { None };
            let subject = if words.len() == E::WORDS { NUMBER } else { "entry" };
            entries.push(entry.ok_or_else(|| FileProblem::text(number, subject, Some(line), E::EXPECTED))?);
        }
        if entries.len() != stated {
            let (found, number) = (entries.len() as u64, entries.len().min(stated) + 3);
            return Err(FileProblem::in_line(number, "count", FileFault::Count { found, stated: stated as i64 }));
        }
        Ok(Some(Checkpoint { entries }))
    }
}

/// Words as Java's `split("\\s+")` finds them: blanks in front make an empty one.
pub(super) fn words(line: &str) -> Vec<&str> {
    let is_blank = |letter: char| matches!(letter, ' ' | '\t' | '\x0b' | '\x0c');
    let words = line.trim_end_matches(is_blank).split(is_blank).enumerate();
    words.filter(|(place, word)| *place == 0 || !word.is_empty()).map(|(_, word)| word).collect()
}
