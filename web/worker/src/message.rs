//! What the page and its worker say to each other. Both are built from this file.

use kafka_lab_audit::{Options, Rehearsal, Report, Risk};
use kafka_lab_design::design::IsrSnapshot;
use kafka_lab_inspect::inspect::{DataFolder, FolderGiven};
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;

/// Who of the worker is spoken to.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Trade {
    /// Reads log files.
    Files,
    /// Does one [`Job`].
    Job,
    /// Searches all runs.
    Checker,
    /// Answers one [`AuditRequest`].
    Audit,
    /// Answers one [`NeighbourRequest`].
    Neighbours,
}

/// From the page.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Asked {
    pub(crate) trade: Trade,
    /// As postcard wrote it: one buffer instead of an object for each part.
    #[serde(with = "serde_bytes")]
    pub(crate) request: Vec<u8>,
    /// The browser's own handles of the files that are opened.
    #[serde(with = "serde_wasm_bindgen::preserve")]
    pub(crate) files: JsValue,
}

/// From the worker.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Said {
    /// Once, when it can be asked.
    Ready,
    /// As postcard wrote it.
    Reply(#[serde(with = "serde_bytes")] Vec<u8>),
    /// Files that a job has made, before it says that it is over.
    Files(#[serde(with = "serde_wasm_bindgen::preserve")] JsValue),
    /// It has stopped, or never began; `start.js` says it too.
    Failed(String),
}

/// Files that are read once, from the beginning to the end. Each job has a worker of its own, so ending the worker
/// cancels it.
#[derive(Debug, Serialize, Deserialize)]
pub enum Job {
    /// A broker's data folder, whose files are called by their paths in it.
    Survey(FolderGiven),
    /// The records of a partition that can be read after a damage.
    Salvage(FolderGiven),
    /// One cleaning of a compacted partition, by these settings: `name=value`, with blanks or commas between them.
    Clean(FolderGiven, String),
}

/// How far a job is. It is told again and again.
#[derive(Debug, Serialize, Deserialize)]
pub struct JobTold {
    pub read_bytes: u64,
    pub size_bytes: u64,
    pub is_over: bool,
    pub made: Made,
}

/// What has come of a job so far.
#[derive(Debug, Serialize, Deserialize)]
pub enum Made {
    Survey(DataFolder),
    /// So many records. Once it is over they are in a file, which has an address as long as the worker runs.
    Salvage {
        records: u64,
        address: Option<String>,
    },
    /// Nothing yet.
    Nothing,
    /// A cleaned copy: what is said of it, and its files with their sizes.
    Cleaned {
        told: Vec<String>,
        files: Vec<(String, u64)>,
    },
    /// It can't be done, and why.
    Refused(String),
    /// The bytes of a file could not be had from there on.
    Unreadable {
        file: String,
        position: u64,
    },
}

/// It is sent with a file or a string for each name.
#[derive(Debug, Serialize, Deserialize)]
pub struct AuditRequest {
    pub names: Vec<String>,
    pub options: Options,
}

#[derive(Debug, Serialize, Deserialize)]
pub enum AuditReply {
    /// The input has been read, and this many findings have their runs.
    Progress {
        done: usize,
        total: usize,
    },
    Done(Box<AuditResult>),
}

#[derive(Debug, Serialize, Deserialize)]
pub struct AuditResult {
    /// Without facts and evidence, and with only the first topic of each finding.
    pub report: Report,
    /// For each finding, the lines that say where it is set.
    pub places: Vec<Vec<String>>,
    pub topics: Vec<AuditedTopic>,
    pub rehearsal: Option<Rehearsal>,
}

impl AuditResult {
    /// The index of a finding's first topic.
    pub fn topic_of(&self, risk: &Risk) -> Option<usize> {
        self.topics.iter().position(|topic| risk.topics.contains(&topic.name))
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct AuditedTopic {
    pub name: String,
    /// As text, without a key.
    pub design: String,
    pub assumed: Vec<String>,
    pub isr: Option<IsrSnapshot>,
}

/// The brief and the designs as text.
#[derive(Debug, Serialize, Deserialize)]
pub struct NeighbourRequest {
    pub brief: String,
    pub design: String,
    /// The design that went into production, which brought the brief's surprise.
    pub launched: Option<String>,
}

#[derive(Debug, Serialize, Deserialize)]
pub enum NeighbourReply {
    /// A design as text, before its attack.
    Proposed(String),
    Attacked {
        name: String,
        has_passed: bool,
    },
    Done,
}
