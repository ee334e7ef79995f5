//! Consumers: offset lookups, committed offsets, and tables built from a log.

pub mod fold;
pub mod latest_offset;
pub mod list_offsets;
pub mod offset_expiry;
pub mod partition_for_group;
pub mod read_replica;
