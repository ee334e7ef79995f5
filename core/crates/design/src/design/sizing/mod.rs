//! What follows from a design under a workload, by formulas. All shares are in millionths.

mod figures;
mod gauge;
mod guarantees;
mod latency;

use std::collections::BinaryHeap;

pub use figures::{Basis, Figure, Reading};
pub use gauge::Gauge;

use super::model::{Commit, Compression, Design, Group};
use super::placement::Placement;
use super::units::{MILLION, scaled};
use super::workload::{Key, SinkKind, Workload};
use crate::bytes::HEADER_BYTES;
use crate::command::{LogSettings, ProducerSettings};
use crate::rules::broker_session::SESSION_TIMEOUT_MS;

/// The name of the figure for how many brokers can be down.
pub(super) const AVAILABILITY: &str = "Stays available after losing";
/// Dollars a month for one consumer, and cents for a gigabyte between zones. Made up, like the brokers' prices.
const CONSUMER_PRICE: u64 = 20;
const TRANSFER_CENTS: u64 = 2;
const MONTH_SECONDS: u64 = 30 * 86_400;
/// Rules of thumb: how much of its speed a consumer keeps, in percent.
const UPSERT_SPEED: u64 = 80;
const TRANSACTION_SPEED: u64 = 90;
/// A producer pads its estimate of a batch's compressed size to this percentage.
const COMPRESSION_ESTIMATE_PERCENT: u64 = 105;

/// A design under a workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sizing {
    pub design: Design,
    pub workload: Workload,
    pub placement: Placement,
    /// Each partition's share of the records.
    pub shares: Vec<u64>,
}

/// What one broker has of the topic.
#[derive(Clone, Copy, Debug, Default)]
struct Burden {
    /// The share of all records that it stores, and so receives.
    holds: u64,
    /// What it sends to followers and consumers, as a share of all records.
    sends: u64,
    replicas: u64,
}

impl Sizing {
    #[must_use]
    pub fn new(design: Design, workload: Workload) -> Sizing {
        let partitions = design.topic.partitions.max(1);
        let keyed = design.producer.key.as_deref().and_then(|name| workload.key(name)?.shares(partitions));
        let shares = keyed.unwrap_or_else(|| vec![MILLION / u64::from(partitions); partitions.into()]);
        Sizing { placement: Placement::of(&design), design, workload, shares }
    }

    /// Another design under the same workload. Hashing the keys is slow, so it is only repeated if they can move.
    pub(super) fn with_design(&self, design: Design) -> Sizing {
        let workload = self.workload.clone();
        if (&design.producer.key, design.topic.partitions) != (&self.design.producer.key, self.design.topic.partitions)
        {
            return Sizing::new(design, workload);
        }
        Sizing { placement: Placement::of(&design), design, workload, shares: self.shares.clone() }
    }

    pub(super) fn key(&self) -> Option<&Key> {
        self.workload.key(self.design.producer.key.as_deref()?)
    }

    /// The share of the fullest partition.
    #[must_use]
    pub fn fullest(&self) -> u64 {
        self.shares.iter().copied().max().unwrap_or(0)
    }

    /// How many partitions get any records: more consumers than that have nothing to do.
    #[must_use]
    pub fn partitions_in_use(&self) -> usize {
        self.shares.iter().filter(|share| **share > 0).count()
    }

    /// Records in a batch, in hundredths: the first, and those that arrive for it within `linger.ms`, until it is full.
    #[must_use]
    pub fn batch_hundredths(&self) -> u64 {
        let arriving =
            scaled(self.workload.rate.into(), self.design.producer.linger_ms.into(), 10 * self.open_batches());
        arriving.saturating_add(100).min(self.full_batch_hundredths())
    }

    /// How many batches all producers are filling at once. Without a key, each sticks to one partition at a time.
    fn open_batches(&self) -> u64 {
        u64::from(self.workload.producers) * if self.key().is_some() { self.partitions_in_use() as u64 } else { 1 }
    }

    /// Records in a full batch, in hundredths. `batch.size` limits the estimated size after compression (Kafka:
    /// `MemoryRecordsBuilder.hasRoomFor`), and the first record always fits.
    fn full_batch_hundredths(&self) -> u64 {
        let record_bytes = u64::from(self.workload.record_bytes);
        let mut room = u64::from(ProducerSettings::default().batch_size_bytes) - HEADER_BYTES as u64;
        if self.design.producer.compression != Compression::None {
            room = scaled(room, 100, COMPRESSION_ESTIMATE_PERCENT);
        }
        scaled(room.saturating_sub(record_bytes), 100 * 100, record_bytes * self.compressed_percent())
            .saturating_add(100)
    }

    /// A rule of thumb for text such as JSON: what is left of each record of a batch but the first, in percent.
    fn compressed_percent(&self) -> u64 {
        match self.design.producer.compression {
            Compression::None => 100,
            Compression::Snappy | Compression::Lz4 => 50,
            Compression::Gzip | Compression::Zstd => 30,
        }
    }

    /// The bytes of one record on the network and on disk, with its part of the batch's header.
    #[must_use]
    pub fn stored_bytes(&self) -> u64 {
        let (records, bytes) = (self.batch_hundredths(), u64::from(self.workload.record_bytes));
        let first = 100 * (HEADER_BYTES as u64 + bytes);
        (first + scaled((records - 100) * bytes, self.compressed_percent(), 100)).div_ceil(records)
    }

    /// Bytes a second that the producers write, on average.
    pub(super) fn average_bytes(&self) -> u64 {
        u64::from(self.workload.rate) * self.stored_bytes()
    }

    fn peak_bytes(&self) -> u64 {
        self.workload.peak_rate() * self.stored_bytes()
    }

    /// The size of one copy of the topic; none if it grows without end.
    #[must_use]
    pub fn topic_bytes(&self) -> Option<u64> {
        let topic = &self.design.topic;
        let retention_ms = u64::try_from(topic.retention_ms).ok().filter(|_| topic.cleanup.deletes());
        let retained = retention_ms.map(|ms| scaled(self.average_bytes(), ms, 1_000)).filter(|bytes| *bytes < u64::MAX);
        // By default the cleaner waits until half of the log is new.
        let values = self.key().and_then(|key| key.values).filter(|_| topic.cleanup.compacts());
        let compacted = values.map(|values| values.saturating_mul(2 * self.stored_bytes()));
        retained.into_iter().chain(compacted).min()
    }

    /// How many groups read every record.
    fn readers(&self) -> u64 {
        self.design.groups.len() as u64 + u64::from(self.workload.other_groups)
    }

    /// A lost broker leads nothing, but its replacement fetches what is written.
    fn burdens(&self, lost: Option<usize>) -> Vec<Burden> {
        let mut burdens = vec![Burden::default(); self.design.cluster.brokers.len()];
        for (replicas, share) in self.placement.0.iter().zip(&self.shares) {
            for place in replicas {
                burdens[*place].holds += share;
                burdens[*place].replicas += 1;
            }
            if let Some(leader) = replicas.iter().find(|place| Some(**place) != lost) {
                burdens[*leader].sends += share * (self.readers() + replicas.len() as u64 - 1);
            }
        }
        burdens
    }

    /// On the fullest broker. Only whole segments are deleted, so each replica has up to one more.
    #[must_use]
    pub fn disk_bytes(&self) -> Option<u64> {
        let (topic, segment) = (self.topic_bytes()?, LogSettings::default().segment_bytes);
        let of = |burden: &Burden| scaled(topic, burden.holds, MILLION).saturating_add(burden.replicas * segment);
        self.burdens(None).iter().map(of).max()
    }

    /// Bytes a second through the busiest broker at the peak, in its busier direction.
    #[must_use]
    pub fn network(&self) -> u64 {
        self.network_without(None)
    }

    /// The same while the broker is replaced whose loss hurts most.
    #[must_use]
    pub fn network_degraded(&self) -> u64 {
        (0..self.design.cluster.brokers.len()).map(|lost| self.network_without(Some(lost))).max().unwrap_or(0)
    }

    fn network_without(&self, lost: Option<usize>) -> u64 {
        let busiest = self.burdens(lost).iter().map(|burden| burden.holds.max(burden.sends)).max();
        scaled(self.peak_bytes(), busiest.unwrap_or(0), MILLION)
    }

    /// How long an empty broker takes to copy what a lost one had, under average traffic; none if it never does.
    #[must_use]
    pub fn recovery_ms(&self) -> Option<u64> {
        let (topic, network) = (self.topic_bytes()?, self.design.cluster.size.network());
        let takes_ms = |share: u64, busy: u64| {
            let spare = network.checked_sub(scaled(self.average_bytes(), busy, MILLION)).filter(|spare| *spare > 0)?;
            Some(scaled(scaled(topic, share, MILLION), 1_000, spare))
        };
        let mut longest = 0;
        for lost in 0..self.design.cluster.brokers.len() {
            let burdens = self.burdens(Some(lost));
            let mut owed = vec![0; burdens.len()];
            for (replicas, share) in self.placement.0.iter().zip(&self.shares).filter(|(on, _)| on.contains(&lost)) {
                owed[*replicas.iter().find(|place| **place != lost)?] += share;
            }
            longest = longest.max(takes_ms(burdens[lost].holds, burdens[lost].holds)?);
            for (share, source) in owed.into_iter().zip(&burdens).filter(|(share, _)| *share > 0) {
                longest = longest.max(takes_ms(share, source.sends)?);
            }
        }
        Some(longest)
    }

    /// How long a crashed broker's partitions have no leader; none if they have to wait for that broker.
    #[must_use]
    pub fn failover_ms(&self) -> Option<u64> {
        (self.design.topic.replication_factor > 1).then_some(SESSION_TIMEOUT_MS.unsigned_abs())
    }

    /// Whether a repeated write leaves this group's sink as it was.
    pub(super) fn ignores_repeats(&self, group: &Group) -> bool {
        group.upserts && self.workload.reader(&group.name).sink == SinkKind::Database
    }

    /// Whether this group's results and its offsets are committed together.
    pub(super) fn is_atomic(&self, group: &Group) -> bool {
        group.commit == Commit::InTransaction && self.workload.reader(&group.name).sink == SinkKind::Topic
    }

    /// Records a second that one consumer of this group can process.
    #[must_use]
    pub fn consumer_speed(&self, group: &Group) -> u64 {
        let upsert = if self.ignores_repeats(group) { UPSERT_SPEED } else { 100 };
        let transaction = if group.commit == Commit::InTransaction { TRANSACTION_SPEED } else { 100 };
        scaled(self.workload.reader(&group.name).rate.into(), upsert * transaction, 10_000).max(1)
    }

    /// How many partitions the consumer with the most of them has.
    pub(super) fn partitions_each(&self, group: &Group) -> usize {
        self.shares.len().div_ceil(group.consumers.max(1).into())
    }

    /// Records a second for its busiest consumer at the peak. Assignors count partitions and don't know their load, so
    /// one consumer may get all the fullest ones.
    #[must_use]
    pub fn consumer_load(&self, group: &Group) -> u64 {
        let mut shares = BinaryHeap::from(self.shares.clone());
        let fullest = std::iter::from_fn(|| shares.pop()).take(self.partitions_each(group));
        self.at_peak(fullest.sum())
    }

    /// A share in records a second.
    pub(super) fn at_peak(&self, share: u64) -> u64 {
        (self.workload.peak_rate() * share + MILLION / 2) / MILLION
    }

    /// By how many records a second that consumer falls behind.
    #[must_use]
    pub fn lag_growth(&self, group: &Group) -> u64 {
        self.consumer_load(group).saturating_sub(self.consumer_speed(group))
    }

    /// Dollars a month: for brokers, for consumers, and for replication between zones.
    #[must_use]
    pub fn costs(&self) -> [u64; 3] {
        let Design { cluster, groups, .. } = &self.design;
        let zone = |place: &usize| &cluster.brokers[*place].zone;
        let elsewhere = |replicas: &[usize]| {
            replicas.iter().filter(|place| Some(zone(place)) != replicas.first().map(zone)).count() as u64
        };
        let crossing = self.placement.0.iter().zip(&self.shares).map(|(replicas, share)| share * elsewhere(replicas));
        let bytes = scaled(self.average_bytes(), crossing.sum(), MILLION);
        [
            cluster.brokers.len() as u64 * cluster.size.price(),
            groups.iter().map(|group| u64::from(group.consumers)).sum::<u64>() * CONSUMER_PRICE,
            scaled(bytes, MONTH_SECONDS * TRANSFER_CENTS, 100 * 1_000 * MILLION),
        ]
    }

    #[must_use]
    pub fn cost(&self) -> u64 {
        self.costs().into_iter().sum()
    }
}
