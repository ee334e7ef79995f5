//! Plays the closing shops and opening day on right and wrong code.

mod closing;
mod day;

use std::fs;
use std::iter::repeat_with;

use kafka_lab_content::shop::CaptionedScript;
use kafka_lab_model::seam::Part;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;

use crate::content_tests::practices;
use web_drawing::pictures::cluster::legibility::assert_legible_at;
use web_shop::lineup::{Author, Lineup};
use web_shop::replay::{Picture, Replay};

fn parts_file(path: &str) -> String {
    fs::read_to_string(format!("{}/../core/crates/parts/{path}", env!("CARGO_MANIFEST_DIR"))).expect(path)
}

/// The solution of each exercise's first level, which for five of them is also the last.
fn first_levels() -> Lineup {
    let (mut lineup, practices) = (Lineup::default(), practices());
    for part in Part::ALL {
        let (_, practice) = practices.iter().find(|(slug, _)| slug == part.scene()).unwrap();
        let levels = &practice.build.as_ref().unwrap().levels;
        lineup.set(part, if levels.len() > 1 { Author::LevelOne } else { Author::Learner }, &levels[0].solution.code);
    }
    lineup
}

fn finish<T>(step: impl FnMut() -> Option<T>) -> T {
    repeat_with(step).flatten().next().unwrap()
}

/// In windows of 1440 × 900, 1280 × 640 and 390 × 664, and in a 720 px embed.
fn assert_legible(picture: &Picture) {
    assert_legible_at(&picture.frame, &picture.pins, &[(955.0, 650.0), (850.0, 410.0), (380.0, 420.0), (414.0, 500.0)]);
}

fn real_seconds(replay: &Replay) -> f64 {
    (0..replay.end_ms).map(|ms| 0.001 / replay.speed_at(ms)).sum()
}

fn assert_played_whole(script: &CaptionedScript, run: &Run) {
    assert_eq!(Script::parse(&script.0).problems, []);
    let refusal = run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_)));
    assert!(refusal.is_none() && !run.is_cut(), "{refusal:?} {:?} in {}", run.end().failed_decision(), script.0);
}
