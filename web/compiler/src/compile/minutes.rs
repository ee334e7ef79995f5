//! How long a scene takes: reading at 220 words a minute, what is watched at the speed that it plays at, 10 seconds for
//! each question and each thing to try, and 20 for a goal. It counts the path: the opener, the main steps, the
//! round and the ending. The part can be skipped, so it isn't counted, and neither is anything that has a card.

use std::collections::BTreeSet;

use kafka_lab_sim::timeline::Run;

use crate::model::{Block, Change, Inline, LanguageText, PartKind, PieceText, ProgramText, SceneText};
use crate::pacing::beat::{Beat, Moment};
use crate::pacing::clock::Schedule;
use crate::picture::Pacing;

const WORDS_A_MINUTE: f64 = 220.0;
const MS_A_MINUTE: f64 = 60_000.0;
const MS_A_QUESTION: f64 = 10_000.0;
const MS_A_GOAL: f64 = 20_000.0;
/// Every toy has a tested way to win in this time.
const MS_A_TOY: f64 = 30_000.0;
/// Three decisions with their runs, and one question.
const MS_A_ROUND: f64 = 60_000.0;
/// What a closing shop plays for on average, with its trouble.
const MS_A_SHOP: f64 = 22_000.0;

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "some minutes")]
pub(crate) fn assign(scene: &mut SceneText, run: &Run) {
    let minutes = counted(scene, run);
    scene.minutes = (minutes.round() as u32).max(1);
    scene.seconds = (minutes * 60.0).ceil() as u32;
}

/// In minutes.
fn counted(scene: &SceneText, run: &Run) -> f64 {
    let SceneText { lead, opener, beats, programs, .. } = scene;
    let counted = beats.iter().take_while(|beat| !beat.is_deeper);
    let (mut words, mut questions, mut goals) = (lead.split_whitespace().count(), 0i32, 0i32);
    let mut shown = BTreeSet::new();
    for beat in counted {
        shown.extend(beat.text.iter().chain(&beat.after).filter_map(|piece| piece.program));
        words += in_spans(&beat.title) + in_pieces(&beat.text) + in_pieces(&beat.after);
        questions += i32::from(beat.opens_batch);
        goals += i32::from(beat.goal.is_some());
        if let Some(ask) = &beat.ask {
            words += in_spans(&ask.question);
            words += ask.choices.iter().map(|choice| choice.label.split_whitespace().count()).sum::<usize>();
            questions += 1;
        }
    }
    let ending = scene.parts.iter().filter(|part| part.kind == PartKind::Card);
    words += ending.flat_map(|part| &part.printed).map(in_block).sum::<usize>();
    // Only the course's scenes are numbered, and only they end in the shop.
    let shop_ms = if scene.slug.starts_with(|first: char| first.is_ascii_digit()) { MS_A_SHOP } else { 0.0 };
    words += shown.into_iter().filter_map(|index| programs.get(index)).map(in_program).sum::<usize>();
    let deeper = beats.iter().find(|beat| beat.is_deeper).map(|beat| beat.id.as_str());
    let watched_ms = plays_ms(run, deeper, &Pacing::of(beats)) + opener.as_ref().map_or(0.0, |_| MS_A_TOY);
    #[expect(clippy::cast_precision_loss, reason = "some thousand words")]
    let reading = words as f64 / WORDS_A_MINUTE;
    let round_ms = if scene.parts.iter().any(|part| part.kind == PartKind::Round) { MS_A_ROUND } else { 0.0 };
    let acting_ms = f64::from(questions) * MS_A_QUESTION + f64::from(goals) * MS_A_GOAL + round_ms;
    reading + (watched_ms + shop_ms + acting_ms) / MS_A_MINUTE
}

/// How long the run plays up to a mark.
fn plays_ms(run: &Run, to: Option<&str>, pacing: &Pacing) -> f64 {
    let beats = pacing.apply(&Beat::all(run), run);
    let schedule = Schedule::of(beats, false);
    schedule.rest_ms(Moment(to.and_then(|mark| run.moment_of_mark(mark)).unwrap_or(run.len())))
}

/// One language is read. Of a program that grows, only the marked lines are.
fn in_program(program: &ProgramText) -> usize {
    let in_language = |language: &LanguageText| -> usize {
        let read = language.lines.iter().filter(|line| !program.grows || line.change != Change::Kept);
        read.map(|line| line.text.split_whitespace().count()).sum()
    };
    program.languages.iter().map(in_language).max().unwrap_or_default()
}

fn in_pieces(pieces: &[PieceText]) -> usize {
    pieces.iter().flat_map(|piece| &piece.blocks).map(in_block).sum()
}

fn in_block(block: &Block) -> usize {
    match block {
        Block::Paragraph(spans) => in_spans(spans),
        Block::List(items) => items.iter().map(|spans| in_spans(spans)).sum(),
    }
}

/// Words as they stand in the text.
fn in_spans(spans: &[Inline]) -> usize {
    Inline::plain(spans).split_whitespace().count()
}
