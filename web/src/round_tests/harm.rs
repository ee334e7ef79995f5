//! The picture that an answer ends on agrees with its verdict.

use std::sync::Arc;

use kafka_lab_analysis::words::Noun;
use kafka_lab_content::picture::PictureText;
use kafka_lab_content::ruling::Ruling;
use kafka_lab_model::ids::Endpoint;
use kafka_lab_model::seam::Part;
use kafka_lab_parts::round::{self, Answer, Board, Turn, with_names};
use kafka_lab_picture::close_up::Content;
use kafka_lab_picture::cluster::Tone;
use kafka_lab_picture::fold::FoldedRun;

use super::{round_pictures, seeds};
use crate::stage_tests::BOXES;
use web_drawing::pictures::stage::layers;
use web_drawing::pictures::stage::layout::{Layout, View};
use web_widgets::by_hand::{Clip, words};

/// The red shapes in a clip's last picture on a phone, each by its words. Crashed machines have a look of their own.
pub(crate) fn harm_marks(clip: &Clip) -> Vec<String> {
    let close_up = clip.picture.close_up(&mut FoldedRun::new(Arc::clone(&clip.run)), clip.moments.end, None);
    if let Some(close_up) = close_up {
        let Content::Rebalance(group) = &close_up.content else { panic!("no round has this picture") };
        let unread = group.lanes.iter().filter(|lane| lane.reader.is_none()).map(|_| "no reader".to_owned());
        let members = group.members.iter().filter(|it| it.body.tone == Tone::Danger).map(|it| it.body.status.clone());
        let svg = web_drawing::pictures::close_up::picture(&close_up, (BOXES[0].0, Some(BOXES[0].1)));
        let marks = close_up.marks.iter().map(|(_, text)| text.clone()).filter(|text| svg.contains(text));
        return unread.chain(members).chain(marks).collect();
    }
    let frame = clip.last_frame();
    let view = View { height_px: Some(BOXES[0].1), ..View::of_width(BOXES[0].0) }.without_buttons();
    let shapes = layers::draw(layers::STANDARD, &frame, &Layout::of(&frame, &view));
    let mut marks = Vec::new();
    for shape in shapes.iter().filter(|shape| shape.class.contains("danger") || shape.class.contains("is-lost")) {
        let texts: Vec<_> = shape.text_bounds().map(|(text, _)| text).collect();
        marks.push(if texts.is_empty() { format!("<{}>", shape.key) } else { texts.join(" ") });
    }
    let producers = frame.actors.iter().filter(|actor| matches!(actor.id, Endpoint::Producer(_)));
    let red_notes = producers.flat_map(|actor| &actor.lines).filter(|line| line.speaks_of(Noun::Danger));
    // A note alone is too small to show a harm, but it would contradict "No harm done".
    if clip.picture.ruling == Some(Ruling::Harmless) {
        marks.extend(red_notes.map(ToString::to_string));
    }
    marks
}

/// Kafka's answer, and every other that differs from it in one field. For most boards, that is every answer.
pub(crate) fn answers_near_kafkas(board: &Board) -> Vec<Answer> {
    let mut answers = vec![board.kafka_answer()];
    for (field, range) in board.fields().into_iter().enumerate() {
        for number in range.filter(|number| *number != board.kafka_answer().0[field]) {
            let mut answer = board.kafka_answer();
            answer.0[field] = number;
            answers.push(answer);
        }
    }
    answers
}

/// Returns the verdict and the marks.
fn assert_agrees(turn: &Turn, answer: &Answer, picture: &PictureText) -> String {
    let (board, outcome) = (&turn.stop.board, turn.play(answer));
    let clip = Clip::of_outcome(board, answer, &outcome, picture);
    let marks = harm_marks(&clip);
    let verdict = match &outcome.harm {
        Some(harm) => format!("{} {}", words::HARM, with_names(&harm.text)),
        None => format!("{} {}", words::NO_HARM, words::harmless(board, answer)),
    };
    assert_eq!(marks.is_empty(), outcome.harm.is_none(), "{verdict} {marks:?} after {answer:?} to\n{}", turn.opening());
    let mut report = format!("  {}: {verdict}\n", words::action(board, answer));
    if !marks.is_empty() {
        report += &format!("    red: {}\n", marks.join(" | "));
    }
    let frame = clip.last_frame();
    assert!(frame.metadata.is_none(), "it would push the producers under the brokers");
    for refusal in frame.picture.verdicts.iter().filter(|verdict| verdict.blocked) {
        assert_eq!([&refusal.headline, &refusal.detail], ["refused", ""], "the learner gave no reason");
    }
    report
}

#[test]
fn a_mark_of_harm_is_drawn_exactly_when_the_verdict_is_harmful() {
    for (part, picture) in round_pictures() {
        for seed in seeds(1) {
            for turn in round::draw(part, seed) {
                // Seeds repeat the same kinds of decision, so each tries two more of the other answers.
                let answers = answers_near_kafkas(&turn.stop.board);
                let others = answers[1..].iter().cycle().skip(2 * seed as usize).take(2);
                for answer in answers[..1].iter().chain(others) {
                    assert_agrees(&turn, answer, &picture);
                }
            }
        }
    }
}

#[test]
fn each_answer_has_its_verdict_and_its_marks() {
    let mut report = String::new();
    for (part, picture) in round_pictures() {
        for turn in round::draw(part, 7) {
            let board = &turn.stop.board;
            report += &format!("{} {}\n", part.scene(), words::describe(board).trim_end());
            let step = if part == Part::AssignPartitions { 5 } else { 1 };
            for answer in answers_near_kafkas(board).iter().step_by(step) {
                report += &assert_agrees(&turn, answer, &picture);
            }
        }
    }
    expect_test::expect_file!["seed_7.txt"].assert_eq(&report);
}
