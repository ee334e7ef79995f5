//! The properties that every world and every run must satisfy.

pub(super) mod check;
pub(super) mod watch;
mod watch_groups;
