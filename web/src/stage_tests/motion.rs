//! The animator on the lessons' own pictures.

use web_drawing::animator::continuity::assert_continuous;
use web_drawing::pictures::close_up::lesson_picture;

use super::{BOXES, DESKTOPS, Stop, close_ups, desktop, layers, layouts, play, scenes, stops_of, storyboard};

#[test]
fn nothing_jumps_forwards_backwards_or_when_interrupted_and_the_picture_is_reached() {
    let scenes = scenes();
    for (scene, (width, height)) in scenes.iter().flat_map(|scene| [(scene, DESKTOPS[1]), (scene, BOXES[0])]) {
        let (name, stops) = (&scene.slug, stops_of(&storyboard::of_steps(scene, &play(&scene.script))));
        let on_stage = stops.iter().zip(layouts(&stops, &desktop((width, height))));
        let on_stage =
            on_stage.map(|(Stop { frame, .. }, it)| (layers::draw(layers::STANDARD, frame, &it), it.viewport()));
        let close_ups =
            close_ups::of_steps(scene).into_iter().map(|(_, it)| lesson_picture(&it, (width, Some(height))));
        let pictures = [Vec::from_iter(on_stage), close_ups.collect()].into_iter().max_by_key(Vec::len).unwrap();
        assert_continuous(name, &pictures);
    }
}
