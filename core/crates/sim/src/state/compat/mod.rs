//! State that exists only for programs written against a release. See `world/compat`.

// A trait implementation can't be deprecated, so Clippy checks the workspace without these.
#[cfg(not(clippy))]
mod deref;
mod image;
mod queue;

pub use queue::{Queue, Sent, UnsentRecords};
