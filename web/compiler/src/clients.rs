//! The page with complete client programs, from `web/content/clients/`.

use serde::{Deserialize, Serialize};

pub const FILE: &str = "clients.bin";

/// The whole page in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tutorial {
    pub language: String,
    pub steps: Vec<TutorialStep>,
    /// The consumer whose work fails, and how to try it. These follow `steps`.
    pub billing: Vec<TutorialStep>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TutorialStep {
    pub title: String,
    /// Code is between backticks.
    pub text: String,
    pub file: Option<SourceFile>,
    #[serde(default)]
    pub commands: Vec<String>,
    pub output: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceFile {
    pub name: String,
    pub source: String,
}
