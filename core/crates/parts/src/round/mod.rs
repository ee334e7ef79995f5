//! Rounds by hand: the learner makes a part's decisions, and the cluster goes on with them.
//!
//! A rule can't pause. So a [`Turn`] first plays its script on Kafka's answers, to find the call that decides. Its
//! [`Board`] is what the rule knows there. An answer is then played from the start, and judged by the part's judge.

mod board;
mod hand;
mod situations;
#[cfg(test)]
mod tests;

pub use board::{Answer, Board, LogEntry, Stop};
pub use hand::Hand;

use std::sync::Arc;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_model::seam::Part;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;

use crate::attack::ensemble::Harm;
use situations::Situation;

/// Stops a run that an answer keeps busy.
const EVENTS_MAX: usize = 20_000;

const CLIENTS: [(&str, &str); 16] = [
    ("p1", "checkout"),
    ("p2", "kiosk"),
    ("p3", "billing 1"),
    ("p4", "billing 2"),
    ("p5", "pricing"),
    ("p6", "checkout"),
    ("p7", "checkout"),
    ("c1", "packing 1"),
    ("c2", "packing 2"),
    ("c3", "packing 3"),
    ("c4", "packing 4"),
    ("c5", "reporting"),
    ("c6", "accounts"),
    ("c7", "catalogue"),
    ("g1", "packing"),
    ("k1", "controller"),
];

/// Checkout's other producers. A picture only shows one for all three.
pub const EXTRA_PRODUCERS: [&str; 2] = ["p6", "p7"];

/// Whether the part's decisions can be made by hand.
#[must_use]
pub fn has_round(part: Part) -> bool {
    situations::generator(part).is_some()
}

/// What the shop calls the ids in a round's script, or in a chapter of opening day.
#[must_use]
pub fn cast(topic: &str) -> Cast {
    let mut cast = Cast::default();
    CLIENTS.into_iter().chain([("t1", topic)]).for_each(|(id, label)| cast.rename(id, label));
    cast
}

/// Replaces those ids in a sentence.
#[must_use]
pub fn with_names(text: &str) -> String {
    cast("orders").label(text)
}

/// The turns of one round. There are none if the part has no round.
#[must_use]
pub fn draw(part: Part, seed: u64) -> Vec<Turn> {
    situations::draw(part, seed).into_iter().filter_map(|situation| Turn::new(part, situation)).collect()
}

/// One decision of a round, with a run of its own.
#[derive(Clone, Debug)]
pub struct Turn {
    pub stop: Stop,
    situation: Situation,
}

/// What came of an answer.
#[derive(Clone, Debug)]
pub struct Outcome {
    pub run: Arc<Run>,
    /// The moment of the decision.
    pub decided: usize,
    pub harm: Option<Harm>,
}

impl Turn {
    fn new(part: Part, situation: Situation) -> Option<Self> {
        let run = play(&situation.opening, Hand::idle(part));
        Some(Turn { stop: Stop::find(&run, part)?, situation })
    }

    /// The script up to the decision.
    #[must_use]
    pub fn opening(&self) -> &str {
        &self.situation.opening
    }

    /// Plays the first ending in which the answer does harm, or else the last.
    #[must_use]
    pub fn play(&self, answer: &Answer) -> Outcome {
        let (last, others) = (&self.situation.ending, &self.situation.attacks);
        let mut attacks = others.iter().map(|ending| self.play_ending(answer, ending));
        attacks.find(|outcome| outcome.harm.is_some()).unwrap_or_else(|| self.play_ending(answer, last))
    }

    fn play_ending(&self, answer: &Answer, ending: &str) -> Outcome {
        let run = play(&format!("{}{ending}", self.situation.opening), self.stop.hand(answer));
        let harm = Harm::of_cut_run(&run).or_else(|| Harm::of_promise(&run, self.stop.board.part()));
        Outcome { run: Arc::new(run), decided: self.stop.moment, harm }
    }
}

fn play(script: &str, hand: Hand) -> Run {
    let parsed = Script::parse(script);
    debug_assert!(parsed.problems.is_empty(), "{:?} in:\n{script}", parsed.problems);
    Run::play_in(World::new(parsed.script.seed).with_rules(Arc::new(hand)), &parsed.script, EVENTS_MAX)
}
