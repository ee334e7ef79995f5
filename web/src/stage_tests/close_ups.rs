//! The stops that are drawn as close-ups.

use std::ops::Range;

use kafka_lab_picture::close_up::{CloseUp, Fence, Switch, is_fence_event};
use kafka_lab_picture::fold::FoldedRun;
use web_drawing::paint::shape::{Ink, Shape};
use web_drawing::pictures::close_up::{assert_legible, lesson_picture, problems_in_box};
use web_platform::content::{ChallengeText, PictureText, PracticeText, View};

use super::{BOXES, Problems, SceneText, file, play, scenes};

/// Each with its step's address.
pub(super) fn of_steps(scene: &SceneText) -> Vec<(String, CloseUp)> {
    let mut run = FoldedRun::new(play(&scene.script));
    let pictures = scene.beats.iter().flat_map(|step| step.pictures.iter().map(|picture| (&step.id, picture)));
    let stops = pictures
        .filter_map(|(id, it)| Some((format!("{}/{id}", scene.slug), it.close_up(&mut run, it.moments.end, None)?)));
    stops.collect()
}

/// How often the same logs are in other places at the next stop.
pub(super) fn moves_of_logs(stops: &[(String, CloseUp)], (width, height): (f64, f64)) -> usize {
    let places = stops.iter().map(|(step, close_up)| {
        let (shapes, viewport) = lesson_picture(close_up, (width, Some(height)));
        let is_log = |shape: &Shape| shape.inks.iter().any(|ink| matches!(ink, Ink::Rect { class: "log-track", .. }));
        let logs = shapes.into_iter().filter(|it| is_log(it) || it.key == "log");
        let (keys, places): (Vec<_>, Vec<_>) =
            logs.map(|it| (it.key, [it.at.x, it.at.y].map(|px| (px * viewport.scale).round()))).unzip();
        assert!(!keys.is_empty(), "{step} has no log");
        (keys, places)
    });
    Vec::from_iter(places).windows(2).filter(|pair| pair[0].0 == pair[1].0 && pair[0].1 != pair[1].1).count()
}

#[test]
fn nothing_collides_at_a_stop() {
    let mut checked = 0;
    for scene in scenes() {
        let all = Vec::from_iter(of_steps(&scene).into_iter().map(|(_, close_up)| close_up));
        all.iter().for_each(assert_legible);
        checked += all.len();
    }
    assert!(checked > 120, "only {checked} close-ups were found");
}

/// Checks a picture at the end of `moments`, and on the way there: at even intervals, and wherever a request moves.
/// Returns how many pictures that were.
fn check_way(
    name: &str,
    run: &mut FoldedRun,
    (picture, moments): (&PictureText, Range<usize>),
    all: &mut Problems,
) -> usize {
    const SAMPLES: usize = 6;
    if picture.view.close_up().is_none() {
        return 0;
    }
    let output = picture.partition_in(run.run().end()).filter(|_| picture.view == View::Fences);
    let is_checked = |moment: &usize| {
        let has_moved = output.is_some_and(|output| is_fence_event(&run.run().events()[moment - 1], output));
        has_moved || (moments.end - moment).is_multiple_of(moments.len().div_ceil(SAMPLES).max(1))
    };
    let checked: Vec<usize> = ((moments.start + 1).min(moments.end)..=moments.end).filter(is_checked).collect();
    for &moment in &checked {
        let close_up = picture.close_up(run, moment, None).unwrap();
        for size in BOXES {
            for problem in problems_in_box(&close_up, size) {
                all.entry(format!("{name}: {problem}")).or_insert_with(|| format!("moment {moment}, {size:?}"));
            }
        }
    }
    checked.len()
}

#[test]
fn every_close_up_is_whole_in_every_box_at_its_stop_and_on_the_way() {
    let (mut problems, mut checked) = (Problems::new(), 0);
    for scene in scenes() {
        let mut run = FoldedRun::new(play(&scene.script));
        for step in &scene.beats {
            for picture in &step.pictures {
                let name = format!("{}/{}", scene.slug, step.id);
                checked += check_way(&name, &mut run, (picture, picture.moments.clone()), &mut problems);
            }
        }
    }
    assert!(checked > 700, "only {checked} close-ups were found");
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn every_exercises_close_up_is_whole_in_every_box() {
    let (mut problems, mut checked) = (Problems::new(), 0);
    for scene in scenes() {
        let pictures = scene.exercise_pictures.iter().filter(|(_, picture)| picture.view.close_up().is_some());
        for (id, picture) in pictures {
            let practice: PracticeText = file(&format!("{}-practice.bin", scene.slug));
            let challenges = practice
                .challenges
                .iter()
                .map(|it| (format!("challenge-{}", it.id), format!("{}\n{}", it.script, it.solution)));
            let myths = practice.myths.iter().map(|it| (format!("myth-{}", it.id), it.script.clone()));
            let Some((_, script)) = challenges.chain(myths).find(|(other, _)| other == id) else { continue };
            let run = play(&script);
            let start = run.moment_of_mark(PracticeText::SHOW).or(run.moment_of_mark(ChallengeText::HERE)).unwrap_or(0);
            let (picture, moments) = (PictureText { step_start: start, ..picture.clone() }, start..run.len());
            let name = format!("{}/{id}", scene.slug);
            checked += check_way(&name, &mut FoldedRun::new(run), (&picture, moments), &mut problems);
        }
    }
    assert!(checked > 15, "only {checked} close-ups were found");
    assert!(problems.is_empty(), "{problems:#?}");
}

/// The second record may be long gone from the end of the log.
#[test]
fn a_phone_shows_the_record_that_counts_twice_without_each_fence() {
    let scene: SceneText = file("08.bin");
    let picture = scene.beats.iter().flat_map(|step| &step.pictures).rfind(|it| it.has_switches).unwrap();
    let story = play(&scene.script);
    let story = story.resume(&story.script_to(picture.moments.end).0);
    for (fence, key) in Fence::ALL.into_iter().zip(["ada", "dee", "eve"]) {
        let run = play(&Switch::Fence(fence).replay(&story, story.len()).to_string());
        let close_up = picture.close_up(&mut FoldedRun::new(run), usize::MAX, None).unwrap();
        for size @ (width, height) in BOXES {
            assert_eq!(problems_in_box(&close_up, size), [""; 0], "{key} at {size:?}");
            let (shapes, _) = lesson_picture(&close_up, (width, Some(height)));
            let read = shapes.iter().filter(|it| it.key.as_str().starts_with("read/"));
            let count = read.flat_map(Shape::text_bounds).filter(|(text, _)| *text == key).count();
            assert_eq!(count, 2, "{key} at {size:?}");
        }
    }
}
