//! Compares a script's run in the lab with what Kafka did.

use super::observer::Observer;
use crate::Outcome;
use crate::facts::Facts;
use kafka_lab::command::Command;
use kafka_lab_sim::command::Script;
use std::collections::BTreeSet;
use std::fmt;

/// The first mark at which the two differ. Later marks would mostly show its consequences.
pub(super) struct Divergence {
    pub(super) mark: String,
    /// The script up to that mark.
    script: String,
    kafka: Facts,
    lab: Facts,
}

impl Divergence {
    /// The names of the facts that differ.
    pub(super) fn facts(&self) -> BTreeSet<&String> {
        self.kafka.keys().chain(self.lab.keys()).filter(|name| self.kafka.get(*name) != self.lab.get(*name)).collect()
    }
}

/// A playable script, followed by both results as comments.
impl fmt::Display for Divergence {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", self.script)?;
        for name in self.facts() {
            let [kafka, lab] =
                [&self.kafka, &self.lab].map(|facts| facts.get(name).map_or("(no change)", String::as_str));
            writeln!(out, "# {name}\n#   Kafka  {kafka}\n#   lab    {lab}")?;
        }
        Ok(())
    }
}

pub(super) fn first_divergence(text: &str, recorded: &[Facts]) -> Outcome<Option<Divergence>> {
    let parsed = Script::parse(text);
    if let Some(problem) = parsed.problems.first() {
        return Err(problem.to_string().into());
    }
    let (mut observer, mut recorded) = (Observer::new(), recorded.iter());
    for line in &parsed.script.lines {
        observer.execute(&line.command);
        if let Command::Mark { name } = &line.command {
            let (kafka, lab) = (recorded.next().ok_or("the recording has too few marks")?, observer.observe());
            if *kafka != lab {
                let script = text.split_inclusive('\n').take(usize::try_from(line.number)?).collect();
                return Ok(Some(Divergence { mark: name.clone(), script, kafka: kafka.clone(), lab }));
            }
        }
    }
    Ok(None)
}
