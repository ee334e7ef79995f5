//! The log cleaner of each broker (Kafka: `LogCleaner`, `LogCleanerManager`). It has one thread, which looks for the
//! dirtiest log that is worth a cleaning, and for the next one as soon as it has finished. What a cleaning leaves is
//! for [`crate::log::cleaner`] to say.

use crate::bytes::{BatchHeader, MAGIC, Problem};
use crate::command::LogSettings;
use crate::event::{EventKind, LogEvent};
use crate::ids::{BrokerId, Offset, PartitionId, Tick};
use crate::log::cleaner::{
    Batch, Cleaning, Left, OffsetMap, RecordsOf, SegmentStore, StoredSegment, clean_with, last_records,
};
use crate::log::{OFFSET_ENTRY_BYTES, TIME_ENTRY_BYTES};
use crate::pairs::{InOrder, sort_by_key};
use crate::rules::cleanable_offsets::{
    CleaningBounds, SegmentAge, clean_and_cleanable_bytes, first_dirty, first_uncleanable, upper_bound,
};
use crate::rules::dirtiest_log::{Cleaning as Worth, DirtyLog, dirtiest_log, judge_log, next_cleaner_look, overdue_ms};
use crate::rules::last_stable_offset::AbortedTxn;
use crate::rules::record_retention::RecordRetention;
use crate::rules::segment_groups::{GroupLimits, SegmentSizes};
use crate::state::{CleanedLog, CleanedSegment, GoneRecord, RunningCleaning};
use crate::world::{Acting, Broker, Replica, ReplicaLog, StoredBatch, World};
use std::collections::BTreeSet;
use std::sync::Arc;

/// How long a cleaning takes here. A real one takes as long as it takes to read and write the log.
pub const CLEANING_MS: i64 = 1_000;

impl World {
    /// When the cleaner will look next and find this log worth a cleaning, if the log stays as it is.
    #[must_use]
    pub fn cleaning_due(&self, broker: &Broker, replica: &Replica, settings: LogSettings) -> Option<Tick> {
        if !settings.cleanup.compacts() || self.is_cleaning(broker.id) {
            return None;
        }
        let now_ms = self.now_at(broker);
        let closed = || replica.log.segments.iter().rev().skip(1);
        let after = |ms: Option<i64>, lag_ms: i64| ms.map(|ms| ms.saturating_add(lag_ms));
        let old_enough = closed().filter_map(|at| after(at.largest_timestamp_ms, settings.min_compaction_lag_ms));
        let overdue = closed().filter_map(|at| after(at.first_timestamp_ms, settings.max_compaction_lag_ms));
        let worth = |at_ms: &i64| judge_log(self.dirt(replica, settings, *at_ms).1) != Worth::Waits;
        let later = old_enough.chain(overdue.map(|ms| ms.saturating_add(1))).filter(|at_ms| *at_ms > now_ms);
        let soonest = if worth(&now_ms) { Some(now_ms) } else { later.filter(worth).min() };
        let at = Tick(soonest?.saturating_sub(broker.clock_ahead_ms));
        Some(next_cleaner_look(broker.cleaner_since(), at.max(self.tick)))
    }

    /// Whether a broker's cleaner is at work.
    fn is_cleaning(&self, id: BrokerId) -> bool {
        self.partitions
            .values()
            .filter_map(|state| state.replicas.get(&id))
            .any(|replica| replica.compaction.running.is_some())
    }

    /// What a cleaning at this time would do to a log, and how dirty that is.
    pub fn dirt(&self, replica: &Replica, settings: LogSettings, now_ms: i64) -> (Cleaning, DirtyLog) {
        let log = &replica.log;
        let bounds = CleaningBounds {
            checkpoint: replica.compaction.clean_to,
            log_start: log.log_start,
            log_end: log.log_end(),
            last_stable_offset: replica.last_stable_offset(),
            min_compaction_lag_ms: settings.min_compaction_lag_ms,
            now_ms,
        };
        let age = |segment: crate::world::Segment| SegmentAge {
            base: segment.base,
            size_bytes: segment.size_bytes,
            largest_timestamp_ms: segment.largest_timestamp_ms.unwrap_or(0),
        };
        let ages: Vec<SegmentAge> = log.segments.iter().map(age).collect();
        let first_dirty = first_dirty(bounds).offset();
        let upper_bound = upper_bound(&ages, first_uncleanable(&ages, first_dirty, bounds).offset());
        let (clean_bytes, cleanable_bytes) = clean_and_cleanable_bytes(&ages, first_dirty, upper_bound);
        let clean = ages.partition_point(|age| age.base <= first_dirty).saturating_sub(1);
        let dirty = log.segments.iter().take(ages.len().saturating_sub(1)).skip(clean);
        let first_timestamps_ms = dirty.filter_map(|segment| segment.first_timestamp_ms);
        let overdue_ms = overdue_ms(first_timestamps_ms, settings.max_compaction_lag_ms, now_ms);
        let cleaning = Cleaning {
            first_dirty,
            upper_bound,
            now_ms,
            delete_retention_ms: settings.delete_retention_ms,
            limits: GroupLimits { segment_bytes: settings.segment_bytes, index_bytes: settings.segment_index_bytes },
            // No log here has more keys than Kafka's map takes.
            keys_max: usize::MAX / 2,
        };
        let min_dirty_millionths = settings.min_dirty_millionths;
        (cleaning, DirtyLog { clean_bytes, cleanable_bytes, min_dirty_millionths, overdue_ms })
    }
}

impl Broker {
    /// From when on its cleaner looks every 15 seconds.
    pub(in crate::world) fn cleaner_since(&self) -> Tick {
        self.duties.cleaned_at.unwrap_or(self.duties.up_since)
    }
}

impl Acting<'_> {
    /// The cleaner looks at all logs of its broker, and begins with the dirtiest.
    pub(in crate::world) fn look_for_dirt(&mut self, id: BrokerId) {
        let mut logs: Vec<(PartitionId, DirtyLog)> = Vec::new();
        for partition in self.world.partitions() {
            let dirt = self.on(partition, |acting| acting.dirt_at(id).map(|(_, dirt)| dirt));
            logs.extend(dirt.map(|dirt| (partition, dirt)));
        }
        let dirts: Vec<DirtyLog> = logs.iter().map(|(_, dirt)| *dirt).collect();
        if let Some((partition, _)) = dirtiest_log(&dirts).and_then(|place| logs.get(place)) {
            self.on(*partition, |acting| acting.begin_cleaning(id));
        }
    }

    /// Of this partition; none if it is not compacted.
    fn dirt_at(&self, id: BrokerId) -> Option<(Cleaning, DirtyLog)> {
        let broker = self.view().broker(id)?;
        let settings = broker.known.log.filter(|settings| settings.cleanup.compacts())?;
        Some(self.world.dirt(broker.replica, settings, self.world.now_at(broker.node)))
    }

    /// Notes where each key of the dirty part stands last, and what follows from it.
    fn begin_cleaning(&mut self, id: BrokerId) {
        let Some((by, dirt)) = self.dirt_at(id) else { return };
        let Some(broker) = self.view().broker(id) else { return };
        let (log, active) = (&broker.log, last_records(&broker.producers));
        let mut store = LogStore { log, ahead: Vec::new(), cleaned: Vec::new(), gone: Vec::new(), latest: Vec::new() };
        let keep = |record, horizon_ms| self.view().custom_keep_record(id, record, horizon_ms);
        let aborted = log.aborted(Offset::ZERO, log.log_end());
        // What this world has written it can read.
        let Ok(cleaned) = clean_with(&mut store, &stored(log, &aborted), &active, &by, Some(&keep)) else { return };
        let (next_dirty, replaced) = (cleaned.next_dirty, cleaned.segments.0);
        if !aborted.is_empty() {
            store.add_aborted(replaced);
        }
        let cleaning = RunningCleaning {
            first_dirty: by.first_dirty,
            upper_bound: by.upper_bound,
            until: self.world.tick.plus_ms(CLEANING_MS),
            latest: store.latest,
            cleaned: Arc::new(CleanedLog { next_dirty, replaced, segments: store.cleaned, gone: store.gone }),
        };
        self.emit(EventKind::Log(LogEvent::CleaningBegan {
            broker: id,
            cleaning: Arc::new(cleaning),
            why: judge_log(dirt),
        }));
    }

    /// The new segments take the place of the old ones.
    pub(in crate::world) fn end_cleaning(&mut self, id: BrokerId) {
        let running = self.view().broker(id).and_then(|broker| broker.compaction.running.clone());
        if let Some(running) = running {
            self.emit(EventKind::Log(LogEvent::LogCleaned { broker: id, cleaned: Arc::clone(&running.cleaned) }));
        }
    }
}

/// The segments as the cleaner wants to know them.
fn stored(log: &ReplicaLog, aborted: &[AbortedTxn]) -> Vec<StoredSegment> {
    let ends = log.segments.iter().skip(1).map(|segment| segment.base).chain([log.log_end()]);
    let of = |(segment, end): (crate::world::Segment, Offset)| StoredSegment {
        sizes: SegmentSizes {
            base: segment.base,
            log_bytes: segment.size_bytes,
            offset_index_bytes: segment.index_entries * OFFSET_ENTRY_BYTES as u64,
            time_index_bytes: segment.index_entries * TIME_ENTRY_BYTES as u64,
        },
        aborted: aborted.iter().filter(|row| (segment.base..end).contains(&row.last_offset)).copied().collect(),
    };
    log.segments.iter().zip(ends).map(of).collect()
}

/// A replica's log, and what is made of it.
struct LogStore<'a> {
    log: &'a ReplicaLog,
    /// What is left of the segment that is read, the next batch last.
    ahead: Vec<Arc<StoredBatch>>,
    cleaned: Vec<CleanedSegment>,
    gone: Vec<GoneRecord>,
    latest: Vec<Offset>,
}

impl LogStore<'_> {
    /// The cleaner drops an aborted batch without reading its records, so this lists them.
    fn add_aborted(&mut self, replaced: usize) {
        let end = self.log.segments.iter().nth(replaced).map_or(self.log.log_end(), |segment| segment.base);
        let kept = self.cleaned.iter().flat_map(|it| &it.batches).flat_map(|batch| &batch.batch.records);
        let known: BTreeSet<_> = kept.map(|it| it.offset).chain(self.gone.iter().map(|it| it.offset)).in_order();
        let batches = self.log.batches().take_while(|batch| batch.base_offset() < end);
        let records = batches.filter(|it| !it.batch.attributes.is_control()).flat_map(|it| it.offsets_and_names());
        let aborted = records.filter(|(offset, _)| !known.contains(offset));
        self.gone.extend(aborted.map(|(offset, record)| GoneRecord { offset, record, why: GoneRecord::ABORTED }));
        sort_by_key(&mut self.gone, |gone| gone.offset);
    }
}

/// A batch of the world as the cleaner looks at it: what is about its bytes alone is left out of the header.
struct WorldBatch {
    header: BatchHeader,
    stored: Arc<StoredBatch>,
}

impl WorldBatch {
    fn of(stored: Arc<StoredBatch>) -> WorldBatch {
        let batch = &stored.batch;
        let header = BatchHeader {
            base_offset: batch.base_offset,
            batch_length_bytes: 0,
            partition_leader_epoch: batch.partition_leader_epoch,
            magic: MAGIC,
            crc: 0,
            attributes: batch.attributes,
            last_offset_delta: batch.last_offset_delta,
            base_timestamp_ms: batch.base_timestamp_ms,
            max_timestamp_ms: batch.max_timestamp_ms,
            producer_id: batch.producer_id,
            producer_epoch: batch.producer_epoch,
            base_sequence: batch.base_sequence,
            record_count: i32::try_from(batch.records.len()).unwrap_or(i32::MAX),
        };
        WorldBatch { header, stored }
    }
}

impl Batch for WorldBatch {
    fn header(&self) -> &BatchHeader {
        &self.header
    }

    fn size_bytes(&self) -> u64 {
        self.stored.batch.encoded_len() as u64
    }

    fn records(&self) -> Result<RecordsOf<'_>, Problem> {
        Ok(Box::new(self.stored.batch.records.iter().cloned().map(Ok)))
    }
}

impl SegmentStore for LogStore<'_> {
    type Fault = Problem;
    type Batch = WorldBatch;

    fn open(&mut self, base: Offset) -> Result<(), Problem> {
        let next = self.log.segments.iter().find(|segment| segment.base > base);
        let is_here = |batch: &&Arc<StoredBatch>| next.is_none_or(|next| batch.base_offset() < next.base);
        self.ahead = self.log.batches_from(base).take_while(is_here).cloned().collect();
        self.ahead.reverse();
        Ok(())
    }

    fn next_batch(&mut self) -> Result<Option<WorldBatch>, Problem> {
        Ok(self.ahead.pop().map(WorldBatch::of))
    }

    fn wrong(&self, problem: Problem) -> Problem {
        problem
    }

    fn mapped(&mut self, map: &OffsetMap) {
        let records = self.log.batches().flat_map(|batch| &batch.batch.records);
        let latest = records.filter(|record| record.key.as_deref().and_then(|key| map.get(key)) == Some(record.offset));
        self.latest = latest.map(|record| record.offset).collect();
    }

    fn left_out(&mut self, offset: Offset, why: RecordRetention) {
        let named = self.log.batches_from(offset).next().and_then(|batch| batch.name_at(offset));
        self.gone.extend(named.map(|record| GoneRecord { offset, record, why }));
    }

    fn begin(&mut self, base: Offset) -> Result<(), Problem> {
        self.cleaned.push(CleanedSegment { base, batches: Vec::new() });
        Ok(())
    }

    fn append(&mut self, batch: &WorldBatch, left: Left) -> Result<u64, Problem> {
        let left = match left {
            // Replicas share what is the same.
            Left::AsItWas => Arc::clone(&batch.stored),
            Left::Anew(anew) => {
                let names = anew.records.iter().filter_map(|record| batch.stored.name_at(record.offset)).collect();
                Arc::new(StoredBatch { batch: anew, names })
            }
        };
        let size_bytes = left.size_bytes(self.log.recompressed(&left).as_ref());
        self.cleaned.iter_mut().next_back().into_iter().for_each(|segment| segment.batches.push(Arc::clone(&left)));
        Ok(size_bytes)
    }

    fn finish(&mut self, _: &[StoredSegment], _: Vec<AbortedTxn>) -> Result<(), Problem> {
        Ok(())
    }
}
