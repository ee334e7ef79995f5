//! What a broker does as leader and follower, for its logs, and to keep its session.

mod apis;
pub(super) mod cleaning;
mod commit;
mod disk;
mod epoch_end;
mod fetch;
pub(super) mod follower;
mod leader;
pub(super) mod list_offsets;
pub(super) mod read;
mod retention;
mod roles;
mod session;
pub(super) mod transaction_leader;
