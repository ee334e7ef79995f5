//! A real topic's in-sync replicas. Attacks and figures start with every replica in sync, so this corrects them.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::sizing::AVAILABILITY;
use super::{Check, Design, Figure, Outage, Outcome, Reading, Verdict};

/// A topic with replicas that were out of sync when it was listed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IsrSnapshot {
    topic: String,
    replication_factor: u8,
    /// The input lacks `min.insync.replicas`.
    lacks_min_isr: bool,
    partitions: BTreeSet<PartitionIsr>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PartitionIsr {
    pub replicas: Vec<u32>,
    /// Empty if the partition has no leader.
    pub isr: Vec<u32>,
}

impl PartitionIsr {
    /// The brokers without which the ISR would be below the minimum.
    #[must_use]
    pub fn unsafe_to_stop(&self, min_isr: u8) -> &[u32] {
        if self.isr.len() <= self.needed(min_isr) { &self.isr } else { &[] }
    }

    fn needed(&self, min_isr: u8) -> usize {
        self.replicas.len().min(min_isr.into())
    }

    fn lagging(&self) -> impl Iterator<Item = u32> {
        self.replicas.iter().copied().filter(|id| !self.isr.contains(id))
    }
}

/// "Broker 1 is", or "Brokers 1, 2 and 3 are". None is left out, because the others would seem safe.
fn brokers_are(ids: &BTreeSet<u32>) -> Option<String> {
    let ids: Vec<_> = ids.iter().map(u32::to_string).collect();
    Some(match ids.split_last()? {
        (only, []) => format!("Broker {only} is"),
        (last, others) => format!("Brokers {} and {last} are", others.join(", ")),
    })
}

/// Names the brokers that are unsafe to stop, if there are any.
#[must_use]
pub fn stop_warning(ids: &BTreeSet<u32>, lacks_min_isr: bool) -> Option<String> {
    let why = "because too few in-sync replicas would be left for writes with acks=all";
    let known = brokers_are(ids).map(|brokers| format!("{brokers} unsafe to stop, {why}."));
    let caveat = "The input lacks min.insync.replicas, so any broker may be unsafe to stop.";
    known.into_iter().chain(lacks_min_isr.then(|| caveat.to_owned())).reduce(|one, other| format!("{one} {other}"))
}

impl IsrSnapshot {
    /// None if every replica is in sync.
    #[must_use]
    pub fn new(design: &Design, partitions: BTreeSet<PartitionIsr>, lacks_min_isr: bool) -> Option<IsrSnapshot> {
        partitions.iter().flat_map(PartitionIsr::lagging).next()?;
        let (topic, replication_factor) = (design.topic.name.clone(), design.topic.replication_factor);
        Some(IsrSnapshot { topic, replication_factor, lacks_min_isr, partitions })
    }

    /// Whether the design still has this topic, with as many replicas, and these brokers.
    #[must_use]
    pub fn applies_to(&self, Design { topic, cluster, .. }: &Design) -> bool {
        let mut lagging = self.partitions.iter().flat_map(PartitionIsr::lagging);
        (&topic.name, topic.replication_factor) == (&self.topic, self.replication_factor)
            && lagging.any(|id| cluster.brokers.iter().any(|broker| broker.id == id))
    }

    /// Says which brokers are out of sync, and which are unsafe to stop.
    #[must_use]
    pub fn warning(&self, design: &Design) -> String {
        let lagging = brokers_are(&self.partitions.iter().flat_map(PartitionIsr::lagging).collect());
        let needed = self.partitions.iter().flat_map(|it| it.unsafe_to_stop(design.topic.min_in_sync));
        let sentences = [
            lagging.map(|brokers| format!("{brokers} out of sync for {} in the listing.", self.topic)),
            self.spare(design, &[]).is_none().then(|| "Writes are failing already.".to_owned()),
            stop_warning(&needed.copied().collect(), self.lacks_min_isr),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    /// How many more brokers can stop after these. None if writes fail.
    fn spare(&self, design: &Design, down: &[u32]) -> Option<usize> {
        let left = |partition: &PartitionIsr| partition.isr.iter().filter(|id| !down.contains(id)).count();
        self.partitions.iter().map(|it| left(it).checked_sub(it.needed(design.topic.min_in_sync))).min()?
    }

    fn survives(&self, design: &Design, outage: Outage) -> bool {
        let brokers = || design.cluster.brokers.iter();
        let in_zone = |zone: &str| brokers().filter(|it| it.zone == zone).map(|it| it.id).collect::<Vec<_>>();
        match outage {
            Outage::Broker => self.spare(design, &[]) > Some(0),
            Outage::Zone => design.cluster.zones().iter().all(|zone| self.spare(design, &in_zone(zone)).is_some()),
        }
    }

    /// Withholds a "kept" that relies on every replica being in sync. It isn't "broken", as no setting is to blame.
    #[must_use]
    pub fn qualify(&self, design: &Design, check: &Check, verdict: Verdict) -> Verdict {
        let (outcome, says) = match check {
            _ if !verdict.is_kept() => return verdict,
            Check::Available { down } if self.lacks_min_isr && self.survives(design, *down) => {
                (Outcome::Unknown, self.warning(design))
            }
            Check::Available { down } if self.survives(design, *down) => {
                (Outcome::Kept, format!("The listed ISRs can spare it. With every replica in sync: {}", verdict.says))
            }
            Check::Available { .. } => {
                (Outcome::Unknown, format!("Not until the replicas catch up. {}", self.warning(design)))
            }
            Check::Durable { .. } => {
                let says = "This holds once every replica is in sync. It wasn't checked from the listed ISRs.";
                (Outcome::Unknown, says.to_owned())
            }
            _ => return verdict,
        };
        Verdict { outcome, says, ..verdict }
    }

    /// Marks the figure that counts on every replica.
    pub fn qualify_figures(&self, design: &Design, figures: &mut [Figure]) {
        for figure in figures.iter_mut().filter(|figure| figure.name == AVAILABILITY) {
            let readings = figure.degraded.iter_mut().chain([&mut figure.normal]);
            for reading in readings.filter(|reading| !reading.is_bad) {
                *reading = Reading { says: format!("{} (once in sync)", reading.says), is_bad: true };
            }
            figure.how = format!("{} {}", self.warning(design), figure.how);
        }
    }
}
