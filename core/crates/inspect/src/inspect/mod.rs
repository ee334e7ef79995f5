//! Reads a partition's files that no world wrote, piece by piece: what is in them, what is wrong with them and where,
//! and any place of the log to look at. A log file by itself is a partition too.
//!
//! Nothing here opens a file. A [`Desk`] says which bytes it wants next and is fed them, so a file is never held whole:
//! the page's worker reads it out of a dropped file, the program out of the file system, a test out of memory.

#[cfg(feature = "codecs")]
mod alone;
mod answer;
#[cfg(feature = "codecs")]
mod batch;
#[cfg(feature = "codecs")]
mod content;
#[cfg(feature = "codecs")]
mod desk;
mod field_row;
#[cfg(feature = "codecs")]
mod finding;
mod folder;
#[cfg(feature = "codecs")]
mod framer;
mod harm;
#[cfg(feature = "codecs")]
mod index;
#[cfg(feature = "codecs")]
mod inspector;
#[cfg(feature = "codecs")]
mod latest;
#[cfg(feature = "codecs")]
mod look;
#[cfg(feature = "codecs")]
mod piece;
#[cfg(feature = "codecs")]
mod rebuild;
mod records;
mod report;
#[cfg(feature = "codecs")]
mod resync;
#[cfg(feature = "codecs")]
mod salvage;
#[cfg(feature = "codecs")]
mod snapshot_ends;
mod survey;
mod time;
#[cfg(feature = "codecs")]
mod window;

#[cfg(all(test, feature = "codecs"))]
mod tests;

/// What the first folder is called where there are two, and the second.
#[must_use]
pub fn side_name(side: u8) -> &'static str {
    if side == 0 { "A" } else { "B" }
}

pub use answer::{
    Answer, Ask, BatchBytes, BatchRow, Part, Place, Progress, Reply, Request, Sought, Told, Totals, Window,
};
#[cfg(feature = "codecs")]
pub use desk::{Desk, Want};
pub use field_row::FieldRow;
#[cfg(feature = "codecs")]
pub use finding::{Finding, Lack, Reaction, Recovery, Relation, Says, SnapshotPart, Why, Wrong};
#[cfg(feature = "codecs")]
#[doc(hidden)]
pub use folder::name::{Kind, kind_of, offset_in};
pub use folder::partition_name::partition_in;
pub use folder::{
    BROKER_FILES, CHECKPOINTS, CleanerStop, Compaction, EpochRow, FileGiven, FolderGiven, Heavy, LatestRow, Outcome,
    Overview, ProducerRow, SegmentRow, Sequence, SideView, TransactionRow, data_folder, is_partition, is_segment,
    partitions, shortened,
};
pub use harm::Harm;
#[cfg(feature = "codecs")]
pub use inspector::Inspector;
#[cfg(feature = "codecs")]
pub use piece::{Fed, Piece};
pub use records::{Filter, RecordList, RecordRow};
pub use report::Report;
#[cfg(feature = "codecs")]
pub use salvage::{Salvage, SalvagedRecord};
#[cfg(feature = "codecs")]
pub use survey::Survey;
pub use survey::{DataFolder, Owner, PartitionTold};
pub use time::{iso_time, read_time, time_words};
#[cfg(feature = "codecs")]
pub use window::COLUMNS;
