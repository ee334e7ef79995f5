//! Drills: incidents that the learner has to diagnose and fix. `docs/dev/recipes.md` describes the format,
//! and `docs/drills.md` the judging.

mod permissions;

use std::collections::BTreeMap;

use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_play::drill::{Judge, Terms};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::Script;
use serde::{Deserialize, Serialize};

/// The `[drill]` table of an incident's file. Its texts have `{variables}`, except for the slug and the title.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Drill {
    pub slug: String,
    pub title: String,
    alert: String,
    task: String,
    /// From the names of some variables to their possible values, both separated by spaces.
    vary: BTreeMap<String, Vec<String>>,
    /// The script up to the fault.
    setup: String,
    #[serde(default)]
    terms: Terms,
    #[serde(rename = "fault")]
    faults: Vec<Fault>,
}

/// One possible cause of a drill's symptom.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Fault {
    /// From the fault to the call.
    script: String,
    hints: Vec<String>,
    cause: String,
    #[serde(rename = "fix")]
    fixes: Vec<Fix>,
    #[serde(rename = "shortcut")]
    shortcuts: Vec<Fix>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fix {
    pub label: String,
    /// Lines for the terminal.
    pub input: String,
}

/// A drill as one seed has it. Its prose is plain text with `backticks`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    pub title: String,
    pub alert: String,
    pub task: String,
    pub script: String,
    /// When the fault began.
    pub onset_ms: u64,
    /// When the call comes, which is the end of the script.
    pub starts_ms: u64,
    pub hints: Vec<String>,
    pub cause: String,
    pub fixes: Vec<Fix>,
    /// Tempting moves that fail.
    pub shortcuts: Vec<Fix>,
    terms: Terms,
}

impl Case {
    /// Starts judging the cluster as the learner has left it.
    #[must_use]
    pub fn judge(&self, live: &LiveCluster) -> Judge {
        Judge::start(&self.terms, self.starts_ms, live)
    }
}

const BOOTSTRAP: (&str, &str) = ("bootstrap", "--bootstrap-server localhost:9092");

impl Drill {
    /// # Panics
    /// If the drill isn't [valid](Drill::validate).
    #[must_use]
    pub fn case(&self, seed: u32) -> Case {
        let mut variables = vec![BOOTSTRAP];
        for (index, (names, rows)) in (0..).zip(&self.vary) {
            let row = draw(seed.into(), index, Purpose::Script, 0, rows.len() as u64);
            variables.extend(names.split(' ').zip(rows[row as usize].split(' ')));
        }
        let fill = |text: &String| {
            variables.iter().fold(text.clone(), |text, (name, value)| text.replace(&format!("{{{name}}}"), value))
        };
        let fill_fix = |fix: &Fix| Fix { label: fill(&fix.label), input: fill(&fix.input).trim().to_owned() };
        let duration_ms = |script: &str| Script::parse(script).script.duration_ms().unsigned_abs();
        let (fault, setup) = (&self.faults[seed as usize % self.faults.len()], fill(&self.setup));
        let script = format!("{}\n{}", setup.trim_end(), fill(&fault.script));
        Case {
            title: self.title.clone(),
            alert: fill(&self.alert),
            task: fill(&self.task),
            onset_ms: duration_ms(&setup),
            starts_ms: duration_ms(&script),
            script,
            hints: fault.hints.iter().map(fill).collect(),
            cause: fill(&fault.cause),
            fixes: fault.fixes.iter().map(fill_fix).collect(),
            shortcuts: fault.shortcuts.iter().map(fill_fix).collect(),
            terms: Terms {
                may_trim: self.terms.may_trim.as_ref().map(fill),
                dead_broker: self.terms.dead_broker.as_ref().map(fill),
                retire: self.terms.retire.as_ref().map(fill),
                ..self.terms
            },
        }
    }

    /// One for each of its faults.
    pub(crate) fn cases(&self) -> impl Iterator<Item = Case> {
        (0..).take(self.faults.len()).map(|seed| self.case(seed))
    }

    /// # Errors
    /// The first mistake in the table.
    pub fn validate(&self) -> Result<(), String> {
        for (names, rows) in &self.vary {
            if rows.is_empty() || rows.iter().any(|row| row.split(' ').count() != names.split(' ').count()) {
                return Err(format!("drill: `{names}` needs rows with one value for each name"));
            }
        }
        if self.faults.is_empty() {
            return Err("drill: it needs a fault".into());
        }
        let mut problems = self.cases().flat_map(|case| Script::parse(&case.script).problems);
        problems.next().map_or(Ok(()), |problem| Err(format!("drill: {problem}")))
    }
}
