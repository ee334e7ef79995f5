//! What the log cleaner leaves of a log (CMP; Kafka: `Cleaner`, `LogCleanerManager`).

use std::collections::BTreeMap;

use kafka_lab::bytes::{Attributes, Bytes, ControlRecord, Record, RecordBatch};
use kafka_lab::ids::{Offset, ProducerEpoch, ProducerId};
use kafka_lab::log::cleaner::{Cleaned, Cleaning, LoggedSegment, clean_in_memory, last_records};
use kafka_lab::log::{Scan, SegmentConfig};
use kafka_lab::rules::cleanable_offsets::{
    CleaningBounds, FirstUncleanable, SegmentAge, clean_and_cleanable_bytes, first_uncleanable, upper_bound,
};
use kafka_lab::rules::producer_entry::ProducerBatch;
use kafka_lab::rules::producer_state::{Content, LoggedBatch, ProducerState};
use kafka_lab::rules::segment_groups::GroupLimits;

const CONFIG: SegmentConfig = SegmentConfig { index_interval_bytes: 4096 };
/// Of a COMMIT marker: version 0, type 1.
const COMMIT_KEY: &[u8] = &[0, 0, 0, 1];
const DAY_MS: i64 = 86_400_000;
const HOUR_MS: i64 = 3_600_000;

/// A log that a script writes and cleans. `p:1,2-` is a batch of a record and a tombstone with these keys, `i1:` one of
/// an idempotent producer, `t1:` of a transactional one; `C1` and `A1` end its transaction. `|` rolls, `clean@2` rolls
/// and cleans from offset 2 on, and `later` lets a day pass, so that delete horizons are over.
struct Log {
    segments: Vec<LoggedSegment>,
    producers: ProducerState,
    sequences: BTreeMap<ProducerId, i32>,
    end: Offset,
    now_ms: i64,
    keys_max: usize,
}

impl Log {
    fn new(keys_max: usize) -> Log {
        Log {
            segments: vec![LoggedSegment::new(Offset(0), CONFIG)],
            producers: ProducerState::default(),
            sequences: BTreeMap::new(),
            end: Offset(0),
            now_ms: 1_700_000_000_000,
            keys_max,
        }
    }

    /// Says what each cleaning came to, and which offsets it left.
    fn play(&mut self, script: &str) -> Vec<(Cleaned, String)> {
        let mut cleanings = Vec::new();
        for word in script.split(' ') {
            match word.split_once([':', '@']) {
                Some(("clean", first_dirty)) => {
                    self.roll();
                    let cleaned = self.clean(Offset(first_dirty.parse().expect("an offset")));
                    let offsets = self.batches().into_iter().flat_map(|batch| batch.records);
                    let offsets: Vec<_> = offsets.map(|record| record.offset.to_string()).collect();
                    cleanings.push((cleaned, offsets.join(" ")));
                }
                Some((producer, keys)) => self.append(producer, keys),
                None if word == "later" => self.now_ms += DAY_MS + 1,
                None if word == "|" => self.roll(),
                None => self.end_transaction(word),
            }
        }
        cleanings
    }

    fn append(&mut self, producer: &str, keys: &str) {
        let record = |(offset, word): (i64, &str)| {
            let key = match word.trim_end_matches('-') {
                "commit" => Bytes::from_static(COMMIT_KEY),
                key => Bytes::copy_from_slice(key.as_bytes()),
            };
            let value = (!word.ends_with('-')).then(|| Bytes::from_static(b"value"));
            Record::new(Offset(offset), self.now_ms, Some(key), value)
        };
        let mut batch = RecordBatch::of_records((self.end.0..).zip(keys.split(',')).map(record).collect());
        if producer == "p" {
            return self.write(&batch, None);
        }
        let (kind, id) = producer.split_at(1);
        batch.producer_id = ProducerId(id.parse().expect("a producer"));
        batch.producer_epoch = ProducerEpoch(0);
        let next = self.sequences.entry(batch.producer_id).or_default();
        batch.base_sequence = *next;
        *next += batch.last_offset_delta + 1;
        let transactional = kind == "t";
        if transactional {
            batch.attributes = batch.attributes.with_transactional();
        }
        let content = Content::Data(sequences(&batch, transactional));
        self.write(&batch, Some(content));
    }

    fn end_transaction(&mut self, word: &str) {
        let (kind, id) = word.split_at(1);
        let (coordinator_epoch, epoch) = (0, ProducerEpoch(0));
        let aborts = kind == "A";
        let marker = if aborts {
            ControlRecord::Abort { coordinator_epoch }
        } else {
            ControlRecord::Commit { coordinator_epoch }
        };
        let batch = RecordBatch {
            attributes: Attributes::PLAIN.with_transactional().with_control(),
            producer_id: ProducerId(id.parse().expect("a producer")),
            producer_epoch: epoch,
            ..RecordBatch::of_records(vec![marker.record(self.end, self.now_ms)])
        };
        self.write(&batch, Some(Content::Marker { epoch, coordinator_epoch, aborts }));
    }

    fn write(&mut self, batch: &RecordBatch, content: Option<Content>) {
        let active = self.segments.last_mut().expect("an active segment");
        assert!(active.segment.append(batch).is_ok());
        let logged = content.map(|content| LoggedBatch {
            producer: batch.producer_id,
            first_offset: batch.base_offset,
            last_offset: batch.last_offset(),
            timestamp_ms: self.now_ms,
            content,
        });
        active.aborted.extend(logged.and_then(|logged| self.producers.update(&logged)));
        self.end = batch.next_offset();
    }

    fn roll(&mut self) {
        if self.segments.last().is_some_and(|active| active.segment.size_bytes() > 0) {
            self.segments.push(LoggedSegment::new(self.end, CONFIG));
        }
    }

    fn clean(&mut self, first_dirty: Offset) -> Cleaned {
        let by = Cleaning {
            first_dirty,
            upper_bound: self.end,
            now_ms: self.now_ms,
            delete_retention_ms: DAY_MS,
            limits: GroupLimits { segment_bytes: 1 << 20, index_bytes: 1 << 20 },
            keys_max: self.keys_max,
        };
        clean_in_memory(&mut self.segments, CONFIG, &last_records(&self.producers), &by).expect("a sound log")
    }

    fn batches(&self) -> Vec<RecordBatch> {
        let of = |logged: &LoggedSegment| {
            let scan = Scan::new(logged.segment.file(), 0);
            let batch = |batch| RecordBatch::decode(scan.bytes_of(&batch)).expect("a batch");
            logged.segment.batches().map(batch).collect::<Vec<_>>()
        };
        self.segments.iter().flat_map(of).collect()
    }

    fn lasts(&self) -> String {
        self.batches().iter().map(|batch| batch.last_offset().to_string()).collect::<Vec<_>>().join(" ")
    }

    fn aborted(&self) -> Vec<[i64; 4]> {
        let rows = self.segments.iter().flat_map(|logged| &logged.aborted);
        rows.map(|row| [row.producer.0, row.first_offset.0, row.last_offset.0, row.last_stable_offset.0]).collect()
    }
}

fn sequences(batch: &RecordBatch, transactional: bool) -> ProducerBatch {
    ProducerBatch {
        epoch: batch.producer_epoch,
        first_sequence: batch.base_sequence,
        last_sequence: batch.last_sequence(),
        transactional,
    }
}

/// How many keys the map takes, the script, the offsets that each cleaning leaves, and the last offset of each batch
/// after the last one.
type Row = (&'static str, usize, &'static str, &'static [&'static str], &'static str);

#[test]
fn each_log_is_left_with_these_offsets() {
    let rows: [Row; 12] = [
        ("CMP-01", 900, "i1:1,2,3 i2:3,1,4 i3:1,4 clean@0", &["1 3 6 7"], "2 5 7"),
        ("CMP-08", 900, "t1:1 t1:2,3 C1 t1:2 C1 clean@0", &["0 2 3 4 5"], "0 2 3 4 5"),
        ("CMP-11", 900, "t1:1 A1 t1:2 t1:2 C1 clean@0 later clean@0 later clean@0", &["1 3 4", "1 3 4", "3 4"], "3 4"),
        ("CMP-14", 900, "C1 p:2 p:3 clean@0 later clean@0", &["0 1 2", "1 2"], "0 1 2"),
        ("CMP-15", 900, "t1:1 | C1 clean@0 later clean@0", &["0 1", "0 1"], "0 1"),
        ("CMP-16", 900, "t1:1 | A1 clean@0 later clean@0", &["1", "1"], "0 1"),
        ("CMP-20", 1, "p:0 p:1 p:0 p:1 p:0 clean@2 clean@3 clean@4", &["1 2 3 4", "2 3 4", "3 4"], "3 4"),
        ("CMP-22", 900, "p:0 i1:0 i2:0 i3:0 i2:1 clean@0", &["3 4"], "1 3 4"),
        ("CMP-24", 900, "t1:1 C1 t1:commit C1 clean@0", &["0 1 2 3"], "0 1 2 3"),
        ("CMP-25", 2, "p:0 p:1 p:2 p:3 p:4 clean@2", &["0 1 2 3 4"], "0 1 2 3 4"),
        ("CMP-27", 900, "p:0 | p:1 | p:0- p:1- clean@0 later clean@0", &["2 3", ""], "3"),
        ("CMP-21", 3, "p:0 p:1 p:0 p:1 p:0 clean@2", &["3 4"], "3 4"),
    ];
    for (row, keys_max, script, offsets, lasts) in rows {
        let mut log = Log::new(keys_max);
        let cleanings = log.play(script);
        let left: Vec<_> = cleanings.iter().map(|(_, offsets)| offsets.as_str()).collect();
        assert_eq!((left, log.lasts()), (offsets.to_vec(), lasts.to_owned()), "{row}");
    }
}

#[test]
fn cmp_02_a_batch_that_is_sent_again_is_known_after_a_cleaning() {
    let mut log = Log::new(900);
    let script = "i1:1,2,3 i2:3,1,4 i3:1,4";
    log.play(script);
    let sent = log.batches();
    log.play("clean@0");
    let mut reloaded = ProducerState::default();
    for batch in log.batches() {
        reloaded.update(&LoggedBatch {
            producer: batch.producer_id,
            first_offset: batch.base_offset,
            last_offset: batch.last_offset(),
            timestamp_ms: batch.max_timestamp_ms,
            content: Content::Data(sequences(&batch, false)),
        });
    }
    let known = sent.iter().map(|batch| {
        let known = reloaded.producers[&batch.producer_id].duplicate_of(sequences(batch, false)).expect("a duplicate");
        (known.first_offset.0, known.last_offset.0)
    });
    assert_eq!(known.collect::<Vec<_>>(), [(0, 2), (3, 5), (6, 7)]);
}

#[test]
fn cmp_04_aborted_records_go_and_the_index_keeps_the_transaction() {
    let mut log = Log::new(900);
    let cleanings = log.play("t1:1,2 t2:2,3 t1:3,4 A1 C2 t1:2 C1 clean@0");
    assert_eq!(cleanings[0].1, "3 6 7 8 9");
    assert_eq!(log.aborted(), [[1, 0, 6, 2]]);
}

#[test]
fn cmp_05_a_map_that_is_full_ends_the_cleaning() {
    let mut log = Log::new(3);
    let script = "t1:1,2 t2:2,3 t1:3,4 C1 C2 t1:2,3 A1 t2:4,5 t1:5,6 C1 A2 t2:6,7 C2 clean@0";
    let (cleaned, offsets) = log.play(script).remove(0);
    assert_eq!((cleaned.next_dirty, cleaned.map_was_full), (Offset(4), true));
    assert_eq!(offsets, "0 2 3 4 5 6 7 10 13 14 15 16 17 18 19");
    let bases: Vec<_> = log.batches().iter().map(|batch| batch.base_offset.0).collect();
    assert_eq!(bases, [0, 2, 4, 6, 7, 10, 13, 15, 16, 17, 19]);
    assert_eq!(log.aborted(), [[1, 8, 10, 11], [2, 11, 16, 17]]);
}

/// Segments of one record, 100 bytes each, written at these times.
fn ages(times_ms: &[i64]) -> Vec<SegmentAge> {
    let age = |(base, time_ms): (i64, &i64)| SegmentAge {
        base: Offset(base),
        size_bytes: 100,
        largest_timestamp_ms: *time_ms,
    };
    (0..).zip(times_ms).map(age).collect()
}

fn bounds(log_end: i64, last_stable_offset: i64) -> CleaningBounds {
    CleaningBounds {
        checkpoint: None,
        log_start: Offset(0),
        log_end: Offset(log_end),
        last_stable_offset: Offset(last_stable_offset),
        min_compaction_lag_ms: 0,
        now_ms: 0,
    }
}

/// The first cleaning that meets nothing of a marker's transaction only dates the marker.
#[test]
fn cmp_09_a_marker_whose_records_are_gone_stays_for_a_while() {
    let mut log = Log::new(900);
    let cleanings = log.play("t1:1 t1:2,3 C1 t1:2 C1 clean@0 t1:1,3 C1 clean@0 clean@0");
    let offsets: Vec<_> = cleanings.iter().map(|(_, offsets)| offsets.as_str()).collect();
    assert_eq!(offsets, ["0 2 3 4 5", "3 4 5 6 7 8", "3 4 5 6 7 8"]);
}

#[test]
fn cmp_17_an_abort_marker_goes_when_its_time_is_over() {
    let mut log = Log::new(900);
    let cleanings = log.play("t1:1 t1:2,3 A1 t1:3 C1 clean@0 later clean@0 later clean@0");
    let offsets: Vec<_> = cleanings.iter().map(|(_, offsets)| offsets.as_str()).collect();
    assert_eq!(offsets, ["3 4 5", "3 4 5", "4 5"]);
}

#[test]
fn cmp_28_what_can_t_be_cleaned_does_not_count() {
    assert_eq!(clean_and_cleanable_bytes(&ages(&[0; 6]), Offset(2), Offset(4)), (200, 200));
}

#[test]
fn cmp_30_a_cleaning_ends_where_records_are_not_replicated() {
    let segments: Vec<_> =
        ages(&[0; 8]).into_iter().map(|age| SegmentAge { base: Offset(age.base.0 * 10), ..age }).collect();
    let first = first_uncleanable(&segments, Offset(0), bounds(80, 50));
    assert_eq!(first, FirstUncleanable::LastStableOffset(Offset(50)));
}

#[test]
fn cmp_31_a_cleaning_ends_at_the_active_segment() {
    let first = first_uncleanable(&ages(&[0; 8]), Offset(0), bounds(8, 8));
    assert_eq!(first, FirstUncleanable::ActiveSegment(Offset(7)));
}

#[test]
fn cmp_32_an_open_transaction_is_not_cleaned_however_old_it_is() {
    let segments = [SegmentAge { base: Offset(3), ..ages(&[0])[0] }];
    let segments = [ages(&[0]), segments.to_vec()].concat();
    let by = CleaningBounds { min_compaction_lag_ms: HOUR_MS, now_ms: 2 * HOUR_MS, ..bounds(3, 0) };
    let first = first_uncleanable(&segments, Offset(0), by);
    assert_eq!((first.offset(), upper_bound(&segments, first.offset())), (Offset(0), Offset(0)));
}

#[test]
fn cmp_35_young_segments_have_to_wait() {
    let later_ms = HOUR_MS + 1;
    let by = CleaningBounds { min_compaction_lag_ms: HOUR_MS, now_ms: later_ms, ..bounds(8, 8) };
    let first = first_uncleanable(&ages(&[0, 0, 0, 0, later_ms, later_ms, later_ms, later_ms]), Offset(0), by);
    assert_eq!(first, FirstUncleanable::TooYoung(Offset(4)));
}
