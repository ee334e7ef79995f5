//! The controls of a record's card. Its sentences are the core's.

pub(super) const OFFSET: &str = "Record at offset";
pub(super) const OLDER: &str = "Older record";
pub(super) const NEWER: &str = "Newer record";
