//! How logs age: a new file begins when the active one is full or old, and old files go (Kafka: `UnifiedLog.maybeRoll`,
//! `deleteOldSegments`, `DeleteRecordsRequest`). Readers play no part.

use crate::command::LogSettings;
use crate::event::{EventKind, LogEvent, Refusal};
use crate::ids::{BrokerId, Offset, Tick};
use crate::rules::dirtiest_log::next_cleaner_look;
use crate::rules::log_start::{DeleteRecords, delete_records};
use crate::rules::retention::{Retention, Verdict, judge_segment, next_retention_check_every, segments_to_delete};
use crate::rules::roll::{NextBatch, Roll, should_roll};
use crate::world::{Acting, Broker, Replica, StoredBatch, World};

impl World {
    /// Retention's settings, and where the log stands; at this time by the broker's own clock.
    #[must_use]
    pub fn retention(replica: &Replica, settings: LogSettings, now_ms: i64) -> Retention {
        Retention {
            deletes: settings.cleanup.deletes(),
            retention_ms: settings.retention_ms,
            retention_bytes: settings.retention_bytes,
            now_ms,
            log_start: replica.log.log_start,
            high_watermark: replica.high_watermark,
        }
    }

    /// Which regular check will be the first to delete something, if the log stays as it is.
    #[must_use]
    pub fn retention_due(&self, broker: &Broker, replica: &Replica, settings: LogSettings) -> Option<Tick> {
        let segments = replica.log.segments.facts(replica.log.log_end());
        let (oldest, now_ms) = (*segments.first()?, self.now_at(broker));
        let log_bytes = segments.iter().map(|segment| segment.size_bytes).sum();
        let goes_at = |at_ms: i64| {
            let verdict = judge_segment(oldest, log_bytes, World::retention(replica, settings, at_ms));
            verdict.deletes().then_some(Tick(at_ms - broker.clock_ahead_ms))
        };
        let too_old_ms =
            oldest.largest_timestamp_ms.map(|newest| newest.saturating_add(settings.retention_ms).saturating_add(1));
        let at = goes_at(now_ms).or_else(|| goes_at(too_old_ms?.max(now_ms)))?;
        Some(self.next_look_at_log(broker, settings, at.max(self.tick)))
    }

    /// `log.retention.check.interval.ms`.
    #[must_use]
    pub fn retention_check_ms(&self) -> i64 {
        self.topic.config.broker.retention_check_ms()
    }

    pub(in crate::world) fn next_retention_check(&self, broker: &Broker, from: Tick) -> Tick {
        next_retention_check_every(self.retention_check_ms(), broker.duties.up_since, from)
    }

    /// A broker's first regular check of a log with these settings, at `from` or later.
    pub(in crate::world) fn next_look_at_log(&self, broker: &Broker, settings: LogSettings, from: Tick) -> Tick {
        // Compacted logs are left to the cleaner (Kafka: `LogCleanerManager.deletableLogs`).
        match settings.cleanup.compacts() {
            true => next_cleaner_look(broker.cleaner_since(), from),
            false => self.next_retention_check(broker, from),
        }
    }
}

impl Acting<'_> {
    /// Begins a new file before this batch is written, if the active one can't take it.
    pub(in crate::world) fn roll_for(&mut self, id: BrokerId, batch: &StoredBatch) {
        let Some(broker) = self.view().broker(id) else { return };
        let Some(settings) = broker.known.log else { return };
        let next = NextBatch {
            size_bytes: self.view().batch_size_bytes(batch),
            last: batch.last_offset(),
            max_timestamp_ms: batch.batch.max_timestamp_ms,
        };
        let active = broker.log.segments.active_facts(settings.segment_index_bytes);
        match should_roll(active, next, settings.segment_bytes, settings.segment_most_ms()) {
            Roll::Stay => {}
            // A batch that is larger than a file may be has one of its own.
            _ if active.size_bytes == 0 => {}
            why => {
                let base = broker.log.log_end();
                self.emit(EventKind::Log(LogEvent::SegmentRolled { broker: id, base, why }));
            }
        }
    }

    /// Deletes the segments that are too old or too many.
    pub(in crate::world) fn check_retention(&mut self, id: BrokerId) {
        if self.world.feature_handlers().is_some_and(|handlers| (handlers.check_local_retention)(self, id)) {
            return;
        }
        let Some(broker) = self.view().broker(id) else { return };
        // A log that is being cleaned is skipped (`LogCleanerManager.deletableLogs`).
        let Some(settings) = broker.known.log.filter(|_| broker.compaction.running.is_none()) else { return };
        let log_end = broker.log.log_end();
        let segments = broker.log.segments.facts(log_end);
        let by = World::retention(broker.replica, settings, self.world.now_at(broker.node));
        let expired = segments_to_delete(&segments, by);
        let gone = self.view().custom_segments_to_delete(id).unwrap_or(expired);
        let Some(last) = gone.checked_sub(1).and_then(|place| segments.get(place)) else { return };
        let log_bytes = segments.iter().map(|segment| segment.size_bytes).sum();
        // No setting explains what only a custom rule deletes.
        let oldest = segments.first().filter(|_| gone <= expired);
        let why = oldest.map_or(Verdict::Kept, |oldest| judge_segment(*oldest, log_bytes, by));
        let files = broker.log.segments.iter().take(gone).map(|segment| segment.base).collect();
        self.emit(EventKind::Log(LogEvent::SegmentsDeleted { broker: id, files, to: last.end, why }));
    }

    /// `kafka-delete-records`, at the leader. Followers hear of the new log start with their next fetch.
    pub(in crate::world) fn delete_records(&mut self, before: Option<Offset>) -> Result<(), Refusal> {
        let (leader, _) = self.view().leader().ok_or(Refusal::NobodyLeads)?;
        let (id, from, mark) = (leader.id, leader.log.log_start, leader.high_watermark);
        if leader.known.log.is_some_and(|settings| !settings.cleanup.deletes()) {
            return Err(Refusal::NotDeleted);
        }
        match delete_records(before.unwrap_or(mark), from, mark) {
            DeleteRecords::StartAt(to) => {
                self.emit(EventKind::Log(LogEvent::LogStartMoved { broker: id, from, to }));
                Ok(())
            }
            DeleteRecords::Stays => Ok(()),
            DeleteRecords::AboveHighWatermark => Err(Refusal::AboveHighWatermark(mark)),
        }
    }
}
