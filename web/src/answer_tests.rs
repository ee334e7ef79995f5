//! Saved answers keep their score when a question changes, and aren't shown as answers to the new one.

use std::sync::Arc;

use kafka_lab_analysis::goal::{Quantity, Sight};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use web_lesson::steps::answers::{scored_answer, shown_answer};
use web_platform::content::{BeatText, SceneText};
use web_platform::progress::{Answer, Attempt};

use crate::content_tests::scenes;

fn sample(name: &str) -> String {
    std::fs::read_to_string(format!("{}/../tests/saved/{name}", env!("CARGO_MANIFEST_DIR"))).expect(name)
}

/// From the browser's storage, after two releases' walks through the whole course.
fn saved_attempts(scene: &SceneText) -> Vec<Attempt> {
    let storage = ["storage/e5477b67.json", "storage/81ff04e5.json"].map(sample).concat();
    let start = format!("\"kafka-lab.attempt.{}\": \"", scene.slug);
    let texts = storage.lines().filter_map(|line| line.trim().strip_prefix(&start));
    texts.map(|text| Attempt::parse(text.trim_end_matches([',', '"'])).unwrap()).collect()
}

fn step(slug: &str, id: &str) -> BeatText {
    let scene = scenes().into_iter().find(|scene| scene.slug == slug).unwrap();
    scene.beats.into_iter().find(|step| step.id == id).unwrap()
}

#[test]
fn a_question_whose_subject_or_answer_has_changed_has_a_new_revision() {
    let (released, mut unlisted) = (sample("attempts/questions.txt"), Vec::new());
    for scene in scenes() {
        let run = Arc::new(Run::play(&Script::parse(&scene.script).script));
        for step in &scene.beats {
            let Some(ask) = &step.ask else { continue };
            let answer = match Quantity::parse(&ask.subject) {
                Some(quantity) => {
                    let answered = Sight::new(&run, step.pictures[step.text.len()].moments.end);
                    quantity.format_value(quantity.read(&answered).unwrap())
                }
                None => (1 + ask.choices.iter().position(|choice| choice.is_right()).unwrap()).to_string(),
            };
            let start = format!("{}/{}\t{}\t", scene.slug, step.id, ask.revision);
            let row = run.end().names().resolve(format!("{start}{}\t{answer}", ask.subject));
            if Vec::from_iter(released.lines().filter(|row| row.starts_with(&start))) != [&row] {
                unlisted.push(row);
            }
        }
    }
    assert!(unlisted.is_empty(), "raise `revision`, and add to questions.txt:\n{}", unlisted.join("\n"));
}

#[test]
fn every_saved_answer_keeps_its_score_and_none_is_shown_for_a_revised_question() {
    let mut set_aside = 0;
    for scene in scenes() {
        for attempt in saved_attempts(&scene) {
            for (id, saved) in attempt.answers.iter() {
                let has_place = |step: &&BeatText| step.id == *id || step.replaces.as_ref() == Some(id);
                let step = scene.beats.iter().filter(|step| step.ask.is_some()).find(has_place).expect(id);
                assert_eq!(scored_answer(step, &attempt), Some(*saved), "{}/{id}", scene.slug);
                let has_changed = step.id != *id || step.ask.as_ref().unwrap().revision > 0;
                let expected = if has_changed && !saved.is_right() { Answer::Shown } else { *saved };
                assert_eq!(shown_answer(step, &attempt), Some(expected), "{}/{id}", scene.slug);
                set_aside += usize::from(expected != *saved);
            }
        }
    }
    assert!(set_aside > 0);
}

#[test]
fn a_wrong_answer_is_shown_with_the_revision_that_it_was_given_to() {
    let floor = step("05", "floor");
    let wrong = |value, revision| Some(Answer::Wrong { value, revision });
    for (saved, scored, shown) in [
        ("2 wrong:floor:7", wrong(7, 0), Some(Answer::Shown)),
        ("2 wrong:floor:2:1", wrong(2, 1), wrong(2, 1)),
        ("2 wrong:floor:7 again:floor", wrong(7, 0), None),
        ("2 wrong:floor:7 again-wrong:floor:2:1", wrong(7, 0), wrong(2, 1)),
        ("2 right:floor:6 again-wrong:floor:7", Some(Answer::Right(6)), Some(Answer::Shown)),
    ] {
        let attempt = Attempt::parse(saved).unwrap();
        assert_eq!((scored_answer(&floor, &attempt), shown_answer(&floor, &attempt)), (scored, shown), "{saved}");
    }
}
