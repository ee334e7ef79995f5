//! `choices.toml`: a table for each question that asks what a program should do. Every choice is played, and the run
//! decides whether it is right.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_lab_analysis::goal::{Goal, Sight};
use kafka_lab_analysis::words;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use serde::Deserialize;

use super::{prose, understood};
use crate::Sources;
use crate::model::{Ask, ChoiceText, Inline, SceneText};

const FILE: &str = "choices.toml";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    /// The conditions that the right choice's run meets, and no other.
    wants: Vec<String>,
    choice: Vec<Choice>,
}

/// The choice that the lesson goes on with only has a `label`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Choice {
    label: String,
    commands: Option<String>,
    /// The conditions that make `told` and `caption` true.
    #[serde(default)]
    shows: Vec<String>,
    #[serde(default)]
    told: String,
    #[serde(default)]
    caption: String,
}

/// The steps need their pictures, which say where each answer is read.
pub(super) fn assign(text: &mut SceneText, lesson: &Arc<Run>, sources: &Sources) -> Result<(), String> {
    let mut tables: BTreeMap<String, Table> =
        if sources.contains(FILE) { sources.toml(FILE)? } else { BTreeMap::new() };
    for step in &mut text.beats {
        let Some(ask) = step.ask.as_mut().filter(|ask| ask.subject == Ask::CHOICE) else { continue };
        let located = |problem: &str| format!("{FILE}, [{}]: {problem}", step.id);
        let table = tables.remove(&step.id).ok_or_else(|| located("this table is missing"))?;
        let answered = step.pictures.get(step.text.len()).ok_or_else(|| located("no text follows the question"))?;
        let start = Sight::new(lesson, answered.moments.start);
        for choice in table.choice {
            let end = match &choice.commands {
                Some(commands) => play(ask.script_with(&text.script, commands)).map_err(|problem| located(&problem))?,
                None => Sight::new(lesson, answered.moments.end),
            };
            let label = choice.label.clone();
            let judged = judge(choice, &table.wants, &start, &end);
            ask.choices.push(judged.map_err(|problem| located(&format!("`{label}`: {problem}")))?);
        }
        if ask.choices.len() < 2 || ask.choices.iter().filter(|choice| choice.is_right()).count() != 1 {
            return Err(located("it needs one choice without `commands`, and at least one with"));
        }
    }
    match tables.first_key_value() {
        Some((id, _)) => Err(format!("{FILE}, [{id}]: no step with this id asks for a `{}`", Ask::CHOICE)),
        None => Ok(()),
    }
}

fn play(script: String) -> Result<Sight, String> {
    let run = Arc::new(Run::play(&Script::parse(&understood(script)?).script));
    Ok(Sight::new(&run, run.len()))
}

fn judge(choice: Choice, wants: &[String], start: &Sight, end: &Sight) -> Result<ChoiceText, String> {
    let Choice { label, commands, shows, told, caption } = choice;
    match (&commands, first_unmet(wants, start, end)?) {
        (None, Some(unmet)) => return Err(format!("the lesson's run misses {unmet}")),
        (Some(_), None) => return Err("it meets all that the question `wants`, so it isn't wrong".to_owned()),
        (Some(_), _) if shows.is_empty() || told.is_empty() || caption.is_empty() => {
            return Err("it needs `shows`, `told` and a `caption`".to_owned());
        }
        _ => {}
    }
    if let Some(unmet) = first_unmet(&shows, start, end)? {
        return Err(format!("its run doesn't show {unmet}"));
    }
    let [label, told, caption] = [label, told, caption].map(|text| prose::line(&text));
    let (label, caption) = (Inline::plain(&label?), Inline::plain(&caption?));
    Ok(ChoiceText { label, commands, told: told?, caption, program: None })
}

/// The first condition that doesn't hold, with what was found instead.
fn first_unmet(conditions: &[String], start: &Sight, end: &Sight) -> Result<Option<String>, String> {
    let goal = Goal::parse_with_names(conditions, end.world.names()).map_err(|problem| problem.to_string())?;
    let unmet = goal.0.iter().zip(goal.outcomes(start, end)).find(|(_, outcome)| !outcome.holds);
    Ok(unmet.map(|(condition, outcome)| format!("`{condition}` ({})", words::condition(condition, outcome))))
}
