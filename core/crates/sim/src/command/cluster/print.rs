//! Prints a cluster's settings as a script spells them.

use super::{ClusterSettings, TIMED_OUT_CHECK, VERIFIES_PARTITIONS};
use crate::command::LogChange;
use std::fmt;

/// What is as it is by default is left out, but for what is kept.
impl fmt::Display for ClusterSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ClusterSettings { brokers, controllers, replication_factor, partitions, .. } = *self;
        let ClusterSettings { storage, topic, elr, lag_max_ms, log, offsets_partitions, racks, .. } = *self;
        let ClusterSettings { transaction_partitions, transaction_version, transaction_checks: checks, .. } = *self;
        let default = ClusterSettings::of_brokers(brokers);
        write!(f, "cluster brokers={brokers}")?;
        if controllers != default.controllers {
            write!(f, " controllers={controllers}")?;
        }
        if partitions > 0 && replication_factor != self.broker.default_replication_factor.unwrap_or(brokers) {
            write!(f, " replication.factor={replication_factor}")?;
        }
        if partitions > 0 && partitions != self.broker.num_partitions {
            write!(f, " partitions={partitions}")?;
        }
        write!(f, " storage={storage}")?;
        if topic != default.topic {
            write!(f, " min.insync.replicas={}", topic.min_in_sync)?;
            write!(f, " unclean.leader.election.enable={}", topic.unclean_elections)?;
        }
        if elr != default.elr {
            write!(f, " elr={elr}")?;
        }
        if lag_max_ms != default.lag_max_ms {
            write!(f, " replica.lag.time.max.ms={lag_max_ms}")?;
        }
        log.map_or(Ok(()), |log| LogChange::from(log).fmt(f))?;
        if offsets_partitions > 0 {
            write!(f, " offsets.topic.num.partitions={offsets_partitions}")?;
        }
        if transaction_partitions > 0 {
            write!(f, " transaction.state.log.num.partitions={transaction_partitions}")?;
        }
        if transaction_version != default.transaction_version {
            write!(f, " transaction.version={}", transaction_version.level())?;
        }
        if !checks.verifies_partitions {
            write!(f, " {VERIFIES_PARTITIONS}=false")?;
        }
        if checks.timed_out_check_ms != default.transaction_checks.timed_out_check_ms {
            write!(f, " {TIMED_OUT_CHECK}={}", checks.timed_out_check_ms)?;
        }
        self.max_message_bytes.map_or(Ok(()), |bytes| write!(f, " max.message.bytes={bytes}"))?;
        self.broker.fmt(f)?;
        racks
            .iter()
            .flatten()
            .enumerate()
            .try_for_each(|(at, rack)| write!(f, "{}{rack}", if at == 0 { " racks=" } else { "," }))
    }
}
