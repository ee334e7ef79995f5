//! Share groups.

pub mod share_assignment;
pub mod share_partition;
