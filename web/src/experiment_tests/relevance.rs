//! A caption leads with what came of the learner's action, and only names what the picture shows.

use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_sim::command::Command;
use web_platform::content::View;

use super::looks::{Drawn, SIZES};
use super::trial::Trial;

pub(super) fn disagreements(trial: &Trial, folded: &mut FoldedRun) -> Vec<String> {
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
    // These draw only some of their consumers, by rules that `PictureText::hidden` doesn't know.
    let picture = &trial.next.picture;
    if matches!(picture.view, View::Counts | View::Fences) || picture.ideas.iter().any(|idea| idea == "pins-only") {
        return problems;
    }
    let drawn = Drawn::at(&trial.next, folded, SIZES[0]);
    let texts = drawn.0.iter().flat_map(|shape| shape.text_bounds()).map(|(text, _)| text.to_lowercase());
    let shown = texts.collect::<Vec<_>>().join(" ");
    for id in world.consumers.keys() {
        let name = world.names().resolve(id);
        // A test can act on a consumer that a learner can't see, in this action or an earlier one.
        let is_expected = names(&caption, &name) && !trial.next.name.contains(&format!("(consumer {name})"));
        // A narrow box only has its number.
        let has_box = drawn.0.iter().any(|shape| shape.key.as_str() == format!("actor/{id}"));
        let has_name = shown.contains(&picture.cast.for_run(&trial.next.run).name(&name).to_lowercase());
        if is_expected && !has_box && !has_name {
            problems.push(format!("relevance: {name} is not among “{shown}”"));
        }
    }
    problems
}
