//! Producers: partitioning, batching, retries, idempotence and transactions.

pub mod end_txn_marker;
pub mod fences;
pub mod in_flight;
pub mod last_stable_offset;
pub mod librdkafka_partition;
pub mod linger;
pub mod partition_for_key;
pub mod produce_retry;
pub mod producer_append;
pub mod producer_entry;
pub mod producer_expiry;
pub mod producer_sequences;
pub mod producer_snapshot;
pub mod producer_state;
pub mod reconnect;
pub mod sticky_partition;
pub mod transaction_checks;
pub mod verification;
