//! A partition's folder: its segments read as one log, held against the files that lie beside them.

mod answer;
mod given;
pub(super) mod partition_name;

pub use answer::{
    CleanerStop, Compaction, EpochRow, FileGiven, FolderGiven, Heavy, LatestRow, Outcome, Overview, ProducerRow,
    SegmentRow, Sequence, SideView, TransactionRow,
};
pub use given::{BROKER_FILES, CHECKPOINTS, data_folder, is_partition, is_segment, partitions, shortened};
