//! A broker's whole data folder: its own files first, then every partition, one at a time, so that thousands of them
//! take no more memory than the largest.

mod told;

mod text;

pub use told::{DataFolder, Owner, PartitionTold};
