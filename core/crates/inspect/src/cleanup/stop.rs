//! Why a cleaning was not done.

use std::fmt::Display;

/// What is told, and whose fault it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// Something was asked for that can't be done; else something is wrong with a file.
    pub is_usage: bool,
    pub why: String,
}

pub(super) type Outcome<T> = Result<T, Stop>;

impl Stop {
    /// Something was asked for that can't be done.
    #[must_use]
    pub fn usage(why: impl Into<String>) -> Stop {
        Stop { is_usage: true, why: why.into() }
    }

    /// Something is wrong with a file.
    #[must_use]
    pub fn file(path: impl Display, problem: impl Display) -> Stop {
        Stop { is_usage: false, why: format!("{path}: {problem}") }
    }
}
