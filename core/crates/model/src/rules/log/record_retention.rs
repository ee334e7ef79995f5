//! Which records a cleaning keeps (Kafka: `Cleaner.shouldRetainRecord`).
//!
//! Of each key the latest record stays, at its offset. A tombstone, which says that a key is gone, stays for a while
//! too, so that a slow reader learns of it.

use crate::ids::Offset;

/// A record as the cleaner looks at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordFacts {
    pub offset: Offset,
    pub has_key: bool,
    pub has_value: bool,
    /// Where the offset map has its key last, if it has it.
    pub latest_of_key: Option<Offset>,
}

/// Whether a record stays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RecordRetention {
    /// The offset map ends before it: the next cleaning will judge it.
    NotMapped,
    /// It is the latest of its key.
    Latest,
    /// It is the latest of its key, and readers still have time to learn that the key is gone.
    Tombstone,
    /// A later record has the same key.
    Replaced,
    /// A tombstone whose delete horizon has passed.
    Expired,
    /// Kafka takes no such record into a compacted topic, but the topic may not always have been one.
    NoKey,
}

impl RecordRetention {
    #[must_use]
    pub fn retains(self) -> bool {
        matches!(self, RecordRetention::NotMapped | RecordRetention::Latest | RecordRetention::Tombstone)
    }
}

/// Does the cleaner keep this record? `map_end` is the last offset that the offset map covers. The delete horizon comes
/// from the record's batch.
#[must_use]
pub fn judge_record(
    record: RecordFacts,
    map_end: Offset,
    delete_horizon_ms: Option<i64>,
    now_ms: i64,
) -> RecordRetention {
    if record.offset > map_end {
        RecordRetention::NotMapped
    } else if !record.has_key {
        RecordRetention::NoKey
    } else if record.latest_of_key.is_some_and(|latest| record.offset < latest) {
        RecordRetention::Replaced
    } else if record.has_value {
        RecordRetention::Latest
    } else if delete_horizon_ms.is_none_or(|horizon_ms| now_ms < horizon_ms) {
        RecordRetention::Tombstone
    } else {
        RecordRetention::Expired
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_reason() {
        let value = RecordFacts { offset: Offset(5), has_key: true, has_value: true, latest_of_key: Some(Offset(5)) };
        let judge = |record| judge_record(record, Offset(9), Some(1000), 999);
        assert_eq!(judge(value), RecordRetention::Latest);
        assert_eq!(judge(RecordFacts { latest_of_key: None, ..value }), RecordRetention::Latest);
        assert_eq!(judge(RecordFacts { latest_of_key: Some(Offset(6)), ..value }), RecordRetention::Replaced);
        assert_eq!(judge(RecordFacts { has_key: false, ..value }), RecordRetention::NoKey);
        assert_eq!(judge_record(value, Offset(4), None, 0), RecordRetention::NotMapped);
        assert_eq!(judge_record(value, Offset(5), None, 0), RecordRetention::Latest);
        let tombstone = RecordFacts { has_value: false, ..value };
        assert_eq!(judge(tombstone), RecordRetention::Tombstone);
        assert_eq!(judge_record(tombstone, Offset(9), Some(1000), 1000), RecordRetention::Expired);
        assert_eq!(judge_record(tombstone, Offset(9), None, 1000), RecordRetention::Tombstone, "its time begins now");
    }
}
