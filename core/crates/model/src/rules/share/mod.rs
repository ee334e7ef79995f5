//! Share groups.

#[doc(hidden)]
pub mod share_assignment;
#[doc(hidden)]
pub mod share_partition;
