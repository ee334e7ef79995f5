//! Sending messages, waiting for responses, and finding the leader.

mod connections;
mod delivery;
mod requests;
mod sending;
pub(super) mod who_leads;
