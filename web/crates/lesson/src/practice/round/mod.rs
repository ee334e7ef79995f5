//! A round by hand: the learner makes a few of the part's decisions, sees what comes of each, and says why.

mod picture;
mod reasons;
pub(super) mod saved;
mod state;

use std::sync::Arc;

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_model::seam::Part;
use kafka_lab_parts::round::{Outcome, with_names};
use leptos::prelude::*;

use self::state::{Phase, Round};
use super::Unfinished;
use crate::picture_column::StageOverride;
use web_drawing::sentence::with_code;
use web_platform::content::PracticeText;
use web_platform::course::SceneId;
use web_platform::focus::catch_focus;
use web_platform::late::chunk;
use web_platform::route::Route;
use web_widgets::by_hand::{next_button, offset_stepper, words};
use web_widgets::one_screen::rewind_text;

/// In an address, it picks the decisions.
const SEED: &str = "seed";

chunk! { workshop:
pub(super) fn round(scene: SceneId, route: Signal<Route>, practice: Arc<PracticeText>) -> AnyView {
    let part = Part::ALL.into_iter().find(|part| part.scene() == scene.entry().slug);
    part.map(|part| view! { <RoundView scene part route practice/> }).into_any()
}
}

#[component]
fn RoundView(scene: SceneId, part: Part, route: Signal<Route>, practice: Arc<PracticeText>) -> impl IntoView {
    let seed = route.read_untracked().query().and_then(|query| query.get(SEED)?.parse().ok());
    let (round, practice) = (Round::open(scene, part, seed), StoredValue::new(practice));
    if let Some(stage) = use_context::<StageOverride>() {
        stage.show_while_here(move || picture::column(round, scene, practice));
    }
    if let Some(Unfinished(is_unfinished)) = use_context() {
        Effect::new(move |_| is_unfinished.set(!round.saved.read().is_explained));
    }
    Effect::new(move |is_later: Option<()>| {
        round.phase.track();
        if is_later.is_some() {
            rewind_text();
            catch_focus(".round-step");
        }
    });
    let step = move || {
        let phase = round.phase.get();
        untrack(|| match phase {
            Phase::Deciding { turn, .. } => deciding(round, turn),
            Phase::Watching { turn, outcome } => watching(round, turn, outcome),
            Phase::Explaining => reasons::question(round, practice),
        })
    };
    view! { <div class="round"><div class="round-step" tabindex="-1">{move || step()}</div></div> }
}

fn deciding(round: Round, turn: usize) -> AnyView {
    let board = round.turn(turn).stop.board;
    let (task, stepper) = (words::task(&board), offset_stepper(&board, round.answer));
    let label = move || sentence_case(words::action_if_allowed(&board, &round.answer.read()));
    view! {
        <p><span class="unseen">{words::position(turn, round.turn_count())}". "</span>{task}</p>
        <div class="workshop-actions">
            {stepper}
            {next_button(label, move || round.decide(turn))}
            <button class="button-plain" type="button" on:click=move |_| round.show_answer(turn)>
                {words::SHOW_ME}
            </button>
        </div>
    }
    .into_any()
}

fn watching(round: Round, turn: usize, outcome: Arc<Outcome>) -> AnyView {
    let is_harmful = outcome.harm.is_some();
    let (class, first, told) = match &outcome.harm {
        Some(harm) => ("verdict", words::HARM, with_names(&harm.text)),
        None => ("verdict right", words::NO_HARM, words::harmless(&round.turn(turn).stop.board, &round.answer.get())),
    };
    let verdict = move || match round.is_clip_over.get() {
        true => view! { <div class=class><p><strong>{first}</strong>" "{with_code(&told)}</p></div> }.into_any(),
        false => view! { <p class="note">{words::PLAYING}</p> }.into_any(),
    };
    let label = move || match (round.is_clip_over.get(), is_harmful) {
        (false, _) => words::SKIP,
        (true, true) => words::TRY_AGAIN,
        (true, false) if turn + 1 < round.turn_count() => words::NEXT,
        (true, false) => words::TO_WHY,
    };
    let press = move || match (round.is_clip_over.get_untracked(), is_harmful) {
        (false, _) => round.is_clip_over.set(true),
        (true, true) => round.phase.set(Phase::Deciding { turn, is_retry: true }),
        (true, false) => round.go_on(),
    };
    view! {
        <div role="status">{move || verdict()}</div>
        <div class="workshop-actions">{next_button(move || label().to_owned(), press)}</div>
    }
    .into_any()
}
