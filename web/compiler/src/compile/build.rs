//! "Build it": `build.toml`, its script `build.lab`, and the code in `starts/`.

use serde::Deserialize;

use super::prose::{self, Section, still};
use super::script_of;
use crate::Sources;
use crate::lines::{Choice, Lines};
use crate::model::{BuildText, HintText, LevelText, StartText};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LevelSettings {
    #[serde(default)]
    introduction: String,
    hint: Vec<HintSettings>,
    start: Vec<CodeSettings>,
    solution: CodeSettings,
    choice: Vec<ChoiceSettings>,
    /// Only for a rule that the scene's main steps don't teach in full.
    level_two: Option<Box<LevelSettings>>,
}

/// Each text gives away more than the one before.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct HintSettings {
    unless: String,
    texts: Vec<String>,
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
    let mut first: LevelSettings = sources.toml("build.toml")?;
    let second = first.level_two.take().map(|second| *second);
    let levels = [first].into_iter().chain(second).map(|level| level_text(sources, level));
    Ok(BuildText {
        text: still(section.text)?,
        script: script_of(sources, "build.lab")?,
        levels: levels.collect::<Result<_, _>>()?,
    })
}

fn level_text(sources: &Sources, settings: LevelSettings) -> Result<LevelText, String> {
    let LevelSettings { introduction, hint: hints, start: starts, solution, choice: choices, level_two } = settings;
    if level_two.is_some() {
        return Err("build.toml: there are at most two levels".to_owned());
    }
    let code = |CodeSettings { id, name, why }| -> Result<StartText, String> {
        Ok(StartText { name, code: sources.text(&format!("starts/{id}.rhai"))?, why: prose::line(&why)? })
    };
    let hints = hints.iter().flat_map(|hint| {
        hint.texts.iter().map(|text| Ok(HintText { unless: hint.unless.clone(), text: prose::line(text)? }))
    });
    let solution = code(solution)?;
    Ok(LevelText {
        introduction: prose::line(&introduction)?,
        starts: starts.into_iter().map(code).collect::<Result<_, _>>()?,
        lines: cut(&solution.code, choices)?,
        solution,
        hints: hints.collect::<Result<_, String>>()?,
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
