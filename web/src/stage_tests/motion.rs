//! The animator on the lessons' own pictures.

use web_drawing::animator::{Animator, CHANGE_MS};
use web_drawing::paint::shape::{Ink, Shape};
use web_drawing::pictures::close_up::lesson_picture;

use super::{DESKTOPS, close_ups, desktop, layers, layouts, play, scenes, stops_of, storyboard};

const FRAMES: u8 = 10;

/// A shape's place, the size of its first box, and the points of its wire.
fn geometry(shape: &Shape) -> Vec<f64> {
    let form = match shape.inks.first() {
        Some(Ink::Rect { bounds, .. }) => vec![bounds.width, bounds.height],
        Some(Ink::Path { d, class: "wire-line" }) => d.split(['M', 'L', 'Q', 'C', ' ']).flat_map(str::parse).collect(),
        _ => Vec::new(),
    };
    [vec![shape.at.x, shape.at.y], form].concat()
}

fn distance(one: &Shape, other: &Shape) -> f64 {
    geometry(one).iter().zip(geometry(other)).map(|(a, b)| (a - b).abs()).fold(0.0, f64::max)
}

fn on_screen(animator: &Animator) -> Vec<Shape> {
    animator.shapes().map(|(shape, _)| shape.clone()).collect()
}

/// How far the shape that moved most has moved.
fn largest_move(before: &[Shape], after: &[Shape]) -> f64 {
    let moved = |shape: &Shape| Some(distance(shape, before.iter().find(|old| old.key == shape.key)?));
    after.iter().filter_map(moved).fold(0.0, f64::max)
}

#[test]
fn nothing_jumps_forwards_backwards_or_when_interrupted_and_the_picture_is_reached() {
    let (width, height) = DESKTOPS[1];
    for scene in scenes() {
        let (name, stops) = (&scene.slug, stops_of(&storyboard::of_steps(&scene, &play(&scene.script))));
        let on_stage = stops.iter().zip(layouts(&stops, &desktop((width, height))));
        let on_stage = on_stage.map(|((frame, _), it)| (layers::draw(layers::STANDARD, frame, &it), it.viewport()));
        let close_ups =
            close_ups::of_steps(&scene).into_iter().map(|(_, it)| lesson_picture(&it, (width, Some(height))));
        let pictures = [Vec::from_iter(on_stage), close_ups.collect()].into_iter().max_by_key(Vec::len).unwrap();
        let (mut animator, mut moving_frames) = (Animator::default(), 0);
        for (turn, stop) in (0..pictures.len()).chain((0..pictures.len()).rev()).enumerate() {
            let (picture, viewport) = pictures[stop].clone();
            let before = on_screen(&animator);
            animator.retarget(&picture, viewport, CHANGE_MS);
            assert!(largest_move(&before, &on_screen(&animator)) < 0.02, "{name} jumps on the way to stop {stop}");
            let (way, is_interrupted) = (largest_move(&on_screen(&animator), &picture), turn % 3 == 1);
            for _ in 0..if is_interrupted { FRAMES / 3 } else { FRAMES } {
                let before = on_screen(&animator);
                animator.advance(CHANGE_MS / f64::from(FRAMES));
                let step = largest_move(&before, &on_screen(&animator));
                assert!(step <= 0.3 * way + 0.02, "{name}, stop {stop}: {step} of {way} px in one frame");
                moving_frames += usize::from(step > 0.0);
            }
            if !is_interrupted {
                assert_eq!((on_screen(&animator), animator.viewport()), (picture, viewport), "{name}, stop {stop}");
                assert!(!animator.is_moving() && animator.shapes().all(|(_, opacity)| opacity == 1.0));
            }
        }
        assert!(moving_frames > 6 * pictures.len(), "{name}: {moving_frames}");
    }
}
