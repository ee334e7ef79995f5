//! A real cluster on the canvas: what Kafka's tools print and what its properties files say, read into designs.
//!
//! `input/` turns text into facts, each with its place. `assemble/` makes a design of them for each topic, by Kafka's
//! rules of precedence. An [`Audit`] attacks those designs. What isn't understood becomes a [`Note`], and what the
//! input leaves open is listed as an assumption.

mod assemble;
mod facts;
mod findings;
mod input;
mod note;

pub use findings::{Audit, Finding};
pub use note::Note;
#[doc(hidden)]
pub use note::listed;

use crate::design::{Design, Knob, units};

/// All sources together can have this many bytes, which is enough for about 100,000 partitions.
pub const BYTES_MOST: usize = 10_000_000;

/// A file, or a paste.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    pub name: String,
    pub text: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cluster {
    /// By name, with Kafka's internal topics last.
    pub topics: Vec<Topic>,
    pub notes: Vec<Note>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    pub design: Design,
    /// What the input didn't say, in sentences.
    pub assumed: Vec<String>,
    /// What is wrong with its partitions right now, in sentences.
    pub health: Vec<String>,
    /// The knobs of the topic and the cluster whose positions are assumed.
    pub guessed: Vec<Knob>,
}

/// Reads all sources as parts of one cluster. If no topic comes of them, a note says why.
#[must_use]
pub fn read(sources: &[Source]) -> Cluster {
    let mut notes = note::Notes::default();
    let mut topics = Vec::new();
    if sources.iter().map(|source| source.text.len()).sum::<usize>() > BYTES_MOST {
        let most = units::bytes(BYTES_MOST as u64);
        notes.general(format!("The input is larger than {most}, so it wasn't read. Describe fewer topics at a time."));
    } else {
        topics = assemble::topics(&input::facts(sources, &mut notes), &mut notes);
    }
    Cluster { topics, notes: notes.finish(sources) }
}
