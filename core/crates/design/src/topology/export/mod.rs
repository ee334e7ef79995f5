//! What a learner takes away: each box's configuration, the trade-offs, and the decision record.

mod configuration;
mod features;
mod record;
mod trade_offs;

pub use record::DecisionRecord;
