//! The requests of admin clients and of Kafka's tools.

pub(super) mod cluster;
pub(super) mod configs;
pub(super) mod groups;
pub(super) mod partitions;
pub(super) mod security;
pub(super) mod share_groups;
pub(super) mod topics;
pub(super) mod transactions;
