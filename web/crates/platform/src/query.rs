//! Query parameters that one part of the app writes and another reads.

use crate::route::Query;

pub const BRIEF: &str = "brief";
pub const DESIGN: &str = "design";
pub const SURPRISE: &str = "surprise";
/// The canvas's own names in a query.
pub const IN_LINKS: [&str; 3] = [BRIEF, DESIGN, SURPRISE];
/// The canvas's brief for the reader's own system.
pub const OWN_BRIEF: &str = "own";
/// The query parameter for a script from the sandbox, in which blank lines separate the setup and the steps.
pub const RECORDING: &str = "recording";
/// Marks the address of a question that was opened from this page.
pub const FROM: &str = "from";
/// Opens a scene at the first step that the learner still has to do.
pub const RESUME: &str = "resume";
/// Opens the review at the questions to try again.
pub const MISSED: &str = "missed";
/// Opens the client programs at the consumer whose work fails.
pub const BILLING: &str = "billing";
/// Opens a brief at its configuration files.
pub const FILES: &str = "files";

/// A query with one option that is switched on.
pub fn flag(name: &str) -> Query {
    Query(vec![(name.to_owned(), "1".to_owned())])
}

/// The `beat` that shows a scene's opening experiment.
pub const OPENER: &str = "opener";

/// The rest of the page's own query, such as the checker's settings.
pub const PARAMS: &str = "params";

/// A query as the value of one option.
pub fn nested(query: &Query) -> String {
    query.to_string().trim_start_matches('?').to_owned()
}

/// Replaces or removes one option.
pub fn with(query: &Query, name: &str, value: Option<&str>) -> Query {
    let others = query.0.iter().filter(|(key, _)| key != name).cloned();
    Query(others.chain(value.map(|value| (name.to_owned(), value.to_owned()))).collect())
}
