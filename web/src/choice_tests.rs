//! Questions about what a program should do, and the listings beside them. The compiler has judged each choice.

use std::collections::BTreeSet;
use std::sync::Arc;

use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;

use crate::content_tests::{file, scenes};
use crate::stage_tests::BOXES;
use web_drawing::pictures::close_up::problems_in_box;
use web_platform::content::{Change, LineText, PictureText, SceneText};

fn play(script: &str) -> Arc<Run> {
    Arc::new(Run::play(&Script::parse(script).script))
}

/// A wrong choice's run, and the picture that it ends on.
pub(crate) fn choice_run(scene: &SceneText, step: usize, commands: &str) -> (Arc<Run>, PictureText) {
    let step = &scene.beats[step];
    let run = play(&step.ask.as_ref().unwrap().script_with(&scene.script, commands));
    let picture = step.pictures[step.text.len()].clone();
    let moments = picture.moments.start..run.len();
    (run, PictureText { moments, ..picture })
}

#[test]
fn every_choice_plays_its_own_run_from_the_question_and_its_picture_fits() {
    let mut played = 0;
    for scene in scenes().iter().filter(|scene| scene.programs.iter().any(|program| program.grows)) {
        let lesson = play(&scene.script);
        for (index, step) in scene.beats.iter().enumerate() {
            let choices = &step.ask.as_ref().expect("every step asks").choices;
            assert!(choices.len() >= 2, "{}", step.id);
            let right = &step.pictures[step.text.len()];
            let ending = |run: &Arc<Run>, picture: &PictureText| {
                picture.close_up(&mut FoldedRun::new(Arc::clone(run)), picture.moments.end, None).unwrap()
            };
            let (right_ending, mut runs) = (ending(&lesson, right).describe(), BTreeSet::new());
            for (label, commands) in choices.iter().filter_map(|it| Some((&it.label, it.commands.as_ref()?))) {
                let (run, picture) = choice_run(scene, index, commands);
                let (shared, own) = run.events().split_at(right.moments.start);
                assert!(shared == &lesson.events()[..shared.len()], "{label}: it leaves the lesson too early");
                assert!(own.iter().all(|event| !matches!(event.kind, EventKind::Refused(_))), "{label}");
                assert!(runs.insert(run.script().to_string()), "{label}: another choice has this run");
                let close_up = ending(&run, &picture);
                assert_ne!(close_up.describe(), right_ending, "{label}: it ends like the right choice");
                for size in BOXES {
                    assert_eq!(problems_in_box(&close_up, size), Vec::<String>::new(), "{label}, {size:?}");
                }
                played += 1;
            }
        }
    }
    assert!(played >= 15, "only {played} choices were played");
}

#[test]
fn the_lines_that_last_are_in_the_downloaded_program_in_that_order() {
    let scene: SceneText = file("failing-work.bin");
    assert!(scene.programs.len() > 20);
    let mut missing = BTreeSet::new();
    for language in scene.programs.iter().flat_map(|program| &program.languages) {
        let download = match language.name.as_str() {
            "Java" => include_str!("../content/clients/java/Billing.java"),
            _ => include_str!("../content/clients/python/billing.py"),
        };
        // An empty line separates two excerpts.
        for excerpt in language.lines.split(|line: &LineText| line.text.is_empty()) {
            let mut rest = download.lines().map(str::trim);
            let mut lasting = excerpt.iter().filter(|line| line.change != Change::Discarded);
            missing.extend(lasting.find(|line| !rest.any(|there| there == line.text.trim())).map(|line| &line.text));
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}
