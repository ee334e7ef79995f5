use super::continuity::on_screen;
use super::*;
use crate::paint::path::Path;
use crate::paint::shape::{point, rect};

/// Its place, size and wire all depend on `x`.
fn machine(x: f64) -> Shape {
    let shape = Shape::new("machine".into(), point(x, 0.0), "").rect(rect(0.0, 0.0, x, 10.0), 2.0, "");
    shape.path(Path::at(0.0, -1.5).line_to(x, 50.0 - x), "")
}

fn show(animator: &mut Animator, picture: &[Shape]) {
    animator.retarget(picture.to_vec(), Viewport::scaled(100.0, 100.0, 1.0), CHANGE_MS);
}

#[track_caller]
fn assert_at(animator: &Animator, x: f64) {
    assert_eq!(on_screen(animator), [machine(x)]);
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
    animator.retarget(vec![machine(100.0)], animator.viewport, 0.0);
    assert_eq!((animator.is_moving(), animator.shapes), (false, vec![machine(100.0)]));
}

#[test]
fn a_steered_shape_ends_where_it_was_steered_to() {
    let mut animator = Animator::default();
    show(&mut animator, &[machine(20.0)]);
    show(&mut animator, &[machine(100.0)]);
    animator.steer(&machine(0.0).key, point(103.0, 0.0));
    assert_eq!(animator.tracks[0].at.x, 23.0);
    animator.advance(CHANGE_MS);
    assert_eq!(animator.tracks[0].at.x, 103.0);
}

#[test]
fn with_reduced_motion_a_shape_fades_in_at_its_new_place() {
    let picture =
        |x| vec![Shape::new("stays".into(), point(0.0, 0.0), ""), Shape::new("moves".into(), point(x, 0.0), "")];
    let seen = |animator: &Animator| Vec::from_iter(animator.shapes().map(|(_, at, opacity)| (at.x, opacity)));
    let mut animator = Animator::default();
    animator.retarget(picture(0.0), Viewport::default(), 0.0);
    animator.fade_to(picture(90.0), Viewport::default());
    assert_eq!(seen(&animator), [(0.0, 1.0), (90.0, super::FADE_FROM)]);
    animator.advance(super::FADE_MS);
    assert_eq!(seen(&animator), [(0.0, 1.0), (90.0, 1.0)]);
    assert!(!animator.is_moving());
}

#[test]
fn a_live_picture_waits_for_a_move_and_is_otherwise_there_at_once() {
    let (mut animator, viewport) = (Animator::default(), Viewport::scaled(100.0, 100.0, 1.0));
    animator.follow(vec![machine(10.0)], viewport, false);
    animator.follow(vec![machine(20.0)], viewport, false);
    assert_at(&animator, 20.0);
    animator.follow(vec![machine(100.0)], viewport, true);
    animator.advance(CHANGE_MS / 2.0);
    animator.follow(vec![machine(101.0)], viewport, false);
    assert_at(&animator, 60.0);
    animator.advance(CHANGE_MS / 2.0);
    assert_at(&animator, 101.0);
    assert!(!animator.is_moving());
}

#[test]
fn a_frame_only_has_work_for_the_shapes_that_changed() {
    let picture = |x, class| ["stays", "moves", "turns"].into_iter().zip([(0.0, ""), (x, ""), (0.0, class)]);
    let picture = |x, class| picture(x, class).map(|(key, (x, class))| Shape::new(key.into(), point(x, 0.0), class));
    let take_work = |animator: &mut Animator| -> Vec<_> {
        let done = |flag: &mut bool| !std::mem::replace(flag, true);
        animator.tracks.iter_mut().map(|track| [done(&mut track.is_placed), done(&mut track.is_formed)]).collect()
    };
    let mut animator = Animator::default();
    show(&mut animator, &picture(0.0, "old").collect::<Vec<_>>());
    take_work(&mut animator);
    show(&mut animator, &picture(90.0, "new").collect::<Vec<_>>());
    assert_eq!(take_work(&mut animator), [[false, false], [true, true], [true, true]]);
    animator.advance(16.0);
    assert_eq!(take_work(&mut animator), [[false, false], [true, false], [false, false]]);
}
