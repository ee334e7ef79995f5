//! Consumers, and the coordinator of their groups and offsets.

mod api;
mod commits;
mod fetcher;
mod members;
mod poll;
mod positions;
mod readers;
mod responses;
mod stand_ins;
mod timeline;
