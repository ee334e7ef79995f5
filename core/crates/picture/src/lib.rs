//! Plain data for drawing a simulated Kafka cluster: the stage, the cluster view, close-ups and their annotations.
//!
//! This is an internal crate. Depend on `kafka-lab`, which re-exports its supported API.

pub mod close_up;
pub mod cluster;
pub mod consumer_chart;
pub mod external;
pub mod fold;
pub mod frame;
pub mod ideas;
pub mod record_card;

use kafka_lab_analysis::{byte_flow, cast, cleanup, goal, lag, mentions, narration, queries, summary, waits, words};
use kafka_lab_model::{bytes, format, ids, pairs, records, rules, seam};
use kafka_lab_sim::{command, event, groups, state, timeline, transactions, world};
