//! Read-only views of a simulated Kafka cluster: frames, English text, explanations, goals, metrics and links.
//!
//! This is an internal crate. Depend on `kafka-lab`, which re-exports its supported API.

pub mod actions;
pub mod batch_bytes;
pub mod cast;
pub mod cleanup;
pub mod close_up;
pub mod cluster;
pub mod drill;
pub mod experiment;
pub mod explain;
pub mod external;
pub mod fold;
pub mod frame;
pub mod goal;
pub mod ideas;
#[cfg(feature = "link")]
pub mod link;
pub mod live;
pub mod mentions;
pub mod metrics;
mod narration;
pub mod outcome;
mod queries;
pub mod record_card;
pub mod refusal;
pub mod remedy;
#[cfg(feature = "served")]
pub mod served;
pub mod summary;
pub mod toy;
pub mod waits;
pub mod words;

use kafka_lab_model::{bytes, format, ids, pairs, records, rules, seam};
use kafka_lab_sim::{command, event, groups, pipeline, state, timeline, transactions, world};
