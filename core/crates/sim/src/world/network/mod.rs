//! Sending messages, waiting for responses, and finding the leader.

mod connections;
mod delivery;
mod request_context;
mod requests;
mod sending;
pub(super) mod who_leads;
