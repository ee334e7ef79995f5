//! A log on disk: segments of batches with their sparse indexes, what recovery makes of a broken one, the whole folder
//! of a partition, what a consumer reads of it, and what the cleaner leaves of it.

pub mod cleaner;
mod consume;
#[cfg(feature = "codecs")]
mod folder;
mod indexes;
mod logged_batch;
#[cfg(feature = "codecs")]
mod producers;
mod recovery;
mod scan;
mod segment;

pub use crate::index::offset_index::{OFFSET_ENTRY_BYTES, OffsetEntry, OffsetIndex};
pub use crate::index::offset_index::{absolute, raw_entry};
pub use crate::index::time_index::{TIME_ENTRY_BYTES, TimeEntry, TimeIndex};
pub use consume::{
    ConsumeProblem, ConsumedRecord, Consumer, FetchRange, IsolationLevel, SegmentFiles, collect_aborted, consume,
};
#[cfg(feature = "codecs")]
pub use folder::{FolderFault, FolderFile, FolderSettings, partition_folder};
pub use indexes::SegmentIndexes;
pub use logged_batch::logged_batch;
#[cfg(feature = "codecs")]
pub use producers::{logged_bytes, restored};
pub use recovery::{CutReason, Recovered};
pub use scan::{BatchSummary, Scan};
pub use segment::{AppendRefused, Segment, SegmentConfig};
