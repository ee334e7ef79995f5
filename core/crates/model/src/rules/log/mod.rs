//! A single log: appends, reads, segments, retention and compaction.

pub mod append;
pub mod append_check;
pub mod batch_retention;
pub mod cleanable_offsets;
pub mod cleaned_transactions;
pub mod dirtiest_log;
pub mod fetch_size;
pub mod log_start;
pub mod read;
pub mod record_retention;
pub mod regular_check;
pub mod retention;
pub mod roll;
pub mod segment_groups;
pub mod storage;
pub mod tiering;
pub mod truncate;
