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

use kafka_lab_analysis::{
    cast, cleanup, explain, goal, lag, metrics, narration, queries, refusal, summary, waits, words,
};
#[cfg(feature = "link")]
use kafka_lab_model::records;
use kafka_lab_model::{bytes, ids, rules, seam};
#[cfg(feature = "served")]
use kafka_lab_picture::external;
use kafka_lab_picture::{close_up, cluster, fold, frame, ideas};
use kafka_lab_sim::{command, event, groups, state, timeline, world};
