//! A broker's whole data folder: its own files first, then every partition, one at a time, so that thousands of them
//! take no more memory than the largest.

mod told;

#[cfg(feature = "codecs")]
mod brokers_files;
#[cfg(feature = "codecs")]
mod reading;
mod text;

#[cfg(feature = "codecs")]
pub use reading::Survey;
pub use told::{DataFolder, Owner, PartitionTold};
