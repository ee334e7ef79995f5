//! `goals.toml`: a table for each step that ends with a goal.

use std::collections::BTreeMap;

use kafka_lab_analysis::goal::Goal;
use kafka_lab_model::ids::Names;

use super::prose;
use crate::Sources;
use crate::model::BeatText;
use crate::step_goal::StepGoal;

const FILE: &str = "goals.toml";

pub(super) fn assign(steps: &mut [BeatText], sources: &Sources, names: &Names) -> Result<(), String> {
    if !sources.contains(FILE) {
        return Ok(());
    }
    for (id, table) in sources.toml::<BTreeMap<String, StepGoal<String>>>(FILE)? {
        let located = |problem: &str| format!("{FILE}, [{id}]: {problem}");
        let step = steps.iter_mut().find(|step| step.id == id);
        let step = step.ok_or_else(|| located("prose.md has no step with this id"))?;
        step.goal = Some(compile(table, names).map_err(|problem| located(&problem))?);
    }
    Ok(())
}

fn compile(table: StepGoal<String>, names: &Names) -> Result<StepGoal, String> {
    let StepGoal { goal, progress, wins, keeps, hint, told, missed, win, lose } = table;
    for conditions in [&wins, &keeps] {
        Goal::parse_with_names(conditions, names).map_err(|problem| problem.to_string())?;
    }
    if keeps.is_empty() != missed.is_empty() {
        return Err("`keeps` and `missed` need each other".to_owned());
    }
    let [goal, progress, hint, told, missed] = [goal, progress, hint, told, missed].map(|text| prose::line(&text));
    Ok(StepGoal { goal: goal?, progress: progress?, wins, keeps, hint: hint?, told: told?, missed: missed?, win, lose })
}
