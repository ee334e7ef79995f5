//! A caption leads with what came of the learner's action.

use kafka_lab_sim::command::Command;

use super::trial::Trial;

pub(super) fn disagreements(trial: &Trial) -> Vec<String> {
    let (caption, world) = (trial.report.caption.to_lowercase(), trial.next.run.end());
    let names = |text: &str, name: &str| text.split([' ', ',', '.', ':', '\'']).any(|word| word == name);
    let mut problems = Vec::new();
    if caption.starts_with("meanwhile") {
        problems.push("relevance: it opens with something else".to_owned());
    }
    let client = match trial.action.command() {
        Some(Command::Send { producer, .. }) => Some(world.names().resolve(producer)),
        Some(Command::Poll { consumer } | Command::Commit { consumer }) => Some(world.names().resolve(consumer)),
        _ => None,
    };
    if client.is_some_and(|client| !names(caption.split(". ").next().unwrap(), &client)) {
        problems.push("relevance: it doesn't open with the client that acted".to_owned());
    }
    problems
}
