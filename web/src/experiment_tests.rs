//! What a learner can do at each stop of each lesson, and what they are told about it.

mod annotations;
mod close_ups;
mod counterfactual;
mod danger;
mod drawn;
mod findings;
mod looks;
mod picture;
mod programs;
mod quantities;
mod relevance;
mod second_opinion;
mod soak;
mod trial;
mod work;

use kafka_lab_picture::frame::{Term, on_stage};
use kafka_lab_play::actions::{Cue, Mode, Offer};
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::timeline::Run;
use web_platform::words::handling::scene_of;

use crate::content_tests::{practices, scenes};

#[test]
fn a_captions_link_leads_to_the_scene_that_teaches_its_term() {
    let course = Vec::from_iter(scenes().into_iter().filter(|scene| scene.slug.starts_with('0')));
    for term in Term::ALL {
        let first = course.iter().find(|scene| scene.beats.iter().any(|step| step.terms.contains(term))).unwrap();
        // 04a only mentions epochs, in a deeper step.
        assert_eq!(scene_of(term), if term == Term::LeaderEpoch { "06" } else { &first.slug }, "{term:?}");
    }
}

#[test]
fn every_fault_of_a_main_story_is_the_learners_own_press() {
    let mut unnamed = Vec::new();
    for scene in scenes().into_iter().filter(|scene| scene.slug.starts_with('0')) {
        let run = Run::play(&Script::parse(&scene.script).script);
        for (step, picture) in scene.beats.iter().flat_map(|step| step.pictures.iter().map(move |it| (step, it))) {
            let label = Cue::between(&run, picture.moments.clone()).map(|cue| cue.label).unwrap_or_default();
            let lines = run.executed().iter().filter(|line| !step.is_deeper && picture.moments.contains(&line.from));
            for command in lines.map(|line| line.line.command.unscoped()) {
                let is_fault = matches!(command, Command::Crash { .. } | Command::Freeze { .. } | Command::Cut { .. });
                let is_named = label.to_lowercase().starts_with(command.word()) && !label.contains("then");
                if is_fault && !is_named {
                    unnamed.push(format!("{}/{}: {command} in {label}", scene.slug, step.id));
                }
            }
        }
    }
    assert!(unnamed.is_empty(), "{unnamed:#?}");
}

#[test]
fn every_kind_of_move_in_a_challenges_solution_is_on_a_card() {
    let (scenes, mut missing) = (scenes(), Vec::new());
    for (slug, practice) in practices() {
        let steps = &scenes.iter().find(|scene| scene.slug == slug).unwrap().beats;
        let terms = steps.iter().rfind(|step| !step.is_deeper).unwrap().terms;
        for challenge in practice.challenges.iter().filter(|challenge| challenge.controls.is_empty()) {
            let [start, run] =
                ["", &challenge.solution].map(|moves| Run::play(&Script::parse(&challenge.with(moves)).script));
            let first = start.moment_of_mark("here").unwrap_or(start.len());
            let moves =
                run.executed().iter().filter(|line| line.from >= first).take(challenge.solution.lines().count());
            for line in moves.filter(|line| line.line.command.wait_ms().is_none()) {
                let (world, word) = (&run.world_at(line.from), Some(line.line.command.word()));
                let offer = Offer { frame: &on_stage(world, None), world, terms, mode: Mode::Move, listed: &[] };
                let mut offered = offer.all_targets().into_iter().flat_map(|target| offer.on(target));
                if !offered.any(|action| action.command().map(Command::word) == word) {
                    missing.push(format!("{slug}/{}: {}", challenge.id, line.line.command));
                }
            }
        }
    }
    assert_eq!(missing, Vec::<String>::new());
}
