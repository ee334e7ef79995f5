//! The lab's core: a log, its bytes and its replication, as Apache Kafka does them.
//!
//! Nothing in here knows that a browser, a wall clock, a thread or a colour exists:
//! time, randomness and the order of the network are arguments.

pub mod assignors;
#[cfg(feature = "design")]
pub mod audit;
pub mod bytes;
pub mod checker;
#[cfg(feature = "codecs")]
pub mod cleanup;
#[cfg(feature = "cli")]
pub mod cli;
pub mod command;
pub mod deployment;
#[cfg(feature = "design")]
pub mod design;
pub mod event;
pub mod explain;
pub mod files;
pub mod fingerprint;
pub mod frame;
pub mod goal;
pub mod groups;
pub mod ids;
pub mod inspect;
mod java;
#[cfg(feature = "link")]
pub mod link;
pub mod log;
pub mod metrics;
mod pairs;
pub mod pipeline;
pub mod random;
pub mod records;
pub mod rules;
pub mod sample;
pub mod settings;
pub mod soak;
pub mod state;
pub mod text;
pub mod timeline;
pub mod transactions;
pub mod words;
pub mod world;
pub mod worst_case;
