//! `ListOffsets` for one partition (Kafka: `Partition.fetchOffsetForTimestamp`).

use crate::ids::LeaderEpoch;
use crate::rules::latest_offset::{Asker, LatestOffset, LeaderLog, latest_offset};
use crate::rules::list_offsets::{Asked, TimedRecord, earliest_epoch};
use crate::state::{IsolationLevel, Leading, Replica};

/// `OFFSET_NOT_AVAILABLE`: a new leader's high watermark may be behind what clients have seen (KIP-207).
pub(in crate::world) struct OffsetNotAvailable;

impl Replica {
    /// `None` if no readable record matches. An unknown timestamp or epoch is −1.
    pub(in crate::world) fn list_offset(
        &self,
        leading: &Leading,
        spec: Asked,
        isolation_level: IsolationLevel,
    ) -> Result<Option<TimedRecord>, OffsetNotAvailable> {
        let log = LeaderLog {
            log_end: self.log.log_end(),
            high_watermark: self.high_watermark,
            last_stable_offset: self.last_stable_offset(),
            epoch_start: leading.epoch_start,
        };
        let (asker, readable_end) = match isolation_level {
            IsolationLevel::ReadCommitted => (Asker::ReadCommitted, log.last_stable_offset),
            IsolationLevel::ReadUncommitted => (Asker::ReadUncommitted, log.high_watermark),
        };
        let latest = match latest_offset(asker, log) {
            LatestOffset::At(offset) => Ok(Some(TimedRecord { timestamp_ms: -1, offset, epoch: leading.epoch })),
            LatestOffset::NotAvailable => Err(OffsetNotAvailable),
        };
        let timestamp_ms = match spec {
            Asked::Latest => return latest,
            Asked::Earliest => {
                let epoch = earliest_epoch(self.epochs.entries(), self.log.log_start).unwrap_or(LeaderEpoch(-1));
                return Ok(Some(TimedRecord { timestamp_ms: -1, offset: self.log.log_start, epoch }));
            }
            Asked::MaxTimestamp => self.log.batches().map(|it| it.batch.max_timestamp_ms).max().unwrap_or(0),
            Asked::AtOrAfter(timestamp_ms) => timestamp_ms,
        };
        match self.first_record_since(timestamp_ms).filter(|record| record.offset < readable_end) {
            None => latest.map(|_| None),
            found => Ok(found),
        }
    }

    fn first_record_since(&self, timestamp_ms: i64) -> Option<TimedRecord> {
        self.log.batches().filter(|stored| stored.batch.max_timestamp_ms >= timestamp_ms).find_map(|stored| {
            let mut records = stored.batch.records.iter().map(|record| TimedRecord {
                timestamp_ms: stored.batch.timestamp_ms(record),
                offset: record.offset,
                epoch: stored.leader_epoch(),
            });
            records.find(|it| it.timestamp_ms >= timestamp_ms && it.offset >= self.log.log_start)
        })
    }
}
