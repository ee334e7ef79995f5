//! The group and transaction coordinators. Like the rest of a broker, they know a client only by its requests.

mod group;
mod offset_commit;
pub(super) mod offsets;
mod transaction;
mod transaction_expiry;
