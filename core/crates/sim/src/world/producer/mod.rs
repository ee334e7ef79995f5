//! Producers, and the coordinator of their transactions.

mod accumulator;
mod api;
mod partitioner;
mod produce;
pub(super) mod producers;
mod transacting;
mod transactions;
