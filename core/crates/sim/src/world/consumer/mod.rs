//! Consumers, and the coordinator of their groups and offsets.

mod coordinator;
mod members;
pub(super) mod offsets;
mod poll;
pub(super) mod readers;
