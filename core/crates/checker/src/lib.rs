//! A model checker for Apache Kafka's replication protocol.
//!
//! This is an internal crate. Depend on `kafka-lab`, which re-exports its supported API.

pub mod checker;
pub mod worst_case;

use kafka_lab_model::{format, ids, rules};
use kafka_lab_sim::{command, event, world};
