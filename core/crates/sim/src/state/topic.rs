//! The topic beside its replicas.

use super::ClusterConfig;
use crate::ids::{GroupId, Offset, Tick};
use crate::rules::commit_rule::CommitRule;
use crate::rules::fences::Fences;
use crate::rules::storage::StorageRule;
use crate::rules::transaction_checks::TransactionChecks;
use crate::rules::truncation_rule::TruncationRule;
use crate::transactions::TransactionVersion;
use litemap::LiteMap;
use std::sync::Arc;

/// The topic beside its replicas.
#[derive(Clone, Debug, PartialEq, Eq, Default, Hash)]
pub struct Topic {
    pub storage: StorageRule,
    /// Below this a queue's rule has deleted; nothing else in this world deletes.
    #[cfg_attr(clippy, deprecated = "use `World::partition`")]
    pub deleted_below: Offset,
    /// The groups' committed offsets (`__consumer_offsets`, here without a log of its own).
    #[cfg_attr(clippy, deprecated = "use `World::partition`")]
    pub committed: LiteMap<GroupId, Offset>,
    /// When each of them was committed.
    #[cfg_attr(clippy, deprecated = "use `World::partition`")]
    pub committed_at: LiteMap<GroupId, Tick>,
    pub commit_rule: CommitRule,
    pub truncation_rule: TruncationRule,
    /// `eligible.leader.replicas.version` is 1.
    pub elr: bool,
    /// `replica.lag.time.max.ms`.
    pub lag_max_ms: u32,
    /// `transaction.version`.
    pub transaction_version: TransactionVersion,
    pub transaction_checks: TransactionChecks,
    /// What brokers look at before they take something from a client.
    pub fences: Fences,
    pub(crate) config: Arc<ClusterConfig>,
}
