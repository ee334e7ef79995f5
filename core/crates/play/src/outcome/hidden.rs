//! Leaves out of a report what its picture doesn't show.

use super::{Change, Effect, Outage, Outcome, Service};
use crate::ids::{ConsumerIndex, Endpoint, GroupId, PartitionId};
use crate::summary::{Client, FindingKind};
use crate::waits::Risk;

/// What exists in a run, but isn't drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hidden {
    pub consumers: Vec<ConsumerIndex>,
    pub partitions: Vec<PartitionId>,
}

impl Hidden {
    /// Takes the hidden partitions out of a change, and returns whether anything is left to tell.
    fn trim(&self, change: &mut Change) -> bool {
        let shows = |consumer: &ConsumerIndex| !self.consumers.contains(consumer);
        let trim = |partitions: &mut Vec<PartitionId>| {
            let had_any = !partitions.is_empty();
            partitions.retain(|id| !self.partitions.contains(id));
            !had_any || !partitions.is_empty()
        };
        match change {
            Change::Broke(outage) | Change::StillBroken(outage) | Change::Recovered(outage) => {
                match outage {
                    Outage {
                        service: Service::Reading(id) | Service::Coordinating(Endpoint::Consumer(id)), ..
                    } if !shows(id) => false,
                    _ => trim(&mut outage.partitions),
                }
            }
            Change::AtRisk(Risk::NoSpareCopy { partitions, .. })
            | Change::Effect(Effect::Elected { partitions, .. }) => trim(partitions),
            Change::Unattended(consumer)
            | Change::Effect(Effect::Read { consumer, .. } | Effect::Behind { consumer, .. }) => shows(consumer),
            // The score counts harm to records, whoever it came to.
            Change::Harm(finding) if finding.kind >= FindingKind::Stuck => match finding.client {
                Some(Client::Group(GroupId::Alone(id))) => shows(&id),
                _ => true,
            },
            _ => true,
        }
    }
}

impl Outcome {
    #[must_use]
    pub fn without(mut self, hidden: &Hidden) -> Self {
        self.changes.retain_mut(|change| hidden.trim(change));
        self.without_action.retain_mut(|change| hidden.trim(change));
        self
    }
}
