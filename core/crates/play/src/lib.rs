//! Ways to play with a simulated Kafka cluster: actions, experiments, live runs, toys, drills and links.
//!
//! This is an internal crate. Depend on `kafka-lab`, which re-exports its supported API.

pub mod actions;
pub mod drill;
pub mod experiment;
#[cfg(feature = "link")]
pub mod link;
pub mod live;
pub mod outcome;
#[cfg(feature = "served")]
pub mod served;
pub mod toy;

use kafka_lab_analysis::{cast, cleanup, explain, metrics, narration, queries, refusal, summary, waits, words};
use kafka_lab_model::{bytes, ids, records, rules, seam};
use kafka_lab_picture::{close_up, cluster, external, fold, frame};
use kafka_lab_sim::{command, event, groups, state, timeline, world};
