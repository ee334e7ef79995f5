//! What a learner takes away: each box's configuration, a project that runs, and the decision record.

mod configuration;
mod features;
mod java;
mod markdown;
mod project;
mod record;
mod streams;
mod trade_offs;

pub use project::Project;
pub use record::DecisionRecord;
