//! Inspection and offline compaction of an Apache Kafka broker's files.
//!
//! This is an internal crate. Depend on `kafka-lab`, which re-exports its supported API.

#[cfg(feature = "codecs")]
pub mod cleanup;
pub mod inspect;

#[cfg(feature = "codecs")]
pub use inspect::words::finding_words;
use kafka_lab_model::{bytes, ids};
#[cfg(feature = "codecs")]
use kafka_lab_model::{files, log, records, rules, settings, text};
use kafka_lab_picture::frame;

#[cfg(feature = "codecs")]
use kafka_lab_sim::fingerprint;
