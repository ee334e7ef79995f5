//! What can be read from a run of a simulated Kafka cluster: waits, the summary, explanations, goals and metrics,
//! with their English.
//!
//! This is an internal crate. Depend on `kafka-lab`, which re-exports its supported API.

pub mod batch_bytes;
pub mod byte_flow;
pub mod cast;
pub mod cleanup;
pub mod explain;
pub mod goal;
pub mod lag;
pub mod mentions;
pub mod metrics;
pub mod narration;
pub mod queries;
pub mod refusal;
pub mod remedy;
pub mod summary;
pub mod waits;
pub mod words;

use kafka_lab_model::{bytes, format, ids, pairs, rules, seam};
use kafka_lab_sim::{command, event, groups, pipeline, state, timeline, transactions, world};
