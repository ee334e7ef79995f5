//! The decisions of Kafka, one a file: small pure functions over small values.
//!
//! The world calls them, the checker calls them, and the page prints them with the line that just ran
//! marked. A rule returns a decision enum; the line that makes the variant is the line that decided.
//!
//! The files are grouped by subject, but their public paths are flat: `rules::isr`.

mod consumer;
mod controller;
mod log;
mod producer;
mod quorum;
mod replication;
mod share;
#[cfg(test)]
mod testing;

pub use consumer::*;
pub use controller::*;
pub use log::*;
pub use producer::*;
pub use quorum::*;
pub use replication::*;
pub use share::*;
