//! Cleanings of small logs in memory. Kafka's own answers are in `cleaner.jsonl`; here is what those logs don't have.

use super::*;
use crate::bytes::{Attributes, BatchHeader, Record, RecordBatch, TimestampType};
use crate::log::{Scan, SegmentConfig};
use bytes::Bytes;

const HOUR_MS: i64 = 3_600_000;

fn record(offset: i64, key: Option<&'static str>, value: Option<&'static str>) -> Record {
    Record::new(Offset(offset), 1000 + offset, key.map(Bytes::from), value.map(Bytes::from))
}

/// A closed segment with these batches, and an empty active one.
fn log(batches: &[RecordBatch]) -> Vec<LoggedSegment> {
    let config = SegmentConfig::default();
    let mut closed = LoggedSegment::new(Offset(0), config);
    batches.iter().for_each(|batch| assert!(closed.segment.append(batch).is_ok()));
    let end = closed.segment.end();
    vec![closed, LoggedSegment::new(end, config)]
}

fn cleaned(log: &mut Vec<LoggedSegment>, now_ms: i64) -> (Cleaned, Vec<RecordBatch>) {
    let by = Cleaning {
        first_dirty: Offset(0),
        upper_bound: log.last().expect("an active segment").segment.base_offset(),
        now_ms,
        delete_retention_ms: HOUR_MS,
        limits: GroupLimits { segment_bytes: 1 << 20, index_bytes: 1 << 20 },
        keys_max: 100,
    };
    let cleaned = clean_in_memory(log, SegmentConfig::default(), &LastRecords::new(), &by).expect("a sound log");
    let scan = Scan::new(log[0].segment.file(), 0);
    let batches = log[0].segment.batches().map(|batch| RecordBatch::decode(scan.bytes_of(&batch)).expect("a batch"));
    (cleaned, batches.collect())
}

#[test]
fn records_without_a_key_go() {
    let batch = RecordBatch::of_records(vec![record(0, None, Some("a")), record(1, Some("k"), Some("b"))]);
    let (cleaned, left) = cleaned(&mut log(&[batch]), 5000);
    assert_eq!(left[0].records, [record(1, Some("k"), Some("b"))]);
    assert_eq!((left[0].base_offset, left[0].base_timestamp_ms), (Offset(0), 1001));
    assert_eq!((cleaned.counts.records_without_key, cleaned.next_dirty), (1, Offset(2)));
}

/// Readers are told the broker's time, so that is what stands in the records when the batch is written again.
#[test]
fn the_broker_s_time_is_kept() {
    let records = vec![record(0, Some("k"), Some("a")), record(1, Some("k"), None)];
    let attributes = Attributes::PLAIN.with_timestamp_type(TimestampType::LogAppendTime);
    let batch = RecordBatch { attributes, max_timestamp_ms: 4000, ..RecordBatch::of_records(records) };
    let mut log = log(&[batch]);
    let (_, left) = cleaned(&mut log, 5000);
    assert_eq!(left[0].attributes, attributes.with_delete_horizon());
    assert_eq!((left[0].base_timestamp_ms, left[0].max_timestamp_ms), (5000 + HOUR_MS, 4000));
    assert_eq!(left[0].records, [Record { timestamp_ms: 4000, ..record(1, Some("k"), None) }]);
    let (gone, left) = cleaned(&mut log, 5000 + HOUR_MS);
    assert_eq!((gone.counts.expired_tombstones, gone.counts.empty_batches), (1, 1));
    assert_eq!((left[0].records.len(), left[0].last_offset()), (0, Offset(1)), "it says how far the log has got");
}

#[cfg(feature = "codecs")]
#[test]
fn a_batch_is_packed_as_it_was() {
    use crate::bytes::Compression;
    for compression in Compression::ALL {
        let records = (0..9).map(|offset| record(offset, Some(if offset < 5 { "k" } else { "l" }), Some("value")));
        let batch = RecordBatch {
            attributes: Attributes::PLAIN.with_compression(compression),
            ..RecordBatch::of_records(records.collect())
        };
        let config = SegmentConfig::default();
        let mut closed = LoggedSegment::new(Offset(0), config);
        let bytes = batch.encode_packed().expect("a known compression");
        let header = BatchHeader::decode(&bytes).expect("a header");
        assert!(closed.segment.append_encoded(&header, &bytes).is_ok());
        let mut log = vec![closed, LoggedSegment::new(Offset(9), config)];
        let (_, left) = cleaned(&mut log, 5000);
        assert_eq!(left[0].attributes, batch.attributes);
        assert_eq!(left[0].records, [4, 8].map(|offset| batch.records[offset].clone()));
    }
}

#[test]
fn a_log_that_can_t_be_read_stays_as_it_is() {
    let batch = RecordBatch::of_records(vec![record(0, Some("k"), Some("a"))]);
    let mut batches = log(&[batch.clone(), RecordBatch { base_offset: Offset(1), ..batch.clone() }]);
    let header = BatchHeader { record_count: 2, ..batch.encoded_header() };
    let mut bytes = batch.encode();
    bytes[57..61].copy_from_slice(&2_i32.to_be_bytes());
    let mut broken = LoggedSegment::new(Offset(0), SegmentConfig::default());
    assert!(broken.segment.append_encoded(&header, &bytes).is_ok());
    batches[0] = broken;
    let by = Cleaning {
        first_dirty: Offset(0),
        upper_bound: Offset(2),
        now_ms: 0,
        delete_retention_ms: 0,
        limits: GroupLimits { segment_bytes: 1, index_bytes: 1 },
        keys_max: 1,
    };
    let outcome = clean_in_memory(&mut batches, SegmentConfig::default(), &LastRecords::new(), &by);
    assert!(matches!(outcome, Err(CleanerFault::Batch { segment: Offset(0), .. })), "{outcome:?}");
    assert_eq!(batches[0].segment.file(), bytes);
}
