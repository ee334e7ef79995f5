//! Where a round stands, and the moves that change that.

use std::sync::Arc;

use kafka_lab_model::seam::Part;
use kafka_lab_parts::round::{Answer, Outcome, Turn};
use leptos::prelude::*;

use super::saved::SavedRound;
use web_platform::content::RoundText;
use web_platform::course::SceneId;
use web_platform::exercise::{self, ChallengeResult, ExerciseResult};
use web_platform::progress::Progress;

#[derive(Clone, Debug)]
pub(super) enum Phase {
    /// `is_retry` keeps the board as the learner left it.
    Deciding {
        turn: usize,
        is_retry: bool,
    },
    Watching {
        turn: usize,
        outcome: Arc<Outcome>,
    },
    Explaining,
}

#[derive(Clone, Copy)]
pub(super) struct Round {
    pub saved: RwSignal<SavedRound>,
    pub phase: RwSignal<Phase>,
    /// The answer on the board, or the one that is being played.
    pub answer: RwSignal<Answer>,
    pub is_clip_over: RwSignal<bool>,
    /// The wrong reason that was chosen last.
    pub wrong_reason: RwSignal<Option<usize>>,
    pub part: Part,
    scene: SceneId,
    progress: Progress,
}

impl Round {
    /// It goes on with the saved round, unless a link names another seed.
    pub(super) fn open(scene: SceneId, part: Part, seed: Option<usize>) -> Self {
        let progress = Progress::use_context();
        let saved = SavedRound::load(progress, scene, part).filter(|saved| seed.is_none_or(|seed| seed == saved.seed));
        let round = Round {
            saved: RwSignal::new(saved.unwrap_or_else(|| SavedRound::new(part, seed.unwrap_or_else(random_seed)))),
            phase: RwSignal::new(Phase::Explaining),
            answer: RwSignal::new(Answer(Vec::new())),
            is_clip_over: RwSignal::new(false),
            wrong_reason: RwSignal::new(None),
            part,
            scene,
            progress,
        };
        round.go_on();
        round
    }

    pub(super) fn turn(self, index: usize) -> Turn {
        self.saved.read_untracked().turns[index].clone()
    }

    pub(super) fn turn_count(self) -> usize {
        self.saved.read_untracked().turns.len()
    }

    /// Opens the first decision that hasn't been passed, or else the question.
    pub(super) fn go_on(self) {
        let turn = self.saved.read_untracked().answers.len();
        if turn == self.turn_count() {
            return self.phase.set(Phase::Explaining);
        }
        self.answer.set(self.turn(turn).stop.board.untouched());
        self.phase.set(Phase::Deciding { turn, is_retry: false });
    }

    pub(super) fn decide(self, turn: usize) {
        let answer = self.answer.get_untracked();
        let outcome = Arc::new(self.turn(turn).play(&answer));
        self.update(|saved| if outcome.harm.is_some() { saved.misses += 1 } else { saved.answers.push(answer) });
        self.is_clip_over.set(false);
        self.phase.set(Phase::Watching { turn, outcome });
    }

    pub(super) fn show_answer(self, turn: usize) {
        self.update(|saved| saved.misses += 1);
        self.answer.set(self.turn(turn).stop.board.kafka_answer());
    }

    /// `None` is the right reason.
    pub(super) fn give_reason(self, wrong_reason: Option<usize>) {
        self.is_clip_over.set(false);
        self.wrong_reason.set(wrong_reason);
        if wrong_reason.is_some() {
            return self.update(|saved| saved.misses += 1);
        }
        self.update(|saved| saved.is_explained = true);
        let (misses, par) = (self.saved.read_untracked().misses, self.turn_count() + 1);
        if misses == 0 {
            self.progress.solve(self.scene, RoundText::ID);
        }
        let solved = untrack(|| self.progress.is_solved(self.scene, RoundText::ID));
        let result = ChallengeResult { solved, shown: false, moves: par + misses, par: Some(par as u32) };
        exercise::report(ExerciseResult::Challenge(result));
    }

    pub(super) fn start_again(self) {
        self.update(|saved| *saved = SavedRound::new(self.part, random_seed()));
        self.go_on();
    }

    fn update(self, change: impl FnOnce(&mut SavedRound)) {
        self.saved.update(change);
        self.saved.read_untracked().save(self.progress, self.scene);
    }
}

fn random_seed() -> usize {
    (web_sys::js_sys::Math::random() * 1e6) as usize
}
