//! The check that tests apply to motion. It plays pictures forwards and backwards, and interrupts every third move.

use super::{Animator, CHANGE_MS};
use crate::paint::shape::{Ink, Role, Shape};
use crate::paint::viewport::Viewport;

const FRAMES: u8 = 10;

/// A shape's place, the size of its first box, and the points of its wire.
fn geometry(shape: &Shape) -> Vec<f64> {
    let form = match shape.inks.first() {
        Some(Ink::Rect { bounds, .. }) => vec![bounds.width, bounds.height],
        Some(Ink::Path { path, .. }) if shape.role == Role::Wire => path.numbers().to_vec(),
        _ => Vec::new(),
    };
    [vec![shape.at.x, shape.at.y], form].concat()
}

fn distance(one: &Shape, other: &Shape) -> f64 {
    geometry(one).iter().zip(geometry(other)).map(|(a, b)| (a - b).abs()).fold(0.0, f64::max)
}

pub(super) fn on_screen(animator: &Animator) -> Vec<Shape> {
    animator.shapes().map(|(shape, at, _)| Shape { at, ..shape.clone() }).collect()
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
        assert!(!animator.is_moving() && animator.shapes().all(|(.., opacity)| opacity == 1.0), "{name}");
    }
    moving_frames
}

/// # Panics
/// Something jumps, a picture isn't reached, or hardly anything moves.
pub fn assert_continuous(name: &str, pictures: &[(Vec<Shape>, Viewport)]) {
    let (mut animator, mut moving_frames) = (Animator::default(), 0);
    for (stop, is_interrupted) in turns(pictures.len()) {
        let ((picture, viewport), before) = (&pictures[stop], on_screen(&animator));
        animator.retarget(picture.clone(), *viewport, CHANGE_MS);
        moving_frames += follow(&format!("{name}, stop {stop}"), &mut animator, [&before, picture], is_interrupted);
        assert!(is_interrupted || animator.viewport() == *viewport, "{name}, stop {stop}");
    }
    assert!(moving_frames > 6 * pictures.len(), "{name}: {moving_frames}");
}

/// The same for a live picture. `moves` is the view's decision to glide from one picture to another.
/// Returns how many frames moved something.
///
/// # Panics
/// Something jumps, or a picture isn't reached.
#[must_use]
pub fn assert_glides(name: &str, pictures: &[Vec<Shape>], moves: impl Fn([usize; 2]) -> bool) -> usize {
    let (mut animator, mut moving_frames, mut last) = (Animator::default(), 0, None);
    for (stop, is_interrupted) in turns(pictures.len()) {
        let (picture, before) = (&pictures[stop], on_screen(&animator));
        let unmoved = last.replace(stop).filter(|last| !moves([*last, stop]));
        animator.follow(picture.clone(), Viewport::scaled(1.0, 1.0, 1.0), unmoved.is_none());
        if let Some(last) = unmoved {
            let fixtures = picture.iter().filter(|shape| matches!(shape.role, Role::Machine(_) | Role::Wire));
            let fixtures: Vec<_> = fixtures.cloned().collect();
            let is_still = fixtures.len() > 2 && largest_move(&pictures[last], &fixtures) < 0.02;
            assert!(is_still, "{name}, stop {stop}: a cut");
        } else {
            moving_frames += follow(&format!("{name}, stop {stop}"), &mut animator, [&before, picture], is_interrupted);
        }
    }
    moving_frames
}
