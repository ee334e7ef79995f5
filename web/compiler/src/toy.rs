//! The controls of an opener, and how its goal is judged. The compiler and the page play by the same functions.

use kafka_lab_sim::command::Command;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::scenario::{Line, Statement};
use kafka_lab_sim::timeline::Run;
use kafka_lab_view::goal::{Criteria, Sight};
use serde::{Deserialize, Serialize};

use crate::model::WorldText;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Control {
    pub label: String,
    /// `{}` stands for the value, `{leader}` for the first partition's leader and `{controller}` for the active one.
    pub script: String,
    /// Without an input, they take turns.
    #[serde(default)]
    pub values: Vec<String>,
    pub input: Option<Input>,
    /// It ends the round, which is only judged then.
    #[serde(default)]
    pub is_final: bool,
}

/// How the learner chooses the value, and the label of that.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Input {
    /// Replaces the key of each record. It starts as the first value.
    Key(String),
    Slider(String),
}

impl Control {
    /// The value after this many moves, if the learner chooses none.
    #[must_use]
    pub fn value(&self, moves: usize) -> &str {
        self.values.iter().cycle().nth(moves).map_or("", String::as_str)
    }

    /// The run up to `moment`, then those of the script's lines that the engine accepts. `None` if only waits are left
    /// of a script that does more.
    #[must_use]
    pub fn apply(&self, run: &Run, moment: usize, value: &str) -> Option<Run> {
        let (mut scenario, _) = run.scenario_to(moment);
        let mut run = run.resume(&scenario);
        let world = run.end();
        let leader = world.default_partition().leader().map(|(leader, _)| leader.id.to_string());
        let controller = world.active_controller().map(|active| active.id.to_string());
        let script = self.script.replace("{leader}", &leader.unwrap_or_default());
        let script = script.replace("{controller}", &controller.unwrap_or_default()).replace("{}", value);
        let parsed = scenario.parse_insertion(world.names(), &script);
        let (mut is_refused, mut is_done) = (!parsed.problems.is_empty(), false);
        for mut statement in parsed.scenario.statements().cloned() {
            if let (Some(Input::Key(_)), Statement::Command(Command::Send { key, .. })) = (&self.input, &mut statement)
            {
                *key = Some(value.to_owned());
            }
            let from = run.len();
            run.extend(Line::unnumbered(statement.clone()));
            if run.events()[from..].iter().any(|event| matches!(event.kind, EventKind::Refused(_))) {
                (run, is_refused) = (run.resume(&scenario), true);
            } else {
                is_done |= statement.wait_ms().is_none();
                scenario.lines.push(Line::unnumbered(statement));
            }
        }
        (is_done || !is_refused).then_some(run)
    }
}

impl WorldText {
    #[must_use]
    pub fn is_won(&self, now: &Sight) -> bool {
        self.wins.is_empty() || Criteria::parse(&self.wins).is_ok_and(|goal| goal.is_reached(now, now))
    }
}
