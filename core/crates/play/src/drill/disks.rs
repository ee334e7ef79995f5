//! Whether disks have room, now and at the current traffic and retention.

use super::Check;
use super::checks::check;
use super::reading::{Reading, records_in};
use crate::cluster::log_size_bytes;
use crate::command::{CleanupPolicy, Values};
use crate::ids::{BrokerId, TopicName};
use kafka_lab_sim::host::DiskUsage;

const PERCENT_MAX: u64 = 70;
const FORECAST_MS: i64 = 3_600_000;

impl Reading {
    /// `None` if no disk has a capacity.
    pub(super) fn disks(&self) -> Option<Check> {
        self.limited_disks().next()?;
        let problem = self.limited_disks().find_map(|(id, usage, limit)| {
            let state = format!("The disk of broker {} is {}% full", id.0, usage.percent());
            if usage.used_bytes >= limit {
                Some(format!("{state}."))
            } else {
                (self.forecast_bytes(id) >= limit)
                    .then(|| format!("{state}, but can pass {PERCENT_MAX}% within an hour."))
            }
        });
        Some(check(
            ["The disks have room", "A disk is too full"],
            problem,
            &format!("At this traffic, all stay below {PERCENT_MAX}% for the next hour."),
        ))
    }

    /// Whether a disk is too full, but retention is going to make enough room.
    pub(super) fn awaits_retention(&self) -> bool {
        self.limited_disks().any(|(id, usage, limit)| {
            (limit..usage.capacity_bytes).contains(&usage.used_bytes) && self.forecast_bytes(id) < limit
        })
    }

    /// Each with the number of bytes that it must stay below.
    fn limited_disks(&self) -> impl Iterator<Item = (BrokerId, DiskUsage, u64)> {
        let disks = self.world.brokers.keys().filter_map(|id| Some((*id, self.world.disk_usage(*id)?)));
        disks.map(|(id, usage)| (id, usage, usage.capacity_bytes * PERCENT_MAX / 100))
    }

    /// Retention deletes whole segments, so a log can exceed its limit by one.
    fn forecast_bytes(&self, broker: BrokerId) -> u64 {
        let hosted = self.partitions().filter(|(_, known)| known.partition.replicas.contains(&broker));
        let sizes = hosted.map(|(id, known)| {
            let unlimited = self.log(id).map_or(0, log_size_bytes) + self.bytes_per_partition(id.topic, FORECAST_MS);
            let Some(log) = known.log.filter(|log| log.cleanup != CleanupPolicy::Compact) else { return unlimited };
            let by_time = (0..FORECAST_MS)
                .contains(&log.retention_ms)
                .then(|| self.bytes_per_partition(id.topic, log.retention_ms));
            let limits = by_time.into_iter().chain(u64::try_from(log.retention_bytes));
            limits.map(|bytes| bytes + log.segment_bytes).fold(unlimited, u64::min)
        });
        sizes.sum()
    }

    /// Only counts traffic that has `bytes=`.
    pub(super) fn bytes_per_partition(&self, topic: TopicName, ms: i64) -> u64 {
        let incoming = self.senders().filter(|(_, traffic)| traffic.to.topic == topic);
        let bytes = incoming.map(|(_, traffic)| match traffic.records.values {
            Values::Numbered { size_bytes: Some(size) } => u64::from(size) * records_in(traffic, ms) as u64,
            _ => 0,
        });
        bytes.sum::<u64>() / self.partitions().filter(|(id, _)| id.topic == topic).count() as u64
    }
}
