//! A round's side of the page: the board, the run that follows an answer, or a myth's run.

use std::sync::Arc;

use kafka_lab_analysis::goal::Sight;
use kafka_lab_parts::round::cast;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use super::reasons::options;
use super::state::{Phase, Round};
use crate::prose::plain_at;
use web_platform::content::{Content, MythText, PictureText, PracticeText, RoundText};
use web_platform::course::SceneId;
use web_widgets::by_hand::{Clip, board_stage, clip_stage, stage_column, words};

pub(super) fn column(round: Round, scene: SceneId, practice: StoredValue<Arc<PracticeText>>) -> AnyView {
    let Some(Ok(text)) = untrack(|| Content::use_context().scene(scene)) else { return ().into_any() };
    let picture_of = move |id: &str| {
        text.exercise_pictures.iter().find(|(name, _)| name == id).map(|(_, it)| it.clone()).unwrap_or_default()
    };
    let cast = practice.read_value().round.as_ref().map(|round| cast(&round.topic)).unwrap_or_default();
    let own = PictureText { cast, ..picture_of(RoundText::ID) };
    let myth = Memo::new(move |_| {
        let practice = practice.read_value();
        let id = practice.round.as_ref()?.wrong[round.wrong_reason.get()?].myth.as_ref()?;
        practice.myths.iter().find(|myth| myth.id == *id).cloned()
    });
    let play = move |clip, is_over| clip_stage(clip, Signal::stored(true), is_over);
    let is_asking = Memo::new(move |_| !round.saved.read().is_explained && round.wrong_reason.get().is_none());
    let stage = move || {
        let (phase, myth, is_asking) = (round.phase.get(), myth.get(), is_asking.get());
        untrack(|| match (phase, myth) {
            (Phase::Deciding { turn, is_retry }, _) => {
                board_stage(&round.turn(turn).stop, round.answer, !is_retry, true)
            }
            (Phase::Watching { turn, outcome }, _) => play(
                Clip::of_outcome(&round.turn(turn).stop.board, &round.answer.get(), &outcome, &own),
                round.is_clip_over,
            ),
            (Phase::Explaining, _) if is_asking => {
                practice.read_value().round.as_ref().map(|text| options(round, text)).into_any()
            }
            (Phase::Explaining, Some(myth)) => {
                play(myth_clip(&myth, picture_of(&format!("myth-{}", myth.id))), RwSignal::new(false))
            }
            (Phase::Explaining, None) => {
                let last = round.turn_count() - 1;
                let (turn, answer) = (round.turn(last), round.saved.read().answers[last].clone());
                play(Clip::of_outcome(&turn.stop.board, &answer, &turn.play(&answer), &own), RwSignal::new(true))
            }
        })
    };
    let heading = move || match round.phase.get() {
        Phase::Deciding { turn, .. } | Phase::Watching { turn, .. } => words::position(turn, round.turn_count()),
        Phase::Explaining => words::WHY.to_owned(),
    };
    stage_column(heading, stage)
}

fn myth_clip(myth: &MythText, picture: PictureText) -> Clip {
    let run = Arc::new(Run::play(&Script::parse(&myth.script).script));
    let (start, end) = (run.moment_of_mark(PracticeText::SHOW).unwrap_or(0), run.len());
    let captions = vec![(start, words::MYTH_RUN.to_owned()), (end, plain_at(&myth.told, &Sight::new(&run, end)))];
    Clip { run, picture: PictureText { step_start: start, ..picture }, moments: start..end, captions }
}
