//! Sending messages, waiting for responses, and finding the leader.

pub(super) mod connections;
mod delivery;
mod listeners;
pub(super) mod request_fields;
mod requests;
mod sending;
pub(super) mod who_leads;
