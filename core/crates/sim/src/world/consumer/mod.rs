//! Consumers, and the coordinator of their groups and offsets.

mod api;
mod commits;
mod coordinator;
mod fetcher;
mod members;
pub(super) mod offsets;
mod poll;
mod positions;
pub(super) mod readers;
mod responses;
