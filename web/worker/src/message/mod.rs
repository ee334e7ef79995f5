//! What the page and its worker say to each other. Each file is also included by the one crate of the app that needs
//! it, so that the others don't depend on its types.

mod audit;
mod envelope;
mod job;
mod neighbours;

pub use audit::{AuditReply, AuditRequest, AuditResult, AuditedTopic};
pub use envelope::Trade;
pub(crate) use envelope::{Asked, Said};
pub use job::{Job, JobTold, Made};
pub use neighbours::{NeighbourReply, NeighbourRequest};
