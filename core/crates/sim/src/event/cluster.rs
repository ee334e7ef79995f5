//! The cluster starts, or one of its rules is set.

use super::Subject;
use crate::application::{DatabaseName, OutageKind};
use crate::client::NodeIds;
use crate::command::{ClusterSettings, Schedule};
use crate::ids::TopicName;
use crate::rules::commit_rule::CommitRule;
use crate::rules::fences::Fences;
use crate::rules::storage::StorageRule;
use crate::rules::truncation_rule::TruncationRule;

#[derive(Debug, PartialEq, Eq)]
#[expect(clippy::large_enum_variant, reason = "a command holds the same settings, so events wouldn't shrink")]
#[rustfmt::skip]
pub enum ClusterEvent {
    /// The brokers are up and registered; broker 1 leads the partition in epoch 0 and all are in sync.
    ClusterStarted(ClusterSettings),
    /// Someone else moves the messages from now on.
    ScheduleSet(Schedule),
    StorageSet(StorageRule),
    /// Which counters brokers look at from now on.
    FencingSet(Fences),
    CommitRuleSet(CommitRule),
    TruncationRuleSet(TruncationRule),
    NodeIdsSet(NodeIds),
    /// A service that handlers call begins an outage, or with `None` is up again.
    ServiceSet { service: DatabaseName, outage: Option<OutageKind>, ms: Option<u32> },
    /// A client needs an internal topic that has too few brokers to be created. Reported once.
    InternalTopicMissing { topic: TopicName, replication_factor: u8, brokers: usize },
}

impl ClusterEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::ClusterStarted(_) => vec![Subject::Cluster],
            Self::ScheduleSet(_) => vec![Subject::Network],
            Self::StorageSet(_) => vec![Subject::Storage],
            Self::CommitRuleSet(_) | Self::FencingSet(_) => vec![Subject::CommitRule],
            Self::TruncationRuleSet(_) => vec![Subject::TruncationRule],
            Self::ServiceSet { .. } => Vec::new(),
            Self::InternalTopicMissing { .. } | Self::NodeIdsSet(_) => vec![Subject::Cluster],
        }
    }
}
