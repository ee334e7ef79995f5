//! The disk, network and cost of a cluster, summed over its topics.

use super::TERABYTE_PRICE;
use super::{Burden, CONSUMER_PRICE, Hop, transfer_cost};
use crate::command::LogSettings;
use crate::design::units::{MILLION, scaled};
use crate::design::units::{YEAR_MS, years};
use crate::design::{Cluster, Group};

#[derive(Clone, Copy, Debug)]
pub(crate) struct ClusterLoad<'a> {
    pub cluster: &'a Cluster,
    pub topics: &'a [Hop],
    /// The consumers' traffic between zones is on the bill.
    pub bills_reads: bool,
    /// The consumers of retry topics that are on the bill.
    pub retry_readers: u64,
}

impl<'a> ClusterLoad<'a> {
    /// Each once, however many topics it reads.
    pub(crate) fn groups(self) -> impl Iterator<Item = &'a Group> {
        let mut names = std::collections::BTreeSet::new();
        self.topics.iter().flat_map(|topic| &topic.design.groups).filter(move |group| names.insert(&group.name))
    }

    pub(crate) fn disk_size(self) -> u64 {
        self.topics.first().map_or(self.cluster.size.disk_bytes(), |topic| topic.disk_size)
    }

    pub(super) fn broker_price(self) -> u64 {
        let [own, included] =
            [self.disk_size(), self.cluster.size.disk_bytes()].map(|it| scaled(it, TERABYTE_PRICE, MILLION * MILLION));
        self.cluster.size.price() + own - included
    }

    /// When the first disk is full, such as "full in 12 years", if a log still grows at the horizon and fills one.
    pub(crate) fn time_to_fill(self) -> Option<String> {
        const YEARS_MAX: u64 = 1_000;
        self.topics.iter().find(|topic| topic.local_bytes() != topic.final_bytes())?;
        let is_full = |ms| {
            let size = |topic: &Hop| topic.final_bytes().unwrap_or(u64::MAX).min(topic.bytes_in(ms));
            self.disks_with(size).into_iter().any(|used| used > self.disk_size())
        };
        let (mut early, mut late) = (0, YEARS_MAX * YEAR_MS);
        if !is_full(late) {
            return Some(format!("not full in {}", years(late)));
        }
        while late - early > (late / 500).max(1) {
            let middle = early.midpoint(late);
            *(if is_full(middle) { &mut late } else { &mut early }) = middle;
        }
        Some(format!("full in {}", years(late)))
    }

    /// The same as sentences that start with a space, or nothing.
    pub(crate) fn growth_in_words(self) -> String {
        let words = |(full, horizon_ms)| {
            format!(" A log keeps growing, so that is after {}. The disks are {full}.", years(horizon_ms))
        };
        self.time_to_fill().zip(self.topics.first().and_then(|it| it.horizon_ms)).map(words).unwrap_or_default()
    }

    /// Whether a broker's disk or network is full.
    pub(crate) fn is_overloaded(self) -> bool {
        let size = self.cluster.size;
        self.disk_bytes().is_none_or(|used| used > self.disk_size()) || self.network() > size.network()
    }

    pub(crate) fn largest(self) -> Option<&'a Hop> {
        self.topics.iter().max_by_key(|topic| topic.local_bytes().unwrap_or(u64::MAX))
    }

    pub(super) fn per_broker(self, lost: Option<usize>, amount: impl Fn(&Hop, Burden) -> u64) -> Vec<u64> {
        let mut sums = vec![0_u64; self.cluster.brokers.len()];
        for topic in self.topics {
            for (sum, burden) in sums.iter_mut().zip(topic.burdens(lost)) {
                *sum = sum.saturating_add(amount(topic, burden));
            }
        }
        sums
    }

    /// Bytes on each broker. Only whole segments are deleted, so each replica has up to one more.
    pub(crate) fn disks(self) -> Vec<u64> {
        self.disks_with(|topic| topic.local_bytes().unwrap_or(u64::MAX))
    }

    fn disks_with(self, size: impl Fn(&Hop) -> u64) -> Vec<u64> {
        let segment = LogSettings::default().segment_bytes;
        self.per_broker(None, |topic, burden| {
            scaled(size(topic), burden.holds, MILLION).saturating_add(burden.replicas * segment)
        })
    }

    /// On the fullest broker; `None` if a topic grows without end.
    pub(crate) fn disk_bytes(self) -> Option<u64> {
        self.disks().into_iter().max().filter(|_| self.topics.iter().all(|topic| topic.local_bytes().is_some()))
    }

    /// Bytes a second into each broker, and out of it.
    fn traffic(self, lost: Option<usize>, written: fn(&Hop) -> u64) -> [Vec<u64>; 2] {
        [
            self.per_broker(lost, |topic, burden| scaled(written(topic), burden.holds, MILLION)),
            self.per_broker(lost, |topic, burden| scaled(written(topic), burden.sends, MILLION)),
        ]
    }

    /// Bytes a second through each broker at the peak, in its busier direction.
    pub(crate) fn networks(self, lost: Option<usize>) -> impl Iterator<Item = u64> {
        let [inbound, outbound] = self.traffic(lost, Hop::peak_bytes);
        inbound.into_iter().zip(outbound).map(|(inbound, outbound)| inbound.max(outbound))
    }

    pub(crate) fn network(self) -> u64 {
        self.networks(None).max().unwrap_or(0)
    }

    pub(crate) fn network_degraded(self) -> u64 {
        (0..self.cluster.brokers.len()).flat_map(|lost| self.networks(Some(lost))).max().unwrap_or(0)
    }

    pub(crate) fn recovery_ms(self) -> Option<u64> {
        let takes_ms = |bytes: u64, busy: u64| {
            let spare = self.cluster.size.network().checked_sub(busy).filter(|spare| *spare > 0)?;
            Some(scaled(bytes, 1_000, spare))
        };
        let mut longest = 0;
        for lost in 0..self.cluster.brokers.len() {
            let [inbound, outbound] = self.traffic(Some(lost), Hop::average_bytes);
            // What each broker has to send to the replacement.
            let mut owed = vec![0_u64; inbound.len()];
            for topic in self.topics {
                let bytes = topic.local_bytes()?;
                for (replicas, share) in
                    topic.placement.0.iter().zip(&topic.shares).filter(|(on, _)| on.contains(&lost))
                {
                    let source = &mut owed[*replicas.iter().find(|broker| **broker != lost)?];
                    *source = source.saturating_add(scaled(bytes, *share, MILLION));
                }
            }
            longest = longest.max(takes_ms(owed.iter().copied().fold(0, u64::saturating_add), inbound[lost])?);
            for (bytes, busy) in owed.into_iter().zip(outbound).filter(|(bytes, _)| *bytes > 0) {
                longest = longest.max(takes_ms(bytes, busy)?);
            }
        }
        Some(longest)
    }

    /// Dollars a month: for brokers, for consumers, and for replication between zones.
    pub(crate) fn costs(self) -> [u64; 3] {
        let bytes = self.topics.iter().map(Hop::cross_zone_bytes).sum();
        [
            self.cluster.brokers.len() as u64 * self.broker_price(),
            (self.groups().map(|group| u64::from(group.consumers)).sum::<u64>() + self.retry_readers) * CONSUMER_PRICE,
            transfer_cost(bytes),
        ]
    }

    pub(crate) fn cost(self) -> u64 {
        self.costs().into_iter().chain(self.read_cost()).chain(self.store_cost()).sum()
    }
}
