//! The topic beside its replicas.

use super::ClusterConfig;
use crate::rules::commit_rule::CommitRule;
use crate::rules::fences::Fences;
use crate::rules::storage::StorageRule;
use crate::rules::transaction_checks::TransactionChecks;
use crate::rules::truncation_rule::TruncationRule;
use crate::transactions::TransactionVersion;
use std::sync::Arc;

/// The topic beside its replicas.
#[derive(Clone, Debug, PartialEq, Eq, Default, Hash)]
pub struct Topic {
    pub storage: StorageRule,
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
