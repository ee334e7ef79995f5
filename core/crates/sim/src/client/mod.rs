//! The API for external clients, whose state the simulator doesn't have. See `docs/dev/client-api.md`.
//!
//! Requests and responses have the fields of Kafka's, without a wire format. `kafka-lab` doesn't re-export this module.

pub mod admin;
mod batch;
mod connection;
mod error;
mod node_ids;
mod pattern;
mod request;
mod response;

pub use batch::Batch;
pub use connection::*;
pub use error::{ApiError, ApiResult, ErrorCode};
pub use node_ids::{MAX_BROKERS, NodeId, NodeIds};
pub(crate) use pattern::whole_name_pattern;
pub use request::*;
pub use response::*;
