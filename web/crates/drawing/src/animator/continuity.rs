//! The check that tests apply to motion. It plays pictures forwards and backwards, and interrupts every third move.

use super::glide::Glide;
use super::{Animator, CHANGE_MS};
use crate::paint::shape::{Ink, Shape};
use crate::paint::viewport::Viewport;

const FRAMES: u8 = 10;

/// A shape's place, the size of its first box, and the points of its wire.
fn geometry(shape: &Shape) -> Vec<f64> {
    let form = match shape.inks.first() {
        Some(Ink::Rect { bounds, .. }) => vec![bounds.width, bounds.height],
        Some(Ink::Path { d, class }) if *class == "wire-line" || class.contains("cv-wire") => {
            d.split(['M', 'L', 'Q', 'C', ' ']).flat_map(str::parse).collect()
        }
        _ => Vec::new(),
    };
    [vec![shape.at.x, shape.at.y], form].concat()
}

fn is_machine_or_wire(shape: &Shape) -> bool {
    shape.inks.iter().any(|ink| matches!(ink, Ink::Rect { class: "machine-body" | "wire-port", .. }))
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

/// Each picture's index, and whether the move to it is interrupted.
fn turns(count: usize) -> impl Iterator<Item = (usize, bool)> {
    (0..count).chain((0..count).rev()).enumerate().map(|(turn, stop)| (stop, turn % 3 == 1))
}

/// Follows an animator that has just set out from one picture to another. Returns how many frames moved something.
fn follow(name: &str, animator: &mut Animator, [from, to]: [&[Shape]; 2], is_interrupted: bool) -> usize {
    let start = on_screen(animator);
    let jumps = start.iter().find(|it| largest_move(from, std::slice::from_ref(it)) >= 0.02);
    assert_eq!(jumps.map(|it| &it.key), None, "{name}: a shape jumps");
    let (way, mut moving_frames) = (largest_move(&start, to), 0);
    for _ in 0..if is_interrupted { FRAMES / 3 } else { FRAMES } {
        let before = on_screen(animator);
        animator.advance(CHANGE_MS / f64::from(FRAMES));
        let step = largest_move(&before, &on_screen(animator));
        assert!(step <= 0.3 * way + 0.02, "{name}: {step} of {way} px in one frame");
        moving_frames += usize::from(step > 0.0);
    }
    if !is_interrupted {
        assert_eq!(on_screen(animator), to, "{name}");
        assert!(!animator.is_moving() && animator.shapes().all(|(_, opacity)| opacity == 1.0), "{name}");
    }
    moving_frames
}

/// # Panics
/// Something jumps, a picture isn't reached, or hardly anything moves.
pub fn assert_continuous(name: &str, pictures: &[(Vec<Shape>, Viewport)]) {
    let (mut animator, mut moving_frames) = (Animator::default(), 0);
    for (stop, is_interrupted) in turns(pictures.len()) {
        let ((picture, viewport), before) = (&pictures[stop], on_screen(&animator));
        animator.retarget(picture, *viewport, CHANGE_MS);
        moving_frames += follow(&format!("{name}, stop {stop}"), &mut animator, [&before, picture], is_interrupted);
        assert!(is_interrupted || animator.viewport() == *viewport, "{name}, stop {stop}");
    }
    assert!(moving_frames > 6 * pictures.len(), "{name}: {moving_frames}");
}

/// The same for a live picture, whose animator only exists during a move. `moves` is the view's decision to glide
/// from one picture to another. Returns how many frames moved something.
///
/// # Panics
/// Something jumps, or a picture isn't reached.
#[must_use]
pub fn assert_glides(name: &str, pictures: &[Vec<Shape>], moves: impl Fn([usize; 2]) -> bool) -> usize {
    let (mut glide, mut moving_frames, mut last) = (Glide::default(), 0, None);
    for (stop, is_interrupted) in turns(pictures.len()) {
        if let Some(last) = last.replace(stop).filter(|last| !moves([*last, stop])) {
            let fixtures = Vec::from_iter(pictures[stop].iter().filter(|it| is_machine_or_wire(it)).cloned());
            assert!(
                fixtures.len() > 2 && largest_move(&pictures[last], &fixtures) < 0.02,
                "{name}, stop {stop}: a cut"
            );
            glide.retarget(pictures[stop].clone(), false);
            continue;
        }
        let before = glide.animator.as_ref().map_or_else(|| glide.shapes.clone(), on_screen);
        glide.retarget(pictures[stop].clone(), true);
        let animator = glide.animator.as_mut().expect("a move");
        moving_frames += follow(&format!("{name}, stop {stop}"), animator, [&before, &pictures[stop]], is_interrupted);
        glide.animator.take_if(|it| !it.is_moving());
    }
    moving_frames
}
