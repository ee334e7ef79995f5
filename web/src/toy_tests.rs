//! Every toy is played: its goal, its dials, its faults and its picture.

mod dials;
mod goals;
mod motion;
mod pictures;

use std::sync::Arc;

use kafka_lab_picture::close_up::{Content, Kind};
use kafka_lab_play::toy::{ControlKind, Game, Toy};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use web_platform::content::OpenerText;
use web_platform::course::SceneId;

use crate::content_tests::scenes;

/// How long a goal may take, in real time.
const WIN_MS: i64 = 30_000;
const FRAME_MS: i64 = 100;

/// Each with its scene's name.
fn games() -> impl Iterator<Item = (String, Game)> {
    toys().map(|(name, toy)| (name, Game::new(toy)))
}

fn toys() -> impl Iterator<Item = (String, Arc<Toy>)> {
    scenes().into_iter().filter_map(|scene| match scene.opener? {
        OpenerText::Wires => None,
        OpenerText::Toy(toy) => Some((scene.slug, Arc::new(*toy))),
    })
}

/// It would crash on the hosted site, where their handlers arrive later.
#[test]
fn a_scene_that_loads_without_the_features_uses_none() {
    let is_checked = |slug: &str| SceneId::from_slug(slug).is_some_and(|scene| !scene.may_use_features());
    let play = |script: &str| Run::play(&Script::parse(script).script);
    let course: Vec<_> = scenes().into_iter().filter(|scene| is_checked(&scene.slug)).collect();
    assert_eq!(course.len(), 11);
    for scene in course {
        let summary = scene.summary.and_then(|summary| summary.script);
        for script in summary.iter().chain([&scene.script]) {
            assert!(play(script).end().features().is_none(), "{}", scene.slug);
        }
    }
    for (name, toy) in toys().filter(|(name, _)| is_checked(name)) {
        let game = Game::new(toy);
        for (index, control) in game.toy().controls.iter().enumerate() {
            for position in 0..control.values.len().max(1) {
                let mut game = game.clone();
                match control.kind {
                    ControlKind::Button => game.press(index),
                    ControlKind::Key => {}
                    _ => game.turn(index, position),
                }
                game.advance(FRAME_MS);
                assert!(!game.uses_features(), "{name}: {} at {position}", control.id);
            }
        }
    }
}

fn game(scene: &str) -> Game {
    Game::new(toys().find(|(name, _)| name == scene).expect(scene).1)
}

/// Plays the simulated time that this much real time would be if the clock never lingered.
fn play(game: &mut Game, real_ms: i64) {
    let start_ms = game.clock_ms();
    let end_ms = start_ms + (real_ms * i64::from(game.toy().pace_ms) / 1_000) as f64;
    while (start_ms..end_ms).contains(&game.clock_ms()) {
        game.advance(FRAME_MS / 4);
    }
}

#[track_caller]
fn play_until(game: &mut Game, is_there: impl Fn(&Game) -> bool) {
    let has_arrived = (0..WIN_MS / FRAME_MS).any(|_| {
        game.advance(FRAME_MS);
        is_there(game)
    });
    assert!(has_arrived, "{:?}, under “{}”", game.goal(), game.frame().caption);
}

/// A scene's toy after these moves, with so many seconds of [`play`] after each. An empty move only waits.
fn after(scene: &str, moves: &[(&str, i64)]) -> Game {
    let mut game = game(scene);
    for (text, seconds) in moves {
        assert!(text.is_empty() || game.make(text), "{scene} has no move `{text}`");
        play(&mut game, seconds * 1_000);
    }
    game
}

/// With each dial at either end.
fn turned(start: &Game) -> Vec<Game> {
    let dials = start.toy().controls.iter().enumerate().filter(|(_, control)| control.kind.is_dial());
    let turns = dials.flat_map(|(index, dial)| [0, dial.values.len() - 1].map(|to| (index, to)));
    let turn = |(index, to)| {
        let mut game = start.clone();
        game.turn(index, to);
        game
    };
    turns.filter(|(index, to)| start.toy().controls[*index].start != *to).map(turn).collect()
}

fn is_won_in_time(game: &mut Game) -> bool {
    (0..WIN_MS / FRAME_MS).any(|_| {
        game.advance(FRAME_MS);
        game.goal().is_won()
    })
}

#[test]
fn every_lesson_but_the_first_opens_on_a_toy() {
    let names = Vec::from_iter(toys().map(|(name, _)| name));
    let without = scenes().into_iter().map(|scene| scene.slug).filter(|slug| !names.contains(slug));
    assert_eq!(Vec::from_iter(without), ["tracer", "01"]);
}

#[test]
fn a_demonstration_wins_within_thirty_seconds() {
    let lost = games().filter_map(|(name, mut game)| {
        game.demonstrate();
        (!is_won_in_time(&mut game)).then(|| format!("{name}: {} {}", game.goal().note, game.frame().caption))
    });
    assert_eq!(Vec::from_iter(lost), [""; 0]);
}

#[test]
fn no_goal_is_won_by_waiting_or_by_turning_one_dial_to_its_end() {
    let mut wins = Vec::new();
    for (name, start) in games() {
        for mut game in turned(&start).into_iter().chain([start]) {
            wins.extend(is_won_in_time(&mut game).then(|| format!("{name}: {:?}", game.controls())));
        }
    }
    assert_eq!(wins, [""; 0]);
}

#[test]
fn a_redeployed_group_has_settled() {
    let mut game = game("07");
    game.make("protocol: KIP-848");
    let frame = game.frame();
    assert!(frame.caption.contains("restart"), "{}", frame.caption);
    let Content::Rebalance(group) = game.close_up(Kind::Rebalance).content else { panic!("another close-up") };
    assert_eq!(Vec::from_iter(group.members.iter().map(|it| &it.body.status)), ["2 partitions"; 2]);
    assert_eq!(game.read("unread"), Some(0));
}

#[test]
fn a_typed_key_stays_text() {
    for (name, mut game) in games().filter(|(_, game)| game.toy().controls.iter().any(|it| it.kind == ControlKind::Key))
    {
        for key in ["zoë", "a b", "\"", "#x", "{key}", "x\ncrash 1", "partition=9", "<b>"] {
            game.send(key);
            play(&mut game, 500);
            let frame = game.frame();
            let mut cells = frame.worlds[0].stage.iter().flat_map(|stage| &stage.tapes).flat_map(|tape| &tape.cells);
            assert!(cells.any(|cell| cell.key.as_deref() == Some(key)), "{name}: {key:?}");
        }
        assert_eq!(game.read("down"), Some(0), "{name}");
    }
}

#[test]
fn a_toy_starts_over_at_its_limit() {
    let mut game = game("why-fast");
    let mut lengths = (0..1_500).map(|_| {
        game.advance(4 * FRAME_MS);
        game.read("log-end 1")
    });
    let mut before = lengths.next().flatten();
    assert!(lengths.any(|now| now < std::mem::replace(&mut before, now)));
}

#[test]
fn a_hand_that_is_slow_to_react_still_wins_within_45_seconds() {
    const REACTION_MS: i64 = 700;
    let wait = |game: &mut Game, ms: i64| (0..ms / FRAME_MS).for_each(|_| _ = game.advance(FRAME_MS));
    for (name, mut game) in games() {
        let mut elapsed_ms = 0;
        while !game.goal().is_won() {
            let wanted = game.winning_move();
            wait(&mut game, REACTION_MS);
            if wanted.is_some_and(|text| game.make(&text)) {
                wait(&mut game, REACTION_MS);
                elapsed_ms += REACTION_MS;
            }
            elapsed_ms += REACTION_MS;
            assert!(elapsed_ms <= 45_000, "{name}");
        }
    }
}
