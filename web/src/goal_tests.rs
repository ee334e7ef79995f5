//! Every step's goal is won and missed with the actions that its picture offers.

use std::sync::Arc;

use kafka_lab_analysis::goal::{Quantity, Sight};
use kafka_lab_content::step_goal::{StepGoal, Verdict, offered_move};
use kafka_lab_play::experiment::Experiment;
use kafka_lab_play::outcome::untaught_term;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use web_platform::content::{BeatText, Inline, PartKind, SceneText};

use crate::content_tests::scenes;

fn course() -> impl Iterator<Item = SceneText> {
    scenes().into_iter().filter(|scene| scene.slug.starts_with('0'))
}

fn for_each_goal(check: impl Fn(&SceneText, &BeatText, &StepGoal)) {
    for scene in scenes() {
        for (step, goal) in scene.beats.iter().filter_map(|step| Some((step, step.goal.as_ref()?))) {
            println!("{}/{}", scene.slug, step.id);
            check(&scene, step, goal);
        }
    }
}

/// The end of the step, and the end of each move from there.
fn play(scene: &SceneText, step: &BeatText, moves: &[String]) -> Vec<Sight> {
    let picture = step.pictures.last().unwrap();
    let (mut run, mut moment) = (Arc::new(Run::play(&Script::parse(&scene.script).script)), picture.moments.end);
    let mut sights = vec![Sight::new(&run, moment)];
    for (index, name) in moves.iter().enumerate() {
        let world = &sights[index].world;
        let action = offered_move(name, world, picture, step.terms).unwrap_or_else(|| panic!("{name} isn't offered"));
        assert!(index > 0 || !action.is_wait(), "only an experiment has a button to wait");
        let experiment = Experiment::begin(&run, moment, &action).settle();
        assert_eq!(experiment.forked_at, moment, "Undo returns to where {name} was pressed");
        (moment, run) = (experiment.run.len(), experiment.run);
        sights.push(Sight::new(&run, moment));
    }
    sights
}

#[test]
fn every_scene_has_a_goal_in_its_main_steps_unless_its_toy_or_its_round_has_the_same() {
    for scene in course() {
        let goals = scene.beats.iter().filter(|step| !step.is_deeper && step.goal.is_some()).count();
        let has_round = scene.parts.iter().any(|part| part.kind == PartKind::Round);
        let expected = usize::from(scene.slug != "03" && !has_round);
        assert_eq!(goals, expected, "{}", scene.slug);
    }
}

#[test]
fn no_scene_takes_over_eight_minutes_with_its_goals() {
    let longer = course().filter(|scene| scene.seconds > 8 * 60).map(|scene| (scene.slug, scene.seconds));
    assert_eq!(Vec::from_iter(longer), []);
}

#[test]
fn the_toys_steps_rounds_and_endings_take_at_most_84_minutes() {
    let scenes = Vec::from_iter(course().map(|scene| (scene.slug, scene.seconds)));
    let seconds: u32 = scenes.iter().map(|(_, seconds)| seconds).sum();
    println!("{seconds} s: {scenes:?}");
    assert_eq!(scenes.len(), 12);
    assert!(seconds <= 84 * 60, "{seconds} s");
}

#[test]
fn a_goal_is_won_by_the_last_of_its_winning_moves() {
    for_each_goal(|scene, step, goal| {
        let sights = play(scene, step, &goal.win);
        let verdicts = Vec::from_iter(sights.iter().map(|now| goal.judge(&sights[0], now)));
        assert_eq!(verdicts, [vec![Verdict::NotYet; goal.win.len().max(1)], vec![Verdict::Won]].concat());
        for span in &goal.progress {
            let Inline::Value(subject) = span else { continue };
            let quantity = Quantity::parse_with_names(subject, sights[0].world.names()).expect(subject);
            assert!([0, goal.win.len()].iter().all(|at| quantity.read(&sights[*at]).is_some()), "{subject}");
        }
    });
}

#[test]
fn a_goal_is_not_won_by_any_of_its_losing_moves() {
    for_each_goal(|scene, step, goal| {
        let sights = play(scene, step, &goal.lose);
        assert!(sights.len() > 1 && sights.iter().all(|now| goal.judge(&sights[0], now) != Verdict::Won));
    });
}

#[test]
fn a_goal_only_uses_terms_that_have_been_explained() {
    for_each_goal(|_, step, goal| {
        for text in [&goal.goal, &goal.progress, &goal.hint, &goal.told, &goal.missed].map(|it| Inline::plain(it)) {
            assert_eq!(untaught_term(&text, step.terms), None, "{text}");
        }
    });
}
