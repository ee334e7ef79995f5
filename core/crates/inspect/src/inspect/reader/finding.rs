//! What can be found in a log file: where, and what. The words are in [`crate::inspect::words`].

use super::folder::name::snapshot_in;
use super::snapshot_ends::BOOTSTRAP;
use crate::bytes::Problem;
use crate::files::FileProblem;
use crate::ids::{LeaderEpoch, Offset, ProducerId};
use crate::inspect::harm::Harm;

/// Something worth knowing about a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The byte of the file: of the batch, or of what is no batch.
    pub position: u64,
    /// Of the batch that it is about, where one could be read.
    pub offset: Option<Offset>,
    pub wrong: Wrong,
}

/// The kinds of finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wrong {
    /// The file has no bytes.
    Empty,
    /// The file ends within a batch's header.
    CutInHeader { left_bytes: u64 },
    /// The file ends within a batch, or the batch's length is wrong.
    CutInBatch { size_bytes: u64, left_bytes: u64 },
    /// The length field says less than a batch can have.
    Length { found: i32, least: u32 },
    /// Zeros, where a batch should begin. `bytes` to the file's end, or to the first byte that is none.
    Zeros { bytes: u64, to_end: bool },
    /// Bytes that do not look like a batch.
    Garbage { bytes: u64 },
    /// A magic that no version of Kafka writes.
    UnknownMagic { found: i8 },
    /// A message of before Kafka 0.11; told once for each magic.
    OldMagic { magic: i8 },
    /// The stored CRC is not that of the bytes.
    Crc { stored: u32, computed: u32 },
    /// Compression bits that name nothing.
    UnknownCodec { code: u8 },
    /// A compressed stream does not unpack.
    Compressed(Problem),
    /// The records end before the count is reached.
    RecordCount { stated: u32, read: u32 },
    /// A record can't be read; the place counts from the batch's beginning.
    Records(Problem),
    /// An offset that is not above the one before it.
    OffsetBack { found: Offset, after: Offset },
    /// The first batch lies below the offset in the file's name.
    BelowName { name: Offset },
    /// Offsets that no batch has. Compaction leaves these; so does whoever removes a batch.
    Gap { first: Offset, last: Offset, why: Why },
    /// A batch longer than the lab reads of one.
    TooLong { size_bytes: u64 },
    /// An index whose size is no multiple of an entry's.
    IndexSize { bytes: u64, entry_bytes: u64 },
    /// An entry of an offset index that does not lie above the one before it.
    IndexOrder { offset: Offset, position: i64, after: Offset, after_position: i64 },
    /// An entry of an offset index that names no batch's beginning, or another batch's last offset (`found`).
    IndexPoints { offset: Offset, position: i64, found: Option<Offset> },
    /// Entries that lie behind the log's end, as far as this offset.
    IndexBeyond { entries: u64, last: Offset },
    /// Entries at the end of a running broker's index that its log does not bear out, from this one on.
    IndexLeftOver { entries: u64 },
    /// An entry of a time index that does not lie above the one before it.
    TimeIndexOrder { offset: Offset, time_ms: i64, after: Offset, after_ms: i64 },
    /// An entry of a time index whose batch is not there, or has another largest timestamp.
    TimeIndexPoints { offset: Offset, time_ms: i64, found_ms: Option<i64> },
    /// A file beside the log is not as Kafka writes it.
    Unread(FileProblem),
    /// The checkpoint has another leader epoch at this offset than the batch there.
    EpochDiffers { batch: LeaderEpoch, checkpoint: Option<LeaderEpoch> },
    /// A transaction that has no marker: readers of committed records wait at its first offset.
    OpenTransaction { producer: ProducerId, log_end: Offset },
    /// An aborted transaction that no transaction index lists.
    AbortNotListed { producer: ProducerId, marker: Offset },
    /// The index lists an abort where the log has another batch.
    ListedNotAborted { producer: ProducerId, marker: Offset },
    /// The snapshot and the log say different things of a producer: epoch, last sequence, last offset. The log may know
    /// nothing of it. `below`: the offset that it was taken at, if the log goes further.
    SnapshotDiffers {
        producer: ProducerId,
        snapshot: (i16, i32, i64),
        log: Option<(i16, i32, i64)>,
        below: Option<Offset>,
    },
    /// A segment without bytes that is not the last.
    EmptyBetween,
    /// An index whose log is not there.
    NoLog,
    /// A file beside the log knows a later offset than the log has.
    LogEndsBefore { says: Says, log_end: Offset },
    /// Only these offsets of two logs were compared.
    ComparedWithin { start: Offset, limit: Option<Offset> },
    /// How two folders relate.
    Related(Relation),
    /// A broker can't build this segment's offset index: an entry is due for `found`, which is not above the last one.
    Unindexable { found: Offset, after: Offset },
    /// The batches behind a damage, from the offset of the finding on, can be read.
    ReadableBehind { last: Offset, records: u64 },
    /// A file that a broker reads when it starts can't be read.
    /// `starts_without`: a broker that does not find the file starts, and writes a new one.
    BadFile { problem: FileProblem, then: Reaction, starts_without: bool },
    /// The folder has files of a partition, and no log. `had_records`: they say that there was one.
    NoSegments { had_records: bool },
    /// The folder has no `partition.metadata`, and belongs to a broker of a KRaft cluster.
    NoTopicId,
    /// The folder has no leader epochs, and its batches have.
    NoEpochs,
    /// A log file whose name says no offset.
    NoOffsetInName,
    /// The metadata log does not begin at 0, and no snapshot says what was before.
    NoMetadataSnapshot { log_start: Offset },
    /// A snapshot of the metadata has no batches at all, or lacks what every snapshot begins or ends with.
    SnapshotLacks(SnapshotPart),
    /// A segment has a record from the future; so many segments stay with it.
    FutureTime { time_ms: i64, now_ms: Option<i64>, segments: u64 },
    /// The last entry of the active segment's index leads to no batch.
    IndexLeadsNowhere { base: Offset, log_end: Offset },
    /// A folder in a data folder whose name says no partition.
    NoPartition,
    /// A data folder without `meta.properties`. `is_kraft`: there is a metadata log in it.
    NoMeta { is_kraft: bool },
    /// The high watermarks name partitions whose folders are not there, and the recovery points don't.
    FoldersGone { first: String, partitions: u64 },
    /// The recovery points name them, too: nobody has deleted these topics.
    FoldersLost { first: String, partitions: u64 },
    /// What each side would lose, were it to follow the other: the offset that it would be cut at, and how many records
    /// it has from there on.
    AtStake { sides: [Option<(Offset, u64)>; 2] },
}

/// What every snapshot of the metadata has (KIP-630).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SnapshotPart {
    Header,
    Footer,
}

/// What a broker does with a file that it can't read when it starts. Each was seen with 4.3.1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reaction {
    /// It does not start.
    Stops,
    /// It goes on without this data folder; with no other it shuts down.
    LeavesFolder,
    /// It takes the offsets of all partitions for 0.
    TakesZero,
    /// It deletes the file, and reads the log instead.
    ReadsLog,
    /// It takes the whole entries, and passes over the rest.
    TakesWhole,
    /// It starts, and takes up none of its partitions.
    ServesNothing,
    /// It starts, and its log cleaner ends.
    StopsCleaning,
}

/// Why offsets are missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// The file by itself does not say.
    OneFile,
    /// The records of an aborted transaction, whose marker stands there: compaction takes them in its first pass.
    Aborted { marker: Offset },
    /// The broker's checkpoint says that it compacted as far as this.
    CleanedTo { to: Offset },
    /// Other batches of the log have lost records to compaction.
    Thinned,
    /// Nothing in the folder says why.
    NoSign,
    /// The metadata log is never compacted.
    NeverCompacted,
}

/// Which file says that the log goes further.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Says {
    LeaderEpoch,
    Snapshot,
    HighWatermark,
    RecoveryPoint,
}

/// What a broker that starts after an unclean stop does with the segment that a finding is about (Kafka:
/// `LogLoader.recoverLog`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// It is the last one. It is gone through.
    Last,
    /// Another follows it, and how far the log was flushed is not known.
    Closed,
    /// Another follows it, and it goes further than the recovery point. It is gone through.
    Unflushed { point: Offset },
    /// Another follows it, and begins at the recovery point or below. It is believed.
    Flushed { point: Offset },
    /// It has no offset index: it is gone through whenever a broker starts.
    NoIndex,
    /// It is of the metadata log, which is gone through whenever a node starts.
    Metadata,
    /// It is a snapshot of the metadata. A node reads the latest one whole when it starts.
    Snapshot { is_latest: bool },
    /// It is the snapshot that a node was formatted with. The node reads it at every start.
    Bootstrap,
}

impl Recovery {
    /// Of a file of batches by itself, by its name.
    #[must_use]
    pub fn of_file(name: &str) -> Recovery {
        match name {
            BOOTSTRAP => Recovery::Bootstrap,
            _ if snapshot_in(name).is_some() => Recovery::Snapshot { is_latest: true },
            _ => Recovery::Last,
        }
    }
}

/// How the logs of two folders relate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// Record for record.
    Same { records: u64 },
    /// The one on this side ends at `end`, and is the other's beginning; the other has so many records more.
    Shorter { side: u8, end: Offset, by: u64 },
    /// They match as far as they were compared, and end at these offsets.
    SameSoFar { records: u64, ends: [Offset; 2] },
    /// Both have this offset, and different records there. The side that would be cut, and at which offset.
    Diverged { at: Offset, epochs: [Option<LeaderEpoch>; 2], cut: Option<(u8, Offset)> },
    /// The one on this side lacks records that the other has, and has none that the other lacks.
    Thinned { side: u8, lack: Lack },
    /// Each lacks records that the other has, all for reasons that compaction has: the first side's, the second's.
    CleanedApart { lacks: [Lack; 2] },
    /// They have different topic ids.
    OtherTopic,
    /// Each has records that the other lacks: how many, and the first of them.
    Each { only: [u64; 2], first: [Offset; 2] },
}

impl Relation {
    /// Where they begin to differ.
    #[must_use]
    pub fn offset(&self) -> Option<Offset> {
        match self {
            Relation::Same { .. } | Relation::Thinned { .. } | Relation::CleanedApart { .. } | Relation::OtherTopic => {
                None
            }
            Relation::Shorter { end, .. } => Some(*end),
            Relation::SameSoFar { ends: [a, b], .. } => (a != b).then_some(*a.min(b)),
            Relation::Diverged { at, .. } => Some(*at),
            Relation::Each { first: [a, b], .. } => Some(*a.min(b)),
        }
    }
}

/// What became of records that one folder lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Lack {
    pub records: u64,
    /// A later record has the same key.
    pub superseded: u64,
    /// Of aborted transactions.
    pub aborted: u64,
    /// Tombstones, the last of their key.
    pub tombstones: u64,
    /// Of transactions.
    pub markers: u64,
    /// With a key, and the other log went on and has lost records there too.
    pub beyond: u64,
    pub unexplained: u64,
    pub first_unexplained: Option<Offset>,
}

impl Wrong {
    /// The kind in two or three words; findings of one kind are counted together.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Wrong::Empty => "empty file",
            Wrong::CutInHeader { .. } => "cut in a header",
            Wrong::CutInBatch { .. } => "cut in a batch",
            Wrong::Length { .. } => "impossible length",
            Wrong::Zeros { .. } => "zeros",
            Wrong::Garbage { .. } => "no batch",
            Wrong::UnknownMagic { .. } => "unknown magic",
            Wrong::OldMagic { .. } => "old format",
            Wrong::Crc { .. } => "wrong CRC",
            Wrong::UnknownCodec { .. } => "unknown compression",
            Wrong::Compressed(_) => "broken compression",
            Wrong::RecordCount { .. } => "wrong record count",
            Wrong::Records(_) => "broken record",
            Wrong::OffsetBack { .. } => "offset goes back",
            Wrong::BelowName { .. } => "below the file's name",
            Wrong::Gap { .. } => "gap",
            Wrong::TooLong { .. } => "not read",
            Wrong::IndexSize { .. } => "index cut off",
            Wrong::IndexOrder { .. } | Wrong::TimeIndexOrder { .. } => "index out of order",
            Wrong::IndexPoints { .. } | Wrong::TimeIndexPoints { .. } => "index points wrong",
            Wrong::IndexBeyond { .. } => "index beyond the log",
            Wrong::IndexLeftOver { .. } => "old index entries",
            Wrong::Unread(_) => "unreadable file",
            Wrong::EpochDiffers { .. } => "wrong leader epoch",
            Wrong::OpenTransaction { .. } => "open transaction",
            Wrong::AbortNotListed { .. } | Wrong::ListedNotAborted { .. } => "wrong transaction index",
            Wrong::SnapshotDiffers { .. } => "wrong snapshot",
            Wrong::EmptyBetween => "empty segment",
            Wrong::NoLog => "index without a log",
            Wrong::LogEndsBefore { .. } => "log too short",
            Wrong::ComparedWithin { .. } => "compared in part",
            Wrong::Related(relation) => match relation {
                Relation::Same { .. } => "the same",
                Relation::SameSoFar { ends: [a, b], .. } if a == b => "the same so far",
                Relation::Shorter { .. } | Relation::SameSoFar { .. } => "one is longer",
                Relation::Diverged { .. } => "diverged",
                Relation::Thinned { .. } => "records gone",
                Relation::CleanedApart { .. } => "records gone",
                Relation::OtherTopic => "another topic",
                Relation::Each { .. } => "different records",
            },
            Wrong::Unindexable { .. } => "index can't be built",
            Wrong::ReadableBehind { .. } => "readable after it",
            Wrong::BadFile { .. } => "unreadable file",
            Wrong::NoSegments { .. } => "no log",
            Wrong::NoTopicId => "no topic id",
            Wrong::NoEpochs => "no leader epochs",
            Wrong::NoOffsetInName => "no offset in the name",
            Wrong::NoMetadataSnapshot { .. } => "no snapshot",
            Wrong::SnapshotLacks(_) => "incomplete snapshot",
            Wrong::FutureTime { .. } => "time in the future",
            Wrong::IndexLeadsNowhere { .. } => "index leads nowhere",
            Wrong::AtStake { .. } => "at stake",
            Wrong::NoPartition => "not a partition",
            Wrong::NoMeta { .. } => "no meta.properties",
            Wrong::FoldersGone { .. } => "missing folders",
            Wrong::FoldersLost { .. } => "lost folders",
        }
    }

    /// False for what a healthy file may have.
    #[must_use]
    pub fn is_wrong(&self) -> bool {
        match self {
            Wrong::Gap { why, .. } => *why == Why::NeverCompacted,
            Wrong::NoMeta { is_kraft } => *is_kraft,
            Wrong::NoSegments { had_records } => *had_records,
            Wrong::Empty
            | Wrong::OldMagic { .. }
            | Wrong::ReadableBehind { .. }
            | Wrong::NoEpochs
            | Wrong::FutureTime { .. }
            | Wrong::AtStake { .. }
            | Wrong::FoldersGone { .. }
            | Wrong::TooLong { .. }
            | Wrong::IndexLeftOver { .. }
            | Wrong::EmptyBetween
            | Wrong::ComparedWithin { .. }
            | Wrong::OpenTransaction { .. } => false,
            Wrong::Related(relation) => match relation {
                Relation::Same { .. }
                | Relation::SameSoFar { .. }
                | Relation::Shorter { .. }
                | Relation::CleanedApart { .. } => false,
                Relation::Thinned { lack, .. } => lack.unexplained > 0,
                Relation::Diverged { .. } | Relation::Each { .. } | Relation::OtherTopic => true,
            },
            _ => true,
        }
    }

    pub(crate) fn is_unchecked(&self) -> bool {
        matches!(self, Wrong::TooLong { .. } | Wrong::OldMagic { .. } | Wrong::ComparedWithin { limit: Some(_), .. })
    }

    /// Whether a broker that goes through the segment cuts the log there (Kafka: `LogSegment.recover`).
    #[must_use]
    pub fn is_cut(&self) -> bool {
        match self {
            Wrong::CutInHeader { .. }
            | Wrong::CutInBatch { .. }
            | Wrong::Length { .. }
            | Wrong::Zeros { .. }
            | Wrong::Garbage { .. }
            | Wrong::Crc { .. } => true,
            // It is taken for the old format, whose CRC stands elsewhere.
            Wrong::UnknownMagic { found } => *found < 0,
            _ => false,
        }
    }

    /// Whether the log cleaner fails here. It parses lengths and records, but doesn't check CRCs.
    pub(crate) fn stops_cleaner(&self) -> bool {
        match self {
            Wrong::Records(_) | Wrong::RecordCount { .. } | Wrong::Compressed(_) | Wrong::UnknownCodec { .. } => true,
            Wrong::Crc { .. } => false,
            _ => self.is_cut(),
        }
    }

    /// How bad it is in a segment that a broker treats so.
    #[must_use]
    pub fn harm(&self, recovery: Recovery) -> Harm {
        match self {
            _ if !self.is_wrong() => Harm::Nothing,
            Wrong::SnapshotLacks(SnapshotPart::Footer) if recovery == (Recovery::Snapshot { is_latest: true }) => {
                Harm::Loses
            }
            _ if matches!(recovery, Recovery::Snapshot { is_latest: true } | Recovery::Bootstrap) => Harm::Stops,
            _ if matches!(recovery, Recovery::Snapshot { is_latest: false }) => Harm::Misleads,
            Wrong::BadFile { then: Reaction::Stops | Reaction::LeavesFolder | Reaction::ServesNothing, .. }
            | Wrong::NoOffsetInName
            | Wrong::NoMetadataSnapshot { .. }
            | Wrong::NoPartition
            | Wrong::NoMeta { .. }
            | Wrong::BelowName { .. } => Harm::Stops,
            Wrong::Unindexable { .. } if recovery == Recovery::NoIndex => Harm::Stops,
            Wrong::BadFile { .. }
            | Wrong::Unread(_)
            | Wrong::IndexSize { .. }
            | Wrong::IndexOrder { .. }
            | Wrong::IndexPoints { .. }
            | Wrong::TimeIndexOrder { .. }
            | Wrong::TimeIndexPoints { .. }
            | Wrong::EpochDiffers { .. }
            | Wrong::AbortNotListed { .. }
            | Wrong::ListedNotAborted { .. }
            | Wrong::SnapshotDiffers { .. }
            | Wrong::NoLog => Harm::Misleads,
            _ => Harm::Loses,
        }
    }
}
