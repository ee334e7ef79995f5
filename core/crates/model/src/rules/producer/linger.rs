//! How much goes into a producer's batch, and when it is sent (Kafka: `RecordAccumulator.append`, `batchReady`,
//! `MemoryRecordsBuilder.hasRoomFor`).
//!
//! A batch never gets bigger than `batch.size` because another record was added: what does not fit begins the next one.
//! Only a record that is too big by itself goes all the same, alone.

/// The open batch of a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenBatch {
    pub size_bytes: u32,
    /// A record did not fit in it: another batch has begun behind it.
    pub is_closed: bool,
    /// Since its first record.
    pub waited_ms: i64,
    /// `KafkaProducer.flush` was called.
    pub flushing: bool,
}

/// Why it goes, or how long it stays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ready {
    /// It has reached its limit, or the next record did not fit.
    Full,
    Flushed,
    /// linger.ms has passed.
    Lingered,
    /// So many milliseconds are left.
    NotFor(i64),
}

/// How many bytes a batch may have: `batch.size`, or what its first record takes at most, if that is more.
#[must_use]
pub fn write_limit(batch_size_bytes: u32, first_needs_bytes: u32) -> u32 {
    batch_size_bytes.max(first_needs_bytes)
}

/// Is the batch ready to be sent?
#[must_use]
pub fn batch_is_ready(batch: OpenBatch, limit_bytes: u32, linger_ms: u32) -> Ready {
    let left_ms = i64::from(linger_ms) - batch.waited_ms;
    if batch.is_closed || batch.size_bytes >= limit_bytes {
        Ready::Full
    } else if batch.flushing {
        Ready::Flushed
    } else if left_ms <= 0 {
        Ready::Lingered
    } else {
        Ready::NotFor(left_ms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_first_record_may_go_over_the_size() {
        assert_eq!([write_limit(95, 91), write_limit(70, 91)], [95, 91]);
    }

    #[test]
    fn each_reason() {
        let batch = OpenBatch { size_bytes: 70, is_closed: false, waited_ms: 3, flushing: false };
        assert_eq!(batch_is_ready(batch, 16_384, 5), Ready::NotFor(2));
        assert_eq!(batch_is_ready(OpenBatch { waited_ms: 5, ..batch }, 16_384, 5), Ready::Lingered);
        assert_eq!(batch_is_ready(OpenBatch { flushing: true, ..batch }, 16_384, 5), Ready::Flushed);
        assert_eq!(batch_is_ready(batch, 70, 5), Ready::Full);
        assert_eq!(batch_is_ready(OpenBatch { is_closed: true, ..batch }, 16_384, 5), Ready::Full);
        assert_eq!(batch_is_ready(OpenBatch { waited_ms: 0, ..batch }, 16_384, 0), Ready::Lingered);
    }
}
