//! Reads a partition's folder.
//!
//! The order of reading is fixed: small files first (indexes, snapshots, checkpoints), then the logs in order of base
//! offset, once, batch by batch. Whatever is said of the folder is collected on the way in [`history::History`].

pub(super) mod aborted;
mod beside;
pub(super) mod broker;
mod checks;
mod compare;
mod gaps;
mod history;
mod keys;
mod known;
mod metadata;
pub(super) mod name;
pub(super) mod reaction;
pub(super) mod reading;
mod snapshots;
mod upkeep;
mod verdicts;
mod view;

pub(super) use compare::{Comparison, compare};
pub(super) use reading::{Folder, Found, Manner};
