//! The `partition` command, which creates a partition in a given state.

use super::TopicChange;
use super::parse::{PARTITIONS_MOST, topic_change};
use crate::command::Expected;
use crate::command::parse::{Arguments, Read, read_brokers, read_partition};
use crate::command::print::Replicas;
use crate::ids::{BrokerId, PartitionId};
use crate::rules::election::Registration;
use std::fmt;

/// Invariant: the other lists only have replicas, the leader is in the ISR, and no eligible replica is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewPartition {
    pub(crate) id: PartitionId,
    pub(crate) state: Registration,
    pub settings: TopicChange,
}

impl NewPartition {
    #[must_use]
    pub fn id(&self) -> PartitionId {
        self.id
    }

    /// The same partition with in-sync replicas added from `brokers`, until it has `count`.
    #[must_use]
    pub fn with_replicas(&self, brokers: impl Iterator<Item = BrokerId>, count: usize) -> Self {
        let (mut grown, replicas) = (self.clone(), &self.state.replicas);
        for broker in brokers.filter(|id| !replicas.contains(id)).take(count.saturating_sub(replicas.len())) {
            grown.state.replicas.push(broker);
            grown.state.isr.push(broker);
        }
        grown
    }

    pub(in crate::command) fn parse(rest: &mut Arguments) -> Read<Self> {
        let is_allowed = |id: &PartitionId| !id.topic.is_internal() && i64::from(id.index) < PARTITIONS_MOST;
        let id = rest.fits(Expected::PartitionName, |text| read_partition(text).filter(is_allowed))?;
        let names = rest.declared_names();
        let replicas = rest.take("replicas", Expected::BrokerList, |text| read_brokers(&names, text))?;
        let replicas = replicas.ok_or_else(|| rest.lacks("replicas"))?;
        let mut subset = |name, of: &[BrokerId], count_max, rule| {
            rest.take(name, Expected::Rule(rule), |text| match text {
                "none" => Some(Vec::new()),
                _ => read_brokers(&names, text)
                    .filter(|ids| ids.len() <= count_max && ids.iter().all(|id| of.contains(id))),
            })
        };
        let isr =
            subset("isr", &replicas, usize::MAX, "some of the replicas, or none")?.unwrap_or_else(|| replicas.clone());
        let leader =
            subset("leader", &isr, 1, "a broker in the ISR, or none")?.as_ref().unwrap_or(&isr).first().copied();
        let others = Vec::from_iter(replicas.iter().copied().filter(|id| !isr.contains(id)));
        let mut outsiders = |name| subset(name, &others, usize::MAX, "replicas outside the ISR, or none");
        let (elr, last_known_elr) =
            (outsiders("elr")?.unwrap_or_default(), outsiders("last.known.elr")?.unwrap_or_default());
        let state = Registration { isr, leader, elr, last_known_elr, ..Registration::created(replicas) };
        Ok(NewPartition { id, state, settings: topic_change(rest)? })
    }
}

impl fmt::Display for NewPartition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Registration { replicas, isr, leader, elr, last_known_elr, .. } = &self.state;
        write!(f, "partition {}", self.id)?;
        let lists: [(_, &[_], &[_]); 5] = [
            ("replicas", replicas, &[]),
            ("isr", isr, replicas),
            ("leader", leader.as_slice(), isr.get(..1).unwrap_or_default()),
            ("elr", elr, &[]),
            ("last.known.elr", last_known_elr, &[]),
        ];
        for (name, ids, _) in lists.into_iter().filter(|(_, ids, default)| ids != default) {
            write!(f, " {name}={}{}", Replicas(ids), if ids.is_empty() { "none" } else { "" })?;
        }
        self.settings.fmt(f)
    }
}
