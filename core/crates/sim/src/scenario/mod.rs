//! Scripts in the types that can grow, which `kafka-lab` doesn't re-export. The released entry points are adapters in
//! `compat.rs`.

mod compat;
mod examples;

pub use crate::command::features::statement::FeatureStatement;
pub use crate::command::parse::has_line;
pub use crate::command::statement::{Line, ParsedScenario, Scenario, Statement};
pub use crate::command::topic::partition::NewPartition;
pub use crate::command::version::VERSION_WITHOUT_DEFAULT_TOPIC;
pub use crate::command::words::HELP;
pub use crate::timeline::run::Executed;
pub use examples::example;
