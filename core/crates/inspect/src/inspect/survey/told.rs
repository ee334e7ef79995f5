//! What is said of a data folder: plain data.

use crate::ids::Offset;
use crate::inspect::Harm;
use crate::inspect::answer::Told;

/// A broker's data folder.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct DataFolder {
    pub name: String,
    /// What `meta.properties` says; none if it can't be read.
    pub owner: Option<Owner>,
    /// The broker stopped cleanly, and has not started since.
    pub has_stopped: bool,
    pub size_bytes: u64,
    /// About the files and folders beside the partitions.
    pub findings: Vec<Told>,
    /// The worst first, then by name.
    pub partitions: Vec<PartitionTold>,
    /// How many partitions have not been read to their end.
    pub unread: u64,
}

/// Whose folder it is.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Owner {
    pub node_id: Option<i32>,
    pub cluster_id: Option<String>,
    /// Of a KRaft cluster, not of one with ZooKeeper.
    pub is_kraft: bool,
}

/// A partition as a line of a list.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct PartitionTold {
    /// Of its folder.
    pub name: String,
    /// Of the worst finding.
    pub harm: Harm,
    pub segments: u64,
    pub size_bytes: u64,
    pub records: u64,
    /// The lowest and the highest.
    pub offsets: Option<(Offset, Offset)>,
    /// How many findings are wrong, and how many are only worth knowing.
    pub wrong: u64,
    pub notes: u64,
    /// The worst finding, if there is one.
    pub worst: Option<Told>,
    /// Files that were not read.
    pub passed_over: Vec<String>,
}

impl DataFolder {
    /// Is anything wrong with it?
    #[must_use]
    pub fn is_wrong(&self) -> bool {
        let wrong = self.findings.iter().any(|told| told.is_wrong);
        wrong || self.partitions.iter().any(|partition| partition.wrong > 0)
    }
}
