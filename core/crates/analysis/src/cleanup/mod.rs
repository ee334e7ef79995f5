//! Why a record is still in a log, or what removed it. The answers come from the cleaner's and retention's own rules.

mod hold;
mod removals;
mod words;

pub use hold::Hold;
pub use hold::ReplicaCleanup;
pub use removals::Removals;
pub use words::{Answer, about_record, about_segment};
