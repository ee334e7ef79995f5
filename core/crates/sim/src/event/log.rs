//! What a replica writes to its log, and deletes from it.

use super::Subject;
use crate::ids::{BrokerId, Offset, RecordId};
use crate::rules::dirtiest_log::Cleaning;
use crate::rules::retention::Verdict;
use crate::rules::roll::Roll;
use crate::rules::truncation::TruncationPoint;
use crate::state::{CleanedLog, RunningCleaning, StoredBatch};
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum LogEvent {
    /// The leader gave a batch its offsets and wrote it at the end of its log.
    BatchAppended { broker: BrokerId, batch: Arc<StoredBatch> },
    /// A follower wrote a batch that it fetched, at the same offsets.
    BatchCopied { broker: BrokerId, batch: Arc<StoredBatch> },
    /// A batch came that is in the leader's log already, from here on: its producer has missed the answer.
    DuplicateFound { broker: BrokerId, records: Vec<RecordId>, base: Offset },
    /// A replica dropped what it had at `to` and above.
    LogTruncated {
        broker: BrokerId,
        from: Offset,
        to: Offset,
        /// How the place was found.
        point: TruncationPoint,
    },
    /// Records below `to` are gone from this log.
    LogStartMoved { broker: BrokerId, from: Offset, to: Offset },
    /// A new file begins in a broker's log.
    SegmentRolled { broker: BrokerId, base: Offset, why: Roll },
    /// Retention deletes these files, named by their base offsets. The log starts at `to` from now on.
    SegmentsDeleted {
        broker: BrokerId,
        files: Vec<Offset>,
        to: Offset,
        /// Of the oldest.
        why: Verdict,
    },
    /// A broker's log cleaner has noted the latest record of each key, and begins to write the log anew.
    CleaningBegan { broker: BrokerId, cleaning: Arc<RunningCleaning>, why: Cleaning },
    /// The new segments take the place of the old ones. What they keep, they keep at its offset.
    LogCleaned { broker: BrokerId, cleaned: Arc<CleanedLog> },
    /// All that was written so far is on the disk.
    Flushed { broker: BrokerId, to: Offset },
    /// The high watermark was written to `replication-offset-checkpoint`.
    MarkCheckpointed { broker: BrokerId, to: Offset },
    /// A replica forgets the producers that have been silent for `producer.id.expiration.ms`.
    ProducersExpired { broker: BrokerId },
    /// The metadata says that the partition has no replica here any more.
    ReplicaDeleted { broker: BrokerId },
    /// A broker has learned of the deletion, and removes its replica of this partition.
    LogDeleted { broker: BrokerId },
}

impl LogEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::DuplicateFound { records, .. } => records.iter().map(|record| Subject::Record(*record)).collect(),
            Self::ProducersExpired { broker } => vec![Subject::Segments(*broker)],
            Self::BatchAppended { broker, .. } | Self::BatchCopied { broker, .. } => {
                vec![Subject::Log(*broker)]
            }
            Self::LogStartMoved { broker, .. } => vec![Subject::LogStart(*broker)],
            Self::SegmentRolled { broker, .. } | Self::CleaningBegan { broker, .. } => {
                vec![Subject::Segments(*broker)]
            }
            Self::LogCleaned { broker, .. } => vec![Subject::Log(*broker), Subject::Segments(*broker)],
            Self::SegmentsDeleted { broker, .. } => vec![Subject::LogStart(*broker), Subject::Segments(*broker)],
            Self::ReplicaDeleted { broker } => {
                vec![Subject::Log(*broker), Subject::Disk(*broker)]
            }
            Self::Flushed { broker, .. } | Self::MarkCheckpointed { broker, .. } => vec![Subject::Disk(*broker)],
            Self::LogTruncated { broker, .. } => vec![Subject::Log(*broker)],
            Self::LogDeleted { broker } => vec![Subject::Log(*broker), Subject::Role(*broker), Subject::Disk(*broker)],
        }
    }
}
