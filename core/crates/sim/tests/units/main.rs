//! This crate's unit tests. As an integration test, they don't make Cargo compile the crate a second time.

mod classic_group;
mod completion;
mod defaults;
mod due_queue;
mod group_offsets;
mod hashing;
mod lane;
mod pair;
mod printing;
mod reference;
mod rollout;
mod timelines;
mod transaction_checks;
mod transaction_coordinator;
mod transactional_producer;
mod work;

use kafka_lab_model::{assignors, ids, settings};
use kafka_lab_sim::{
    application, command, consumer_timeline, deployment, event, features, fingerprint, groups, sample, soak, state,
    timeline, transactions, world,
};
