//! A link to a running cluster: `?live=` has its packed script, and `ms=` the time to show.

pub use super::compat::{read_live as read, unpack};

pub const SCRIPT: &str = "live";
pub const TIME: &str = "ms";
