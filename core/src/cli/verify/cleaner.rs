//! `cleaner.jsonl`: a log with producers and transactions, and what each cleaning leaves of it (Kafka:
//! `LogCleanerManager`, `Cleaner.doClean`).

use serde_json::{Value, json};

use super::fields::Fields;
use super::row::Compared;
use crate::bytes::{Attributes, Bytes, ControlRecord, NO_SEQUENCE, Record, RecordBatch};
use crate::ids::{Offset, ProducerEpoch, ProducerId};
use crate::log::cleaner::{Cleaning, LoggedSegment, clean_in_memory, last_records};
use crate::log::{Scan, SegmentConfig, logged_batch};
use crate::rules::cleanable_offsets::{
    CleaningBounds, SegmentAge, clean_and_cleanable_bytes, first_dirty, first_uncleanable, upper_bound,
};
use crate::rules::dirtiest_log::{Cleaning as Worth, DirtyLog, judge_log};
use crate::rules::last_stable_offset::last_stable_offset;
use crate::rules::producer_state::ProducerState;
use crate::rules::roll::{ActiveSegment, NextBatch, Roll, should_roll};
use crate::rules::segment_groups::GroupLimits;

/// `producer.id.expiration.ms`, `segment.ms` and `segment.index.bytes`, which the file does not change.
const EXPIRATION_MS: i64 = 86_400_000;
const SEGMENT_MS: i64 = 604_800_000;
const INDEX_BYTES: u64 = 10_485_760;
/// The files of empty segments were changed when the answers were written down, long after the times in them.
const CHANGED_MS: i64 = i64::MAX;

struct Log {
    segments: Vec<LoggedSegment>,
    producers: ProducerState,
    log_end: Offset,
    high_watermark: Offset,
    delete_retention_ms: i64,
    min_compaction_lag_ms: i64,
    segment_bytes: u64,
    keys_max: usize,
}

pub(super) fn check(line: &str) -> Compared {
    let mut row = Fields::with_id(line);
    // What the operations were made from.
    let _: Option<String> = row.take_if_given("script");
    let mut log = Log {
        segments: vec![LoggedSegment::new(Offset::ZERO, SegmentConfig::default())],
        producers: ProducerState::default(),
        log_end: Offset::ZERO,
        high_watermark: Offset::ZERO,
        delete_retention_ms: row.take("delete_retention_ms"),
        min_compaction_lag_ms: row.take("min_compaction_lag_ms"),
        segment_bytes: row.take("segment_bytes"),
        keys_max: row.take("map_capacity"),
    };
    row.finish_ops(|op, step| match op {
        "append" => log.append_records(step),
        "marker" => log.append_marker(step),
        "roll" => {
            step.compare("base", log.log_end.0);
            log.roll();
        }
        "high_watermark" => {
            log.high_watermark = Offset(step.take("to"));
            log.producers.open.high_watermark_updated(log.high_watermark);
            step.compare("lso", log.last_stable_offset().0);
        }
        "expire_producers" => log.producers.remove_expired(step.take("time"), EXPIRATION_MS),
        "clean" => log.clean(step),
        _ => step.fail("op", "something that happens to a log", op),
    })
}

impl Log {
    fn append_records(&mut self, step: &mut Fields) {
        step.compare("offset", self.log_end.0);
        let timestamp_ms: i64 = step.take("time");
        let records: Vec<(Option<String>, Option<String>)> = step.take("records");
        let offsets = (self.log_end.0..).map(Offset);
        let record = |(offset, (key, value)): (Offset, (Option<String>, Option<String>))| {
            Record::new(offset, timestamp_ms, key.map(Bytes::from), value.map(Bytes::from))
        };
        let mut batch = RecordBatch::of_records(offsets.zip(records).map(record).collect());
        if let Some(producer) = step.take_if_given("pid") {
            batch.producer_id = ProducerId(producer);
            batch.producer_epoch = ProducerEpoch(step.take("epoch"));
            batch.base_sequence = step.take("first_seq");
            if step.take("txn") {
                batch.attributes = batch.attributes.with_transactional();
            }
        }
        self.append(&batch, step);
    }

    fn append_marker(&mut self, step: &mut Fields) {
        step.compare("offset", self.log_end.0);
        let kind: String = step.take("type");
        let marker = match kind.as_str() {
            "ABORT" => ControlRecord::Abort { coordinator_epoch: 0 },
            _ => ControlRecord::Commit { coordinator_epoch: 0 },
        };
        let batch = RecordBatch {
            attributes: Attributes::PLAIN.with_transactional().with_control(),
            producer_id: ProducerId(step.take("pid")),
            producer_epoch: ProducerEpoch(step.take("epoch")),
            ..RecordBatch::of_records(vec![marker.record(self.log_end, step.take("time"))])
        };
        self.append(&batch, step);
    }

    fn append(&mut self, batch: &RecordBatch, step: &mut Fields) {
        let first = self.segments.last().and_then(|active| active.segment.batches().next());
        let active = ActiveSegment {
            base: self.segments.last().map_or(self.log_end, |active| active.segment.base_offset()),
            size_bytes: self.segments.last().map_or(0, |active| active.segment.size_bytes() as u64),
            first_timestamp_ms: first.map(|first| first.header.max_timestamp_ms),
            index_full: false,
        };
        let next = NextBatch {
            size_bytes: batch.encoded_len() as u64,
            last: batch.last_offset(),
            max_timestamp_ms: batch.max_timestamp_ms,
        };
        if should_roll(active, next, self.segment_bytes, SEGMENT_MS) != Roll::Stay {
            self.roll();
        }
        let Some(active) = self.segments.last_mut() else { return };
        if let Err(refused) = active.segment.append(batch) {
            step.fail("records", "a batch that fits", format!("{refused:?}"));
        }
        if let Ok(Some(logged)) = logged_batch(batch) {
            active.aborted.extend(self.producers.update(&logged));
        }
        self.log_end = batch.next_offset();
    }

    fn roll(&mut self) {
        if let Some(active) = self.segments.last_mut() {
            active.segment.close();
        }
        // An empty active segment is made anew, under the same name.
        self.segments.retain(|logged| logged.segment.base_offset() != self.log_end);
        self.segments.push(LoggedSegment::new(self.log_end, SegmentConfig::default()));
    }

    fn last_stable_offset(&self) -> Offset {
        last_stable_offset(self.producers.open.first_unstable_offset(), self.high_watermark).offset()
    }

    fn clean(&mut self, step: &mut Fields) {
        let now_ms = step.take("time");
        // Some scripts begin where no cleaning has ended.
        let checkpoint = Offset(step.take("first_dirty"));
        let bounds = CleaningBounds {
            checkpoint: Some(checkpoint),
            log_start: Offset::ZERO,
            log_end: self.log_end,
            last_stable_offset: self.last_stable_offset(),
            min_compaction_lag_ms: self.min_compaction_lag_ms,
            now_ms,
        };
        let ages: Vec<SegmentAge> = self.segments.iter().map(age).collect();
        let first_dirty = first_dirty(bounds).offset();
        let first_uncleanable = first_uncleanable(&ages, first_dirty, bounds).offset();
        let upper_bound = upper_bound(&ages, first_uncleanable);
        let (clean_bytes, cleanable_bytes) = clean_and_cleanable_bytes(&ages, first_dirty, upper_bound);
        step.compare("first_uncleanable", first_uncleanable.0);
        step.compare("upper_bound", upper_bound.0);
        step.compare("clean_bytes", clean_bytes);
        step.compare("cleanable_bytes", cleanable_bytes);
        step.compare("segments_before", ages.iter().map(|age| (age.base.0, age.size_bytes)).collect::<Vec<_>>());
        let log = DirtyLog { clean_bytes, cleanable_bytes, min_dirty_millionths: 0, overdue_ms: 0 };
        if judge_log(log) == Worth::Waits {
            return step.compare("skipped", true);
        }
        let by = Cleaning {
            first_dirty,
            upper_bound,
            now_ms,
            delete_retention_ms: self.delete_retention_ms,
            limits: GroupLimits { segment_bytes: self.segment_bytes, index_bytes: INDEX_BYTES },
            keys_max: self.keys_max,
        };
        let last_records = last_records(&self.producers);
        match clean_in_memory(&mut self.segments, SegmentConfig::default(), &last_records, &by) {
            Ok(cleaned) => {
                step.compare("next_dirty", cleaned.next_dirty.0);
                step.compare("map_latest_offset", cleaned.next_dirty.0 - 1);
                step.compare("messages_read", cleaned.counts.read_records);
                step.compare("messages_written", cleaned.counts.written_records);
            }
            Err(fault) => step.fail("log", "a log that can be cleaned", format!("{fault:?}")),
        }
        step.compare("log", self.segments.iter().map(listed).collect::<Vec<_>>());
        let rows = self.segments.iter().flat_map(|logged| &logged.aborted);
        let rows = rows.map(|row| [row.producer.0, row.first_offset.0, row.last_offset.0, row.last_stable_offset.0]);
        step.compare("aborted", rows.collect::<Vec<_>>());
    }
}

fn age(logged: &LoggedSegment) -> SegmentAge {
    let segment = &logged.segment;
    let largest_ms = segment.max_timestamp().timestamp_ms;
    SegmentAge {
        base: segment.base_offset(),
        size_bytes: segment.size_bytes() as u64,
        largest_timestamp_ms: if largest_ms < 0 { CHANGED_MS } else { largest_ms },
    }
}

fn listed(logged: &LoggedSegment) -> Value {
    let file = logged.segment.file();
    let scan = Scan::new(file, 0);
    let batches = logged.segment.batches().filter_map(|batch| RecordBatch::decode(scan.bytes_of(&batch)).ok());
    let batches: Vec<Value> = batches.map(|batch| listed_batch(&batch)).collect();
    json!({"base": logged.segment.base_offset().0, "bytes": file.len(), "batches": batches})
}

/// A batch as the file lists it: what it has not is left out.
fn listed_batch(batch: &RecordBatch) -> Value {
    let is_control = batch.attributes.is_control();
    let text = |bytes: &Option<Bytes>| bytes.as_deref().map(|bytes| String::from_utf8_lossy(bytes).into_owned());
    let record = |record: &Record| match is_control {
        true => json!([record.offset.0]),
        false => json!([record.offset.0, text(&record.key), text(&record.value)]),
    };
    let mut listed = json!({
        "base": batch.base_offset.0,
        "last": batch.last_offset().0,
        "bytes": batch.encoded_len(),
        "records": batch.records.iter().map(record).collect::<Vec<_>>(),
    });
    if batch.producer_id != ProducerId::NONE {
        listed["pid"] = json!(batch.producer_id.0);
        listed["epoch"] = json!(batch.producer_epoch.0);
    }
    if batch.base_sequence != NO_SEQUENCE {
        listed["first_seq"] = json!(batch.base_sequence);
        listed["last_seq"] = json!(batch.last_sequence());
    }
    if batch.attributes.is_transactional() {
        listed["txn"] = json!(true);
    }
    if let Some(horizon_ms) = batch.delete_horizon_ms() {
        listed["delete_horizon"] = json!(horizon_ms);
    }
    if is_control {
        listed["control"] = json!(match batch.records.first().map(ControlRecord::decode) {
            Some(Ok(ControlRecord::Abort { .. })) => "ABORT",
            Some(_) => "COMMIT",
            None => "empty",
        });
    }
    listed
}
