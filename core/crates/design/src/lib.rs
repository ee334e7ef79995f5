//! Sizing and stress tests of Apache Kafka cluster designs.
//!
//! This is an internal crate. Depend on `kafka-lab`, which re-exports its supported API.

pub mod brief;
pub mod course;
pub mod design;
pub mod topology;

use kafka_lab_analysis::{goal, summary, words};
use kafka_lab_checker::{checker, worst_case};
use kafka_lab_model::{assignors, bytes, ids, random, rules, settings, text};
use kafka_lab_sim::{application, command, deployment, event, features, groups, pipeline, timeline, world};
