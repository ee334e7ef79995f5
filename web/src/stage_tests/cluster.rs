//! The stops that are drawn as a whole cluster.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_lab_content::lesson::{Document, EXAMPLE, Runs};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::Terms;
use kafka_lab_sim::timeline::Run;
use web_drawing::pictures::cluster::legibility::assert_whole;
use web_platform::content::{PictureText, PracticeText, SceneText, View};
use web_widgets::lesson_cluster::lesson_frame;

use super::{BOXES, play, scenes};
use crate::content_tests::practices;

/// Two sizes between those of [`BOXES`], and what the figure's own caption and magnification leave of the two largest.
const MORE_BOXES: [(f64, f64); 4] = [(390.0, 480.0), (720.0, 340.0), (853.0, 441.0), (832.0, 608.0)];
/// How many moments are checked on the way to a stop.
const SAMPLES: usize = 12;

/// Returns whether it is a cluster's picture.
fn check(place: &str, run: &Arc<Run>, picture: &PictureText, terms: Terms) -> bool {
    if picture.view != View::Cluster {
        return false;
    }
    let (mut folded, moments) = (FoldedRun::new(Arc::clone(run)), &picture.moments);
    for moment in moments.clone().step_by(moments.len() / SAMPLES + 1).chain([moments.end]) {
        let frame = lesson_frame(&mut folded, (moment, None), picture, terms);
        for size in BOXES.into_iter().chain(MORE_BOXES) {
            assert_whole(&frame, size, &format!("{place} at {moment}"));
        }
    }
    true
}

/// Returns how many pictures of a cluster its steps, its summary and its challenges have.
fn check_scene(scene: &SceneText, practice: Option<&PracticeText>) -> usize {
    let (run, mut checked) = (play(&scene.script), 0);
    for step in &scene.beats {
        for picture in &step.pictures {
            checked += usize::from(check(&format!("{}/{}", scene.slug, step.id), &run, picture, step.terms));
        }
    }
    let terms = scene.beats.iter().rfind(|step| !step.is_deeper).map_or(Terms::ALL, |step| step.terms);
    if let Some(summary) = &scene.summary {
        let run = summary.script.as_deref().map_or(run, play);
        checked += usize::from(check(&format!("{}'s summary", scene.slug), &run, &summary.picture, terms));
    }
    for challenge in practice.iter().flat_map(|practice| &practice.challenges) {
        let ids = [challenge.id.clone(), format!("challenge-{}", challenge.id)];
        let picture = scene.exercise_pictures.iter().find(|(id, it)| ids.contains(id) && it.view == View::Cluster);
        let Some((id, picture)) = picture else { continue };
        let start = play(&challenge.script).len();
        let run = play(&format!("{}\n{}", challenge.script, challenge.solution));
        let picture = PictureText { moments: start.min(run.len())..run.len(), ..picture.clone() };
        checked += usize::from(check(&format!("{}/{id}", scene.slug), &run, &picture, terms));
    }
    checked
}

#[test]
fn the_courses_clusters_are_whole_in_every_box() {
    let practices: BTreeMap<_, _> = practices().into_iter().collect();
    let check = |scene: SceneText| check_scene(&scene, practices.get(&scene.slug));
    let checked: usize = scenes().into_iter().map(check).sum();
    assert!(checked >= 7, "only {checked} pictures were found");
}

#[test]
fn a_teachers_small_cluster_is_whole_in_every_box() {
    let lesson = Document(EXAMPLE.to_owned()).compile(&mut Runs::default()).unwrap();
    assert!(check_scene(&lesson.text, lesson.practice.as_ref()) >= 4);
}
