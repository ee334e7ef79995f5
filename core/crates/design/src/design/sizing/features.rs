//! Tiered storage and fetching from followers: what they do to a topic's disks, traffic and bill.

use super::{Basis, ClusterLoad, Figure, Hop, Reading, STORE_CENTS, transfer_cost};
use crate::design::units::{HOUR_MS, MILLION, bytes, dollars, scaled, time};

/// A topic that is kept forever is billed at its size after this many years.
const FOREVER_YEARS: u64 = 10;

impl Hop {
    /// The size of one copy on the brokers; `None` if it grows without end.
    pub(super) fn local_bytes(&self) -> Option<u64> {
        self.final_bytes().into_iter().chain(self.horizon_ms.map(|ms| self.bytes_in(ms))).min()
    }

    pub(super) fn final_bytes(&self) -> Option<u64> {
        self.design.features.local_retention_ms.map(|ms| self.bytes_in(ms)).or_else(|| self.topic_bytes())
    }

    /// How many groups fetch in their own zone. A share group can't, because the leader holds its locks.
    pub(super) fn nearby_readers(&self) -> u64 {
        if self.design.features.follower_reads {
            self.readers() - self.design.features.share_groups.len() as u64
        } else {
            0
        }
    }

    /// The first of these replicas in each zone that has one.
    pub(crate) fn one_per_zone(&self, replicas: impl Iterator<Item = usize>) -> Vec<usize> {
        let (brokers, mut chosen) = (&self.design.cluster.brokers, Vec::<usize>::new());
        for replica in replicas {
            if chosen.iter().all(|other| brokers[*other].zone != brokers[replica].zone) {
                chosen.push(replica);
            }
        }
        chosen
    }

    /// Bytes a second, on average. Each group's consumers are spread evenly over the zones.
    fn cross_zone_reads(&self) -> u64 {
        let (zones, nearby) = (self.design.cluster.zones().len() as u64, self.nearby_readers());
        let crossing = self.placement.0.iter().zip(&self.shares).map(|(replicas, share)| {
            let without_replica = zones - self.one_per_zone(replicas.iter().copied()).len() as u64;
            share * ((self.readers() - nearby) * (zones - 1) + nearby * without_replica)
        });
        scaled(self.average_bytes(), crossing.sum(), zones * MILLION)
    }
}

impl ClusterLoad<'_> {
    /// One copy of each tiered topic; `None` if there is no such topic.
    pub(crate) fn remote_bytes(self) -> Option<u64> {
        let forever = |topic: &Hop| scaled(topic.average_bytes(), FOREVER_YEARS * 365 * 24 * HOUR_MS, 1_000);
        let tiered = self.topics.iter().filter(|topic| topic.design.features.local_retention_ms.is_some());
        tiered.map(|topic| topic.topic_bytes().unwrap_or_else(|| forever(topic))).reduce(u64::saturating_add)
    }

    /// Dollars a month.
    pub(crate) fn store_cost(self) -> Option<u64> {
        self.remote_bytes().map(|bytes| scaled(bytes, STORE_CENTS, 100 * 1_000 * MILLION))
    }

    fn cross_zone_reads(self) -> u64 {
        self.topics.iter().map(Hop::cross_zone_reads).fold(0, u64::saturating_add)
    }

    /// Dollars a month, if the brief bills them.
    pub(crate) fn read_cost(self) -> Option<u64> {
        self.bills_reads.then(|| transfer_cost(self.cross_zone_reads()))
    }

    /// How long the remote store can be down before a disk is full.
    pub(crate) fn store_outage_ms(self) -> u64 {
        let growth = self.per_broker(None, |topic, burden| {
            topic.design.features.local_retention_ms.map_or(0, |_| scaled(topic.average_bytes(), burden.holds, MILLION))
        });
        let free = self.disks().into_iter().map(|used| self.disk_size().saturating_sub(used));
        free.zip(growth).map(|(free, growth)| scaled(free, 1_000, growth)).min().unwrap_or(0)
    }

    /// Those that apply to this cluster.
    pub(crate) fn feature_figures(self) -> impl Iterator<Item = Figure> + use<> {
        [self.store_figures(), self.read_figures()].into_iter().flatten().flatten()
    }

    fn store_figures(self) -> Option<[Figure; 2]> {
        let stored = format!("{}, {} a month", bytes(self.remote_bytes()?), dollars(self.store_cost()?));
        let how = format!(
            "The store has one copy of each closed segment, at {STORE_CENTS} cents a GB. A topic that is kept forever \
             is billed at its size after {FOREVER_YEARS} years. Records that are only in the store are slower to read."
        );
        let outage = "A broker keeps a segment until the store has it, so its disk fills at the average rate of \
                      writes. Meanwhile, nobody can read the records that are only in the store.";
        Some([
            estimate("Remote store", stored, how),
            estimate("If the store is down, a disk fills in", time(self.store_outage_ms()), outage.to_owned()),
        ])
    }

    fn read_figures(self) -> Option<[Figure; 2]> {
        let hop_ms = self.topics.first().filter(|_| self.cluster.zones().len() > 1)?.hop_ms();
        let (crossing, billed) = (self.cross_zone_reads(), if self.bills_reads { "a month" } else { "if billed" });
        let traffic = format!("{}/s, {} {billed}", bytes(crossing), dollars(transfer_cost(crossing)));
        let how = "Each group's consumers are spread evenly over the zones. A read crosses zones unless the leader is \
                   in the consumer's zone, or it can fetch from a follower there. Share groups always read from the \
                   leader. Only some briefs put this traffic on the bill.";
        let uses_followers =
            self.topics.iter().any(|topic| topic.nearby_readers() > 0 && topic.design.topic.replication_factor > 1);
        let delay = if uses_followers { format!("{} or more", time(hop_ms)) } else { "none".to_owned() };
        let why = "A follower only serves a record once the leader has told it the new high watermark, which takes one \
                   more message. If the follower falls behind, so do its consumers.";
        Some([
            estimate("Reads between zones", traffic, how.to_owned()),
            estimate("Wait for a follower's high watermark", delay, why.to_owned()),
        ])
    }
}

fn estimate(name: &str, says: String, how: String) -> Figure {
    Figure { name: name.to_owned(), normal: Reading::fine(says), degraded: None, how, basis: Basis::RuleOfThumb }
}
