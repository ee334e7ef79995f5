//! What becomes of a batch whose records are all gone (Kafka: `Cleaner.cleanInto`, `MemoryRecords.filterTo`).
//!
//! Its header can still be needed. A producer's last batch has its last sequence, without which a batch that is sent
//! again would be appended again; and the last batch of a cleaning says where the log has got to.

use crate::ids::{Offset, ProducerEpoch, ProducerId};

/// What a partition knows last of a producer that is still active (Kafka: `LastRecord`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LastRecord {
    /// The last offset of its last batch; none if only a marker is known.
    pub last_data_offset: Option<Offset>,
    pub epoch: ProducerEpoch,
}

/// A batch's header, as far as it counts here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BatchFacts {
    pub producer: ProducerId,
    pub epoch: ProducerEpoch,
    pub last: Offset,
    pub is_control: bool,
}

/// What becomes of a batch once it is empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BatchRetention {
    /// It stays: it is the last that is known of its producer.
    LastOfProducer,
    /// It stays: the part that is being cleaned ends with it.
    EndOfCleaning,
    Goes,
}

impl BatchRetention {
    #[must_use]
    pub fn retains_empty(self) -> bool {
        self != BatchRetention::Goes
    }
}

/// Judges a batch. `upper_bound` is where the cleaning ends.
#[must_use]
pub fn judge_batch(batch: BatchFacts, last_of_producer: Option<LastRecord>, upper_bound: Offset) -> BatchRetention {
    let is_last = |last: LastRecord| match last.last_data_offset {
        Some(offset) => batch.last == offset,
        None => batch.is_control && batch.epoch == last.epoch,
    };
    if batch.producer != ProducerId::NONE && last_of_producer.is_some_and(is_last) {
        BatchRetention::LastOfProducer
    } else if batch.last == upper_bound.plus(-1) {
        BatchRetention::EndOfCleaning
    } else {
        BatchRetention::Goes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_reason() {
        let batch = BatchFacts { producer: ProducerId(1), epoch: ProducerEpoch(4), last: Offset(7), is_control: false };
        let last = |last_data_offset| Some(LastRecord { last_data_offset, epoch: ProducerEpoch(4) });
        let judge = |batch, last| judge_batch(batch, last, Offset(9));
        assert_eq!(judge(batch, last(Some(Offset(7)))), BatchRetention::LastOfProducer);
        assert_eq!(judge(batch, last(Some(Offset(8)))), BatchRetention::Goes);
        assert_eq!(judge(batch, None), BatchRetention::Goes, "the producer is forgotten");
        assert_eq!(judge(batch, last(None)), BatchRetention::Goes);
        let marker = BatchFacts { is_control: true, ..batch };
        assert_eq!(judge(marker, last(None)), BatchRetention::LastOfProducer);
        let older = BatchFacts { epoch: ProducerEpoch(3), ..marker };
        assert_eq!(judge(older, last(None)), BatchRetention::Goes);
        let nobody = BatchFacts { producer: ProducerId::NONE, ..batch };
        assert_eq!(judge(nobody, last(Some(Offset(7)))), BatchRetention::Goes);
        assert_eq!(judge(BatchFacts { last: Offset(8), ..nobody }, None), BatchRetention::EndOfCleaning);
    }
}
