//! A deterministic simulation of an Apache Kafka cluster: scripts, state, events and runs.
//!
//! This is an internal crate. Depend on `kafka-lab`, which re-exports its supported API.

pub mod application;
mod batch;
pub mod client;
pub mod command;
pub mod consumer_timeline;
pub mod deployment;
pub mod event;
pub mod examples;
pub mod features;
pub mod fingerprint;
pub mod gateway;
pub mod groups;
pub mod host;
pub mod pipeline;
pub mod sample;
pub mod soak;
pub mod state;
pub mod timeline;
pub mod transactions;
pub mod world;

use kafka_lab_model::{assignors, bytes, format, ids, java, log, pairs, random, records, rules, seam, settings, text};
