//! An audit's request and replies. The audit's widget is built from this file too.

use kafka_lab_audit::{Options, Rehearsal, Report, Risk};
use kafka_lab_design::design::IsrSnapshot;
use serde::{Deserialize, Serialize};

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
