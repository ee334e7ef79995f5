//! Producers, and the coordinator of their transactions.

mod accumulator;
mod partitioner;
mod produce;
pub(super) mod producers;
mod transacting;
mod transactions;
