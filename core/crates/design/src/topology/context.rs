//! What a brief gives, and a design can't change.

use serde::Deserialize;

use super::NodeKind;
use crate::design::text::{NAME, found, is_name};
use crate::design::{SinkKind, Workload};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Context {
    pub workload: Workload,
    pub(crate) structure: Structure,
}

/// A brief's `[structure]` table. Destinations are named after the workload's groups.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Structure {
    /// The name of the first topic that is added.
    pub topic: String,
    /// The source's key, if the design can't choose it.
    pub source_key: Option<String>,
    /// The destination that the source can write to directly.
    pub source_database: Option<String>,
    /// The destination that is a standby region.
    pub standby: Option<String>,
    /// One in this many records can't be parsed.
    pub bad_one_in: Option<u32>,
    /// Records a second for one instance of a processor.
    pub processor_rate: u32,
    /// The consumers' traffic between zones is on the bill.
    pub bills_reads: bool,
}

impl Default for Structure {
    fn default() -> Self {
        Structure {
            topic: "events".to_owned(),
            source_key: None,
            source_database: None,
            standby: None,
            bad_one_in: None,
            processor_rate: 20_000,
            bills_reads: false,
        }
    }
}

impl Context {
    #[must_use]
    pub fn new(workload: Workload) -> Context {
        Context { workload, structure: Structure::default() }
    }

    /// The kinds of box that can be added.
    #[must_use]
    pub fn palette(&self) -> Vec<NodeKind> {
        let relay = self.source_database().map(|_| NodeKind::Relay);
        [NodeKind::Topic, NodeKind::Processor, NodeKind::Consumer].into_iter().chain(relay).collect()
    }

    pub(super) fn source_database(&self) -> Option<super::NodeId> {
        let name = self.structure.source_database.as_ref()?;
        self.workload.groups.iter().position(|group| group.name == *name).map(super::NodeId::Destination)
    }

    pub(super) fn has_bad_records(&self) -> bool {
        self.structure.bad_one_in.is_some()
    }

    pub(crate) fn check(&self) -> Result<(), String> {
        let Structure { topic, source_key, source_database, standby, bad_one_in, processor_rate, .. } = &self.structure;
        for (name, sink) in [(source_database, SinkKind::Database), (standby, SinkKind::Service)] {
            let exists = |name: &str| self.workload.groups.iter().any(|it| it.name == name && it.sink == sink);
            if let Some(name) = name.as_deref().filter(|name| !exists(name)) {
                return Err(found(name, &format!("one of the workload's groups whose sink is a {}", sink.word())));
            }
        }
        match source_key {
            Some(key) if self.workload.key(key).is_none() => Err(found(key, "one of the workload's keys")),
            _ if !is_name(topic) => Err(found(topic, NAME)),
            _ if bad_one_in.is_some_and(|count| count < 10) => Err("bad-one-in must be at least 10".to_owned()),
            _ if *processor_rate == 0 => Err("processor-rate must be at least 1".to_owned()),
            _ => Ok(()),
        }
    }
}
