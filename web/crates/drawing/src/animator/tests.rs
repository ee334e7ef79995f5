use super::*;
use crate::paint::element::path_data;
use crate::paint::shape::{point, rect};

/// Its place, size and wire all depend on `x`.
fn machine(x: f64) -> Shape {
    let shape = Shape::new("machine".into(), point(x, 0.0), "").rect(rect(0.0, 0.0, x, 10.0), 2.0, "");
    shape.path(path_data("M0 -1.5L# #", &[x, 50.0 - x]), "")
}

fn show(animator: &mut Animator, picture: &[Shape]) {
    animator.retarget(picture, Viewport::scaled(100.0, 100.0, 1.0), CHANGE_MS);
}

#[track_caller]
fn assert_at(animator: &Animator, x: f64) {
    let numbers = |shape: &Shape| (shape.at, Vec::from_iter(shape.inks.iter().map(morph::geometry)));
    assert_eq!(numbers(&animator.shapes[0]), numbers(&machine(x)));
}

#[test]
fn place_size_and_wires_turn_around_where_they_are_interrupted() {
    let mut animator = Animator::default();
    show(&mut animator, &[machine(20.0)]);
    assert!(!animator.is_moving(), "the first picture is simply there");
    show(&mut animator, &[machine(100.0)]);
    assert_at(&animator, 20.0);
    animator.advance(CHANGE_MS / 2.0);
    assert_at(&animator, 60.0);
    show(&mut animator, &[machine(20.0)]);
    assert_at(&animator, 60.0);
    animator.advance(CHANGE_MS / 2.0);
    assert_at(&animator, 30.0);
    // The same picture again doesn't restart the clock.
    show(&mut animator, &[machine(20.0)]);
    animator.advance(CHANGE_MS / 2.0);
    assert_eq!((animator.is_moving(), animator.shapes), (false, vec![machine(20.0)]));
}

#[test]
fn a_shape_that_is_fading_out_can_come_back() {
    let mut animator = Animator::default();
    show(&mut animator, &[machine(20.0)]);
    show(&mut animator, &[]);
    animator.advance(CHANGE_MS / 4.0);
    let faded = animator.tracks[0].opacity;
    show(&mut animator, &[machine(20.0)]);
    assert!(0.0 < faded && faded < 1.0 && animator.tracks[0].opacity == faded);
    show(&mut animator, &[]);
    animator.advance(CHANGE_MS);
    assert_eq!(animator.shapes, []);
}

#[test]
fn a_cut_ends_every_transition() {
    let mut animator = Animator::default();
    show(&mut animator, &[machine(20.0)]);
    show(&mut animator, &[machine(100.0)]);
    animator.retarget(&[machine(100.0)], animator.viewport, 0.0);
    assert_eq!((animator.is_moving(), animator.shapes), (false, vec![machine(100.0)]));
}

#[test]
fn a_steered_shape_ends_where_it_was_steered_to() {
    let mut animator = Animator::default();
    show(&mut animator, &[machine(20.0)]);
    show(&mut animator, &[machine(100.0)]);
    animator.steer("machine", point(103.0, 0.0));
    assert_eq!(animator.shapes[0].at.x, 23.0);
    animator.advance(CHANGE_MS);
    assert_eq!(animator.shapes[0].at.x, 103.0);
}

#[test]
fn with_reduced_motion_a_shape_fades_in_at_its_new_place() {
    let picture = |x| [Shape::new("stays".into(), point(0.0, 0.0), ""), Shape::new("moves".into(), point(x, 0.0), "")];
    let seen = |animator: &Animator| Vec::from_iter(animator.shapes().map(|(shape, opacity)| (shape.at.x, opacity)));
    let mut animator = Animator::default();
    animator.retarget(&picture(0.0), Viewport::default(), 0.0);
    animator.fade_to(&picture(90.0), Viewport::default());
    assert_eq!(seen(&animator), [(0.0, 1.0), (90.0, super::FADE_FROM)]);
    animator.advance(super::FADE_MS);
    assert_eq!(seen(&animator), [(0.0, 1.0), (90.0, 1.0)]);
    assert!(!animator.is_moving());
}
