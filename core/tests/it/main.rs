//! The core's integration tests. They are one program, so the core is linked only once. Their scripts and expected
//! output are in the folders next to this one.

mod aging;
mod attack_command;
mod audit;
mod audit_fixes;
mod audit_invariance;
mod audit_report;
mod batches;
mod client;
mod cluster_frames;
mod compaction;
mod compressed;
mod compression;
mod design;
mod differences;
mod durability;
mod fault_rules;
mod features;
mod folders;
mod group_records;
mod groups;
mod idempotence;
mod kernel;
mod manual;
mod messages;
mod metrics;
mod page_cache;
mod partitions;
mod pipeline;
mod program;
mod properties;
mod quorum;
mod replication;
mod run_command;
mod server;
mod sessions;
mod shell;
mod soak;
mod support;
mod transactions;
mod unversioned;
mod vectors;
mod why_not;

use proptest::test_runner::{Config, RngSeed};

/// Makes a property test try the same cases on every run, unless `PROPTEST_RNG_SEED` is set.
fn seeded() -> Config {
    Config { rng_seed: RngSeed::Fixed(0), failure_persistence: None, ..Config::default() }
}

/// `./lab test full` sets `LAB_FULL`, which makes the slowest tests try all of their cases.
fn sample_size<T>(usual: T, full: T) -> T {
    if std::env::var_os("LAB_FULL").is_some() { full } else { usual }
}

/// A plain `./lab test` sets `LAB_QUICK`, which makes the slowest tests try only a few cases.
fn quick_or<T>(quick: T, otherwise: T) -> T {
    if sample_size(std::env::var_os("LAB_QUICK").is_some(), false) { quick } else { otherwise }
}
