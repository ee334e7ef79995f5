//! The jobs on log files. The segments page is built from this file too.

use kafka_lab_inspect::inspect::{DataFolder, FolderGiven};
use serde::{Deserialize, Serialize};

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
