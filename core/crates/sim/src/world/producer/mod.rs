//! Producers, and the coordinator of their transactions.

mod api;
mod partitioner;
mod producer_id;
pub(super) mod producers;
mod send;
mod sender;
mod transaction_manager;
