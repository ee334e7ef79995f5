//! A round as it is saved: its seed, and the answers that have done no harm.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::round::{self, Answer, Turn};

use web_platform::content::RoundText;
use web_platform::course::SceneId;
use web_platform::progress::Progress;
use web_platform::work::{Snapshot, Work, checksum};

#[derive(Clone, Debug)]
pub(in crate::practice) struct SavedRound {
    pub seed: usize,
    pub turns: Vec<Turn>,
    /// For the first turns.
    pub answers: Vec<Answer>,
    /// Harmful answers, wrong reasons, and answers that were shown.
    pub misses: usize,
    pub is_explained: bool,
}

fn work(progress: Progress, scene: SceneId) -> Work {
    progress.challenge_work(scene, RoundText::ID)
}

impl SavedRound {
    pub(super) fn new(part: Part, seed: usize) -> Self {
        SavedRound { seed, turns: round::draw(part, seed as u64), answers: Vec::new(), misses: 0, is_explained: false }
    }

    /// If a turn's script has changed since, its answer is judged again.
    pub(in crate::practice) fn load(progress: Progress, scene: SceneId, part: Part) -> Option<Self> {
        let Snapshot { numbers, versions } = work(progress, scene).load()?;
        let [seed, misses, is_explained] = numbers[..] else { return None };
        let mut round = SavedRound { misses, ..SavedRound::new(part, seed) };
        let read = |(turn, (_, text)): (&Turn, &(usize, String))| {
            let (opening, numbers) = text.split_once(' ')?;
            let answer = Answer(numbers.split_whitespace().map(str::parse).collect::<Result<_, _>>().ok()?);
            let is_passed = turn.stop.board.allows(&answer)
                && (opening == checksum(turn.opening()) || turn.play(&answer).harm.is_none());
            is_passed.then_some(answer)
        };
        round.answers = round.turns.iter().zip(&versions).map_while(read).collect();
        round.is_explained = is_explained == 1 && round.answers.len() == round.turns.len();
        Some(round)
    }

    pub(super) fn save(&self, progress: Progress, scene: SceneId) {
        let write = |(turn, Answer(numbers)): (&Turn, &Answer)| {
            numbers.iter().fold(checksum(turn.opening()), |text, number| format!("{text} {number}"))
        };
        let versions = self.turns.iter().zip(&self.answers).map(write).enumerate().collect();
        work(progress, scene)
            .save(&Snapshot { numbers: vec![self.seed, self.misses, self.is_explained.into()], versions });
    }
}
