//! Every round's boards and clips fit a phone, and agree with their verdicts. The core tests its decisions.
//! `ROUNDS=200` draws more of them.

pub(crate) mod harm;

use kafka_lab_analysis::summary::Summarizer;
use kafka_lab_content::model::RoundText;
use kafka_lab_content::picture::PictureText;
use kafka_lab_model::seam::Part;
use kafka_lab_parts::round::{self, Answer, Board};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

use crate::content_tests::{practices, scenes};
use crate::stage_tests::assert_clip_fits;
use web_drawing::paint::shape::{Bounds, Shape, collisions, grow};
use web_drawing::pictures::board::{self, InputKind};
use web_widgets::by_hand::{Clip, words};

/// With each field at each of its values: no text is cut or covered, and a finger can reach every answer.
pub(crate) fn assert_board_fits(board: &Board) {
    let is_inside =
        |it: &Bounds| it.x >= 0.0 && it.y >= 0.0 && it.right() <= board::WIDTH && it.bottom() <= board::HEIGHT;
    for (field, range) in board.fields().into_iter().enumerate() {
        for number in range {
            let mut answer = board.untouched();
            answer.0[field] = number;
            let drawing = board::draw(board, &answer);
            let texts = Vec::from_iter(drawing.shapes.iter().flat_map(Shape::text_bounds));
            let inputs = Vec::from_iter(drawing.inputs.iter().map(|it| (it.label.as_str(), grow(it.bounds, -0.05))));
            let mut problems = [collisions(&texts), collisions(&inputs)].concat();
            let cut = texts.iter().chain(&inputs).filter(|(text, area)| text.contains('…') || !is_inside(area));
            problems.extend(cut.map(|(text, _)| format!("`{text}` is cut")));
            let small = inputs.iter().filter(|(_, area)| area.width.min(area.height) < 40.0);
            problems.extend(small.map(|(text, _)| format!("`{text}` is small")));
            assert!(problems.is_empty(), "{problems:?} in {}", words::describe(board));
            let sets_it = |kind| !matches!(kind, InputKind::Radio(own) if own != number);
            let is_offered = drawing.inputs.iter().any(|input| input.field == field && sets_it(input.kind));
            assert!(is_offered || board.part() == Part::AssignPartitions && number == Board::NOBODY, "{answer:?}");
        }
    }
}

fn seeds(in_ci: u64) -> std::ops::Range<u64> {
    0..std::env::var("ROUNDS").map_or(in_ci, |count| count.parse().unwrap())
}

/// Each part that has a round, with the picture of its clips.
fn round_pictures() -> Vec<(Part, PictureText)> {
    let (scenes, practices, mut pictures) = (scenes(), practices(), Vec::new());
    for part in Part::ALL {
        let text = &practices.iter().find(|(slug, _)| slug == part.scene()).unwrap().1.round;
        assert_eq!(text.is_some(), round::has_round(part));
        let Some(text) = text else { continue };
        let scene = scenes.iter().find(|scene| scene.slug == part.scene()).unwrap();
        assert!(scene.beats.iter().all(|step| step.goal.is_none()), "the round takes the place of {part:?}'s goals");
        let (_, picture) = scene.exercise_pictures.iter().find(|(id, _)| id == RoundText::ID).unwrap();
        pictures.push((part, PictureText { cast: round::cast(&text.topic), ..picture.clone() }));
    }
    pictures
}

#[test]
fn every_decision_fits_a_phone_and_so_does_what_comes_of_it() {
    for (part, picture) in round_pictures() {
        for turn in seeds(2).flat_map(|seed| round::draw(part, seed)) {
            let board = &turn.stop.board;
            turn.stop.lead_in.iter().chain([board]).for_each(assert_board_fits);
            let first = Answer(board.fields().iter().map(|range| *range.start()).collect());
            let last = Answer(board.fields().iter().map(|range| *range.end()).collect());
            for answer in [board.kafka_answer(), first, last] {
                assert_clip_fits(&Clip::of_outcome(board, &answer, &turn.play(&answer), &picture));
            }
        }
    }
}

#[test]
fn a_wrong_reason_is_only_said_to_lose_records_if_its_run_does() {
    for (slug, practice) in practices().iter() {
        for reason in practice.round.iter().flat_map(|round| &round.wrong) {
            let Some(myth) = practice.myths.iter().find(|myth| reason.myth.as_ref() == Some(&myth.id)) else {
                continue;
            };
            let told = format!("{:?}", reason.told).replace("not lost", "");
            let run = Run::play(&Script::parse(&myth.script).script);
            let lost = Summarizer::with_history(run.events()).counts().lost;
            assert!(lost > 0 || !told.contains("lost"), "{slug}: {told}");
        }
    }
}
