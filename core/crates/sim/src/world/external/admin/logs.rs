//! `DeleteRecords` and `DescribeLogDirs` (Kafka: `ReplicaManager`).

use super::Writes;
use crate::client::ErrorCode;
use crate::client::admin::{AdminResult, LogDirDescription, PartitionName, ReplicaSize};
use crate::event::{EventKind, LogEvent};
use crate::ids::{BrokerId, Offset, PartitionId};
use crate::rules::log_start::{DeleteRecords, delete_records};
use crate::world::{Acting, World};

/// What a disk reports until `resize-disk` gives it a capacity.
const DEFAULT_DISK_BYTES: u64 = 1 << 40;

impl World {
    /// The lowest log start offset of the replicas that a leader believes to be alive.
    pub(super) fn low_watermark(&self, leader: BrokerId, id: PartitionId) -> Option<Offset> {
        let replicas = self.partition(id).broker(leader)?.known.partition.replicas.iter();
        let alive = replicas.filter(|broker| self.metadata_cache(leader).is_alive(**broker));
        alive.filter_map(|broker| Some(self.replica(*broker, id)?.log.log_start)).min()
    }

    pub(super) fn describe_log_dir(&self, broker: BrokerId) -> LogDirDescription {
        let replicas = self.replica_sizes(broker);
        let total_bytes = self.disk_usage(broker).map_or(DEFAULT_DISK_BYTES, |it| it.capacity_bytes);
        let free_bytes = total_bytes.saturating_sub(replicas.iter().map(|it| it.size_bytes).sum());
        LogDirDescription {
            total_bytes,
            usable_bytes: if self.is_disk_full(broker) { 0 } else { free_bytes },
            replicas,
        }
    }

    fn replica_sizes(&self, broker: BrokerId) -> Vec<ReplicaSize> {
        let cache = self.metadata_cache(broker);
        let size = |id| {
            let replica =
                self.partition(id).broker(broker).filter(|it| it.known.partition.replicas.contains(&broker))?;
            let size_bytes = replica.log.segments.iter().map(|segment| segment.size_bytes).sum();
            Some(ReplicaSize { partition: self.partition_name(id), size_bytes })
        };
        cache.topics().filter(|it| self.is_listed(*it)).flat_map(|it| self.partitions_of(it)).filter_map(size).collect()
    }
}

impl Acting<'_> {
    pub(super) fn advance_log_start(
        &mut self,
        broker: BrokerId,
        name: &PartitionName,
        to: Offset,
        writes: &mut Writes,
    ) -> AdminResult<Offset> {
        let (id, known) = self.world.metadata_cache(broker).partition(&name.into())?;
        if id.topic.is_internal() {
            return Err(ErrorCode::InvalidTopicException.into());
        }
        let (leader, _) = self.world.partition(id).leader_in_epoch(broker, None)?;
        if known.log.is_some_and(|log| !log.cleanup.deletes()) {
            return Err(ErrorCode::PolicyViolation.into());
        }
        let (from, to) = (leader.log.log_start, if to == Offset(-1) { leader.high_watermark } else { to });
        match delete_records(to, from, leader.high_watermark) {
            DeleteRecords::StartAt(to) => {
                _ = self.on(id, |acting| acting.emit(EventKind::Log(LogEvent::LogStartMoved { broker, from, to })))
            }
            DeleteRecords::Stays if to >= Offset::ZERO => {}
            _ => return Err(ErrorCode::OffsetOutOfRange.into()),
        }
        writes.push((id, to));
        Ok(to.max(from))
    }
}
