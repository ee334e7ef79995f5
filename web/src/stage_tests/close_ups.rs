//! The stops that are drawn as close-ups.

use kafka_lab_view::close_up::CloseUp;
use kafka_lab_view::fold::FoldedRun;
use web_drawing::paint::shape::{Ink, Shape};
use web_drawing::pictures::close_up::{assert_legible, lesson_picture};

use super::{SceneText, play, scenes};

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
fn nothing_collides_at_a_stop_or_in_an_opener() {
    let mut checked = 0;
    for scene in scenes() {
        let mut all = Vec::from_iter(of_steps(&scene).into_iter().map(|(_, close_up)| close_up));
        for (hook, world) in scene.hook.iter().flat_map(|hook| std::iter::repeat(hook).zip(&hook.worlds)) {
            let mut run = FoldedRun::new(play(&world.script));
            let moments = [run.run().moment_of_mark(&hook.press).unwrap_or(0), run.run().len()];
            all.extend(moments.into_iter().filter_map(|moment| hook.picture.close_up(&mut run, moment, None)));
        }
        all.iter().for_each(assert_legible);
        checked += all.len();
    }
    assert!(checked > 140, "only {checked} close-ups were found");
}
