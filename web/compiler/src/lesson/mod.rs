//! A teacher's lesson: a scene's files in one text, which travels as a file or in a link.
//! `docs/lesson-format.md` describes it.
//!
//! Unlike the course's scenes, lessons are untrusted input, so their size and the work that they cause are limited.
//!
//! Where a built-in scene has a short name such as `04`, a lesson has its whole text, encoded. Routes, embeds and
//! progress treat both as a scene's name, so they need no special case.

mod document;
mod edit;
pub(crate) mod limits;
mod markdown;
mod problem;
#[cfg(test)]
mod tests;
mod toml_text;

pub use document::Document;
pub use edit::{Challenge, GoalLine, Step};
pub use limits::{BYTES_MAX, Runs};
pub use markdown::Prose;
pub use problem::Problem;

use crate::Scene;

/// The example in the guide and in the editor.
pub const EXAMPLE: &str = include_str!("../../../content/example.lesson.txt");

const SETTINGS: &str = "scene.toml";
const SCRIPT: &str = "script.lab";
const PROSE: &str = "prose.md";
const PRACTICE: &str = "practice.toml";
const PRACTICE_PROSE: &str = "practice.md";

/// Ids appear in addresses and in saved attempts.
pub(crate) fn is_id(text: &str) -> bool {
    (1..=40).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
}

impl Document {
    /// Compiles the lesson. Scripts that `runs` has already played aren't played again.
    ///
    /// # Errors
    /// The first mistake or exceeded limit.
    pub fn compile(&self, runs: &mut Runs) -> Result<Scene, Problem> {
        let (name, sources) = (self.name()?, self.clone().upgraded().sources()?);
        limits::check_text(self)?;
        let scene = crate::compile::authored::compile(&name, &sources, &mut runs.with_budget());
        scene.map_err(|error| Problem::locate(self, &error))
    }

    /// What the author should fix in a lesson that compiled.
    #[must_use]
    pub fn warnings(&self, compiled: &Scene) -> Vec<Problem> {
        compiled.warnings.iter().map(|warning| Problem::locate(self, warning)).collect()
    }
}
