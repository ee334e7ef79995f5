//! Audits a real cluster from its configuration files and the output of Kafka's tools.
//!
//! `input/` turns text into facts, each with its file and line. `assemble/` applies Kafka's rules of precedence to get
//! a design for each topic. An [`Audit`] judges those designs, proves each finding with a run, and makes a [`Report`].
//! Whatever could change the verdict but wasn't understood makes the report incomplete.
//!
//! Use it as `kafka_lab::audit`.

mod assemble;
mod coverage;
mod facts;
mod findings;
mod fix;
mod hazards;
mod input;
mod note;
mod options;
mod platform;
mod proof;
mod rehearsal;
mod report;
mod restage;
mod rules;
mod site;
mod subject;

pub use findings::{Audit, Finding};
use kafka_lab_analysis::words;
use kafka_lab_design::design::{self, Design, Knob};
use kafka_lab_model::{files, settings, text};
use kafka_lab_sim::command;
pub use note::Note;
pub use note::listed;
pub use options::{Client, Options, Provider, Version};
pub use rehearsal::Rehearsal;
pub use report::{
    Basis, CheckStatus, Evidence, FixAction, FixStep, Location, Message, Proof, Report, Risk, RuleCheck, Severity,
};

/// The size limit for all sources together, not counting the lines that list topics and partitions.
pub const BYTES_MOST: usize = 10_000_000;
/// The size limit including those lines, which is enough for about 500,000 partitions.
pub const MAX_INPUT_BYTES: usize = 64_000_000;
const MAX_TOPICS: usize = 30_000;

/// A file, or a paste.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    pub name: String,
    pub text: String,
}

impl Source {
    /// Decodes UTF-8, or UTF-16 with a byte-order mark.
    ///
    /// # Errors
    /// The line that can't be decoded, and how to save the file.
    pub fn decode(name: &str, bytes: &[u8]) -> Result<Source, String> {
        let text = text::decode(bytes).map_err(|other| other.to_string())?.text.into_owned();
        Ok(Source { name: name.to_owned(), text })
    }

    /// Checks the total size of some files before they are loaded.
    ///
    /// # Errors
    /// The limit that it exceeds, in words.
    pub fn check_size(bytes: u64) -> Result<(), String> {
        let limit = MAX_INPUT_BYTES as u64;
        if bytes > limit {
            let limit = design::units::bytes(limit);
            return Err(format!("The input is larger than {limit}. Describe fewer topics at a time."));
        }
        Ok(())
    }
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
    assemble::Model::read(sources, &Options::default()).cluster()
}
