//! A learner's versions of Kafka's rules, written in Rhai, and the attacks that judge them.

pub mod attack;
mod code;
mod descriptions;
pub mod equivalence;
mod formats;
mod interpreter;
#[cfg(test)]
mod mutants;
pub mod round;
#[cfg(test)]
mod solutions;
mod starts;
mod tokens;

pub use code::{Code, SOURCE_BYTES_MAX, satisfies, script_with_code};
pub use descriptions::{Description, describe, rule_owner};
pub use formats::{LINK_PARAMETER, code_in_script, join, split};
pub use kafka_lab_model::seam::{self, CodeError, ErrorKind, Part, Question, Rules, SharedRules, Value};
pub use starts::naive_version;
