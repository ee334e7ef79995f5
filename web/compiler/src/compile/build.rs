//! "Build it": `build.toml`, its script `build.lab`, and the code in `starts/`.

use serde::Deserialize;

use super::prose::{self, Section, still};
use super::script_of;
use crate::Sources;
use crate::lines::{Choice, Lines};
use crate::model::{BuildText, StartText};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Settings {
    hints: Vec<String>,
    start: Vec<CodeSettings>,
    solution: CodeSettings,
    choice: Vec<ChoiceSettings>,
}

/// The code is `starts/<id>.rhai`, which `web/pack` reads from `core/crates/parts/starts/<scene>/`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CodeSettings {
    id: String,
    #[serde(default)]
    name: String,
    #[serde(default)]
    why: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ChoiceSettings {
    question: String,
    /// The index of the line that the solution has.
    right: usize,
    lines: Vec<(String, String)>,
}

pub(super) fn build_text(sources: &Sources, section: Section) -> Result<BuildText, String> {
    let Settings { hints, start: starts, solution, choice: choices } = sources.toml("build.toml")?;
    let code = |CodeSettings { id, name, why }| -> Result<StartText, String> {
        Ok(StartText { name, code: sources.text(&format!("starts/{id}.rhai"))?, why: prose::line(&why)? })
    };
    let solution = code(solution)?;
    Ok(BuildText {
        text: still(section.text)?,
        script: script_of(sources, "build.lab")?,
        starts: starts.into_iter().map(code).collect::<Result<_, _>>()?,
        lines: cut(&solution.code, choices)?,
        solution,
        hints: hints.iter().map(|hint| prose::line(hint)).collect::<Result<_, _>>()?,
    })
}

/// Cuts each choice's right line out of the solution, so the right choices always add up to it.
fn cut(solution: &str, settings: Vec<ChoiceSettings>) -> Result<Lines, String> {
    let (mut rest, mut choices) = (solution, Vec::new());
    for ChoiceSettings { question, right, lines } in settings {
        let Some((before, after)) = lines.get(right).and_then(|(_, code)| rest.split_once(code.as_str())) else {
            return Err(format!("build.toml: the rest of the solution lacks the right line for `{question}`"));
        };
        choices.push(Choice { before: before.to_owned(), question, lines });
        rest = after;
    }
    Ok(Lines { choices, end: rest.to_owned() })
}
