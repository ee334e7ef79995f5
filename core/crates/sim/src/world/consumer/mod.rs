//! Consumers, and the coordinator of their groups and offsets.

mod api;
mod commits;
mod fetcher;
mod members;
mod poll;
mod positions;
pub(super) mod readers;
mod responses;
mod stand_ins;
