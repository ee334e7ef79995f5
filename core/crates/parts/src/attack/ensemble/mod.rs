//! Judges several parts together on one script, and proves which of them are to blame.
//!
//! After a harm, each part that decided differently from Kafka plays the script alone among Kafka's rules. If none
//! fails alone, parts are left out one by one until every remaining part is needed for the failure.

mod harm;
mod playthrough;

use std::sync::Arc;

use kafka_lab_model::seam::{Part, Rules, SharedRules};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::Decision;

pub use self::harm::Harm;
pub use self::playthrough::Playthrough;
use crate::Code;

#[derive(Clone, Debug)]
pub struct Judgement {
    /// With all of the code.
    pub run: Arc<Run>,
    pub harm: Option<Harm>,
    /// One part that fails alone, or several that only fail together.
    pub blamed: Vec<Part>,
}

impl Judgement {
    /// The call of a blamed part that led to the harm.
    #[must_use]
    pub fn decision(&self) -> Option<Arc<Decision>> {
        let harm = self.harm.as_ref()?;
        let mut calls = deviations(&self.run, harm).chain(harm.decision.clone());
        calls.rfind(|call| self.blamed.contains(&call.question.part()))
    }
}

/// A judgement in progress. Drop it to cancel.
#[derive(Debug)]
pub struct Ensemble {
    script: Script,
    tested: Vec<Part>,
    code: Code,
    /// The decisions that were made by hand. They take precedence over the code.
    hand: Option<SharedRules>,
    playing: (Vec<Part>, Playthrough),
    /// The first has all parts.
    results: Vec<(Vec<Part>, Arc<Run>, Option<Harm>)>,
}

impl Ensemble {
    /// The script must keep every record safe, and also the promises of the `tested` parts.
    #[must_use]
    pub fn new(script: &Script, tested: &[Part], code: &Code) -> Self {
        Ensemble::with_hand(script, tested, code, None)
    }

    #[must_use]
    pub fn with_hand(script: &Script, tested: &[Part], code: &Code, hand: Option<SharedRules>) -> Self {
        let is_own = |part: &Part| code.replaces(*part) || hand.as_ref().is_some_and(|hand| hand.replaces(*part));
        let parts = Part::ALL.into_iter().filter(is_own).collect();
        let playing = (parts, Playthrough::with_hand(script, code, hand.clone()));
        let (script, tested, code) = (script.clone(), tested.to_vec(), code.clone());
        Ensemble { script, tested, code, hand, playing, results: Vec::new() }
    }

    /// Plays a slice, or judges one finished run.
    pub fn step(&mut self) -> Option<Judgement> {
        let run = self.playing.1.step()?;
        self.results.push((self.playing.0.clone(), Arc::clone(&run), Harm::first(&run, &self.tested)));
        let (_, run, harm) = self.results[0].clone();
        match harm.as_ref().map_or(Ok(Vec::new()), |harm| self.blame(&run, harm)) {
            Ok(blamed) => return Some(Judgement { run, harm, blamed }),
            Err(parts) => {
                let hand = self.hand.clone().filter(|hand| parts.iter().any(|part| hand.replaces(*part)));
                let playthrough = Playthrough::with_hand(&self.script, &self.code.subset(&parts), hand);
                self.playing = (parts, playthrough);
            }
        }
        None
    }

    /// The error is the set of parts that has to be played first.
    fn blame(&self, run: &Run, harm: &Harm) -> Result<Vec<Part>, Vec<Part>> {
        let harm_with = |parts: Vec<Part>| {
            self.results.iter().find(|(played, ..)| *played == parts).map(|(.., harm)| harm.as_ref()).ok_or(parts)
        };
        let deviating: Vec<_> = deviations(run, harm).map(|call| call.question.part()).collect();
        let mut suspects = self.results[0].0.clone();
        suspects.retain(|part| deviating.contains(part));
        let mut guilty = None;
        for part in &suspects {
            match harm_with(vec![*part])? {
                Some(alone) if alone.text == harm.text => return Ok(vec![*part]),
                Some(_) => guilty = guilty.or(Some(*part)),
                None => {}
            }
        }
        if let Some(part) = guilty {
            return Ok(vec![part]);
        }
        for part in suspects.clone() {
            let others: Vec<_> = suspects.iter().copied().filter(|other| *other != part).collect();
            if harm_with(others.clone())?.is_some() {
                suspects = others;
            }
        }
        Ok(suspects)
    }
}

/// The calls up to the harm that differ from Kafka's.
fn deviations(run: &Run, harm: &Harm) -> impl DoubleEndedIterator<Item = Arc<Decision>> {
    run.end().decisions().into_iter().filter(|call| call.moment <= harm.moment && call.differs())
}
