//! What common errors usually mean, whether or not an incident shows them.

use serde::{Deserialize, Serialize};

use crate::compile::prose;
use crate::model::Inline;
use crate::search::text::{is_quoted, letters};

/// Holds a `Vec<CommonError>`.
pub const ERRORS_FILE: &str = "errors.bin";

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CommonError<Text = Vec<Inline>> {
    pub title: String,
    pub severity: Severity,
    /// Names and fragments of messages, as they appear in logs.
    pub quotes: Vec<String>,
    pub meaning: Text,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Severity {
    NeedsAction,
    IfItLasts,
    Routine,
}

/// `errors.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ErrorsFile {
    error: Vec<CommonError<String>>,
}

impl ErrorsFile {
    /// Puts the most severe errors first.
    ///
    /// # Errors
    /// The first mistake in the file.
    pub fn compile(mut self) -> Result<Vec<CommonError>, String> {
        self.error.sort_by_key(|error| error.severity as u8);
        let compile = |CommonError::<String> { title, severity, quotes, meaning }| {
            Ok(CommonError { title, severity, quotes, meaning: prose::line(&meaning)? })
        };
        self.error.into_iter().map(compile).collect()
    }
}

/// The errors that a pasted text contains.
#[must_use]
pub fn errors_in<'a>(errors: &'a [CommonError], text: &str) -> Vec<&'a CommonError> {
    let text = letters(text);
    errors.iter().filter(|error| error.quotes.iter().any(|quote| is_quoted(quote, &text))).collect()
}
