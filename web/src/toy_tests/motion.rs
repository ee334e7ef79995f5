//! A toy is true in every frame: nothing is shown before its cause, and nothing that travels hides anything.

use kafka_lab_play::toy::{Game, Place};
use web_drawing::pictures::toy::film::Film;

use super::pictures::{DESKTOP, PHONE};
use super::{game, games, turned};

const FRAME_MS: i64 = 20;

/// The first problem in each box. CI watches every third case, in one of the boxes.
fn problems(cases: impl Iterator<Item = (String, Game)>) -> Vec<String> {
    let is_full = std::env::var_os("LAB_FULL").is_some();
    let cases = cases.flat_map(|case| [(case.clone(), DESKTOP), (case, PHONE)]).step_by(if is_full { 1 } else { 3 });
    let first_problem = |((name, mut game), size): ((String, Game), _)| {
        let mut film = Film::new(&game, size);
        (0..if is_full { 20_000 } else { 4_000 }).step_by(FRAME_MS as usize).find_map(|ms| {
            game.advance(FRAME_MS);
            Some(format!("{name} at {size:?}, after {ms} ms: {}", film.next(&game, FRAME_MS as f64).first()?))
        })
    };
    cases.filter_map(first_problem).collect()
}

#[test]
fn every_frame_is_true_on_the_way_to_the_goal() {
    let cases = games().map(|(name, mut game)| {
        game.demonstrate();
        (name, game)
    });
    assert_eq!(problems(cases), [""; 0]);
}

#[test]
fn every_frame_is_true_with_any_dial_at_either_end() {
    let named = |name: &str, game: Game| (format!("{name} with {:?}", game.controls()), game);
    let cases = games().flat_map(|(name, start)| turned(&start).into_iter().map(move |game| named(&name, game)));
    assert_eq!(problems(cases), [""; 0]);
}

#[test]
fn every_frame_is_true_after_a_crash() {
    let cases = games().map(|(name, mut game)| {
        let crash = game.faults(Place::Machine(kafka_lab_model::ids::BrokerId(1).into())).remove(0);
        game.inject(&crash);
        (name, game)
    });
    assert_eq!(problems(cases), [""; 0]);
}

#[test]
fn a_picture_that_skips_a_hop_is_caught() {
    for scene in ["04", "07", "08"] {
        let mut game = game(scene);
        let mut film = Film::new(&game, DESKTOP);
        game.advance(1_500);
        let problems = film.next(&game, 1_500.0);
        assert!(problems.iter().any(|it| it.contains("before it has arrived")), "{scene}: {problems:?}");
    }
}

#[test]
fn a_hop_takes_a_quarter_of_a_second_to_watch_however_fast_the_network_is() {
    for scene in ["02a", "04", "why-fast"] {
        let (mut game, mut seen) = (game(scene), Vec::new());
        for _ in 0..200 {
            game.advance(10);
            seen.extend(game.frame().worlds[0].stage.iter().flat_map(|stage| &stage.messages).map(|it| it.id));
        }
        // The first may have left before the film began, and the last may not have arrived.
        let middle = seen[seen.len() / 2];
        let frames = seen.iter().filter(|id| **id == middle).count();
        assert!((24..=26).contains(&frames), "{scene}: {middle} for {frames} frames");
    }
}
