//! Finds the setting that is to blame for a broken promise, by attacking the design with other values.
//!
//! A setting is to blame if one of its offered values removes the failure shown or improves the failing figure. Hints
//! and a learner's guesses follow the same rule.

use std::collections::VecDeque;
use std::sync::Arc;

use super::{Attack, Effect, Finding, Outcome, SearchCache};
use crate::design::{Check, Design, Knob, Part, Sizing};

/// A broken promise.
#[derive(Clone, Debug)]
pub struct Case {
    pub sizing: Arc<Sizing>,
    pub launched: Option<Arc<Sizing>>,
    pub check: Check,
    pub finding: Finding,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub part: Part,
    pub knob: Knob,
    pub value: String,
}

/// A change that was tried, and helps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix {
    /// One, or two if neither helps alone.
    pub changes: Vec<Change>,
    pub design: Design,
    pub effect: Effect,
}

type Candidate = Vec<Change>;

/// Like an [`Attack`], it is driven in slices.
#[derive(Debug)]
pub struct Diagnosis {
    case: Case,
    /// The best candidate of the first round that has a helpful one wins. Ties go to the earlier candidate.
    rounds: VecDeque<VecDeque<Candidate>>,
    current: Option<(Candidate, Design, Attack)>,
    best: Option<((u8, u64), Fix)>,
}

impl Diagnosis {
    /// Tries one setting's values.
    #[must_use]
    pub fn guess(case: Case, part: Part, knob: Knob) -> Diagnosis {
        let round = case.changes(part, knob).into_iter().map(|change| vec![change]).collect();
        Diagnosis { case, rounds: [round].into(), current: None, best: None }
    }

    /// Looks for a setting to blame. Many changes help one promise at another's expense, so those that lead towards the
    /// nearest of the `solutions` are tried first.
    #[must_use]
    pub fn hint(case: Case, solutions: &[Design]) -> Diagnosis {
        let Sizing { design, workload, .. } = &*case.sizing;
        let in_use = |part| design.knobs_in_use(part, workload).into_iter().map(move |knob| (part, knob));
        let changes = design.parts().flat_map(in_use).flat_map(|(part, knob)| case.changes(part, knob));
        let (suspected, others): (Vec<_>, Vec<_>) =
            changes.partition(|change| case.finding.verdict.outcome == Outcome::Broken(change.part, change.knob));
        let nearest = solutions.iter().min_by_key(|solution| design.differences(solution).len());
        let singles = |changes: &[Change], only_to_solution: bool| {
            let leads_there = |it: &Change| nearest.is_some_and(|to| to.get(it.part, it.knob) == it.value);
            changes.iter().filter(|it| !only_to_solution || leads_there(it)).map(|it| vec![it.clone()]).collect()
        };
        let pairs = suspected.iter().map(|one| others.iter().map(|other| vec![one.clone(), other.clone()]).collect());
        let rounds = [true, false].into_iter().flat_map(|only| [singles(&suspected, only), singles(&others, only)]);
        let rounds = rounds.chain(pairs).collect();
        Diagnosis { case, rounds, current: None, best: None }
    }

    /// Returns `Some` when it is done, with the fix if there is one.
    pub fn work(&mut self, cache: &mut SearchCache) -> Option<Option<Fix>> {
        if let Some((_, _, attack)) = &mut self.current {
            let finding = cache.find(attack)?;
            let (changes, design, _) = self.current.take()?;
            if let Some(effect) = finding.effect_since(&self.case.finding).filter(Effect::helps) {
                let rank = match effect {
                    Effect::Kept => return Some(Some(Fix { changes, design, effect })),
                    Effect::Closed => (0, 0),
                    Effect::Changed { .. } => (1, finding.figure()),
                };
                if self.best.as_ref().is_none_or(|(best, _)| rank < *best) {
                    self.best = Some((rank, Fix { changes, design, effect }));
                }
            }
        }
        match self.rounds.front_mut().map(VecDeque::pop_front) {
            Some(Some(changes)) => self.current = self.case.attack_with(changes),
            Some(None) if self.best.is_none() => _ = self.rounds.pop_front(),
            _ => return Some(self.best.take().map(|(_, fix)| fix)),
        }
        None
    }
}

impl Case {
    /// A setting's other offered values, the closest first.
    fn changes(&self, part: Part, knob: Knob) -> Vec<Change> {
        let (choices, now) = (knob.choices(&self.sizing.workload), self.sizing.design.get(part, knob));
        let here = choices.iter().position(|value| *value == now).unwrap_or(0);
        let mut others: Vec<_> = choices.into_iter().enumerate().filter(|(_, value)| *value != now).collect();
        // Of two neighbours, the higher one is usually the safer.
        others.sort_by_key(|(index, _)| (index.abs_diff(here), *index < here));
        others.into_iter().map(|(_, value)| Change { part, knob, value }).collect()
    }

    fn attack_with(&self, changes: Candidate) -> Option<(Candidate, Design, Attack)> {
        let mut design = self.sizing.design.clone();
        for Change { part, knob, value } in &changes {
            design.turn(*part, *knob, value, &self.sizing.workload).ok()?;
        }
        let sizing = self.sizing.with_design(design);
        let attack = Attack::since_launch(&sizing, &self.check, self.launched.as_deref());
        Some((changes, sizing.design, attack))
    }
}
