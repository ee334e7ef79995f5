//! The pictures of every scene, at the widths that they are read at.

use std::sync::Arc;

use kafka_lab::command::Script;
use kafka_lab::frame::Frame;
use kafka_lab::goal::{Quantity, Sight};
use kafka_lab::timeline::Run;

use super::layers;
use super::layout::tests::seen_texts;
use super::layout::{Answer, Layout, View};
use super::shape::Bounds;
use crate::content::SceneText;
use crate::content::fetch::read;
use crate::content::packed;
use crate::course::SceneId;
use crate::player::{Beat, Moment};
use crate::scene::{reel_of, stage_question};

const WIDTHS_PX: [f64; 3] = [390.0, 820.0, 928.0];

/// Each picture that a reader stops at or sees go by, with the answer that waits there if something is asked.
fn each(check: impl Fn(&str, &Frame, &Layout)) {
    for scene in SceneId::lessons() {
        let name = format!("{scene}.bin");
        let scene: SceneText = read(&name, packed::file(&name).expect("it is built")).expect("it can be read");
        let run = Arc::new(Run::play(&Script::parse(&scene.script).script));
        let at = |mark: &str| run.moment_of_mark(mark).expect("the content compiler compared the marks");
        let reel = reel_of(&run);
        let asks_at =
            |moment: usize| scene.beats.iter().any(|beat| beat.ask.as_ref().is_some_and(|ask| at(&ask.at) == moment));
        let seen = Beat::all(&run).into_iter().zip(1..).filter(|(beat, moment)| !beat.routine || asks_at(*moment));
        let moments = seen.map(|(_, moment)| moment);
        let mut last = Frame::default();
        for moment in moments {
            let Some(beat) = scene.beats.iter().rfind(|beat| at(&beat.id) <= moment) else { continue };
            let mut frame = reel.frame_at(Moment(moment), None);
            frame.keep_to(beat.terms);
            let ask = beat.ask.as_ref().filter(|ask| at(&ask.at) == moment);
            if frame == last && ask.is_none() {
                continue;
            }
            let question =
                ask.and_then(|ask| stage_question(&Quantity::parse(&ask.subject)?, &Sight::new(&run, moment)));
            let answer = question.map(|question| Answer::of(question, None, &frame));
            for width_px in WIDTHS_PX {
                let view = View { answer: answer.clone(), ..View::of_width(width_px) };
                let what = format!("{}, {}, event {moment}, {width_px} px", scene.slug, beat.id);
                check(&what, &frame, &Layout::of(&frame, &view));
            }
            last = frame;
        }
    }
}

/// The key of the shape that a text is on.
fn shape_of(text: &str) -> &str {
    text.split_once(": ").map_or(text, |(key, _)| key)
}

#[test]
fn no_label_lies_on_another_and_on_wide_stages_no_message_on_a_label() {
    let is_wide = |layout: &Layout| layout.width_px > 700.0;
    let problems = std::cell::RefCell::new(Vec::new());
    each(|name, frame, layout| {
        let shapes = layers::draw(layers::STANDARD, frame, layout);
        let texts = seen_texts(&shapes, layout);
        let messages = shapes.iter().filter(|shape| shape.key.starts_with("message/") && is_wide(layout));
        let capsules =
            messages.filter_map(|shape| Some((shape.key.clone(), shape.target.as_ref()?.hit.moved(shape.at))));
        let all: Vec<(String, Bounds)> = texts.iter().cloned().chain(capsules).collect();
        for (index, (first, first_bounds)) in texts.iter().enumerate() {
            for (second, second_bounds) in &all[index + 1..] {
                // What is written on a cell is measured with the cells, and what is amiss on a link goes on beneath.
                let (one, other) = (shape_of(first), shape_of(second));
                let is_meant = one == other || other.starts_with("message/") && one.starts_with("wire/");
                if !is_meant && first_bounds.overlaps(*second_bounds) {
                    problems.borrow_mut().push(format!("{name}: {first} and {second}"));
                }
            }
        }
    });
    let problems = problems.into_inner();
    assert!(problems.is_empty(), "{} times, as in\n{}", problems.len(), problems.join("\n"));
}
